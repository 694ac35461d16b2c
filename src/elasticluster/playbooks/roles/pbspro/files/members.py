# ruff: noqa: INP001 - standalone script
"""List busy OpenPBS workers or drain them. Runs on the server.

``busy`` prints "busy NODE JOB" for each running job. ``leave wait|end SECONDS NODE...`` takes the nodes
offline and prints the jobs still running after SECONDS. In ``end`` mode it first requeues the jobs, deleting
any that are not rerunnable.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable, Sequence

from elasticluster.playbooks.nodelib import output, poll, report_busy
from elasticluster.playbooks.roles.pbspro.files.jobs import requeue_or_delete
from elasticluster.playbooks.roles.pbspro.files.query import get_states, query_nodes

LEAVING = "leaves the cluster"  # configure.py resumes nodes that have this comment
STORAGE = "elasticluster-storage"  # in the comment of a node that went offline over a failed bucket


def list_busy(node_names: Iterable[str] = ()) -> list[tuple[str, str]]:
    """Return (node, job) pairs for the given nodes (default: all), ignoring nodes that are down."""
    chosen = set(node_names)
    jobs = {
        (name, re.sub(r"[./].*", "", job))
        for name, node in query_nodes(timeout=60).items()
        for job in node.get("jobs", [])
        if (not chosen or name in chosen) and "down" not in get_states(node)
    }
    return sorted(jobs)


def take_offline(node_names: Iterable[str]) -> None:
    """Take nodes offline, with a comment that shows that ElastiCluster drained them.

    Nodes that are already offline are skipped, unless they would come back online by themselves.
    """
    nodes = query_nodes(timeout=60)
    names = [
        name
        for name in node_names
        if name in nodes
        and ("offline" not in get_states(nodes[name]) or STORAGE in str(nodes[name].get("comment")))
    ]
    if names:
        output("pbsnodes", "-C", LEAVING, "-o", *names, timeout=60)


def end_jobs(node_names: Sequence[str], *force: str) -> None:
    """Requeue jobs, deleting those that are not rerunnable (``qsub -r n``).

    Pass ``-W force`` as ``force`` if a node fails to confirm that its jobs have stopped.
    """
    requeue_or_delete(sorted({job for _, job in list_busy(node_names)}), *force)


def drain(mode: str, seconds: str, *node_names: str) -> None:
    take_offline(node_names)
    if mode == "end":
        end_jobs(node_names)
    if not poll(lambda: not list_busy(node_names), int(seconds), delay=1) and mode == "end":
        end_jobs(node_names, "-W", "force")
        poll(lambda: not list_busy(node_names), int(seconds), delay=1)
    report_busy(list_busy(node_names))


if __name__ == "__main__":
    if sys.argv[1] == "busy":
        report_busy(list_busy())
    else:
        drain(*sys.argv[2:])
