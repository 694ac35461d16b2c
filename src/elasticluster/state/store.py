"""On-disk cluster store: a full snapshot plus a journal of later changes.

The snapshot is ``NAME.json``, ``NAME.yaml`` or ``NAME.pickle``, and the journal is always ``NAME.journal``.
The directory also contains ``NAME.known_hosts``, ``NAME.trace.jsonl``, ``NAME.key``, ``NAME.key.pub`` and
``NAME.lock``. The cluster remains loadable after a crash between any two system calls.
"""

from __future__ import annotations

import contextlib
import logging
import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, replace
from pathlib import Path

from elasticluster._util.files import file_errors, sync_directory, write_private
from elasticluster._util.forks import ThreadLock
from elasticluster._util.hints import CommandLine
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterNotFound,
    ConfigurationError,
    StateError,
)
from elasticluster.model import ClusterRecord, Json
from elasticluster.naming import new_uuid, printable
from elasticluster.state import codec, formats, journal
from elasticluster.state.checks import changed_nodes, check_same, not_found, read_owned
from elasticluster.state.clients import reject_earlier_clients
from elasticluster.state.directory import SUFFIXES, list_names
from elasticluster.state.files import ClusterFiles, remove
from elasticluster.state.lock import acquire_with_retry, is_held, process_lock
from elasticluster.state.snapshot import ORIGINAL, Snapshot, Snapshots, SnapshotStats

_JOURNAL = ".journal"
_LOCK = ".lock"
_BACKUP_SUFFIXES = tuple(f"{suffix}.original" for suffix in SUFFIXES.values())
# Files written atomically through a temporary file, in deletion order (snapshots last).
_ATOMIC_SUFFIXES = (*_BACKUP_SUFFIXES, *SUFFIXES.values())

_write_lock = ThreadLock()
"""Serializes writer threads; the file lock only excludes other processes."""

_log = logging.getLogger("elasticluster")


@dataclass(frozen=True, slots=True)
class Conversion:
    """A planned or completed migration of a stored cluster.

    Attributes:
        version: state version of `source`, or 0 for an ElastiCluster 1.x file.
        stale: files left by an interrupted conversion.
    """

    name: str
    source: Path
    target: Path
    version: int
    current: int
    stale: tuple[Path, ...] = ()

    @property
    def needed(self) -> bool:
        """Whether the state file needs converting or there are stale files to delete."""
        return self.source != self.target or self.version != self.current or bool(self.stale)

    @property
    def kept(self) -> Path | None:
        """Backup path if the source is a version 1.x file, otherwise None."""
        return _backup_path(self.source) if self.version == ORIGINAL else None


