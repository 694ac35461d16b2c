# ruff: noqa: INP001 - standalone script
"""Hold and release interrupted Slurm jobs. The role ``elasticluster_holds`` describes the verbs."""

from __future__ import annotations

import contextlib
import os
import re
import socket
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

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

CONF = Path("/etc/slurm/slurm.conf")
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


def is_own_address(address: str) -> bool:
    with contextlib.suppress(OSError), socket.create_server((address, 0)):
        return True
    return False


@contextlib.contextmanager
def reach_moved_controller(conf: Path) -> Iterator[None]:
    """Use the loopback address if this node has resumed with another address than the one in `conf`.

    Setup corrects that file only later. The copy is in the same directory, because of ``Include``.
    """
    text = conf.read_text() if conf.exists() else ""  # the first setup may have failed
    found = re.search(r"(?m)^(SlurmctldHost=[^\s(]+)\(([^)]+)\)", text)
    if not found or is_own_address(found[2]):
        yield
        return
    with tempfile.NamedTemporaryFile("w", dir=conf.parent, prefix=".") as copy:
        copy.write(text.replace(found[0], f"{found[1]}(127.0.0.1)"))
        copy.flush()
        os.environ["SLURM_CONF"] = copy.name
        yield


SCHEDULER = Scheduler(
    "slurm", "slurmctld.service", list_jobs, hold, release, find_alive, find_reclaimed, find_lost
)

if __name__ == "__main__":
    with reach_moved_controller(CONF) if sys.argv[1] == "recover" else contextlib.nullcontext():
        main(SCHEDULER)
