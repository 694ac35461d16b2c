"""Let any thread notice Ctrl-C, which Python delivers only to the main thread, without a signal handler."""

from __future__ import annotations

import contextlib
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from typing import Any


@contextlib.contextmanager
def watch_for_interrupt() -> Iterator[Callable[[], None]]:
    """Yield a function that raises KeyboardInterrupt if the program has been interrupted during the block.

    Terminals and Jupyter signal the whole process group, which ends a sentinel process, as it would end the
    child of ``subprocess.run``. A signal to this process alone shows as the main thread's exception.
    """
    if threading.current_thread() is threading.main_thread():
        yield lambda: None
        return
    earlier = _find_interrupts()

    def check() -> None:
        if sentinel.poll() == -signal.SIGINT or any(error not in earlier for error in _find_interrupts()):
            raise KeyboardInterrupt

    with subprocess.Popen(["/bin/sh", "-c", "read -r _"], stdin=subprocess.PIPE) as sentinel:
        try:
            yield check
        finally:
            sentinel.kill()


def _find_interrupts() -> list[KeyboardInterrupt]:
    """Return the interrupt that the main thread is handling, and the one that has ended it, if any."""
    handled: Any = sys._current_exceptions().get(threading.main_thread().ident or 0)  # noqa: SLF001 - documented
    if isinstance(handled, tuple):  # before Python 3.12
        handled = handled[1]
    errors = (handled, getattr(sys, "last_value", None))
    return [error for error in errors if isinstance(error, KeyboardInterrupt)]
