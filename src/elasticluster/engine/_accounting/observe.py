"""The only writer of spans and totals: what a listing shows, and what a command has done or learned."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from elasticluster.engine._accounting.spans import (
    BILLED,
    FILE,
    LAUNCH_TIME,
    PRECISION,
    SHUTDOWN_SECONDS,
    Sightings,
    Span,
)
from elasticluster.engine._accounting.stored import (
    Certainty,
    Tally,
    get_meters,
    get_uptime,
    tracks_cost,
    with_uptime,
)
from elasticluster.engine._accounting.survey import Survey
from elasticluster.engine._accounting.totals import get_rate, sum_until
from elasticluster.engine.ports import EventLog
from elasticluster.model import ClusterRecord, Instance, Interval, Meter, NodeRecord, NodeState, Uptime


class NodeLog(NamedTuple):
    """What a node's timer has recorded. Timers of 2.1.0 and earlier record no `runs`.

    Attributes:
        powered_off: when a limit last powered the node off, or 0.
        runs: the times of the first and the last check in each boot.
    """

    powered_off: float
    runs: Sequence[tuple[float, float]] = ()


class Stop(NamedTuple):
    """What a limit implies for a node that is off.

    Attributes:
        latest: when the node must have been off.
        is_likely: whether the limit probably stopped it, at that time.
        is_pending: whether the limit probably stopped it, at a time that the coordinator knows.
    """

    latest: float = math.inf
    is_likely: bool = False
    is_pending: bool = False


def load_sightings(data: bytes | None) -> Sightings:
    return Sightings(data)


def read_sightings(log: EventLog) -> Sightings:
    return load_sightings(log.read_file(FILE))


@contextlib.contextmanager
def editing(log: EventLog) -> Iterator[Sightings]:
    yield (sightings := read_sightings(log))
    if sightings.changed:
        log.write_file(FILE, sightings.encode())


def log_listing(survey: Survey, recorded: Mapping[str, str]) -> None:
    """Add a listing to the sightings.

    Args:
        recorded: each node's flavor before the record took the listed one; empty if the cloud lists none.
    """
    for node in survey.nodes:
        if (key := survey.ids[node.name]) and not survey.never_started(node):
            since = survey.meters[node.name].since if node.name in survey.meters else 0
            flavors = (recorded[node.name], node.spec.flavor) if recorded else ("", "")
            survey.sightings.observe(key, survey.find(node.name), flavors, since, survey.now)


def log_power_off(survey: Survey, name: str, time: float | None) -> None:
    """Date a node's last stop, if its console or its timer has given a `time`."""
    if time:
        survey.sightings.note_stop(survey.ids.get(name, ""), time)


def count_spans(survey: Survey, stops: Mapping[str, Stop]) -> ClusterRecord:
    """Return the record with every span that has ended in its totals, and a meter for each open one."""
    tally = Tally(survey.cluster, survey.now)
    gaps = [_count_node(tally, survey, node, stops.get(node.name, Stop())) for node in survey.nodes]
    return note_gap(tally.apply()) if any(gaps) else tally.apply()


def _count_node(tally: Tally, survey: Survey, node: NodeRecord, stop: Stop) -> bool:
    """Add a node's spans to the tally, and return whether there is a gap.

    A gap means that the node may have run at other times too, because clouds report only its last start.
    """
    spans, meter = survey.list_spans(node), survey.meters.get(node.name)
    has_gap = not meter and (node.name in survey.new or bool(spans and not spans[0].is_ours))
    if not spans:
        tally.close(node.name)
        return has_gap
    last = spans[-1] = spans[-1]._replace(off=min(spans[-1].off, max(stop.latest, spans[-1].seen)))
    rates, counted = survey.list_rates(node, spans), survey.get_cursor(node)
    witness = survey.ids[node.name] if survey.cluster.timers.coordinator and survey.find(node.name) else ""
    following = [*rates[1:], survey.get_flavor_rate(node, node.spec.flavor, rates[-1])]
    for span, before, rate, after in zip(spans, [rates[0], *rates], rates, following, strict=False):
        if span.start > counted + PRECISION and not span.is_ours:
            has_gap = True
            if witness and counted:
                tally.add_interval(
                    Interval(start=counted, end=span.start, hourly=before or 0, instance=witness)
                )
        if counted := span.off:
            former = survey.get_flavor_rate(node, span.former, rate)
            lowest = former and rate and min(former, rate)
            assumed = _count_span(tally, span, lowest, witness, stop if span is last else Stop())
            tally.add_surcharge(span.off - span.start - assumed, lowest, former, rate)
            tally.add_surcharge(assumed, lowest, former, rate, after)
    if last.off and survey.is_listed:
        tally.close(node.name, last.off)
    elif (opened := Meter(since=last.off or last.start, hourly=rates[-1])) != meter:
        tally.close(node.name, opened.since)
        tally.open(node.name, opened, priced=survey.is_priced(node.name))
    return has_gap


