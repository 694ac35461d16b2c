"""Tell the files that a guest was given from the guest's own work. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import json
import os
import stat
from collections.abc import Iterable, Sequence
from pathlib import Path

from elasticluster._node.run.tree import Entry, hash_files, is_within, resolve

_FILE = ".local/state/elasticluster/received.json"


class Receipts:
    """The checksum that each file had when the guest received it.

    The guest owns this list. A file that is missing from it counts as the guest's work, so losing the list
    loses no work.

    Attributes:
        kept: the guest's own files that were left in place instead of something newly handed out.
        has_news: whether anything is to be created or replaced.
    """

    def __init__(self, home: Path) -> None:
        self.kept: list[str] = []
        self.has_news = False
        self._home = resolve(home)
        self._blocked: list[Path] = []
        self._saved: dict[str, str] = {}
        with contextlib.suppress(OSError, ValueError, TypeError):
            if (self._home / _FILE).is_file():
                self._saved = dict(json.loads((self._home / _FILE).read_bytes()))
        self._digests = dict(self._saved)

    def select(self, root: Path, entries: Sequence[Entry], digests: Sequence[str]) -> dict[int, Entry]:
        """Return the entries to create or replace, by position. `digests` are those of the sources."""
        selected = {
            position: entry
            for position, entry in enumerate(entries)
            if self._is_wanted(root / entry.path, entry, digests[position])
        }
        self.has_news = bool(selected)
        return selected

    def _is_wanted(self, path: Path, entry: Entry, digest: str) -> bool:
        if is_within(path, *self._blocked):
            return False
        if not os.path.lexists(path):
            return True
        if stat.S_ISDIR(entry.mode):
            if not path.is_dir():
                self._blocked.append(path)
                self._keep(path)
        elif entry.link:
            if not (path.is_symlink() and os.readlink(path) == entry.link):  # noqa: PTH115 - Python 3.8
                self._keep(path)
        elif digest and digest == _hash(path):
            self._digests[_get_key(path)] = digest
        elif digest != self._digests.get(_get_key(path)):
            return self.may_replace(path)
        return False

    def may_replace(self, path: Path) -> bool:
        """Return whether writing to `path` loses no work. If it would, note that the file is kept."""
        if not os.path.lexists(path) or self._is_untouched(path):
            return True
        self._keep(path)
        return False

    def replace(self, path: Path, new: Path) -> None:
        """Move `new` to `path`, unless the guest has saved a file there during the transfer."""
        digest = _hash(new)
        if self.may_replace(path):
            new.replace(path)
            self._digests[_get_key(path)] = digest
        else:
            new.unlink()

    def are_untouched(self, files: Iterable[tuple[str, Entry]]) -> bool:
        """Return whether a listing has only files as they were received, apart from editors' hidden ones."""
        paths = [
            Path(base, entry.path)
            for base, entry in files
            if stat.S_ISREG(entry.mode) and "/." not in f"/{entry.path}"
        ]
        return bool(paths) and all(map(self._is_untouched, paths))

    def save(self) -> None:
        if self._digests != self._saved:
            path = self._home / _FILE
            path.parent.mkdir(parents=True, exist_ok=True)
            new = path.with_suffix(".new")
            new.unlink(missing_ok=True)  # writing to a named pipe would hold up the whole class
            new.write_text(json.dumps(self._digests, indent=1))
            new.replace(path)

    def _is_untouched(self, path: Path) -> bool:
        digest = self._digests.get(_get_key(path))
        return bool(digest) and digest == _hash(path)

    def _keep(self, path: Path) -> None:
        self.kept.append(str(path.relative_to(self._home) if is_within(path, self._home) else path))


def _get_key(path: Path) -> str:
    return str(resolve(path.parent) / path.name)


def _hash(path: Path) -> str:
    """Return a regular file's digest, and an empty string for anything else."""
    info = path.lstat()
    return hash_files([(path, info.st_size)])[0] if stat.S_ISREG(info.st_mode) else ""
