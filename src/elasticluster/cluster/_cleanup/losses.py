"""What ending a whole cluster would lose, and how to keep it instead. Used by `run` and ``with``.

The caller holds the cluster's lock. Whatever cannot be queried counts as present.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from elasticluster._util.hints import CommandLine
from elasticluster._util.remote import RemoteCommand
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.interfaces.jobs import UNFINISHED
from elasticluster.engine.interfaces.systems import BATCH
from elasticluster.engine.limits.checks import describe_unsafe_power_off, is_lost_at_power_off
from elasticluster.engine.limits.deadlines import MIN_SECONDS, has_limits
from elasticluster.engine.limits.enforce import arm_timers
from elasticluster.engine.limits.timers import resume_idle_detection
from elasticluster.engine.operation import Operation
from elasticluster.engine.removal.links import find_link_targets, hold_results
from elasticluster.engine.removal.new_files import NewFiles
from elasticluster.engine.removal.unsaved import (
    Unsaved,
    check_nodes,
    describe_cost,
    guess_unrecorded,
    store_findings,
)
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.engine.storage.checks import describe_scratch_loss
from elasticluster.engine.storage.scratch import is_temporary
from elasticluster.engine.storage.uploads import UPLOAD_SECONDS
from elasticluster.engine.wait import SystemClock, wait_until
from elasticluster.exceptions import BackupError, ElastiClusterError, LimitError, ReadinessError
from elasticluster.model import ClusterRecord
from elasticluster.naming import format_names, printable

_SETTLE_TIMEOUT = 15  # seconds; schedulers list a job for a moment after it has ended
_SETTLE_INTERVAL = 3  # seconds
_QUERY_TIMEOUT = 60  # seconds
_MAX_LISTED = 5  # nodes


@dataclass(frozen=True, slots=True)
class Jobs:
    """A cluster's unfinished jobs.

    Attributes:
        description: a clause that describes them, or why they are unknown; empty if there are none.
        may_end: whether they belong to the caller, who accepts that a pause ends them.
    """

    description: str = ""
    is_known: bool = True
    may_end: bool = False

    @classmethod
    def unknown(cls, reason: str, subject: str = "its jobs") -> Jobs:
        return cls(f"{subject} cannot be queried: {reason.rstrip('.')}", is_known=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class Losses:
    """Everything that destroying a cluster would lose. It is false if that is nothing.

    Attributes:
        results: a clause about the results that have not been fetched.
        nodes: the data that only one node holds, by node name.
        new_files: the files in a ``/home`` that is deleted with the cluster.
        links_to_tmp: whether the `results` may link to files that a pause would erase, on any node.
    """

    results: str = ""
    jobs: Jobs = field(default_factory=Jobs)
    nodes: Mapping[str, Unsaved] = field(default_factory=dict)
    new_files: NewFiles = field(default_factory=NewFiles)
    links_to_tmp: bool = False

    def __bool__(self) -> bool:
        return bool(self.results or self.jobs.description or self.nodes or self.new_files)

    def __str__(self) -> str:
        nodes = [f"{name} may hold unsaved data: {unsaved}" for name, unsaved in self.nodes.items()]
        if rest := [*self.nodes][_MAX_LISTED:]:
            nodes[_MAX_LISTED:] = [f"so may {format_names(rest)}"]
        return "; ".join(filter(None, (self.results, str(self.new_files), self.jobs.description, *nodes)))

    @property
    def uploads(self) -> dict[str, str]:
        return {name: unsaved.uploads for name, unsaved in self.nodes.items() if unsaved.uploads}


def find_losses(
    handle: Handle,
    jobs: Jobs,
    *,
    results: str = "",
    paths: Sequence[str] = (),
    wait: bool = True,
    store: bool = True,
) -> Losses:
    """Add the data on a cluster's nodes to what the caller knows.

    Args:
        paths: where the unfetched `results` are.
        wait: whether to wait for uploads, because the cluster is about to be shut down.
        store: whether to store the findings with the nodes. Otherwise, this needs no lock.
    """
    record = handle.record
    has_data = record.node_storage or any(node.unsaved_paths for node in record.nodes)
    if not has_data and (handle.mirror.is_writable or not paths):
        return Losses(results=results, jobs=jobs)
    operation, names = Operation(record, handle.context()), [node.name for node in record.nodes]
    try:
        listing = list_cluster_instances(record, operation.context.provider, strict=True)
    except ElastiClusterError:
        listing = None
    stays_on = not wait or (jobs.description and not jobs.may_end)
    started = operation.context.clock.now()
    nodes = check_nodes(operation, names, listing, wait=0 if stays_on else UPLOAD_SECONDS, paths=paths)
    if store:
        store_findings(operation, names, nodes)
    if not handle.mirror.is_writable:  # its autoscaler may have added workers since it was copied
        guesses = guess_unrecorded(record, listing, paths)
        nodes |= {_name_unrecorded(kind): unsaved for kind, unsaved in guesses.items()}
    handle.reload()
    if not stays_on and not jobs.description and operation.context.clock.now() - started > _SETTLE_TIMEOUT:
        jobs = find_running_jobs(handle)  # some may have started meanwhile
    return Losses(results=results, jobs=jobs, nodes=nodes)


def find_linked_results(
    handle: Handle, targets: Mapping[str, str], *, sender: str, since: int = 0
) -> dict[str, Unsaved]:
    """Ask the cluster's current nodes about links; see :func:`.find_link_targets`. This needs no lock."""
    if not targets:
        return {}
    handle.reload(keep_edits=True)
    return find_link_targets(Operation(handle.record, handle.context()), targets, sender=sender, since=since)


