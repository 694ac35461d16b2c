"""What decides a cluster's fate at the end of a ``with`` block."""

from __future__ import annotations

import contextlib
import json
import os
import posixpath
import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster._util.files import file_errors, open_private
from elasticluster._util.hints import use_options
from elasticluster.naming import new_uuid

if TYPE_CHECKING:
    from elasticluster._node.files.tree import Entry


@dataclass(slots=True, kw_only=True)
class Block:
    """What one Cluster object knows about its cluster's origin and use. None of it is in the record.

    The object's copies in other processes, such as a pool's workers, report their downloads and runs to the
    process that entered the block. They append them to a file, which the end of the block deletes.

    Attributes:
        created: whether this object created the cluster.
        reused: whether :func:`elasticluster.start` found that the cluster already existed.
        resumed: whether it also found it paused.
        keep_on_error: whether a block that fails keeps the cluster for the new files in its ``/home``.
        is_temporary: whether a block is open, at whose end the cluster may be destroyed.
        entered: when the outermost block began, in seconds since the epoch.
        saved: the path, size and modification time of each file on the cluster that this computer has too.
            An uploaded file has no path, because its time sets it apart from those written on the cluster.
        failed_downloads: the remote paths whose last download failed, by node name and path.
        missed_results: whether a run warned about follow-on jobs, whose results it may not have fetched.
        link_checks: for each run of this object, asks whether its results may link to temporary files.
        options: the ``-c`` and ``-s`` options with which commands find the cluster; None if unknown.
    """

    created: bool = False
    reused: bool = False
    resumed: bool = False
    keep_on_error: bool = True
    is_temporary: bool = False
    entered: float = 0
    saved: set[tuple[str, int, int]] = field(default_factory=set)
    failed_downloads: set[tuple[str, str]] = field(default_factory=set)
    missed_results: bool = False
    link_checks: dict[str, Callable[[], bool]] = field(default_factory=dict)
    options: tuple[str, ...] | None = None
    _depth: int = 0
    _reports: Path | None = None
    _reader: int = 0  # the ID of the process that reads the reports
    _offset: int = 0

    def copy(self) -> Block:
        """Return the block of a copy of the cluster, which never ends it."""
        return Block(options=self.options, is_temporary=self.is_temporary, _reports=self._reports)

    def enter(self, directory: Path, *, is_new: bool, was_kept: bool = False) -> None:
        self.created |= is_new
        if not self._depth and (self.created or self.reused):
            self.is_temporary, self.entered = self.created or was_kept, time.time()
            self._reports, self._reader, self._offset = directory / f".{new_uuid()}.results", os.getpid(), 0
        self._depth += 1

    def exit(self) -> bool:
        """Leave a ``with`` block, and return whether it was the outermost."""
        self._depth -= 1
        if not self._depth and self._reports and self._reader == os.getpid():
            if not self._read_reports():
                self.failed_downloads.add(("", "an unknown path"))
            with contextlib.suppress(OSError):
                self._reports.unlink()
            self._reports, self.is_temporary = None, False
        return not self._depth

    def hints(self) -> contextlib.AbstractContextManager[None]:
        """Give the commands that messages suggest the :attr:`options`, if those are known."""
        return contextlib.nullcontext() if self.options is None else use_options(self.options)

    def note_download(self, node: str | None, paths: Iterable[str], *, complete: bool) -> None:
        self._note([node or "", [*paths], complete])

    def note_saved(self, copied: Mapping[Entry, str], *, uploaded: bool = False) -> None:
        """Note the files of a copy, each with the directory that its path is relative to."""
        if self.is_temporary:
            paths = {
                entry: "" if uploaded else posixpath.join(base, entry.path) for entry, base in copied.items()
            }
            self._note([[[path, entry.size, entry.mtime] for entry, path in paths.items()]])

    def is_saved(self, path: str, size: int, mtime: int) -> bool:
        return (path, size, mtime) in self.saved or ("", size, mtime) in self.saved

    def note_missed_results(self) -> None:
        self._note([])

    def _note(self, report: list[Any]) -> None:
        if self._reports and self._reader != os.getpid():
            with (
                file_errors("write", self._reports),
                contextlib.suppress(FileNotFoundError),  # the copy is on another computer
                open_private(self._reports, "ab") as file,
            ):
                file.write(json.dumps(report).encode() + b"\n")
        else:
            self._read_reports()
        self._apply(report)

    def _read_reports(self) -> bool:
        """Apply the new reports. Return False if the last one is unfinished, as on a full disk."""
        if not (self._reports and self._reports.exists()):
            return True
        data = self._reports.read_bytes()
        seen, self._offset = self._offset, data.rfind(b"\n") + 1
        for line in data[seen : self._offset].splitlines():
            self._apply(json.loads(line))
        return data.endswith(b"\n")

    def _apply(self, report: list[Any]) -> None:
        match report:
            case [node, paths, True]:
                self.failed_downloads -= {(node, path) for path in paths}
            case [node, paths, False]:
                self.failed_downloads |= {(node, path) for path in paths}
            case [files]:
                self.saved.update(map(tuple, files))
            case []:
                self.missed_results = True
