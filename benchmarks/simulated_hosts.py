"""Measure how the controller's CPU time and memory grow with the size of a Slurm cluster. Linux only.

The engine, storage, inventory, playbooks and Ansible are real. The cloud is in memory, and a stand-in for
`ssh` gives canned answers; its CPU time is included. Memory is the peak sampled proportional set size (PSS)
of all processes. Without `--setup-seconds`, workers answer at once, so few connections overlap.

In pull mode, each worker replays the events of the one that was pushed. Starting its `ssh` processes, sending
its input and parsing its events are real. With `--compare`, that commit runs the largest size, using its own
simulation and the same installed dependencies.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import re
import resource
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from measurement import context, quiet, verdict, write
from setup_cost import export_commit
from tests.simulation.hosts import start_simulated

from elasticluster.engine.events import ignore
from elasticluster.model import NodeState


def measure_memory_kb(root: int) -> int:
    """Return the PSS of a process and its descendants."""
    parents = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # the process may have exited
            parents[int(process.name)] = int((process / "stat").read_bytes().rpartition(b")")[2].split()[1])
    total, pending = 0, [root]
    while pending:
        pid = pending.pop()
        pending += [child for child, parent in parents.items() if parent == pid]
        with contextlib.suppress(OSError):
            total += sum(
                map(int, re.findall(r"\nPss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text()))
            )
    return total


def get_cpu_seconds() -> float:
    """Return the CPU time of this process and its children, except for the thread that samples memory."""
    return sum(os.times()[:4]) - time.thread_time()


def measure(workers: int, *, containers: bool, **settings: str) -> dict[str, float]:
    cpu, began, peak = get_cpu_seconds(), time.monotonic(), 0
    with tempfile.TemporaryDirectory() as directory, ThreadPoolExecutor(1) as pool:
        start = pool.submit(
            start_simulated, Path(directory), workers, ignore, containers=containers, **settings
        )
        while wait([start], timeout=0.25).not_done:
            peak = max(peak, measure_memory_kb(os.getpid()))
    for node in start.result().nodes:
        if node.state is not NodeState.READY:
            sys.exit(f"{node.name} is not ready: {node.failure}")
    return {
        "workers": workers,
        "cpu_seconds_per_worker": round((get_cpu_seconds() - cpu) / workers, 3),
        "wall_seconds": round(time.monotonic() - began, 1),
        "memory_mb": peak // 1024,
    }


def measure_commit(commit: str, workers: int, *, containers: bool) -> dict[str, float]:
    program = (
        "import json, simulated_hosts; "
        f"print(json.dumps(simulated_hosts.measure({workers}, containers={containers})))"
    )
    with tempfile.TemporaryDirectory() as directory:
        tree = export_commit(commit, Path(directory, "tree"))
        path = f"PYTHONPATH={tree}/src:{tree}:{Path(__file__).parent}"
        return dict(json.loads(quiet("env", path, sys.executable, "-P", "-c", program)))


def show(version: str, row: dict[str, float]) -> dict[str, float]:
    print(f"{version:10}", *(f"{name}={value}" for name, value in row.items()), flush=True)
    return row


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("workers", type=int, nargs="*", default=[100, 1000], help="cluster sizes (100 1000)")
    parser.add_argument(
        "--containers", action="store_true", help="simulate nodes that need no NFS or DNS setup"
    )
    parser.add_argument("--mode", choices=("auto", "push", "pull"), default="auto", help="the setup_mode")
    parser.add_argument(
        "--setup-seconds", type=float, default=0, help="how long each worker takes in pull mode (0)"
    )
    parser.add_argument("--compare", metavar="COMMIT", help="also measure this commit")
    options = parser.parse_args()
    if min(options.workers) < 1:
        parser.error("expected at least one worker")
    os.environ["SIMULATED_SETUP_SECONDS"] = str(options.setup_seconds)
    result = context(engine=False)
    sizes, containers = sorted(options.workers), options.containers
    rows = [show("checkout", measure(n, containers=containers, setup_mode=options.mode)) for n in sizes]
    result |= {"containers": containers, "mode": options.mode, "rows": rows}
    result |= {
        "setup_seconds": options.setup_seconds,
        "open_files": resource.getrlimit(resource.RLIMIT_NOFILE)[0],
    }
    ratio = rows[-1]["cpu_seconds_per_worker"] / rows[0]["cpu_seconds_per_worker"]
    met = [
        verdict("CPU per worker, largest / smallest", ratio, 1.0 if options.setup_seconds else 1.2),
        verdict("MB", rows[-1]["memory_mb"], 1000),
    ]
    if options.compare:  # the target refers to dc28b0ab and 1,000 workers
        old = show(options.compare, measure_commit(options.compare, sizes[-1], containers=containers))
        result["compared"] = {options.compare: old}
        ratio = rows[-1]["cpu_seconds_per_worker"] / old["cpu_seconds_per_worker"]
        met.append(verdict(f"CPU time / {options.compare}", ratio, 0.12))
    write("simulated_hosts_slow" if options.setup_seconds else "simulated_hosts", result)
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
