# ruff: noqa: INP001 - standalone script
"""Run a test job on each OpenPBS worker, or submit one from a client node.

Arguments: this node's name, its groups to check (``pbspro_master,pbspro_client``), the /home sharing mode, a
timeout in seconds, and the worker names. Reports ``checks`` by group and node, and ``warnings`` by node. Runs
as the login user.
"""

from __future__ import annotations

import json
import sys
import time
from collections.abc import Sequence
from operator import not_
from typing import Any

from elasticluster.playbooks.nodelib import home_marker, map_parallel, poll, report, run
from elasticluster.playbooks.roles.pbspro.files.query import UNREACHABLE, WITHHELD, get_states

QSUB = ("qsub", "-N", "elasticluster-check", "-j", "oe", "-o", "/dev/null", "-l", "walltime=60")


def query(key: str, *command: str) -> Any:
    result = run(*command, "-F", "json")
    return {} if result.error else json.loads(result.stdout).get(key, {})


def find_unreachable(workers: Sequence[str]) -> dict[str, str]:
    """Map each worker that the server cannot reach to an error message."""
    nodes = query("nodes", "pbsnodes", "-a")
    states = {name: nodes.get(name, {}).get("state", "state-unknown") for name in workers}
    return {
        name: f"not responding to the server (state: {state})"
        for name, state in states.items()
        if UNREACHABLE & {*get_states(nodes.get(name, {}))}
    }


def is_suspended() -> bool:
    """Return whether an administrator has stopped scheduling or the default queue."""
    server: Any = next(iter(query("Server", "qstat", "-B", "-f").values()), {})
    queue = query("Queue", "qstat", "-Q", "-f").get(server.get("default_queue"), {})
    return "False" in map(str, (server.get("scheduling"), queue.get("enabled"), queue.get("started")))


def describe_skipped(workers: Sequence[str], *, suspended: bool) -> dict[str, str]:
    """Map each worker that an administrator has taken out of service to a warning."""
    nodes = query("nodes", "pbsnodes", "-a")
    reasons = dict.fromkeys(workers if suspended else (), "scheduling or the default queue is stopped")
    for name in nodes.keys() & workers:
        state, comment = nodes[name]["state"], nodes[name].get("comment")
        if WITHHELD.intersection(get_states(nodes[name])):
            reasons[name] = f"node state is '{state}'" + (f" ({comment})" if comment else "")
    return {name: f"test job skipped: {reason}" for name, reason in reasons.items()}


def run_test_job(worker: str, marker: str, deadline: float) -> str:
    """Run a job on a worker to check that `marker` exists, and return any error message.

    The test is skipped if the worker cannot accept the job, or becomes unavailable while the job waits.
    """
    job = [*QSUB, "-W", "block=true", "-l", f"select=1:ncpus=1:host={worker}", "--", "/usr/bin/test", "-e"]
    attempts: list[str] = []  # IDs of the test jobs that timed out
    while True:
        node = query("nodes", "pbsnodes", "-a").get(worker, {})
        jobs = {name.split("/")[0] for name in node.get("jobs", ())}
        in_use = jobs and attempts  # a "free" node may still lack the memory for another job
        if (node.get("state", "free") != "free" or in_use) and jobs.isdisjoint(attempts):
            return find_unreachable([worker]).get(worker, "")  # any other state is healthy
        if attempts and time.monotonic() > deadline:
            return "test job timed out"
        timeout = min(10 * 2 ** len(attempts), max(10, deadline - time.monotonic()))
        result = run(*job, marker, timeout=timeout, signal="INT", group=False)  # qsub then deletes its job
        if result.returncode == 1 and result.error.split(".")[0].isdigit():  # qsub printed only the job ID
            return "test job cannot see the submit host's home directory"
        if not result.timed_out:
            return result.error
        attempts.append(result.stdout.strip())


def check_client(marker: str, deadline: float) -> str:
    """Test job submission from a client node and return an error message, if any.

    A test job is run if a worker is free. Otherwise, the job is only queued.
    """
    free = [name for name, node in query("nodes", "pbsnodes", "-a").items() if node["state"] == "free"]
    errors = (run_test_job(name, marker, deadline) for name in free[:3])
    if free:
        error = next(errors)
        return error if error and all(errors) else ""  # one broken worker is not the client's fault
    held = run(*QSUB, "-h", "--", "/usr/bin/true")
    return held.error or run("qdel", held.stdout.strip()).error


def main(node: str, groups: str, shared_home: str, seconds: str, *workers: str) -> None:
    """Check this node. On the master, also check the workers."""
    error = poll(lambda: run("qstat", "-B").error, int(seconds), until=not_)
    if error:
        group = max(groups.split(","))  # pbspro_master, if this node is in both groups
        report(checks={group: {node: f"the server is not responding: {error}"}}, warnings={})
        return
    unreachable = poll(lambda: find_unreachable(workers), int(seconds), until=not_)
    deadline, suspended = time.monotonic() + int(seconds), is_suspended()
    with home_marker(shared_home) as (marker, error):
        results = {group: {node: error} for group in groups.split(",")}
        if "pbspro_master" in results:
            results["pbspro_worker"] = map_parallel(
                lambda name: unreachable.get(name, "") if suspended else run_test_job(name, marker, deadline),
                workers,
            )
        if "pbspro_client" in results and not (error or suspended):
            results["pbspro_client"][node] = check_client(marker, deadline)
    passed = [name for name, error in results.get("pbspro_worker", {}).items() if not error]
    report(checks=results, warnings=describe_skipped(passed, suspended=suspended))


if __name__ == "__main__":
    main(*sys.argv[1:])
