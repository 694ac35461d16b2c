"""Tolerate transient cloud errors while polling."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from elasticluster.engine.operation import Operation
from elasticluster.exceptions import CloudProviderError, CredentialsError

T = TypeVar("T")

RETRY_TIMEOUT = 60
"""Seconds of consecutive failures after which a cloud error is raised."""


class RetryPolicy:
    def __init__(self, operation: Operation) -> None:
        self._operation = operation
        self._failing_since: float | None = None

    def call(self, query: Callable[[], T]) -> T | None:
        """Call `query` and return its result, or None if it failed and should be retried.

        Raises:
            CloudProviderError: :data:`RETRY_TIMEOUT` has expired, or the credentials are invalid.
        """
        now = self._operation.context.clock.now()
        try:
            result = query()
        except CredentialsError:
            raise
        except CloudProviderError as error:
            if self._failing_since is None:
                self._failing_since = now
                self._operation.warn(f"{error.message} Retrying for up to {RETRY_TIMEOUT} s.")
            if now - self._failing_since >= RETRY_TIMEOUT:
                raise
            return None
        self._failing_since = None
        return result
