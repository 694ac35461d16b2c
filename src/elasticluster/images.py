"""Bake, list and delete a template's node images."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from elasticluster._util.hints import CommandLine
from elasticluster.cluster import Cluster
from elasticluster.conf import Creator
from elasticluster.engine.bake import Baked, Kept, delete_images, list_template_images
from elasticluster.engine.events import Listener, Notice, ignore
from elasticluster.engine.images.keys import is_cache_key
from elasticluster.engine.operation import is_bake
from elasticluster.exceptions import ClusterConflict, ClusterNotFound
from elasticluster.model import PreparedImage
from elasticluster.providers import AbstractCloudProvider


def bake_name(template: str) -> str:
    """Return the name of the temporary cluster used to bake a template's images."""
    return f"bake-{template}"


def bake(
    creator: Creator, template: str, listener: Listener = ignore, *, force: bool = False
) -> tuple[Baked, ...]:
    """Build images with a template's software preinstalled, so that its nodes start faster.

    Leftovers from an earlier bake are deleted first, and outdated images afterward.

    Args:
        force: rebuild images even if they are up to date.

    Returns:
        one result per image. Several node kinds may share an image.

    Raises:
        ConfigurationError: the template is missing or invalid.
        ClusterConflict: an existing cluster has the name reserved for baking.
        ElastiClusterError: the bake could not start, or a failure affects all images.
    """
    cluster = _create_bake_cluster(creator, template)
    _delete_leftover_cluster(creator, template, listener)
    cluster.listener = listener
    return cluster.bake(creator.node_specs(template), force=force)


def survey(creator: Creator, template: str) -> tuple[Kept, ...]:
    """Return the images baked for a template and any other baked images that it uses.

    If the template is no longer configured, all configured clouds are searched.

    Raises:
        ConfigurationError: the template is invalid, or is unknown and has no images.
    """
    if template in creator.configuration.template_names():
        return _create_bake_cluster(creator, template).images(creator.node_specs(template))
    owner = creator.create_repository().owner
    clouds = _cloud_providers(creator, template)
    images = {image.id: image for cloud in clouds for image in list_template_images(cloud, owner, template)}
    _reject_unknown_template(creator, template, images)
    return tuple(Kept(image=image, kinds=()) for image in images.values())


def remove(creator: Creator, template: str) -> Mapping[str, str]:
    """Delete a template's baked images, even if the template is no longer configured.

    Returns:
        an error message for each image, empty if the image was deleted.

    Raises:
        ClusterLocked: the template is being baked.
        ConfigurationError: the template is invalid, or is unknown and has no images.
    """
    repository = creator.create_repository()
    results: dict[str, str] = {}
    with repository.store.lock(bake_name(template)):
        for cloud in _cloud_providers(creator, template):
            results |= delete_images(cloud, repository.owner, template)
    _reject_unknown_template(creator, template, results)
    return results


def is_cached(image: PreparedImage) -> bool:
    """Return whether an image was cached automatically, as opposed to baked."""
    return is_cache_key(image.key)


def is_unused_cache(provider: AbstractCloudProvider, image: PreparedImage) -> bool:
    """Return whether an image was cached automatically and no instance uses it."""
    return is_cached(image) and not provider.is_image_in_use(image.id)


def _cloud_providers(creator: Creator, template: str) -> list[AbstractCloudProvider]:
    """Return the template's cloud provider, or all providers if the template is no longer configured."""
    if template in creator.configuration.template_names():
        return [creator.create_cloud_provider(template)]
    return creator.cloud_providers()


def _reject_unknown_template(creator: Creator, template: str, images: Collection[object]) -> None:
    """Raise an error if the template has no images and is not configured, which suggests a typo."""
    if not images:
        creator.configuration.template(template)


def _create_bake_cluster(creator: Creator, template: str) -> Cluster:
    return creator.create_cluster(template, bake_name(template))


def _delete_leftover_cluster(creator: Creator, template: str, listener: Listener) -> None:
    name = bake_name(template)
    try:
        leftover = creator.load_cluster(name)
    except ClusterNotFound:
        return
    if not is_bake(leftover.record):
        raise ClusterConflict(
            f"Cannot bake: the temporary cluster name '{name}' is already in use.",
            hint=f"To destroy that cluster and its data: {CommandLine('stop', name)}",
        )
    survey(creator, template)  # rejects an invalid template before anything is deleted
    listener(Notice(f"Deleting cluster '{name}', left over from an earlier bake."))
    leftover.listener = listener
    leftover.stop()
