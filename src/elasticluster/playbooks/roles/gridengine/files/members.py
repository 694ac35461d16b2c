# ruff: noqa: INP001 - standalone script
"""List busy Grid Engine workers or drain them. Runs on the master.

``busy`` prints "busy NODE JOB" for each running job. ``leave wait|end SECONDS NODE...`` disables the nodes'
queues and prints the jobs still running after SECONDS. In ``end`` mode it first requeues the jobs, deleting
any that are not rerunnable.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence

from elasticluster.playbooks.nodelib import poll, report_busy, run
from elasticluster.playbooks.roles.gridengine.files.query import close_queues, query_queues, requeue_or_delete


def list_busy(nodes: Sequence[str] = ()) -> list[tuple[str, str]]:
    """Return (node, job) pairs for the given nodes (default: all), ignoring nodes that are down."""
    queues = [queue for queue in query_queues(*nodes) if queue.is_responding]
    return sorted({(queue.node, job.id) for queue in queues for job in queue.jobs})


def end_jobs(nodes: Sequence[str], *force: str) -> None:
    """Requeue jobs, deleting those that are not rerunnable (``qsub -r n``).

    Pass ``-f`` as ``force`` if a node fails to confirm that its jobs have stopped.
    """
    for job in sorted({job for _, job in list_busy(nodes)}):
        if requeue_or_delete(job, *force) and force:
            run("qmod", *force, "-rj", job)


def wait_for_jobs(nodes: Sequence[str], seconds: int) -> list[tuple[str, str]]:
    """Wait up to ``seconds`` for the nodes to become idle; return the remaining jobs."""
    return poll(lambda: list_busy(nodes), seconds, until=lambda jobs: not jobs, delay=1)


def drain(mode: str, seconds: str, *nodes: str) -> None:
    close_queues(queue for queue in query_queues() if queue.node in nodes)
    if mode == "end":
        end_jobs(nodes)
    remaining = wait_for_jobs(nodes, int(seconds))
    if remaining and mode == "end":
        end_jobs(nodes, "-f")
        remaining = wait_for_jobs(nodes, int(seconds))
    report_busy(remaining)


if __name__ == "__main__":
    if sys.argv[1] == "busy":
        report_busy(list_busy())
    else:
        drain(*sys.argv[2:])