def _count_span(tally: Tally, span: Span, rate: float | None, witness: str, stop: Stop) -> float:
    """Add a span that has ended, and return its assumed seconds, which a node may be asked to confirm."""
    seen = span.off if span.off - span.seen <= PRECISION else span.seen
    tally.add(seen - span.start, rate)
    if seen < span.off and rate is not None and (witness or stop.is_pending):
        tally.add_interval(
            Interval(start=seen, end=span.off, hourly=rate, instance=witness, charged=stop.is_likely)
        )
    else:
        tally.add(span.off - seen, rate, Certainty.LIKELY if stop.is_likely else Certainty.POSSIBLE)
    return span.off - seen


def note_starts(
    cluster: ClusterRecord, names: Iterable[str], now: float, *, priced: bool | None = None
) -> ClusterRecord:
    """Open a span for each named node that has none, and begin a new one wherever the rate has changed.

    The first price of a node also applies to the time that it has run.
    `priced` is whether to track their cost; by default, whether the cluster already does.
    """
    is_first = not (cluster.ledger.uptime or get_uptime(cluster).incomplete)
    cluster = with_uptime(cluster, Uptime(began=now) if is_first else get_uptime(cluster))
    priced, opened = tracks_cost(cluster) if priced is None else priced, {}
    wanted = {*names, *cluster.ledger.meters}
    for node in (node for node in cluster.nodes if node.name in wanted):
        meter, rate = cluster.ledger.meters.get(node.name), get_rate(cluster, node.spec)
        if not meter or meter.hourly != rate:
            since = meter.since if meter and meter.hourly is None else now
            opened[node.name] = Meter(since=since, hourly=rate)
    tally = Tally(note_stops(cluster, (name for name in opened if opened[name].since == now), now))
    for name, meter in opened.items():
        tally.open(name, meter, priced=priced)
    return tally.apply()


def note_stops(cluster: ClusterRecord, names: Iterable[str], now: float) -> ClusterRecord:
    """Close the spans of nodes that a command has just stopped."""
    return sum_until(cluster, now, {*names})


def note_failed_starts(cluster: ClusterRecord, names: Iterable[str]) -> ClusterRecord:
    """Delete the spans of nodes that the cloud has not started after all."""
    tally = Tally(cluster)
    for name in names:
        tally.close(name)
    return tally.apply()


def note_nodes(cluster: ClusterRecord, now: float) -> ClusterRecord:
    """Close the spans of removed nodes, and delete those of nodes that failed to start.

    A node that is recorded as paused may still be running, so its span is left to the pause itself.
    """
    removed, failed = [], []
    for name in get_meters(cluster):
        node = cluster.node(name)
        if node is None or node.state is NodeState.PLANNED:
            removed.append(name)
        elif (node.state is NodeState.DOWN and not node.instance_id) or (
            node.state is NodeState.PAUSED and node.failure
        ):
            failed.append(name)
    return note_failed_starts(note_stops(cluster, removed, now), failed)


def note_builder_stop(
    cluster: ClusterRecord, kind: str, time: float, certainty: Certainty = Certainty.KNOWN
) -> ClusterRecord:
    """Count the time of a kind's image builder, which is not billed after `time`."""
    if not ((build := cluster.image_builds.get(kind)) and build.since):
        return cluster
    tally = Tally(cluster)
    tally.add(max(time - build.since, 0), build.hourly if tracks_cost(cluster) else 0, certainty)
    return tally.apply().with_build(kind, replace(build, since=0))


