# ruff: noqa: INP001 - standalone script
"""Run a test job on every free Slurm worker, or submit one from a submit host. Runs as the login user.

Arguments: this node's name, its groups to check (``slurm_master,slurm_submit``), the /home sharing mode, a
timeout in seconds, and the worker names. Reports ``checks`` by group and node, and ``warnings`` by node.
"""

from __future__ import annotations

import os
import re
import sys
import time
from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from elasticluster.playbooks.nodelib import home_marker, map_parallel, poll, report, run
from elasticluster.playbooks.roles.slurm.files.query import (
    BUSY,
    CHECK_JOB,
    FAULT_RE,
    NOT_RESPONDING,
    OFFLINE,
    Worker,
    query_workers,
)

# Node states and suffixes, from sinfo(1).
WITHHELD = ("reserved", "maint", "future", "power")
WITHHELD_FLAGS = set("$~!%")  # maintenance, power saving
IN_TRANSITION = ("completing", "reboot", "powering_up")
TRANSITION_FLAGS = set("#@^")  # powering up, rebooting
NOT_ALLOCATED = 75  # exit status of srun --immediate


class Verdict(NamedTuple):
    """The result of checking one worker. If `final` is false, the check is retried until the timeout."""

    error: str = ""
    warning: str = ""
    final: bool = True


def judge_state(worker: Worker) -> Verdict | None:
    """Return a check result based on a worker's Slurm state, or None if a test job should be run."""
    state = worker.state
    description = f"node state is '{state}'" + (f" ({worker.reason})" if worker.reason != "none" else "")
    skipped = Verdict(warning=f"test job skipped: {description}")
    broken = Verdict(error=description, final=False)
    if state.startswith(IN_TRANSITION) or TRANSITION_FLAGS.intersection(state):
        return broken if NOT_RESPONDING in state else skipped._replace(final=False)
    if state.startswith(OFFLINE):
        return broken if worker.user == "slurm" or FAULT_RE.match(worker.reason) else skipped
    if state.startswith(WITHHELD) or WITHHELD_FLAGS.intersection(state):
        return skipped
    if NOT_RESPONDING in state or not state.startswith(("idle", *BUSY)):
        return broken
    if state != "idle":  # includes "idle-", which is planned for a queued job
        return Verdict()
    return None if worker.partition else Verdict(warning="test job skipped: none of its partitions is up")


def has_user_jobs() -> bool:
    """Return whether any user job could delay a test job or count against the same limits."""
    lines = run("squeue", "--noheader", "--all", "--format=%r|%j").stdout.splitlines()
    ineligible = ("JobHeld", "Dependency", "BeginTime")
    return any(not line.startswith(ineligible) and not line.endswith(f"|{CHECK_JOB}") for line in lines)


def check_worker(workers: dict[str, Worker], marker: str, deadline: float, wait: int, node: str) -> Verdict:
    """Check one worker. If it is free, run a test job to verify that it can see the path `marker`.

    The job waits in the queue for at most `wait` seconds.
    """
    worker = workers.get(node, Worker())
    if verdict := judge_state(worker):
        return verdict
    job = ["srun", "--quiet", f"--job-name={CHECK_JOB}", "--time=1", "--chdir=/", "--ntasks=1"]
    job += [f"--immediate={wait}", f"--partition={worker.partition}", f"--nodelist={node}"]
    timeout = max(wait + 10, deadline - time.monotonic())
    result = run(*job, "sh", "-c", 'hostname; test -e "$0"', marker, timeout=timeout)
    host = result.stdout.strip().rpartition("\n")[2]  # a task prolog may print too
    if host and result.error:
        return Verdict("test job cannot see the submit host's home directory")
    if not result.error:
        return Verdict("" if host == node else f"test job ran on unexpected host '{host}'")
    if result.returncode != NOT_ALLOCATED and "Unable to allocate resources" not in result.error:
        return Verdict(result.error)
    return judge_state(query_workers().get(node, Worker())) or explain_unallocated(
        result.returncode, result.error
    )


