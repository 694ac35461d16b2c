"""The files in a run's working directory. Python 3.8, standard library only."""

from __future__ import annotations

import json
import os
import shutil
import stat
import sys
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

from elasticluster._node.files.copier import Target, prepare, receive
from elasticluster._node.files.tree import Entry, is_within, walk
from elasticluster._node.run.links import JOB_DIRECTORIES
from elasticluster._node.run.results import Results, fingerprint
from elasticluster.playbooks.nodelib import run


def _is_copy(entry: Entry, recorded: Sequence[Any]) -> bool:
    """Return whether a fingerprint matches the uploaded copy of an entry.

    Permissions are compared only for regular files, because the umask changes those of the rest.
    """
    mode, *rest = recorded[:-1]
    is_same_kind = mode == entry.mode if stat.S_ISREG(mode) else stat.S_IFMT(mode) == stat.S_IFMT(entry.mode)
    return is_same_kind and rest == [entry.size, entry.mtime, entry.link]


class WorkingDirectory:
    """Receives a job's input, and finds its results. `baseline` stores `list_fingerprints`."""

    def __init__(self, path: Path, baseline: Path) -> None:
        self._path, self._baseline = path, baseline

    def list_fingerprints(self) -> dict[str, list[Any]]:
        return {found.entry.path: fingerprint(found) for found in walk(self._path)}

    def place(self, entries: Sequence[Entry]) -> list[Target]:
        """Prepare for an upload, in which a file may replace an earlier attempt's directory or vice versa."""
        is_directory = {entry.path: stat.S_ISDIR(entry.mode) for entry in entries}
        for entry in [found.entry for found in walk(self._path)][::-1]:
            if is_directory.get(entry.path) is (not stat.S_ISDIR(entry.mode)):
                self._delete(entry)
        return prepare(str(self._path), entries, single=False)[0]

    def place_changes(self, entries: Sequence[Entry]) -> list[Target]:
        """Prepare to upload only what has changed locally or is missing, so that the job's edits stay."""
        before = json.loads(self._baseline.read_text())

        def has_changed(entry: Entry) -> bool:
            if not os.path.lexists(self._path / entry.path):
                return True
            return entry.path not in before or not _is_copy(entry, before[entry.path])

        positions = [position for position, entry in enumerate(entries) if has_changed(entry)]
        targets = prepare(str(self._path), [entries[position] for position in positions], single=False)[0]
        return [target._replace(position=positions[target.position]) for target in targets]

    def extend_baseline(self, uploaded: Sequence[Entry], script: str) -> dict[str, list[Any]]:
        """Return the baseline with a further upload. What the earlier attempts wrote remains a result."""
        current = self.list_fingerprints()
        copies = (e.path for e in uploaded if e.path in current and _is_copy(e, current[e.path]))
        before: dict[str, list[Any]] = json.loads(self._baseline.read_text())
        # A copy whose fingerprint differs only in its ctime may have been edited with `cp -p`.
        new = [path for path in copies if path not in before or before[path][:-1] != current[path][:-1]]
        return {**before, **{path: current[path] for path in (*new, script) if path in current}}

    def receive(self, files: Sequence[tuple[Target, Entry]]) -> dict[str, str]:
        skipped = receive(files, sys.stdin.buffer)
        for target, entry in files:
            if entry.path not in skipped:
                Path(target.path).chmod(stat.S_IMODE(entry.mode))
        return skipped

    def keep_only(self, paths: Collection[str]) -> None:
        """Delete whatever else an earlier attempt has uploaded."""
        for entry in [found.entry for found in walk(self._path) if found.entry.path not in paths][::-1]:
            self._delete(entry)

    def list_changes(self, **selection: Any) -> dict[str, Any]:
        """List the new and changed files, as the keyword arguments of :class:`.Results` select them."""
        unreadable = ("!", "-type", "l", "(", "!", "-readable", "-o", "-type", "d", "!", "-executable", ")")
        repair = 'chmod u+rX "$0" || sudo -n chmod a+rX "$0"'  # the run's directory is private
        run("find", str(self._path), *unreadable, "-exec", "sh", "-c", repair, "{}", ";", timeout=600)
        return Results(self._path, self._baseline, **selection).describe()

    def has_changed(self, fetched: str, **selection: Any) -> bool:
        """Return whether the results differ from those for which `list_changes` gave the digest `fetched`."""
        return self._path.exists() and Results(self._path, self._baseline, **selection).digest != fetched

    def list_link_targets(self) -> dict[str, str]:
        """Return the targets that another node may hold, each with its identity on this one."""
        return {link.target: link.identity for link in Results(self._path, self._baseline).list_links()}

    def links_into(self, directories: Sequence[str]) -> bool:
        targets = map(Path, self.list_link_targets())
        deleted = [Path(directory, JOB_DIRECTORIES) for directory in directories]
        return any(is_within(t, *map(Path, directories)) and not is_within(t, *deleted) for t in targets)

    def _delete(self, entry: Entry) -> None:
        if stat.S_ISDIR(entry.mode):
            shutil.rmtree(self._path / entry.path)
        else:
            (self._path / entry.path).unlink()