def note_builders(
    cluster: ClusterRecord, builders: Mapping[str, Instance] | None, now: float, *, bills_stopped: bool
) -> ClusterRecord:
    """Add the time of the image builders to the totals.

    `builders` has the listed ones by kind, or is None if the cloud did not answer.
    """
    for kind, build in cluster.image_builds.items():
        builder, latest = (builders or {}).get(kind), min(now, build.deadline)
        if not build.since and builder and builder.started_at > build.captured > 0:  # started from outside
            cluster = note_gap(cluster)
        if not build.since or (not builder and now < build.since + PRECISION):  # a listing can lag
            continue
        if builders is None or (builder and (bills_stopped or builder.state in BILLED)):
            certainty = Certainty.KNOWN if builder else Certainty.POSSIBLE
            cluster = note_builder_stop(cluster, kind, now, certainty)
            cluster = cluster.with_build(kind, replace(build, since=now))
        elif builder and builder.stopped_at:
            cluster = note_builder_stop(cluster, kind, builder.stopped_at)
        else:
            certainty = Certainty.LIKELY if builder and now > build.deadline else Certainty.POSSIBLE
            cluster = note_builder_stop(cluster, kind, now if bills_stopped else latest, certainty)
    return cluster


def note_gap(cluster: ClusterRecord) -> ClusterRecord:
    """Make the totals lower bounds, because instances may have run that they do not include."""
    uptime = replace(get_uptime(cluster), incomplete=True)
    return replace(cluster, ledger=replace(cluster.ledger, incomplete=True, uptime=uptime))


def note_cost_gap(cluster: ClusterRecord) -> ClusterRecord:
    """Make only the cost a lower bound."""
    return replace(cluster, ledger=replace(cluster.ledger, incomplete=True))


def note_other_record(cluster: ClusterRecord, other: ClusterRecord, now: float) -> ClusterRecord:
    """Continue from the totals of another record of the cluster, unless that has counted less."""
    ours, theirs = get_uptime(sum_until(cluster, now)), sum_until(other, now)
    if get_uptime(theirs).seconds + PRECISION * len(cluster.nodes) < ours.seconds:
        return cluster
    uptime = replace(get_uptime(theirs), began=ours.began)
    ledger = replace(theirs.ledger, prices=cluster.ledger.prices, uptime=uptime)
    continued = replace(cluster, ledger=ledger, unconfirmed_intervals=theirs.unconfirmed_intervals)
    return note_starts(continued, get_meters(cluster), now)


def note_node_logs(cluster: ClusterRecord, logs: Mapping[str, NodeLog]) -> ClusterRecord:
    """Replace unconfirmed time with what the nodes have recorded, given their logs by instance ID."""
    existing, tally = {node.instance_id for node in cluster.nodes}, Tally(cluster)
    for interval in cluster.unconfirmed_intervals:
        witness = get_witness(cluster, interval)
        if witness in logs or witness not in existing:
            _confirm(tally, interval, logs.get(witness, NodeLog(0)), LAUNCH_TIME + cluster.start_timeout)
    return tally.apply()


def get_witness(cluster: ClusterRecord, interval: Interval) -> str:
    """Return the ID of the instance whose log can confirm an interval."""
    coordinator = cluster.node(cluster.timers.coordinator)
    return interval.instance or (coordinator and coordinator.instance_id) or ""


def _confirm(tally: Tally, interval: Interval, log: NodeLog, boot_time: float) -> None:
    start, end, hourly = interval.start, interval.end, interval.hourly
    tally.remove_interval(interval)
    if interval.instance and any(booted <= start + boot_time for booted, _ in log.runs):  # the log covers it
        tally.add(sum(max(min(seen, end) - max(booted, start), 0) for booted, seen in log.runs), hourly)
    elif start < log.powered_off <= end + SHUTDOWN_SECONDS:
        tally.add(min(log.powered_off, end) - start, hourly, Certainty.LIKELY)
    else:
        tally.add(end - start, hourly, Certainty.LIKELY if interval.charged else Certainty.POSSIBLE)


def log_stops(log: EventLog, ids: Iterable[str], now: float, *, started: float = 0) -> None:
    """Log instances that have just been stopped, in case the record never learns it.

    `started` is when the same command started them, if no record has counted that.
    """
    with editing(log) as sightings:
        for key in ids:
            if started:
                sightings.add(key, Span(started, now, now, is_ours=True))
            elif not sightings.last(key).off:
                sightings.note_stop(key, now)


def log_running(log: EventLog, ids: Iterable[str], now: float) -> None:
    """Log instances whose spans the record has closed in advance, in case stopping them fails."""
    with editing(log) as sightings:
        for key in ids:
            if not sightings.last(key).off:
                sightings.update(key, seen=now)
        log.write_file(FILE, sightings.encode())
