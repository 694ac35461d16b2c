"""Signal handling for the CLI. The Python API installs no handlers.

The first signal lets in-flight calls finish so that the resources they create are recorded. A second signal
exits immediately. That is safe too: each create request is recorded before it is sent, and child processes
exit with their parent.
"""

from __future__ import annotations

import contextlib
import os
import signal
import sys
import threading
from collections.abc import Callable
from types import FrameType
from typing import NoReturn, Self

_HANDLED_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
_EXIT_CODE_BASE = 128  # shells report 128 + the signal number
_INTERRUPT_NOTICE = "Interrupted: saving state. Press Ctrl-C again to exit immediately."
_RETRY_DELAY = 0.01  # seconds; usually enough for a destructor to finish
_SHOW_CURSOR = "\x1b[?25h"
_STDOUT, _STDERR = 1, 2

displays: list[Callable[[str], None]] = []
"""The active live displays. They would overwrite a printed notice, so the last one shows it instead."""


class Interruptions:
    """Turns signals into :class:`KeyboardInterrupt` within a ``with`` block.

    Ignored signals (e.g. under ``nohup``) stay ignored. Has no effect outside the main thread.

    Attributes:
        records: whether the first signal prints a notice that state is being saved.
    """

    def __init__(self) -> None:
        self.records = True
        self._first_signal = 0
        self._previous_handlers: dict[int, object] = {}
        self._previous_hook = sys.unraisablehook

    def __enter__(self) -> Self:
        if threading.current_thread() is threading.main_thread():
            for signum in _HANDLED_SIGNALS:
                if signal.getsignal(signum) not in (signal.SIG_IGN, None):
                    self._previous_handlers[signum] = signal.signal(signum, self._handle)
            self._previous_handlers[signal.SIGALRM] = signal.signal(signal.SIGALRM, _interrupt)
            sys.unraisablehook = self._handle_unraisable
        return self

    def __exit__(self, *_exc: object) -> None:
        if self._previous_handlers:
            signal.setitimer(signal.ITIMER_REAL, 0)
            sys.unraisablehook = self._previous_hook
        for signum, handler in self._previous_handlers.items():
            signal.signal(signum, handler)  # type: ignore[arg-type]

    @property
    def status(self) -> int:
        return _EXIT_CODE_BASE + (self._first_signal or signal.SIGINT)

    def _handle(self, signum: int, _frame: FrameType | None) -> None:
        if not self._first_signal:
            self._first_signal = signum
            if displays and signum != signal.SIGHUP:
                displays[-1](_INTERRUPT_NOTICE if self.records else "")
            else:
                _write(f"\n{_INTERRUPT_NOTICE}\n" if self.records else "\n")
            raise KeyboardInterrupt
        if signum != signal.SIGHUP:  # closing a terminal sends SIGHUP more than once
            _write(("\n" if displays else "") + (_SHOW_CURSOR if os.isatty(_STDERR) else ""))
            os._exit(_EXIT_CODE_BASE + signum)

    def _handle_unraisable(self, unraisable: sys.UnraisableHookArgs) -> None:
        """Schedule another interrupt if KeyboardInterrupt was raised inside a destructor.

        Python ignores exceptions in destructors, so the interrupt would otherwise be lost.
        """
        if unraisable.exc_type is KeyboardInterrupt:
            signal.setitimer(signal.ITIMER_REAL, _RETRY_DELAY)
        else:
            self._previous_hook(unraisable)


def _interrupt(_number: int, _frame: FrameType | None) -> NoReturn:
    raise KeyboardInterrupt


def _write(text: str) -> None:
    """Write to stderr unbuffered. If the terminal is closed, discard all further output."""
    try:
        os.write(_STDERR, text.encode())
    except OSError:
        with contextlib.suppress(OSError):
            devnull = os.open(os.devnull, os.O_WRONLY)
            os.dup2(devnull, _STDERR)
            os.dup2(devnull, _STDOUT)
