"""Copy the events, evidence and jobs that the autoscaler logged on the frontend into the local history."""

from __future__ import annotations

import contextlib
import json
import re
import time
from collections.abc import Sequence
from dataclasses import dataclass, replace

from elasticluster.cluster._history.jobs import JOBS_FILE, decode_jobs, load_jobs, store_jobs
from elasticluster.cluster._history.recent import find_logged_losses, is_loss
from elasticluster.cluster._mirror.session import Session
from elasticluster.engine._accounting import observe, spans
from elasticluster.exceptions import StateError
from elasticluster.naming import printable
from elasticluster.state.history import EVIDENCE, MAX_SEGMENTS, History, LogEvent, decode_event

_FILE = "frontend.json"
_WINDOW = 200  # events that are searched for a duplicate
_EVIDENCE_RE = re.compile(rf"{EVIDENCE}/\w[\w.+-]{{0,200}}")
_TEXT_DETAILS = ("action", "outcome", "key", "instance_id", "evidence")


@dataclass(frozen=True, slots=True)
class Progress:
    """How far the frontend's log has been copied, and when, in seconds since the epoch.

    Attributes:
        final: whether this client then paused the frontend, so that nothing has happened since.
    """

    position: Sequence[int] = (0, 0, 0)
    time: float = 0
    final: bool = False


def read_progress(history: History) -> Progress:
    with contextlib.suppress(StateError, ValueError, TypeError):
        log, segment, offset, copied, *final = json.loads(history.read(_FILE) or b"")
        return Progress((int(log), int(segment), int(offset)), float(copied), any(final))
    return Progress()


def mark_final(history: History) -> None:
    progress = read_progress(history)
    history.write(_FILE, json.dumps([*progress.position, progress.time, True]).encode())


def copy_history(session: Session, history: History, *, jobs: bool = False) -> None:
    """Copy what is new. A failure only postpones that, because the frontend keeps its history."""
    with contextlib.suppress(StateError):
        for _ in range(MAX_SEGMENTS + 1):
            if not _copy_segment(session, history):
                break
        if data := _read_file(session, spans.FILE):
            ours = observe.load_sightings(history.read(spans.FILE))
            ours.merge(observe.load_sightings(data))
            if ours.changed:
                history.write(spans.FILE, ours.encode())
        if jobs and (data := _read_file(session, JOBS_FILE)):
            store_jobs(history, load_jobs(history).include(decode_jobs(data)))


def _copy_segment(session: Session, history: History) -> bool:
    """Return whether there may be more events."""
    reply = session.request("events", after=read_progress(history).position)
    if reason := reply.get("unwritable"):
        text = f"The autoscaler cannot write its history, so events may be missing: {reason[:300]}"
        if text not in (event.message for event in history.recent(_WINDOW)):
            history.append(LogEvent(time.time(), "scaling", text, "warning"))
    decoded = filter(None, map(decode_event, reply["events"].splitlines()))
    events = _drop_known(history, [*map(_sanitize, decoded)])
    for event in events:
        if (name := event.details.get("evidence")) and (data := _read_file(session, name)):
            history.write(name, "\n".join(map(printable, data.decode().expandtabs().split("\n"))).encode())
    if history.merge(events):
        history.write(_FILE, json.dumps([*reply["position"], time.time()]).encode())
    return bool(reply["events"])


def _drop_known(history: History, events: list[LogEvent]) -> list[LogEvent]:
    """Leave out the pauses and losses that this computer has noticed and logged too."""
    if not any(event.kind in ("limit", "node") for event in events):
        return events
    pauses = {event.details.get("key") for event in history.recent(_WINDOW) if event.kind == "limit"} - {None}
    losses = find_logged_losses(history)
    return [
        event
        for event in events
        if not (event.kind == "limit" and event.details.get("key") in pauses)
        and not (is_loss(event) and event.details["instance_id"] in losses)
    ]


def _sanitize(event: LogEvent) -> LogEvent:
    details = {
        name: printable(value[:300])
        for name in _TEXT_DETAILS
        if isinstance(value := event.details.get(name), str)
    }
    if not _EVIDENCE_RE.fullmatch(details.get("evidence", "")):  # it must not name another file
        details.pop("evidence", None)
    kind, level = printable(event.kind[:20]), printable(event.level[:20])
    return replace(event, kind=kind, level=level, nodes=(*map(printable, event.nodes),), details=details)


def _read_file(session: Session, name: str) -> bytes:
    text: bytes = session.request("file", name=name)["text"]
    return text
