"""Keep the agent's SSH session for the next request, since starting the agent takes longer than most do."""

from __future__ import annotations

import contextlib
import os
import time
import weakref
from collections.abc import Callable, Hashable, Iterator
from contextlib import AbstractContextManager, ExitStack
from dataclasses import dataclass

from elasticluster.ssh.errors import ConnectionLostError
from elasticluster.ssh.runner import Session

_LIFETIME = 3  # seconds in which a session takes further requests; the agent waits longer than this


@dataclass(slots=True)
class Lease:
    """A session in use. It is closed afterward, unless `is_reusable` has been set."""

    session: Session
    stack: ExitStack
    expires: float
    is_new: bool = True
    is_reusable: bool = False

    def finish(self) -> None:
        """Let the idle agent exit. A connection with an abandoned command is not used again."""
        with self.stack, contextlib.suppress(BrokenPipeError, ConnectionLostError):
            self.session.stdin.close()
            self.session.wait()


class Sessions:
    """The idle sessions of one client."""

    def __init__(self) -> None:
        self._idle: dict[Hashable, Lease] = {}
        weakref.finalize(self, _close, self._idle, os.getpid())

    @contextlib.contextmanager
    def lease(self, kind: Hashable, start: Callable[[], AbstractContextManager[Session]]) -> Iterator[Lease]:
        """Yield the idle session of this `kind` if it is recent, or else a new one."""
        key = os.getpid(), kind
        lease = self._idle.pop(key, None)
        if lease and time.monotonic() >= lease.expires:
            lease.finish()
            lease = None
        if not lease:
            stack = ExitStack()
            lease = Lease(stack.enter_context(start()), stack, time.monotonic() + _LIFETIME)
        lease.is_reusable = False
        with lease.stack:
            yield lease
            if lease.is_reusable and key not in self._idle:
                self._idle[key] = Lease(lease.session, lease.stack.pop_all(), lease.expires, is_new=False)

    def close(self) -> None:
        _close(self._idle, os.getpid())


def _close(idle: dict[Hashable, Lease], owner: int) -> None:
    while idle and os.getpid() == owner:
        idle.popitem()[1].stack.close()
