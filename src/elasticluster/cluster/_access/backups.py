"""Make, list and restore backups. The node that serves ``/home`` does that, but a list needs no node."""

from __future__ import annotations

import contextlib
import json
import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeVar

from elasticluster._node.backup.repository import PROGRESS
from elasticluster._util.hints import CommandLine
from elasticluster._util.parsing import format_time, quote
from elasticluster._util.replies import Line, decode_reply
from elasticluster.cluster._access.reach import use_node
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine.backups import (
    BackupStatus,
    Time,
    build_backup_command,
    find_backup_node,
    has_backups,
    read_backup_status,
)
from elasticluster.engine.events import Listener, Notice
from elasticluster.exceptions import (
    ClusterError,
    ConfigurationError,
    NodeNotFound,
    ReadinessError,
    UsageError,
)
from elasticluster.model import BackupTarget, ClusterRecord
from elasticluster.naming import printable
from elasticluster.setup.backups import name_series
from elasticluster.ssh.errors import CommandFailedError, ConnectionLostError

T = TypeVar("T")

_TIMEOUT = 7 * 86400  # seconds; the node limits a backup's duration
_LIST_TIMEOUT = 1200


@dataclass(frozen=True, slots=True, kw_only=True)
class Backup:
    """One backup in the bucket.

    Attributes:
        time: when it began, in seconds since the epoch.
        cluster: the name of the cluster that made it.
        series: the same for all backups that one node of one cluster has made.
        is_own: whether it is of this cluster's current series, which is the only one that can expire.
        is_complete: False if some files could not be read, or the node was interrupted at the end.
        uuid: that of the cluster that made it, or empty if the backup does not record it.
    """

    id: Line
    time: Time
    cluster: Line
    series: Line
    paths: tuple[Line, ...]
    is_own: bool
    is_complete: bool
    uuid: Line = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreResult:
    """What a restore has done.

    Attributes:
        backup: the ID of the backup that was used.
        restored: the number of files that were written.
        unchanged: the number of files that already were as in the backup.
        kept: the number of existing files and directories that differ from the backup, and were kept.
        kept_paths: the first twenty of those.
        moved: the new path of each home directory that has another name on this cluster, by its old path.
        unclaimed: the owners who have no account on this cluster, with their UIDs.
        is_complete: False if the backup lacks some files that could not be read when it was made.
        output_at_risk: one of the earlier cluster's job output files whose ID this cluster can use again, or
            an empty string. Each such file has a copy, whose name ends in ``.restored-BACKUP``.
    """

    backup: Line
    restored: int
    unchanged: int = 0
    kept: int = 0
    kept_paths: tuple[Line, ...] = ()
    moved: Mapping[Line, Line] = field(default_factory=dict)
    unclaimed: tuple[Line, ...] = ()
    is_complete: bool = True
    output_at_risk: Line = ""


@dataclass(frozen=True, slots=True)
class _Listing:
    backups: tuple[Backup, ...]


def _get_target(record: ClusterRecord) -> BackupTarget:
    if not (record.backup and has_backups(record)):
        raise ConfigurationError(
            f"Cluster '{record.name}' has no `backup` location.",
            hint=f"Set `backup` and `backup_key_file` in [cluster/{record.template}], "
            f"then run: {CommandLine('setup', record.name)}",
        )
    return record.backup


def find_server(handle: Handle) -> str:
    """Return the name of the node that makes the backups. Raise ConfigurationError if there are none."""
    record = handle.record
    _get_target(record)
    if not (node := find_backup_node(record, handle.context().setup)):
        raise NodeNotFound(f"Cluster '{record.name}' has no node that could make its backups.")
    return node.name


def _follow_progress(listener: Listener) -> Callable[[str], None]:
    """Return a function that reports the latest step in a standard error, once. Quick steps go unreported."""
    reported = ""

    def watch(stderr: str) -> None:
        nonlocal reported
        steps = re.findall(rf"(?m)^{PROGRESS}(.{{1,200}})\n", stderr)
        if steps and steps[-1] != reported:
            reported = steps[-1]
            listener(Notice(f"{printable(reported)} …"))

    return watch


def _ask(
    handle: Handle, kind: type[T], verb: str, action: str, request: object = None, *, hint: str = ""
) -> T:
    node, timeout = find_server(handle), _LIST_TIMEOUT if verb == "list" else _TIMEOUT
    command = build_backup_command(verb, json.dumps(request).encode() if request else b"")
    command = command._replace(watch=_follow_progress(handle.listener))
    try:
        output = use_node(handle, node, lambda target: handle.runner.output(target, command, timeout))
    except CommandFailedError as error:
        reason = f"exit status {error.status}" if error.reason.startswith(PROGRESS) else error.reason
        raise ClusterError(f"Could not {action} on {node}: {reason.rstrip('.')}.", hint=hint) from error
    return decode_reply(kind, output, node=node, request=f"the request to {action}")


