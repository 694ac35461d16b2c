# ruff: noqa: INP001 - runs on nodes
"""List and copy files, on either side of a transfer. Python 3.8, standard library only."""

from __future__ import annotations

import errno
import hashlib
import os
import stat
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import IO, Any, NamedTuple

CHUNK = 1 << 20  # bytes

# One of these precedes each part of a file's stream, which also tells it from the text after a failure.
_DATA, _RESIZED, _SKIPPED = b"\0", b"\1", b"\2"
_NUMBER_SIZE = 8  # bytes


class SkippedError(Exception):
    """The sender could not read a file. The text is the reason, or empty if the file vanished or shrank."""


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


def has_vanished(error: OSError) -> bool:
    """Return whether an error means that a path was deleted or replaced since it was listed."""
    return error.errno in (errno.ENOENT, errno.ENOTDIR, errno.EISDIR, errno.ESTALE)


def _raise_unless_vanished(_name: Path, error: OSError) -> None:
    if not has_vanished(error):
        raise error


def scan(
    root: Path,
    *,
    follow: bool = False,
    skip: Callable[[Path], bool] | None = None,
    on_error: Callable[[Path, OSError], None] = _raise_unless_vanished,
) -> Iterator[Entry]:
    """List a tree, parents first. With `follow`, links that leave it are replaced by their targets."""
    root = root.resolve()

    def visit(paths: list[Path], ancestors: tuple[Path, ...]) -> Iterator[Entry]:
        for path in paths:
            name = path.relative_to(root)
            if skip and skip(name):
                continue
            try:
                info, link, real = _inspect(path, ancestors, follow=follow)
                children = sorted(path.iterdir()) if stat.S_ISDIR(info.st_mode) else []
            except OSError as error:
                on_error(name, error)
                continue
            if stat.S_ISREG(info.st_mode):
                yield Entry(str(name), info.st_mode, info.st_size, info.st_mtime_ns, "")
            else:
                yield Entry(str(name), info.st_mode, 0, 0, link)
                yield from visit(children, (*ancestors, real))

    return visit(sorted(root.iterdir()), (root,))


def _inspect(path: Path, ancestors: tuple[Path, ...], *, follow: bool) -> tuple[os.stat_result, str, Path]:
    """Return a path's status, its target if it stays a link, and its real path."""
    info = path.lstat()
    if not stat.S_ISLNK(info.st_mode):
        return info, "", ancestors[-1] / path.name
    real, link = Path(os.path.realpath(path)), os.readlink(path)  # noqa: PTH115 - Python 3.8
    is_cycle = any(real in (ancestor, *ancestor.parents) for ancestor in ancestors)
    if ancestors[0] in (real, *real.parents):
        if not follow or link != Path(link).name or not (path.parent / link).is_symlink():
            link = os.path.relpath(real, path.parent)
    elif follow and os.path.exists(real) and not is_cycle:  # noqa: PTH110 - never raises
        info, link = real.stat(), ""
    return info, link, real


def hash_files(files: Iterable[Any]) -> list[str]:
    """Return the digest of the first `size` bytes of each ``(path, size)``, or an empty string on failure."""
    digests = []
    for path, size in files:
        digest = hashlib.sha256()
        try:
            with Path(path).open("rb") as file:
                for offset in range(0, size, CHUNK):
                    digest.update(file.read(min(CHUNK, size - offset)))
        except OSError:
            digests.append("")
        else:
            digests.append(digest.hexdigest())
    return digests


def send_files(ranges: Iterable[Any], stream: IO[bytes]) -> dict[str, str]:
    """Write each ``(path, start, listed size)`` for `receive_chunks`, and return why any were skipped."""
    skipped = {}
    for path, start, size in ranges:
        try:
            for part in _read_parts(path, start, size) if start < size else ():
                stream.write(part)
        except SkippedError as error:
            skipped[path], reason = str(error), str(error).encode()
            stream.write(_SKIPPED + len(reason).to_bytes(_NUMBER_SIZE, "big") + reason)
    return skipped


def _read_parts(path: str, start: int, listed_size: int) -> Iterator[bytes]:
    try:
        with Path(path).open("rb") as file:
            end = os.fstat(file.fileno()).st_size
            if end < start:
                raise SkippedError
            if end != listed_size:  # do not cut off a file that has been replaced
                yield _RESIZED + (end - start).to_bytes(_NUMBER_SIZE, "big")
            file.seek(start)
            for offset in range(start, end, CHUNK):
                size = min(CHUNK, end - offset)
                if len(data := file.read(size)) < size:
                    raise SkippedError
                yield _DATA + data
    except OSError as error:
        raise SkippedError("" if has_vanished(error) else error.strerror) from error


def receive_chunks(source: IO[bytes], target: IO[bytes], count: int) -> None:
    """Read one file, of which `count` bytes are expected. After SkippedError, the next file can be read."""

    def read(size: int) -> bytes:
        if len(data := source.read(size)) < size:
            raise EOFError
        return data

    while count:
        marker = read(1)
        if marker == _DATA:
            target.write(read(min(CHUNK, count)))
            count -= min(CHUNK, count)
        elif marker == _RESIZED:
            count = int.from_bytes(read(_NUMBER_SIZE), "big")
        elif marker == _SKIPPED and (length := int.from_bytes(read(_NUMBER_SIZE), "big")) < CHUNK:
            raise SkippedError(read(length).decode(errors="replace"))
        else:
            raise EOFError
