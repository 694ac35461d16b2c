"""Report the follow-on jobs of a run that do not start, have failed, or leave their files elsewhere."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from elasticluster._node.run.follow_on import POSSIBLE
from elasticluster._util.parsing import format_duration
from elasticluster._util.replies import flatten
from elasticluster.cluster._jobs.remote import OUTAGE_TIMEOUT, Remote
from elasticluster.cluster._jobs.replies import Job, Waiting
from elasticluster.cluster._run.advice import complete_advice
from elasticluster.engine.events import Notice, Warned
from elasticluster.exceptions import ElastiClusterError
from elasticluster.naming import format_names

TIMEOUTS = {"blocked": 10, "stalled": 120, "unknown": OUTAGE_TIMEOUT}
"""Seconds that a job may stay in each state."""

_MAX_LISTED = 10  # jobs per kind of warning


class WaitingTasks:
    """Warns about jobs for which a running script may wait forever. The master gives up on them later.

    Args:
        explain_shortage: returns why an elastic cluster gets no more workers, if it does not.
    """

    def __init__(self, remote: Remote, explain_shortage: Callable[[], str]) -> None:
        self._remote, self._explain_shortage = remote, explain_shortage
        self._since: dict[tuple[str, str], float] = {}
        self._reported: set[str] = set()

    def check(self, waiting: Waiting) -> None:
        now = self._remote.clock.now()
        states = {"blocked": waiting["blocked"], "stalled": waiting["stalled"]}
        keys = ((state, job) for state, jobs in states.items() for job in jobs if job not in self._reported)
        self._since = {key: self._since.get(key, now) for key in keys}
        for state, report in (("blocked", self._report_blocked), ("stalled", self._report_stalled)):
            since = {job: time for (other, job), time in self._since.items() if other == state}
            if since and now - min(since.values()) >= TIMEOUTS[state]:
                self._since |= {(state, job): now for job in since}
                self._reported.update(since if report([*since]) else ())

    def _report_blocked(self, jobs: list[str]) -> bool:
        state = self._remote.call("query", job=jobs[0])
        if state["state"] == "blocked":  # the list is a few seconds old
            self._warn(jobs, state.get("reason", ""))
        return bool(state["state"] == "blocked")

    def _report_stalled(self, jobs: list[str]) -> bool:
        if not self._remote.cluster.record.elastic:
            reason = self._remote.call("query", job=jobs[0]).get("reason")
            self._remote.cluster.listener(
                Notice(
                    f"Only the script has been running for {format_duration(TIMEOUTS['stalled'])}, with "
                    f"{format_jobs(jobs)} queued{f' ({reason})' if reason else ''}. A script that waits for "
                    "its jobs needs a CPU of its own, which the `workflow` template gives it."
                )
            )
            return True
        try:
            reason = self._explain_shortage()
        except ElastiClusterError as error:
            reason = f"{error.message} {error.hint}".strip()
        if reason:
            self._warn(jobs, reason)
        return bool(reason)

    def _warn(self, jobs: list[str], reason: str) -> None:
        cause = f" Job {jobs[0]}: {reason}" if len(jobs) > 1 else f" Reason: {reason}"
        problem = f"Follow-on {format_jobs(jobs)} cannot start, and the script may be waiting."
        cluster = self._remote.cluster
        cluster.listener(Warned(problem + (complete_advice(cause, cluster.record) if reason else "")))


def describe_failures(failed: list[Job]) -> Iterator[str]:
    for job in failed[:_MAX_LISTED]:
        yield f"{_name_job(job)} failed: {job.get('error')}"
    if rest := [job["id"] for job in failed[_MAX_LISTED:]]:
        yield f"Follow-on {format_jobs(rest)} also failed."


def describe_outside(outside: list[Job]) -> Iterator[str]:
    for job in outside[:_MAX_LISTED]:
        if job.get("directory"):
            yield flatten(f"{_name_job(job)} ran in {job['directory']}, whose files are not fetched.")
        else:
            yield f"{_name_job(job)} ended too quickly to see its directory, so files may be missing."
    if rest := [job["id"] for job in outside[_MAX_LISTED:]]:
        yield f"Files of follow-on {format_jobs(rest)} may also be missing."


def _name_job(job: Job) -> str:
    name = f"{job['id']} ({job['name']})" if job.get("name") else job["id"]
    return (
        f"Job {name}, which may belong to this run," if job["origin"] == POSSIBLE else f"Follow-on job {name}"
    )


def format_jobs(jobs: list[str]) -> str:
    return f"job{'s' if len(jobs) > 1 else ''} {format_names(jobs)}"
