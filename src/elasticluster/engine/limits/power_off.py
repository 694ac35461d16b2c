"""Work out whether a limit powered a cluster off while no command was running, and when."""

from __future__ import annotations

import contextlib
import re
from time import gmtime, strftime
from typing import NamedTuple

from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster._util.replies import decode_reply
from elasticluster.engine.limits.deadlines import list_deadlines
from elasticluster.engine.limits.sightings import BILLED, LAUNCH_TIME, PRECISION, Span
from elasticluster.engine.limits.uptime import get_uptime
from elasticluster.engine.operation import Context
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import CloudProviderError, ReadinessError
from elasticluster.model import ClusterRecord, Instance, NodeRecord, NodeState

SHUTDOWN_SECONDS = 600
"""Seconds after a deadline within which the nodes must be off."""

_MARKER_RE = re.compile(r"elasticluster-power-off (lifetime|budget|idle) ([0-9]{1,12})\b")
_READ_TIME = "cat /var/lib/elasticluster-limits/powered-off 2>/dev/null || echo 0"
_TIMEOUT = 30  # seconds


class PowerOff(NamedTuple):
    """Why a cluster is off.

    Attributes:
        reason: the limit that paused it, or an empty string.
        time: when that was, or 0 if it is unknown.
        is_doubtful: whether the console's output does not mention the limit.
    """

    reason: str = ""
    time: float = 0
    is_doubtful: bool = False


def explain_power_off(
    cluster: ClusterRecord, context: Context, witness: Instance | None, span: Span, reported: float | None
) -> PowerOff:
    """Explain why some nodes are off.

    Args:
        witness: the instance to judge by, and `span` its latest running time.
        reported: the result of :func:`read_power_off_time`, if the coordinator has been asked.
    """
    coordinator, now = cluster.node(cluster.timers.coordinator), context.wall_time()
    meter, deadlines = cluster.ledger.meters.get(cluster.timers.coordinator), list_deadlines(cluster)
    if not (coordinator and meter and witness):
        return PowerOff(cluster.paused_by)
    if witness.state in BILLED:  # it powers off last, unless the limit has failed
        due = [(time, key) for time, key in deadlines if time <= now]
        return PowerOff(due[0][1] if due and now <= due[0][0] + SHUTDOWN_SECONDS else "")
    booted = max(meter.since, span.start)
    console = _read_console(context, witness.id)
    if (marked := _parse_marker(console, booted, now)).time:
        return marked
    if coordinator.state is NodeState.PAUSED if reported is None else reported <= booted:
        return PowerOff(cluster.paused_by)
    # If it has been restarted, as by a failed `resume`, the other nodes may have stopped much earlier.
    is_exact = span.off - span.seen <= PRECISION and span.start <= meter.since + LAUNCH_TIME
    stopped_at = min(reported or (span.off if is_exact else 0), now)
    passed = [key for time, key in deadlines if time <= (stopped_at or span.off or now)]
    if cluster.limits.pause_when_idle and (not passed or (passed[0] == "budget" and not stopped_at)):
        return PowerOff("idle" if reported else "probably idle", stopped_at)
    return PowerOff(passed[0], stopped_at, is_doubtful=bool(console)) if passed else PowerOff()


def find_reported_power_off(context: Context, instance_id: str, since: float) -> float:
    """Return when an instance's console last says that a limit powered it off after `since`, or 0."""
    return _parse_marker(_read_console(context, instance_id), since, context.wall_time()).time


def _parse_marker(console: str, since: float, now: float) -> PowerOff:
    for reason, time in _MARKER_RE.findall(console)[-1:]:
        if int(time) > since:
            return PowerOff(reason, min(int(time), now))
    return PowerOff()


def _read_console(context: Context, instance_id: str) -> str:
    with contextlib.suppress(CloudProviderError):
        return context.provider.console_output(instance_id)
    return ""


def log_power_off(cluster: ClusterRecord, context: Context, power_off: PowerOff) -> None:
    """Log a pause once, although every command and autoscaler observes it until one stores it."""
    since = get_uptime(cluster).since.get(cluster.timers.coordinator)
    guessed = cluster.stored_on and not power_off.time  # another computer may have paused it
    if power_off.reason and since is not None and not guessed:
        when = strftime(" at %Y-%m-%d %H:%M UTC", gmtime(power_off.time)) if power_off.time else ""
        message = f"The cluster reached a limit and paused itself{when}: {power_off.reason}"
        context.log.record_pause(message, power_off.time, f"pause {since:.0f}")


def read_power_off_time(cluster: ClusterRecord, context: Context, node: NodeRecord) -> float | None:
    """Return when a limit last powered a node off, 0 if none has, or None if the node does not answer."""
    command = RemoteCommand(isolate(["sh", "-c", _READ_TIME]), root=True)
    try:
        target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
        output = context.prober.output(target, command, _TIMEOUT)
        time = decode_reply(int, output, node=node.name, request="the query for its last power-off")
    except ReadinessError:
        return None
    return min(max(time, 0), context.wall_time())
