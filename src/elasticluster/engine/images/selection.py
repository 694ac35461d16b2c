"""Select baked images for new nodes and check image and flavor requirements."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Protocol, runtime_checkable

from elasticluster._util.hints import CommandLine
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import CloudProviderError, ConfigurationError, FlavorError, ImageError
from elasticluster.model import InstanceRequest, NodeSpec, PreparedImage


@runtime_checkable
class ImageInspector(Protocol):
    """Optional methods of a cloud provider that bakes images."""

    def list_all_images(self) -> list[PreparedImage]:
        """Return all baked images, including incomplete ones, whose key is empty."""

    def check_capture(self, spec: NodeSpec) -> None:
        """Raise :class:`UnsupportedError` if a node with this spec cannot be captured as an image."""

    def check_boot(self, spec: NodeSpec) -> None:
        """Raise :class:`FlavorError` or :class:`ImageError` if a node cannot boot its image."""


def list_all_images(provider: CloudProvider) -> list[PreparedImage]:
    """Return every image and snapshot that `bake` has stored on a cloud, for any owner."""
    if not provider.captures_instances:
        return []
    return provider.list_all_images() if isinstance(provider, ImageInspector) else provider.list_images()


def find_boot_problem(provider: CloudProvider, spec: NodeSpec, image_id: str) -> str:
    """Return the reason a node cannot boot a baked image, such as a disk that is too small."""
    if isinstance(provider, ImageInspector):
        try:
            provider.check_boot(replace(spec, image_id=image_id))
        except (FlavorError, ImageError) as error:
            return error.message
    return ""


def compute_image_key(content: str, base: str, user: str) -> str:
    """Return an image's cache key, or an empty string if `content` or `base` is empty.

    Args:
        content: the setup provider's fingerprint of the installed software.
        base: the cloud's fingerprint of the base image.
        user: the login user, whose account and UID are baked into the image.
    """
    return hashlib.sha256(json.dumps([content, base, user]).encode()).hexdigest() if content and base else ""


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


def list_owned_images(owner: str, context: Context) -> dict[str, PreparedImage]:
    owned = [image for image in context.provider.list_images() if image.tags.owner == owner]
    return {image.key: image for image in sorted(owned, key=lambda image: image.tags.created)}


def apply_baked_images(operation: Operation, requests: Sequence[InstanceRequest]) -> list[InstanceRequest]:
    """Return the requests, updated to boot from matching baked images.

    Baked images are only an optimization, so nodes fall back to the base image if the lookup fails.
    """
    if operation.baking or not operation.context.provider.captures_instances:
        return [*requests]
    try:
        keys = _compute_image_keys(requests, operation.context)
        images = list_owned_images(operation.cluster.owner, operation.context) if any(keys.values()) else {}
    except CloudProviderError as error:
        operation.warn(f"Cannot list baked images: {error.message}")
        return [*requests]
    outdated = {kind for (kind, *_), key in keys.items() if key and key not in images}
    if outdated and any(image.tags.template == operation.cluster.template for image in images.values()):
        _note_outdated(operation, outdated)
    prepared = {spec: images[key].id for spec, key in keys.items() if key in images}
    return [
        _use_image(operation, request, prepared.get(_get_image_selector(request.spec), ""))
        for request in requests
    ]


def _use_image(operation: Operation, request: InstanceRequest, image_id: str) -> InstanceRequest:
    if image_id and (problem := find_boot_problem(operation.context.provider, request.spec, image_id)):
        operation.note(
            f"Nodes of kind '{request.spec.kind}' boot the base image instead of the baked one: {problem}"
        )
        return request
    return replace(request, image=image_id)


def _compute_image_keys(requests: Sequence[InstanceRequest], context: Context) -> dict[tuple[str, ...], str]:
    keys = {}
    for spec in {_get_image_selector(request.spec): request.spec for request in requests}.values():
        content = context.setup.image_key(spec.kind)
        base = context.provider.image_base(spec) if content else ""
        keys[_get_image_selector(spec)] = compute_image_key(content, base, spec.image_user)
    return keys


def _get_image_selector(spec: NodeSpec) -> tuple[str, ...]:
    """Return the fields of a node specification that determine its baked image."""
    return spec.kind, spec.image_id, spec.image_user


def _note_outdated(operation: Operation, kinds: Collection[str]) -> None:
    template = operation.cluster.template
    operation.note(
        f"The images for template '{template}' are out of date, so these node kinds will be set up from "
        f"scratch: {', '.join(sorted(kinds))}. To rebuild the images: {CommandLine('bake', template)}"
    )
