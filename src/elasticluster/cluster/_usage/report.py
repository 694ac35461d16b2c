"""Summarize the usage of running, paused and stopped clusters."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from elasticluster._util.money import format_amount
from elasticluster._util.parsing import format_time
from elasticluster.cluster._history.jobs import Query, SavedJobs, load_jobs
from elasticluster.cluster._usage.collect import Collector, call_with_timeout, describe_error
from elasticluster.cluster._usage.runs import find_runs
from elasticluster.cluster._usage.totals import Totals, compute_totals, load_totals, store_totals
from elasticluster.engine._accounting import spans
from elasticluster.engine._accounting.observe import count_spans, load_sightings, note_gap
from elasticluster.engine._accounting.survey import Survey
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.interfaces.jobs import Job as Job  # noqa: PLC0414 - part of the API
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord
from elasticluster.state.history import History

if TYPE_CHECKING:
    from elasticluster.cluster._core.handle import Handle

CLOUD_TIMEOUT = 20  # seconds
JOBS_TIMEOUT = 120

_REQUEUE_DELAY = 10  # seconds between the end of a run and the submission of the next


@dataclass(frozen=True, slots=True, kw_only=True)
class UserUsage:
    """One user's totals.

    Attributes:
        jobs: the number of jobs and array tasks. A requeued one counts once.
        cpu_hours: the allocated CPUs multiplied by the wall time, over all runs.
        efficiency: the fraction of the allocated CPU time that was used, by the jobs that report it.
    """

    user: str
    jobs: int
    cpu_hours: float
    efficiency: float | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Usage:
    """What a cluster has used. Times are in seconds since the epoch, and unknown values are None.

    Attributes:
        selector: ``NAME@ID``, which distinguishes clusters that had the same name.
        state: ``running``, ``paused`` or ``stopped``.
        node_hours: the running time of all nodes, including removed ones.
        node_hours_accuracy: ``about``, ``at least`` or ``at most``, like `cost_accuracy`.
        cost: the estimated cost of the instances.
        currency: currency code, or empty if all prices are configured.
        users: the totals by user, starting with the most CPU-hours.
        jobs: every run of every job, in order of submission.
        runs: the name of the run that each job belongs to, by its ID. Other jobs are left out.
        missing: what is not known and why, one line each.
    """

    name: str
    uuid: str
    selector: str
    template: str
    state: str
    created: float
    stopped: float | None
    node_hours: float | None
    node_hours_accuracy: str
    cost: float | None
    cost_accuracy: str
    currency: str
    users: tuple[UserUsage, ...]
    jobs: tuple[Job, ...] = field(repr=False)
    runs: Mapping[str, str] = field(default_factory=dict, repr=False, hash=False)
    missing: tuple[str, ...]


def read_usage(handle: Handle) -> Usage:
    """Query a cluster's cloud and batch systems without locking it, and save the result in its history."""
    history = handle.history
    if history.stopped:
        return summarize_stopped(history)
    stale = handle.mirror.refresh(jobs=True)
    record = handle.store.load(handle.name)  # an autoscaler changes it at any time
    record = note_gap(record) if stale else record
    try:
        context = handle.context()
    except ElastiClusterError as error:
        return summarize_stored(history, record, error)
    collector, missing = Collector(history, record, context), [f"Recent scaling: {stale}"] if stale else []
    try:
        listing = call_with_timeout(lambda: list_cluster_instances(record, context.provider), CLOUD_TIMEOUT)
    except ElastiClusterError as error:
        listing = None
        missing.append(f"Any power-offs, because the cloud could not be queried: {describe_error(error)}")
    collector.observe(record, listing)
    totals = collector.compute_totals()
    if not history.stopped:  # a concurrent `stop` has the last word
        store_totals(history, totals)
    try:
        saved = collector.collect_jobs(JOBS_TIMEOUT)
    except ElastiClusterError as error:
        saved = load_jobs(history)
        missing.append(f"The latest jobs: {describe_error(error)}")
    return _summarize(history, "paused" if collector.cluster.paused else "running", totals, saved, missing)


def summarize_stored(history: History, record: ClusterRecord, error: ElastiClusterError) -> Usage:
    now, seen = time.time(), load_sightings(history.read(spans.FILE))
    record = count_spans(Survey(note_gap(record) if record.stored_on else record, seen, None, now), {})
    totals = compute_totals(record, now, load_totals(history))
    missing = [f"The latest jobs and any power-offs: {describe_error(error)}"]
    return _summarize(history, "paused" if record.paused else "running", totals, load_jobs(history), missing)


