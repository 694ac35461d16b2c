"""Work out whether a limit powered a cluster off while no command was running, and when."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from time import gmtime, strftime
from typing import NamedTuple

from elasticluster.engine._accounting.observe import Stop, log_power_off
from elasticluster.engine._accounting.spans import BILLED, PRECISION, SHUTDOWN_SECONDS
from elasticluster.engine._accounting.stored import get_uptime
from elasticluster.engine._accounting.survey import Survey
from elasticluster.engine.limits.deadlines import SERVER_DELAY, list_deadlines
from elasticluster.engine.operation import Context
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import ClusterRecord, InstanceState, NodeRecord, NodeState

_GUESS = "probably idle"
_MARKER_RE = re.compile(r"elasticluster-power-off (lifetime|budget|idle) ([0-9]{1,12})\b")


class Pause(NamedTuple):
    """Why a cluster is off.

    Attributes:
        reason: the limit that paused it, or an empty string.
        time: when that was, or 0 if it is unknown.
        is_doubtful: whether the console's output does not mention the limit.
    """

    reason: str = ""
    time: float = 0
    is_doubtful: bool = False


def explain_stops(
    survey: Survey, context: Context, nodes: Sequence[NodeRecord], reported: float | None
) -> tuple[str, dict[str, Stop]]:
    """Return the limit that explains why these nodes are off, if any, and what it implies for each.

    Args:
        reported: when the coordinator says that a limit last powered it off, if it has been asked.
    """
    cluster = survey.cluster
    stopped = [node for node in cluster.nodes if survey.is_in(node.name, InstanceState.STOPPED)]
    witness = cluster.timers.coordinator  # or, if that is gone, any node that has stopped
    witness = witness if survey.find(witness) or not stopped else stopped[0].name
    pause = _find_pause(survey, context, witness, reported)
    _log_pause(cluster, context, pause)
    log_power_off(survey, witness, pause.time)
    if not pause.reason:
        return "", {}
    for node in nodes:  # a node may have stopped long before the witness
        span = survey.list_spans(node)[-1]
        if node.name != witness and survey.find(node.name) and span.off - span.seen > PRECISION:
            console = _read_console(context, survey.ids[node.name])
            log_power_off(survey, node.name, _parse_marker(console, span.start, survey.now).time)
    return pause.reason, {node.name: _explain_stop(survey, node, pause) for node in nodes}


def _find_pause(survey: Survey, context: Context, witness: str, reported: float | None) -> Pause:
    cluster, now, instance = survey.cluster, survey.now, survey.find(witness)
    coordinator, deadlines = cluster.node(cluster.timers.coordinator), list_deadlines(cluster)
    spans = survey.list_spans(coordinator) if coordinator else []
    if not (coordinator and spans and instance):
        return Pause(cluster.paused_by)
    if instance.state in BILLED:  # it powers off last, unless the limit has failed
        due = [(time, key) for time, key in deadlines if time <= now]
        return Pause(due[0][1] if due and now <= due[0][0] + SHUTDOWN_SECONDS else "")
    spans = [span for span in spans if not span.is_ours] or spans  # we know why those ended
    span = spans[-1] if witness == coordinator.name else survey.sightings.last(instance.id)
    console = _read_console(context, instance.id)
    booted = max(spans[0].start, span.start)
    if (marked := _parse_marker(console, booted, now)).time:
        return marked
    is_not_by_limit = coordinator.state is NodeState.PAUSED if reported is None else reported <= booted
    if is_not_by_limit:
        return Pause(cluster.paused_by)
    # If it has been restarted, as by a killed `resume`, the other nodes may have stopped much earlier.
    is_exact = span.off - span.seen <= PRECISION and len(spans) == 1
    stopped_at = min(reported or (span.off if is_exact else 0), now)
    passed = [key for time, key in deadlines if time <= (stopped_at or span.off or now)]
    is_deadline_certain = passed and (stopped_at or passed[0] == "lifetime")  # idling would save the budget
    if cluster.limits.pause_when_idle and not is_deadline_certain:
        return Pause("idle" if reported else _GUESS, stopped_at)
    return Pause(passed[0], stopped_at, is_doubtful=bool(console)) if passed else Pause()


def _explain_stop(survey: Survey, node: NodeRecord, pause: Pause) -> Stop:
    cluster, span = survey.cluster, survey.list_spans(node)[-1]
    deadlines, coordinator = list_deadlines(cluster), cluster.timers.coordinator
    paused_at = 0 if pause.reason == _GUESS else pause.time  # somebody may have stopped only the witness
    bounds = [paused_at, *(time + SERVER_DELAY for time, _ in deadlines)]
    bounds = [] if node.name in cluster.undelivered_limits else bounds
    latest = min([span.off, *(time for time in bounds if time >= span.seen)])
    due = next((time for time, limit in deadlines if limit == pause.reason), pause.time)
    was_left_paused = (
        node.state is NodeState.PAUSED and node.name not in survey.new and node.name != coordinator
    )
    was_off_before = span.off < due - SERVER_DELAY - PRECISION
    terminates = node.kind in cluster.elastic or node.market == "spot"  # when it powers off
    is_as_expected = survey.find(node.name) or (terminates and survey.find(coordinator))
    if was_left_paused or was_off_before or not (survey.ids[node.name] and is_as_expected):
        return Stop(latest)
    may_be_earlier = not paused_at and bool(cluster.limits.pause_when_idle or pause.is_doubtful)
    return Stop(latest, is_likely=not may_be_earlier, is_pending=may_be_earlier)


def mark_paused(cluster: ClusterRecord, nodes: Iterable[NodeRecord]) -> ClusterRecord:
    current = filter(None, (cluster.node(node.name) for node in nodes if node.staying))
    return cluster.with_nodes(
        *(replace(n, state=NodeState.PAUSED, failure=None, public_ip=None, private_ip=None) for n in current)
    )


def _parse_marker(console: str, since: float, now: float) -> Pause:
    for reason, time in _MARKER_RE.findall(console)[-1:]:
        if int(time) > since:
            return Pause(reason, min(int(time), now))
    return Pause()


def _read_console(context: Context, instance_id: str) -> str:
    with contextlib.suppress(CloudProviderError):
        return context.provider.console_output(instance_id)
    return ""


def _log_pause(cluster: ClusterRecord, context: Context, pause: Pause) -> None:
    """Log a pause once, although every command and autoscaler observes it until one stores it."""
    since = get_uptime(cluster).since.get(cluster.timers.coordinator)
    guessed = cluster.stored_on and not pause.time  # another computer may have paused it
    if pause.reason and since is not None and not guessed:
        when = strftime(" at %Y-%m-%d %H:%M UTC", gmtime(pause.time)) if pause.time else ""
        message = f"The cluster reached a limit and paused itself{when}: {pause.reason}"
        context.log.record_pause(message, pause.time, f"pause {since:.0f}")
