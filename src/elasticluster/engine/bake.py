"""Make images with what the nodes of a template need, so that a start need not install it.

The instances for that belong to a cluster of its own, stored like any other: whenever the command is killed,
`list` shows what there is, `stop` removes it, and so does the next bake before it starts.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster.engine.configure import StartOptions, make_setup_job
from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Phase
from elasticluster.engine.images import ImageInspector, find_boot_problem, images_of, key_of, list_all_images
from elasticluster.engine.operation import BAKE, Context, Operation
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.reach import login_node
from elasticluster.engine.start import bring_up_nodes
from elasticluster.engine.stop import stop_cluster
from elasticluster.engine.volumes import VOLUMES
from elasticluster.exceptions import CloudProviderError, UnsupportedError
from elasticluster.model import (
    ClusterRecord,
    Failure,
    ImageRequest,
    Layer,
    NodeRecord,
    NodeSpec,
    PreparedImage,
)
from elasticluster.naming import NodeNamingPolicy

_NETWORK_KEYS = ("request_floating_ip", "floating_network_id", "network_ids", "subnetwork")
_NO_BASE = "The cloud cannot tell what the machine was made of."
_NOT_LISTED = "The image was made, but the cloud does not list it."


@dataclass(frozen=True, slots=True, kw_only=True)
class Baked:
    """What became of one image.

    Attributes:
        kinds: kinds of nodes that it is for.
        image: the image; None if there is none.
        seconds: how long it took; 0 if it was there already.
        error: why there is none; empty if there is one.
    """

    kinds: tuple[str, ...]
    image: PreparedImage | None
    seconds: float = 0
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """An image that there is."""

    image: PreparedImage
    kinds: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Recipe:
    """What one image is made of: it serves all kinds of nodes that differ in nothing that is in it.

    Files and images may change while a bake lasts: what it goes by is therefore determined once.

    Attributes:
        kinds: those kinds of nodes.
        spec: how the instance is made that becomes the image.
        wanted: what the setup provider says of what is installed.
        key: the image's key; empty as long as the cloud does not know the base.
    """

    kinds: tuple[str, ...]
    spec: NodeSpec
    wanted: str
    key: str

    def based_on(self, base: str) -> _Recipe:
        """Return the recipe for what the cloud has made an instance of."""
        return replace(self, key=key_of(self.wanted, base, self.spec.image_user))


def bake_images(
    cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec], *, force: bool = False
) -> tuple[Baked, ...]:
    """Make the images that a template lacks, and remove those that it has no use for any more.

    Returns:
        what became of the image for each kind; kinds that share one are together.

    Raises:
        UnsupportedError: no image can be made.
        ElastiClusterError: nothing could be begun, or something concerns all; no instance is left.
    """
    recipes = _plan_recipes(cluster, context, specs)
    began = context.clock.now()
    present = {} if force else _present(cluster, recipes, context)
    missing = [recipe for recipe in recipes if recipe.kinds not in present]
    if isinstance(context.provider, ImageInspector):
        for recipe in missing:
            context.provider.check_capture(recipe.spec)
    operation = _new_run(cluster, context, missing)
    errors = _make(operation, missing) if missing else {}
    seconds = context.clock.now() - began
    made = [recipe.based_on(operation.bases.get(recipe.spec.kind, "")) for recipe in missing]
    found = present | _present(cluster, made, context)
    errors = {one.spec.kind: _NOT_LISTED for one in made if one.kinds not in found} | errors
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
    present = _present(cluster, _recipes(specs, context), context)
    in_use = {image.id: kinds for kinds, image in present.items()}
    owned = [image for image in list_all_images(context.provider) if image.tags.owner == cluster.owner]
    return tuple(
        Kept(image=image, kinds=in_use.get(image.id, ()))
        for image in sorted(owned, key=lambda image: (image.tags.kind, image.tags.created))
        if image.id in in_use or image.tags.template == cluster.template
    )


def made_for(provider: CloudProvider, owner: str, template: str) -> list[PreparedImage]:
    wanted = (owner, template)
    images = [one for one in list_all_images(provider) if (one.tags.owner, one.tags.template) == wanted]
    return sorted(images, key=lambda image: (image.tags.kind, image.tags.created))


def delete_images(provider: CloudProvider, owner: str, template: str) -> dict[str, str]:
    """Remove the images that somebody has made for a template."""
    ids = [image.id for image in made_for(provider, owner, template)]
    errors = provider.remove_images(ids) if ids else {}
    return {image: str(errors.get(image, "")) for image in ids}


def _plan_recipes(cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec]) -> list[_Recipe]:
    """Return the images that a template needs, or reject the template; changes nothing."""
    if not context.provider.captures_instances:
        raise UnsupportedError(
            f"The cloud provider of template '{cluster.template}' cannot make images of machines.",
            hint="Without images, `start` installs everything itself.",
        )
    context.setup.check(cluster)
    recipes = _recipes(specs, context)
    if not recipes:
        raise UnsupportedError(
            f"Nothing can be prepared for the nodes of template '{cluster.template}'.",
            hint="Images are made by the shipped playbooks, not where one of your own runs in their place.",
        )
    return recipes


def _recipes(specs: Mapping[str, NodeSpec], context: Context) -> list[_Recipe]:
    kinds: dict[tuple[str, str, str], list[str]] = {}
    for kind, spec in specs.items():
        wanted = context.setup.image_key(kind)
        if wanted:
            kinds.setdefault((wanted, spec.image_id, spec.image_user), []).append(kind)
    recipes = [
        _Recipe(kinds=tuple(names), spec=specs[names[0]], wanted=wanted, key="")
        for (wanted, *_), names in kinds.items()
    ]
    return [recipe.based_on(context.provider.image_base(recipe.spec)) for recipe in recipes]


def _present(
    cluster: ClusterRecord, recipes: Sequence[_Recipe], context: Context
) -> dict[tuple[str, ...], PreparedImage]:
    images = images_of(cluster.owner, context)
    found = {}
    for recipe in recipes:
        # The image is baked with the first flavor, so baking again would not help a smaller fallback.
        spec = replace(recipe.spec, flavor=recipe.spec.flavor.partition(",")[0].strip())
        image = images.get(recipe.key)
        if image and (
            image.tags.uuid == cluster.uuid or not find_boot_problem(context.provider, spec, image.id)
        ):
            found[recipe.kinds] = image
    return found


def _ensure_gateway(cluster: ClusterRecord, specs: list[NodeSpec]) -> list[NodeSpec]:
    """Give the first node the network settings of the template's gateway, unless that kind is baked too."""
    candidates = [node.spec for node in (login_node(cluster), *cluster.nodes) if node]
    if not specs or not candidates or cluster.login.proxy_command or any(map(_requests_public_ip, specs)):
        return specs
    gateway = next(filter(_requests_public_ip, candidates), candidates[0])
    if any(spec.kind == gateway.kind for spec in specs):
        return specs
    extra = {key: value for key, value in specs[0].extra.items() if key not in _NETWORK_KEYS}
    extra |= {key: value for key, value in gateway.extra.items() if key in _NETWORK_KEYS}
    if _requests_public_ip(gateway):  # a running cluster may hold its fixed `floating_ip`
        extra["request_floating_ip"] = True
    return [replace(specs[0], security_group=gateway.security_group, extra=extra), *specs[1:]]


