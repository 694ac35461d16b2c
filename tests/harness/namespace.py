"""A network namespace with only a loopback interface, which also confines the subprocesses of a test.

Creating one requires root on Linux. The kernel counts the connections that find no route.
"""

from __future__ import annotations

import contextlib
import ctypes
import fcntl
import functools
import os
import socket
import struct
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

_CLONE_NEWNET = 0x40000000
_SIOCSIFFLAGS, _IFF_UP = 0x8914, 1
_THREAD = Path("/proc/thread-self")  # a namespace applies to one thread, and to those that it starts


def _open_current() -> int:
    return os.open(_THREAD / "ns/net", os.O_RDONLY)


def _switch_to(namespace: int) -> None:
    if ctypes.CDLL(None, use_errno=True).setns(namespace, _CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "Cannot enter a network namespace")


@functools.cache  # one per process, because a fixture's server may outlive a test
def _open_namespaces() -> dict[str, int]:
    """Return the host's namespace and a new one, or nothing if none can be created."""
    if sys.platform != "linux":
        return {}
    host = _open_current()
    if ctypes.CDLL(None).unshare(_CLONE_NEWNET):
        os.close(host)
        return {}
    with socket.socket() as control:
        fcntl.ioctl(control, _SIOCSIFFLAGS, struct.pack("16sh22x", b"lo", _IFF_UP))
    namespaces = {"host": host, "isolated": _open_current()}
    _switch_to(host)
    return namespaces


@contextlib.contextmanager
def _enter(name: str) -> Iterator[None]:
    namespace, original = _open_namespaces()[name], _open_current()
    try:
        _switch_to(namespace)
        yield
    finally:
        _switch_to(original)
        os.close(original)


def can_isolate() -> bool:
    return bool(_open_namespaces())


def isolate_network() -> contextlib.AbstractContextManager[None]:
    """Move this thread, and the threads and processes that it starts, into the namespace."""
    return _enter("isolated")


def reach_registries() -> contextlib.AbstractContextManager[None]:
    """Leave the namespace, for a fixture that downloads a package on first use."""
    return _enter("host") if can_isolate() else contextlib.nullcontext()


def remember_namespace() -> Callable[[], contextlib.AbstractContextManager[None]]:
    """Return a function that enters the current namespace again."""
    is_isolated = (_THREAD / "ns/net").stat().st_ino == os.fstat(_open_namespaces()["isolated"]).st_ino
    return isolate_network if is_isolated else reach_registries


def count_blocked_connections() -> int:
    """Return how often a process in the current namespace has addressed another host."""
    names, values = (line.split() for line in (_THREAD / "net/snmp").read_text().splitlines()[:2])
    count = int(values[names.index("OutNoRoutes")])
    with contextlib.suppress(FileNotFoundError):  # IPv6 is disabled
        words = (_THREAD / "net/snmp6").read_text().split()
        count += int(words[words.index("Ip6OutNoRoutes") + 1])
    return count
