"""The history of a cluster: an event log and named files, which outlive the cluster's record.

Whatever stores the records, each history is a private local directory, ``.history/UUID``:

- ``cluster.json`` has the format version and the cluster's name, template and creation time.
- ``events-N.jsonl`` are the segments of the log, with one event per line. They are never renamed, so a reader
  can follow the log while other processes append to it and delete its oldest segment.
- ``evidence/`` has the output of failed nodes, and other files have usage data.

No write raises an exception: a cluster operation must not fail because it cannot be logged.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import logging
import os
import re
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from typing import Any

from elasticluster._util.files import file_errors, make_private_directory, open_private, write_private
from elasticluster._util.hints import CommandLine
from elasticluster.exceptions import ClusterNotFound, StateError, UsageError
from elasticluster.model import ClusterRecord
from elasticluster.naming import CLUSTER_NAME_RE, printable
from elasticluster.state.checks import read_owned

VERSION = 1
DIRECTORY = ".history"  # not a valid cluster name
EVIDENCE = "evidence"

_MIB = 2**20
SEGMENT_SIZE = 4 * _MIB
MAX_SEGMENTS = 8
MAX_MESSAGE = 2000  # characters
MAX_FILE_SIZE = 64 * _MIB
MAX_EVIDENCE_SIZE = 16 * _MIB
MAX_TOTAL_SIZE = 512 * _MIB  # of all stopped clusters
MAX_DAYS = 90  # since a stopped cluster's last event

_HEADER = "cluster.json"
_PROBE = ".probe"
_SEGMENT = re.compile(r"events-([0-9]+)\.jsonl")
_FILE_NAME = re.compile(rf"({EVIDENCE}/)?\w[\w.+-]*")
_LAST_TIME = 2**37  # later than any real event, and within the range of `datetime`
_FOLLOW_INTERVAL = 0.5  # seconds
_MERGE_WINDOW = 200  # events
_LOCK_ATTEMPTS = 50
_LOCK_INTERVAL = 0.005  # seconds

_log = logging.getLogger("elasticluster")


@dataclass(frozen=True, slots=True)
class LogEvent:
    """An entry in a cluster's event log.

    Attributes:
        time: seconds since the epoch.
        kind: ``command``, ``scaling``, ``node`` or ``limit``.
        message: untrusted text, which may contain control characters.
        level: ``info``, ``warning`` or ``error``.
        nodes: the nodes that the event is about.
        details: JSON-compatible values that depend on the event.
    """

    time: float
    kind: str
    message: str
    level: str = "info"
    nodes: tuple[str, ...] = ()
    details: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class History:
    """The history of one cluster, running or stopped. Its directory is created by the first write.

    Attributes:
        created: when the cluster was created, in seconds since the epoch.
    """

    path: Path
    uuid: str
    name: str
    template: str
    created: float
    _load: Callable[[str], ClusterRecord] = field(repr=False, compare=False)

    @property
    def selector(self) -> str:
        """``NAME@ID``, which distinguishes this cluster from others that had the same name."""
        return f"{self.name}@{self.uuid[:8]}"

    @property
    def stopped(self) -> bool:
        """Whether the cluster's record is gone."""
        try:
            return not CLUSTER_NAME_RE.fullmatch(self.name) or self._load(self.name).uuid != self.uuid
        except (ClusterNotFound, KeyError):  # third-party repositories may raise either
            return True
        except StateError:
            return False

    @property
    def updated(self) -> float:
        """The time of the last write, in seconds since the epoch."""
        return _measure(self.path)[0] or self.created

    @property
    def size(self) -> int:
        """The total size of the history's files, in bytes."""
        return _measure(self.path)[1]

    def append(self, event: LogEvent) -> bool:
        """Add an event to the log, and return whether it was stored."""
        return self._try_write(lambda: self._append(_encode(event)))

    def merge(self, events: Sequence[LogEvent]) -> bool:
        """Add another history's events, except those just added, and return whether they were stored."""

        def append() -> None:
            known = {*map(_encode, self.recent(len(events) + _MERGE_WINDOW))} if events else set()
            if lines := b"".join(line for line in map(_encode, events) if line not in known):
                self._append(lines)

        return self._try_write(append)

    def check_writable(self) -> str:
        """Return why events cannot be logged, or an empty string."""

        def probe() -> None:
            self._append(b"")
            write_private(self.path / _PROBE, b"\n")
            (self.path / _PROBE).unlink()

        return self._write_locked(probe)

    def read_after(self, position: Sequence[int]) -> tuple[bytes, Sequence[int]]:
        """Return the next complete lines of the log and the position after them; start at ``(0, 0, 0)``."""
        try:
            log = (self.path / _HEADER).stat().st_mtime_ns  # changes if the history begins again
        except OSError:
            return b"", position
        _, segment, offset = position if position[0] == log else (0, 0, 0)
        for number in self._segments():
            start = offset if number == segment else 0
            data = self._read_from(number, start) if number >= segment else b""
            if size := data.rfind(b"\n") + 1:
                return data[:size], (log, number, start + size)
        return b"", (log, segment, offset)

    def events(self, *, node: str | None = None, follow: bool = False) -> Iterator[LogEvent]:
        """Yield the events in order of time, skipping damaged lines.

        Args:
            node: yield only the events about the nodes that have had this name.
            follow: wait for new events until the cluster is stopped. They are yielded as they arrive.

        Raises:
            StateError: the history is unreadable, or was written by a newer version.
        """
        self._check_version()
        batches = (filter(None, map(decode_event, lines)) for lines in self._read_batches(follow=follow))
        events = (event for batch in batches for event in sorted(batch, key=lambda event: event.time))
        return (event for event in events if node is None or node in event.nodes)

    def recent(self, count: int) -> list[LogEvent]:
        """Return the last `count` events, oldest first, without decoding the whole log."""
        self._check_version()
        segments = reversed(self._segments())
        lines = (line for number in segments for line in reversed(self._read_from(number, 0).splitlines()))
        return [*islice(filter(None, map(decode_event, lines)), count)][::-1]

    def write(self, name: str, data: bytes) -> bool:
        """Replace a named file atomically, and return whether it was stored.

        Files under ``evidence/`` share a size limit, which is enforced by deleting the oldest.
        """
        return len(data) <= MAX_FILE_SIZE and self._try_write(lambda: self._replace(name, data))

    def read(self, name: str) -> bytes | None:
        """Return a named file's contents, or None if it does not exist.

        Raises:
            StateError: the history is unreadable, or was written by a newer version.
        """
        self._check_version()
        return read_owned(self._file(name))

    def read_evidence(self, event: LogEvent) -> str:
        """Return the logs saved for an event's failed node, or an empty string if there are none."""
        path = self.locate_evidence(event)
        return ((path and read_owned(path)) or b"").decode(errors="replace")

    def locate_evidence(self, event: LogEvent) -> Path | None:
        """Return the file that :meth:`read_evidence` reads, if it exists."""
        name = event.details.get("evidence")
        if isinstance(name, str) and _FILE_NAME.fullmatch(name) and os.path.isfile(self.path / name):  # noqa: PTH113 - never raises
            return self.path / name
        return None

    def delete(self) -> None:
        """Delete the history. If the cluster is running, its next event begins a new one.

        Raises:
            StateError: a file could not be deleted.
        """
        import shutil

        with file_errors("remove", self.path), contextlib.suppress(FileNotFoundError):
            shutil.rmtree(self.path)

    def _file(self, name: str) -> Path:
        if not _FILE_NAME.fullmatch(name):
            raise StateError(f"Invalid file name '{printable(name)}' in the history at {self.path}.")
        return self.path / name

    def _segment(self, number: int) -> Path:
        return self.path / f"events-{number}.jsonl"

    def _segments(self) -> list[int]:
        matches = (_SEGMENT.fullmatch(path.name) for path in _list(self.path))
        return sorted(int(match[1]) for match in matches if match)

    def _read_batches(self, *, follow: bool) -> Iterator[list[bytes]]:
        offsets: dict[int, int] = {}
        remaining = 2 if follow else 1  # `stop` logs its result just after deleting the record
        while True:
            if not follow or self.stopped:
                remaining -= 1
            if not self.path.exists():  # it was removed, and may begin again
                offsets.clear()
            lines = []
            for number in self._segments():
                data = self._read_from(number, offsets.get(number, 0))
                if remaining:  # the last line may be incomplete
                    data = data[: data.rfind(b"\n") + 1]
                offsets[number] = offsets.get(number, 0) + len(data)
                lines += data.splitlines()
            yield lines
            if not remaining:
                return
            time.sleep(_FOLLOW_INTERVAL)

    def _read_from(self, number: int, offset: int) -> bytes:
        path = self._segment(number)
        with file_errors("read", path), contextlib.suppress(FileNotFoundError), path.open("rb") as file:
            file.seek(offset)
            return file.read()
        return b""

    def _check_version(self) -> dict[str, Any]:
        header = _read_header(self.path)
        if isinstance(version := header.get("version"), int) and version > VERSION:
            raise StateError(
                f"The history at {self.path} has version {version}; this release reads up to {VERSION}.",
                hint="Upgrade ElastiCluster.",
            )
        return header

    def _try_write(self, write: Callable[[], None]) -> bool:
        return not self._write_locked(write)

    def _write_locked(self, write: Callable[[], None]) -> str:
        """Call `write` while excluding other writers, and return why it failed, or an empty string."""
        header = {"version": VERSION} | {
            key: getattr(self, key) for key in ("uuid", "name", "template", "created")
        }
        try:
            make_private_directory(self.path)
            with _locked(self.path / ".lock"):
                if self._check_version() != header:
                    write_private(self.path / _HEADER, f"{json.dumps(header)}\n".encode())
                write()
        except (OSError, StateError) as error:
            _log.debug("Cannot write the history of cluster '%s': %s", self.name, error)
            return error.message.rstrip(".") if isinstance(error, StateError) else str(error)
        return ""

    def _append(self, line: bytes) -> None:
        number = max(self._segments(), default=1)
        with contextlib.suppress(FileNotFoundError):
            if self._segment(number).stat().st_size >= SEGMENT_SIZE:
                number += 1
                self._segment(number - MAX_SEGMENTS).unlink()
        with open_private(self._segment(number), "a+b") as file:
            size = os.fstat(file.fileno()).st_size
            truncated = size and os.pread(file.fileno(), 1, size - 1) != b"\n"
            file.write(b"\n" + line if truncated else line)

    def _replace(self, name: str, data: bytes) -> None:
        write_private(self._file(name), data)
        evidence, total = _stat_files(self.path / EVIDENCE), 0
        for path in sorted(evidence, key=lambda path: evidence[path].st_mtime_ns, reverse=True):
            total += evidence[path].st_size
            if total > MAX_EVIDENCE_SIZE:
                path.unlink(missing_ok=True)


