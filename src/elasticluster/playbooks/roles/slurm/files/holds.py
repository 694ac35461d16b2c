# ruff: noqa: INP001 - standalone script
"""Hold and release interrupted Slurm jobs. The role ``elasticluster_holds`` describes the verbs."""

from __future__ import annotations

import re
from collections.abc import Sequence

from elasticluster.playbooks.nodelib import run
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import ADMIN, USER, Job, Scheduler, main
from elasticluster.playbooks.roles.slurm.files.dispatch import ask_workers, query_dispatched
from elasticluster.playbooks.roles.slurm.files.query import (
    CHECK_JOB,
    ENDED,
    FAULT_RE,
    INTERRUPTED,
    LEAVING,
    Fields,
    expand,
    query,
    query_jobs,
    query_nodes,
    query_workers,
)

STARTED = ("RUNNING", "SUSPENDED", "STOPPED")
FIELDS = ("JobID", "JobArrayID", "HetJobOffset", "BatchFlag", "Requeue", "RestartCnt", "PriorityLong")


def list_jobs() -> list[Job]:
    jobs = []
    for job in query_jobs(*FIELDS, "StartTime", "NodeList", "Reason", "Name"):
        can_restart = "0" not in (job["BatchFlag"], job["Requeue"]) and job["Name"] != CHECK_JOB
        has_run = job["State"] != "PENDING" or job["RestartCnt"] != "0"
        if can_restart and has_run and job["State"] not in ENDED and job["HetJobOffset"] in ("", "0"):
            name = job["JobID"] if job["HetJobOffset"] else job["JobArrayID"]
            started = int(job["StartTime"]) if job["State"] in STARTED and job["StartTime"].isdigit() else 0
            hold = USER if job["Reason"] == "JobHeldUser" else ADMIN if job["PriorityLong"] == "0" else ""
            jobs.append(Job(name, started, expand(job["NodeList"]) if started else (), hold))
    return jobs


def hold(ids: Sequence[str]) -> None:
    """Hold jobs, except those of ``scrontab``, which next start at their scheduled time."""
    details = query("scontrol", "--all", "--oneliner", "show", "job")
    recurring = set(re.findall(r"(?m)^JobId=(\d+) .* CrontabSpec=", details))
    if others := [job for job in ids if job not in recurring]:
        run("scontrol", "hold", ",".join(others), timeout=60)  # some may have ended


def release(ids: Sequence[str]) -> None:
    run("scontrol", "release", ",".join(ids), timeout=60)


def find_alive(jobs: Sequence[Job]) -> list[str]:
    ids = {job.id for job in jobs}
    dispatches = [dispatch for dispatch in query_dispatched() if dispatch.job.id in ids]
    known = ask_workers({dispatch.job.node for dispatch in dispatches})
    return [job.id for job, number, _ in dispatches if number in (known[job.node] or ())]


def find_reclaimed(jobs: Sequence[Job]) -> list[str]:
    nodes = {name for name, worker in query_workers().items() if worker.reason == INTERRUPTED}
    return [job.id for job in jobs if nodes.intersection(job.nodes)]


def has_failed(node: Fields | None, since: int) -> bool:
    if node is None:
        return True
    if node["Reason"].startswith(LEAVING):
        return False
    restarted = node.get("SlurmdStartTime", "")
    is_down = re.search(r"DOWN\b(?<!_DOWN)|FUTURE|NOT_RESPONDING|\*", node["State"])
    return bool(is_down or FAULT_RE.match(node["Reason"])) or (restarted.isdigit() and int(restarted) > since)


def find_lost(jobs: Sequence[Job]) -> list[str]:
    nodes = query_nodes()
    return [job.id for job in jobs if any(has_failed(nodes.get(name), job.started) for name in job.nodes)]


SCHEDULER = Scheduler(
    "slurm", "slurmctld.service", list_jobs, hold, release, find_alive, find_reclaimed, find_lost
)

if __name__ == "__main__":
    main(SCHEDULER)
