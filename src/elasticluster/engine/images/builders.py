"""Build images on a temporary cluster, which is stored like any other so that `stop` can destroy it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster._util.hints import CommandLine
from elasticluster.engine.events import Phase
from elasticluster.engine.images.keys import ImageContents
from elasticluster.engine.images.selection import describe_image
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.setup_job import make_setup_job
from elasticluster.engine.ssh_targets import login_node
from elasticluster.engine.stop import stop_cluster
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import (
    ClusterRecord,
    Failure,
    ImageRequest,
    Layer,
    Limits,
    NodeRecord,
    NodeSpec,
    Timers,
)
from elasticluster.naming import NodeNamingPolicy

_NETWORK_KEYS = ("request_floating_ip", "floating_network_id", "network_ids", "subnetwork")
_NO_BASE = "Could not determine the instance's base image."


@dataclass(frozen=True, slots=True, kw_only=True)
class Recipe:
    """The inputs for one image, shared by all node kinds with the same software, base image and user.

    The inputs are computed once, because playbooks and base images may change during a build.

    Attributes:
        spec: the specification of the build instance.
    """

    kinds: tuple[str, ...]
    spec: NodeSpec
    contents: ImageContents

    def with_base_image(self, base: str) -> Recipe:
        return replace(self, contents=replace(self.contents, base=base))


def build_recipes(specs: Iterable[NodeSpec], context: Context, *, cached: bool = False) -> list[Recipe]:
    """Return the distinct images that nodes need, given one specification for each kind."""
    sharing: dict[tuple[ImageContents, str], list[NodeSpec]] = {}
    for spec in specs:
        contents = describe_image(context.setup, spec, cached=cached)
        if contents.software:
            sharing.setdefault((contents, spec.image_id), []).append(spec)
    recipes = [
        Recipe(kinds=tuple(spec.kind for spec in group), spec=group[0], contents=contents)
        for (contents, _), group in sharing.items()
    ]
    return [recipe.with_base_image(context.provider.image_base(recipe.spec)) for recipe in recipes]


def plan_builders(cluster: ClusterRecord, context: Context, recipes: Sequence[Recipe]) -> Operation:
    """Return an operation on a temporary cluster with one build node per recipe."""
    naming = NodeNamingPolicy()
    # Skip the user data script: it will run on each node that boots from the image.
    specs = _ensure_gateway(cluster, [replace(recipe.spec, image_userdata="") for recipe in recipes])
    specs = [*map(prepare_builder_spec, specs)]
    nodes = tuple(NodeRecord(name=naming.new(spec.kind).lower(), spec=spec) for spec in specs)
    kinds = tuple(spec.kind for spec in specs)
    record = replace(
        cluster,
        kinds=kinds,
        nodes=nodes,
        min_nodes=dict.fromkeys(kinds, 0),
        elastic={},
        limits=Limits(),  # builders have a timer of their own
        timers=Timers(),
        volumes=(),
        bake=True,
    )
    operation = Operation(record, context)
    operation.baking = True
    return operation


def create_images(operation: Operation, recipes: Sequence[Recipe]) -> dict[str, str]:
    """Install the software on running build nodes and capture them. Return the errors by node kind."""
    _install(operation)
    built = [recipe.with_base_image(operation.bases.get(recipe.spec.kind, "")) for recipe in recipes]
    return _capture(operation, {recipe.spec.kind: recipe.contents.key for recipe in built})


def destroy_builders(operation: Operation) -> None:
    try:
        errors = stop_cluster(operation.cluster, operation.context)
    except CloudProviderError as error:
        errors = {operation.cluster.name: str(error)}
    for resource, reason in errors.items():
        operation.warn(
            f"{resource} could not be destroyed: {reason} "
            f"Retry with `{CommandLine('stop', operation.cluster.name)}`."
        )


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


def prepare_builder_spec(spec: NodeSpec) -> NodeSpec:
    """Remove the ports and the address that a running cluster may hold."""
    return _without_fixed_ip(replace(spec, extra={k: v for k, v in spec.extra.items() if k != "open_ports"}))


def _without_fixed_ip(spec: NodeSpec) -> NodeSpec:
    """Give a build node an address of its own, since a running cluster may hold the ``floating_ip``."""
    extra = {key: value for key, value in spec.extra.items() if key != "floating_ip"}
    return (
        replace(spec, extra={**extra, "request_floating_ip": True}) if spec.extra.get("floating_ip") else spec
    )


def _requests_public_ip(spec: NodeSpec) -> bool:
    return bool(spec.extra.get("request_floating_ip") or spec.extra.get("floating_ip"))


def _install(operation: Operation) -> None:
    names = [node.name for node in operation.cluster.nodes if node.usable]
    if not names:
        return
    job = make_setup_job(operation.cluster, operation.context)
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
