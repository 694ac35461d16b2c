# ruff: noqa: INP001 - runs on nodes
"""Print the running and waiting Slurm jobs for the dashboard."""

from __future__ import annotations

from typing import Any

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.slurm.files.query import ENDED, Fields, is_active, query_jobs

FIELDS = ("JobArrayID", "UserName", "NodeList", "StartTime", "SubmitTime", "Reason", "Name")


def describe(job: Fields) -> dict[str, Any]:
    is_running = is_active(job)
    since = job["StartTime" if is_running else "SubmitTime"]
    reason = job["Reason"] if job["State"] in ("RUNNING", "PENDING") else job["State"].capitalize()
    return {
        "id": job["JobArrayID"],
        "name": job["Name"],
        "user": job["UserName"],
        "running": is_running,
        "nodes": job["NodeList"],
        "since": int(since) if since.isdecimal() else None,
        "reason": "" if reason == "None" else reason,
    }


if __name__ == "__main__":
    jobs = query_jobs(*FIELDS, options=("--sort=-p,i",))
    report(jobs=[describe(job) for job in jobs if job["State"] not in ENDED])
