# ruff: noqa: INP001 - sent along with the scripts that import it
"""Hold the queued jobs of locked users, and cancel their running ones. Each scheduler's lock.py uses this."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Collection, Iterable, Iterator
from typing import NamedTuple

from elasticluster.playbooks.nodelib import Result, report
from elasticluster.playbooks.roles.common.files.owners import join

TIMEOUT = 60  # seconds
BATCH_SIZE = 500  # job IDs in one command


class Job(NamedTuple):
    """A job that is running, or that is queued and not held. `id` is what the scheduler's commands take."""

    id: str
    user: str
    is_running: bool


class Scheduler(NamedTuple):
    """A scheduler's operations. `release` is the command with which a job's owner ends a hold."""

    list_jobs: Callable[[], Iterable[Job]]
    hold: Callable[[list[str]], Result]
    cancel: Callable[[list[str]], Result]
    release: str


def stop_jobs(
    users: Collection[str], scheduler: Scheduler, notices: Iterable[str] = (), warnings: Iterable[str] = ()
) -> None:
    """Stop the users' jobs, and report them after the `notices`. Exit with an error if any job remains.

    Nothing is cancelled while a job is queued, which could start in its place. Commands fail for jobs that
    have just started or ended, so only the next listing shows whether they have worked.
    """
    stopped: dict[Job, None] = {}
    deadline, error = time.monotonic() + TIMEOUT, ""
    while jobs := [job for job in dict.fromkeys(scheduler.list_jobs()) if job.user in users]:
        if time.monotonic() > deadline:
            sys.exit(f"cannot stop the jobs {join(job.id for job in jobs)} of locked users: {error}")
        queued = [job for job in jobs if not job.is_running]
        # A job that cannot be held must not keep the others running.
        chosen = queued if any(job not in stopped for job in queued) else jobs
        if all(job in stopped for job in chosen):
            time.sleep(1)
        for is_running, command in ((False, scheduler.hold), (True, scheduler.cancel)):
            ids = [job.id for job in chosen if job.is_running == is_running]
            for start in range(0, len(ids), BATCH_SIZE):
                error = command(ids[start : start + BATCH_SIZE]).error or error
        stopped.update(dict.fromkeys(chosen))
    messages = [*notices, *describe(stopped, scheduler.release)]
    report(changed=bool(messages), elasticluster_summary={"notices": messages, "warnings": [*warnings]})


def format_ids(ids: list[str]) -> str:
    return f"ID{'s' if len(ids) > 1 else ''} {join(ids)}"


def describe(jobs: Collection[Job], release: str) -> Iterator[str]:
    for user in sorted({job.user for job in jobs}):
        if cancelled := [job.id for job in jobs if job.user == user and job.is_running]:
            yield f"Cancelled the running jobs of {user} ({format_ids(cancelled)})."
        if held := [job.id for job in jobs if job.user == user and job.id not in cancelled]:
            yield (
                f"Held the queued jobs of {user} ({format_ids(held)}). If you unlock the account, "
                f"{user} can release them with `{release} JOB`."
            )
