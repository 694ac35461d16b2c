# ruff: noqa: INP001, T201 - standalone script
"""List busy OpenPBS workers or drain them. Runs on the server.

``busy`` prints "busy NODE JOB" for each running job. ``leave wait|end SECONDS NODE...`` takes the nodes
offline and prints the jobs still running after SECONDS. In ``end`` mode it first requeues the jobs, deleting
any that are not rerunnable.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import time
from typing import Any, Iterable, Sequence  # noqa: UP035 - Python 3.8 is enough

os.environ["PATH"] += ":/opt/pbs/bin"
LEAVING = "leaves the cluster"  # configure.py resumes nodes that have this comment
NO_NODES = "no node list"


def query_nodes() -> dict[str, Any]:
    """Return the server's nodes; exit if pbsnodes fails."""
    command = ["timeout", "60", "pbsnodes", "-a", "-F", "json"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode and NO_NODES not in result.stderr:
        sys.exit((result.stderr or result.stdout).strip() or "the server is not responding")
    nodes: dict[str, Any] = {} if result.returncode else json.loads(result.stdout)["nodes"]
    return nodes


def list_busy(node_names: Iterable[str] = ()) -> list[str]:
    """Return one line per job on the given nodes (default: all), ignoring nodes that are down."""
    chosen = set(node_names)
    jobs = {
        f"busy {name} {re.sub('[./].*', '', job)}"
        for name, node in query_nodes().items()
        for job in node.get("jobs", [])
        if (not chosen or name in chosen) and "down" not in node["state"].split(",")
    }
    return sorted(jobs)


def take_offline(node_names: Iterable[str]) -> None:
    """Take nodes offline with our comment, skipping any that are already offline."""
    nodes = query_nodes()
    names = [
        name for name in node_names if name in nodes and "offline" not in nodes[name]["state"].split(",")
    ]
    if names:
        subprocess.run(["pbsnodes", "-C", LEAVING, "-o", *names], capture_output=True, check=True)


def end_jobs(node_names: Sequence[str], *force: str) -> None:
    """Requeue jobs, deleting those that are not rerunnable (``qsub -r n``).

    Pass ``-W force`` as ``force`` if a node fails to confirm that its jobs have stopped.
    """
    for job in sorted({line.split()[2] for line in list_busy(node_names)}):
        if subprocess.run(["qrerun", *force, job], capture_output=True, check=False).returncode:
            subprocess.run(["qdel", *force, job], capture_output=True, check=False)


def wait_for_jobs(node_names: Sequence[str], seconds: int) -> list[str]:
    """Wait up to ``seconds`` for the nodes to become idle; return the remaining jobs."""
    deadline = time.monotonic() + seconds
    while (remaining := list_busy(node_names)) and time.monotonic() < deadline:
        time.sleep(1)
    return remaining


def drain(mode: str, seconds: str, *node_names: str) -> None:
    take_offline(node_names)
    if mode == "end":
        end_jobs(node_names)
    remaining = wait_for_jobs(node_names, int(seconds))
    if remaining and mode == "end":
        end_jobs(node_names, "-W", "force")
        remaining = wait_for_jobs(node_names, int(seconds))
    print("\n".join(remaining))


if __name__ == "__main__":
    if sys.argv[1] == "busy":
        print("\n".join(list_busy()))
    else:
        drain(*sys.argv[2:])