def hold_on_nodes(handle: Handle, paths: Mapping[str, Iterable[str]]) -> None:
    """Keep each named node until the files at its paths are gone."""
    if paths:
        hold_results(Operation(handle.record, handle.context()), paths)
        handle.reload()


def find_running_jobs(handle: Handle) -> Jobs:
    """Ask every system for the jobs that it is running."""
    return _settle(lambda: _query_running(handle))


def find_unfinished_jobs(handle: Handle) -> Jobs:
    """Ask every system for its running and queued jobs. Those of the login user are the caller's."""
    if is_paused(handle.record):
        return Jobs("its jobs cannot be queried while it is paused", is_known=False)
    jobs = _settle(lambda: _query_queues(handle) or _query_running(handle))
    return _check_owners(handle, jobs) if jobs.description and jobs.is_known else jobs


def keep(handle: Handle, losses: Losses, *, pause: bool = True) -> list[str]:
    """Pause a cluster if that loses nothing, and return the sentences that follow its list of losses."""
    record, provider = handle.record, handle.cloud_provider
    amount = describe_cost(record, record.nodes)
    cost, paused = (
        f"Cost of running it: {amount}.",
        f"Its disks may still be billed. Cost once resumed: {amount}.",
    )
    if is_paused(record):
        return [paused]
    pause = pause and (losses.jobs.may_end or not losses.jobs.description)  # the losses explain that
    obstacle = _explain_running(handle, losses) if pause else ""
    if pause and not obstacle:
        try:
            problems = _pause(handle)
        except ElastiClusterError as error:
            handle.reload()
            obstacle = f"Could not pause it: {error.message.rstrip('.')}."
        else:
            ended = ["Pausing it ended any running jobs."] if losses.jobs.description else []
            return [*problems, *ended, *describe_scratch_loss(record, provider), paused]
    return [*filter(None, [obstacle]), *guard_against_limits(handle, losses), cost]


def guard_against_limits(handle: Handle, losses: Losses) -> list[str]:
    """Make the default idle limit wait for data that powering off would lose, and describe the limits."""
    record, lines = handle.record, []
    if not (losses.links_to_tmp or _find_endangered(handle, losses)):
        if record.limits.default_idle and len(record.runs) <= 1:
            resume_idle_detection(Operation(record, handle.context()))  # the run's watcher may have held it
        return []
    if record.limits.default_idle:
        lines.append(_update_monitors(Operation(record, handle.context())))
        handle.reload()
        record = replace(record, limits=replace(record.limits, pause_when_idle=None))
    if has_limits(record):
        lines.append("The limits that you set still apply, and that data is lost when they power it off.")
    return lines


def is_paused(cluster: ClusterRecord) -> bool:
    return cluster.paused and not any(node.usable for node in cluster.nodes)


def can_pause(handle: Handle) -> bool:
    """Return whether a cluster's ``/home`` and services survive a pause."""
    context, record = handle.context(), handle.record
    limited = replace(record, limits=replace(record.limits, pause_when_idle=MIN_SECONDS))
    return not record.uses_existing_hosts and not describe_unsafe_power_off(
        limited, context.provider, context.setup
    )


