"""The thread pool used for all concurrent work."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextvars import copy_context
from typing import TypeVar

T = TypeVar("T")
R = TypeVar("R")


def default_workers() -> int:
    """Return the default number of parallel calls: four for each processor."""
    return 4 * (os.cpu_count() or 1)


def run_all(
    work: Callable[[T], R], items: Iterable[T], workers: int, on_interrupt: Callable[[], None] | None = None
) -> list[R]:
    """Call `work` on every item, `workers` at a time, and return the results in the items' order.

    Even a single call runs in a worker thread. Ctrl-C interrupts only the main thread, so in-flight calls
    finish and record their results, while queued calls are cancelled. Workers inherit the caller's context
    variables.

    Args:
        on_interrupt: called before waiting for the in-flight calls, to make them end early.

    Raises:
        Exception: the first exception in item order, once all calls have finished.
    """
    todo = list(items)
    if not todo:
        return []
    with ThreadPoolExecutor(max(1, min(workers, len(todo)))) as pool:
        try:
            futures = [pool.submit(copy_context().run, work, item) for item in todo]
            wait(futures)
        except BaseException:
            pool.shutdown(wait=False, cancel_futures=True)
            if on_interrupt:
                on_interrupt()
            raise
        return [future.result() for future in futures]


def run_in_background(work: Callable[[], R]) -> Future[R]:
    """Start `work` in a thread that inherits the caller's context variables."""
    pool = ThreadPoolExecutor(1)
    future = pool.submit(copy_context().run, work)
    pool.shutdown(wait=False)
    return future
