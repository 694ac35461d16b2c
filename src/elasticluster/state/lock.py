"""Reentrant inter-process file locks, released automatically when the holder exits.

Locks are reference-counted within a process and do not exclude other threads. A command can therefore hold a
cluster's lock throughout, while each write also acquires it.

Forked children close the descriptor so that they cannot keep the lock after the parent exits. Supervised
subprocesses (:mod:`elasticluster._util.subprocesses`) do inherit it: if this process is killed, the next
command waits until they have exited too.
"""

from __future__ import annotations

import contextlib
import fcntl
import functools
import hashlib
import itertools
import json
import os
import shlex
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from contextvars import ContextVar
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

from elasticluster._util import host
from elasticluster._util.files import file_errors, make_private_directory
from elasticluster._util.subprocesses import inherit_fd, uninherit_fd
from elasticluster.exceptions import ClusterLocked, StateError

T = TypeVar("T")

LOCK_HANDOVER_TIMEOUT = 30
"""Seconds to wait for a dead lock holder's children to exit."""


@dataclass(slots=True)
class _HeldLock:
    descriptor: int
    holders: int = 0


_guard = threading.Lock()
_held: dict[Path, _HeldLock] = {}
_principal: ContextVar[Mapping[str, Any] | None] = ContextVar("principal", default=None)


@contextlib.contextmanager
def process_lock(path: Path, cluster: str, needed: Callable[[], bool]) -> Iterator[None]:
    """Lock a file. On release, the file is deleted unless `needed` returns true.

    Raises:
        ClusterLocked: another process holds the lock.
    """
    with _guard:
        held = _held.get(path) or _held.setdefault(path, _HeldLock(_acquire(path, cluster)))
        held.holders += 1
    try:
        yield
    finally:
        with _guard:
            held.holders -= 1
            if not held.holders and path in _held:  # `_held` is cleared in a forked child
                del _held[path]
                _release(path, held.descriptor, needed)


@contextlib.contextmanager
def acquire_with_retry(
    acquire: Callable[[], AbstractContextManager[T]], seconds: float, interval: float = 0.01
) -> Iterator[T]:
    """Acquire a lock, retrying for up to `seconds` while another process holds it."""
    deadline = time.monotonic() + seconds
    with contextlib.ExitStack() as stack:
        while True:
            try:
                held = stack.enter_context(acquire())
                break
            except ClusterLocked:
                if time.monotonic() >= deadline:
                    raise
                time.sleep(interval)
        yield held


@contextlib.contextmanager
def name_holder(holder: Mapping[str, Any]) -> Iterator[None]:
    """Acquire locks on behalf of a remote process, given the result of its :func:`describe_process`."""
    token = _principal.set({**holder, "remote": True})
    try:
        yield
    finally:
        _principal.reset(token)


def is_held(path: Path) -> bool:
    return path in _held


def _acquire(path: Path, cluster: str) -> int:
    """Lock a file and return its descriptor.

    The previous holder may delete the file between our open and flock calls. A lock on a deleted file
    excludes nobody, so retry until the locked file is the one at `path`.
    """
    with file_errors("lock", path):
        make_private_directory(path.parent)
        deadline = time.monotonic() + LOCK_HANDOVER_TIMEOUT
        while True:
            descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
            try:
                _lock(descriptor, deadline)
            except BlockingIOError as exc:
                holder = _read_holder(descriptor)
                os.close(descriptor)
                raise lock_error(cluster, holder) from exc
            except BaseException:
                os.close(descriptor)
                raise
            if _is_same_file(path, descriptor):
                _write_holder(descriptor)
                inherit_fd(descriptor)
                return descriptor
            os.close(descriptor)


def _lock(descriptor: int, deadline: float) -> None:
    """Acquire the lock on a file.

    If the lock is taken, wait only if its owner has died and the owner's child processes still hold it.

    Raises:
        BlockingIOError: a live process holds the lock, or the deadline has passed.
    """
    while True:
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            if time.monotonic() > deadline or not has_died(_read_holder(descriptor)):
                raise
            time.sleep(0.05)
        else:
            return


