"""Select baked images for new nodes and check image and flavor requirements."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster._util.hints import CommandLine
from elasticluster.engine.images.keys import ImageContents
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ports import CloudProvider, SetupProvider
from elasticluster.engine.worker_images import is_worker_image
from elasticluster.exceptions import CloudProviderError, ConfigurationError, FlavorError, ImageError
from elasticluster.model import InstanceRequest, NodeSpec, PreparedImage

_IMAGE_KEY_RE = re.compile(r"^(cloud|login|setup)$|flavor|image_|playbook|region|_groups$|_var_")
"""Matches the configuration keys that can change which image a node needs."""


@dataclass(frozen=True, slots=True)
class Match:
    """A usable image, and the number of packages that setup must add to it."""

    image: PreparedImage
    missing: int


def find_boot_problem(provider: CloudProvider, spec: NodeSpec, image_id: str) -> str:
    """Return the reason a node cannot boot a baked image, such as a disk that is too small."""
    try:
        provider.check_boot(replace(spec, image_id=image_id))
    except (FlavorError, ImageError) as error:
        return error.message
    return ""


def describe_image(setup: SetupProvider, spec: NodeSpec, *, cached: bool = False) -> ImageContents:
    """Return the contents of a node's image, without the base image, which the cloud must be asked for."""
    software = setup.image_key(spec.kind)
    packages = setup.list_packages(spec.kind) if software else ()
    return ImageContents(software=software, packages=frozenset(packages), user=spec.image_user, cached=cached)


def describe_worker_base(provider: CloudProvider, spec: NodeSpec) -> str:
    """Return what stands for the base image in the key of a worker image.

    A cloud keeps a cluster on its base image when a newer one matches ``image_id``, so the key must not
    change then. The flavor is included because it decides the architecture and the measured hardware.
    """
    return provider.image_base(spec) if provider.shares_kernel else f"{spec.image_id} {spec.flavor}"


def find_early_script(setup: SetupProvider, spec: NodeSpec) -> str:
    """Return the key, if any, that runs the user's code on a node before its software is installed.

    Such code may add a package repository. Builders do not run it, so it rules out worker images and
    cached images.
    """
    if setup.has_before_playbook():
        return "before"
    return "image_userdata" if spec.image_userdata.strip() else ""


def find_best_image(contents: ImageContents, images: Iterable[PreparedImage]) -> Match | None:
    """Return the usable image that lacks the fewest packages, preferring the newest."""
    newest_first = sorted(images, key=lambda image: image.tags.created)[::-1]
    counts = ((image, contents.count_missing(image.key)) for image in newest_first)
    matches = (Match(image, missing) for image, missing in counts if missing is not None)
    return min(matches, key=lambda match: match.missing, default=None)


def get_image_bases(requests: Sequence[InstanceRequest], context: Context) -> dict[str, str]:
    return {request.spec.kind: context.provider.image_base(request.spec) for request in requests}


def check_memory(requests: Sequence[InstanceRequest], context: Context) -> None:
    """Reject flavors with too little memory for the nodes' services, if the flavor's size is known."""
    for request in requests:
        required = context.setup.least_memory(request.spec.kind)
        memory = context.provider.node_vars(request.spec.flavor).get("memory_mb") if required else None
        if isinstance(memory, int) and memory < required:
            raise ConfigurationError(
                f"Nodes of kind '{request.spec.kind}' have {memory} MB of memory but need {required} MB.",
                hint=f"Choose a larger flavor than {request.spec.flavor}.",
            )


def check_kernels(requests: Sequence[InstanceRequest], context: Context) -> None:
    """Raise ConfigurationError if a node would be a container but its group needs its own kernel."""
    kinds = dict.fromkeys(request.spec.kind for request in requests)
    for kind in kinds if context.provider.shares_kernel else ():
        if group := context.setup.needs_kernel(kind):
            raise ConfigurationError(
                f"Nodes of kind '{kind}' are in group '{group}', which needs a kernel for each node. "
                "Containers share the host's kernel.",
                hint="Use a cloud that provides virtual machines.",
            )


def check_images(requests: Sequence[InstanceRequest], context: Context) -> None:
    """Reject base images on which the software cannot be installed. Baked images need no check."""
    specs = {request.spec.kind: request.spec for request in requests if not request.image}
    context.setup.check_images({kind: context.provider.os_release(spec) for kind, spec in specs.items()})


def list_owned_images(owner: str, context: Context, uuid: str = "") -> list[PreparedImage]:
    """Return an owner's baked images, and the worker images of the cluster with this UUID."""
    return [
        image
        for image in context.provider.list_images()
        if (image.tags.uuid == uuid if is_worker_image(image) else image.tags.owner == owner)
    ]