class Histories:
    """The histories in a storage directory.

    Args:
        directory: the storage directory.
        load: loads the record of a cluster that has not been stopped, given its name.
    """

    def __init__(self, directory: Path, load: Callable[[str], ClusterRecord]) -> None:
        self.path = directory / DIRECTORY
        self._load = load

    def of(self, cluster: ClusterRecord) -> History:
        """Return a cluster's history, which may be empty."""
        name = cluster.uuid
        if not re.fullmatch(r"[0-9A-Za-z-]{1,64}", name):  # a record from a shared database is untrusted
            name = hashlib.sha256(name.encode(errors="replace")).hexdigest()
        return History(
            self.path / name, cluster.uuid, cluster.name, cluster.template, cluster.created, self._load
        )

    def all(self) -> list[History]:
        """Return all stored histories, oldest cluster first."""
        found = [self._open(path) for path in _list(self.path) if path.is_dir()]
        return sorted(found, key=lambda history: (history.created, history.uuid))

    def find(self, selector: str) -> History:
        """Return the history of the cluster that has a name, or else of the last one that had it.

        Args:
            selector: a name, or ``NAME@ID``, where ``ID`` is the start of the cluster's UUID.

        Raises:
            ClusterNotFound: there is no such cluster or history.
            UsageError: the ID matches several clusters.
        """
        name, _, prefix = selector.partition("@")
        with contextlib.suppress(ClusterNotFound, KeyError, StateError):
            if CLUSTER_NAME_RE.fullmatch(name) and (record := self._load(name)).uuid.startswith(prefix):
                current = self.of(record)
                if not prefix or not current.path.exists():
                    return current
        named = [history for history in self.all() if (history.name == name if name else prefix)]
        matches = [history for history in named if history.uuid.startswith(prefix)]
        if not matches:
            raise ClusterNotFound(
                f"There is no cluster `{printable(selector)}`, and no history of one.",
                hint=f"`{CommandLine('logs')}` lists all histories.",
            )
        if prefix and len(matches) > 1:
            choices = ", ".join(f"{history.name}@{history.uuid}" for history in matches)
            raise UsageError(f"`{selector}` matches several clusters.", hint=f"Choose one of {choices}.")
        return matches[-1]

    def prune(self) -> list[History]:
        """Delete and return the histories of stopped clusters that exceed the age or total size limit."""
        deleted, total, oldest = [], 0, time.time() - MAX_DAYS * 86400
        with contextlib.suppress(StateError):
            usage = {path: _measure(path) for path in _list(self.path) if path.is_dir()}
            too_large = sum(size for _, size in usage.values()) > MAX_TOTAL_SIZE
            for path in sorted(usage, key=usage.__getitem__, reverse=True):
                updated, size = usage[path]
                if (too_large or 0 < updated < oldest) and (history := self._open(path)).stopped:
                    total += size
                    if 0 < updated < oldest or total > MAX_TOTAL_SIZE:
                        history.delete()
                        deleted.append(history)
        return deleted

    def _open(self, path: Path) -> History:
        header: dict[str, Any] = {}
        with contextlib.suppress(StateError):  # reading the history reports the error
            header = _read_header(path)
        uuid, name, template = (printable(str(header.get(key, ""))) for key in ("uuid", "name", "template"))
        created = header["created"] if _is_time(header.get("created")) else 0.0
        return History(path, uuid or printable(path.name), name, template, created, self._load)


