"""The record's form of the spans: a meter for each open one, and the sum of those that have ended."""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from typing import TypeVar

from elasticluster.model import ClusterRecord, Interval, Ledger, Meter, Uptime

HOUR = 3600

_Total = TypeVar("_Total", Ledger, Uptime)


class Certainty(Enum):
    KNOWN = auto()  # in both bounds, and charged to the budget
    LIKELY = auto()  # in the upper bound, and charged
    POSSIBLE = auto()  # only in the upper bound


def get_uptime(cluster: ClusterRecord) -> Uptime:
    """Return a cluster's uptime. For one that was adopted or started by an earlier release, it is partial."""
    if cluster.ledger.uptime:
        return cluster.ledger.uptime
    since = {name: meter.since for name, meter in cluster.ledger.meters.items()}
    return Uptime(began=cluster.created, since=since, incomplete=any(n.instance_id for n in cluster.nodes))


def get_meters(cluster: ClusterRecord) -> dict[str, Meter]:
    """Return the open spans by node name. They are free if the cluster tracks only node-hours."""
    clocks = {name: Meter(since=time, hourly=0) for name, time in get_uptime(cluster).since.items()}
    return {**clocks, **cluster.ledger.meters}


def tracks_cost(cluster: ClusterRecord) -> bool:
    ledger = cluster.ledger
    return bool(ledger.meters or ledger.prices or cluster.limits.hourly_costs or cluster.timers.coordinator)


def with_uptime(cluster: ClusterRecord, uptime: Uptime) -> ClusterRecord:
    return replace(cluster, ledger=replace(cluster.ledger, uptime=uptime))


class Tally:
    """Collects changes to a record's meters and totals. Node-hours and cost always change together.

    `now` is needed only for closing spans whose time has been counted.
    """

    def __init__(self, cluster: ClusterRecord, now: float = 0) -> None:
        self._cluster, self._now, self._uptime = cluster, now, get_uptime(cluster)
        self._clocks, self._meters = {**self._uptime.since}, {**cluster.ledger.meters}
        self._seconds, self._cost = dict.fromkeys(Certainty, 0.0), dict.fromkeys(Certainty, 0.0)
        self._intervals, self._is_unpriced = [*cluster.unconfirmed_intervals], False
        self._ends: dict[str, float] = {}

    def open(self, name: str, meter: Meter, *, priced: bool) -> None:
        self.close(name)
        self._clocks[name] = meter.since
        if priced:
            self._meters[name] = meter

    def close(self, name: str, counted_until: float = 0) -> None:
        """Remove a node's meter, if it has one, without adding its time."""
        clock, meter = self._clocks.pop(name, None), self._meters.pop(name, None)
        if meter and clock is not None:  # an earlier release restarted only the meter when a price changed
            self.add(max(meter.since - clock, 0), 0)
        if counted_until:
            self._ends[name] = counted_until

    def add(self, seconds: float, hourly: float | None, certainty: Certainty = Certainty.KNOWN) -> None:
        """Add running time. Negative seconds take it back, and `hourly` is None without a price."""
        self._seconds[certainty] += seconds
        self._cost[certainty] += (hourly or 0) * seconds / HOUR
        self._is_unpriced |= hourly is None and seconds > 0

    def add_surcharge(self, seconds: float, counted: float | None, *possible: float | None) -> None:
        """Raise the upper bound for time that was added at `counted`, but may have had a `possible` rate."""
        if counted is not None and seconds > 0:
            highest = max([counted, *filter(None, possible)])
            self._cost[Certainty.POSSIBLE] += (highest - counted) * seconds / HOUR
            self._is_unpriced |= None in possible

    def add_interval(self, interval: Interval) -> None:
        """Add time that a node can still confirm. It is not part of ``Ledger.uncharged``."""
        self._intervals.append(interval)
        self.add(interval.end - interval.start, interval.hourly, Certainty.LIKELY)

    def remove_interval(self, interval: Interval) -> None:
        self._intervals.remove(interval)
        self.add(interval.start - interval.end, interval.hourly, Certainty.LIKELY)

    def apply(self) -> ClusterRecord:
        cluster, uptime = self._cluster, _add_assumed(self._uptime, self._seconds)
        seconds = max(uptime.seconds + sum(self._seconds.values()), 0)
        if self._ends:
            ended = {
                name: time for name, time in {**uptime.ended, **self._ends}.items() if cluster.node(name)
            }
            uptime = replace(uptime, ended=ended, settled=self._now)
        uptime = replace(uptime, since=self._clocks, seconds=seconds)
        ledger = replace(
            _add_assumed(cluster.ledger, self._cost),
            meters=self._meters,
            spent=max(cluster.ledger.spent + sum(self._cost.values()), 0),
            uncharged=cluster.ledger.uncharged + self._cost[Certainty.POSSIBLE],
            incomplete=cluster.ledger.incomplete or self._is_unpriced,
            uptime=cluster.ledger.uptime if uptime == self._uptime else uptime,
        )
        return replace(cluster, ledger=ledger, unconfirmed_intervals=(*self._intervals,))


def _add_assumed(total: _Total, amounts: dict[Certainty, float]) -> _Total:
    change = amounts[Certainty.LIKELY] + amounts[Certainty.POSSIBLE]
    is_left = round(total.assumed + change, 5) > 0  # taking everything back leaves a rounding error
    assumed = total.assumed + change if is_left else 0.0
    return replace(total, assumed=assumed, upper_bound=is_left) if change else total
