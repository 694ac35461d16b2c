# ruff: noqa: INP001 - runs on nodes
"""Print the running and waiting YARN applications for the dashboard."""

from __future__ import annotations

import os
from typing import Any

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.hadoop.files.status import fetch_json, read_resource_manager


def describe(app: dict[str, Any]) -> dict[str, Any]:
    is_running = app["state"] == "RUNNING"
    return {
        "id": app["id"],
        "name": app["name"],
        "user": app["user"],
        "running": is_running,
        "nodes": app.get("amHostHttpAddress", "").partition(":")[0],  # that of its ApplicationMaster
        "since": app["startedTime"] / 1000,
        "reason": "" if is_running else app.get("diagnostics", ""),
    }


if __name__ == "__main__":
    os.environ["no_proxy"] = "*"  # /etc/environment may set a proxy, which cannot reach the daemons
    url = f"http://{read_resource_manager()}:8088/ws/v1/cluster/apps?states=SUBMITTED,ACCEPTED,RUNNING"
    apps = (fetch_json(url)["apps"] or {}).get("app", [])
    report(jobs=[describe(app) for app in sorted(apps, key=lambda app: app["startedTime"])])
