"""Base class for cloud clients: retries, error translation and idempotent creation."""

from __future__ import annotations

import logging
import random
import socket
import threading
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from traceback import walk_tb
from typing import Generic, Self, TypeVar

from elasticluster.engine.ports import Clock
from elasticluster.engine.progress import trace
from elasticluster.engine.wait import SystemClock, wait_until
from elasticluster.exceptions import CloudProviderError, CredentialsError, ElastiClusterError, ThrottledError
from elasticluster.providers.common.errors import (
    ExistsError,
    NoAnswerError,
    NotReachedError,
    is_retryable,
    iter_causes,
)

A = TypeVar("A")
R = TypeVar("R")

log = logging.getLogger("elasticluster")

_FIRST_CONTACT_TIMEOUT = 40  # seconds; fail sooner if the endpoint has never responded, as it may be wrong


class Action(str):
    """Describes an API call in error messages. Traces group calls by its `code`."""

    __slots__ = ("code",)
    code: str

    def __new__(cls, code: str, description: str) -> Self:
        action = super().__new__(cls, description)
        action.code = code
        return action

    @classmethod
    def on(cls, code: str, target: object) -> Self:
        """Return an :class:`Action` for an API call on one resource, such as ``delete volume 'data'``."""
        return cls(code, f"{code} '{target}'")


def silence_logger(name: str) -> None:
    """Hide an SDK's warnings, which duplicate or contradict our errors, except when debugging."""
    if not log.isEnabledFor(logging.DEBUG):
        logging.getLogger(name).setLevel(logging.ERROR)


def _get_code(action: str) -> str:
    return action.code if isinstance(action, Action) else action


