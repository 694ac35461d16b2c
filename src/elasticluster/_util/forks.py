"""Support for programs that fork, as process pools do."""

from __future__ import annotations

import os
import threading


class ThreadLock:
    """A reentrant lock for module-level state, which must not be held while forking.

    A forked child gets a new one, because a thread that does not exist there may have held the parent's.
    """

    def __init__(self) -> None:
        self._reset()
        os.register_at_fork(after_in_child=self._reset)

    def _reset(self) -> None:
        self._lock = threading.RLock()

    def __enter__(self) -> None:
        self._lock.acquire()

    def __exit__(self, *_details: object) -> None:
        self._lock.release()
