"""The :class:`concurrent.futures.Executor` whose calls run on a cluster.

One thread owns all its state. The other threads send it functions to call.
"""

from __future__ import annotations

import asyncio
import atexit
import contextlib
import functools
import itertools
import math
import pickle
import queue
import re
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import CancelledError, Executor, Future
from typing import TYPE_CHECKING, Any, Literal, ParamSpec, Protocol, TypeVar

from elasticluster._node.executor.scheduler import KEY_PREFIX
from elasticluster._node.executor.worker import OUTPUT_TOPIC
from elasticluster.cluster._executor.batches import MAX_BYTES, MAX_CALLS, Batch, Batches
from elasticluster.cluster._executor.connection import Connection, Status
from elasticluster.cluster._executor.display import Display
from elasticluster.engine.events import Warned
from elasticluster.exceptions import ClusterError, UsageError

if TYPE_CHECKING:
    from distributed import Client

    from elasticluster.cluster._executor.client import ExecutorClient

P = ParamSpec("P")
T = TypeVar("T")

_MAX_SENT_BYTES = 2**28  # of one map's arguments, which the scheduler holds in memory
_TICK = 0.2  # seconds


class RemoteTraceback(Exception):  # noqa: N818 - it is only ever the cause of another
    """The traceback of an exception on a worker, as text."""


class Watch(Protocol):
    """What the executor needs to know about its cluster."""

    def observe(self, status: Status) -> str:
        """Report why calls are waiting. Return an error message if waiting is pointless."""

    def explain_loss(self, error: str) -> ClusterError: ...
    def explain_import(self, module: str) -> str: ...
    def close(self) -> None: ...


class _Work:
    """The calls of one `submit` or `map`.

    Attributes:
        running: the Dask future of each batch that has been sent, by its first call.
    """

    def __init__(
        self, function: Callable[..., Any], arguments: list[tuple[Any, ...]], max_calls: int
    ) -> None:
        from elasticluster.cluster._executor.pickling import dump_function

        name = getattr(getattr(function, "func", function), "__name__", "function")
        self.name = KEY_PREFIX + re.sub(r"[^A-Za-z_]", "", name)  # Dask estimates durations by name
        self.function: Any = dump_function(function)
        self.batches = Batches(arguments, max_calls)
        self.futures: list[Future[Any] | None] = [Future() for _ in arguments]
        self.running: dict[int, Any] = {}
        self.sent_bytes, self.left = 0, len(arguments)


