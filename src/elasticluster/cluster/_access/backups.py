"""Make, list and restore backups. The work is done by the node that serves ``/home``."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeVar

from elasticluster._util.hints import CommandLine
from elasticluster._util.parsing import quote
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
from elasticluster.exceptions import ClusterError, ConfigurationError, NodeNotFound, UsageError
from elasticluster.model import ClusterRecord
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
    """

    id: Line
    time: Time
    cluster: Line
    series: Line
    paths: tuple[Line, ...]
    is_own: bool
    is_complete: bool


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
            an empty string.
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


def find_server(handle: Handle) -> str:
    """Return the name of the node that makes the backups. Raise ConfigurationError if there are none."""
    record = handle.record
    if not has_backups(record):
        raise ConfigurationError(
            f"Cluster '{record.name}' has no `backup` location.",
            hint=f"Set `backup` and `backup_key_file` in [cluster/{record.template}], "
            f"then run: {CommandLine('setup', record.name)}",
        )
    if not (node := find_backup_node(record, handle.context().setup)):
        raise NodeNotFound(f"Cluster '{record.name}' has no node that could make its backups.")
    return node.name


def _ask(
    handle: Handle, kind: type[T], verb: str, action: str, request: object = None, *, hint: str = ""
) -> T:
    node, timeout = find_server(handle), _LIST_TIMEOUT if verb == "list" else _TIMEOUT
    command = build_backup_command(verb, json.dumps(request).encode() if request else b"")
    try:
        output = use_node(handle, node, lambda target: handle.runner.output(target, command, timeout))
    except CommandFailedError as error:
        raise ClusterError(f"Could not {action} on {node}: {error.reason.rstrip('.')}.", hint=hint) from error
    return decode_reply(kind, output, node=node, request=f"the request to {action}")


def back_up(handle: Handle) -> BackupStatus:
    return _ask(handle, BackupStatus, "now", "complete the backup")


def list_backups(handle: Handle) -> list[Backup]:
    return [*_ask(handle, _Listing, "list", "list the backups").backups]


def find_failure(handle: Handle) -> str:
    """Return a warning if the last backup has failed, which need not have left an entry in the list."""
    status = read_backup_status(handle.record, handle.context(), {find_server(handle)})
    return describe_failed_backup(handle.record, status)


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
    backups = list_backups(handle)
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


def format_time(seconds: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M %Z", time.localtime(seconds))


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
    return "this cluster" if backup.is_own else f"{backup.cluster} ({backup.series[:6]})"
