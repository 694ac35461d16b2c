"""joblib's Dask backend, adapted to workers that can be lost. Importing this module imports joblib.

The original waits forever after any failure other than an exception in the call.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from concurrent.futures import CancelledError, Future
from typing import Any
from uuid import uuid4

from distributed import KilledWorker
from joblib import register_parallel_backend
from joblib._dask import DaskDistributedBackend
from joblib._utils import _TracebackCapturingWrapper

from elasticluster._node.executor.scheduler import MAX_LOSSES
from elasticluster.cluster._executor.client import ExecutorClient


class _Backend(DaskDistributedBackend):  # type: ignore[misc]
    client: ExecutorClient
    call_data_futures: Any  # the large arguments on the workers
    data_futures: dict[int, Any]  # those that the program named in `scatter`

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self._unfinished: set[Future[Any]] = set()

    def submit(self, func: Any, callback: Callable[[object], None]) -> Future[Any]:
        """Run a batch of calls. `callback` gets their results, or an exception."""

        def report(future: Future[Any]) -> None:
            self._unfinished.discard(future)
            error = CancelledError() if future.cancelled() else future.exception()
            callback((self.client.failure or error) if error else future.result())

        if self.client.failure or self.client.status == "closed":
            future: Future[Any] = Future()  # joblib would not notice an exception that is raised here
            future.set_exception(RuntimeError("cannot schedule new futures after shutdown"))
        else:
            future = asyncio.run_coroutine_threadsafe(self._run(func), self.client.loop.asyncio_loop)
        self._unfinished.add(future)
        future.add_done_callback(report)
        return future

    def abort_everything(self, **_options: object) -> None:
        for future in [*self._unfinished]:
            future.cancel()

    async def _run(self, calls: Any) -> Any:
        for _ in range(MAX_LOSSES):
            scattered = self.call_data_futures
            batch, tasks = await _shield(self._to_func_args(calls))
            options = {"key": f"{batch!r}-{uuid4().hex}", **self.submit_kwargs}
            try:
                return await self._fetch(
                    self.client.submit(_TracebackCapturingWrapper(batch), tasks=tasks, **options)
                )
            except CancelledError:  # a large argument was on a lost worker
                if scattered is self.call_data_futures:  # no other batch has begun to send them again
                    self.call_data_futures, self.data_futures = type(scattered)(), {}
            except KilledWorker:
                break
        raise self.client.explain_deaths("one of joblib's calls or held its data")

    async def _fetch(self, task: Any) -> Any:
        try:
            return await _shield(self.client.gather(task, asynchronous=True))
        finally:
            task.release()


def _shield(request: Awaitable[Any]) -> Awaitable[Any]:
    """Dask shares one request among several futures, so cancelling it would break the client."""
    running = asyncio.ensure_future(request)
    running.add_done_callback(lambda done: done.cancelled() or done.exception())  # or asyncio logs it
    return asyncio.shield(running)


def register() -> None:
    """Make ``parallel_config("dask", client=...)`` use this backend if the client is an executor's."""

    def create(**options: Any) -> Any:
        is_ours = isinstance(options.get("client"), ExecutorClient)
        return (_Backend if is_ours else DaskDistributedBackend)(**options)

    register_parallel_backend("dask", create)
