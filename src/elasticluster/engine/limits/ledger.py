"""Pure functions that track and estimate the cost of a cluster's instances."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from elasticluster.engine.limits.sightings import PRECISION
from elasticluster.engine.limits.uptime import (
    adjust_uptime,
    get_uptime,
    mark_settled,
    start_clocks,
    stop_clocks,
)
from elasticluster.model import ClusterRecord, Ledger, Meter, NodeSpec, NodeState, Price, Uptime

HOUR = 3600


@dataclass(frozen=True, slots=True, kw_only=True)
class Cost:
    """A cost estimate that covers only a cluster's instances. Unknown amounts are None.

    Attributes:
        hourly: the rate of the running nodes.
        hourly_at_maximum: the rate with all nodes running and each elastic kind at its maximum.
        spent: the total so far.
        accuracy: how `spent` relates to the true total: ``about``, ``at least`` or ``at most``.
        currency: currency code, or empty if all prices are configured.
        unpriced: the node kinds that have no price.
        prices: the distinct prices that the estimate is based on.
        unconfirmed: what a lower bound leaves out, for instances that stopped at an unknown time.
    """

    hourly: float | None
    hourly_at_maximum: float | None
    spent: float | None
    accuracy: str
    currency: str
    unpriced: tuple[str, ...]
    prices: tuple[Price, ...] = ()
    unconfirmed: float = 0.0


def get_price_key(spec: NodeSpec) -> str:
    return f"{spec.kind}:{spec.flavor}"


def get_price(cluster: ClusterRecord, spec: NodeSpec) -> Price | None:
    if spec.kind in cluster.limits.hourly_costs:
        return Price(hourly=cluster.limits.hourly_costs[spec.kind], source="hourly_cost")
    return cluster.ledger.prices.get(get_price_key(spec))


def find_unpriced_kinds(cluster: ClusterRecord) -> tuple[str, ...]:
    return tuple(dict.fromkeys(spec.kind for spec in cluster.specs if not get_price(cluster, spec)))


def open_meters(cluster: ClusterRecord, names: Iterable[str], now: float) -> ClusterRecord:
    """Return the record with cost tracking started for the named nodes and all hourly rates refreshed.

    If a node had no price until now, its new price also applies to the time it has already run.
    """
    names = {*names, *cluster.ledger.meters}
    uptime = start_clocks(cluster, dict.fromkeys(names, now), now).ledger.uptime
    rates = {node.name: _get_rate(cluster, node.spec) for node in cluster.nodes if node.name in names}
    repriced = (
        name for name, meter in cluster.ledger.meters.items() if meter.hourly not in (None, rates.get(name))
    )
    ledger = close_meters(cluster, dict.fromkeys(repriced, now)).ledger
    meters = {
        name: replace(ledger.meters.get(name, Meter(since=now)), hourly=rate) for name, rate in rates.items()
    }
    return replace(cluster, ledger=replace(ledger, meters=meters, uptime=uptime))


def get_starts(cluster: ClusterRecord) -> dict[str, float]:
    """Map each node that is counted as running to the time from which it has not been accounted for."""
    return {**get_uptime(cluster).since, **{name: item.since for name, item in cluster.ledger.meters.items()}}


def start_counting(cluster: ClusterRecord, starts: Mapping[str, float]) -> ClusterRecord:
    """Count the time of nodes that have been found running, and their cost if the cluster tracks one."""
    ledger = start_clocks(cluster, starts, cluster.created).ledger
    if ledger.meters or ledger.prices or cluster.limits.hourly_costs or cluster.timers.coordinator:
        nodes = (node for node in cluster.nodes if node.name in starts)
        meters = {n.name: Meter(since=starts[n.name], hourly=_get_rate(cluster, n.spec)) for n in nodes}
        ledger = replace(ledger, meters={**meters, **ledger.meters})
    return replace(cluster, ledger=ledger)


def restart_meters(
    cluster: ClusterRecord, before: ClusterRecord, starts: Mapping[str, float]
) -> ClusterRecord:
    """Count again for nodes that were counted in `before`, at the same rates."""
    if not starts:
        return cluster
    ledger, earlier = start_clocks(cluster, starts, cluster.created).ledger, before.ledger.meters
    meters = {name: replace(earlier[name], since=time) for name, time in starts.items() if name in earlier}
    return replace(cluster, ledger=replace(ledger, meters={**ledger.meters, **meters}))


def close_meters(
    cluster: ClusterRecord,
    ends: Mapping[str, float],
    assumed: Mapping[str, float] | None = None,
    *,
    charged: Collection[str] = (),
) -> ClusterRecord:
    """Stop counting for some nodes, and add their accrued cost to the total spent.

    Args:
        ends: the time at which each node stopped, by name.
        assumed: the seconds before that during which it may have been off already.
        charged: the nodes whose assumed time counts against the budget.
    """
    if not ends:
        return cluster
    assumed = assumed or {}
    ledger = stop_clocks(cluster, ends, sum(assumed.values())).ledger
    meters = {name: meter for name, meter in ledger.meters.items() if name in ends}
    seconds = {name: max(ends[name] - meter.since, 0) for name, meter in meters.items()}

    def price(durations: Mapping[str, float]) -> float:
        return sum((meter.hourly or 0) * durations.get(name, 0) / HOUR for name, meter in meters.items())

    ledger = replace(
        ledger,
        meters={name: meter for name, meter in ledger.meters.items() if name not in ends},
        spent=ledger.spent + price(seconds),
        incomplete=ledger.incomplete or any(m.hourly is None and seconds[n] for n, m in meters.items()),
        upper_bound=ledger.upper_bound or price(assumed) > 0,
        assumed=ledger.assumed + price(assumed),
        uncharged=ledger.uncharged + price({n: time for n, time in assumed.items() if n not in charged}),
    )
    return replace(cluster, ledger=ledger)


def continue_ledger(cluster: ClusterRecord, other: ClusterRecord, now: float) -> ClusterRecord:
    """Return the record with the totals of another record of the cluster, unless that has counted less."""
    ours, theirs = (close_meters(item, dict.fromkeys(get_starts(item), now)) for item in (cluster, other))
    if get_uptime(theirs).seconds + PRECISION * len(cluster.nodes) < get_uptime(ours).seconds:
        return cluster
    uptime = replace(get_uptime(theirs), began=get_uptime(ours).began)
    ledger = replace(confirm_pause(theirs, 0).ledger, prices=cluster.ledger.prices, uptime=uptime)
    return restart_meters(replace(cluster, ledger=ledger), cluster, dict.fromkeys(get_starts(cluster), now))


def as_incomplete(cluster: ClusterRecord) -> ClusterRecord:
    """Mark the totals as lower bounds, because instances may have run that they do not include."""
    uptime = replace(get_uptime(cluster), incomplete=True)
    return replace(cluster, ledger=replace(cluster.ledger, incomplete=True, uptime=uptime))


def stop_counting(cluster: ClusterRecord, names: Iterable[str], now: float) -> ClusterRecord:
    """Stop counting for nodes that have just stopped."""
    ends = dict.fromkeys(get_starts(cluster).keys() & {*names}, now)
    return mark_settled(close_meters(cluster, ends), now) if ends else cluster


def cancel_meter(cluster: ClusterRecord, name: str) -> ClusterRecord:
    """Stop counting for a node whose instance never ran after its meter was opened."""
    return close_meters(cluster, {node: since for node, since in get_starts(cluster).items() if node == name})


def settle(cluster: ClusterRecord, now: float) -> ClusterRecord:
    """Stop counting for nodes that have been removed, or that failed to start.

    A node that is recorded as paused may still be running, so its meter is left to the pause itself.
    """
    ends = {}
    for name, since in get_starts(cluster).items():
        node = cluster.node(name)
        if node is None or node.state is NodeState.PLANNED:
            ends[name] = now
        elif (node.state is NodeState.DOWN and not node.instance_id) or (
            node.state is NodeState.PAUSED and node.failure
        ):
            ends[name] = since
    return mark_settled(close_meters(cluster, ends), now) if ends else cluster


def _sum_unconfirmed(cluster: ClusterRecord, after: float = 0) -> float:
    intervals = cluster.unconfirmed_intervals
    return float(sum(item.hourly * max(item.end - max(item.start, after), 0) / HOUR for item in intervals))


def sum_charged(cluster: ClusterRecord, now: float) -> float:
    """Return the amount that counts against the budget."""
    total = close_meters(cluster, dict.fromkeys(cluster.ledger.meters, now)).ledger
    return total.spent - total.uncharged - _sum_unconfirmed(cluster)


def confirm_pause(cluster: ClusterRecord, paused_at: float) -> ClusterRecord:
    """Correct the totals, given the time at which a limit last powered the coordinator off.

    If that was before the unconfirmed time, something else stopped the cluster, and that time stays unknown.
    """
    ledger, intervals = cluster.ledger, cluster.unconfirmed_intervals
    if any(item.start < paused_at for item in intervals):
        seconds = sum(max(item.end - max(item.start, paused_at), 0) for item in intervals)
        ledger, cost = adjust_uptime(cluster, -seconds, -seconds).ledger, _sum_unconfirmed(cluster, paused_at)
        ledger = replace(ledger, spent=ledger.spent - cost, assumed=max(ledger.assumed - cost, 0))
    else:
        ledger = replace(ledger, uncharged=ledger.uncharged + _sum_unconfirmed(cluster))
    return replace(cluster, unconfirmed_intervals=(), ledger=ledger)


def estimate_cost(cluster: ClusterRecord, now: float) -> Cost:
    meters, unpriced = cluster.ledger.meters, find_unpriced_kinds(cluster)
    total = close_meters(cluster, dict.fromkeys(meters, now)).ledger
    prices = [*filter(None, (get_price(cluster, spec) for spec in cluster.specs))]
    largest = [node.spec for node in cluster.nodes]
    for kind, scaling in cluster.elastic.items():
        largest += [scaling.spec] * (scaling.maximum - len(cluster.of_kind(kind)))
    unconfirmed = min(total.assumed, total.spent) if total.incomplete else 0
    return Cost(
        hourly=_sum_rates(meter.hourly for meter in meters.values()) if prices else None,
        hourly_at_maximum=_sum_rates(_get_rate(cluster, spec) for spec in largest),
        spent=total.spent - unconfirmed if total.spent or not (unpriced or total.incomplete) else None,
        accuracy=describe_accuracy(total),
        currency=max((price.currency for price in prices), default=""),
        unpriced=unpriced,
        prices=tuple(dict.fromkeys(prices)),
        unconfirmed=unconfirmed,
    )


def describe_accuracy(total: Ledger | Uptime) -> str:
    """Return a total's label. An incomplete total must be reported without its assumed part."""
    return "at least" if total.incomplete else "at most" if total.upper_bound else "about"


def _get_rate(cluster: ClusterRecord, spec: NodeSpec) -> float | None:
    price = get_price(cluster, spec)
    return price.hourly if price else None


def _sum_rates(rates: Iterable[float | None]) -> float | None:
    values = [*rates]
    return None if None in values else sum(filter(None, values), 0.0)
