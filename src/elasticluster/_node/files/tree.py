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


class Found(NamedTuple):
    """An entry, and the file behind it.

    Attributes:
        location: where the file or link really is.
        real: where it leads. This differs from `location` only for a link.
        changed: its ctime in nanoseconds. Unlike mtime, this also reveals ``cp -p``.
        via: the link that it replaces, if any.
    """

    entry: Entry
    location: Path
    real: Path
    changed: int
    via: Found | None = None


def resolve(path: Path | str) -> Path:
    """Follow links as far as they lead. Unlike ``Path.resolve``, this never raises."""
    return Path(os.path.realpath(path))


def is_within(path: Path, *directories: Path) -> bool:
    return any(path.parts[: len(directory.parts)] == directory.parts for directory in directories)


def is_special(entry: Entry) -> bool:
    """Return whether an entry is a socket, named pipe or device, which cannot be copied."""
    return not (stat.S_ISREG(entry.mode) or stat.S_ISDIR(entry.mode) or entry.link)


def has_vanished(error: OSError) -> bool:
    """Return whether an error means that a path was deleted or replaced since it was listed."""
    return error.errno in (errno.ENOENT, errno.ENOTDIR, errno.EISDIR, errno.ESTALE)


def _raise_unless_vanished(_name: Path, error: OSError) -> None:
    if not has_vanished(error):
        raise error


def walk(
    root: Path,
    *,
    follow: Callable[[Found], bool] = lambda _: False,
    skip: Callable[[Path], bool] = lambda _: False,
    on_error: Callable[[Path, OSError], None] = _raise_unless_vanished,
) -> Iterator[Found]:
    """List a tree, parents first. Each path is yielded, or passed to `on_error`, unless `skip` excludes it.

    A link is replaced by its target if `follow` asks for that, unless it is broken or circular.
    """
    root = root.resolve()

    def visit(paths: list[Path], ancestors: tuple[Path, ...]) -> Iterator[Found]:
        for path in paths:
            name = path.relative_to(root)
            if skip(name):
                continue
            try:
                found = inspect(root, str(name), ancestors[-1] / path.name)
                can_follow = found.entry.link and os.path.exists(path)  # noqa: PTH110 - never raises
                if can_follow and not any(is_within(a, found.real) for a in ancestors) and follow(found):
                    found = inspect(root, str(name), found.real)._replace(via=found)
                names = sorted(os.listdir(found.real)) if stat.S_ISDIR(found.entry.mode) else []  # noqa: PTH208
            except OSError as error:
                on_error(name, error)
                continue
            yield found
            yield from visit([path / child for child in names], (*ancestors, found.real))

    return visit(sorted(root.iterdir()), (root,))


def inspect(root: Path, name: str, location: Path) -> Found:
    """Describe the file at `location` as the entry `name`. A link into the tree is made relative."""
    info, real, link = location.lstat(), location, ""
    if stat.S_ISLNK(info.st_mode):
        real, link = resolve(location), os.readlink(location)  # noqa: PTH115 - Python 3.8
        if is_within(real, root):
            link = os.path.relpath(real, (root / name).parent)
    size, mtime = (info.st_size, info.st_mtime_ns) if stat.S_ISREG(info.st_mode) else (0, 0)
    return Found(Entry(name, info.st_mode, size, mtime, link), location, real, info.st_ctime_ns)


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
