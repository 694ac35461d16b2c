"""Publish the autoscaler's state in a small file on the node that serves the dashboard.

Every user of the cluster can read the file, so it has no secrets and none of the owner's command lines.
"""

from __future__ import annotations

import json
import logging
import threading
import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from elasticluster._util.money import format_amount
from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._history.sanitize import find_secrets, mask
from elasticluster.cluster._usage.costs import forecast_cost
from elasticluster.engine.events import Warned
from elasticluster.engine.operation import Context
from elasticluster.engine.scaling.observe import Round
from elasticluster.exceptions import ElastiClusterError, StateError
from elasticluster.model import SET_UP, ClusterRecord, Json, NodeRecord, NodeState
from elasticluster.naming import printable
from elasticluster.state.history import History, LogEvent

PAGE = "nodes"
FILE = "/var/lib/elasticluster-autoscaler.json"

_REFRESH = 30  # seconds; the page takes a file that is three times as old to mean lost contact
_REFRESH_DURING_CHANGE = 2
_MAX_DUTY_CYCLE = 0.05  # loading a large record is slow
_LINGER = 120  # seconds for which Prometheus may still list a worker that has been removed
_EXIT_TIMEOUT = 5  # seconds
# These limits keep the report small enough for a command line.
_MAX_LINES, _MAX_LENGTH, _MAX_NODES = 8, 300, 200

_log = logging.getLogger(__name__)


class Activity(StrEnum):
    WATCHING = "watching"
    CHANGING = "changing"
    SUSPENDED = "suspended"
    FAILING = "failing"
    STOPPED = "stopped"


@dataclass(frozen=True, slots=True, kw_only=True)
class _State:
    handle: Handle
    context: Context
    planned: Round
    activity: Activity
    detail: str = ""


class Publisher:
    """Publishes from a background thread, so that it can neither delay nor fail a round.

    The next round reports a failure, unless the cluster as a whole was out of reach.
    """

    def __init__(self) -> None:
        self._state: _State | None = None
        self._failure = self._reported = ""
        self._leaving: dict[str, float] = {}  # when each worker was last seen leaving
        self._updated = threading.Event()
        self._thread: threading.Thread | None = None

    def report_round(self, handle: Handle, planned: Round) -> None:
        plan, failure = planned.plan, self._failure
        if failure and failure != self._reported and not plan.suspended:
            warning = Warned(f"Cannot update the dashboard: {failure}")
            Recorder(handle).record_condition(warning)
            handle.listener(warning)
        self._reported = failure
        activity = Activity.CHANGING if plan.decisions else Activity.WATCHING
        self._state = _State(
            handle=handle,
            context=handle.context(),
            planned=planned,
            activity=Activity.SUSPENDED if plan.suspended else activity,
            detail=plan.suspended,
        )
        self._updated.set()
        if not self._thread:
            self._thread = threading.Thread(target=self._run, daemon=True)
            self._thread.start()

    def report(self, activity: Activity, detail: str = "") -> None:
        """Update the activity. Before the first round, the dashboard's address is not known."""
        if self._state:
            self._state = replace(self._state, activity=activity, detail=detail)
            self._updated.set()

    def close(self) -> None:
        self.report(Activity.STOPPED)
        if self._thread:
            self._thread.join(_EXIT_TIMEOUT)

    def _take_state(self) -> _State | None:
        self._updated.clear()
        return self._state

    def _run(self) -> None:
        sent, due = None, 0.0
        while state := self._take_state():
            started = time.thread_time()
            try:
                node, report = _prepare(state, self._leaving)
                content = report | {"cost": None}  # which changes all the time
                if node and (content != sent or time.monotonic() >= due):
                    _send(state.planned, node, report)
                    sent, due = content, time.monotonic() + _REFRESH
                self._failure = ""
            except Exception as error:  # noqa: BLE001 - a third-party repository may raise anything
                _log.debug("Cannot update the dashboard", exc_info=True)
                expected = state.activity in (Activity.SUSPENDED, Activity.FAILING)
                reason = error.message if isinstance(error, ElastiClusterError) else type(error).__name__
                sent, self._failure = None, "" if expected else reason
            if state.activity is Activity.STOPPED:
                return
            rest = _REFRESH_DURING_CHANGE if state.activity is Activity.CHANGING else _REFRESH
            self._updated.wait(max(rest, (time.thread_time() - started) / _MAX_DUTY_CYCLE))


