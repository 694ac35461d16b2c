"""Bring a record into line with a listing: observe the instances, explain any pause, and count the spans."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from elasticluster.engine._accounting import observe
from elasticluster.engine._accounting.prices import add_prices
from elasticluster.engine._accounting.spans import BILLED, Sightings
from elasticluster.engine._accounting.survey import Survey
from elasticluster.engine.flavors import adopt_flavors
from elasticluster.engine.limits.pause import explain_stops, mark_paused
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import list_builders
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.sweep import adopt_workers
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeState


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
        powered_off: when the coordinator says that a limit last powered it off, if it has been asked.
    """
    now, cluster = context.wall_time(), count_builders(cluster, context, listing)
    with observe.editing(context.log) as sightings:
        if listing is None:
            return observe.count_spans(Survey(cluster, sightings, None, now), {})
        sightings.keep({*(item.id for item in listing), *(node.instance_id for node in cluster.nodes)})
        survey = _observe(cluster, context, listing, sightings, now)
        cluster = _count(survey, context, powered_off)
        if adopt and (adopted := adopt_workers(cluster, listing)) != cluster:
            known = {node.instance_id for node in cluster.nodes}
            new = {node.name for node in adopted.nodes if node.instance_id not in known}
            survey = _observe(adopted, context, listing, sightings, now, new)
            cluster = _count(survey, context, powered_off)
    return observe.note_gap(cluster) if survey.has_strangers() else cluster


def count_builders(
    cluster: ClusterRecord, context: Context, listing: Sequence[Instance] | None
) -> ClusterRecord:
    """Return the record with the time of its image builders in the totals."""
    if not cluster.image_builds:
        return cluster
    builders = None if listing is None else {item.tags.kind: item for item in list_builders(cluster, listing)}
    now = context.wall_time()
    return observe.note_builders(cluster, builders, now, bills_stopped=bills_stopped(context.provider))


def bills_stopped(provider: CloudProvider) -> bool:
    return bool(getattr(getattr(provider, "capabilities", None), "bills_stopped", False))


def _observe(
    cluster: ClusterRecord,
    context: Context,
    listing: Sequence[Instance],
    sightings: Sightings,
    now: float,
    adopted: Collection[str] = (),
) -> Survey:
    survey = Survey(adopt_flavors(cluster, context.provider, listing), sightings, listing, now, adopted)
    flavors = {node.name: node.spec.flavor for node in cluster.nodes}
    observe.log_listing(survey, flavors if context.provider.can_change_flavors() else {})
    survey.cluster = add_prices(survey.cluster, context.provider, survey.list_unpriced(), now)
    return survey


def _count(survey: Survey, context: Context, powered_off: float | None) -> ClusterRecord:
    before, coordinator = survey.cluster, survey.cluster.timers.coordinator
    observe.log_power_off(survey, coordinator, powered_off)
    ran = [node for node in survey.nodes if survey.list_spans(node)]
    off = [node for node in ran if not survey.is_in(node.name, *BILLED)]
    reason, stops = explain_stops(survey, context, off, powered_off) if off else ("", {})
    cluster = observe.count_spans(survey, stops)
    if coordinator not in survey.meters and coordinator in cluster.ledger.meters:  # somebody has started it
        cluster = replace(cluster, paused_by="")
    stopped = [node for node in off if survey.is_in(node.name, InstanceState.STOPPED)]
    if _bills_stopped(before, context) and any(node.state is not NodeState.PAUSED for node in stopped):
        cluster = observe.note_cost_gap(cluster)
    found = [*stopped, *(node for node in survey.nodes if node.name not in survey.meters)]
    cluster = cluster.with_nodes(
        *(replace(node, instance_id=survey.ids[node.name]) for node in found if not node.instance_id)
    )
    return replace(mark_paused(cluster, stopped), paused_by=reason) if reason else cluster


def _bills_stopped(cluster: ClusterRecord, context: Context) -> bool:
    """Return whether a node that has powered off may still be billed. A managed autoscaler prevents that."""
    return bills_stopped(context.provider) and not cluster.autoscaler