class ClusterExecutor(Executor):
    """An executor whose calls run on a cluster. :meth:`Cluster.executor` creates it.

    If the connection is lost or no worker can start, all unfinished and later calls raise ``ClusterError``.
    """

    def __init__(
        self, client: ExecutorClient, connection: Connection, watch: Watch, display: Display
    ) -> None:
        self._client, self._connection, self._watch, self._display = client, connection, watch, display
        self._inbox: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()
        self._lock = threading.Lock()  # orders submissions and the end
        self._works: set[_Work] = set()
        self._numbers = itertools.count()
        self._done = self._total = 0
        self._is_shut_down = self._is_draining = False
        self._error: ClusterError | None = None
        client.subscribe_topic(OUTPUT_TOPIC, lambda event: display.write(*event[1]))
        connection.on_change = lambda: self._inbox.put(lambda: None)
        self._thread = threading.Thread(target=self._serve, name="elasticluster-executor", daemon=True)
        self._thread.start()
        atexit.register(self._abort)

    @property
    def client(self) -> Client:
        """The Dask client, for arrays, data frames and joblib. It closes with the executor."""
        self._display.follow_caller()
        with contextlib.suppress(ImportError):  # joblib is optional
            from elasticluster.cluster._executor.joblib_backend import register

            register()
        return self._client

    def submit(self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        """Schedule ``fn(*args, **kwargs)``, and return its future."""
        work = _Work(functools.partial(fn, *args, **kwargs), [()], 1)
        future: Any = work.futures[0]
        future.add_done_callback(lambda done: self._post(self._cancel, work) if done.cancelled() else None)
        self._add(work)
        return future  # type: ignore[no-any-return]

    def map(
        self,
        fn: Callable[..., T],
        *iterables: Iterable[Any],
        timeout: float | None = None,
        chunksize: int = MAX_CALLS,
    ) -> Iterator[T]:
        """Call `fn` with the items of the iterables, and return an iterator over the results, in order.

        Args:
            timeout: the seconds from now after which the iterator raises ``TimeoutError`` instead of waiting.
            chunksize: the most calls that are sent together. Slow calls are sent singly in any case.
        """
        if type(chunksize) is not int or chunksize < 1:
            raise UsageError(f"Invalid `chunksize` {chunksize!r}; expected a positive integer.")
        deadline = math.inf if timeout is None else time.monotonic() + timeout
        work = _Work(fn, [*zip(*iterables, strict=False)], chunksize)
        futures: list[Any] = work.futures[::-1]
        self._add(work)

        def iterate() -> Iterator[T]:
            try:
                while futures:
                    yield futures.pop().result(None if timeout is None else deadline - time.monotonic())
            finally:
                self._post(self._cancel, work)

        return iterate()

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:  # noqa: FBT001, FBT002 - inherited
        """Accept no more calls, and end the workers' jobs once the unfinished calls are done.

        Args:
            wait: return only when the jobs are gone. ``KeyboardInterrupt`` then cancels the calls.
            cancel_futures: cancel the unfinished calls, including those that are running.
        """
        with self._lock:
            self._is_shut_down = True
            self._post(self._drain, cancel_futures)
        if wait and threading.current_thread() is not self._thread:
            try:
                self._thread.join()
            except KeyboardInterrupt:
                self._abort()
                raise

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> Literal[False]:
        self.shutdown(cancel_futures=isinstance(error, KeyboardInterrupt))
        return False

    def _abort(self) -> None:
        self.shutdown(wait=False, cancel_futures=True)
        self._thread.join()

    def _post(self, method: Callable[..., object], *args: object) -> None:
        self._inbox.put(functools.partial(method, *args))

    def _add(self, work: _Work) -> None:
        self._display.follow_caller()
        with self._lock:
            if self._error:
                raise ClusterError(self._error.message, hint=self._error.hint)
            if self._is_shut_down:
                raise RuntimeError("cannot schedule new futures after shutdown")
            self._post(self._begin, work)

    # The executor's own thread

    def _serve(self) -> None:
        error = None
        try:
            while self._works or not self._is_draining:
                with contextlib.suppress(queue.Empty):
                    self._inbox.get(timeout=_TICK)()
                self._check()
        except ClusterError as failure:
            error = failure
        except Exception as failure:  # noqa: BLE001 - nobody may be left waiting
            error = ClusterError(f"The executor has failed: {failure!r}")
            error.__cause__ = failure
        self._display.clear()
        if error:
            self._fail(error)
        with contextlib.closing(self._watch), contextlib.closing(self._connection):
            self._client.abandon(error)
        atexit.unregister(self._abort)

    def _check(self) -> None:
        connection = self._connection
        if connection.error:
            raise self._watch.explain_loss(connection.error)
        if self._client.status == "closed":
            raise ClusterError("The executor's Dask client was closed.", hint="Create a new executor.")
        if failure := self._watch.observe(connection.status):
            raise ClusterError(failure)
        if not self._works:
            self._done = self._total = 0
        self._display.show(self._done, self._total, connection.status.workers)

    def _fail(self, error: ClusterError) -> None:
        with self._lock:
            self._error = error
        while not self._inbox.empty():  # this includes results that have arrived
            with contextlib.suppress(Exception):
                self._inbox.get()()
        if self._works:  # the program may never look at the results
            count = sum(work.left for work in self._works)
            cause = error.message.partition("\n")[0]
            self._display.tell(Warned(f"{count:,} of the executor's calls did not finish. {cause}"))
        for work in self._works:
            for index in range(len(work.futures)):
                self._resolve(work, index, error=error)

    def _drain(self, cancel: bool) -> None:  # noqa: FBT001
        self._is_draining = True
        for work in [*self._works] if cancel else ():
            self._cancel(work)

    def _begin(self, work: _Work) -> None:
        self._works.add(work)
        self._total += work.left
        if len(work.function) > MAX_BYTES and work.left > 1:  # send it once, instead of with each batch
            work.function = self._submit(work, bytes, work.function)
        self._send(work)

    def _cancel(self, work: _Work) -> None:
        if work in self._works:
            self._works.remove(work)
            self._total -= work.left
            self._display.clear()
            for task in work.running.values():
                task.release()
            for future in filter(None, work.futures):
                future.cancel()
                future.set_running_or_notify_cancel()  # wakes `wait` and `as_completed`
            work.function = None

    def _submit(self, work: _Work, function: Callable[..., Any], *args: object) -> Any:
        return self._client.submit(function, *args, key=f"{work.name}-{next(self._numbers)}")

    def _send(self, work: _Work) -> None:
        """Keep enough batches in the scheduler for all the workers that there may be."""
        from elasticluster.cluster._executor.client import RunBatch

        status = self._connection.status
        window = 2 * status.capacity + 4
        while work.batches and len(work.running) < window and not self._error:
            if work.sent_bytes > _MAX_SENT_BYTES and len(work.running) > status.workers:
                break
            batch = work.batches.take(window)
            if isinstance(batch.arguments, Exception):
                self._resolve(work, batch.start, error=batch.arguments)
                continue
            work.sent_bytes += len(batch.arguments)
            task = work.running[batch.start] = self._submit(work, RunBatch(), work.function, batch.arguments)
            asyncio.run_coroutine_threadsafe(self._fetch(work, batch, task), self._client.loop.asyncio_loop)
        if not work.left:
            self._works.discard(work)
            work.function = None

    async def _fetch(self, work: _Work, batch: Batch, task: Any) -> None:
        """Runs in Dask's thread, where results that are ready together share one request."""
        try:
            reply = await self._client.gather(task, asynchronous=True)
        except OSError:
            self._connection.note_broken_tunnel()
        except (Exception, asyncio.CancelledError) as error:  # noqa: BLE001 - it belongs to the calls
            self._post(self._finish, work, batch, error)
        else:
            self._post(self._finish, work, batch, reply)

    def _finish(self, work: _Work, batch: Batch, reply: Any) -> None:
        if work not in self._works:
            return
        work.running.pop(batch.start).release()
        work.sent_bytes -= len(batch.arguments) if isinstance(batch.arguments, bytes) else 0
        if isinstance(reply, BaseException):
            error = self._explain(reply, batch)
            for index in range(batch.start, batch.stop):
                self._resolve(work, index, error=error)
        else:
            outcomes, seconds = reply
            work.batches.finish(batch, len(outcomes), seconds)
            for index, (data, trace) in enumerate(outcomes, batch.start):
                self._resolve(work, index, *self._unpickle(data, trace))
        self._send(work)

    def _explain(self, error: BaseException, batch: Batch) -> BaseException:
        from distributed import KilledWorker

        if isinstance(error, KilledWorker):
            several = f"the calls with the indices {batch.start} to {batch.stop - 1}"
            return self._client.explain_deaths("this call" if batch.stop - batch.start == 1 else several)
        return (
            ClusterError(str(error)) if isinstance(error, CancelledError | asyncio.CancelledError) else error
        )

    def _unpickle(self, data: bytes, trace: str) -> tuple[Any, BaseException | None]:
        try:
            value = pickle.loads(data)  # noqa: S301 - an executor trusts its cluster
        except Exception as error:  # noqa: BLE001 - it belongs to the call
            if not trace:
                return None, error
            value = RuntimeError(
                f"The call raised an exception that cannot be pickled: {trace.splitlines()[-1]}"
            )
        if not trace:
            return value, None
        value.__cause__ = RemoteTraceback(f"\n{trace.rstrip()}")
        if isinstance(value, ImportError) and (note := self._watch.explain_import(value.name or "")):
            value.add_note(note)
        return None, value.with_traceback(None)

    def _resolve(
        self, work: _Work, index: int, value: Any = None, error: BaseException | None = None
    ) -> None:
        future, work.futures[index] = work.futures[index], None  # the caller decides how long it lives
        if future:
            work.left -= 1
            self._done += 1
            if self._done == self._total:  # finish the bar before the caller prints
                if not self._error:
                    self._display.show(self._done, self._total, self._connection.status.workers)
                self._done = self._total = 0
            if not future.set_running_or_notify_cancel():
                return
            if error is None:
                future.set_result(value)
            else:
                future.set_exception(error)
