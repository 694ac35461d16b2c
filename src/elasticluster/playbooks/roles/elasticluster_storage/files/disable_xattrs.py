#!/usr/bin/python3 -I
# ruff: noqa: EXE001, T201 - installed on nodes; Python 3.8, standard library only
"""Tell the kernel that a new FUSE mount has no extended attributes. Arguments: its server's PID, its path.

Debian and Ubuntu build rclone 1.60 with a FUSE library that turns rclone's ENOSYS into EIO, which breaks
``cp -a``, ``ls -l`` and ``shutil.copy2``. The kernel needs to hear ENOSYS only once for each operation, and
reports ENOTSUP from then on. So this program suspends the server, calls each operation, and answers in its
place. See fuse(4) for the protocol.
"""

from __future__ import annotations

import contextlib
import ctypes
import errno
import os
import select
import signal
import struct
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

PIDFD_OPEN, PIDFD_GETFD = 434, 438  # system call numbers, the same on every architecture
XATTR_OPCODES = range(21, 25)
REQUEST, REPLY = struct.Struct("=IIQ"), struct.Struct("=IiQ")  # length, opcode or error, request ID
BUFFER_SIZE = 1 << 25  # the kernel rejects a read that could not hold the largest write request
NAME = "user.elasticluster"
TIMEOUT = 10


def call(number: int, *arguments: int) -> int:
    result: int = ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, (number, *arguments)))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def borrow_connection(pid: int) -> int:
    """Return a duplicate of the server's descriptor for ``/dev/fuse``."""
    for link in Path(f"/proc/{pid}/fd").iterdir():
        if os.path.realpath(link) == "/dev/fuse":
            return call(PIDFD_GETFD, call(PIDFD_OPEN, pid, 0), int(link.name), 0)
    raise OSError(f"process {pid} is not a FUSE server")


def is_suspended(pid: int) -> bool:
    return all("\nState:\tT" in (task / "status").read_text() for task in Path(f"/proc/{pid}/task").iterdir())


def has_request(connection: int, timeout: float) -> bool:
    return bool(select.select([connection], [], [], timeout)[0])


@contextlib.contextmanager
def suspend_when_idle(pid: int, connection: int) -> Iterator[None]:
    """Suspend the server while no request is waiting, because one that we read cannot be passed on."""
    deadline = time.monotonic() + TIMEOUT
    while time.monotonic() < deadline:
        os.kill(pid, signal.SIGSTOP)
        try:
            if not has_request(connection, 0.05) and is_suspended(pid):
                yield
                return
        finally:
            os.kill(pid, signal.SIGCONT)
        time.sleep(0.05)
    raise OSError("the mount is too busy")


def answer(connection: int, caller: Future[object]) -> None:
    """Answer requests until `caller` has had its reply. On a read-only mount, a write sends no request."""
    while not caller.done():
        if has_request(connection, 0.001):
            _, opcode, request = REQUEST.unpack_from(os.read(connection, BUFFER_SIZE))
            error = errno.ENOSYS if opcode in XATTR_OPCODES else errno.EAGAIN
            with contextlib.suppress(FileNotFoundError):  # it expects no reply
                os.write(connection, REPLY.pack(REPLY.size, -error, request))
            if opcode in XATTR_OPCODES:
                return


def main(pid: int, mount: str) -> None:
    connection = borrow_connection(pid)
    operations: list[Callable[[], object]] = [
        lambda: os.listxattr(mount),
        lambda: os.getxattr(mount, NAME),
        lambda: os.setxattr(mount, NAME, b""),
        lambda: os.removexattr(mount, NAME),
    ]
    with ThreadPoolExecutor(1) as pool:
        for operation in operations:
            with suspend_when_idle(pid, connection):
                answer(connection, pool.submit(operation))


if __name__ == "__main__":
    try:
        main(int(sys.argv[1]), sys.argv[2])
    except OSError as error:  # the mount is usable all the same
        print(f"Cannot turn off extended attributes, so `cp -a` may fail in {sys.argv[2]}: {error}")
