"""Pure functions that compare desired and actual state to produce a plan."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from elasticluster.engine.interfaces.hosts import HostPlan
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeRecord, NodeSpec, NodeState, Tags
from elasticluster.naming import is_builder

_DEAD_STATES = frozenset({InstanceState.ERROR, InstanceState.TERMINATED})
_NO_OVERRIDES: Mapping[str, NodeSpec] = {}


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    spec: NodeSpec
    names: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class FlavorChange:
    """A new flavor for an existing instance. `restarts` is whether a running one has to be shut down."""

    instance: str
    old: str
    new: str
    restarts: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class StartPlan:
    """The actions that `start` will take.

    Attributes:
        present: existing instances by node name, including those matched only by tags.
        resume: names of the nodes whose instance is stopped.
        create: batches of nodes to create.
        discard: IDs of broken instances to replace.
        leaving: instance IDs of nodes pending removal, by node name; an unknown ID is empty.
        unmatched: instances that have this cluster's UUID but match no node.
        kinds_there: node kinds that already have an instance, and so keep their stored specification.
        flavors: the confirmed flavor changes, by node name.
        replaced: the data lost by recreating each previously used node, by name. Set by the preflight.
        reboot: names of the running nodes that lose the server of their ``/home``. Set by the preflight.
        hosts: the existing hosts to claim, and how they will change. Set by the preflight.
        forecast: the record with the resulting prices and deadlines. Set by a dry run.
    """

    present: Mapping[str, Instance] = field(default_factory=dict)
    resume: tuple[str, ...] = ()
    create: tuple[Batch, ...] = ()
    discard: tuple[str, ...] = ()
    leaving: Mapping[str, str] = field(default_factory=dict)
    unmatched: tuple[Instance, ...] = ()
    kinds_there: frozenset[str] = frozenset()
    flavors: Mapping[str, FlavorChange] = field(default_factory=dict)
    replaced: Mapping[str, str] = field(default_factory=dict)
    reboot: tuple[str, ...] = ()
    hosts: tuple[HostPlan, ...] = ()
    forecast: ClusterRecord | None = field(default=None, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class StopPlan:
    """The IDs of the instances that `stop` will destroy, whether recorded or found by tag."""

    instances: tuple[str, ...] = ()


def plan_start(
    cluster: ClusterRecord, instances: Sequence[Instance], specs: Mapping[str, NodeSpec] = _NO_OVERRIDES
) -> StartPlan:
    """Compare the nodes that a cluster should have with the instances that carry its UUID.

    Args:
        cluster: the cluster, with a node record for each desired node.
        instances: all instances with the cluster's UUID, in any order.
        specs: node specifications by kind. They override the stored ones for kinds that have no instances.
    """
    instances = omit_builders(cluster, instances)
    alive = [instance for instance in instances if instance.state not in _DEAD_STATES]
    broken = [instance for instance in instances if instance.state is InstanceState.ERROR]
    found, unmatched = _match_instances(cluster.nodes, alive)
    present = {node.name: found[node.name] for node in cluster.nodes if node.staying and node.name in found}
    missing = [node for node in cluster.nodes if node.staying and node.name not in present]
    wanted = {node.instance_id for node in missing} | {node.name for node in missing}
    leaving = [node.name for node in cluster.nodes if node.state is NodeState.LEAVING]
    kinds_there = frozenset(node.kind for node in cluster.nodes if node.name in found)
    new = {kind: spec for kind, spec in specs.items() if kind not in kinds_there}
    replaced = [instance for instance in broken if instance.id in wanted or instance.tags.node in wanted]
    return StartPlan(
        present=present,
        resume=tuple(n for n, instance in present.items() if instance.state is InstanceState.STOPPED),
        create=_group_into_batches(missing, new),
        discard=tuple(instance.id for instance in replaced),
        leaving=find_instance_ids(cluster, leaving, instances),
        unmatched=(*unmatched, *(instance for instance in broken if instance not in replaced)),
        kinds_there=kinds_there,
    )


def list_builders(cluster: ClusterRecord, instances: Iterable[Instance]) -> list[Instance]:
    """Return the cluster's image builders that still exist."""
    alive = (item for item in instances if item.state is not InstanceState.TERMINATED)
    return [item for item in alive if _is_builder(cluster, item.tags)]


