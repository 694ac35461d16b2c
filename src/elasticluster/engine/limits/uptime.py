"""Pure functions that count how long a cluster's nodes run, whether or not they have a price.

A node's clock runs while its cost meter does, so that node-hours and cost cover the same time.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from elasticluster.engine.plan import StartPlan
from elasticluster.model import ClusterRecord, Instance, InstanceState, Uptime


def get_uptime(cluster: ClusterRecord) -> Uptime:
    """Return a cluster's uptime. For one that was adopted or started by an earlier release, it is partial."""
    if cluster.ledger.uptime:
        return cluster.ledger.uptime
    since = {name: meter.since for name, meter in cluster.ledger.meters.items()}
    return Uptime(began=cluster.created, since=since, incomplete=_has_instances(cluster))


def start_clocks(cluster: ClusterRecord, names: Iterable[str], now: float) -> ClusterRecord:
    uptime = get_uptime(cluster) if cluster.ledger.uptime or _has_instances(cluster) else Uptime(began=now)
    return _with_uptime(cluster, replace(uptime, since={**dict.fromkeys(names, now), **uptime.since}))


def stop_clocks(cluster: ClusterRecord, ends: Mapping[str, float], *, exact: bool = True) -> ClusterRecord:
    """Stop counting for some nodes, given the time at which each stopped."""
    uptime = get_uptime(cluster)
    seconds = [max(end - uptime.since[name], 0) for name, end in ends.items() if name in uptime.since]
    if not seconds:
        return cluster
    since = {name: time for name, time in uptime.since.items() if name not in ends}
    uptime = replace(uptime, since=since, upper_bound=uptime.upper_bound or not exact)
    return adjust_uptime(_with_uptime(cluster, uptime), sum(seconds))


def adjust_uptime(cluster: ClusterRecord, seconds: float) -> ClusterRecord:
    uptime = get_uptime(cluster)
    return _with_uptime(cluster, replace(uptime, seconds=max(uptime.seconds + seconds, 0)))


def stop_idle_clocks(
    cluster: ClusterRecord, instances: Mapping[str, Instance], names: Collection[str], now: float
) -> ClusterRecord:
    """Stop counting for those of the named nodes that were stopped or destroyed from outside."""
    starts, exact, bounded = get_uptime(cluster).since, {}, {}
    for node in cluster.nodes:
        if node.name in names and node.name in starts and node.staying:
            instance, since = instances.get(node.name), starts[node.name]
            if instance and instance.state is not InstanceState.STOPPED:
                continue
            if instance and instance.stopped_at > since:
                exact[node.name] = instance.stopped_at
            elif instance or node.instance_id:
                bounded[node.name] = now
            else:
                exact[node.name] = since
    return stop_clocks(stop_clocks(cluster, exact), bounded, exact=False)


def count_plan(cluster: ClusterRecord, plan: StartPlan, now: float) -> ClusterRecord:
    """Start counting for the nodes that run once `plan` is applied, in a cluster without cost meters."""
    starting = {*plan.resume, *(name for batch in plan.create for name in batch.names)}
    running = {*plan.present}
    if not cluster.ledger.uptime:  # counting may begin with a growth, whose plan omits the existing nodes
        running |= {node.name for node in cluster.nodes if node.usable}
    return start_clocks(stop_idle_clocks(cluster, plan.present, starting, now), starting | running, now)


def _has_instances(cluster: ClusterRecord) -> bool:
    return any(node.instance_id for node in cluster.nodes)


def _with_uptime(cluster: ClusterRecord, uptime: Uptime) -> ClusterRecord:
    return replace(cluster, ledger=replace(cluster.ledger, uptime=uptime))
