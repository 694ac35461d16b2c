"""A cluster's node-hours and cost, as stored in its history."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass, fields, replace

from elasticluster.cluster._costs import has_cost
from elasticluster.engine.limits.ledger import HOUR, describe_accuracy, estimate_cost
from elasticluster.engine.limits.uptime import get_uptime
from elasticluster.model import ClusterRecord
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


def compute_totals(
    cluster: ClusterRecord, now: float, stored: Totals | None, *, final: bool = False
) -> Totals:
    """Return the totals according to a record, continuing from the `stored` ones."""
    uptime, cost = get_uptime(cluster), estimate_cost(cluster, now)
    stored = stored or Totals(time=now, began=uptime.began)
    if stored.began == uptime.began and stored.final and final:  # stopped twice
        return stored
    if stored.began != uptime.began:
        stored = replace(stored, earlier_node_hours=stored.node_hours or 0, earlier_cost=stored.cost or 0)
    hours = (uptime.seconds + sum(max(now - since, 0) for since in uptime.since.values())) / HOUR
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
        node_hours=hours if hours or not uptime.incomplete else None,
        node_hours_accuracy=describe_accuracy(uptime),
        billed=billed,
        cost=cost.spent + stored.earlier_cost if billed and cost.spent is not None else None,
        cost_accuracy=cost.accuracy,
        currency=cost.currency,
        hourly=cost.hourly,
    )


def close_totals(history: History, now: float, running: int) -> None:
    """Complete the totals of a cluster that is destroyed without its record, with `running` nodes left.

    Those nodes are assumed to have run since the totals were last saved.
    """
    stored = load_totals(history)
    if stored is None or stored.final:
        return
    hours = max(now - stored.time, 0) / HOUR
    accuracy = "about" if running >= stored.nodes else "at least"
    rate = (stored.hourly or 0) * min(running / (stored.nodes or 1), 1)
    closed = replace(
        stored,
        time=now,
        final=True,
        node_hours=(stored.node_hours or 0) + running * hours,
        node_hours_accuracy=accuracy if stored.node_hours_accuracy == "about" else stored.node_hours_accuracy,
        cost=None if stored.cost is None else stored.cost + rate * hours,
        cost_accuracy=accuracy if stored.cost_accuracy == "about" else stored.cost_accuracy,
    )
    store_totals(history, closed)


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
