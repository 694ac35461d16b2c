"""Dask's client, adapted to workers that start on demand. Importing this module imports Dask."""

from __future__ import annotations

import asyncio
import contextlib
from pkgutil import resolve_name
from typing import Any

from distributed import Client, Security

from elasticluster._node.executor.scheduler import MAX_LOSSES
from elasticluster._node.executor.supervisor import SILENCE_SECONDS
from elasticluster._node.executor.worker import MODULE, isolate_tls_errors
from elasticluster.cluster._executor.connection import Connection
from elasticluster.exceptions import ClusterError, UsageError

_CONNECT_SECONDS = 30
_CLOSE_SECONDS = 5


class RunBatch:
    """Becomes ``run_batch`` when it is unpickled on the cluster, where ElastiCluster is not installed."""

    def __call__(self, *_args: object) -> None:
        """Dask submits only what is callable."""

    def __reduce__(self) -> tuple[Any, ...]:
        return resolve_name, (f"{MODULE}:run_batch",)


class ExecutorClient(Client):  # type: ignore[misc]
    """It is not the default client, so that a library's local use of Dask stays local.

    Attributes:
        failure: the error with which the client was abandoned.
    """

    def __init__(self, address: str, connection: Connection, key: str, certificate: str) -> None:
        isolate_tls_errors()
        self._connection = connection
        self.failure: ClusterError | None = None
        security = Security(tls_ca_file=certificate, tls_client_cert=certificate, tls_client_key=key)
        super().__init__(
            address,
            security=security,
            timeout=_CONNECT_SECONDS,
            set_as_default=False,
            direct_to_workers=False,
        )
        self.rpc.timeout = SILENCE_SECONDS  # the scheduler accepts no connection while it imports a module

    def ncores(self, workers: object = None, **options: Any) -> dict[str, int]:
        """Return the threads that there may be. With fewer than two, joblib would run everything locally."""
        return {"capacity": max(2, self._connection.status.capacity)}

    def wait_for_workers(self, n_workers: int, timeout: float | None = None) -> None:
        """Start workers, and wait for them."""
        if n_workers > (capacity := self._connection.status.capacity):
            raise UsageError(f"Cannot wait for {n_workers} workers; this executor has room for {capacity}.")
        self.sync(self.scheduler.start_workers, count=n_workers, callback_timeout=timeout)

    def sync(self, *args: Any, **options: Any) -> Any:
        """Raise the reason why the client was abandoned, instead of an error about its closed connection."""
        try:
            return super().sync(*args, **options)
        except (OSError, RuntimeError):
            if self.failure:
                raise self.failure from None
            raise

    def explain_deaths(self, calls: str) -> ClusterError:
        """Return the error for calls that have lost too many workers."""
        loss = "\n".join(self._connection.status.last_loss)
        return ClusterError(
            f"{MAX_LOSSES} workers died while they ran {calls}. {loss}".rstrip(),
            hint="Check whether it crashes, or exceeds `memory` or a time limit.",
        )

    def abandon(self, error: ClusterError | None) -> None:
        """Close the client. Whoever is waiting for one of its futures gets `error`."""
        self.failure = error

        async def fail() -> None:
            for state in [*self.futures.values()]:
                state.set_error(error, None)
            await asyncio.sleep(0.1)  # closing would cancel them before they have woken up

        with contextlib.suppress(OSError, RuntimeError, ClusterError):
            if error and self.status != "closed":
                self.sync(fail, callback_timeout=_CLOSE_SECONDS)
            self.close(timeout=_CLOSE_SECONDS)

    async def _update_scheduler_info(self, *args: Any, **options: Any) -> None:
        """Dask calls this periodically, and would log a traceback once the tunnel has closed."""
        with contextlib.suppress(OSError, ValueError, RuntimeError):
            await super()._update_scheduler_info(*args, **options)

    async def _reconnect(self) -> None:
        """Leave the futures to :meth:`abandon`, which has the reason. Dask would cancel them."""
        self._connection.note_broken_tunnel()
        self.status = "running"
        self.scheduler_comm.abort()
        raise asyncio.CancelledError  # ends the task that reads from the scheduler
