"""The connection to a cloud: calls are repeated where that helps, and things are made once."""

from __future__ import annotations

import logging
import random
import socket
import threading
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Generic, Self, TypeVar

from elasticluster.engine import trace
from elasticluster.engine.ports import Clock
from elasticluster.engine.wait import SystemClock, wait_until
from elasticluster.exceptions import CloudProviderError, ThrottledError
from elasticluster.providers.common.errors import (
    ExistsError,
    NoAnswerError,
    NotReachedError,
    causes,
    may_pass,
)

A = TypeVar("A")
R = TypeVar("R")

log = logging.getLogger("elasticluster")

_FIRST_PATIENCE = 40  # seconds, while the service has never answered: its address may simply be wrong


class Action(str):
    """The description of an API call for error messages, with the code under which traces count it."""

    __slots__ = ("code",)
    code: str

    def __new__(cls, code: str, description: str) -> Self:
        action = super().__new__(cls, description)
        action.code = code
        return action


def _get_code(doing: str) -> str:
    return doing.code if isinstance(doing, Action) else doing


class CloudClient(ABC, Generic[A]):
    """A connection to a cloud, shared by all threads.

    A subclass has :attr:`api`, the client of the cloud's library; :meth:`raised`, the errors of that library;
    and :meth:`translate`, which turns them into ours.

    Attributes:
        patience: seconds for which a call is repeated that is throttled or not answered.
    """

    def __init__(self, patience: float = 75, clock: Clock | None = None) -> None:
        self.patience = patience
        self.clock = clock or SystemClock()
        self._lock = threading.Lock()
        self._answered = False
        self._warned: dict[str, float] = {}

    @property
    @abstractmethod
    def api(self) -> A: ...

    @property
    def url(self) -> str:
        """Address of the service: security groups let in the address that this computer has towards it."""
        return ""

    @abstractmethod
    def raised(self) -> tuple[type[Exception], ...]: ...

    @abstractmethod
    def translate(self, exc: Exception, doing: str, default: type[CloudProviderError]) -> CloudProviderError:
        """Return our error for one of the library's; the other arguments are those of :meth:`call`."""

    def connection_error(self, exc: Exception, doing: str, url: str) -> CloudProviderError:
        """Return the error for a lost connection, in the words of the operating system behind it."""
        kind: type[CloudProviderError] = NoAnswerError
        reason = "the connection was lost"
        for one in causes(exc):  # libraries wrap it many times: the deepest tells
            if isinstance(one, OSError):
                reason = one.strerror or reason
            if isinstance(one, TimeoutError):
                reason = "no answer in time"
                break
            if isinstance(one, ConnectionRefusedError):
                kind = NotReachedError
            elif isinstance(one, socket.gaierror):  # waiting mends no typing error in the name of a host
                kind = NotReachedError if self._answered else CloudProviderError
        words = (word.rstrip(":") for word in str(exc).split() if word.startswith(("http://", "https://")))
        return kind(
            f"Cannot {doing}: the cloud does not answer at {next(words, url)}: {reason}.",
            hint="Look whether its address in the section of the cloud is right and this computer is "
            "connected, then run the same command again.",
        )

    @contextmanager
    def use(self, doing: str, default: type[CloudProviderError] = CloudProviderError) -> Iterator[A]:
        """Lend the library's client for a ``with`` block, and turn its errors into ours.

        Args:
            doing: an :class:`Action`, whose description follows "Cannot" in errors. A constant such as
                ``list images`` can serve as both code and description.
            default: class of an error that says nothing more precise.
        """
        try:
            with trace.call(_get_code(doing)):
                yield self.api
        except CloudProviderError:
            raise
        except self.raised() as exc:
            raise self.translate(exc, doing, default) from exc

    def call(
        self,
        doing: str,
        work: Callable[[A], R],
        default: type[CloudProviderError] = CloudProviderError,
        *,
        repeat: bool = True,
    ) -> R:
        """Call the cloud as in :meth:`use`, again while it throttles or does not answer.

        Args:
            repeat: whether it is safe to repeat where nobody knows whether it was done.
        """
        seconds = self.patience if self._answered else min(self.patience, _FIRST_PATIENCE)

        def attempt() -> R:
            with self.use(doing, default) as api:
                answer = work(api)
            self._answered = True
            return answer

        def passes(error: CloudProviderError) -> bool:
            if not repeat and not isinstance(error, (NotReachedError, ThrottledError)):
                return False
            if may_pass(error) and self._is_news(_get_code(doing)):
                log.warning("%s Trying again for %d s.", error.message, seconds)
            return may_pass(error)

        return self.retry(attempt, passes, seconds)

    def retry(
        self,
        work: Callable[[], R],
        passes: Callable[[CloudProviderError], bool],
        seconds: float,
        first: float = 1,
        longest: float = 10,
    ) -> R:
        """Call `work` until it does not raise, or raises what does not pass, or the time is over.

        The pauses double, and each is shortened by chance, so that many callers do not come back at once
        ("Exponential backoff and jitter", AWS Architecture Blog).

        Args:
            seconds: in all; a call that has begun by then is waited for.
            first: the first pause at most, in seconds.
            longest: any pause at most, in seconds.
        """
        deadline = self.clock.now() + seconds
        while True:
            pause = first * random.uniform(0.5, 1)  # noqa: S311 - no secret
            try:
                return work()
            except CloudProviderError as error:
                if not passes(error) or self.clock.now() + pause > deadline:
                    raise
            self.clock.sleep(pause)
            first = min(2 * first, longest)

    def find_or_make(self, find: Callable[[], R | None], make: Callable[[], R], *, look: bool = True) -> R:
        """Return a thing that there is to be once.

        It is looked for again where `make` finds out that it exists, or where its reply was lost.

        Args:
            find: returns the thing, and makes sure that it is ours.
            look: whether to look before the first attempt; else the thing is most likely not there.
        """
        looks = iter([look])

        def attempt() -> R:
            return (find() if next(looks, True) else None) or make()

        return self.retry(
            attempt, lambda error: isinstance(error, (ExistsError, NoAnswerError)), self.patience
        )

    def wait_until(self, done: Callable[[], bool], seconds: float, interval: float = 2) -> bool:
        return wait_until(done, timeout=seconds, interval=interval, clock=self.clock)

    def _is_news(self, doing: str) -> bool:
        """Return whether there was no warning of this yet: many threads may do the same."""
        now = self.clock.now()
        with self._lock:
            warned = self._warned.get(doing)
            if warned is not None and now - warned < 2 * self.patience:
                return False
            self._warned[doing] = now
            return True
