"""Work out which data is lost, and what is kept, when instances are destroyed."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from elasticluster.engine.live import may_have_services
from elasticluster.engine.operation import Context
from elasticluster.engine.systems import HOME, StoredData
from elasticluster.engine.volumes import volumes_of
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, PreparedImage, Volume


@dataclass(frozen=True, slots=True, kw_only=True)
class StopImpact:
    """What destroying a cluster deletes, and what outlives it.

    Attributes:
        lost: descriptions of the deleted data.
        volumes: the cluster's volumes, which are kept.
        images: the images baked for its template, which are kept.
        errors: why these lists may be incomplete.
    """

    lost: tuple[str, ...] = ()
    volumes: tuple[Volume, ...] = ()
    images: tuple[PreparedImage, ...] = ()
    errors: tuple[str, ...] = ()


def find_data(cluster: ClusterRecord, context: Context) -> list[StoredData]:
    """Return the data that is on the nodes' own disks, not on a volume."""
    if not may_have_services(cluster):
        return []
    mounts = {spec.mount for spec in volumes_of(cluster)}
    return [data for data in context.setup.list_data(cluster) if data.description not in mounts]


def describe_data(found: Collection[StoredData], name: str) -> str:
    """List the data that a node holds; empty if it holds none."""
    return ", ".join(
        f"its share of {data.description}" if len(data.nodes) > 1 else data.description
        for data in found
        if name in data.nodes
    )


def read_stop_impact(cluster: ClusterRecord, context: Context) -> StopImpact:
    """Contact no node and raise no error, so that a broken cluster can always be destroyed."""
    lost: list[str] = []
    volumes: list[Volume] = []
    images: list[PreparedImage] = []
    errors = []
    try:
        lost = [data.description for data in find_data(cluster, context) if data.description != HOME]
    except ElastiClusterError as error:
        errors.append(error.message)
    try:
        volumes = _list_volumes(cluster, context)
        images = context.provider.list_images() if context.provider.captures_instances else []
    except ElastiClusterError as error:
        errors.append(error.message)
    kept = {volume.name for volume in volumes}
    home_is_kept = any(spec.mount == HOME and spec.name in kept for spec in volumes_of(cluster))
    ours = (cluster.owner, cluster.template)
    return StopImpact(
        lost=tuple(lost) if home_is_kept else (HOME, *lost),
        volumes=tuple(volumes),
        images=tuple(image for image in images if (image.tags.owner, image.tags.template) == ours),
        errors=tuple(errors),
    )


def _list_volumes(cluster: ClusterRecord, context: Context) -> list[Volume]:
    names = {spec.name for spec in volumes_of(cluster)}
    if not names:
        return []
    instances = {node.instance_id for node in cluster.nodes}
    return [
        volume
        for volume in context.provider.list_volumes()
        if volume.instance in instances or (volume.name in names and volume.owner == cluster.owner)
    ]
