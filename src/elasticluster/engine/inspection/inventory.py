"""Account for every instance that has a cluster's tag, even if the record is outdated."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from elasticluster.engine._accounting.spans import BILLED
from elasticluster.engine._accounting.totals import get_price
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.flavors import with_actual_flavor
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import list_builders, plan_start
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import SET_UP, ClusterRecord, Instance, Meter


@dataclass(frozen=True, slots=True, kw_only=True)
class Inventory:
    """A cluster according to the cloud's listing.

    Attributes:
        cluster: the reconciled record, for display only.
        instances: by node name.
        others: the instances that belong to no node, except the builders.
        builders: the instances that build worker images.
        unknown: the running workers whose state and host keys only the frontend's record has.
        error: why there is no listing.
    """

    cluster: ClusterRecord
    instances: Mapping[str, Instance] = field(default_factory=dict)
    others: tuple[Instance, ...] = ()
    builders: tuple[Instance, ...] = ()
    unknown: frozenset[str] = frozenset()
    error: CloudProviderError | None = None


def read_inventory(cluster: ClusterRecord, context: Context, *, outdated: bool = False) -> Inventory:
    """List the instances. An `outdated` record gets the workers that exist now, instead of its own."""
    try:
        listing = list_cluster_instances(cluster, context.provider)
    except CloudProviderError as error:
        return Inventory(cluster=reconcile(cluster, context, None), error=error)
    cluster = reconcile(cluster, context, listing, adopt=outdated)
    by_id, plan = {instance.id: instance for instance in listing}, plan_start(cluster, listing)
    recorded = {node.name: by_id[node.instance_id] for node in cluster.nodes if node.instance_id in by_id}
    instances = {**plan.present, **recorded}
    running = {name for name, instance in instances.items() if instance.state in BILLED}
    workers = [node for node in cluster.nodes if outdated and node.kind in cluster.elastic]
    gone = {node.name for node in workers} - plan.present.keys() - running
    cluster = replace(cluster, nodes=tuple(node for node in cluster.nodes if node.name not in gone))
    others = tuple(instance for instance in plan.unmatched if instance not in recorded.values())
    builders = tuple(list_builders(cluster, listing))
    return Inventory(
        cluster=_add_rates(cluster, context, (*others, *builders)),
        instances=instances,
        others=others,
        builders=builders,
        unknown=frozenset(node.name for node in workers if node.state not in SET_UP) & running,
    )


def _add_rates(cluster: ClusterRecord, context: Context, instances: Sequence[Instance]) -> ClusterRecord:
    """Include instances that belong to no node in the hourly cost, if their kind has a price.

    The cost is unknown if one has a flavor that the record has no price for.
    """
    specs, meters = {spec.kind: spec for spec in cluster.specs if get_price(cluster, spec)}, {}
    for instance in instances:
        if instance.state in BILLED and (spec := specs.get(instance.tags.kind)):
            price = get_price(cluster, with_actual_flavor(spec, context.provider, instance))
            meters[instance.id] = Meter(since=context.wall_time(), hourly=price.hourly if price else None)
    return replace(cluster, ledger=replace(cluster.ledger, meters={**cluster.ledger.meters, **meters}))
