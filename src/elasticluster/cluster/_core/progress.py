"""The progress display of the Python API."""

from __future__ import annotations

import contextlib
import logging
import shutil
import sys
from typing import TextIO

from elasticluster.engine.events import (
    Event,
    NodeDone,
    Notice,
    PhaseEnded,
    PhaseStarted,
    TaskStarted,
    Transferred,
    Warned,
    message,
    title,
)
from elasticluster.naming import format_bytes, printable

log = logging.getLogger("elasticluster")


def is_interactive() -> bool:
    """Return whether a person is likely to be watching: on a terminal, or in a notebook."""
    return _in_notebook() or (bool(sys.stderr) and sys.stderr.isatty())


def log_event(event: Event) -> None:
    """The listener that is used when no progress is shown, so that warnings are not lost."""
    if isinstance(event, Notice | Warned):
        log.log(logging.WARNING if isinstance(event, Warned) else logging.INFO, "%s", event.text)


def _in_notebook() -> bool:
    ipython = sys.modules.get("IPython")
    return ipython is not None and hasattr(ipython.get_ipython(), "kernel")


def _get_stream() -> TextIO:
    return sys.stdout if _in_notebook() else sys.stderr  # notebooks show standard error in red


class Progress:
    """A listener that writes one line per phase.

    On a terminal and in a notebook, the line is updated in place with carriage returns, which both support.
    """

    def __init__(self) -> None:
        self._title = ""
        self._total = self._done = 0
        self._unfinished = ""  # the text after the last newline

    def __call__(self, event: Event) -> None:
        match event:
            case PhaseStarted(_, total) if total:
                self._title, self._total, self._done = title(event), total, 0
                self._show(f"{self._title} …", final=not is_interactive())
            case NodeDone(message=""):
                self._done += 1
                self._update(f"{self._done}/{self._total}")
            case TaskStarted(role=role, progress=progress) if progress:
                self._update(f"{progress:.0%} {printable(role)}")
            case PhaseEnded(_, seconds):
                self._update(f"{seconds:.0f} s", final=True)
                self._title = ""
            case Transferred(done, total, ended=ended) if ended or is_interactive():
                self._show(f"  {done * 100 // total}% of {format_bytes(total)}", final=ended)
            case Notice() | Warned() | NodeDone():
                self._show("\n".join(map(printable, message(event).splitlines())))

    def write(self, text: str) -> None:
        """Write text as it is, such as a job's output."""
        with contextlib.suppress(OSError, ValueError, AttributeError):  # a closed stream must not abort work
            stream = _get_stream()
            encoding = stream.encoding or "utf-8"
            stream.write(text.encode(encoding, "replace").decode(encoding))
            stream.flush()

    def _update(self, detail: str, *, final: bool = False) -> None:
        if self._title and is_interactive():
            self._show(f"{self._title} … {detail}".rstrip(), final=final)

    def _show(self, line: str, *, final: bool = True) -> None:
        """Replace the unfinished line, if any. Unless the new line is `final`, the next one replaces it."""
        if not final:
            line = line[: shutil.get_terminal_size().columns - 1]  # a wrapped line cannot be replaced
            if line == self._unfinished:
                return
        start = "\r" if self._unfinished else ""
        self.write(start + line.ljust(len(self._unfinished)) + ("\n" if final else ""))
        self._unfinished = "" if final else line