def explain_unallocated(status: int, error: str) -> Verdict:
    """Return the check result for a healthy, idle worker that Slurm did not allocate to the test job."""
    if status == NOT_ALLOCATED:
        return Verdict() if has_user_jobs() else Verdict(f"test job did not start: {error}", final=False)
    if re.search("policy|not permitted|permission denied", error):  # limits and restricted partitions
        return Verdict(warning=f"test job skipped: {error}")
    return Verdict(error)


def check_workers(nodes: Sequence[str], marker: str, deadline: float) -> dict[str, Verdict]:
    verdicts: dict[str, Verdict] = {}
    started = time.monotonic()
    while True:
        wait = min(3 + int(time.monotonic() - started), 30)  # some configurations schedule infrequently
        verdicts.update(map_parallel(partial(check_worker, query_workers(), marker, deadline, wait), nodes))
        nodes = [node for node in nodes if not verdicts[node].final]
        if not nodes or time.monotonic() > deadline:
            return verdicts
        time.sleep(0.3)


def check_submit(nodes: Sequence[str], marker: str, deadline: float) -> str:
    """Test job submission; return an error message, or an empty string on success.

    A test job is run if a worker is free. Otherwise, a job is queued and then cancelled.
    """
    workers = poll(
        query_workers,
        deadline - time.monotonic(),
        until=lambda found: not found or any(not w.state.startswith("unknown") for w in found.values()),
    )
    checks = run(
        "squeue", "--noheader", "--states=RUNNING", f"--name={CHECK_JOB}", "--format=%N"
    ).stdout.split()
    for node in workers.keys() & checks:  # the controller's test jobs end in a moment
        workers[node] = workers[node]._replace(state="idle")
    free = [node for node in nodes if not judge_state(workers.get(node, Worker()))]
    error = ""
    for node in free[:3]:  # a broken worker is not this host's fault
        verdict = check_worker(workers, marker, deadline, 10, node)
        error = verdict.error if verdict.final else ""
        if not error:
            return ""
    partition = next((worker.partition for worker in workers.values() if worker.partition), "")
    if error or not partition:
        return error
    job = ["sbatch", "--parsable", "--hold", f"--job-name={CHECK_JOB}", "--output=/dev/null", "--wrap=:"]
    result = run(*job, f"--partition={partition}")
    return result.error or run("scancel", result.stdout.strip()).error


def check_accounting(deadline: float) -> str:
    """If accounting is on, wait for the controller to register with slurmdbd; return any error.

    An unregistered controller buffers job records and eventually drops them.
    """
    pairs = [
        line.split("=", 1) for line in run("scontrol", "show", "config").stdout.splitlines() if "=" in line
    ]
    settings = {name.strip(): value.strip() for name, value in pairs}
    if settings.get("AccountingStorageType") != "accounting_storage/slurmdbd":
        return ""
    query = ["sacctmgr", "-nP", "list", "cluster", settings["ClusterName"], "format=controlhost"]
    result = poll(lambda: run(*query), deadline - time.monotonic(), until=lambda found: found.stdout.strip())
    if result.stdout.strip():
        return ""
    return f"controller is not registered with slurmdbd: {result.error or 'timed out'}"


def main(node: str, groups: str, shared_home: str, seconds: str, *workers: str) -> None:
    os.environ["SLURM_EXIT_IMMEDIATE"] = str(NOT_ALLOCATED)
    deadline = time.monotonic() + int(seconds)
    checks: dict[str, dict[str, str]] = {}
    verdicts: dict[str, Verdict] = {}
    with home_marker(shared_home) as (marker, unwritable):
        try:
            if "slurm_master" in groups:
                verdicts = check_workers(workers, marker, deadline)
                checks["slurm_master"] = {node: check_accounting(deadline) or unwritable}
                checks["slurm_worker"] = {name: verdict.error for name, verdict in verdicts.items()}
            if "slurm_submit" in groups:
                error = "" if verdicts else check_submit(workers, marker, deadline)
                checks["slurm_submit"] = {node: error or unwritable}
        except SystemExit as error:  # from a failed query
            problem = f"the controller is not responding: {str(error).splitlines()[-1]}"
            checks = {min(groups.split(",")): {node: problem}}
    report(checks=checks, warnings={name: v.warning for name, v in verdicts.items() if v.warning})


if __name__ == "__main__":
    main(*sys.argv[1:])
