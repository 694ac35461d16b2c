# ruff: noqa: INP001, T201 - standalone script
"""Run a test job on each OpenPBS worker, or submit one from a client node.

Arguments: this node's name, its groups to check (``pbspro_master,pbspro_client``), the /home sharing mode, a
timeout in seconds, and the worker names. Prints ``{group: {node: error or ""}}`` as JSON. Runs as the login
user. Standard library only.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Sequence  # noqa: UP035 - Python 3.8 is enough

os.environ["PATH"] += ":/opt/pbs/bin"
MAX_PARALLEL = 50  # concurrent blocking qsub calls
TIMED_OUT = 124  # exit status of timeout(1)
UNREACHABLE = {"down", "state-unknown", "stale", "unresolvable"}
FULL = {"job-busy", "job-exclusive", "resv-exclusive"}


def run_command(*command: str, seconds: int = 10) -> tuple[int, str]:
    """Return the command's exit status and last line of output."""
    # SIGINT makes qsub delete its job.
    argv = ["timeout", "--signal=INT", "--kill-after=10", str(seconds), *command]
    result = subprocess.run(argv, capture_output=True, text=True, check=False)
    lines = (result.stdout + result.stderr).splitlines()
    return result.returncode, lines[-1].strip() if lines else ""


def query_node_states() -> dict[str, set[str]]:
    result = subprocess.run(["pbsnodes", "-a", "-F", "json"], capture_output=True, text=True, check=False)
    nodes: dict[str, Any] = json.loads(result.stdout)["nodes"] if not result.returncode else {}
    return {name: set(node["state"].split(",")) for name, node in nodes.items()}


def wait_for_workers(workers: Sequence[str], seconds: int) -> dict[str, set[str]]:
    """Wait up to ``seconds`` for all workers to respond; return the node states."""
    deadline = time.monotonic() + seconds
    while True:
        states = query_node_states()
        unreachable = [name for name in workers if states.get(name, UNREACHABLE) & UNREACHABLE]
        if not unreachable or time.monotonic() > deadline:
            return states
        time.sleep(0.5)


def run_test_job(marker: str, seconds: int, chunk: str = "1:ncpus=1") -> str:
    """Run a job that checks for the file ``marker``; return an error message, if any."""
    job = ["qsub", "-N", "elasticluster-check", "-W", "block=true", "-j", "oe", "-o", "/dev/null"]
    command = [*job, "-l", f"select={chunk}", "--", "/usr/bin/test", "-e", marker]
    status, last_line = run_command(*command, seconds=seconds)
    if status == TIMED_OUT:
        return f"test job timed out after {seconds} seconds"
    if status == 1 and last_line.split(".")[0].isdigit():  # qsub printed only the job ID
        return "test job cannot see the submit host's home directory"
    return last_line if status else ""


def check_worker(node: str, state: set[str], marker: str, seconds: int) -> str:
    """Run a test job unless the worker is busy; return an error message, if any."""
    if state & UNREACHABLE:
        return f"not responding to the server (state: {','.join(sorted(state))})"
    if "offline" in state:
        return f"node is offline; bring it online with pbsnodes -r {node}"
    return "" if state & FULL else run_test_job(marker, seconds, f"1:ncpus=1:host={node}")


def check_workers(workers: Sequence[str], marker: str, seconds: int) -> dict[str, str]:
    """Test all workers in parallel; map each to an error message (empty on success)."""
    states = wait_for_workers(workers, seconds)
    with ThreadPoolExecutor(MAX_PARALLEL) as pool:
        jobs = {
            node: pool.submit(check_worker, node, states.get(node, UNREACHABLE), marker, seconds)
            for node in workers
        }
        return {node: job.result() for node, job in jobs.items()}


def check_client(workers: Sequence[str], marker: str, seconds: int) -> str:
    """Run a test job, or only queue one if all workers are busy; return an error message, if any."""
    states = wait_for_workers(workers, seconds).values()
    if any(not state & (FULL | UNREACHABLE | {"offline"}) for state in states):
        return run_test_job(marker, seconds)
    status, last_line = run_command("qsub", "-h", "-N", "elasticluster-check", "--", "/usr/bin/true")
    if not status:
        status, last_line = run_command("qdel", last_line)
    return last_line if status else ""


def main(node: str, groups: str, shared_home: str, seconds: str, *workers: str) -> None:
    """Check this node. On the master, also check the workers."""
    results: dict[str, dict[str, str]] = {}
    directory = Path.home() if shared_home != "none" and Path("/home") in Path.home().parents else None
    with tempfile.NamedTemporaryFile(prefix=".elasticluster-", dir=directory) as file:
        marker = file.name if directory else "/"
        if "pbspro_master" in groups.split(","):
            status, error = run_command("qstat", "-B")
            results["pbspro_master"] = {node: f"the server is not responding: {error}" if status else ""}
            results["pbspro_worker"] = check_workers(workers, marker, int(seconds))
        if "pbspro_client" in groups.split(","):
            results["pbspro_client"] = {node: check_client(workers, marker, int(seconds))}
    print(json.dumps(results))


if __name__ == "__main__":
    main(*sys.argv[1:])
