# ruff: noqa: INP001, T201 - standalone script
"""Run a test job on every Slurm worker in parallel, or submit one from a submit host.

Arguments: this node's name, its groups to check (``slurm_master,slurm_submit``), the /home sharing mode, a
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
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

BUSY = (
    "allocated",
    "mixed",
    "planned",
)  # running or reserved for jobs, so no test job is needed
WAITING = ("unknown", "down", "reboot", "completing")  # possibly transient states
NOT_RESPONDING = "*"  # node state suffix
DEFAULT = "*"  # partition name suffix
FLAGS = "+-~#!%$@^"  # other sinfo state suffixes, ignored here
TIMED_OUT = 124  # exit status of timeout(1)
NAME = "elasticluster-check"


def run_command(*command: str, seconds: int = 10) -> tuple[str, str]:
    """Return the command's output and an error message (empty on success)."""
    # SIGTERM makes srun cancel its job.
    argv = ["timeout", "--kill-after=5", str(seconds), *command]
    result = subprocess.run(argv, capture_output=True, text=True, check=False)
    if result.returncode == TIMED_OUT:
        return "", f"no response in {seconds} seconds"
    lines = result.stderr.strip().splitlines() or [f"exit status {result.returncode}"]
    return result.stdout.strip(), lines[-1] if result.returncode else ""


class Worker(NamedTuple):
    """A worker as reported by sinfo.

    Attributes:
        state: Slurm node state; a trailing ``*`` means not responding.
        partition: a partition that is up, preferably the default; empty if there is none.
    """

    state: str
    partition: str


MISSING = Worker("missing", "")


def query_workers() -> dict[str, Worker]:
    workers: dict[str, Worker] = {}
    for line in run_command("sinfo", "--noheader", "--all", "--Node", "--format=%N %T %a %P")[0].splitlines():
        node, state, available, partition = line.split()
        previous = workers[node].partition if node in workers else ""
        usable = available == "up" and (not previous or partition.endswith(DEFAULT))
        name = partition.removesuffix(DEFAULT) if usable else previous
        workers[node] = Worker(state.rstrip(FLAGS), name)
    return workers


def wait_for_registration(workers: Sequence[str], deadline: float) -> dict[str, Worker]:
    """Wait for all workers to register with the controller; return their latest states."""
    while True:
        current = query_workers()
        states = [current[node].state if node in current else "unknown" for node in workers]
        if time.monotonic() > deadline or not any(
            s.startswith(WAITING) or s.endswith(NOT_RESPONDING) for s in states
        ):
            return current
        time.sleep(0.2)


def run_test_job(partition: str, marker: str, seconds: int, *options: str) -> tuple[str, str]:
    """Run a job that checks for the file ``marker``; return its host and any error message."""
    job = ["srun", "--quiet", f"--job-name={NAME}", "--time=1", "--chdir=/", "--ntasks=1", *options]
    partition_args = [f"--partition={partition}"] if partition else []
    test_command = ["sh", "-c", 'hostname; test -e "$0"', marker]
    host, error = run_command(*job, *partition_args, *test_command, seconds=seconds)
    if host and error:
        return host, "test job cannot see the submit host's home directory"
    return host, error and f"srun: {error.removeprefix('srun: ')}"


def check_worker(node: str, worker: Worker, marker: str, seconds: int) -> str:
    """Run a test job unless the worker is busy; return an error message, if any."""
    if worker.state in BUSY:
        return ""
    host, error = run_test_job(worker.partition, marker, seconds, f"--nodelist={node}")
    if error:
        return error if host else f"{error} (node state: '{worker.state}')"
    return "" if host == node else f"test job ran on unexpected host '{host}'"


def check_workers(workers: Sequence[str], marker: str, seconds: int) -> dict[str, str]:
    """Test all workers in parallel; map each to an error message (empty on success)."""
    deadline = time.monotonic() + seconds
    current = wait_for_registration(workers, deadline)
    remaining = max(10, int(deadline - time.monotonic()))
    with ThreadPoolExecutor(max(1, len(workers))) as pool:
        jobs = {
            node: pool.submit(check_worker, node, current.get(node, MISSING), marker, remaining)
            for node in workers
        }
        return {node: job.result() for node, job in jobs.items()}


