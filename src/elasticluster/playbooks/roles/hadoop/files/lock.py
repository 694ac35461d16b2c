# ruff: noqa: INP001 - runs on nodes
"""Kill the YARN applications of locked users. YARN cannot hold one, so this includes those that are waiting.

usage: lock.py USER...
"""

from __future__ import annotations

import os
import sys

from elasticluster.playbooks.nodelib import Result, run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.hadoop.files.status import fetch_json, read_resource_manager

STATES = "NEW,NEW_SAVING,SUBMITTED,ACCEPTED,RUNNING"


def list_jobs() -> list[Job]:
    url = f"http://{read_resource_manager()}:8088/ws/v1/cluster/apps?states={STATES}"
    apps = (fetch_json(url)["apps"] or {}).get("app", [])
    return [Job(app["id"], app["user"], is_running=True) for app in apps]


def kill(ids: list[str]) -> Result:
    return run("yarn", "application", "-kill", *ids, timeout=120)


if __name__ == "__main__":
    os.environ["no_proxy"] = "*"  # /etc/environment may set a proxy, which cannot reach the daemons
    stop_jobs(sys.argv[1:], Scheduler(list_jobs, hold=kill, cancel=kill, release=""))