def _requests_public_ip(spec: NodeSpec) -> bool:
    return bool(spec.extra.get("request_floating_ip") or spec.extra.get("floating_ip"))


def _new_run(cluster: ClusterRecord, context: Context, recipes: Sequence[_Recipe]) -> Operation:
    """Return the work on a cluster with a node for each image to be made."""
    naming = NodeNamingPolicy()
    # What a user runs at boot is run again by each node that boots from the image; so it is not run here.
    specs = _ensure_gateway(cluster, [replace(recipe.spec, image_userdata="") for recipe in recipes])
    nodes = tuple(NodeRecord(name=naming.new(spec.kind).lower(), spec=spec) for spec in specs)
    kinds = tuple(spec.kind for spec in specs)
    record = replace(
        cluster,
        kinds=kinds,
        nodes=nodes,
        min_nodes=dict.fromkeys(kinds, 0),
        extra={key: value for key, value in cluster.extra.items() if key != VOLUMES} | {BAKE: True},
    )
    operation = Operation(record, context)
    operation.baking = True
    return operation


def _make(operation: Operation, recipes: Sequence[_Recipe]) -> dict[str, str]:
    operation.save()
    try:
        bring_up_nodes(operation, max_parallel=0)
        _install(operation)
        bases = operation.bases
        keys = {one.spec.kind: one.based_on(bases.get(one.spec.kind, "")).key for one in recipes}
        errors = _capture(operation, keys)
    except Exception:
        _destroy(operation)
        raise
    _destroy(operation)
    return errors


def _install(operation: Operation) -> None:
    names = [node.name for node in operation.cluster.nodes if node.usable]
    if not names:
        return
    job = make_setup_job(operation.cluster, operation.context, StartOptions())
    with operation.phase(Phase.SETUP, len(names)):
        result = operation.context.setup.bake(job, operation.tell)
        concerns_all = Failure(layer=Layer.SETUP, message=result.error)
        failures = dict.fromkeys(names, concerns_all) if result.error else {}
        operation.give_up(Phase.SETUP, failures | dict(result.failures))
        for node in operation.cluster.nodes:
            if node.usable:
                operation.done(Phase.SETUP, node.name)


def _capture(operation: Operation, keys: Mapping[str, str]) -> dict[str, str]:
    """Make an image of each usable instance; return why there is none, by kind of node."""
    errors = {node.kind: str(node.failure) for node in operation.cluster.nodes if not node.usable}
    errors = {kind: _NO_BASE for kind, key in keys.items() if not key} | errors
    capable = [node for node in operation.cluster.nodes if node.kind not in errors]
    nodes = {node.instance_id: node for node in capable if node.instance_id}
    requests = [
        ImageRequest(
            instance_id=instance,
            key=keys[node.kind],
            tags=replace(tags_of(operation.cluster), kind=node.kind),
        )
        for instance, node in nodes.items()
    ]
    with operation.phase(Phase.CAPTURE, len(requests)):
        failed = operation.context.provider.capture_instances(requests) if requests else {}
        for instance, node in nodes.items():
            operation.done(Phase.CAPTURE, node.name, str(failed.get(instance, "")))
    return errors | {nodes[instance].kind: str(error) for instance, error in failed.items()}


def _destroy(operation: Operation) -> None:
    try:
        left = stop_cluster(operation.cluster, operation.context)
    except CloudProviderError as error:
        left = {operation.cluster.name: str(error)}
    for what, reason in left.items():
        operation.warn(
            f"{what} could not be destroyed: {reason} `stop {operation.cluster.name}` tries again."
        )


def _remove_outdated(operation: Operation, current: Collection[str], failed: Collection[str]) -> None:
    """Remove the template's other images, but keep those of kinds for which no new one could be made."""
    made = made_for(operation.context.provider, operation.cluster.owner, operation.cluster.template)
    old = [image.id for image in made if image.id not in current and image.tags.kind not in failed]
    errors = operation.context.provider.remove_images(old) if old else {}
    for image in old:
        if image in errors:
            operation.note(f"The older image {image} is kept: {errors[image].message}")
        else:
            operation.note(f"Deleted the outdated image {image}.")