def _prepare(state: _State, leaving: dict[str, float]) -> tuple[str, dict[str, Json]]:
    """Return the node that serves the dashboard, if there is one, and its report."""
    handle, context = state.handle, state.context
    node = next((page.node for page in context.setup.pages(handle.record) if page.name == PAGE), "")
    if not node:
        return "", {}
    record = context.store.load(handle.name)  # unlike the cluster's, it follows a change in progress
    if record.uuid != handle.uuid:
        return "", {}
    secrets = find_secrets(record, handle.cloud_access)
    transitions = _add_removed(_find_transitions(record, state), record, leaving)
    return node, {
        "activity": state.activity,
        "detail": _clean(state.detail, secrets),
        "kinds": [_describe_kind(record, kind) for kind in record.elastic],
        "transitions": dict([*transitions.items()][:_MAX_NODES]),
        "waiting": [_clean(line, secrets) for line in _explain_waits(state)[:_MAX_LINES]],
        "events": [
            {"time": event.time, "level": event.level, "message": _clean(event.message, secrets)}
            for event in _read_events(handle.history)
        ],
        "cost": _describe_cost(record, context.wall_time()),
    }


def _send(planned: Round, node: str, report: Json) -> None:
    script = f'printf %s "$1" >{FILE}.$$ && mv {FILE}.$$ {FILE} || {{ rm -f {FILE}.$$; exit 1; }}'
    text = json.dumps(report, ensure_ascii=False, separators=(",", ":"))
    planned.ask(node, RemoteCommand(isolate(["sh", "-c", script, "sh", text]), root=True))


def _clean(text: str, secrets: Collection[str]) -> str:
    line = printable(" ".join(mask(text, secrets).split()))
    return line if len(line) <= _MAX_LENGTH else f"{line[:_MAX_LENGTH]}…"


def _is_launching(node: NodeRecord) -> bool:
    return node.staying and node.state not in (*SET_UP, NodeState.PAUSED) and not node.failure


def _describe_kind(record: ClusterRecord, kind: str) -> Json:
    nodes, limits = record.of_kind(kind), record.elastic[kind]
    return {
        "name": kind,
        "floor": limits.floor,
        "maximum": limits.maximum,
        "ready": sum(node.state in SET_UP for node in nodes),
        "launching": sum(map(_is_launching, nodes)),
    }


def _find_transitions(record: ClusterRecord, state: _State) -> dict[str, str]:
    retiring = state.planned.plan.retire if state.activity is Activity.CHANGING else ()
    return {
        node.name: "launching" if _is_launching(node) else "leaving"
        for node in record.nodes
        if node.kind in record.elastic
        and (_is_launching(node) or node.state is NodeState.LEAVING or node.name in retiring)
    }


def _add_removed(
    transitions: dict[str, str], record: ClusterRecord, leaving: dict[str, float]
) -> dict[str, str]:
    """Keep reporting a removed worker as leaving, or the page would show it as unreachable."""
    now, present = time.monotonic(), {node.name for node in record.nodes}
    leaving.update({name: now for name, transition in transitions.items() if transition == "leaving"})
    removed = [name for name, seen in leaving.items() if name not in present and now - seen < _LINGER]
    return transitions | dict.fromkeys(removed, "leaving")


def _explain_waits(state: _State) -> list[str]:
    plan = state.planned.plan
    launches = plan.add.items() if state.activity is Activity.CHANGING else ()
    return [
        *(
            f"New {kind} nodes are launching for job {growth.jobs[0]}"
            for kind, growth in launches
            if growth.jobs
        ),
        *map(str, plan.waiting),
        *plan.problems,
    ]


def _read_events(history: History) -> Sequence[LogEvent]:
    """Return the latest events, newest first."""
    try:
        events = history.recent(10 * _MAX_LINES)
    except StateError:
        return []
    return [event for event in reversed(events) if event.kind != "command"][:_MAX_LINES]


def _describe_cost(record: ClusterRecord, now: float) -> Json:
    if not (forecast := forecast_cost(record, now)):
        return None
    cost = forecast.cost
    amounts = {"spent": cost.spent, "hourly": cost.hourly, "hourly_at_maximum": cost.hourly_at_maximum}
    known = {
        name: format_amount(value, cost.currency) for name, value in amounts.items() if value is not None
    }
    return known | {"accuracy": cost.accuracy}
