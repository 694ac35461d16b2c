"""What a cluster needs from its repository. Repositories import this package, so it cannot import them."""

from __future__ import annotations

import contextlib
import os
import threading
from collections import defaultdict
from collections.abc import Iterator
from typing import Any, Protocol

from elasticluster.engine.ports import ClusterStore
from elasticluster.state.history import Histories

_thread_locks: defaultdict[tuple[str, str], threading.RLock] = defaultdict(threading.RLock)
"""By storage location and cluster name."""
os.register_at_fork(after_in_child=_thread_locks.clear)


class Repository(Protocol):
    """The subset of :class:`elasticluster.repository.AbstractClusterRepository` that a cluster uses."""

    @property
    def store(self) -> ClusterStore: ...
    @property
    def owner(self) -> str: ...
    @property
    def place(self) -> str: ...
    @property
    def is_shared(self) -> bool: ...
    @property
    def histories(self) -> Histories: ...
    def pin_owner(self, owner: str) -> None: ...
    def storage_file(self, name: str) -> str | None: ...
    def save_or_update(self, cluster: Any) -> None: ...
    def get(self, name: str) -> Any: ...
    def get_all(self) -> list[Any]: ...
    def delete(self, cluster: Any) -> None: ...


@contextlib.contextmanager
def lock_threads(repository: Repository, name: str, *, blocking: bool = True) -> Iterator[bool]:
    """Exclude this process's other threads from a cluster, and yield whether that has succeeded."""
    lock = _thread_locks[repository.place, name]
    acquired = lock.acquire(blocking)
    try:
        yield acquired
    finally:
        if acquired:
            lock.release()
