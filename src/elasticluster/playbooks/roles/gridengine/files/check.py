# ruff: noqa: INP001 - standalone script
"""Run a test job on each free Grid Engine worker, or submit one from a submit host. Runs as the login user.

Arguments: this node's name, its groups to check (``gridengine_master,gridengine_submit``), the /home sharing
mode, a timeout in seconds, and the worker names. Reports ``checks`` by group and node, and ``warnings`` by
node.
"""

from __future__ import annotations

import functools
import os
import sys
import time
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from typing import NamedTuple
from xml.etree import ElementTree as ET

from elasticluster.playbooks.nodelib import Result, home_marker, report, run
from elasticluster.playbooks.roles.gridengine.files.query import (
    BROKEN,
    CHECK_JOB,
    ELIGIBLE,
    FULL,
    LIST_QUEUES,
    WITHHELD,
    Queue,
    build_qstat,
    bypass,
    group_by_node,
    parse_pending,
    parse_queues,
)

MAX_PARALLEL = 50  # qmaster supports about 100 concurrent `qsub -sync` clients


class MasterError(Exception):
    """The check failed because of the scheduler itself, not a particular worker."""


class Verdict(NamedTuple):
    """The result of checking one worker. If `final` is false, the check is retried until the timeout."""

    error: str = ""
    warning: str = ""
    final: bool = True


def query_workers() -> tuple[dict[str, list[Queue]], bool]:
    """Return ``(queue instances by worker name, whether any user jobs are waiting for slots)``.

    Test jobs are omitted, so that they do not make a worker look busy.
    """
    result = run(*build_qstat(*LIST_QUEUES, "-xml", "-u", "*"), timeout=30)
    if result.error:
        raise MasterError(f"the master is not responding: {result.error}")
    root = ET.fromstring(result.stdout)  # noqa: S314 - trusted qmaster output
    queues = [
        queue._replace(jobs=[job for job in queue.jobs if not job.is_check]) for queue in parse_queues(root)
    ]
    return group_by_node(queues), any(
        job.state in ELIGIBLE and not job.is_check for job in parse_pending(root)
    )


def judge_queue(queue: Queue) -> Verdict | None:
    """Return a check result based on a queue instance's state, or None if a test job should be run."""
    if condition := queue.find_condition(WITHHELD):
        return Verdict(warning=f"test job skipped: queue is {condition.name} ({condition.reason})")
    if condition := queue.find_condition(BROKEN):
        may_recover = not queue.is_responding or condition.name == "alarm"  # at the next load report
        return Verdict(f"queue state is {condition.name}: {condition.reason}", final=not may_recover)
    return Verdict() if queue.is_busy or queue.find_condition(FULL) else None


def judge_worker(queues: Sequence[Queue]) -> Verdict | None:
    """Return the best check result among a worker's queue instances, or None if a test job should be run."""
    verdicts = [judge_queue(queue) for queue in queues]
    if None in verdicts and Verdict() not in verdicts:
        return None
    return min(filter(None, verdicts), default=Verdict("not in any queue"))


@functools.lru_cache(maxsize=None)  # noqa: UP033 - Python 3.8
def get_submit_prefix() -> tuple[str, ...]:
    """Return a command prefix that runs qsub as another user if ~/.sge_request is invalid.

    ``qsub -clear`` does not help, because it takes effect only after that file has been parsed.
    """
    prefix = bypass(".sge_request")
    return prefix if prefix and run("qsub", "-clear", "-verify", "-b", "y", "/bin/true").error else ()


def submit(*arguments: str, timeout: float = 30) -> Result:
    """Run qsub, ignoring the user's default options and shell.

    On timeout, qsub is sent SIGINT, which makes it delete the job.
    """
    options = ["-clear", "-w", "n", "-wd", "/", "-j", "y", "-o", "/dev/null", "-b", "y", "-shell", "no"]
    return run(*get_submit_prefix(), "qsub", *options, *arguments, timeout=timeout, signal="INT")


def get_error(result: Result) -> str:
    lines = (result.stderr.strip() or result.stdout.strip()).splitlines()
    return " ".join(line for line in lines if line != "Exiting.") or result.error


def check_submission() -> None:
    result = submit("-terse", "-h", "-N", CHECK_JOB, "/bin/true")
    if not result.error:
        result = run(*get_submit_prefix(), "qdel", result.stdout.split()[-1])
    if result.error:
        raise MasterError(f"cannot submit jobs: {get_error(result)}")


def judge_job(result: Result, *, contended: bool) -> Verdict:
    if result.timed_out and contended:
        return Verdict(warning="test job did not run, probably because its slot is reserved for a queued job")
    if result.timed_out:
        return Verdict("test job timed out")
    if "exited with exit code 1." in result.stdout:
        return Verdict("test job cannot see the submit host's home directory")
    return Verdict(result.error and get_error(result))


def check_workers(nodes: Sequence[str], marker: str, seconds: int) -> dict[str, Verdict]:
    """Run a test job on each free worker, and return the results by node name.

    The queues are polled while the test jobs wait, because a user's job may take a free slot first.
    """
    deadline = time.monotonic() + seconds
    name = f"{CHECK_JOB}-{os.urandom(4).hex()}"
    verdicts: dict[str, Verdict] = {}
    jobs: dict[str, Future[Result]] = {}
    with ThreadPoolExecutor(MAX_PARALLEL) as pool:
        try:
            while waiting := [node for node in nodes if node not in verdicts]:
                queues, contended = query_workers()
                for node in waiting:
                    verdict = judge_worker(queues.get(node, ()))
                    if node in jobs and jobs[node].done() and not (verdict and jobs[node].result().timed_out):
                        verdicts[node] = judge_job(jobs[node].result(), contended=contended)
                    elif verdict and (verdict.final or time.monotonic() > deadline):
                        verdicts[node] = verdict
                    elif not verdict and node not in jobs:
                        job = ("-sync", "y", "-N", name, "-q", f"*@{node}", "/usr/bin/test", "-e", marker)
                        jobs[node] = pool.submit(submit, *job, timeout=seconds)
                time.sleep(0.3)
        finally:
            while [future for future in jobs.values() if not (future.cancel() or future.done())]:
                run(*get_submit_prefix(), "qdel", name)
                time.sleep(0.3)
    return verdicts


def check_submit_host(nodes: Sequence[str], marker: str, seconds: int) -> str:
    queues, _ = query_workers()
    free = [node for node in nodes if not judge_worker(queues.get(node, ()))]
    verdicts = check_workers(free[:3], marker, seconds)  # a broken worker is not this host's fault
    return min(verdicts.values(), default=Verdict()).error


def main(node: str, groups: str, shared_home: str, seconds: str, *workers: str) -> None:
    verdicts: dict[str, Verdict] = {}
    with home_marker("none" if get_submit_prefix() else shared_home) as (marker, unwritable):
        error = unwritable
        try:
            check_submission()
            if "gridengine_master" in groups:
                verdicts = check_workers(workers, marker, int(seconds))
            else:
                error = error or check_submit_host(workers, marker, int(seconds))
        except MasterError as exc:
            error = str(exc)
    checks = {group: {node: error} for group in groups.split(",")}
    if verdicts:
        checks["gridengine_worker"] = {name: verdict.error for name, verdict in verdicts.items()}
    warnings = {name: verdict.warning for name, verdict in verdicts.items() if verdict.warning}
    if get_submit_prefix() and not error:
        warnings[node] = "qsub rejects ~/.sge_request, so the test jobs ran as nobody"
    report(checks=checks, warnings=warnings)


if __name__ == "__main__":
    main(*sys.argv[1:])
