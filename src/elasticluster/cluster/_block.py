"""Decide what happens to a cluster at the end of a ``with`` block."""

from __future__ import annotations

import contextlib
from dataclasses import dataclass, field, replace

from elasticluster._util.hints import CommandLine, use_options
from elasticluster.cluster._operations import ClusterOperations
from elasticluster.cluster._workflows.lock import lock_cluster
from elasticluster.engine.inspection.systems import BATCH
from elasticluster.engine.limits.checks import describe_unsafe_power_off
from elasticluster.engine.limits.deadlines import MIN_SECONDS
from elasticluster.engine.wait import SystemClock, wait_until
from elasticluster.exceptions import ClusterNotFound, ElastiClusterError
from elasticluster.model import ClusterRecord

_SETTLE_TIMEOUT = 15  # seconds; schedulers list a job for a moment after it has ended
_SETTLE_INTERVAL = 3  # seconds


class ClusterKeptWarning(UserWarning):
    """A cluster was not destroyed at the end of a ``with`` block, so it may still be billed."""


@dataclass(slots=True, kw_only=True)
class Block:
    """What one Cluster object knows about its cluster's origin and use. None of it is stored.

    Attributes:
        created: whether this object created the cluster.
        reused: whether :func:`elasticluster.start` found that the cluster already existed.
        resumed: whether it also found it paused.
        failed_downloads: the remote paths whose last download failed, by node name and path.
        missed_results: whether a run warned about follow-on jobs, whose results it may not have fetched.
        options: the ``-c`` and ``-s`` options with which commands find the cluster; None if unknown.
        depth: the number of ``with`` blocks in progress.
    """

    created: bool = False
    reused: bool = False
    resumed: bool = False
    failed_downloads: set[tuple[str, str]] = field(default_factory=set)
    missed_results: bool = False
    options: tuple[str, ...] | None = None
    depth: int = 0


def leave(cluster: ClusterOperations, block: Block) -> str:
    """Destroy, pause or keep the cluster, and return a warning unless that is what the caller expects."""
    if not (block.created or block.reused):
        return ""
    with contextlib.ExitStack() as stack:
        try:
            cluster.reload()  # do not wait for another cluster of the same name
            stack.enter_context(lock_cluster(cluster))
        except ClusterNotFound:  # it was stopped in the block, or never started
            return ""
        if not block.created:
            reason = "it existed before"
            if block.resumed and not _find_work(cluster):
                _pause(cluster)
        elif reason := _find_unsaved_results(cluster, block) or _find_work(cluster):
            reason += _pause(cluster)
        else:
            cluster.stop()
            return ""
    state = "is paused" if _is_paused(cluster.record) else "is still running"
    return (
        f"Cluster '{cluster.name}' {state}. It was not destroyed, because {reason}.\n"
        f"{suggest_next_steps(cluster.record, block)}"
    )


def suggest_next_steps(cluster: ClusterRecord, block: Block) -> str:
    effect = "release its hosts" if cluster.uses_existing_hosts else "destroy the cluster and its data"
    if block.options is None:
        return f"To {effect}, call its stop() method."
    with use_options(block.options):
        lines = [f"To resume it: {CommandLine('resume', cluster.name)}"] if cluster.paused else []
        for run in cluster.runs:
            attach = CommandLine("run", "--attach", run.name)
            lines.append(f"To get the results of {run.script}: {attach}")
        return "\n".join([*lines, f"To {effect}: {CommandLine('stop', cluster.name)}"])


def _find_unsaved_results(cluster: ClusterOperations, block: Block) -> str:
    if block.failed_downloads:
        return f"the download of {', '.join(sorted(path for _, path in block.failed_downloads))} failed"
    if block.missed_results:
        return "a run could not get the results of all its follow-on jobs"
    return "it has an unfinished run" if cluster.record.runs else ""


def _find_work(cluster: ClusterOperations) -> str:
    """Describe the cluster's unfinished jobs, or why they are unknown. Empty if there are none."""
    if _is_paused(cluster.record):
        return "its jobs cannot be queried while it is paused"
    reason = ""

    def is_idle() -> bool:
        nonlocal reason
        try:
            reason = _query_jobs(cluster)
        except ElastiClusterError as error:
            reason = f"its jobs cannot be queried: {error.message.rstrip('.')}"
        return not reason

    wait_until(is_idle, timeout=_SETTLE_TIMEOUT, interval=_SETTLE_INTERVAL, clock=SystemClock())
    return reason


def _query_jobs(cluster: ClusterOperations) -> str:
    for system in cluster.status().systems:
        if system.error:
            return f"the jobs of {system.name} cannot be queried: {system.error.rstrip('.')}"
        if any(queue.running or queue.pending for queue in system.partitions):
            return f"{system.name} has unfinished jobs"
        if system.kind == BATCH and system.notes:  # such as held jobs, which no queue counts
            return f"{system.name} has unfinished jobs ({'; '.join(system.notes)})"
    busy = cluster.at_work()  # some systems report no queues
    return ", ".join(f"{node} is running {work}" for node, work in busy.items())


def _pause(cluster: ClusterOperations) -> str:
    """Pause the cluster if that is possible and deletes no data. Otherwise, return a clause that says so."""
    if _is_paused(cluster.record):
        return ""
    if cluster.record.uses_existing_hosts:
        return ". Existing hosts cannot be paused"
    context = cluster._context()
    limited = replace(cluster.record, limits=replace(cluster.record.limits, pause_when_idle=MIN_SECONDS))
    if describe_unsafe_power_off(limited, context.provider, context.setup):
        return ". It cannot be paused safely"
    cluster.pause_nodes([node.name for node in cluster.get_all_nodes()])
    return ". Pausing it ended any running jobs"


def _is_paused(cluster: ClusterRecord) -> bool:
    return cluster.paused and not any(node.usable for node in cluster.nodes)