class CloudClient(ABC, Generic[A]):
    """A thread-safe connection to a cloud.

    Subclasses provide the SDK client (:attr:`api`), the SDK's exception types (:meth:`get_sdk_errors`) and
    their conversion to provider errors (:meth:`translate`).

    Attributes:
        patience: how long to retry throttled or unanswered calls, in seconds.
    """

    sdk_modules: tuple[str, ...] = ()
    """Module name prefixes of the SDK. Built-in exceptions that escape from it become provider errors."""

    credential_modules: tuple[str, ...] = ()
    """Module name prefixes of the SDK code that loads credentials."""

    login_hint = ""

    denial_hint = ""
    """If set, replaces the hint of every :class:`CredentialsError` from the API."""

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
        """The API endpoint, used to detect the local source address for SSH firewall rules."""
        return ""

    @abstractmethod
    def get_sdk_errors(self) -> tuple[type[Exception], ...]: ...

    @abstractmethod
    def translate(self, exc: Exception, action: str, default: type[CloudProviderError]) -> CloudProviderError:
        """Convert an SDK exception to a provider error; see :meth:`use` for the arguments."""

    def connection_error(self, exc: Exception, action: str, url: str) -> CloudProviderError:
        """Build the error for a failed connection, quoting the underlying OS error."""
        error_type: type[CloudProviderError] = NoAnswerError
        reason = "the connection was lost"
        for cause in iter_causes(exc):  # SDKs nest exceptions; the innermost is the most specific
            if isinstance(cause, OSError):
                reason = cause.strerror or reason
            if isinstance(cause, TimeoutError):
                reason = "timed out"
                break
            if isinstance(cause, ConnectionRefusedError):
                error_type = NotReachedError
            elif isinstance(cause, socket.gaierror):  # retrying cannot fix a mistyped hostname
                error_type = NotReachedError if self._answered else CloudProviderError
        urls = (word.rstrip(":") for word in str(exc).split() if word.startswith(("http://", "https://")))
        return error_type(
            f"Cannot {action}: no response from {next(urls, url)}: {reason}.",
            hint="Check the endpoint URL in the cloud section and your network connection, then retry.",
        )

    @contextmanager
    def use(self, action: str, default: type[CloudProviderError] = CloudProviderError) -> Iterator[A]:
        """Yield the SDK client and translate its exceptions.

        Args:
            action: an :class:`Action`, whose description follows "Cannot" in errors. A constant such as
                ``list images`` can serve as both code and description.
            default: exception class for unrecognized errors.
        """
        with self.translate_errors(action, default), trace.call(_get_code(action)):
            yield self.api

    @contextmanager
    def translate_errors(
        self, action: str, default: type[CloudProviderError] = CloudProviderError
    ) -> Iterator[None]:
        """Convert any exception from the SDK to a provider error. Bugs in our own code propagate."""
        try:
            yield
        except ElastiClusterError:
            raise
        except self.get_sdk_errors() as exc:
            error = self.translate(exc, action, default)
            if self.denial_hint and isinstance(error, CredentialsError):
                error.hint = self.denial_hint
            raise error from exc
        except Exception as exc:
            modules = [frame.f_globals.get("__name__", "") for frame, _ in walk_tb(exc.__traceback__)]
            if not any(module.startswith(self.sdk_modules) for module in modules):
                raise
            # Parser errors can quote their input, which may be a secret.
            is_safe = isinstance(exc, (OSError, RuntimeError)) and not isinstance(exc, ValueError)
            reason = str(exc).rstrip(".") if is_safe else f"malformed data ({type(exc).__name__})"
            if any(module.startswith(self.credential_modules) for module in modules):
                raise CredentialsError(
                    f"Cannot {action}: the credentials are unusable: {reason}.", hint=self.login_hint
                ) from exc
            raise CloudProviderError(
                f"Cannot {action}: {reason}.",
                hint="Check the endpoint, proxy and certificate settings. `-vvv` shows the SDK's traceback.",
            ) from exc

    def call(
        self,
        action: str,
        work: Callable[[A], R],
        default: type[CloudProviderError] = CloudProviderError,
        *,
        repeat: bool = True,
    ) -> R:
        """Call the API as in :meth:`use`, retrying if the call is throttled or gets no response.

        Args:
            repeat: whether the call is idempotent, and so can be retried after a lost response.
        """
        seconds = self.patience if self._answered else min(self.patience, _FIRST_CONTACT_TIMEOUT)

        def attempt() -> R:
            with self.use(action, default) as api:
                result = work(api)
            self._answered = True
            return result

        def should_retry(error: CloudProviderError) -> bool:
            if not repeat and not isinstance(error, (NotReachedError, ThrottledError)):
                return False
            if is_retryable(error) and self._should_warn(_get_code(action)):
                log.warning("%s Retrying for up to %d s.", error.message, seconds)
            return is_retryable(error)

        return self.retry(attempt, should_retry, seconds)

    def retry(
        self,
        work: Callable[[], R],
        should_retry: Callable[[CloudProviderError], bool],
        seconds: float,
        first: float = 1,
        longest: float = 10,
    ) -> R:
        """Call `work` until it succeeds, raises a permanent error or times out.

        Delays double and are randomized ("Exponential backoff and jitter", AWS Architecture Blog).

        Args:
            seconds: overall timeout; a call in progress is not interrupted.
            first: upper bound of the first delay, in seconds.
            longest: upper bound of any delay, in seconds.
        """
        deadline = self.clock.now() + seconds
        while True:
            pause = first * random.uniform(0.5, 1)  # noqa: S311 - not used for security
            try:
                return work()
            except CloudProviderError as error:
                if not should_retry(error) or self.clock.now() + pause > deadline:
                    raise
            self.clock.sleep(pause)
            first = min(2 * first, longest)

    def find_or_make(self, find: Callable[[], R | None], make: Callable[[], R], *, look: bool = True) -> R:
        """Return a resource, creating it if necessary.

        The lookup is repeated if `make` reports a conflict or its response is lost.

        Args:
            find: returns the existing resource after verifying its ownership.
            look: False skips the initial lookup, for resources that are unlikely to exist.
        """
        looks = iter([look])

        def attempt() -> R:
            return (find() if next(looks, True) else None) or make()

        return self.retry(
            attempt, lambda error: isinstance(error, (ExistsError, NoAnswerError)), self.patience
        )

    def wait_until(self, done: Callable[[], bool], seconds: float, interval: float = 2) -> bool:
        return wait_until(done, timeout=seconds, interval=interval, clock=self.clock)

    def _should_warn(self, action: str) -> bool:
        """Return whether to log a retry warning for an action.

        Warnings are rate-limited, because many threads may be retrying the same action.
        """
        now = self.clock.now()
        with self._lock:
            warned = self._warned.get(action)
            if warned is not None and now - warned < 2 * self.patience:
                return False
            self._warned[action] = now
            return True
