"""Work out when and why nodes powered off while no command was running."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from time import gmtime, strftime

from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.limits.deadlines import SERVER_DELAY, list_deadlines
from elasticluster.engine.limits.ledger import Cost, close_meters, estimate_cost, open_meters
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import plan_start
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import ClusterRecord, Instance, InstanceState, Interval, NodeState

_SHUTDOWN_SECONDS = 600
_MARKER_RE = re.compile(r"elasticluster-power-off (lifetime|budget|idle) ([0-9]{1,12})\b")
_BILLED = (InstanceState.PENDING, InstanceState.RUNNING)


def apply_power_offs(
    cluster: ClusterRecord, context: Context, instances: Mapping[str, Instance]
) -> ClusterRecord:
    """Return the record with cost tracking stopped for nodes that have powered off.

    If a limit paused the cluster, those nodes are also marked as paused.
    """
    meters = cluster.ledger.meters
    running = {name for name, instance in instances.items() if instance.state in _BILLED}
    off = [
        node for node in cluster.nodes if node.name in meters and node.staying and node.name not in running
    ]
    cluster = _meter_restarted_nodes(cluster, running, context.wall_time())
    if not off:
        return cluster
    reason, paused_at = _explain_pause(cluster, context, instances.get(cluster.timers.coordinator))
    latest = min([context.wall_time(), *(time + SERVER_DELAY for time, _ in list_deadlines(cluster))])
    exact: dict[str, float] = {}
    bounded: dict[str, float] = {}
    paused = []
    for node in off:
        instance, since = instances.get(node.name), meters[node.name].since
        if instance and instance.stopped_at > since:
            exact[node.name] = instance.stopped_at
        elif not instance and not node.instance_id:
            exact[node.name] = since
        else:
            (exact if paused_at and instance else bounded)[node.name] = paused_at or latest
        if reason and instance and instance.state is InstanceState.STOPPED:
            stopped = replace(node, instance_id=instance.id, public_ip=None, private_ip=None)
            paused.append(replace(stopped, state=NodeState.PAUSED, failure=None))
    if cluster.limits.pause_when_idle and cluster.timers.coordinator in bounded:
        intervals = [
            Interval(start=meters[name].since, end=end, hourly=meters[name].hourly or 0)
            for name, end in bounded.items()
        ]
        cluster = replace(cluster, unconfirmed_intervals=(*intervals,))
        reason = "probably idle" if reason == "budget" else reason
    cluster = close_meters(close_meters(cluster, exact), bounded, exact=False).with_nodes(*paused)
    if reason and (meter := meters.get(cluster.timers.coordinator)):
        _record_pause(context, reason, paused_at, meter.since)
    return replace(cluster, paused_by=reason) if reason else cluster


def _record_pause(context: Context, reason: str, paused_at: float, started: float) -> None:
    """Log a pause once, although every command observes it until one stores it."""
    when = strftime(" at %Y-%m-%d %H:%M UTC", gmtime(paused_at)) if paused_at else ""
    message = f"The cluster reached a limit and paused itself{when}: {reason}"
    context.log.record("limit", message, level="warning", once=f"pause {started:.0f}")


def _meter_restarted_nodes(cluster: ClusterRecord, running: Collection[str], now: float) -> ClusterRecord:
    """Resume cost tracking for paused nodes that were restarted outside ElastiCluster."""
    paused = {node.name for node in cluster.nodes if node.state is NodeState.PAUSED}
    restarted = paused.intersection(running) - cluster.ledger.meters.keys()
    if not restarted or not (cluster.ledger.spent or cluster.timers.coordinator):
        return cluster
    cluster = open_meters(replace(cluster, ledger=replace(cluster.ledger, incomplete=True)), restarted, now)
    return replace(cluster, paused_by="") if cluster.timers.coordinator in restarted else cluster


def find_limit_problems(cluster: ClusterRecord, now: float) -> Iterator[str]:
    """Yield messages about running nodes that have not received the current limits or missed a deadline."""
    running = cluster.ledger.meters
    if missed := [name for name in cluster.undelivered_limits if name in running]:
        yield f"the current limits have not reached {', '.join(missed)}; earlier ones may still apply"
    for time, key in list_deadlines(cluster)[:1]:
        if running and now > time + _SHUTDOWN_SECONDS:
            yield f"the {key} has run out, but these nodes are still running: {', '.join(running)}"


def read_power_offs(cluster: ClusterRecord, context: Context) -> ClusterRecord:
    """List the cluster's instances and return the record as updated by :func:`apply_power_offs`.

    The cloud is not queried if no node's cost is being tracked.
    """
    if not cluster.ledger.meters:
        return cluster
    listing = list_cluster_instances(cluster, context.provider, strict=True)
    return apply_power_offs(cluster, context, plan_start(cluster, listing).present)


def read_cost(cluster: ClusterRecord, context: Context) -> Cost:
    """Estimate the cost so far. If the cloud is unreachable, assume that the nodes are still running."""
    try:
        cluster = read_power_offs(cluster, context)
    except CloudProviderError:
        cluster = assume_running(cluster)
    return estimate_cost(cluster, context.wall_time())


def assume_running(cluster: ClusterRecord) -> ClusterRecord:
    if not cluster.ledger.meters:
        return cluster
    return replace(cluster, ledger=replace(cluster.ledger, upper_bound=True))


def _explain_pause(
    cluster: ClusterRecord, context: Context, coordinator: Instance | None
) -> tuple[str, float]:
    """Return ``(limit, time)``: which limit paused the cluster, and when.

    The limit is an empty string if none caused a pause. The time is 0 if it is unknown.
    """
    meter, paused_at = cluster.ledger.meters.get(cluster.timers.coordinator), 0.0
    if not meter:
        return cluster.paused_by, 0
    stopped = not coordinator or coordinator.state not in _BILLED
    if coordinator and stopped:
        with contextlib.suppress(CloudProviderError):
            for reason, time in _MARKER_RE.findall(context.provider.console_output(coordinator.id))[-1:]:
                if int(time) > meter.since:  # not from an earlier boot
                    return reason, min(int(time), context.wall_time())
        paused_at = coordinator.stopped_at if coordinator.stopped_at > meter.since else 0
    if not stopped and any(
        time + _SHUTDOWN_SECONDS < context.wall_time() for time, _ in list_deadlines(cluster)
    ):
        return "", 0  # the limit has failed
    passed = (key for time, key in list_deadlines(cluster) if time <= (paused_at or context.wall_time()))
    return next(passed, "probably idle" if stopped and cluster.limits.pause_when_idle else ""), paused_at
