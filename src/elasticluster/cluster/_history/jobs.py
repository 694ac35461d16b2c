"""A cluster's jobs, as stored in its history.

The file has one job per line, oldest first. The last line describes the queries that they came from, so a
truncated file is still readable, and the next query starts from the beginning.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Self

from elasticluster.engine.interfaces.jobs import UNFINISHED, Job, JobReport, parse_job
from elasticluster.model import Json
from elasticluster.naming import printable
from elasticluster.state.history import MAX_FILE_SIZE, History

JOBS_FILE = "jobs.jsonl"
_SUMMARY_SIZE = 2**20  # bytes that are reserved for the last line
_MAX_TIME = 2**37  # within the range of `datetime`
_ABORTED = ("requeued", "node_failure", "cancelled")


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    """The outcome of querying one batch system.

    Attributes:
        time: when it last answered, in seconds since the epoch; 0 if it never has.
        ending: whether that was just before a `stop` or `pause`.
        cursor: the time from which the next query can continue, by the controller's clock.
        missing: what its last answer lacked.
        error: why it has not answered since.
    """

    time: float = 0
    ending: bool = False
    cursor: int = 0
    missing: Sequence[str] = ()
    error: str = ""

    def is_outdated(self, last_running: float) -> bool:
        """Return whether jobs may have run since the last answer, given when nodes were last left running."""
        return not self.ending or last_running > self.time


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedJobs:
    """Everything that a cluster's batch systems have reported.

    Attributes:
        queries: the last query of each system, by name.
        trimmed: whether the oldest jobs were deleted to limit the file's size.
        damaged: whether parts of the file were unreadable.
    """

    jobs: Sequence[Job] = ()
    queries: Mapping[str, Query] = field(default_factory=dict)
    trimmed: bool = False
    damaged: bool = False

    def is_newer_than(self, other: Self) -> bool:
        """Return whether a batch system has answered since `other` was saved."""
        return any(query.time > other.queries.get(name, Query()).time for name, query in self.queries.items())

    def include(self, other: Self) -> Self:
        """Add the jobs from another history of the cluster, which a scheduler may have forgotten."""
        older, newer = (self, other) if other.is_newer_than(self) else (other, self)
        finished = (job for job in older.jobs if job.state not in UNFINISHED)
        jobs = {_identify(job): job for job in (*finished, *newer.jobs)}
        queries = {**older.queries, **newer.queries}
        return replace(newer, jobs=sorted(jobs.values(), key=_get_order), queries=queries)

    def merge(self, reports: Iterable[JobReport], now: float, *, ending: bool) -> Self:
        """Add new reports. Jobs that a scheduler has forgotten since an earlier one are kept."""
        jobs, queries = self.jobs, dict(self.queries)
        for report in reports:
            previous = queries.get(report.system, Query())
            if report.error:
                queries[report.system] = replace(previous, error=report.error)
                continue
            cursor = previous.cursor if report.cursor is None else report.cursor
            queries[report.system] = Query(time=now, ending=ending, cursor=cursor, missing=report.missing)
            jobs = _merge(jobs, report, "interrupted" if ending else "running")
        damaged = self.damaged and not (queries and all(query.cursor for query in queries.values()))
        return replace(self, jobs=sorted(jobs, key=_get_order), queries=queries, damaged=damaged)


def _merge(stored: Sequence[Job], report: JobReport, running: str) -> list[Job]:
    """Replace the stored jobs with their reported state. An ID alone is not unique: schedulers reuse them."""
    reported = {alias for job in report.jobs for alias in _list_aliases(job)}
    jobs = {}
    for job in stored:
        if job.system != report.system or job.state not in UNFINISHED:
            jobs[_identify(job)] = job
        elif job.started and reported.isdisjoint(_list_aliases(job)):
            jobs[_identify(job)] = job if job.state == "interrupted" else job._replace(state="unknown")
    for job in _exclude_pauses(report.jobs, stored):
        old = jobs.get(key := _identify(job))
        if not old or job.cpu_time is not None or old.cpu_time is None:  # keep the more detailed record
            jobs[key] = job._replace(state=running) if job.state == "running" else job
    return [*jobs.values()]


def _exclude_pauses(reported: Iterable[Job], stored: Iterable[Job]) -> Iterator[Job]:
    """Yield the reported jobs, with the stored elapsed time for those that a pause ended.

    A scheduler notices their end only after `resume`, so its own figure includes the pause.
    """
    elapsed = {
        (job.system, job.id, job.started): job.elapsed
        for job in stored
        if job.state in ("interrupted", *_ABORTED)
    }
    for job in reported:
        known = elapsed.get((job.system, job.id, job.started)) if job.state in _ABORTED else None
        yield job if known is None else job._replace(elapsed=min(known, job.elapsed))


def _list_aliases(job: Job) -> list[tuple[object, ...]]:
    """Return the keys that match a job after it was renamed, or after a requeue resubmitted it."""
    return [(job.id, job.user, job.submitted), (job.id, job.user, job.name)]


def _identify(job: Job) -> tuple[object, ...]:
    return job.system, job.id, job.submitted, job.started, job.state in UNFINISHED


def _get_order(job: Job) -> tuple[int, int, str, bool, int]:
    """Order by submission, then by ID with shorter numbers first, then by run."""
    return job.submitted or job.started or 0, len(job.id), job.id, job.state in UNFINISHED, job.started or 0


def load_jobs(history: History) -> SavedJobs:
    """Return the stored jobs, skipping damaged lines."""
    return decode_jobs(read_jobs(history))


def read_jobs(history: History) -> bytes | None:
    return history.read(JOBS_FILE)


def decode_jobs(data: bytes | None) -> SavedJobs:
    jobs, summary, damaged = [], None, False
    for line in (data or b"").splitlines():
        try:
            entry = json.loads(line)
            if "queries" in entry:
                summary = _parse_summary(entry)
            else:
                jobs.append(parse_job(str(entry["system"]), entry))
        except (ValueError, TypeError, KeyError, AttributeError, OverflowError, RecursionError):
            damaged = True
    saved = replace(summary or SavedJobs(), jobs=jobs)
    if damaged or (data is not None and summary is None):
        queries = {name: replace(query, cursor=0) for name, query in saved.queries.items()}
        return replace(saved, queries=queries, damaged=True)
    return saved


def _parse_summary(entry: Json) -> SavedJobs:
    queries = {
        printable(name): Query(
            time=min(max(0.0, float(query["time"])), _MAX_TIME),
            ending=bool(query["ending"]),
            cursor=int(query["cursor"]),
            missing=[printable(str(line)) for line in query["missing"]],
            error=printable(str(query["error"])),
        )
        for name, query in entry["queries"].items()
    }
    return SavedJobs(queries=queries, trimmed=bool(entry["trimmed"]), damaged=bool(entry["damaged"]))


def store_jobs(history: History, saved: SavedJobs) -> bool:
    """Store as many of the newest jobs as fit, and return whether the file was written."""
    encode, lines, size = json.JSONEncoder(separators=(",", ":")).encode, [], _SUMMARY_SIZE
    for job in reversed(saved.jobs):
        line = encode({key: value for key, value in zip(Job._fields, job, strict=True) if value is not None})
        size += len(line) + 1
        if size > MAX_FILE_SIZE:
            break
        lines.append(line)
    summary = {
        "queries": {name: asdict(query) for name, query in saved.queries.items()},
        "trimmed": saved.trimmed or len(lines) < len(saved.jobs),
        "damaged": saved.damaged,
    }
    return history.write(JOBS_FILE, "\n".join([*reversed(lines), encode(summary), ""]).encode())
