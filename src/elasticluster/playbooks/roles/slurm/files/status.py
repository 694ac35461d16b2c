# ruff: noqa: INP001 - standalone script
"""Print the status of Slurm workers and partitions as JSON.

Runs on the controller and exits with Slurm's error if a query fails.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from elasticluster.playbooks.nodelib import confirm_lost, report
from elasticluster.playbooks.roles.slurm.files.dispatch import describe_lost_job, observe_lost_jobs
from elasticluster.playbooks.roles.slurm.files.query import (
    BUSY,
    ENDED,
    NOT_RESPONDING,
    STUCK_RE,
    Fields,
    Worker,
    is_active,
    query_jobs,
    query_partitions,
    query_workers,
)

POWER_SAVING = {"power_down", "powered_down", "powering_down", "powering_up"}  # started on demand
USABLE = {"idle", "completing", "reserved", *BUSY, *POWER_SAVING}
FLAGS = "~#!%$@^-+"  # other sinfo state suffixes, ignored here


def describe_worker(worker: Worker) -> dict[str, Any]:
    state = worker.state.rstrip(NOT_RESPONDING + FLAGS)
    unresponsive = NOT_RESPONDING in worker.state
    reason = "" if worker.reason == "none" else worker.reason
    if unresponsive and not reason:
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


def main() -> None:
    lost = confirm_lost(observe_lost_jobs)
    jobs = [
        job for job in query_jobs("Partition", "Reason", options=("--array",)) if job["State"] not in ENDED
    ]
    stuck = Counter(job["Reason"] for job in jobs if STUCK_RE.search(job["Reason"]))
    report(
        workers={name: describe_worker(worker) for name, worker in query_workers().items()},
        partitions=summarize_partitions(query_partitions(), jobs),
        problems=[describe_lost_job(job) for job in lost],
        notes=[f"Jobs that cannot start ({reason}): {count}" for reason, count in sorted(stuck.items())],
    )


if __name__ == "__main__":
    main()
