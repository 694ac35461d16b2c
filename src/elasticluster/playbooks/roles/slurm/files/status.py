# ruff: noqa: INP001 - standalone script
"""Print the status of Slurm workers and partitions as JSON.

Runs on the controller and exits with Slurm's error if a query fails.
"""

from __future__ import annotations

import fcntl
import time
from collections import Counter
from typing import Any

from elasticluster.playbooks.nodelib import confirm_lost, poll, report
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import list_held
from elasticluster.playbooks.roles.slurm.files.dispatch import (
    describe_lost_job,
    lock_pauses,
    observe_lost_jobs,
)
from elasticluster.playbooks.roles.slurm.files.holds import SCHEDULER
from elasticluster.playbooks.roles.slurm.files.query import (
    BUSY,
    ENDED,
    NOT_RESPONDING,
    STUCK_RE,
    Fields,
    Worker,
    is_active,
    query_config,
    query_jobs,
    query_partitions,
    query_workers,
)

REGISTRATION_SECONDS = 5
POWER_SAVING = {"power_down", "powered_down", "powering_down", "powering_up"}  # started on demand
USABLE = {"idle", "completing", "reserved", *BUSY, *POWER_SAVING}
FLAGS = "~#!%$@^-+"  # other sinfo state suffixes, ignored here


def describe_worker(worker: Worker) -> dict[str, Any]:
    state = worker.state.rstrip(NOT_RESPONDING + FLAGS)
    unresponsive = NOT_RESPONDING in worker.state
    reason = "" if worker.reason == "none" else worker.reason
    if unresponsive and (not reason or state in USABLE):  # a resumed node may still show its old reason
        reason = "not responding to the controller"
    return {"state": state, "usable": state in USABLE and not unresponsive, "reason": reason}


def summarize_partitions(states: dict[str, str], jobs: list[Fields]) -> list[dict[str, Any]]:
    """Return each partition's state and job counts. A pending job can list several partitions."""
    queue = Counter((name, is_active(job)) for job in jobs for name in job["Partition"].split(","))
    return [
        {
            "name": name,
            "state": states.get(name, "unknown"),
            "running": queue[name, True],
            "pending": queue[name, False],
        }
        for name in dict.fromkeys([*states, *(name for name, _ in queue)])
    ]


def query_settled_workers() -> dict[str, Worker]:
    """Return the workers' states, giving them time to register if the controller has just started."""
    started = query_config().get("BOOT_TIME", "")
    timeout = int(started) + REGISTRATION_SECONDS - time.time() if started.isdigit() else 0
    return poll(query_workers, timeout, until=lambda found: all(w.state != "unknown" for w in found.values()))


def main() -> None:
    with lock_pauses(fcntl.LOCK_SH):
        jobs = query_jobs("Partition", "Reason", options=("--array",))
        partitions, workers = query_partitions(), query_settled_workers()
    jobs = [job for job in jobs if job["State"] not in ENDED]
    stuck = Counter(job["Reason"] for job in jobs if STUCK_RE.search(job["Reason"]))
    report(
        workers={name: describe_worker(worker) for name, worker in workers.items()},
        partitions=summarize_partitions(partitions, jobs),
        problems=[describe_lost_job(job) for job in confirm_lost(observe_lost_jobs)],
        held_jobs=list_held(SCHEDULER),
        notes=[f"Jobs that cannot start ({reason}): {count}" for reason, count in sorted(stuck.items())],
    )


if __name__ == "__main__":
    main()
