"""The ``extend`` command, and the cost and limit details that other commands print."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any

from elasticluster._util.hints import suggest_raising
from elasticluster._util.money import format_amount
from elasticluster._util.parsing import format_duration, format_time
from elasticluster.cli.command import Command, say
from elasticluster.model import ClusterRecord

if TYPE_CHECKING:
    from elasticluster.cluster._usage.costs import Forecast
    from elasticluster.engine._accounting.totals import Cost

PAUSE_REASONS = {
    "lifetime": "its lifetime expired",
    "budget": "its budget is exhausted",
    "idle": "it was idle (`pause_when_idle`)",
    "probably idle": "it was idle, reached another limit, or was shut down outside ElastiCluster",
}
_EXIT_NODES_MISSED = 3
_HOURS_PER_MONTH = 730


class Extend(Command):
    name = "extend"
    description = (
        "Postpone the time at which a cluster with a lifetime powers off. This does not raise its budget. "
        f"Exits with {_EXIT_NODES_MISSED} if some nodes could not be reached."
    )
    example = "elasticluster extend slurm 4h"
    changes_cluster = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("duration", help="Time to add, with a unit: 30m, 4h, 2d.")

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        missed = cluster.extend(self.params.duration)
        record = cluster.record
        print("\n".join([f"Extended the lifetime of cluster `{cluster.name}`.", *format_limits(record)]))
        if 0 < (record.timers.budget_deadline or 0) < (record.timers.expires or 0):
            say(f"WARNING: The budget runs out first. {suggest_raising(record, 'budget')}")
        if not missed:
            return 0
        say(f"WARNING: These nodes keep the old deadline unless they can reach {record.timers.coordinator}:")
        say("\n".join(f"  {name}: {error}" for name, error in missed.items()))
        say(f"To send it again: {self.bring_up(record)}")
        return _EXIT_NODES_MISSED

    def how_to_go_on(self) -> str:
        return f"To see the current deadline: {self.line('status', self.params.cluster)}"


def format_forecast(cluster: ClusterRecord, *, idle: bool = True) -> list[str]:
    """Return output lines that describe a cluster's hourly cost and spending limits."""
    from elasticluster.cluster._usage.costs import forecast_cost

    forecast = forecast_cost(cluster, time.time())
    return [*(_format_rates(cluster, forecast) if forecast else ()), *format_limits(cluster, idle=idle)]


def format_monthly_cost(cluster: ClusterRecord) -> str:
    """Return a sentence about the cost of leaving a cluster on, or an empty string if that is unknown."""
    from elasticluster.cluster._usage.costs import forecast_cost

    forecast = forecast_cost(cluster, time.time())
    if not (forecast and forecast.cost.hourly):
        return ""
    amount = format_amount(forecast.cost.hourly * _HOURS_PER_MONTH, forecast.cost.currency)
    extras = "disks and the workers that the autoscaler adds" if cluster.elastic else "disks"
    return f"Leaving it on costs about {amount} per month, plus its {extras}."


def _format_rates(cluster: ClusterRecord, forecast: Forecast) -> list[str]:
    cost = forecast.cost

    def format_range(hours: float) -> str:
        current, largest = (
            format_amount(rate and rate * hours, cost.currency)
            for rate in (cost.hourly, cost.hourly_at_maximum)
        )
        return (
            f"{current} at this size, {largest} at maximum size"
            if cluster.elastic and cost.prices
            else current
        )

    notes = ["instances only", *_list_sources(cost)] if cost.hourly is not None else []
    notes += [f"set hourly_cost for {', '.join(cost.unpriced)} nodes"] if cost.unpriced else []
    lines = [f"Cost per hour:    {format_range(1)} ({'; '.join(notes) or 'an instance has no known price'})"]
    if forecast.hours_left:
        lines.append(f"Cost to expiry:   {format_range(forecast.hours_left)}")
    return lines


def format_spent(cluster: ClusterRecord, cost: Cost | None) -> list[str]:
    from elasticluster.cluster._usage.costs import has_cost

    if not has_cost(cluster):
        return []
    if cost is None or cost.spent is None:
        return ["Cost so far:      unknown"]
    lines = [f"Cost so far:      {cost.accuracy} {format_amount(cost.spent, cost.currency)} (instances only)"]
    if round(cost.unconfirmed, 2):
        amount = format_amount(cost.unconfirmed, cost.currency)
        lines.append(f"Not included:     up to {amount} for instances that stopped at an unknown time")
    return lines


def format_limits(cluster: ClusterRecord, *, idle: bool = True) -> list[str]:
    limits, timers, lines = cluster.limits, cluster.timers, []
    if timers.expires:
        lines.append(f"Lifetime:         until {_format_deadline(timers.expires)}")
    if limits.budget:
        deadline = timers.budget_deadline if cluster.ledger.meters else None
        lasts = f", enough at this size until {_format_deadline(deadline)}" if deadline else ""
        uncharged = round(cluster.uncharged, 2)
        gap = f"; up to {format_amount(uncharged)} of spending is not counted" if uncharged else ""
        lines.append(f"Budget:           {format_amount(limits.budget)}{lasts}{gap}")
    if idle and limits.pause_when_idle:
        exception = ", unless that would erase files" if limits.default_idle else ""
        lines.append(f"Pause when idle:  after {format_duration(limits.pause_when_idle)}{exception}")
    return lines


def _list_sources(cost: Cost) -> list[str]:
    dates = {p: time.strftime(", %Y-%m-%d", time.localtime(p.fetched)) for p in cost.prices if p.fetched}
    return sorted({f"from {price.source}{dates.get(price, '')}" for price in cost.prices})


def _format_deadline(deadline: float) -> str:
    seconds = deadline - time.time()
    distance = format_duration(round(abs(seconds) / 60) * 60 or abs(seconds))
    date = format_time(deadline)
    return f"{date} (in {distance})" if seconds > 0 else f"{date} ({distance} ago)"
