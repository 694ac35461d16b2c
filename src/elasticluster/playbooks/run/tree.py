# ruff: noqa: INP001 - runs on nodes
"""List and copy the files of a run, on either side. Python 3.8, standard library only."""

from __future__ import annotations

import os
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import IO, NamedTuple

CHUNK = 1 << 20  # bytes


class Entry(NamedTuple):
    """A file, directory or symbolic link. Only files have a size, and `mtime` is in nanoseconds."""

    path: str
    mode: int
    size: int
    mtime: int
    link: str


def scan(root: Path, *, follow: bool = False, skip: Path | None = None) -> Iterator[Entry]:
    """List a tree, parents first. With `follow`, links that leave it are replaced by their targets."""
    root = root.resolve()

    def visit(directory: Path, ancestors: tuple[Path, ...]) -> Iterator[Entry]:
        for path in sorted({*directory.iterdir()} - {skip}):
            info, link, real = path.lstat(), "", ancestors[-1] / path.name
            if stat.S_ISLNK(info.st_mode):
                real = Path(os.path.realpath(path))
                is_cycle = any(real in (ancestor, *ancestor.parents) for ancestor in ancestors)
                if root in (real, *real.parents):
                    link = os.path.relpath(real, directory)
                elif follow and real.exists() and not is_cycle:
                    info = real.stat()
                else:
                    link = os.readlink(path)  # noqa: PTH115 - Python 3.8
            name = str(path.relative_to(root))
            if stat.S_ISREG(info.st_mode):
                yield Entry(name, info.st_mode, info.st_size, info.st_mtime_ns, "")
            elif link:
                yield Entry(name, info.st_mode, 0, 0, link)
            elif stat.S_ISDIR(info.st_mode):
                yield Entry(name, info.st_mode, 0, 0, "")
                yield from visit(path, (*ancestors, real))

    return visit(root, (root,))


def copy_bytes(source: IO[bytes], target: IO[bytes], count: int, name: str) -> None:
    while count:
        data = source.read(min(count, CHUNK))
        if not data:
            raise EOFError(f"{name} ended {count} bytes early")
        target.write(data)
        count -= len(data)


def receive_chunks(source: IO[bytes], target: IO[bytes], count: int) -> None:
    """Read a file from `Agent.send`. A NUL precedes each chunk, to tell it from the text after a failure."""
    for offset in range(0, count, CHUNK):
        size = min(CHUNK, count - offset)
        if source.read(1) != b"\0" or len(data := source.read(size)) < size:
            raise EOFError
        target.write(data)
