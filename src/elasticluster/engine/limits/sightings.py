"""When each instance was seen running or off.

A ledger knows only when it started a meter, and most clouds do not report when an instance stopped. Sightings
bound that time from both sides. They are kept in the history, so that read-only commands add to them, and so
that they remain when the frontend's record replaces a mirror.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Collection, Iterable
from itertools import pairwise
from typing import NamedTuple

from elasticluster.model import Instance, InstanceState

FILE = "instances.json"

BILLED = (InstanceState.PENDING, InstanceState.RUNNING)

PRECISION = 120
"""Seconds within which the time of a stop counts as known."""

LAUNCH_TIME = 300
"""Seconds by which a meter may precede the start that the cloud reports."""

_SAVE_INTERVAL = 30  # seconds; an autoscaler lists the instances more often
_MAX_SPANS = 20  # per instance
_MAX_TIME = 2**37  # within the range of `datetime`


class Span(NamedTuple):
    """A period in which an instance ran without interruption. Times are in seconds since the epoch.

    Attributes:
        start: when it started, or 0 if only its meter knows.
        seen: the latest time at which it is known to have been running.
        off: the earliest time at which it is known to have been off, or 0.
    """

    start: float
    seen: float
    off: float = 0


class Sightings:
    """The spans of a cluster's instances. Invalid `data`, which may come from a node, is ignored."""

    def __init__(self, data: bytes | None) -> None:
        self._spans: dict[str, list[Span]] = {}
        with contextlib.suppress(ValueError, TypeError, AttributeError, RecursionError):
            for key, rows in json.loads(data or b"{}").items():
                if rows and all(0 <= time < _MAX_TIME for row in rows for time in row):
                    self._spans[key] = [Span(*row) for row in rows[-_MAX_SPANS:]]
        self._saved = {key: spans[-1] for key, spans in self._spans.items()}

    def encode(self) -> bytes:
        return json.dumps(self._spans).encode()

    @property
    def changed(self) -> bool:
        """Whether there is enough news to save them again."""
        return any(
            (old := self._saved.get(key)) is None
            or (old.start, old.off) != (spans[-1].start, spans[-1].off)
            or spans[-1].seen - old.seen > _SAVE_INTERVAL
            for key, spans in self._spans.items()
        )

    def first(self, key: str) -> Span:
        return self._spans.get(key, [Span(0, 0)])[0]

    def last(self, key: str) -> Span:
        return self._spans.get(key, [Span(0, 0)])[-1]

    def list_spans(self, key: str) -> list[Span]:
        return [*self._spans.get(key, ())]

    def observe(self, key: str, instance: Instance | None, since: float, now: float) -> None:
        """Take note of an instance, or of its absence, given when its meter started."""
        spans = self._spans.setdefault(key, [])
        running = bool(instance and instance.state in BILLED)
        started, stopped = (min(instance.started_at, now), instance.stopped_at) if instance else (0, 0)
        if not spans:
            spans.append(Span(started, started))
        elif started > max(spans[-1].seen, 0 if spans[-1].off else since + LAUNCH_TIME):
            spans[-1] = spans[-1]._replace(off=min(spans[-1].off or started, started))
            spans.append(Span(started, started))
        elif 0 < spans[-1].off <= since:  # the ledger knows that it was started again
            spans.append(Span(since, since))
        elif running and spans[-1].off:  # it was started again, at any time since
            spans[-1] = spans[-1]._replace(off=now)
            spans.append(Span(now, now))
        del spans[:-_MAX_SPANS]
        if running:
            spans[-1] = spans[-1]._replace(seen=now)
        elif stopped > max(since, started, spans[-1].seen - PRECISION):  # not from an earlier stop
            spans[-1] = Span(spans[-1].start, min(stopped, now), min(stopped, now))
        elif not spans[-1].off:
            spans[-1] = spans[-1]._replace(off=now)

    def confirm_running(self, keys: Iterable[str], now: float) -> None:
        for key in keys:
            if key in self._spans and not self.last(key).off:
                self._spans[key][-1] = self.last(key)._replace(seen=now)

    def confirm_stop(self, keys: Iterable[str], time: float) -> None:
        """Take note that instances ran until `time`, unless they were seen otherwise."""
        for key in keys:
            last = self.last(key)
            if key in self._spans and last.seen - PRECISION <= time <= (last.off or time):
                self._spans[key][-1] = Span(last.start, time, time)

    def add_run(self, keys: Iterable[str], start: float, end: float) -> None:
        """Take note of instances that have been started and stopped again."""
        for key in keys:
            earlier = (span for span in self._spans.get(key, ()) if span.seen <= start)
            self._spans[key] = [*earlier, Span(start, end, end)]

    def limit(self, key: str, end: float) -> None:
        """Take note that an instance cannot have run after `end`."""
        if self.last(key).off > end:
            self._spans[key][-1] = self.last(key)._replace(off=end)

    def measure(self, key: str, since: float, end: float) -> tuple[float, float]:
        """Return the most and the fewest seconds that an instance can have run between two times."""

        def overlap(start: float, stop: float) -> float:
            return max(min(stop, end) - max(start, since), 0)

        spans = [span for span in self._spans.get(key, ()) if span.seen > since or span.off > since]
        if spans and spans[0].start <= since + LAUNCH_TIME:
            spans[0] = spans[0]._replace(start=since)
        most = overlap(since, end) - sum(overlap(a.off, b.start) for a, b in pairwise(spans) if a.off)
        fewest = sum(overlap(span.start, span.seen) for span in spans)
        return most, most if most - fewest <= PRECISION else fewest

    def merge(self, other: Sightings) -> None:
        """Add another computer's sightings, preferring whichever saw an instance running later."""
        for key, spans in other._spans.items():
            ours = self.last(key)
            if key not in self._spans or spans[-1].seen > ours.seen:
                off = spans[-1].off or (ours.off if ours.off >= spans[-1].seen else 0)
                self._spans[key] = [*spans[:-1], spans[-1]._replace(off=off)]

    def keep(self, keys: Collection[str | None]) -> None:
        self._spans = {key: spans for key, spans in self._spans.items() if key in keys}