class DiskStore(ClusterFiles):
    """Stores clusters in a directory.

    Args:
        path: the directory, created on first use; ``~`` is expanded.
        forms: formats to read (``json``, ``yaml``, ``pickle``). Clusters in other formats are neither listed
            nor overwritten.
        default: format for new clusters, or a callable that returns it. Defaults to the first of `forms`.
            Existing clusters keep their format.
        lock_timeout: seconds that a write waits for another process's lock. The default is enough to wait out
            a single write, but not a whole command.
    """

    def __init__(
        self,
        path: str | os.PathLike[str],
        forms: Sequence[str] = ("json",),
        default: str | Callable[[], str] | None = None,
        *,
        lock_timeout: float = 1.0,
    ) -> None:
        super().__init__(Path(path).expanduser().absolute())
        self._forms = tuple(formats.check_format(form) for form in forms)
        self._default = default or self._forms[0]
        if isinstance(self._default, str):
            self._check_writable_format(self._default)
        self._snapshots = Snapshots(self.path)
        self._lock_timeout = lock_timeout
        self._metadata_cache: dict[str, tuple[SnapshotStats, Snapshot]] = {}
        self._journals: dict[str, journal.Writer] = {}

    def names(self) -> list[str]:
        """Return the sorted cluster names without reading any snapshots."""
        return list_names(self.path, self._forms)

    def load(self, name: str) -> ClusterRecord:
        """Load a cluster's latest state without locking it."""
        snapshot, changes = self._read_with_journal(name)
        return self._decode(name, snapshot, changes)

    def save(self, cluster: ClusterRecord) -> None:
        """Write a full snapshot and sync it to disk.

        Raises:
            ClusterConflict: the name is taken by a different cluster, or by a file in another format.
            ClusterLocked: another process has locked the cluster.
            StateError: the write failed, or would overwrite a corrupt snapshot.
        """
        with self._lock_for_write(cluster.name):
            stored = self._read_metadata(cluster.name)
            check_same(stored.uuid if stored else None, cluster)
            self._write(cluster, stored, stored.form if stored else self.default_format)

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        """Store only the named nodes. This is cheaper than :meth:`save` and equally durable.

        Falls back to a full save if the snapshot is missing or has an older version.
        """
        nodes = [codec.plain(node) for node in changed_nodes(cluster, changed)]
        with self._lock_for_write(cluster.name):
            stored = self._read_metadata(cluster.name)
            if stored is None or stored.version != codec.CURRENT_VERSION:
                self.save(cluster)
                return
            check_same(stored.uuid, cluster)
            writer = self._journals.setdefault(
                cluster.name, journal.Writer(self.file(cluster.name, _JOURNAL))
            )
            if not writer.append(stored.generation, nodes):
                self.save(cluster)

    def convert(self, name: str, to: str | None = None, *, dry_run: bool = False) -> Conversion:
        """Atomically migrate a cluster to the current version and the given or default format.

        A version 1.x file is backed up first.
        """
        form = self._check_writable_format(to) if to else self.default_format
        if not self._snapshots.stat_files(name):
            raise not_found(name)
        with contextlib.nullcontext() if dry_run else self._lock_for_write(name):
            snapshot, changes = self._read_with_journal(name)
            cluster = self._decode(name, snapshot, changes)
            target = self._snapshots.path(name, form)
            conversion = Conversion(
                name, snapshot.path, target, snapshot.version, codec.CURRENT_VERSION, snapshot.stale
            )
            if conversion.needed and not dry_run:
                self._write(cluster, snapshot, form)
            return conversion

    def delete(self, name: str) -> None:
        """Delete a cluster's record and files, if they exist.

        The snapshot is deleted last, so an interrupted call can be retried.
        """
        paths = [self.file(name, suffix) for suffix in (_JOURNAL, *_ATOMIC_SUFFIXES)]
        if not self.path.exists():
            return
        with self._lock_for_write(name):
            if self._other_format_paths(name) and not self._readable_formats(name):
                return
            self._reject_other_formats(name)
            self.delete_files(name)
            for suffix in _ATOMIC_SUFFIXES:
                remove(self.path / f".{name}{suffix}.new")
            for path in paths:
                remove(path)
            with file_errors("write", self.path):
                sync_directory(self.path)

    def lock(self, name: str) -> AbstractContextManager[None]:
        """Lock a cluster against changes by other processes.

        The lock is reentrant (see :mod:`.lock`) and does not block readers.
        """
        path = self.file(name, _LOCK)
        if not is_held(path):
            self.reject_alias(name, self.names)
            self._journals.pop(name, None)  # another process may have written to it
        return process_lock(path, name, lambda: bool(self._snapshots.stat_files(name)))

    def check_upgrade(self, cluster: ClusterRecord) -> None:
        stored = self._read_metadata(cluster.name)
        if stored and stored.version < codec.CURRENT_VERSION:
            reject_earlier_clients(self, cluster)

    @property
    def default_format(self) -> str:
        if isinstance(self._default, str):
            return self._default
        return self._check_writable_format(self._default())

    def _write(self, cluster: ClusterRecord, stored: Snapshot | None, form: str) -> None:
        """Create or replace a snapshot. The caller must hold the lock."""
        self.check_upgrade(cluster)
        path = self._snapshots.path(cluster.name, form)
        moved = stored is not None and stored.path != path
        document = codec.encode(cluster) | {"generation": new_uuid()}
        if stored and moved:
            document |= {"replaces": stored.generation}
        data = formats.dump(document, form)
        for stale in stored.stale if stored else ():
            remove(stale)
        if stored and stored.version == ORIGINAL:
            _back_up_legacy_file(stored.path)
        write_private(path, data)
        if stored and moved:
            remove(stored.path)
        remove(self.file(cluster.name, _JOURNAL))

    def _check_writable_format(self, form: str) -> str:
        if formats.check_format(form) not in self._forms:
            raise ConfigurationError(
                f"The repository at {self.path} supports only {', '.join(self._forms)}, not '{form}'.",
                hint="Use MultiDiskRepository, which supports all formats.",
            )
        return form

    @contextlib.contextmanager
    def _lock_for_write(self, name: str) -> Iterator[None]:
        """Exclude other threads and processes from writing to a cluster."""
        with _write_lock:
            if not is_held(self.file(name, _LOCK)):
                self._metadata_cache.pop(name, None)
            with acquire_with_retry(lambda: self.lock(name), self._lock_timeout):
                yield

    def _readable_formats(self, name: str) -> list[str]:
        return [form for form, *_ in self._snapshots.stat_files(name) if form in self._forms]

    def _other_format_paths(self, name: str) -> list[Path]:
        stats = self._snapshots.stat_files(name)
        return [self._snapshots.path(name, form) for form, *_ in stats if form not in self._forms]

    def _reject_other_formats(self, name: str) -> None:
        for path in self._other_format_paths(name):
            raise ClusterConflict(
                f"Cluster `{name}` is stored in another format: {path}.",
                hint=f"Use MultiDiskRepository, or convert the cluster with `{CommandLine('migrate')}`.",
            )

    def _read_metadata(self, name: str) -> Snapshot | None:
        """Return the stored snapshot's metadata, cached until the file changes."""
        self._reject_other_formats(name)
        stats = self._snapshots.stat_files(name)
        if not stats:
            return None
        cached = self._metadata_cache.get(name)
        if cached is None or cached[0] != stats:
            with file_errors("read", self.path):
                snapshot = self._snapshots.read_current(name, [form for form, *_ in stats])
            cached = stats, replace(snapshot, document={})  # the document is too large to cache
            self._metadata_cache[name] = cached
        return cached[1]

    def _read_with_journal(self, name: str) -> tuple[Snapshot, bytes]:
        """Read a snapshot and its journal, retrying if the snapshot is replaced concurrently."""
        while True:
            stats = self._snapshots.stat_files(name)
            forms = [form for form, *_ in stats]
            if not set(forms) & set(self._forms):
                raise self._not_found(name)
            self._reject_other_formats(name)
            with contextlib.suppress(FileNotFoundError):
                snapshot = self._snapshots.read_current(name, forms)
                changes = read_owned(self.file(name, _JOURNAL)) or b""
                if stats == self._snapshots.stat_files(name):
                    return snapshot, changes

    def _not_found(self, name: str) -> ClusterNotFound:
        for path in self._other_format_paths(name):
            return ClusterNotFound(
                f"Cluster `{name}` is stored in a format that this repository does not read: {path}.",
                hint="Use MultiDiskRepository, which supports all formats.",
            )
        return not_found(name)

    def _decode(self, name: str, snapshot: Snapshot, changes: bytes) -> ClusterRecord:
        source = str(snapshot.path)
        cluster: dict[str, Json] = snapshot.document["cluster"]
        try:
            nodes = journal.replay(
                changes, snapshot.generation, cluster["nodes"], str(self.file(name, _JOURNAL))
            )
        except (KeyError, TypeError) as exc:
            raise codec.corrupt(source, f"invalid cluster data ({exc!r})") from exc
        document = snapshot.document | {"cluster": {**cluster, "nodes": nodes}}
        record = codec.decode(document, source)
        if record.name != name:
            self.reject_alias(name, self.names)
            raise StateError(
                f"{source} contains cluster `{printable(record.name)}`, not `{name}`.",
                hint="Rename this file and the cluster's other files back to their original names.",
            )
        return record


def _back_up_legacy_file(path: Path) -> None:
    """Back up a version 1.x state file before it is replaced."""
    data = read_owned(path)
    if data is not None:
        write_private(_backup_path(path), data)
        _log.info("Backed up the ElastiCluster 1.x file %s as %s.", path, _backup_path(path))


def _backup_path(path: Path) -> Path:
    return path.with_name(f"{path.name}.original")
