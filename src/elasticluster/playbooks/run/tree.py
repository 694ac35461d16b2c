# ruff: noqa: INP001 - runs on nodes
"""List and copy files, on either side of a transfer. Python 3.8, standard library only."""

from __future__ import annotations

import os
import stat
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import IO, NamedTuple

CHUNK = 1 << 20  # bytes


class Entry(NamedTuple):
    """A directory entry. Only regular files have a size, and `mtime` is in nanoseconds."""

    path: str
    mode: int
    size: int
    mtime: int
    link: str


def is_special(entry: Entry) -> bool:
    """Return whether an entry is a socket, named pipe or device, which cannot be copied."""
    return not (stat.S_ISREG(entry.mode) or stat.S_ISDIR(entry.mode) or entry.link)


def scan(root: Path, *, follow: bool = False, skip: Callable[[Path], bool] | None = None) -> Iterator[Entry]:
    """List a tree, parents first. With `follow`, links that leave it are replaced by their targets."""
    root = root.resolve()

    def visit(directory: Path, ancestors: tuple[Path, ...]) -> Iterator[Entry]:
        for path in sorted(directory.iterdir()):
            name = path.relative_to(root)
            if skip and skip(name):
                continue
            info, link, real = path.lstat(), "", ancestors[-1] / path.name
            if stat.S_ISLNK(info.st_mode):
                real, link = Path(os.path.realpath(path)), os.readlink(path)  # noqa: PTH115 - Python 3.8
                is_cycle = any(real in (ancestor, *ancestor.parents) for ancestor in ancestors)
                if root in (real, *real.parents):
                    if not follow or link != Path(link).name or not (directory / link).is_symlink():
                        link = os.path.relpath(real, directory)
                elif follow and os.path.exists(real) and not is_cycle:  # noqa: PTH110 - never raises
                    info, link = real.stat(), ""
            if stat.S_ISREG(info.st_mode):
                yield Entry(str(name), info.st_mode, info.st_size, info.st_mtime_ns, "")
            else:
                yield Entry(str(name), info.st_mode, 0, 0, link)
            if stat.S_ISDIR(info.st_mode):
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
    """Read a file's chunks. A NUL precedes each chunk, to tell it from the text after a failure."""
    for offset in range(0, count, CHUNK):
        size = min(CHUNK, count - offset)
        if source.read(1) != b"\0" or len(data := source.read(size)) < size:
            raise EOFError
        target.write(data)
