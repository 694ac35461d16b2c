"""Decide whether a cluster has a cost to report, and forecast it."""

from __future__ import annotations

from dataclasses import dataclass

from elasticluster.engine._accounting.stored import HOUR
from elasticluster.engine._accounting.totals import Cost, estimate_cost
from elasticluster.model import ClusterRecord, Limits
from elasticluster.providers.registry import get_capabilities


@dataclass(frozen=True, slots=True)
class Forecast:
    """A cost estimate, and the hours until the cluster expires if that is what caps its cost."""

    cost: Cost
    hours_left: float | None


def has_cost(cluster: ClusterRecord) -> bool:
    """Return whether a cluster's cost is worth reporting, even if the amount is unknown."""
    if cluster.ledger.prices or cluster.limits.hourly_costs:
        return True
    billed = get_capabilities(cluster.cloud).billed
    if billed is None:  # limits suggest that the user pays
        return cluster.limits != Limits() or bool(cluster.timers.expires)
    return billed


def forecast_cost(cluster: ClusterRecord, now: float) -> Forecast | None:
    """Return a cluster's forecast, or None if it has no cost to report."""
    if not has_cost(cluster):
        return None
    cost, remaining = estimate_cost(cluster, now), (cluster.timers.expires or 0) - now
    is_capped = remaining > 0 and cost.hourly and not cluster.limits.budget
    return Forecast(cost, remaining / HOUR if is_capped else None)