def find_free_partition(current: Mapping[str, Worker]) -> str | None:
    """Return a partition with a worker that is idle or only running a test job, if any."""
    idle = [worker.partition for worker in current.values() if worker.state == "idle"]
    checks = run_command("squeue", "--noheader", "--states=RUNNING", f"--name={NAME}", "--format=%P")[0]
    return next(iter(idle + checks.split()), None)


def submit_and_cancel(partition: str) -> str:
    """Submit a held job and cancel it; return an error message, if any."""
    job = ["sbatch", "--parsable", "--hold", f"--job-name={NAME}", "--output=/dev/null", "--wrap=:"]
    job_id, error = run_command(*job, *([f"--partition={partition}"] if partition else []))
    return f"sbatch: {error.removeprefix('sbatch: ')}" if error else run_command("scancel", job_id)[1]


def check_submit(workers: Sequence[str], marker: str, seconds: int) -> str:
    """Run a test job, or only queue one if all workers are busy; return an error message, if any."""
    deadline = time.monotonic() + seconds
    current = wait_for_registration(workers, deadline)
    partition = find_free_partition(current)
    if partition is not None:
        error = run_test_job(partition, marker, max(10, int(deadline - time.monotonic())))[1]
        if not error or find_free_partition(query_workers()) is not None:
            return error
    if not current:
        return run_command("scontrol", "ping")[1]
    return submit_and_cancel(next(worker.partition for worker in current.values()))


def check_accounting(deadline: float) -> str:
    """If accounting is on, wait for the controller to register with slurmdbd; return any error.

    An unregistered controller buffers job records and eventually drops them.
    """
    pairs = [
        line.split("=", 1)
        for line in run_command("scontrol", "show", "config")[0].splitlines()
        if "=" in line
    ]
    settings = {name.strip(): value.strip() for name, value in pairs}
    if settings.get("AccountingStorageType") != "accounting_storage/slurmdbd":
        return ""
    query = ["sacctmgr", "-nP", "list", "cluster", settings["ClusterName"], "format=controlhost"]
    while True:
        host, error = run_command(*query)
        if host:
            return ""
        if time.monotonic() > deadline:
            return f"controller is not registered with slurmdbd: {error or 'timed out'}"
        time.sleep(0.2)


def find_shared_directory(shared_home: str, home: Path) -> Path | None:
    """Return a directory that all workers should share, if any."""
    if shared_home == "none":
        return None
    if home.is_relative_to("/home"):
        return home
    return Path("/home") if os.access("/home", os.W_OK) else None  # /root is not shared


def main(node: str, groups: str, shared_home: str, seconds: str, *workers: str) -> None:
    """Check this node. On the master, also check the workers."""
    directory = find_shared_directory(shared_home, Path.home())
    marker, unwritable = "/", ""
    results: dict[str, dict[str, str]] = {}
    with ExitStack() as stack:
        try:
            file = stack.enter_context(tempfile.NamedTemporaryFile(prefix=".elasticluster-", dir=directory))
            marker = file.name if directory else "/"
        except OSError as exc:
            unwritable = f"cannot write to {directory}: {exc.strerror}"
        if "slurm_master" in groups.split(","):
            deadline = time.monotonic() + int(seconds)
            error = run_command("scontrol", "ping")[1]
            jobs = check_workers(workers, marker, int(seconds))
            controller = (
                f"the controller is not responding: {error}"
                if error
                else check_accounting(deadline) or unwritable
            )
            results |= {"slurm_master": {node: controller}, "slurm_worker": jobs}
        if "slurm_submit" in groups.split(","):
            results["slurm_submit"] = {node: check_submit(workers, marker, int(seconds)) or unwritable}
    print(json.dumps(results))


if __name__ == "__main__":
    main(*sys.argv[1:])
