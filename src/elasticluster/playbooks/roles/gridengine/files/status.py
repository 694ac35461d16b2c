# ruff: noqa: INP001 - standalone script
"""Print the status of Grid Engine workers and queues as JSON.

Runs on the master and exits with qstat's error if qmaster is down.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import list_held
from elasticluster.playbooks.roles.gridengine.files.holds import SCHEDULER
from elasticluster.playbooks.roles.gridengine.files.query import (
    FULL,
    LIST_QUEUES,
    Queue,
    parse_pending,
    parse_queues,
    qstat,
)


def worker_status(queue: Queue) -> dict[str, Any]:
    if condition := queue.find_condition():
        return {"state": condition.name, "usable": condition.kind == FULL, "reason": condition.reason}
    return {"state": "busy" if queue.is_busy else "idle", "usable": True, "reason": ""}


def main() -> None:
    root = qstat(*LIST_QUEUES, timeout=10)
    workers: dict[str, dict[str, Any]] = {}
    running: dict[str, set[str]] = {}
    for queue in parse_queues(root):
        running.setdefault(queue.name.partition("@")[0], set()).update(job.id for job in queue.jobs)
        if queue.is_placeholder:
            continue
        status = worker_status(queue)
        if queue.node not in workers or (status["usable"] and workers[queue.node]["state"] != "busy"):
            workers[queue.node] = status  # a node can be in several queues
    queued = parse_pending(root)
    failed = [job for job in queued if job.has_failed]
    errors = sum(job.task_count for job in failed)
    notes = [f"Jobs that failed to start (see qstat -j {job.number}): {errors}" for job in failed[:1]]
    # Pending jobs have no queue yet, so count them under the first one.
    waiting = Counter({next(iter(running), ""): sum(job.task_count for job in queued) - errors})
    partitions = [
        {"name": name, "state": "up", "running": len(jobs), "pending": waiting[name]}
        for name, jobs in running.items()
    ]
    report(workers=workers, partitions=partitions, held_jobs=list_held(SCHEDULER), notes=notes)


if __name__ == "__main__":
    main()