def _pause(handle: Handle) -> list[str]:
    """Pause the cluster, and return a sentence if its backup has failed."""
    try:
        handle.cluster.pause_nodes([node.name for node in handle.cluster.get_all_nodes()])
    except BackupError as error:
        return [error.message]
    return []


def _update_monitors(operation: Operation) -> str:
    """Tell the nodes' idle monitors about the paths that the record now holds."""
    with contextlib.suppress(LimitError):  # it has recorded the nodes that it did not reach
        arm_timers(operation)
    operation.save()
    resume_idle_detection(operation)
    if missed := operation.cluster.undelivered_limits:
        return (
            f"Its default idle limit could not be updated on {format_names(missed)}, and may still erase "
            f"that data. To try again, run `{CommandLine('setup', operation.cluster.name)}`."
        )
    return "It does not pause when idle until that data is gone."


def _explain_running(handle: Handle, losses: Losses) -> str:
    record, jobs = handle.record, losses.jobs
    if not can_pause(handle):
        return f"{'Existing hosts' if record.uses_existing_hosts else 'It'} cannot be paused safely."
    if names := _find_endangered(handle, losses):
        return f"It was not paused, because that would erase the data on {format_names(names)}."
    if losses.links_to_tmp:
        return "It was not paused, because the results may link to files in /tmp or other temporary storage."
    if jobs.description and any(describe_scratch_loss(record, handle.cloud_provider)):
        return "It was not paused, because that would erase the jobs' scratch space."
    return ""


def _find_endangered(handle: Handle, losses: Losses) -> list[str]:
    record, provider = handle.record, handle.cloud_provider
    specs = {node.name: node.spec for node in record.nodes}
    specs |= {_name_unrecorded(kind): scaling.spec for kind, scaling in record.elastic.items()}
    held = ((name, spec, losses.nodes[name]) for name, spec in specs.items() if name in losses.nodes)
    return [
        name
        for name, spec, unsaved in held
        if is_lost_at_power_off(provider, spec, unsaved.paths) or any(map(is_temporary, unsaved.paths))
    ]


def _name_unrecorded(kind: str) -> str:
    return f"a new {kind} node"


def _settle(query: Callable[[], Jobs]) -> Jobs:
    jobs = Jobs()

    def is_idle() -> bool:
        nonlocal jobs
        try:
            jobs = query()
        except ElastiClusterError as error:
            jobs = Jobs.unknown(error.message)
        return not jobs.description

    wait_until(is_idle, timeout=_SETTLE_TIMEOUT, interval=_SETTLE_INTERVAL, clock=SystemClock())
    return jobs


def _query_queues(handle: Handle) -> Jobs | None:
    systems = handle.cluster.status().systems
    for system in systems:
        if system.error:
            return Jobs.unknown(system.error, f"the jobs of {system.name}")
    for system in systems:
        if any(queue.running or queue.pending for queue in system.partitions):
            return Jobs(f"{system.name} has unfinished jobs")
        if system.kind == BATCH and system.notes:  # such as held jobs, which no queue counts
            return Jobs(f"{system.name} has unfinished jobs ({'; '.join(system.notes)})")
    return None


def _query_running(handle: Handle) -> Jobs:
    return Jobs(", ".join(f"{node} is running {work}" for node, work in handle.cluster.at_work().items()))


def _check_owners(handle: Handle, jobs: Jobs) -> Jobs:
    record, context = handle.record, handle.context()

    def ask(name: str, command: RemoteCommand | str) -> str:
        node = record.node(name)
        if node is None or not (node.address and node.host_keys):
            raise ReadinessError(f"node {name} is not running")
        target = build_ssh_target(record, node, context.store.key_pair(record))
        return context.prober.output(target, command, _QUERY_TIMEOUT)

    reports = context.setup.report_jobs(record, ask, {}, _QUERY_TIMEOUT / 2)
    if error := next((report.error for report in reports if report.error), ""):
        return Jobs(f"{jobs.description}, whose owners are unknown: {error}", is_known=False)
    owners = {job.user for report in reports for job in report.jobs if job.state in UNFINISHED}
    if others := sorted(map(printable, owners - {node.spec.image_user for node in record.nodes})):
        return Jobs(f"{jobs.description}, including those of {format_names(others)}")
    return replace(jobs, may_end=True)