def describe_process() -> dict[str, Any]:
    """Describe this process as a lock holder.

    URLs and arguments after ``--`` are omitted because they may contain passwords.
    """
    arguments = itertools.takewhile(lambda word: word != "--", sys.argv)
    words = ("…" if "://" in word else shlex.quote(word) for word in arguments)
    return {
        "pid": os.getpid(),
        "host": os.uname().nodename,
        "kernel": _identify_kernel(),
        "command": " ".join(words),
    }


@functools.cache
def _identify_kernel() -> str:
    """Return a short ID of this boot and its process namespace, or an empty string if there is none.

    Unlike a host name, it does not change with the network, and other computers do not have it too.
    """
    identity = host.read_boot_id()
    return hashlib.sha256(identity).hexdigest()[:8] if identity else ""


def _is_local(holder: Mapping[str, Any]) -> bool:
    """Return whether a lock holder's process ID is valid here. Earlier releases stored only the host name."""
    if holder.get("remote") or not isinstance(holder.get("pid"), int):
        return False
    if holder.get("kernel") and _identify_kernel():
        return bool(holder["kernel"] == _identify_kernel())
    return holder.get("host") == os.uname().nodename


def has_died(holder: Mapping[str, Any]) -> bool:
    """Return whether a lock holder ran on this host and has exited."""
    if not _is_local(holder):
        return False
    try:
        os.kill(holder["pid"], 0)
    except ProcessLookupError:
        return True
    except (OSError, OverflowError):
        return False
    return False


def lock_error(cluster: str, holder: Mapping[str, Any] | str) -> ClusterLocked:
    """Build the error for a cluster that another process has locked."""
    label = holder if isinstance(holder, str) else _format_holder(holder)
    error = ClusterLocked(
        f"Cluster `{cluster}` is locked by {label}.",
        hint="Wait for that command to finish, then try again.",
    )
    error.holder = label
    if not isinstance(holder, str) and _is_local(holder):
        error.pid = holder["pid"]
    return error


def _release(path: Path, descriptor: int, needed: Callable[[], bool]) -> None:
    with contextlib.suppress(OSError, StateError):
        if not needed() and _is_same_file(path, descriptor):
            path.unlink()
    uninherit_fd(descriptor)
    with contextlib.suppress(OSError):
        # Unlock explicitly: a forked child may not have closed its copy of the descriptor yet.
        fcntl.flock(descriptor, fcntl.LOCK_UN)
    os.close(descriptor)


def _is_same_file(path: Path, descriptor: int) -> bool:
    try:
        return os.path.samestat(path.stat(), os.fstat(descriptor))
    except FileNotFoundError:
        return False


def _write_holder(descriptor: int) -> None:
    """Record this process in the lock file, ignoring errors so that `stop` works on a full disk."""
    with contextlib.suppress(OSError):
        os.ftruncate(descriptor, 0)
        os.pwrite(descriptor, json.dumps(_principal.get() or describe_process()).encode(), 0)


def _read_holder(descriptor: int) -> dict[str, Any]:
    """Return the holder recorded in a lock file, or an empty dictionary."""
    try:
        holder = json.loads(os.pread(descriptor, 65536, 0))
    except (OSError, ValueError):
        return {}
    return holder if isinstance(holder, dict) else {}


def _format_holder(holder: Mapping[str, Any]) -> str:
    try:
        where = "" if _is_local(holder) else f" on {holder['host']}"
        return f"process {holder['pid']}{where} ({holder['command']})"
    except KeyError:
        return "an unknown process"


def _reset_after_fork() -> None:
    """Close inherited lock descriptors in a forked child; the parent keeps its locks."""
    global _guard  # noqa: PLW0603 - another thread may have held it at the time of the fork
    _guard = threading.Lock()
    for held in _held.values():
        os.close(held.descriptor)
    _held.clear()


os.register_at_fork(after_in_child=_reset_after_fork)
