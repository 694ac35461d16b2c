"""Locate and read cluster snapshots in any format.

During a format conversion, the old and new files briefly coexist. The new file records the generation it
replaces, so it can be identified after a crash. Two unrelated snapshots with the same cluster name are a
conflict that the user must resolve.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TypeAlias

from elasticluster._util.files import file_errors
from elasticluster.exceptions import StateError
from elasticluster.model import Json
from elasticluster.naming import check_cluster_name
from elasticluster.state import codec, formats
from elasticluster.state.checks import read_owned
from elasticluster.state.directory import SUFFIXES
from elasticluster.state.files import KNOWN_HOSTS

ORIGINAL = 0
"""State version assigned to ElastiCluster 1.x files."""

SnapshotStats: TypeAlias = tuple[tuple[str, int, int, int], ...]
"""The format, inode, modification time and size of each of a cluster's snapshot files."""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """A parsed snapshot file.

    Attributes:
        version: the file's state version, or :data:`ORIGINAL`.
        generation: unique ID that changes on every save.
        replaces: generation of the snapshot that this one was converted from, or empty.
        document: the parsed contents. Version 1.x files are already converted to the current version.
        stale: superseded files left by an interrupted conversion.
    """

    path: Path
    form: str
    version: int
    generation: str
    replaces: str
    uuid: str
    document: dict[str, Json]
    stale: tuple[Path, ...] = ()


@dataclass(frozen=True, slots=True)
class Snapshots:
    """Finds and reads the snapshots in a directory."""

    directory: Path

    def path(self, name: str, form: str) -> Path:
        return self.directory / f"{check_cluster_name(name)}{SUFFIXES[form]}"

    def stat_files(self, name: str) -> SnapshotStats:
        """List a cluster's snapshot files without reading them.

        A scan can miss both files during a concurrent format conversion, so an empty scan is repeated.
        """
        return self._scan(name) or self._scan(name)

    def _scan(self, name: str) -> SnapshotStats:
        found = []
        for form in SUFFIXES:
            path = self.path(name, form)
            with file_errors("read", path):
                try:
                    status = path.stat()
                except FileNotFoundError:
                    continue
            found.append((form, status.st_ino, status.st_mtime_ns, status.st_size))
        return tuple(found)

    def read_current(self, name: str, forms: Collection[str]) -> Snapshot:
        """Read a cluster's snapshots in the given formats and return the current one.

        Raises:
            FileNotFoundError: a file was deleted concurrently.
            StateError: a file is unreadable, or the files conflict.
        """
        found = [self._read(name, form) for form in forms]
        for snapshot in found:
            others = [other for other in found if other is not snapshot]
            if all(other.generation == snapshot.replaces for other in others):
                return replace(snapshot, stale=tuple(other.path for other in others))
        raise StateError(
            f"Cluster `{name}` is stored twice: {' and '.join(str(snapshot.path) for snapshot in found)}.",
            hint="Keep the correct file and move the other out of the storage directory.",
        )

    def _read(self, name: str, form: str) -> Snapshot:
        path = self.path(name, form)
        data = read_owned(path)
        if data is None:
            raise FileNotFoundError(path)
        document = formats.parse(data, form, str(path))
        if isinstance(document, dict) and "version" not in document:
            from elasticluster.state.legacy import is_original

            if is_original(document):
                return self._convert_legacy(name, form, data, document)
        version = codec.read_version(document, str(path))
        try:
            generation, uuid = document["generation"], document["cluster"]["uuid"]
        except (KeyError, TypeError) as exc:
            raise codec.corrupt(str(path), f"invalid cluster data ({exc!r})") from exc
        replaces = document.get("replaces", "")
        return Snapshot(path, form, version, generation, replaces, uuid, document)

    def _convert_legacy(self, name: str, form: str, data: bytes, document: dict[str, Json]) -> Snapshot:
        from elasticluster.state.legacy import to_record

        path = self.path(name, form)
        known_hosts = read_owned(self.directory / f"{name}{KNOWN_HOSTS}") or b""
        record = to_record(document, known_hosts.decode("utf-8", "replace"), str(path))
        generation = f"original-{hashlib.sha256(data).hexdigest()}"
        converted = codec.encode(record) | {"generation": generation}
        return Snapshot(path, form, ORIGINAL, generation, "", record.uuid, converted)