def omit_builders(cluster: ClusterRecord, instances: Iterable[Instance]) -> list[Instance]:
    return [item for item in instances if not _is_builder(cluster, item.tags)]


def _is_builder(cluster: ClusterRecord, tags: Tags) -> bool:
    """Return whether an instance's tags are those of an image builder.

    The name is not enough: some clouds do not tag an instance with it, and a program can give a node a
    builder's name.
    """
    build = cluster.image_builds.get(tags.kind)
    return bool(build and build.batch == tags.batch) or (
        is_builder(tags.node) and not cluster.node(tags.node)
    )


def find_instance_ids(
    cluster: ClusterRecord, names: Collection[str], instances: Iterable[Instance]
) -> dict[str, str]:
    """Map each named node to the ID of its live instance.

    A node with no live instance maps to its recorded ID, or to an empty string if it has none.
    """
    existing = [instance for instance in instances if instance.state is not InstanceState.TERMINATED]
    found, _ = _match_instances(cluster.nodes, existing)
    return {
        node.name: found[node.name].id if node.name in found else node.instance_id or ""
        for node in cluster.nodes
        if node.name in names
    }


def plan_stop(cluster: ClusterRecord, instances: Sequence[Instance]) -> StopPlan:
    recorded = [node.instance_id for node in cluster.nodes if node.instance_id]
    found = [instance.id for instance in instances if instance.state is not InstanceState.TERMINATED]
    return StopPlan(instances=tuple(dict.fromkeys([*recorded, *found])))


def _match_instances(
    nodes: Sequence[NodeRecord], instances: Sequence[Instance]
) -> tuple[dict[str, Instance], tuple[Instance, ...]]:
    """Match nodes to instances by ID, then by node and batch tags, then by batch tag alone.

    Instances from a bulk request may have no node tag. They are assigned to that request's nodes in launch
    order.
    """
    unassigned = {
        instance.id: instance for instance in sorted(instances, key=lambda m: (m.launch_index, m.id))
    }
    matched: dict[str, Instance] = {}
    for node in nodes:
        if node.instance_id in unassigned:
            matched[node.name] = unassigned.pop(node.instance_id)
    by_name: dict[str, list[Instance]] = defaultdict(list)
    by_batch: dict[str, list[Instance]] = defaultdict(list)
    for instance in unassigned.values():
        if instance.tags.node:
            by_name[instance.tags.node].append(instance)
        elif instance.tags.batch:
            by_batch[instance.tags.batch].append(instance)
    for node in nodes:
        # The batch token is stored before the request, so an instance with another token cannot match.
        tagged = [candidate for candidate in by_name[node.name] if node.batch in (None, candidate.tags.batch)]
        candidates = tagged or by_batch[node.batch or ""]
        if node.name not in matched and candidates:
            matched[node.name] = unassigned.pop(candidates.pop(0).id)
    in_order = {node.name: matched[node.name] for node in nodes if node.name in matched}
    return in_order, tuple(unassigned.values())


def _group_into_batches(nodes: Iterable[NodeRecord], specs: Mapping[str, NodeSpec]) -> tuple[Batch, ...]:
    """Group nodes into launch batches, each containing nodes that differ only in name."""
    groups: list[tuple[NodeSpec, list[str]]] = []
    for node in nodes:
        wanted = specs.get(node.kind, node.spec)
        for spec, names in groups:
            if spec == wanted:
                names.append(node.name)
                break
        else:
            groups.append((wanted, [node.name]))
    return tuple(Batch(spec=spec, names=tuple(names)) for spec, names in groups)
