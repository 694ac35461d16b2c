# ruff: noqa: INP001 - runs on nodes
"""The files in a run's working directory. Python 3.8, standard library only."""

from __future__ import annotations

import hashlib
import json
import os
import stat
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import run
from elasticluster.playbooks.run.tree import CHUNK, Entry, copy_bytes, scan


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

    def receive(self, entries: list[Any]) -> None:
        for entry in map(Entry._make, entries):
            path = self._path / entry.path
            if stat.S_ISDIR(entry.mode):
                path.mkdir(exist_ok=True)
                continue
            path.unlink(missing_ok=True)
            if entry.link:
                path.symlink_to(entry.link)
                continue
            with path.open("wb") as file:
                copy_bytes(sys.stdin.buffer, file, entry.size, entry.path)
            path.chmod(stat.S_IMODE(entry.mode))
            os.utime(path, ns=(entry.mtime, entry.mtime))

    def list_changes(self) -> dict[str, Any]:
        unreadable = ("!", "-type", "l", "(", "!", "-readable", "-o", "-type", "d", "!", "-executable", ")")
        repair = 'chmod u+rX "$0" || sudo -n chmod a+rX "$0"'  # the run's directory is private
        run("find", str(self._path), *unreadable, "-exec", "sh", "-c", repair, "{}", ";", timeout=600)
        entries = self._find_changes()
        return {"entries": entries, "digest": digest(entries)}

    def has_changed(self, fetched: str) -> bool:
        """Return whether the results differ from those for which `list_changes` gave the digest `fetched`."""
        return self._path.exists() and digest(self._find_changes()) != fetched

    def hash(self, files: list[Any]) -> list[str]:
        return [hashlib.sha256((self._path / path).read_bytes()[:size]).hexdigest() for path, size in files]

    def send(self, ranges: list[Any]) -> None:
        for path, start, end in ranges:
            with (self._path / path).open("rb") as file:
                file.seek(start)
                for offset in range(start, end, CHUNK):
                    size = min(CHUNK, end - offset)
                    if len(data := file.read(size)) < size:
                        raise EOFError(f"{path} shrank while it was being fetched")
                    sys.stdout.buffer.write(b"\0" + data)

    def _find_changes(self) -> list[Entry]:
        baseline, entries = json.loads(self._baseline.read_text()) if self._baseline.exists() else {}, []
        for entry in scan(self._path):
            if baseline.get(entry.path) != self._fingerprint(entry):
                entries += (list(self._scan_link(entry)) if entry.link else []) or [entry]
        return entries

    def _scan_link(self, link: Entry) -> Iterator[Entry]:
        """List the files written since submission behind a link that leaves the working directory."""
        start, since = self._path / link.path, self._baseline.stat().st_mtime_ns
        real = Path(os.path.realpath(start))
        if self._path in (real, *real.parents) or real in self._path.parents:
            return
        for path in (start, *(Path(parent, name) for parent, _, names in os.walk(start) for name in names)):
            if os.access(path, os.R_OK) and path.is_file() and (info := path.stat()).st_ctime_ns >= since:
                yield Entry(
                    str(path.relative_to(self._path)), info.st_mode, info.st_size, info.st_mtime_ns, ""
                )

    def _fingerprint(self, entry: Entry) -> list[Any]:
        changed = (self._path / entry.path).lstat().st_ctime_ns if stat.S_ISREG(entry.mode) else 0
        return [*entry[1:], changed]  # unlike mtime, ctime also reveals `cp -p`