def match_images(
    specs: Iterable[NodeSpec], context: Context, images: Sequence[PreparedImage]
) -> dict[tuple[str, ...], Match | None]:
    """Find the best baked image for each distinct image selector whose software can be baked."""
    matches, baked = {}, [image for image in images if not is_worker_image(image)]
    for selector, spec in {get_image_selector(spec): spec for spec in specs}.items() if images else ():
        contents = describe_image(context.setup, spec)
        if contents.software and (base := context.provider.image_base(spec)):
            own = [image for image in images if is_worker_image(image) and image.tags.kind == spec.kind]
            own = [] if find_early_script(context.setup, spec) else own
            own_base = describe_worker_base(context.provider, spec) if own else ""
            found = (
                find_best_image(replace(contents, base=own_base), own),
                find_best_image(replace(contents, base=base), baked),
            )
            matches[selector] = min(filter(None, found), key=lambda match: match.missing, default=None)
    return matches


def apply_baked_images(operation: Operation, requests: Sequence[InstanceRequest]) -> list[InstanceRequest]:
    """Return the requests, updated to boot from matching baked images.

    Baked images are only an optimization, so nodes fall back to the base image if the lookup fails.
    """
    if operation.baking:
        return [*requests]
    matches = check_baked_images(operation, [request.spec for request in requests])
    return [_use_image(operation, item, matches.get(get_image_selector(item.spec))) for item in requests]


def check_baked_images(
    operation: Operation, specs: Collection[NodeSpec]
) -> dict[tuple[str, ...], Match | None]:
    """Match the owner's baked images to node specs, and emit a notice if baking would help."""
    cluster, context = operation.cluster, operation.context
    is_new = operation.starting and not any(node.requested for node in cluster.nodes)
    elastic = [kind.spec for kind in cluster.elastic.values()] if is_new else []
    specs = [*specs, *elastic]
    kinds = {spec.kind for spec in specs}
    if not (context.provider.captures_instances and any(map(context.setup.image_key, kinds))):
        return {}
    try:
        images = list_owned_images(cluster.owner, context, cluster.uuid if cluster.bake_workers else "")
        matches = match_images(specs, context, images)
    except CloudProviderError as error:
        operation.warn(f"Cannot list baked images: {error.message}")
        return {}
    if any(map(_IMAGE_KEY_RE.search, cluster.overrides)):  # `bake` reads only the template
        return matches
    if any(image.tags.template == cluster.template and not is_worker_image(image) for image in images):
        covered = cluster.elastic if cluster.bake_workers else ()
        _suggest_baking_again(
            operation, {key: match for key, match in matches.items() if key[0] not in covered}
        )
    elif not cluster.bake_workers:
        _suggest_baking(operation, [spec for spec in elastic if not matches.get(get_image_selector(spec))])
    return matches


def get_image_selector(spec: NodeSpec) -> tuple[str, ...]:
    """Return the fields of a node specification that determine its image."""
    return spec.kind, spec.image_id, spec.image_user


def _use_image(operation: Operation, request: InstanceRequest, match: Match | None) -> InstanceRequest:
    if match is None:
        return request
    if problem := find_boot_problem(operation.context.provider, request.spec, match.image.id):
        operation.note(
            f"Nodes of kind '{request.spec.kind}' boot the base image instead of the baked one: {problem}"
        )
        return request
    return replace(request, image=match.image.id)


def _suggest_baking(operation: Operation, elastic: Sequence[NodeSpec]) -> None:
    """Tell the user what images would save these elastic kinds, if `bake` can build them."""
    cluster, context = operation.cluster, operation.context
    kinds = [f"'{spec.kind}'" for spec in elastic if context.setup.image_key(spec.kind)]
    if not kinds or context.provider.shares_kernel:
        return
    try:
        for spec in {spec.kind: spec for spec in cluster.specs}.values():
            context.provider.check_capture(spec)
    except CloudProviderError:
        return
    operation.note(
        f"Each new {' or '.join(kinds)} node will spend minutes installing packages while jobs wait. Baking "
        "installs them once, on a temporary instance of each kind, and saves images that are billed until "
        f"you delete them. To bake: {CommandLine('bake', cluster.template)}"
    )


def _suggest_baking_again(operation: Operation, matches: Mapping[tuple[str, ...], Match | None]) -> None:
    template = operation.cluster.template
    outdated = {kind for (kind, *_), match in matches.items() if not match}
    partial = {kind for (kind, *_), match in matches.items() if match and match.missing}
    for kinds, problem in (
        (outdated, "are out of date, so new nodes of these kinds cannot use them"),
        (partial, "lack some packages, so each new node of these kinds will install them"),
    ):
        if kinds:
            operation.note(
                f"The images for template '{template}' {problem}: {', '.join(sorted(kinds))}. "
                f"To rebuild the images: {CommandLine('bake', template)}"
            )
