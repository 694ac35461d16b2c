"""Crash-safe writing of files that only their owner can read."""

from __future__ import annotations

import contextlib
import errno
import os
from collections.abc import Iterator
from pathlib import Path
from typing import IO

from elasticluster._util.host import flush_drive_cache
from elasticluster.exceptions import StateError

_HINTS = {
    errno.ENOSPC: "Free some space on that disk, then run the command again.",
    errno.EDQUOT: "Free some of your disk quota, then run the command again.",
    errno.EROFS: "Choose a writable directory with `--storage`.",
    errno.EACCES: "Check the ownership and permissions, or choose another directory with `--storage`.",
    errno.EPERM: "Check the ownership and permissions, or choose another directory with `--storage`.",
}


@contextlib.contextmanager
def file_errors(verb: str, path: Path) -> Iterator[None]:
    """Turn an :class:`OSError` in the ``with`` block into a :class:`StateError` that names `path`."""
    try:
        yield
    except OSError as exc:
        reason = exc.strerror or str(exc)
        raise StateError(f"Cannot {verb} {path}: {reason}.", hint=_HINTS.get(exc.errno or 0, "")) from exc


def write_private(path: Path, data: bytes) -> None:
    """Replace a file atomically.

    The new file has mode 0600 and is synced to disk before this function returns.

    Raises:
        StateError: the write failed; the old file is unchanged.
    """
    temporary = path.with_name(f".{path.name}.new")
    with file_errors("write", path):
        make_private_directory(path.parent)
        temporary.unlink(missing_ok=True)
        try:
            with open_private(temporary, "xb") as file:
                file.write(data)
                file.flush()
                os.fsync(file.fileno())
                flush_drive_cache(file.fileno())
            temporary.replace(path)
        except OSError:
            with contextlib.suppress(OSError):
                temporary.unlink(missing_ok=True)
            raise
        sync_directory(path.parent)


def open_private(path: Path, mode: str) -> IO[bytes]:
    return open(path, mode, opener=_open_owner_only)


def _open_owner_only(path: str, flags: int) -> int:
    return os.open(path, flags, 0o600)


def make_private_directory(path: Path) -> None:
    """Create a directory and any missing parents with mode 0700.

    Existing directories keep their permissions, which the user may have set deliberately.
    """
    if path.is_dir():
        return
    make_private_directory(path.parent)
    path.mkdir(mode=0o700, exist_ok=True)
    sync_directory(path.parent)


def sync_directory(path: Path) -> None:
    """Call fsync on a directory so that new or renamed files survive a power failure."""
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
        flush_drive_cache(descriptor)
    finally:
        os.close(descriptor)
