"""Report or release the jobs that ElastiCluster holds."""

from __future__ import annotations

import logging
from collections.abc import Collection, Sequence

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._jobs.watcher import restart_watchers
from elasticluster.engine.events import Notice, Warned, ignore
from elasticluster.engine.holds import list_held_jobs, release_jobs
from elasticluster.engine.inspection.summary import was_set_up
from elasticluster.engine.interfaces.holds import HeldJob, describe_held_jobs, format_job_ids
from elasticluster.exceptions import ReadinessError

log = logging.getLogger("elasticluster")


def format_held_jobs(name: str, jobs: Collection[HeldJob]) -> list[str]:
    """Return the lines that list held jobs, and say how to release them."""
    if not jobs:
        return []
    subject = "them" if len(jobs) > 1 else "it"
    release = CommandLine("resume", name, "--release")
    return [*describe_held_jobs(jobs), f"To run {subject} again from the beginning: {release}"]


def release(handle: Handle, jobs: Collection[HeldJob]) -> Sequence[HeldJob]:
    """Release jobs, and return those that were still held."""
    released = release_jobs(handle.record, handle.context(), jobs)
    if released:
        handle.context().log.record("command", f"released {format_job_ids(released)}")
    return released


def review_held_jobs(handle: Handle, *, releases: bool = False) -> list[str]:
    """List or release the held jobs of a cluster that has come up, and return the lines that say so.

    Raises:
        ReadinessError: the jobs could not be released.
    """
    if not (releases or was_set_up(handle.record)):
        return []
    try:
        jobs = list_held_jobs(handle.record, handle.context())
        released = release(handle, jobs) if releases else ()
    except ReadinessError as error:
        if releases:
            raise ReadinessError(
                f"Could not release the held jobs of cluster '{handle.name}': {error.message}",
                hint=f"To try again: {CommandLine('resume', handle.name, '--release')}",
            ) from error
        handle.listener(Warned(f"Could not list the held jobs: {error.message}"))
        return []
    if not releases:
        return format_held_jobs(handle.name, jobs)
    restart_watchers(handle.cluster)
    return [f"Released {format_job_ids(released)}." if released else "There were no jobs to release."]


def announce_held_jobs(handle: Handle, *, releases: bool) -> None:
    """Like :func:`review_held_jobs`, but send the lines to the listener."""
    text = "\n".join(review_held_jobs(handle, releases=releases))
    if text and releases:
        handle.listener(Notice(text))
    elif text and handle.listener is ignore:
        log.warning("%s", text)
    elif text:
        handle.listener(Warned(text))
