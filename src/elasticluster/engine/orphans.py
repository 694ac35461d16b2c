"""Find, delete and adopt tagged cloud resources that belong to no stored cluster."""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime

from elasticluster.engine.events import ignore
from elasticluster.engine.managed import identity
from elasticluster.engine.operation import update_from_instance
from elasticluster.engine.ports import Clock, CloudProvider
from elasticluster.engine.sweep import destroy_all
from elasticluster.engine.wait import SystemClock
from elasticluster.engine.worker_images import delete_worker_images, is_worker_image, list_all_images
from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.model import (
    ClusterRecord,
    Instance,
    InstanceState,
    NodeRecord,
    NodeSpec,
    NodeState,
    Resource,
    Tags,
)
from elasticluster.naming import NodeNamingPolicy, check_node_name, is_builder, is_uuid

_IMAGE = "worker image"


@dataclass(frozen=True, slots=True, kw_only=True)
class Orphan:
    """A tagged cluster with no stored record.

    Attributes:
        tags: the cluster-wide tags, without the per-instance ones.
        instances: its instances, excluding terminated ones.
        resources: its shared resources, its worker images, and the identity of its autoscaler.
        has_identity: whether ElastiCluster created an identity for its autoscaler.
    """

    tags: Tags
    instances: tuple[Instance, ...] = ()
    resources: tuple[Resource, ...] = ()
    has_identity: bool = False

    @property
    def created(self) -> float | None:
        """The creation time as a Unix timestamp, or None if the tag is missing or invalid."""
        try:
            timestamp = datetime.fromisoformat(self.tags.created)
        except ValueError:
            return None
        return (timestamp if timestamp.tzinfo else timestamp.replace(tzinfo=UTC)).timestamp()

    @property
    def forged(self) -> bool:
        """Whether the UUID tag is malformed, which means that ElastiCluster did not write it."""
        return not is_uuid(self.tags.uuid)


def find(provider: CloudProvider) -> list[Orphan]:
    """Return all tagged resources on a cloud, grouped by cluster and sorted by name and creation time.

    Read the stored records *after* this call. A record is written before its resources are created, so a
    cluster that is just starting is then never mistaken for an orphan.

    Raises:
        CloudProviderError: the cloud query failed.
    """
    instances, identities = provider.list_instances(), identity.list_all(provider)
    managed = {item.tags.uuid for item in identities}
    found = group_by_cluster(instances, [*provider.list_resources(), *identities, *_list_images(provider)])
    return [replace(orphan, has_identity=orphan.tags.uuid in managed) for orphan in found]


def _list_images(provider: CloudProvider) -> list[Resource]:
    """Return the clusters' own worker images. A user who may not list images has built none."""
    with contextlib.suppress(CredentialsError):
        images = filter(is_worker_image, list_all_images(provider))
        return [Resource(type=_IMAGE, id=image.id, tags=image.tags) for image in images]
    return []


def group_by_cluster(instances: Iterable[Instance], resources: Iterable[Resource]) -> list[Orphan]:
    alive: dict[str, list[Instance]] = defaultdict(list)
    shared: dict[str, list[Resource]] = defaultdict(list)
    for instance in instances:
        if instance.state is not InstanceState.TERMINATED:
            alive[instance.tags.uuid].append(instance)
    for resource in resources:
        shared[resource.tags.uuid].append(resource)
    orphans = [_build_orphan(alive[uuid], shared[uuid]) for uuid in {**alive, **shared}]
    return sorted(orphans, key=lambda orphan: (orphan.tags.name, orphan.tags.created, orphan.tags.uuid))


def remove(orphan: Orphan, provider: CloudProvider, clock: Clock | None = None) -> dict[str, str]:
    """Destroy an orphan's instances, identity and shared resources.

    Returns:
        error messages by instance ID. Shared resources are kept if any instance remains.

    Raises:
        CloudProviderError: the instances cannot be listed.
    """
    failures = provider.stop_instances([instance.id for instance in orphan.instances])
    active = any(instance.state is not InstanceState.STOPPED for instance in orphan.instances)
    if active and provider.grants_identities and not failures:
        # Tags do not say whether an autoscaler has launched workers since the listing.
        failures = destroy_all(provider, orphan.tags.uuid, clock or SystemClock())
    errors = {instance: str(error) for instance, error in failures.items()}
    if errors:
        return errors
    steps = {"autoscaler identity": provider.release_identity} if orphan.has_identity else {}
    for label, release in {**steps, "shared resources": provider.release}.items():
        try:
            release(orphan.tags.uuid)
        except CloudProviderError as error:
            errors[label] = str(error)
    if any(resource.type == _IMAGE for resource in orphan.resources):
        errors |= delete_worker_images(provider, orphan.tags.uuid, clock or SystemClock(), ignore)
    return errors


def rebuild(orphan: Orphan, base: ClusterRecord, specs: Mapping[str, NodeSpec]) -> ClusterRecord:
    """Rebuild a cluster record from tags.

    Args:
        base: a record created from the template, without nodes.
        specs: the template's node specifications by kind, in order. Nodes of other kinds can be listed and
            destroyed, but not recreated.
    """
    nodes = _rebuild_nodes([item for item in orphan.instances if not is_builder(item.tags.node)], specs)
    kinds = dict.fromkeys([*specs, *(node.kind for node in nodes)])
    return replace(
        base,
        uuid=orphan.tags.uuid,
        owner=orphan.tags.owner,
        created=orphan.created or 0.0,
        kinds=tuple(kinds),
        nodes=tuple(nodes),
        ready=False,
        adopted=True,
    ).without(())


def _build_orphan(instances: Sequence[Instance], shared: Sequence[Resource]) -> Orphan:
    tags = [*(item.tags for item in shared), *(item.tags for item in instances)]
    return Orphan(
        tags=replace(tags[0], kind="", batch="", node=""), instances=tuple(instances), resources=tuple(shared)
    )


def _rebuild_nodes(instances: Sequence[Instance], specs: Mapping[str, NodeSpec]) -> list[NodeRecord]:
    """Return a node record for each instance.

    A name is generated for any instance whose node tag is missing, invalid or a duplicate.
    """
    ordered = sorted(instances, key=lambda item: (item.tags.kind, item.tags.node, item.launch_index, item.id))
    named: dict[str, Instance] = {}
    unnamed = []
    for instance in ordered:
        if _is_node_name(instance.tags.node) and instance.tags.node not in named:
            named[instance.tags.node] = instance
        else:
            unnamed.append(instance)
    naming = NodeNamingPolicy()
    for name in named:
        with contextlib.suppress(ValueError):
            naming.use(naming.parse(name)["kind"], name)
    for instance in unnamed:
        named[naming.new(_get_kind(instance).lower())] = instance
    return [_rebuild_node(name, instance, specs) for name, instance in named.items()]


def _rebuild_node(name: str, instance: Instance, specs: Mapping[str, NodeSpec]) -> NodeRecord:
    kind = _get_kind(instance)
    user = next((spec.image_user for spec in specs.values()), "")
    unknown = NodeSpec(kind=kind, image_id="", image_user=user, flavor="")
    node = NodeRecord(name=name, spec=specs.get(kind, unknown), batch=instance.tags.batch or None)
    paused = instance.state is InstanceState.STOPPED
    current = update_from_instance(replace(node, state=NodeState.CREATING), instance)
    return replace(current, state=NodeState.PAUSED) if paused else current


def _get_kind(instance: Instance) -> str:
    return instance.tags.kind or "node"


def _is_node_name(name: str) -> bool:
    try:
        check_node_name(name)
    except ValueError:
        return False
    return True