@contextlib.contextmanager
def _locked(path: Path) -> Iterator[None]:
    """Lock a file if possible. A suspended process or a file system without locks must not block a writer."""
    with open_private(path, "ab") as file:
        for _ in range(_LOCK_ATTEMPTS):
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                time.sleep(_LOCK_INTERVAL)
                continue
            except OSError:
                pass
            break
        yield


def _read_header(directory: Path) -> dict[str, Any]:
    """Return the contents of ``cluster.json``, or nothing if it is missing or damaged."""
    try:
        header = json.loads(read_owned(directory / _HEADER) or b"{}")
    except (ValueError, RecursionError):
        return {}
    return header if isinstance(header, dict) else {}


def _encode(event: LogEvent) -> bytes:
    message = event.message if len(event.message) <= MAX_MESSAGE else f"{event.message[:MAX_MESSAGE]}…"
    required = {"time": round(event.time, 3), "kind": event.kind, "level": event.level, "message": message}
    optional = {"nodes": event.nodes, "details": dict(event.details)}
    document = required | {key: value for key, value in optional.items() if value}
    return f"{json.dumps(document, separators=(',', ':'), default=str)}\n".encode()


def decode_event(line: bytes) -> LogEvent | None:
    try:
        data = json.loads(line.lstrip(b"\0"))  # a power failure can leave a hole before the next line
        texts = data["kind"], data["message"], data["level"]
        nodes, details = tuple(data.get("nodes", ())), dict(data.get("details", {}))
        valid = _is_time(data["time"]) and all(isinstance(text, str) for text in (*texts, *nodes))
    except (ValueError, KeyError, TypeError, RecursionError):
        return None
    return LogEvent(data["time"], *texts, nodes, details) if valid else None


def _is_time(value: object) -> bool:
    return isinstance(value, int | float) and 0 <= value < _LAST_TIME


def _list(directory: Path) -> list[Path]:
    with file_errors("read", directory), contextlib.suppress(FileNotFoundError, NotADirectoryError):
        return [*directory.iterdir()]
    return []


def _measure(directory: Path) -> tuple[float, int]:
    """Return when a directory's files were last changed (0 if it has none), and their total size."""
    files = _stat_files(directory).values()
    return max((file.st_mtime for file in files), default=0), sum(file.st_size for file in files)


def _stat_files(directory: Path) -> dict[Path, os.stat_result]:
    found = {}
    for parent, _, names in os.walk(directory):
        for path in (Path(parent, name) for name in names):
            with contextlib.suppress(OSError):  # another process may delete it
                found[path] = path.stat()
    return found