def back_up(handle: Handle) -> BackupStatus:
    return _ask(handle, BackupStatus, "now", "complete the backup")


def list_backups(handle: Handle) -> list[Backup]:
    """Ask the node if it is up, because the bucket may be out of this computer's reach."""
    from elasticluster.cluster._access.backup_listing import read_snapshots

    record = handle.record
    target = _get_target(record)
    node = find_backup_node(record, handle.context().setup) if handle.stored else None
    if node and node.host_keys and not record.paused:
        with contextlib.suppress(ReadinessError):
            return _ask_for_backups(handle)
    own = name_series(record, node) if node else None
    items = [{**item._asdict(), "is_own": item.series == own} for item in read_snapshots(target)]
    listing = json.dumps({"backups": items})  # whoever can write to the bucket has chosen these texts
    return [*decode_reply(_Listing, listing, node=target.location, request="the query for backups").backups]


def _ask_for_backups(handle: Handle) -> list[Backup]:
    return [*_ask(handle, _Listing, "list", "list the backups").backups]


def find_failure(handle: Handle) -> str:
    """Return a warning if the last backup has failed, which need not have left an entry in the list."""
    if not handle.stored:
        return ""
    record, context = handle.record, handle.context()
    node = find_backup_node(record, context.setup)
    reachable = [node.name] if node and not record.paused else []
    return describe_failed_backup(record, read_backup_status(record, context, reachable))


def restore(
    handle: Handle,
    paths: Sequence[str | os.PathLike[str]],
    *,
    backup: str | None,
    to: str | os.PathLike[str] | None,
    overwrite: bool,
) -> RestoreResult:
    names, target = [os.fspath(path) for path in paths], None if to is None else os.fspath(to)
    if any(not text or "\0" in text for text in (*names, backup, target) if text is not None):
        raise UsageError("A path or backup ID cannot be empty, or contain a null character.")
    if target and overwrite:
        raise UsageError(
            "A restore into a new directory overwrites nothing: use only one of the two options."
        )
    backups = _ask_for_backups(handle)
    own = [item for item in backups if item.is_own and names and not backup]
    candidates = _select(handle.name, own or backups, backup)
    request = {"paths": names, "candidates": candidates, "to": target, "overwrite": overwrite}
    hint = suggest_other_backup(handle.name) if names and len(candidates) < len(backups) else ""
    try:
        result = _ask(handle, RestoreResult, "restore", "restore the files", request, hint=hint)
    except ConnectionLostError as error:
        error.hint = "The restore may not have finished. Repeating it is safe."
        raise
    return replace(result, is_complete=all(item.is_complete for item in backups if item.id == result.backup))


def suggest_other_backup(name: str) -> str:
    return f"To use another backup, add `--from ID`. To list them: {CommandLine('backup', name, '--list')}"


def _select(name: str, backups: Sequence[Backup], wanted: str | None) -> list[str]:
    """Return the IDs that the node may choose from. It never has to guess whose files are meant."""
    listing = CommandLine("backup", name, "--list")
    if not backups:
        raise ClusterError("There are no backups yet.", hint=f"To make one: {CommandLine('backup', name)}")
    if wanted:
        if all(backup.id != wanted for backup in backups):
            raise UsageError(f"There is no backup {quote(wanted)}.", hint=f"To list the backups: {listing}")
        return [wanted]
    latest = {backup.series: backup for backup in backups}
    if len(latest) > 1:
        newest = sorted(latest.values(), key=lambda backup: backup.time)[-10:]
        lines = (
            f"\n  {item.id}  {format_time(item.time)}  {describe_origin(item)}{flag_incomplete(item)}"
            for item in newest
        )
        raise UsageError(
            f"The bucket has backups of several clusters. The latest of each:{''.join(lines)}",
            hint=f"Choose one with `--from ID`. To list all of them: {listing}",
        )
    return [backup.id for backup in backups]


def flag_incomplete(backup: Backup) -> str:
    return "" if backup.is_complete else " (incomplete)"


def describe_failed_backup(cluster: ClusterRecord, status: BackupStatus | None) -> str:
    if not (status and status.error):
        return ""
    retry = "To try again, once it is resumed" if status.unknown else "To try again"
    return (
        f"The last backup of cluster '{cluster.name}' has failed: {status.error}\n"
        f"{retry}: {CommandLine('backup', cluster.name)}"
    )


def describe_origin(backup: Backup) -> str:
    """Name another cluster as ``usage`` and ``logs`` do, if the backup allows that."""
    if backup.is_own:
        return "this cluster"
    return f"{backup.cluster}@{backup.uuid[:8]}" if backup.uuid else f"{backup.cluster} ({backup.series[:6]})"
