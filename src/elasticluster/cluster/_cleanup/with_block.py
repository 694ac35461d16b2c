"""Decide what happens to a cluster at the end of a ``with`` block."""

from __future__ import annotations

import contextlib
import time
from dataclasses import replace
from pathlib import Path

from elasticluster._util.hints import CommandLine, use_options
from elasticluster.cluster._cleanup.losses import (
    Losses,
    find_losses,
    find_unfinished_jobs,
    hold_on_nodes,
    is_paused,
    keep,
)
from elasticluster.cluster._core.block import Block
from elasticluster.cluster._core.handle import Handle, IfChanged, Wait
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.removal.losses import find_data
from elasticluster.engine.removal.new_files import (
    NANOSECONDS,
    NewFile,
    NewFiles,
    find_new_files,
    is_home_deleted,
)
from elasticluster.engine.storage.scratch import is_below, is_temporary, list_scratch_mounts
from elasticluster.exceptions import BackupError, ClusterNotFound
from elasticluster.model import ClusterRecord, KeptFiles

_MAX_CLOCK_ERROR = 86400  # seconds between this computer and the nodes
_MAX_STORED = 500  # files in the record


class ClusterKeptWarning(UserWarning):
    """A cluster was not destroyed at the end of a ``with`` block, so it may still be billed."""


def enter(handle: Handle) -> None:
    stored = handle.read()
    was_kept = bool(stored and stored.kept_files)
    handle.block.enter(Path(handle.known_hosts_file).parent, is_new=stored is None, was_kept=was_kept)


def leave(handle: Handle, error: BaseException | None) -> str:
    """End a block, which may have raised `error`. Return a warning if the cluster may still be billed."""
    block = handle.block
    has_failed = error is not None and not (isinstance(error, SystemExit) and not error.code)
    try:
        return _end(handle, block, has_failed=has_failed) if block.exit() else ""
    except BackupError as failure:  # it says what has become of the cluster
        if error is None:
            raise
        return str(failure)
    except BaseException as failure:
        warning = f"Cluster '{handle.name}' may still be running.\n{suggest_next_steps(handle.record, block)}"
        if error is None or not isinstance(failure, Exception):
            failure.add_note(warning)
            raise
        return f"{failure}\n{warning}"  # do not mask the block's own exception


def _end(handle: Handle, block: Block, *, has_failed: bool) -> str:
    """Destroy, pause or keep the cluster, and return a warning unless that is what the caller expects."""
    if not (block.created or block.reused):
        return ""
    with contextlib.ExitStack() as stack:
        try:
            handle.reload()  # do not wait for another cluster of the same name
            stack.enter_context(handle.lock(Wait.ANYONE, IfChanged.RELOAD))
        except ClusterNotFound:  # it was stopped in the block, or never started
            return ""
        may_destroy = block.created or handle.record.kept_files is not None
        ends, searched = may_destroy or block.resumed, time.time()
        losses = _check(handle, block) if ends else Losses()
        if may_destroy:
            losses = replace(losses, new_files=_find_unsaved_files(handle, block, has_failed=has_failed))
            if not losses:
                handle.cluster.stop()
                return ""
        reasons = filter(None, ("" if may_destroy else "it existed before", str(losses)))
        if may_destroy and (has_failed or not block.created) and not is_paused(handle.record):
            kept = _list_kept_files(handle, block, losses, searched, has_failed=has_failed)
            handle.save(replace(handle.record, kept_files=kept))
        details = keep(handle, losses, pause=ends and (block.created or not losses.jobs.description))
    state = "is paused" if is_paused(handle.record) else "is still running"
    return (
        f"Cluster '{handle.name}' {state}. It was not destroyed, because {'; '.join(reasons)}.\n"
        f"{' '.join(details)}\n{suggest_next_steps(handle.record, block)}"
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
        if cluster.kept_files:
            lines.append("A later block destroys it, once these files are downloaded or deleted.")
        return "\n".join([*lines, f"To {effect}: {CommandLine('stop', cluster.name)}"])


def _find_unsaved_files(handle: Handle, block: Block, *, has_failed: bool) -> NewFiles:
    """Return the files in ``/home`` that only the cluster has. A successful block gives up its own."""
    record, kept = handle.record, handle.record.kept_files
    counts_own = has_failed and block.keep_on_error
    if not (counts_own or kept) or not is_home_deleted(record, handle.context()):
        return NewFiles()
    kept = kept or KeptFiles(since=block.entered)
    earliest = int(kept.since - _MAX_CLOCK_ERROR) * NANOSECONDS
    found, left = find_new_files(record, handle.context(), earliest), {*kept.mtimes}

    def is_unsaved(file: NewFile) -> bool:
        if block.is_saved(file.path, file.size, file.mtime):
            return False
        if file.mtime in left:
            return True
        is_own = file.written >= block.entered
        return file.changed >= max(kept.since, kept.searched) and (counts_own or not is_own)

    files = [*filter(is_unsaved, found.files)]
    return NewFiles(files, found.error if record.has_worked else "")


def _list_kept_files(
    handle: Handle, block: Block, losses: Losses, searched: float, *, has_failed: bool
) -> KeptFiles | None:
    """Return what a later block must find saved before it destroys the cluster, or None if it must not."""
    if not _is_searchable(handle, block):
        return None
    found = losses.new_files
    # The search has left out a successful block's own files, which a failed download or a job may need.
    is_complete = (has_failed and block.keep_on_error) or not (losses.results or losses.jobs.description)
    kept, mtimes = handle.record.kept_files or KeptFiles(since=block.entered), {f.mtime for f in found.files}
    if is_complete and not found.error and len(mtimes) <= _MAX_STORED:
        return replace(kept, searched=searched, mtimes=tuple(sorted(mtimes)))
    return kept


def _is_searchable(handle: Handle, block: Block) -> bool:
    """Return whether the block's results can only be in ``/home``, or in places that the record names."""
    record, context = handle.record, handle.context()
    elsewhere = (
        path for _, path in block.failed_downloads if path.startswith("/") and not is_below(path, HOME)
    )
    if block.missed_results or any(elsewhere) or not is_home_deleted(record, context):
        return False
    return not any(data.movable for data in find_data(record, context))  # such as a parallel file system


def _find_unsaved_results(handle: Handle, block: Block) -> str:
    if block.failed_downloads:
        paths = ", ".join(sorted(path for _, path in block.failed_downloads))
        return f"the download of {paths} failed or was incomplete"
    if block.missed_results:
        return "a run could not get the results of all its follow-on jobs"
    return "it has an unfinished run" if handle.record.runs else ""


def _check(handle: Handle, block: Block) -> Losses:
    paths = sorted({path for _, path in block.failed_downloads})
    mounts = list_scratch_mounts(handle.record)
    # A download may have failed because of a typo, and an unfinished run may have written anywhere.
    paths += [mount for mount in mounts if handle.record.runs or any(is_below(path, mount) for path in paths)]
    results = _find_unsaved_results(handle, block)
    local = sorted(item for item in block.failed_downloads if is_temporary(item[1]))
    nodes = {node or handle.cluster.get_ssh_to_node().name: node for node, _ in local}
    hold_on_nodes(handle, {name: [path for n, path in local if n == node] for name, node in nodes.items()})
    losses = find_losses(handle, find_unfinished_jobs(handle), results=results, paths=paths)
    submitted = [run.name for run in handle.record.runs if run.phase in ("job", "clean")]
    # The runs of other programs cannot be asked.
    answers = (name not in block.link_checks or block.link_checks[name]() for name in submitted)
    return replace(losses, links_to_tmp=not is_paused(handle.record) and any(answers))
