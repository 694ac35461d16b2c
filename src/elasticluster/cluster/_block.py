"""Decide what happens to a cluster at the end of a ``with`` block."""

from __future__ import annotations

import contextlib
from dataclasses import dataclass, field

from elasticluster._util.hints import CommandLine, use_options
from elasticluster.cluster._cleanup import Losses, find_losses, find_unfinished_jobs, is_paused, keep
from elasticluster.cluster._operations import ClusterOperations
from elasticluster.cluster._workflows.lock import lock_cluster
from elasticluster.engine.storage.scratch import is_below, list_scratch_mounts
from elasticluster.exceptions import ClusterNotFound
from elasticluster.model import ClusterRecord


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
        ends = block.created or block.resumed
        losses = _check(cluster, block) if ends else Losses()
        if block.created and not losses:
            cluster.stop()
            return ""
        reasons = filter(None, ("" if block.created else "it existed before", str(losses)))
        details = keep(cluster, losses, pause=ends and (block.created or not losses.jobs.description))
    state = "is paused" if is_paused(cluster.record) else "is still running"
    return (
        f"Cluster '{cluster.name}' {state}. It was not destroyed, because {'; '.join(reasons)}.\n"
        f"{' '.join(details)}\n{suggest_next_steps(cluster.record, block)}"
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
        paths = ", ".join(sorted(path for _, path in block.failed_downloads))
        return f"the download of {paths} failed or was incomplete"
    if block.missed_results:
        return "a run could not get the results of all its follow-on jobs"
    return "it has an unfinished run" if cluster.record.runs else ""


def _check(cluster: ClusterOperations, block: Block) -> Losses:
    paths = sorted({path for _, path in block.failed_downloads})
    mounts = list_scratch_mounts(cluster.record)
    # A download may have failed because of a typo, and an unfinished run may have written anywhere.
    paths += [
        mount for mount in mounts if cluster.record.runs or any(is_below(path, mount) for path in paths)
    ]
    results = _find_unsaved_results(cluster, block)
    return find_losses(cluster, find_unfinished_jobs(cluster), results=results, paths=paths)
