"""Measure the progress of a file transfer."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import IO, Self, cast

from elasticluster.engine.events import Listener, Transferred
from elasticluster.naming import format_bytes

_INTERVAL = 1.0  # seconds between events


class Meter:
    """A context manager that counts bytes and emits :class:`Transferred` events."""

    def __init__(self, total: int, listener: Listener, now: Callable[[], float] = time.monotonic) -> None:
        self._total, self._listener, self._now = total, listener, now
        self._started = self._emitted = now()
        self._done = self._events = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error: object, *_details: object) -> None:
        if self._events and error is not KeyboardInterrupt:
            self._done = self._done if error else self._total
            self._emit(ended=True)

    def watch(self, stream: IO[bytes]) -> IO[bytes]:
        """Return a stream that counts the bytes read from or written to `stream`."""
        return cast("IO[bytes]", _CountingStream(stream, self.advance))

    def advance(self, count: int) -> None:
        self.update(self._done + count)

    def update(self, done: int) -> None:
        if not self._done:  # connecting is not part of the transfer
            self._started = self._emitted = self._now()
        self._done = min(done, self._total)
        if self._done and self._now() - self._emitted >= _INTERVAL:
            self._emit(ended=False)

    def _emit(self, *, ended: bool) -> None:
        self._emitted = self._now()
        self._events += 1
        seconds = self._emitted - self._started
        self._listener(Transferred(self._done, self._total, seconds, self._events, ended))


class _CountingStream:
    def __init__(self, stream: IO[bytes], advance: Callable[[int], None]) -> None:
        self._stream, self._advance = stream, advance

    def read(self, size: int) -> bytes:
        data = self._stream.read(size)
        self._advance(len(data))
        return data

    def write(self, data: bytes) -> None:
        self._stream.write(data)
        self._advance(len(data))


def format_files(count: int, size: int) -> str:
    return f"{count:,} file{'' if count == 1 else 's'} ({format_bytes(size)})"
