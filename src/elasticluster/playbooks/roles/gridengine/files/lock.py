# ruff: noqa: INP001 - runs on nodes
"""Hold the queued jobs of locked users, and cancel their running ones.

usage: lock.py USER...
"""

from __future__ import annotations

import sys
from collections.abc import Iterator

from elasticluster.playbooks.nodelib import run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.gridengine.files.query import parse_job, qstat, query_jobs


def list_jobs() -> Iterator[Job]:
    held = {job.id for job in query_jobs("hu")}  # a job that only waits for another has the state hqw too
    for element in qstat().iter("job_list"):
        job, user = parse_job(element), element.findtext("JB_owner", "")
        has_started = not job.is_pending or "R" in job.state  # qmaster does not save a requeued job's hold
        if not has_started and job.id not in held:
            yield Job(job.number, user, is_running=False)
        elif has_started and "d" not in job.state:
            yield Job(job.id, user, is_running=True)


if __name__ == "__main__":
    scheduler = Scheduler(
        list_jobs,
        hold=lambda ids: run("qhold", "-h", "u", ",".join(ids), timeout=60),
        cancel=lambda ids: run("qdel", ",".join(ids), timeout=60),
        release="qrls",
    )
    stop_jobs(sys.argv[1:], scheduler)
