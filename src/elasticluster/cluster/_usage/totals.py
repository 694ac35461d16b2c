"""A cluster's node-hours and cost, as stored in its history."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass, fields, replace
from typing import Self

from elasticluster.cluster._usage.costs import has_cost
from elasticluster.engine._accounting.observe import note_gap
from elasticluster.engine._accounting.spans import BILLED, LAUNCH_TIME
from elasticluster.engine._accounting.stored import HOUR, get_uptime
from elasticluster.engine._accounting.totals import describe_accuracy, estimate_cost, sum_until
from elasticluster.model import ClusterRecord, Instance, Ledger, Uptime
from elasticluster.state.history import History

_FILE = "usage.json"
_MAX_NUMBER = 2**37  # within the range of `datetime`


@dataclass(frozen=True, slots=True, kw_only=True)
class Totals:
    """A cluster's totals at `time`, in seconds since the epoch. Unknown amounts are None.

    Attributes:
        final: whether the cluster was destroyed at `time`.
        began: identifies the record's count; see :class:`~elasticluster.model.Uptime`.
        last_running: when a command last left nodes running, so that jobs could start.
        nodes: the number of running nodes.
        counted: whether the node-hours were counted from the start.
        billed: whether the cluster has a cost, even if it is unknown.
        hourly: the rate of the running nodes.
        earlier_node_hours: the part of `node_hours` from before the record was recreated with the same UUID.
        earlier_cost: the same for `cost`.
        earlier_incomplete: whether those parts are lower bounds.
        assumed_node_hours: the time during which nodes may not have been running. An upper bound includes it,
            and a lower bound does not.
        assumed_cost: the same for `cost`.
        unattended: whether an autoscaler on the frontend can change the cluster without this history knowing.
    """

    time: float
    final: bool = False
    began: float = 0
    last_running: float = 0
    nodes: int = 0
    counted: bool = True
    node_hours: float | None = None
    node_hours_accuracy: str = "about"
    billed: bool = False
    cost: float | None = None
    cost_accuracy: str = "about"
    currency: str = ""
    hourly: float | None = None
    earlier_node_hours: float = 0
    earlier_cost: float = 0
    earlier_incomplete: bool = False
    assumed_node_hours: float = 0
    assumed_cost: float = 0
    unattended: bool = False

    def as_lower_bound(self) -> Self:
        totals = self
        if self.node_hours and self.node_hours_accuracy == "at most":
            totals = replace(totals, node_hours=max(self.node_hours - self.assumed_node_hours, 0))
        if self.cost and self.cost_accuracy == "at most":
            totals = replace(totals, cost=max(self.cost - self.assumed_cost, 0))
        return replace(totals, node_hours_accuracy="at least", cost_accuracy="at least")


def compute_totals(
    cluster: ClusterRecord, now: float, stored: Totals | None, *, final: bool = False
) -> Totals:
    """Return the totals according to a record, continuing from the `stored` ones."""
    uptime = get_uptime(cluster)
    stored = stored or Totals(time=now, began=uptime.began)
    if stored.began == uptime.began and stored.final and final:  # stopped twice
        return stored
    if stored.began != uptime.began:
        is_exact = stored.final and stored.node_hours_accuracy == stored.cost_accuracy == "about"
        stored = stored.as_lower_bound()
        stored = replace(
            stored,
            earlier_node_hours=stored.node_hours or 0,
            earlier_cost=stored.cost or 0,
            earlier_incomplete=not is_exact,
        )
    cluster = note_gap(cluster) if stored.earlier_incomplete else cluster
    uptime, cost = get_uptime(cluster), estimate_cost(cluster, now)
    hours = get_uptime(sum_until(cluster, now)).seconds / HOUR
    hours = max(hours - uptime.assumed / HOUR, 0) if uptime.incomplete else hours
    hours += stored.earlier_node_hours
    billed = has_cost(cluster)
    return replace(
        stored,
        time=now,
        final=final,
        began=uptime.began,
        last_running=now if uptime.since and not final else stored.last_running,
        nodes=len(uptime.since),
        counted=not uptime.incomplete,
        node_hours=hours if hours * HOUR >= 1 or uptime.assumed or not uptime.incomplete else None,
        node_hours_accuracy=describe_accuracy(uptime),
        billed=billed,
        cost=cost.spent + stored.earlier_cost if billed and cost.spent is not None else None,
        cost_accuracy=cost.accuracy,
        currency=cost.currency,
        hourly=cost.hourly,
        assumed_node_hours=uptime.assumed / HOUR,
        assumed_cost=cluster.ledger.assumed,
        unattended=bool(cluster.stored_on),
    )


def close_totals(history: History, now: float, instances: Sequence[Instance]) -> None:
    """Complete the totals of a cluster that is destroyed without its record, given its last instances."""
    stored = load_totals(history)
    if stored is None or stored.final:
        return
    starts = [item.started_at for item in instances if item.state in BILLED]
    unchanged = len(starts) == stored.nodes and all(start < stored.time + LAUNCH_TIME for start in starts)
    if stored.unattended or not unchanged:
        stored = stored.as_lower_bound()
    hours = max(now - stored.time, 0) / HOUR
    node_hours = sum(max(now - max(start, stored.time), 0) for start in starts) / HOUR
    closed = replace(
        stored,
        time=now,
        final=True,
        counted=stored.counted and stored.node_hours_accuracy != "at least",
        node_hours=(stored.node_hours or 0) + (node_hours if unchanged or all(starts) else 0),
        cost=None if stored.cost is None else stored.cost + (stored.hourly or 0) * hours * unchanged,
    )
    store_totals(history, closed)


def restore_ledger(history: History) -> Ledger:
    """Return what is known about a cluster whose record has been lost, so that its budget is not reset."""
    stored = load_totals(history)
    if stored is None or stored.final:
        return Ledger(incomplete=True)
    known = stored.as_lower_bound()
    seconds = max((known.node_hours or 0) - known.earlier_node_hours, 0) * HOUR
    uptime = Uptime(began=known.began, seconds=seconds, incomplete=True, settled=known.time)
    return Ledger(spent=max((known.cost or 0) - known.earlier_cost, 0), incomplete=True, uptime=uptime)


def load_totals(history: History) -> Totals | None:
    """Return the stored totals, or None if they are missing or damaged."""
    try:
        data = json.loads(history.read(_FILE) or b"")
        values = {field.name: data[field.name] for field in fields(Totals) if field.name in data}
        valid = all(
            _is_valid(str(field.type), values.get(field.name, field.default)) for field in fields(Totals)
        )
        return Totals(**values) if valid else None
    except (ValueError, TypeError, RecursionError):
        return None


def store_totals(history: History, totals: Totals) -> bool:
    return history.write(_FILE, f"{json.dumps(asdict(totals))}\n".encode())


def _is_valid(annotation: str, value: object) -> bool:
    if annotation == "str":
        return isinstance(value, str) and value.isprintable()
    if value is None:
        return annotation.endswith("None")
    return isinstance(value, int | float) and 0 <= value < _MAX_NUMBER
