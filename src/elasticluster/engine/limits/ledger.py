"""Pure functions that track and estimate the cost of a cluster's instances."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from elasticluster.engine.limits.uptime import adjust_uptime, get_uptime, start_clocks, stop_clocks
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
    """

    hourly: float | None
    hourly_at_maximum: float | None
    spent: float | None
    accuracy: str
    currency: str
    unpriced: tuple[str, ...]
    prices: tuple[Price, ...] = ()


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
    uptime = start_clocks(cluster, names, now).ledger.uptime
    rates = {node.name: _get_rate(cluster, node.spec) for node in cluster.nodes if node.name in names}
    repriced = (
        name for name, meter in cluster.ledger.meters.items() if meter.hourly not in (None, rates.get(name))
    )
    ledger = close_meters(cluster, dict.fromkeys(repriced, now)).ledger
    meters = {
        name: replace(ledger.meters.get(name, Meter(since=now)), hourly=rate) for name, rate in rates.items()
    }
    return replace(cluster, ledger=replace(ledger, meters=meters, uptime=uptime))


def close_meters(cluster: ClusterRecord, ends: Mapping[str, float], *, exact: bool = True) -> ClusterRecord:
    """Stop tracking the cost of some nodes, and add their accrued cost to the total spent.

    `ends` maps each node name to the time at which the node stopped.
    """
    if not ends:
        return cluster
    ledger = stop_clocks(cluster, ends, exact=exact).ledger
    closed = [
        (ledger.meters[name].hourly, max(end - ledger.meters[name].since, 0)) for name, end in ends.items()
    ]
    ledger = replace(
        ledger,
        meters={name: meter for name, meter in ledger.meters.items() if name not in ends},
        spent=ledger.spent + sum((rate or 0) * seconds / HOUR for rate, seconds in closed),
        incomplete=ledger.incomplete or any(rate is None and seconds for rate, seconds in closed),
        upper_bound=ledger.upper_bound or not exact,
    )
    return replace(cluster, ledger=ledger)


def settle(cluster: ClusterRecord, now: float) -> ClusterRecord:
    """Stop tracking the cost and uptime of nodes that are recorded as removed, paused or never created."""
    starts = {name: meter.since for name, meter in cluster.ledger.meters.items()}
    cluster = close_meters(cluster, _find_ends(cluster, starts, now))
    return stop_clocks(cluster, _find_ends(cluster, get_uptime(cluster).since, now))


def _find_ends(cluster: ClusterRecord, starts: Mapping[str, float], now: float) -> dict[str, float]:
    ends = {}
    for name, since in starts.items():
        node = cluster.node(name)
        if node is None or node.state in (NodeState.PAUSED, NodeState.PLANNED):
            ends[name] = now
        elif node.state is NodeState.DOWN and not node.instance_id:
            ends[name] = since
    return ends


def sum_unconfirmed(cluster: ClusterRecord, after: float = 0) -> float:
    intervals = cluster.unconfirmed_intervals
    return float(sum(item.hourly * max(item.end - max(item.start, after), 0) / HOUR for item in intervals))


def confirm_pause(cluster: ClusterRecord, paused_at: float) -> ClusterRecord:
    """Correct the total spent, now that the cluster is known to have paused at `paused_at`.

    Any cost assumed after that time is subtracted. A timestamp left over from an earlier pause is ignored.
    """
    valid = any(item.start < paused_at for item in cluster.unconfirmed_intervals)
    spent = cluster.ledger.spent - (sum_unconfirmed(cluster, paused_at) if valid else 0)
    if valid:
        assumed = (max(item.end - max(item.start, paused_at), 0) for item in cluster.unconfirmed_intervals)
        cluster = adjust_uptime(cluster, -sum(assumed))
    return replace(cluster, unconfirmed_intervals=(), ledger=replace(cluster.ledger, spent=spent))


def estimate_cost(cluster: ClusterRecord, now: float) -> Cost:
    meters, unpriced = cluster.ledger.meters, find_unpriced_kinds(cluster)
    total = close_meters(cluster, dict.fromkeys(meters, now)).ledger
    prices = [*filter(None, (get_price(cluster, spec) for spec in cluster.specs))]
    largest = [node.spec for node in cluster.nodes]
    for kind, scaling in cluster.elastic.items():
        largest += [scaling.spec] * (scaling.maximum - len(cluster.of_kind(kind)))
    return Cost(
        hourly=_sum_rates(meter.hourly for meter in meters.values()) if prices else None,
        hourly_at_maximum=_sum_rates(_get_rate(cluster, spec) for spec in largest),
        spent=total.spent if total.spent or not (unpriced or total.incomplete) else None,
        accuracy=describe_accuracy(total),
        currency=max((price.currency for price in prices), default=""),
        unpriced=unpriced,
        prices=tuple(dict.fromkeys(prices)),
    )


def describe_accuracy(total: Ledger | Uptime) -> str:
    bounds = {(True, False): "at least", (False, True): "at most"}
    return bounds.get((total.incomplete, total.upper_bound), "about")


def _get_rate(cluster: ClusterRecord, spec: NodeSpec) -> float | None:
    price = get_price(cluster, spec)
    return price.hourly if price else None


def _sum_rates(rates: Iterable[float | None]) -> float | None:
    values = [*rates]
    return None if None in values else sum(filter(None, values), 0.0)
