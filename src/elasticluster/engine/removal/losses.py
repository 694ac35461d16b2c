"""Work out which data is lost, and what is kept, when instances are destroyed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from elasticluster.engine.inspection.live import may_have_services
from elasticluster.engine.interfaces.systems import HOME, StoredData
from elasticluster.engine.operation import Context
from elasticluster.engine.volumes.attach import get_volume_specs
from elasticluster.engine.volumes.filesystems import FORMATTED
from elasticluster.engine.worker_images import is_worker_image
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, PreparedImage, Volume


@dataclass(frozen=True, slots=True, kw_only=True)
class StopImpact:
    """The data that `stop` deletes and the resources it keeps.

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


def find_former_groups(cluster: ClusterRecord, wanted: Mapping[str, Sequence[str]]) -> dict[str, list[str]]:
    """Map each instance ID to the groups that its node has left or is about to leave.

    `wanted` holds the groups that each node kind should now belong to.
    """
    stored, earlier = cluster.setup.args.get("groups", {}), cluster.former_groups
    former = {}
    for node in cluster.nodes if may_have_services(cluster) else ():
        groups = {*earlier.get(node.instance_id or "", ()), *stored.get(node.kind, ())} - {
            *wanted.get(node.kind, ())
        }
        if groups and node.instance_id:
            former[node.instance_id] = sorted(groups)
    return former


def find_data(cluster: ClusterRecord, context: Context) -> list[StoredData]:
    """List the data that is stored on the nodes' local disks rather than on a volume."""
    if not may_have_services(cluster):
        return []
    home_is_kept = has_home_volume(cluster, context)
    return [data for data in context.setup.list_data(cluster) if data.description != HOME or not home_is_kept]


def read_stop_impact(cluster: ClusterRecord, context: Context) -> StopImpact:
    """Determine what `stop` deletes and keeps.

    This contacts no nodes and collects errors instead of raising them, so that a broken cluster can always be
    destroyed.
    """
    lost: list[str] = []
    volumes: list[Volume] = []
    images: list[PreparedImage] = []
    errors = []
    home_is_kept = False
    try:
        lost = [data.description for data in find_data(cluster, context) if data.description != HOME]
    except ElastiClusterError as error:
        errors.append(error.message)
    try:
        volumes = _list_volumes(cluster, context)
        home_is_kept = has_home_volume(cluster, context)
        images = context.provider.list_images() if context.provider.captures_instances else []
    except ElastiClusterError as error:
        errors.append(error.message)
    if any(is_worker_image(image, cluster.uuid) for image in images):
        lost.append("its worker images")
    ours, images = (cluster.owner, cluster.template), [item for item in images if not is_worker_image(item)]
    return StopImpact(
        lost=tuple(lost) if home_is_kept else (HOME, *lost),
        volumes=tuple(volumes),
        images=tuple(image for image in images if (image.tags.owner, image.tags.template) == ours),
        errors=tuple(errors),
    )


def has_home_volume(cluster: ClusterRecord, context: Context) -> bool:
    """Return whether ``/home`` is on a volume. A cloud volume counts only once it is formatted."""
    name = next((spec.name for spec in get_volume_specs(cluster) if spec.mount == HOME), None)
    if name is None or context.provider.shares_kernel:
        return name is not None
    return may_have_services(cluster) and any(
        volume.name == name and volume.state == FORMATTED for volume in _list_volumes(cluster, context)
    )


def _list_volumes(cluster: ClusterRecord, context: Context) -> list[Volume]:
    names = {spec.name for spec in get_volume_specs(cluster)}
    if not names:
        return []
    instances = {node.instance_id for node in cluster.nodes}
    return [
        volume
        for volume in context.provider.list_volumes()
        if volume.instance in instances or (volume.name in names and volume.owner == cluster.owner)
    ]
