# ruff: noqa: INP001 - runs on nodes
"""Print the running and waiting Grid Engine jobs for the dashboard."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from xml.etree import ElementTree as ET

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.gridengine.files.query import parse_job, qstat

REASONS = {  # by the state letters of qstat(1), in order of precedence
    "E": "Failed to start",
    "d": "Being deleted",
    "h": "Held, or waiting for another job",
    **dict.fromkeys("sST", "Suspended"),
    "q": "Waiting for free slots",
}


def describe(element: ET.Element) -> dict[str, Any]:
    job = parse_job(element)
    since = element.findtext("JAT_start_time") or element.findtext("JB_submission_time")
    return {
        "id": job.id,
        "name": job.name,
        "user": element.findtext("JB_owner", ""),
        "running": not job.is_pending,
        "since": datetime.fromisoformat(since[:19]).timestamp() if since else None,
        "reason": next((text for letter, text in REASONS.items() if letter in job.state), ""),
    }


def list_jobs(root: ET.Element) -> list[dict[str, Any]]:
    """Merge the entries of a parallel job, which has one for each slot."""
    jobs: dict[str, dict[str, Any]] = {}
    nodes: dict[str, dict[str, None]] = {}
    for element in root.iter("job_list"):
        job = describe(element)
        jobs.setdefault(job["id"], job)
        nodes.setdefault(job["id"], {})[element.findtext("queue_name", "").rpartition("@")[2]] = None
    return [{**job, "nodes": ",".join(nodes[name])} for name, job in jobs.items()]


if __name__ == "__main__":
    report(jobs=list_jobs(qstat("-g", "t")))
