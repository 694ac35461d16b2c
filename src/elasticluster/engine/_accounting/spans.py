"""When each instance ran. The history keeps this log, so read-only commands can add to it."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Collection
from typing import NamedTuple

from elasticluster.model import Instance, InstanceState, Json

FILE = "instances.json"
BILLED = (InstanceState.PENDING, InstanceState.RUNNING)

PRECISION = 120
"""Seconds within which the time of a stop counts as known."""

LAUNCH_TIME = 300
"""Seconds by which a meter may precede the start that the cloud reports."""

SHUTDOWN_SECONDS = 600
"""Seconds within which a node that is shutting down must be off."""

_SAVE_INTERVAL = 30  # seconds; an autoscaler lists the instances more often
_MAX_SPANS = 20  # per instance
_MAX_TIME = 2**37  # within the range of `datetime`


class Span(NamedTuple):
    """An instance ran from `start` to `seen`, and may have run until `off`, which is 0 while it runs.

    Attributes:
        flavor: its flavor, if a listing has shown that.
        is_ours: whether one command listed it as stopped, started it and stopped it again.
        former: the flavor that it had earlier, if it may have run with that instead.
    """

    start: float
    seen: float
    off: float = 0
    flavor: str = ""
    is_ours: bool = False
    former: str = ""


class Sightings:
    """The spans of a cluster's instances by ID. Invalid `data`, which may come from a node, is ignored."""

    def __init__(self, data: bytes | None) -> None:
        self._spans: dict[str, list[Span]] = {}
        with contextlib.suppress(ValueError, TypeError, AttributeError, RecursionError):
            for key, rows in json.loads(data or b"{}").items():
                if rows and all(map(_is_valid, rows)):
                    self._spans[key] = [Span(*row) for row in rows[-_MAX_SPANS:]]
        self._saved = {key: spans[-1] for key, spans in self._spans.items()}

    def encode(self) -> bytes:
        return json.dumps(self._spans).encode()

    @property
    def changed(self) -> bool:
        """Whether the spans need saving. A later `seen` alone counts only after `_SAVE_INTERVAL`."""
        return any(
            (old := self._saved.get(key)) is None
            or old._replace(seen=spans[-1].seen) != spans[-1]
            or spans[-1].seen - old.seen > _SAVE_INTERVAL
            for key, spans in self._spans.items()
        )

    def last(self, key: str) -> Span:
        return self._spans.get(key, [Span(0, 0)])[-1]

    def list_after(self, key: str, since: float) -> list[Span]:
        return [span for span in self._spans.get(key, ()) if not 0 < span.off <= since]

    def observe(
        self, key: str, instance: Instance | None, flavors: tuple[str, str], since: float, now: float
    ) -> None:
        """Add what a listing shows.

        Args:
            flavors: the instance's flavor in the record, and in the listing.
            since: when the instance's meter started, or 0 if it has none.
        """
        last, is_running = self.last(key), bool(instance and instance.state in BILLED)
        started, stopped = (min(instance.started_at, now), instance.stopped_at) if instance else (0, 0)
        recorded, flavor = flavors
        if key not in self._spans and since and not started:  # only the record knows how it began
            self.add(key, last := Span(0, 0, flavor=recorded))
        known = last.flavor if last.flavor and last.seen >= since else recorded  # whichever is newer
        former = "" if is_running else known  # a running instance has kept its flavor since it started
        has_ended = last.off or (is_running and last.flavor not in ("", flavor))
        if started > last.seen and (has_ended or started > since + LAUNCH_TIME):  # the cloud dates a restart
            self.add(key, Span(started, started, flavor=flavor, former=former))
        elif key not in self._spans:  # it may have had another flavor than a stopped instance has now
            self.add(key, Span(started, started))
        elif 0 < last.off <= since:  # the meter dates a restart
            self.add(key, Span(since, since))
        elif has_ended and is_running:  # nothing dates it
            self.add(key, Span(now, now))
        if is_running:
            self.update(key, seen=now, flavor=flavor)
        elif stopped > max(since, started, self.last(key).seen - PRECISION):  # not from an earlier stop
            self.update(key, seen=min(stopped, now), off=min(stopped, now))
        elif not self.last(key).off:
            self.update(key, off=now)

    def note_stop(self, key: str, time: float) -> None:
        """Date the end of an instance's last span, unless a listing contradicts `time`."""
        last = self.last(key)
        if last.seen - PRECISION <= time <= (last.off or time):
            self.update(key, seen=time, off=time)

    def update(self, key: str, **changes: Json) -> None:
        if key in self._spans:
            self._spans[key][-1] = self.last(key)._replace(**changes)

    def add(self, key: str, span: Span) -> None:
        """Begin a span. The earlier ones have ended by then."""
        earlier = (old for old in self._spans.get(key, ()) if old.seen <= span.start)
        ended = [old._replace(off=min(old.off or span.start, span.start)) for old in earlier]
        kept = ended[1 - _MAX_SPANS :]
        if len(kept) < len(ended) and all(old.is_ours for old in kept):  # the first dates the last power-off
            kept[0] = ended[0]
        self._spans[key] = [*kept, span]

    def merge(self, other: Sightings) -> None:
        """Add another computer's spans, preferring whichever saw an instance running later."""
        for key, spans in other._spans.items():
            ours = self.last(key)
            if key not in self._spans or spans[-1].seen > ours.seen:
                off = spans[-1].off or (ours.off if ours.off >= spans[-1].seen else 0)
                self._spans[key] = [*spans[:-1], spans[-1]._replace(off=off)]

    def keep(self, keys: Collection[str | None]) -> None:
        self._spans = {key: spans for key, spans in self._spans.items() if key in keys}


def _is_valid(row: list[Json]) -> bool:
    times, flavors = row[:3], row[3::2]
    return all(0 <= time < _MAX_TIME for time in times) and all(isinstance(text, str) for text in flavors)
