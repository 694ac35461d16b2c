# ruff: noqa: INP001 - runs on nodes
"""Print the running and waiting Spark applications for the dashboard."""

from __future__ import annotations

import os
from typing import Any

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.spark.files.status import query_master


def describe(app: dict[str, Any]) -> dict[str, Any]:
    return {
        "id": app["id"],
        "name": app["name"],
        "user": app["user"],
        "running": app["cores"] > 0,
        "since": app["starttime"] / 1000,
        "reason": "" if app["cores"] else "Waiting for executors",
    }


if __name__ == "__main__":
    os.environ["no_proxy"] = "*"  # /etc/environment may set a proxy, which cannot reach the daemons
    report(jobs=[describe(app) for app in query_master()["activeapps"]])
