"""Record a timing trace of an operation.

During a :func:`recording`, phases, node results, tasks and cloud API calls are written as JSON lines, with
times in seconds since the start. :mod:`.timeline` parses the file. Providers wrap API calls in :func:`call`,
which is a no-op outside a recording. Write errors are ignored, so tracing never fails an operation.

Task events come from other processes and arrive late, so they carry their own timestamps from the system-wide
:func:`time.monotonic` clock.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import resource
import threading
import time
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from pathlib import Path
from typing import IO

from elasticluster._util.files import open_private
from elasticluster.engine.events import (
    Event,
    Listener,
    NodeDone,
    PhaseEnded,
    PhaseStarted,
    TaskDone,
    TaskStarted,
)
from elasticluster.model import Json

VERSION = 1
"""Trace format version. Traces with any other version are ignored."""


@contextlib.contextmanager
def recording(path: str, action: str, now: Callable[[], float] = time.monotonic) -> Iterator[None]:
    """Record a trace during a ``with`` block. A nested recording joins the outer one.

    The previous trace file is replaced only when the first phase starts.
    """
    if _current_recorder.get() is not None:
        yield
        return
    recorder = _Recorder(Path(path), action, now)
    token = _current_recorder.set(recorder)
    error = ""
    try:
        yield
    except BaseException as exc:
        error = type(exc).__name__
        raise
    finally:
        _current_recorder.reset(token)
        recorder.close(error)


@contextlib.contextmanager
def call(verb: str) -> Iterator[None]:
    """Record a ``with`` block as a cloud API call, marked as failed if the block raises.

    Args:
        verb: the action, such as ``list containers``. Calls are grouped by it, so omit resource names.
    """
    recorder = _current_recorder.get()
    if recorder is None:
        yield
        return
    start, failed = recorder.now(), True
    try:
        yield
        failed = False
    finally:
        recorder.record_call(verb, start, failed=failed)


def wrap_listener(listener: Listener) -> Listener:
    """Return a listener that also writes events to the current recording, if there is one."""
    recorder = _current_recorder.get()
    if recorder is None:
        return listener

    def record_and_forward(event: Event) -> None:
        recorder.record_event(event)
        listener(event)

    return record_and_forward


class _Recorder:
    """A thread-safe trace writer.

    Lines are flushed immediately, which takes microseconds, so the trace survives a kill. A task's per-host
    results share one line to keep traces of large clusters small.
    """

    def __init__(self, path: Path, action: str, now: Callable[[], float]) -> None:
        self.now = now
        self._path = path
        self._origin = now()
        self._cpu = _cpu_seconds()
        self._lock = threading.Lock()
        self._file: IO[bytes] | None = None
        self._opened = False
        self._lines: list[str] = []
        self._steps: dict[str, tuple[int, float]] = {}
        self._hosts: dict[int, list[Json]] = {}
        self._append(version=VERSION, action=action, started=time.time())

    def record_event(self, event: Event) -> None:
        now = self.now()
        with self._lock:
            match event:
                case PhaseStarted(phase, total):
                    self._append(phase=phase, nodes=total, at=self._elapsed(now))
                    self._open()
                    self._flush()
                case PhaseEnded(phase):
                    self._append(ended=phase, at=self._elapsed(now))
                    self._flush()
                case NodeDone(phase, node, message):
                    self._append(node=node, phase=phase, at=self._elapsed(now), failed=bool(message))
                    self._flush()
                case TaskStarted():
                    self._begin_step(event, now)
                case TaskDone():
                    self._record_host_task(event, now)

    def record_call(self, verb: str, start: float, *, failed: bool) -> None:
        seconds = round(self.now() - start, 3)
        with self._lock:
            self._append(call=verb, at=self._elapsed(start), seconds=seconds, failed=failed)
            self._flush()

    def close(self, error: str) -> None:
        with self._lock:
            self._write_host_tasks()
            cpu = round(_cpu_seconds() - self._cpu, 3)
            self._append(seconds=self._elapsed(self.now()), cpu=cpu, error=error)
            self._flush()
            self._close_file()

    def _begin_step(self, event: TaskStarted, now: float) -> None:
        key = event.step or event.task
        if key in self._steps:
            return
        start = self._elapsed(event.at or now)
        self._steps[key] = number, _ = len(self._steps) + 1, start
        self._write_host_tasks()
        self._append(step=number, play=event.play, task=event.task, at=start)
        self._flush()

    def _record_host_task(self, event: TaskDone, now: float) -> None:
        step = self._steps.get(event.step or event.task)
        if step:
            number, step_start = step
            start = self._elapsed(event.began) if event.began else step_start
            entry = [event.node, start, self._elapsed(event.ended or now), event.status]
            self._hosts.setdefault(number, []).append(entry)

    def _write_host_tasks(self) -> None:
        for number, hosts in self._hosts.items():
            self._append(done=number, hosts=hosts)
        self._hosts.clear()

    def _elapsed(self, timestamp: float) -> float:
        return round(timestamp - self._origin, 3)

    def _append(self, **line: Json) -> None:
        self._lines.append(json.dumps(line))

    def _open(self) -> None:
        if not self._opened:
            self._opened = True
            with contextlib.suppress(OSError):
                self._path.unlink(missing_ok=True)
                self._file = open_private(self._path, "xb")
                fcntl.flock(self._file, fcntl.LOCK_EX)  # tells `cluster_state` that the operation is running

    def _flush(self) -> None:
        """Write the buffered lines to the trace file.

        Lines stay in the buffer until the file is opened. After a write error, they are discarded.
        """
        if not self._opened:
            return
        data = "".join(f"{line}\n" for line in self._lines).encode()
        self._lines.clear()
        try:
            if self._file:
                self._file.write(data)
                self._file.flush()
        except OSError:
            self._close_file()

    def _close_file(self) -> None:
        if self._file:
            with contextlib.suppress(OSError):
                self._file.close()
        self._file = None


_current_recorder: ContextVar[_Recorder | None] = ContextVar("trace", default=None)


def _cpu_seconds() -> float:
    usages = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)
