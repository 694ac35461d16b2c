"""Compare a record with a listing and the spans, to find the time that it has not counted."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from elasticluster.engine._accounting.spans import BILLED, LAUNCH_TIME, SHUTDOWN_SECONDS, Sightings, Span
from elasticluster.engine._accounting.stored import get_meters, get_uptime, tracks_cost
from elasticluster.engine._accounting.totals import get_rate
from elasticluster.engine.plan import find_instance_ids
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeRecord, NodeSpec, NodeState


class Survey:
    """A record, a listing and the sightings. Without a listing, the nodes are assumed to be still running.

    Attributes:
        ids: each node's instance ID, or an empty string.
        new: the nodes whose instances the record has only just learned of.
        nodes: the nodes that the listing says something about.
    """

    def __init__(
        self,
        cluster: ClusterRecord,
        sightings: Sightings,
        listing: Sequence[Instance] | None,
        now: float,
        adopted: Collection[str] = (),
    ) -> None:
        self.cluster, self.sightings, self.now, self.meters = cluster, sightings, now, get_meters(cluster)
        self.instances = {
            item.id: item for item in listing or () if item.state is not InstanceState.TERMINATED
        }
        self.ids = find_instance_ids(cluster, {node.name for node in cluster.nodes}, self.instances.values())
        self._uptime, self.is_listed = get_uptime(cluster), listing is not None
        self.new = {*adopted, *(node.name for node in cluster.nodes if not node.instance_id)}
        self.nodes = [node for node in cluster.nodes if self._is_relevant(node)]

    def _is_relevant(self, node: NodeRecord) -> bool:
        if node.name in self.meters:
            return not (self.is_listed and node.untagged and not self.find(node.name))
        is_stopping = node.state is NodeState.PAUSED and self.is_in(node.name, InstanceState.PENDING)
        return self.is_listed and bool(self.ids[node.name]) and not is_stopping

    def find(self, name: str) -> Instance | None:
        return self.instances.get(self.ids.get(name, ""))

    def is_in(self, name: str, *states: InstanceState) -> bool:
        return bool((instance := self.find(name)) and instance.state in states)

    def has_strangers(self) -> bool:
        """Return whether instances may have run that the record does not know of."""
        if self.cluster.stored_on and not self.find(self.cluster.stored_on):
            return True
        builders = {build.batch for build in self.cluster.image_builds.values()}  # counted separately
        return any(
            self.instances[key].state is not InstanceState.ERROR
            and self.instances[key].tags.batch not in builders
            and not self.sightings.last(key).off  # a listing can lag behind a removal
            for key in self.instances.keys() - self.ids.values()
        )

    def never_started(self, node: NodeRecord) -> bool:
        """Return whether a node has a meter only because a command was about to start it."""
        instance, meter = self.find(node.name), self.meters.get(node.name)
        if instance and meter and instance.state is InstanceState.STOPPED:
            return 0 < instance.started_at <= instance.stopped_at < meter.since
        return not (node.requested or self.ids[node.name])

    def get_cursor(self, node: NodeRecord) -> float:
        """Return the time up to which the record has counted a node."""
        if meter := self.meters.get(node.name):
            return meter.since
        if node.name in self.new:
            return 0
        return self._uptime.ended.get(node.name) or self._uptime.settled or self.now

    def list_spans(self, node: NodeRecord) -> list[Span]:
        """Return the spans of a node that the record has not counted. The first starts with its meter."""
        if self.never_started(node):
            return []
        since = self.get_cursor(node)
        spans = self.sightings.list_after(self.ids[node.name], since)
        if node.name not in self.meters:
            spans = [span for span in spans if _is_new_run(span, since)]
        elif spans and spans[0].start <= since + LAUNCH_TIME:
            spans[0] = spans[0]._replace(start=since)
        else:  # no listing has shown the meter's own span
            spans.insert(0, Span(since, since, spans[0].start if spans else 0))
        is_last_settled = self.is_listed and spans and (spans[-1].off or self.is_in(node.name, *BILLED))
        if spans and not is_last_settled:
            spans[-1] = spans[-1]._replace(off=self.now)
        spans = [span._replace(start=max(span.start or span.seen, since)) for span in spans]
        return [span._replace(seen=max(span.seen, span.start)) for span in spans if span.start]

    def list_unpriced(self) -> list[NodeSpec]:
        """Return the specs whose prices are missing for the uncounted spans.

        Nodes whose meters have no price either are skipped.
        """
        nodes = {
            (node.kind, flavor): node
            for node in self.nodes
            if node.name not in self.meters or self.meters[node.name].hourly is not None
            for span in self.list_spans(node)
            for flavor in (span.flavor, span.former, node.spec.flavor if span.off else "")
            if flavor and self.cluster.ledger.prices
        }
        specs = (replace(node.spec, flavor=flavor) for (_, flavor), node in nodes.items())
        return [spec for spec in specs if get_rate(self.cluster, spec) is None]

    def is_priced(self, name: str) -> bool:
        return name in self.cluster.ledger.meters if name in self.meters else tracks_cost(self.cluster)

    def list_rates(self, node: NodeRecord, spans: Sequence[Span]) -> list[float | None]:
        """Return the hourly rate of each span.

        The meter's own span keeps the meter's rate, unless the node's price depends on its flavor.
        """
        cluster, meter = self.cluster, self.meters.get(node.name)
        if not self.is_priced(node.name):
            return [0] * len(spans)
        rates = [get_rate(cluster, replace(node.spec, flavor=s.flavor or node.spec.flavor)) for s in spans]
        return [self.get_flavor_rate(node, spans[0].flavor, meter.hourly), *rates[1:]] if meter else rates

    def get_flavor_rate(self, node: NodeRecord, flavor: str, default: float | None) -> float | None:
        """Return a node's list price with a flavor, or `default` if its price does not depend on that."""
        cluster = self.cluster
        has_list_price = any(key.startswith(f"{node.kind}:") for key in cluster.ledger.prices)
        depends_on_flavor = has_list_price and node.kind not in cluster.limits.hourly_costs
        is_listed = flavor and depends_on_flavor and self.is_priced(node.name)
        return get_rate(cluster, replace(node.spec, flavor=flavor)) if is_listed else default


def _is_new_run(span: Span, counted: float) -> bool:
    """Return whether a span is a further run, rather than the shutdown of one that has been counted."""
    outlasted_shutdown = span.seen > counted and span.off > counted + SHUTDOWN_SECONDS
    return not span.off or span.start > counted or outlasted_shutdown
