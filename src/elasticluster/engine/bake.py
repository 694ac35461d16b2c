"""Build images with a template's software preinstalled, so that clusters start faster.

The build instances form a temporary cluster that is stored like any other. If the command is killed, `list`
shows that cluster, and `stop` or the next bake destroys it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster.engine.images.builders import (
    Recipe,
    build_recipes,
    create_images,
    destroy_builders,
    plan_builders,
)
from elasticluster.engine.images.keys import is_cache_key
from elasticluster.engine.images.selection import (
    Match,
    find_best_image,
    find_boot_problem,
    list_owned_images,
)
from elasticluster.engine.interfaces.hosts import HostProvider
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.start import bring_up_nodes
from elasticluster.engine.worker_images import is_worker_image, list_all_images
from elasticluster.exceptions import QuotaError, UnsupportedError
from elasticluster.model import ClusterRecord, NodeSpec, PreparedImage

_NOT_LISTED = "The image was created, but the cloud does not list it."


@dataclass(frozen=True, slots=True, kw_only=True)
class Baked:
    """The result of baking one image.

    Attributes:
        kinds: the node kinds that use the image.
        image: the image, or None if the bake failed.
        seconds: the build time; 0 if the image was already up to date.
        error: the failure message; empty on success.
    """

    kinds: tuple[str, ...]
    image: PreparedImage | None
    seconds: float = 0
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """An existing image and the node kinds that use it.

    Attributes:
        missing: the largest number of packages that one of these kinds must add to the image.
    """

    image: PreparedImage
    kinds: tuple[str, ...]
    missing: int = 0


def bake_images(
    cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec], *, force: bool = False
) -> tuple[Baked, ...]:
    """Build a template's missing images and delete its outdated ones.

    Returns:
        one result per image; several node kinds may share an image.

    Raises:
        UnsupportedError: the cloud or setup provider does not support baking.
        ElastiClusterError: the whole bake failed; the build instances are destroyed.
    """
    recipes = _plan_recipes(cluster, context, specs)
    start = context.clock.now()
    existing = {} if force else _find_current_images(cluster, recipes, context)
    missing = [recipe for recipe in recipes if recipe.kinds not in existing]
    for recipe in missing:
        context.provider.check_capture(recipe.spec)
    errors, bases = _build_within_quota(cluster, context, missing) if missing else ({}, {})
    seconds = context.clock.now() - start
    built = [recipe.with_base_image(bases.get(recipe.spec.kind, "")) for recipe in missing]
    found = existing | _find_current_images(cluster, built, context)
    errors = {item.spec.kind: _NOT_LISTED for item in built if item.kinds not in found} | errors
    _remove_outdated(Operation(cluster, context), [image.id for image in found.values()], errors)
    return tuple(
        Baked(
            kinds=recipe.kinds,
            image=None if recipe.spec.kind in errors else found.get(recipe.kinds),
            seconds=seconds if recipe in missing else 0,
            error=errors.get(recipe.spec.kind, ""),
        )
        for recipe in recipes
    )


def list_baked(cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec]) -> tuple[Kept, ...]:
    if not context.provider.captures_instances:
        return ()
    context.setup.check(cluster)
    matches = _find_usable_images(cluster, build_recipes(specs.values(), context), context)
    entries = []
    for image in _list_baked_images(context.provider, cluster.owner):
        missing = {kinds: match.missing for kinds, match in matches.items() if match.image.id == image.id}
        if missing or image.tags.template == cluster.template:
            users = tuple(kind for kinds in missing for kind in kinds)
            entries.append(Kept(image=image, kinds=users, missing=max(missing.values(), default=0)))
    return tuple(entries)


def list_template_images(provider: CloudProvider, owner: str, template: str) -> list[PreparedImage]:
    return [image for image in _list_baked_images(provider, owner) if image.tags.template == template]


def delete_images(provider: CloudProvider, owner: str, template: str) -> dict[str, str]:
    """Delete the images that `owner` baked for a template.

    Return an error message for each image ID. The message is empty if the image was deleted.
    """
    ids = [image.id for image in list_template_images(provider, owner, template)]
    errors = provider.remove_images(ids) if ids else {}
    return {image: str(errors.get(image, "")) for image in ids}


def _plan_recipes(cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec]) -> list[Recipe]:
    """Validate a template and return the images it needs."""
    if not context.provider.captures_instances:
        reason = (
            ": existing hosts do not boot from images" if isinstance(context.provider, HostProvider) else ""
        )
        raise UnsupportedError(
            f"The cloud provider of template '{cluster.template}' does not support baking images{reason}.",
            hint="Baking is optional: `start` installs all software if there is no baked image.",
        )
    context.setup.check(cluster)
    recipes = build_recipes(specs.values(), context)
    if not recipes:
        raise UnsupportedError(
            f"There is nothing to bake for template '{cluster.template}'.",
            hint="Baking requires the bundled playbooks; it does not work with a custom playbook.",
        )
    return recipes


def _find_current_images(
    cluster: ClusterRecord, recipes: Sequence[Recipe], context: Context
) -> dict[tuple[str, ...], PreparedImage]:
    matches = _find_usable_images(cluster, recipes, context)
    return {kinds: match.image for kinds, match in matches.items() if not match.missing}


def _find_usable_images(
    cluster: ClusterRecord, recipes: Sequence[Recipe], context: Context
) -> dict[tuple[str, ...], Match]:
    images = list_owned_images(cluster.owner, context)
    found = {}
    for recipe in recipes:
        # The image is baked with the first flavor, so baking again would not help a smaller fallback.
        spec = replace(recipe.spec, flavor=recipe.spec.flavor.partition(",")[0].strip())
        match = find_best_image(recipe.contents, images)
        if match and (
            match.image.tags.uuid == cluster.uuid
            or not find_boot_problem(context.provider, spec, match.image.id)
        ):
            found[recipe.kinds] = match
    return found


def _list_baked_images(provider: CloudProvider, owner: str) -> list[PreparedImage]:
    images = [image for image in list_all_images(provider) if image.tags.owner == owner]
    baked = (image for image in images if not (is_cache_key(image.key) or is_worker_image(image)))
    return sorted(baked, key=lambda image: (image.tags.kind, image.tags.created))


def _build_within_quota(
    cluster: ClusterRecord, context: Context, recipes: Sequence[Recipe]
) -> tuple[dict[str, str], dict[str, str]]:
    """Build the images at once, or else in turn. Return the errors and the base images, by node kind."""
    operation = plan_builders(cluster, context, recipes)
    try:
        return _build_images(operation, recipes), {**operation.bases}
    except QuotaError:
        if len(recipes) == 1:
            raise
    operation.note("The quota has no room for all build instances at once, so they will run in turn.")
    errors: dict[str, str] = {}
    bases: dict[str, str] = {}
    for recipe in recipes:
        operation = plan_builders(cluster, context, [recipe])
        errors |= _build_images(operation, [recipe])
        bases |= operation.bases
    return errors, bases


def _build_images(operation: Operation, recipes: Sequence[Recipe]) -> dict[str, str]:
    operation.save()
    try:
        bring_up_nodes(operation, max_parallel=0)
        errors = create_images(operation, recipes)
    except Exception:
        destroy_builders(operation)
        raise
    destroy_builders(operation)
    return errors


def _remove_outdated(operation: Operation, current: Collection[str], failed: Collection[str]) -> None:
    """Delete the template's outdated images, but keep those of node kinds whose bake failed."""
    cluster, provider = operation.cluster, operation.context.provider
    images = list_template_images(provider, cluster.owner, cluster.template)
    outdated = [image.id for image in images if image.id not in current and image.tags.kind not in failed]
    errors = provider.remove_images(outdated) if outdated else {}
    for image in outdated:
        if image in errors:
            operation.note(f"Could not delete the outdated image {image}: {errors[image].message}")
        else:
            operation.note(f"Deleted the outdated image {image}.")
