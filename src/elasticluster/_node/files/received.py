"""Tell the files that a guest was given from the guest's own work. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import stat
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from elasticluster._node.files.tree import Entry, is_within, resolve
from elasticluster._node.files.versions import (
    has_outputs,
    hash_lines,
    identify,
    is_equivalent,
    is_identical,
    list_names,
)

_FILE = ".local/state/elasticluster/received.json"
_CORRECTIONS = "corrections"
_MAX_LINES = 50  # of a correction, to recognize it by


class _Receipt(NamedTuple):
    """A file as the guest received it.

    Attributes:
        added, removed: digests of the lines that the last correction changed.
    """

    version: str = ""
    added: Sequence[str] = ()
    removed: Sequence[str] = ()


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
        self._saved: dict[str, _Receipt] = {}
        with contextlib.suppress(OSError, ValueError, TypeError):
            if (self._home / _FILE).is_file():
                stored = dict(json.loads((self._home / _FILE).read_bytes()))
                self._saved = {key: _parse_receipt(value) for key, value in stored.items()}
        self._receipts = dict(self._saved)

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
        else:
            return self._needs_update(path, digest)
        return False

    def _needs_update(self, path: Path, version: str) -> bool:
        receipt = self._get_receipt(path)
        if is_identical(version, receipt.version):
            self._receipts[_get_key(path)] = receipt._replace(version=version)
            if _lacks_correction(path, receipt):
                self._keep(path)
        elif is_identical(version, identify(path, path.suffix)):
            self._receipts[_get_key(path)] = _Receipt(version)
        else:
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
        receipt = _Receipt(identify(new, path.suffix))
        if os.path.lexists(path) and self._is_untouched(path):
            receipt = self._prepare_correction(path, new, receipt)
        if self.may_replace(path):
            new.replace(path)
            self._receipts[_get_key(path)] = receipt
        else:
            new.unlink()

    def _prepare_correction(self, path: Path, new: Path, receipt: _Receipt) -> _Receipt:
        """Save what replacing an untouched file could lose, and add the changed lines to the receipt.

        That is the output of a notebook that was run, and the correction itself, because an editor that has
        the old version open can write it back.
        """
        earlier = self._get_receipt(path)
        if not is_identical(earlier.version, identify(path, path.suffix)) and has_outputs(path):
            self._set_aside(path, path.with_name(f"{path.stem}.before{path.suffix}"))
        before, after = hash_lines(path, path.suffix), hash_lines(new, path.suffix)
        if before is None or after is None:
            return receipt
        self._receipts[_get_key(self._set_aside(new, path))] = receipt
        return receipt._replace(
            added=sorted(after - before)[:_MAX_LINES], removed=sorted(before - after)[:_MAX_LINES]
        )

    def _set_aside(self, source: Path, path: Path) -> Path:
        """Copy `source` to the place of `path` in the directory of corrections, and return the copy."""
        names = list_names(self._home / _CORRECTIONS)
        directory = next(name for name in names if name.is_dir() or not os.path.lexists(name))
        wanted = directory / path.relative_to(self._home if is_within(path, self._home) else path.anchor)
        wanted.parent.mkdir(parents=True, exist_ok=True)
        copy = next(
            name
            for name in list_names(wanted)
            if not os.path.lexists(name)
            or is_identical(self._get_receipt(name).version, identify(name, name.suffix))
        )
        copy.unlink(missing_ok=True)
        try:
            shutil.copy(source, copy)
        except OSError:
            copy.unlink(missing_ok=True)
            raise
        return copy

    def are_untouched(self, files: Iterable[tuple[str, Entry]]) -> bool:
        """Return whether a listing has only files as they were received, apart from editors' hidden ones."""
        paths = [
            Path(base, entry.path)
            for base, entry in files
            if stat.S_ISREG(entry.mode) and "/." not in f"/{entry.path}"
        ]
        return bool(paths) and all(map(self._is_untouched, paths))

    def save(self) -> None:
        if self._receipts != self._saved:
            path = self._home / _FILE
            path.parent.mkdir(parents=True, exist_ok=True)
            new = path.with_suffix(".new")
            new.unlink(missing_ok=True)  # writing to a named pipe would hold up the whole class
            new.write_text(json.dumps(self._receipts))
            new.replace(path)

    def _is_untouched(self, path: Path) -> bool:
        version = self._get_receipt(path).version
        return bool(version) and is_equivalent(version, identify(path, path.suffix))

    def _get_receipt(self, path: Path) -> _Receipt:
        return self._receipts.get(_get_key(path), _Receipt())

    def _keep(self, path: Path) -> None:
        self.kept.append(str(path.relative_to(self._home) if is_within(path, self._home) else path))


def _get_key(path: Path) -> str:
    return str(resolve(path.parent) / path.name)


def _parse_receipt(value: Any) -> _Receipt:
    version, added, removed = (value, (), ()) if isinstance(value, str) else value  # 2.2.0 stored a digest
    return _Receipt(str(version), [*map(str, added)], [*map(str, removed)])


def _lacks_correction(path: Path, receipt: _Receipt) -> bool:
    """Return whether a file has none of the changes that its last correction made."""
    lines = hash_lines(path, path.suffix) if receipt.added or receipt.removed else None
    if lines is None:
        return False
    return lines.isdisjoint(receipt.added) if receipt.added else lines.issuperset(receipt.removed)
