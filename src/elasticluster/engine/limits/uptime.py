"""Pure functions that count how long a cluster's nodes run, whether or not they have a price.

A node's clock runs while its cost meter does, so that node-hours and cost cover the same time.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from elasticluster.engine.plan import StartPlan
from elasticluster.model import ClusterRecord, Uptime


def get_uptime(cluster: ClusterRecord) -> Uptime:
    """Return a cluster's uptime. For one that was adopted or started by an earlier release, it is partial."""
    if cluster.ledger.uptime:
        return cluster.ledger.uptime
    since = {name: meter.since for name, meter in cluster.ledger.meters.items()}
    return Uptime(began=cluster.created, since=since, incomplete=_has_instances(cluster))


def start_clocks(cluster: ClusterRecord, starts: Mapping[str, float], now: float) -> ClusterRecord:
    """Start counting for the nodes that are not counted yet, given the time at which each started."""
    uptime = get_uptime(cluster) if cluster.ledger.uptime or _has_instances(cluster) else Uptime(began=now)
    return _with_uptime(cluster, replace(uptime, since={**starts, **uptime.since}))


def stop_clocks(cluster: ClusterRecord, ends: Mapping[str, float], assumed: float = 0) -> ClusterRecord:
    """Stop counting for some nodes, given the time at which each stopped, and the seconds only assumed."""
    uptime = get_uptime(cluster)
    seconds = [max(end - uptime.since[name], 0) for name, end in ends.items() if name in uptime.since]
    if not seconds:
        return cluster
    since = {name: time for name, time in uptime.since.items() if name not in ends}
    uptime = replace(uptime, since=since, upper_bound=uptime.upper_bound or assumed > 0)
    return adjust_uptime(_with_uptime(cluster, uptime), sum(seconds), assumed)


def adjust_uptime(cluster: ClusterRecord, seconds: float, assumed: float) -> ClusterRecord:
    uptime = get_uptime(cluster)
    seconds, assumed = max(uptime.seconds + seconds, 0), max(uptime.assumed + assumed, 0)
    return _with_uptime(cluster, replace(uptime, seconds=seconds, assumed=assumed))


def mark_settled(cluster: ClusterRecord, now: float) -> ClusterRecord:
    return _with_uptime(cluster, replace(get_uptime(cluster), settled=now))


def count_plan(cluster: ClusterRecord, plan: StartPlan, now: float) -> ClusterRecord:
    """Start counting for the nodes that `plan` starts, in a cluster without cost meters."""
    starting = {*plan.resume, *(name for batch in plan.create for name in batch.names)}
    return start_clocks(cluster, dict.fromkeys(starting, now), now)


def _has_instances(cluster: ClusterRecord) -> bool:
    return any(node.instance_id for node in cluster.nodes)


def _with_uptime(cluster: ClusterRecord, uptime: Uptime) -> ClusterRecord:
    return replace(cluster, ledger=replace(cluster.ledger, uptime=uptime))
