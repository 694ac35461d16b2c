"""Bring a cluster's ledger into line with the instances on the cloud.

Time after an instance was last seen running is only assumed. It is left out of a lower bound, and is not
charged to the budget unless a limit explains why the instance is off.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from elasticluster.engine.flavors import adopt_flavors
from elasticluster.engine.limits.deadlines import SERVER_DELAY, list_deadlines
from elasticluster.engine.limits.ledger import (
    as_incomplete,
    close_meters,
    confirm_pause,
    get_starts,
    restart_meters,
    start_counting,
)
from elasticluster.engine.limits.power_off import (
    SHUTDOWN_SECONDS,
    PowerOff,
    explain_power_off,
    find_reported_power_off,
    log_power_off,
)
from elasticluster.engine.limits.sightings import BILLED, FILE, LAUNCH_TIME, PRECISION, Sightings, Span
from elasticluster.engine.limits.uptime import get_uptime, mark_settled
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import find_instance_ids
from elasticluster.engine.removal.unsaved import clear_pause_reason, mark_unchecked
from elasticluster.engine.sweep import adopt_workers
from elasticluster.model import ClusterRecord, Instance, InstanceState, Interval, NodeRecord, NodeState


def reconcile(
    cluster: ClusterRecord,
    context: Context,
    listing: Sequence[Instance] | None,
    *,
    adopt: bool = False,
    powered_off: float | None = None,
) -> ClusterRecord:
    """Return the record with meters for exactly the running nodes, and with any pause by a limit.

    Args:
        listing: the cluster's instances, or None if the cloud did not answer.
        adopt: add a node for each elastic worker that the record lacks.
        powered_off: the result of :func:`.read_power_off_time`, if the coordinator has been asked.
    """
    sightings = Sightings(context.log.read_file(FILE))
    if listing is None:
        return assume_running(cluster, sightings, context.wall_time())
    cluster = adopt_flavors(cluster, context.provider, listing)  # an instance is priced by its flavor
    reconciler = _Reconciler(cluster, context, listing, sightings, powered_off)
    sightings.keep({*(item.id for item in listing), *(node.instance_id for node in cluster.nodes)})
    cluster = reconciler.update(cluster)
    if adopt and (adopted := adopt_workers(cluster, listing)) != cluster:
        known = {node.instance_id for node in cluster.nodes}
        adopted = adopt_flavors(adopted, context.provider, listing)
        cluster = reconciler.update(adopted, {n.name for n in adopted.nodes if n.instance_id not in known})
    if sightings.changed:
        context.log.write_file(FILE, sightings.encode())
    return as_incomplete(cluster) if reconciler.has_gap(cluster) else cluster


def assume_running(cluster: ClusterRecord, sightings: Sightings, now: float) -> ClusterRecord:
    """Return the record on the assumption that its nodes have kept running since they were last seen."""
    starts, assumed = get_starts(cluster), {}
    for node in cluster.nodes:
        if node.name in starts:
            most, fewest = sightings.measure(node.instance_id or "", starts[node.name], now)
            assumed[node.name] = most - fewest
    ends = dict.fromkeys(assumed, now)
    return restart_meters(close_meters(cluster, ends, assumed), cluster, ends)


def record_stops(context: Context, ids: Iterable[str], *, started: float = 0) -> None:
    """Take note of instances that have just been paused or destroyed, in case the record never learns it.

    Args:
        started: when they were started, if no ledger has counted that.
    """
    sightings = Sightings(context.log.read_file(FILE))
    if started:
        sightings.add_run(ids, started, context.wall_time())
    else:
        sightings.confirm_stop((key for key in ids if not sightings.last(key).off), context.wall_time())
    if sightings.changed:
        context.log.write_file(FILE, sightings.encode())


def record_running(context: Context, ids: Iterable[str]) -> None:
    """Take note of instances that the ledger has just stopped counting, in case pausing them fails."""
    sightings = Sightings(context.log.read_file(FILE))
    sightings.confirm_running(ids, context.wall_time())
    context.log.write_file(FILE, sightings.encode())


class _Reconciler:
    """Compares a record with one listing."""

    def __init__(
        self,
        cluster: ClusterRecord,
        context: Context,
        listing: Sequence[Instance],
        sightings: Sightings,
        powered_off: float | None,
    ) -> None:
        self._original, self._context, self._now = cluster, context, context.wall_time()
        self._listing = {item.id: item for item in listing if item.state is not InstanceState.TERMINATED}
        self._sightings, self._powered_off = sightings, powered_off
        self._recorded = {node.instance_id for node in cluster.nodes}
        self._ids: dict[str, str] = {}
        self._counted = cluster  # with a meter for every node that has run

    def update(self, cluster: ClusterRecord, adopted: Collection[str] = ()) -> ClusterRecord:
        self._ids = find_instance_ids(cluster, {node.name for node in cluster.nodes}, self._listing.values())
        cluster = self._open_missing(cluster, adopted)
        self._counted, starts = cluster, get_starts(cluster)
        cluster = mark_unchecked(cluster, (n for n in cluster.nodes if n.name in starts and self._is_off(n)))
        nodes = [n for n in cluster.nodes if n.name in starts and (self._find(n.name) or not n.untagged)]
        for node in nodes:
            if key := self._ids[node.name]:
                self._sightings.observe(key, self._find(node.name), starts[node.name], self._now)
        off = [node for node in nodes if not self._is_in(node.name, *BILLED)]
        cluster = self._skip_interruptions(cluster, {n.name for n in nodes} - {n.name for n in off})
        return self._close(cluster, off) if off else cluster

    def has_gap(self, cluster: ClusterRecord) -> bool:
        """Return whether instances may have run that the record does not know of."""
        if cluster.stored_on and not self._find(cluster.stored_on):
            return True
        known = {*self._ids.values()}
        return any(
            item.state is not InstanceState.ERROR
            and not self._sightings.last(key).off  # a listing can lag behind a removal
            for key, item in self._listing.items()
            if key not in known
        )

    def _find(self, name: str) -> Instance | None:
        return self._listing.get(self._ids.get(name, ""))

    def _is_in(self, name: str, *states: InstanceState) -> bool:
        return bool((instance := self._find(name)) and instance.state in states)

    def _is_off(self, node: NodeRecord) -> bool:
        """Return whether the record or the cloud has a node as stopped."""
        return node.state is NodeState.PAUSED or self._is_in(node.name, InstanceState.STOPPED)

    def _open_missing(self, cluster: ClusterRecord, adopted: Collection[str]) -> ClusterRecord:
        """Start counting for the nodes that have run without a meter, from their start if it is known."""
        counted, settled = get_starts(cluster), get_uptime(cluster).settled
        starts, found = {}, []
        for node in cluster.nodes:
            key, instance = self._ids[node.name], self._find(node.name)
            if node.name in counted or not key:
                continue
            if is_new := node.name in adopted or not node.instance_id:
                self._sightings.observe(key, instance, 0, self._now)
                started = self._sightings.first(key).start
            else:
                started = self._find_uncounted_start(key, settled) if settled else 0
            running = (InstanceState.RUNNING,) if node.state is NodeState.PAUSED else BILLED  # or stopping
            if started or self._is_in(node.name, *running):
                starts[node.name] = min(started or self._now, self._now)
            if is_new or node.name in starts:
                found.append(replace(node, instance_id=key))
        if not found:
            return cluster
        if cluster.timers.coordinator in starts and self._is_in(cluster.timers.coordinator, *BILLED):
            cluster = clear_pause_reason(cluster)
        if not all(self._is_known_run(node.name) for node in found):
            cluster = as_incomplete(cluster)
        return start_counting(cluster.with_nodes(*found), starts)

    def _find_uncounted_start(self, key: str, settled: float) -> float:
        """Return when an instance that the ledger takes for stopped has run from, or 0 if it has not."""
        instance, late = self._listing.get(key), settled + SHUTDOWN_SECONDS
        starts = [
            max(span.start, settled)
            for span in self._sightings.list_spans(key)
            if span.seen > settled and not 0 < span.off < late  # pausing it takes a while
        ]
        if instance and instance.started_at > settled + PRECISION:
            starts.append(instance.started_at)
        if starts:
            return min(starts)
        if not (instance and instance.started_at):
            return 0
        reported = self._powered_off if key == self._ids.get(self._original.timers.coordinator) else 0
        ran_on = instance.state is InstanceState.RUNNING or max(instance.stopped_at, reported or 0) > late
        return settled if ran_on else 0

    def _is_known_run(self, name: str) -> bool:
        """Return whether both ends of a paused node's last run are known, as after a failed `resume`."""
        instance, span = self._find(name), self._sightings.last(self._ids[name])
        if not (instance and instance.state is InstanceState.STOPPED and instance.id in self._recorded):
            return False
        return span.seen == span.off and span.start - PRECISION < instance.started_at < span.off + PRECISION

    def _skip_interruptions(self, cluster: ClusterRecord, running: Collection[str]) -> ClusterRecord:
        """Account for the nodes that have been stopped and started again since their meters started."""
        starts, ends, assumed, restarts = get_starts(cluster), {}, {}, {}
        for name in running:
            key, since = self._ids[name], starts[name]
            if (restart := self._sightings.last(key).start) > since + LAUNCH_TIME:
                most, fewest = self._sightings.measure(key, since, restart)
                ends[name], assumed[name], restarts[name] = since + most, most - fewest, restart
        return restart_meters(close_meters(cluster, ends, assumed), cluster, restarts)

    @cached_property
    def _witness(self) -> Instance | None:
        """The coordinator's instance or, if that is gone, any other that has stopped."""
        cluster = self._counted
        stopped = (node.name for node in cluster.nodes if self._is_in(node.name, InstanceState.STOPPED))
        return self._find(cluster.timers.coordinator) or self._find(next(stopped, ""))

    @cached_property
    def _power_off(self) -> PowerOff:
        key = self._witness.id if self._witness else ""
        span = self._sightings.last(key)
        power_off = explain_power_off(self._counted, self._context, self._witness, span, self._powered_off)
        log_power_off(self._counted, self._context, power_off)
        if power_off.time:
            self._sightings.confirm_stop([key], power_off.time)
        return power_off

    def _date_power_offs(self, nodes: Iterable[NodeRecord]) -> None:
        """Ask each console for the time, because a node may have stopped long before the witness."""
        starts = get_starts(self._counted)
        for node in filter(self._was_up, nodes):
            span = self._sightings.last(key := self._ids[node.name])
            if span.off - span.seen > PRECISION and self._find(node.name) != self._witness:
                since = max(starts[node.name], span.start)
                if time := find_reported_power_off(self._context, key, since):
                    self._sightings.confirm_stop([key], time)

    def _close(self, cluster: ClusterRecord, nodes: Sequence[NodeRecord]) -> ClusterRecord:
        reason, _, is_doubtful = self._power_off
        stopped = [node for node in nodes if self._is_in(node.name, InstanceState.STOPPED)]
        if reason:
            self._date_power_offs(stopped)
        # A mirror may be outdated, so what follows from it must not be remembered as a sighting.
        sightings = Sightings(self._sightings.encode()) if cluster.stored_on else self._sightings
        starts, ends, assumed = get_starts(cluster), {}, {}
        for node in nodes:
            key, since = self._ids[node.name], starts[node.name]
            sightings.limit(key, end := self._find_end(node, since, sightings.last(key)))
            most, fewest = sightings.measure(key, since, end)
            ends[node.name], assumed[node.name] = since + most, most - fewest
        explained = {node.name for node in nodes if self._is_explained(node)}
        may_be_earlier = cluster.limits.pause_when_idle or is_doubtful  # `resume` asks the coordinator
        if reason and may_be_earlier and assumed.get(cluster.timers.coordinator):
            rates = {name: meter.hourly or 0 for name, meter in cluster.ledger.meters.items()}
            intervals = (
                Interval(start=ends[name] - assumed[name], end=ends[name], hourly=rates.get(name, 0))
                for name in sorted(explained)
            )
            cluster = replace(confirm_pause(cluster, 0), unconfirmed_intervals=(*intervals,))
        cluster = mark_settled(close_meters(cluster, ends, assumed, charged=explained), self._now)
        if self._bills_stopped and any(node.state is not NodeState.PAUSED for node in stopped):
            cluster = replace(cluster, ledger=replace(cluster.ledger, incomplete=True))
        cluster = cluster.with_nodes(*(replace(node, instance_id=self._ids[node.name]) for node in stopped))
        return replace(mark_paused(cluster, stopped), paused_by=reason) if reason else cluster

    def _was_up(self, node: NodeRecord) -> bool:
        """Return whether a limit found a node running. An interrupted command may have left it paused."""
        left_paused = node.state is NodeState.PAUSED and node.instance_id in self._recorded
        return not left_paused or node.name == self._original.timers.coordinator

    def _is_explained(self, node: NodeRecord) -> bool:
        """Return whether a limit is the likely reason why a node is off."""
        cluster, (reason, time, _), key = self._original, self._power_off, self._ids[node.name]
        time = next((deadline for deadline, limit in list_deadlines(cluster) if limit == reason), time)
        if not (reason and key and self._was_up(node)):
            return False
        if self._sightings.last(key).off < time - SERVER_DELAY - PRECISION:
            return False
        terminates = node.kind in cluster.elastic or node.market == "spot"  # when it powers off
        return bool(self._find(node.name) or (terminates and self._find(cluster.timers.coordinator)))

    def _find_end(self, node: NodeRecord, since: float, span: Span) -> float:
        """Return the latest time at which a node that is off can have been running."""
        if not (node.requested or self._ids[node.name]):
            return since
        (reason, paused_at, _), end = self._power_off, span.off or self._now
        if not reason or node.name in self._original.undelivered_limits:
            return end
        bounds = (paused_at, *(time + SERVER_DELAY for time, _ in list_deadlines(self._original)))
        return min([end, *(time for time in bounds if time >= max(since, span.seen))])

    @property
    def _bills_stopped(self) -> bool:
        """Whether a node that has powered off may still be billed. A managed autoscaler prevents that."""
        capabilities = getattr(self._context.provider, "capabilities", None)
        return bool(getattr(capabilities, "bills_stopped", False)) and not self._original.autoscaler


def mark_paused(cluster: ClusterRecord, nodes: Iterable[NodeRecord]) -> ClusterRecord:
    current = filter(None, (cluster.node(node.name) for node in nodes if node.staying))
    return cluster.with_nodes(
        *(replace(n, state=NodeState.PAUSED, failure=None, public_ip=None, private_ip=None) for n in current)
    )
