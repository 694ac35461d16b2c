"""Build images with a template's software preinstalled, so that clusters start faster.

The build instances form a temporary cluster that is stored like any other. If the command is killed, `list`
shows that cluster, and `stop` or the next bake destroys it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster._util.hints import CommandLine
from elasticluster.engine.configure import StartOptions, make_setup_job
from elasticluster.engine.events import Phase
from elasticluster.engine.hosts.footprint import HostProvider
from elasticluster.engine.images.selection import (
    ImageInspector,
    compute_image_key,
    find_boot_problem,
    list_all_images,
    list_owned_images,
)
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.ssh_targets import login_node
from elasticluster.engine.start import bring_up_nodes
from elasticluster.engine.stop import stop_cluster
from elasticluster.exceptions import CloudProviderError, UnsupportedError
from elasticluster.model import (
    ClusterRecord,
    Failure,
    ImageRequest,
    Layer,
    Limits,
    NodeRecord,
    NodeSpec,
    PreparedImage,
)
from elasticluster.naming import NodeNamingPolicy

_NETWORK_KEYS = ("request_floating_ip", "floating_network_id", "network_ids", "subnetwork")
_NO_BASE = "Could not determine the instance's base image."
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
    """An existing image and the node kinds that use it."""

    image: PreparedImage
    kinds: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Recipe:
    """The inputs for one image, shared by all node kinds with the same software, base image and user.

    The inputs are computed once, because playbooks and base images may change during a bake.

    Attributes:
        spec: the specification of the build instance.
        content_key: the setup provider's fingerprint of the installed software.
        key: the image key; empty until the base image is known.
    """

    kinds: tuple[str, ...]
    spec: NodeSpec
    content_key: str
    key: str

    def with_base_image(self, base: str) -> _Recipe:
        """Return a copy of this recipe with its image key computed from the given base image."""
        return replace(self, key=compute_image_key(self.content_key, base, self.spec.image_user))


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
    if isinstance(context.provider, ImageInspector):
        for recipe in missing:
            context.provider.check_capture(recipe.spec)
    operation = _create_operation(cluster, context, missing)
    errors = _build_images(operation, missing) if missing else {}
    seconds = context.clock.now() - start
    built = [recipe.with_base_image(operation.bases.get(recipe.spec.kind, "")) for recipe in missing]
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
    existing = _find_current_images(cluster, _build_recipes(specs, context), context)
    in_use = {image.id: kinds for kinds, image in existing.items()}
    owned = [image for image in list_all_images(context.provider) if image.tags.owner == cluster.owner]
    return tuple(
        Kept(image=image, kinds=in_use.get(image.id, ()))
        for image in sorted(owned, key=lambda image: (image.tags.kind, image.tags.created))
        if image.id in in_use or image.tags.template == cluster.template
    )


def list_template_images(provider: CloudProvider, owner: str, template: str) -> list[PreparedImage]:
    wanted = (owner, template)
    images = [item for item in list_all_images(provider) if (item.tags.owner, item.tags.template) == wanted]
    return sorted(images, key=lambda image: (image.tags.kind, image.tags.created))


def delete_images(provider: CloudProvider, owner: str, template: str) -> dict[str, str]:
    """Delete the images that `owner` baked for a template.

    Return an error message for each image ID. The message is empty if the image was deleted.
    """
    ids = [image.id for image in list_template_images(provider, owner, template)]
    errors = provider.remove_images(ids) if ids else {}
    return {image: str(errors.get(image, "")) for image in ids}


def _plan_recipes(cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec]) -> list[_Recipe]:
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
    recipes = _build_recipes(specs, context)
    if not recipes:
        raise UnsupportedError(
            f"There is nothing to bake for template '{cluster.template}'.",
            hint="Baking requires the bundled playbooks; it does not work with a custom playbook.",
        )
    return recipes


def _build_recipes(specs: Mapping[str, NodeSpec], context: Context) -> list[_Recipe]:
    kinds: dict[tuple[str, str, str], list[str]] = {}
    for kind, spec in specs.items():
        content_key = context.setup.image_key(kind)
        if content_key:
            kinds.setdefault((content_key, spec.image_id, spec.image_user), []).append(kind)
    recipes = [
        _Recipe(kinds=tuple(names), spec=specs[names[0]], content_key=content_key, key="")
        for (content_key, *_), names in kinds.items()
    ]
    return [recipe.with_base_image(context.provider.image_base(recipe.spec)) for recipe in recipes]


def _find_current_images(
    cluster: ClusterRecord, recipes: Sequence[_Recipe], context: Context
) -> dict[tuple[str, ...], PreparedImage]:
    images = list_owned_images(cluster.owner, context)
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
    """Return the build nodes' specs, ensuring that one node can act as the SSH gateway.

    If none can, the first build node gets the network settings of the template's gateway node.
    """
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


def _create_operation(cluster: ClusterRecord, context: Context, recipes: Sequence[_Recipe]) -> Operation:
    """Return an operation on a temporary cluster with one build node per recipe."""
    naming = NodeNamingPolicy()
    # Skip the user data script: it will run on each node that boots from the image.
    specs = _ensure_gateway(cluster, [replace(recipe.spec, image_userdata="") for recipe in recipes])
    nodes = tuple(NodeRecord(name=naming.new(spec.kind).lower(), spec=spec) for spec in specs)
    kinds = tuple(spec.kind for spec in specs)
    record = replace(
        cluster,
        kinds=kinds,
        nodes=nodes,
        min_nodes=dict.fromkeys(kinds, 0),
        elastic={},
        limits=Limits(),  # a timer must not end up in the image
        volumes=(),
        bake=True,
    )
    operation = Operation(record, context)
    operation.baking = True
    return operation


def _build_images(operation: Operation, recipes: Sequence[_Recipe]) -> dict[str, str]:
    operation.save()
    try:
        bring_up_nodes(operation, max_parallel=0)
        _install(operation)
        bases = operation.bases
        keys = {item.spec.kind: item.with_base_image(bases.get(item.spec.kind, "")).key for item in recipes}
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
        global_failure = Failure(layer=Layer.SETUP, message=result.error)
        failures = dict.fromkeys(names, global_failure) if result.error else {}
        operation.mark_down(Phase.SETUP, failures | dict(result.failures))
        for node in operation.cluster.nodes:
            if node.usable:
                operation.done(Phase.SETUP, node.name)


def _capture(operation: Operation, keys: Mapping[str, str]) -> dict[str, str]:
    """Create an image from each usable instance and return the errors by node kind."""
    errors = {node.kind: str(node.failure) for node in operation.cluster.nodes if not node.usable}
    errors = {kind: _NO_BASE for kind, key in keys.items() if not key} | errors
    eligible = [node for node in operation.cluster.nodes if node.kind not in errors]
    nodes = {node.instance_id: node for node in eligible if node.instance_id}
    requests = [
        ImageRequest(
            instance_id=instance,
            key=keys[node.kind],
            tags=replace(build_cluster_tags(operation.cluster), kind=node.kind),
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
        errors = stop_cluster(operation.cluster, operation.context)
    except CloudProviderError as error:
        errors = {operation.cluster.name: str(error)}
    for resource, reason in errors.items():
        operation.warn(
            f"{resource} could not be destroyed: {reason} "
            f"Retry with `{CommandLine('stop', operation.cluster.name)}`."
        )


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
