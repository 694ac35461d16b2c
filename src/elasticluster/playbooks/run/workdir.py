# ruff: noqa: INP001 - runs on nodes
"""The files in a run's working directory. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import errno
import hashlib
import json
import os
import stat
import sys
from collections.abc import Iterator, Sequence
from itertools import chain
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import run
from elasticluster.playbooks.run.fetching import Wanted
from elasticluster.playbooks.run.tree import Entry, SkippedError, hash_files, receive_chunks, scan, send_files


def digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()


class WorkingDirectory:
    """Receives a job's input, and finds and sends its results. `baseline` stores `list_fingerprints`."""

    def __init__(self, path: Path, baseline: Path) -> None:
        self._path, self._baseline = path, baseline

    def list_entries(self) -> list[Entry]:
        return list(scan(self._path))

    def list_fingerprints(self) -> dict[str, list[Any]]:
        return {entry.path: self._fingerprint(entry) for entry in scan(self._path)}

    def receive(self, entries: list[Any], stale: Sequence[str] = ()) -> None:
        """Store the entries. First delete an earlier attempt's `stale` paths, which list parents first."""
        for path in (self._path / name for name in reversed(stale)):
            if path.is_dir() and not path.is_symlink():
                path.rmdir()
            else:
                path.unlink(missing_ok=True)
        for entry in map(Entry._make, entries):
            path = self._path / entry.path
            if stat.S_ISDIR(entry.mode):
                path.mkdir(exist_ok=True)
                continue
            path.unlink(missing_ok=True)
            if entry.link:
                path.symlink_to(entry.link)
                continue
            try:
                with path.open("wb") as file:
                    receive_chunks(sys.stdin.buffer, file, entry.size)
            except SkippedError:  # the sender reports it
                path.unlink()
                continue
            path.chmod(stat.S_IMODE(entry.mode))
            os.utime(path, ns=(entry.mtime, entry.mtime))

    def list_changes(self, fetch: Sequence[Any] = ()) -> dict[str, Any]:
        """List the new and changed files, or only those that the compiled patterns `fetch` match."""
        unreadable = ("!", "-type", "l", "(", "!", "-readable", "-o", "-type", "d", "!", "-executable", ")")
        repair = 'chmod u+rX "$0" || sudo -n chmod a+rX "$0"'  # the run's directory is private
        run("find", str(self._path), *unreadable, "-exec", "sh", "-c", repair, "{}", ";", timeout=600)
        unreadable_results: dict[str, str] = {}
        wanted = Wanted(self._path, fetch)
        changes = self._find_changes(unreadable_results)
        entries = wanted.select(changes)
        return {
            "entries": entries,
            "digest": self._digest(entries),
            "unreadable": {
                os.path.realpath(self._path / name): reason
                for name, reason in unreadable_results.items()
                if wanted(name)
            },
            **wanted.describe_rest(changes, entries),
        }

    def has_changed(self, fetched: str, fetch: Sequence[Any] = ()) -> bool:
        """Return whether the results differ from those for which `list_changes` gave the digest `fetched`."""
        wanted = Wanted(self._path, fetch)
        return self._path.exists() and self._digest(wanted.select(self._find_changes({}))) != fetched

    def hash(self, files: list[Any]) -> list[str]:
        return hash_files((self._path / path, size) for path, size in files)

    def send(self, ranges: list[Any]) -> None:
        send_files(((self._path / path, start, size) for path, start, size in ranges), sys.stdout.buffer)

    def _digest(self, entries: Sequence[Entry]) -> str:
        return digest([[entry.path, self._fingerprint(entry)] for entry in entries])

    def _find_changes(self, unreadable: dict[str, str]) -> list[Entry]:
        baseline, entries = json.loads(self._baseline.read_text()) if self._baseline.exists() else {}, []
        for entry in scan(self._path):
            if baseline.get(entry.path) != self._fingerprint(entry):
                entries += (list(self._scan_link(entry, unreadable)) if entry.link else []) or [entry]
        return entries

    def _scan_link(self, link: Entry, unreadable: dict[str, str]) -> Iterator[Entry]:
        """List the files written since submission behind a link that leaves the working directory."""
        start, since = self._path / link.path, self._baseline.stat().st_mtime_ns
        real = Path(os.path.realpath(start))
        if self._path in (real, *real.parents) or real in self._path.parents:
            return
        walk = os.walk(start)
        for path in (
            start,
            *(Path(parent, name) for parent, *lists in walk for name in sorted(chain(*lists))),
        ):
            try:
                info = path.stat()
            except OSError:  # a broken link, or a file that has vanished
                continue
            is_file, name = stat.S_ISREG(info.st_mode), str(path.relative_to(self._path))
            if info.st_ctime_ns < since or not (is_file or stat.S_ISDIR(info.st_mode)):
                continue
            if not os.access(path, os.R_OK if is_file else os.R_OK | os.X_OK):
                unreadable[name] = os.strerror(errno.EACCES)
            elif is_file:
                yield Entry(name, info.st_mode, info.st_size, info.st_mtime_ns, "")

    def _fingerprint(self, entry: Entry) -> list[Any]:
        changed = 0  # unlike mtime, ctime also reveals `cp -p`
        if stat.S_ISREG(entry.mode):
            with contextlib.suppress(OSError):  # it has vanished
                changed = (self._path / entry.path).stat().st_ctime_ns
        return [*entry[1:], changed]
