"""Threads and open files that a test has left behind in its process."""

from __future__ import annotations

import contextlib
import os
import stat
import threading
import time
from collections.abc import Iterator
from pathlib import Path


@contextlib.contextmanager
def nothing_left_over(*, pipes: bool = True) -> Iterator[None]:
    """Fail if a thread or an open file stays afterwards that was not there before.

    Others may end meanwhile: servers of tests that ran before in this process. A thread that was told to end
    has some seconds for it.

    Args:
        pipes: whether pipes count, too.
    """
    before = _threads_and_files(pipes)
    yield
    deadline = time.monotonic() + 30
    while (left := _threads_and_files(pipes) - before) and time.monotonic() < deadline:
        time.sleep(0.05)
    assert not left, f"left over: {left}"


def _threads_and_files(pipes: bool) -> set[threading.Thread | tuple[str, str]]:  # noqa: FBT001
    found: set[threading.Thread | tuple[str, str]] = set(threading.enumerate())
    for descriptor in Path("/dev/fd").iterdir():
        with contextlib.suppress(OSError):  # the one that lists them
            status = os.fstat(int(descriptor.name))
            if pipes or not stat.S_ISFIFO(status.st_mode):
                found.add((descriptor.name, f"{stat.filemode(status.st_mode)} inode {status.st_ino}"))
    return found