def summarize_stopped(history: History) -> Usage:
    totals, missing = load_totals(history), []
    if totals is None:
        totals = Totals(time=0)
        missing.append("Node-hours and cost: none were saved, or their file is damaged")
    elif not totals.final:
        missing.append(f"Node-hours and cost after {format_time(totals.time)}: the cluster's record is gone")
    return _summarize(history, "stopped", totals, load_jobs(history), missing)


def _summarize(
    history: History, state: str, totals: Totals, saved: SavedJobs, missing: Iterable[str]
) -> Usage:
    stale = {name for name, query in saved.queries.items() if query.error or state != "running"}
    outdated = {name for name, query in saved.queries.items() if _has_gap(query, totals, state)}
    uncertain = {"running": stale, "pending": outdated}
    jobs = tuple(
        job._replace(state="unknown") if job.system in uncertain.get(job.state, ()) else job
        for job in saved.jobs
    )
    totals = totals.as_lower_bound() if state == "stopped" and not totals.final else totals
    return Usage(
        name=history.name,
        uuid=history.uuid,
        selector=history.selector,
        template=history.template,
        state=state,
        created=history.created,
        stopped=totals.time if state == "stopped" and totals.final else None,
        node_hours=totals.node_hours,
        node_hours_accuracy=totals.node_hours_accuracy,
        cost=totals.cost,
        cost_accuracy=totals.cost_accuracy,
        currency=totals.currency,
        users=sum_by_user(jobs),
        jobs=jobs,
        runs=find_runs(history, jobs),
        missing=(*missing, *_explain_totals(totals), *_explain_jobs(saved, totals, state)),
    )


def _has_gap(query: Query, totals: Totals, state: str) -> bool:
    """Return whether jobs may have run since a batch system last answered."""
    return bool(query.error or state == "stopped") and query.is_outdated(totals.last_running)


def _explain_totals(totals: Totals) -> Iterator[str]:
    if not totals.counted:
        yield (
            "Some node-hours and their cost: instances ran that this computer did not count. The record was "
            "lost or unreadable, or they were started outside ElastiCluster or by an earlier release"
        )
    elif totals.cost is not None and totals.cost_accuracy == "at least" != totals.node_hours_accuracy:
        yield "Some of the cost: nodes ran without a correct price, or may have been billed while powered off"
    labels = (totals.node_hours_accuracy, totals.cost_accuracy if totals.assumed_cost else "")
    if totals.assumed_node_hours and "at least" in labels:
        cost = f" ({format_amount(totals.assumed_cost, totals.currency)})" if totals.assumed_cost else ""
        hours = format_amount(totals.assumed_node_hours)
        yield f"Up to {hours} node-hours{cost} of instances that stopped at an unknown time"
    if totals.billed and totals.cost is None:
        yield "The cost: its nodes have no price (see `hourly_cost`)"


def _explain_jobs(saved: SavedJobs, totals: Totals, state: str) -> Iterator[str]:
    if saved.damaged:
        yield "Some jobs: their file in the history is damaged"
    elif not saved.queries:
        yield "Jobs: no batch system has reported any"
    if saved.trimmed:
        yield "The oldest jobs: they exceeded the history's size limit"
    for name, query in saved.queries.items():
        yield from (f"From {name}: {line}" for line in query.missing)
        if _has_gap(query, totals, state):
            jobs = f"jobs after {format_time(query.time)}" if query.time else "all jobs"
            yield f"From {name}: {jobs}, because {query.error or 'it was not queried again'}"


def sum_by_user(jobs: Iterable[Job]) -> tuple[UserUsage, ...]:
    """Return each user's totals, given runs in order of submission."""
    by_user = defaultdict(list)
    for job in jobs:
        by_user[job.user].append(job)
    users = []
    for user, runs in by_user.items():
        measured = [job for job in runs if job.efficiency is not None]
        allocated = sum(job.cpus * job.elapsed for job in measured)
        efficiency = sum(job.cpu_time or 0 for job in measured) / allocated if allocated else None
        cpu_hours = sum(job.cpu_hours for job in runs)
        users.append(UserUsage(user=user, jobs=_count_jobs(runs), cpu_hours=cpu_hours, efficiency=efficiency))
    return tuple(sorted(users, key=lambda usage: (-usage.cpu_hours, usage.user)))


def _count_jobs(runs: Sequence[Job]) -> int:
    """Count the runs that do not continue an earlier one. A reused ID belongs to a new job."""
    count, last = 0, dict[tuple[str, str], Job]()
    for job in runs:
        previous, last[job.system, job.id] = last.get((job.system, job.id)), job
        if previous is None or previous.name != job.name:
            count += 1
        elif previous.state != "requeued":
            count += (job.submitted or 0) > (previous.ended or previous.submitted or 0) + _REQUEUE_DELAY
    return count
