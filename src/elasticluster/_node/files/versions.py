"""Compare and name the versions of a file that a class works on. Python 3.8, standard library only."""

from __future__ import annotations

import hashlib
import itertools
import json
import stat
from collections.abc import Iterator
from pathlib import Path

from elasticluster._node.files.tree import hash_files

NOTEBOOK = ".ipynb"

_MAX_TEXT = 10 * 2**20  # bytes; nobody edits a larger file by hand
_MAX_NOTEBOOK = 256 * 2**20


def list_names(path: Path) -> Iterator[Path]:
    """Yield ``task.py``, ``task.1.py``, ``task.2.py`` and so on."""
    yield path
    for number in itertools.count(1):
        yield path.with_name(f"{path.stem}.{number}{path.suffix}")


def identify(path: Path, suffix: str) -> str:
    """Return a regular file's digest, and an empty string for anything else.

    For a notebook, a space and the digest of its cells' sources follow.
    """
    info = path.lstat()
    digest = hash_files([(path, info.st_size)])[0] if stat.S_ISREG(info.st_mode) else ""
    cells = _read_cells(path) if digest and suffix == NOTEBOOK else None
    return digest if cells is None else f"{digest} {_hash([cell[:2] for cell in cells if cell[1]])}"


def is_identical(first: str, second: str) -> bool:
    """Return whether two results of :func:`identify` stand for the same bytes."""
    return bool(first) and first.partition(" ")[0] == second.partition(" ")[0]


def is_equivalent(first: str, second: str) -> bool:
    """Return whether two versions differ at most as a notebook does after it was opened or run."""
    sources = first.partition(" ")[2]
    return is_identical(first, second) or (bool(sources) and sources == second.partition(" ")[2])


def has_outputs(path: Path) -> bool:
    return any(has_output for _, _, has_output in _read_cells(path) or ())


def hash_lines(path: Path, suffix: str) -> set[str] | None:
    """Return the digests of the lines in a text file or a notebook's cells; None for any other file."""
    cells = _read_cells(path) if suffix == NOTEBOOK else None
    if cells is not None:
        text = "\n".join(source for _, source, _ in cells)
    else:
        data = _read(path, _MAX_TEXT)
        if data is None or b"\0" in data:
            return None
        text = data.decode(errors="replace")
    return {_hash(line.rstrip())[:12] for line in text.splitlines() if line.strip()}


def _read_cells(path: Path) -> list[tuple[str, str, bool]] | None:
    """Return each cell's type and source, and whether it has output; None if the file is no notebook."""
    try:
        cells = json.loads(_read(path, _MAX_NOTEBOOK) or b"")["cells"]
        return [(cell["cell_type"], "".join(cell["source"]), bool(cell.get("outputs"))) for cell in cells]
    except (ValueError, LookupError, TypeError, RecursionError):
        return None


def _read(path: Path, limit: int) -> bytes | None:
    try:
        return path.read_bytes() if path.is_file() and path.stat().st_size <= limit else None
    except OSError:
        return None


def _hash(value: object) -> str:
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()
