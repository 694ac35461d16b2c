"""Images that were prepared for nodes, with what the nodes need: which there are, and which fit."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Protocol, runtime_checkable

from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import CloudProviderError, ConfigurationError, FlavorError, ImageError
from elasticluster.model import InstanceRequest, NodeSpec, PreparedImage


@runtime_checkable
class ImageInspector(Protocol):
    """Optional methods of a cloud provider that bakes images."""

    def list_all_images(self) -> list[PreparedImage]:
        """Return baked images, and the leftovers of interrupted commands, which have no key."""

    def check_capture(self, spec: NodeSpec) -> None:
        """Raise :class:`UnsupportedError` if no image can be created from such a node."""

    def check_boot(self, spec: NodeSpec) -> None:
        """Raise :class:`FlavorError` or :class:`ImageError` if a node cannot boot its image."""


def list_all_images(provider: CloudProvider) -> list[PreparedImage]:
    """Return every image and snapshot that `bake` has stored on a cloud, for any owner."""
    if not provider.captures_instances:
        return []
    return provider.list_all_images() if isinstance(provider, ImageInspector) else provider.list_images()


def find_boot_problem(provider: CloudProvider, spec: NodeSpec, image_id: str) -> str:
    """Return why a node cannot boot a baked image, which is as large as the disk it was created from."""
    if isinstance(provider, ImageInspector):
        try:
            provider.check_boot(replace(spec, image_id=image_id))
        except (FlavorError, ImageError) as error:
            return error.message
    return ""


def key_of(content: str, base: str, user: str) -> str:
    """Return the key of an image; empty if nothing can be prepared, or if the base is not known.

    Args:
        content: what the setup provider says of what is installed.
        base: what the cloud says of what it is based on.
        user: who logs in. Who was let in while the image was made has kept the account and its number.
    """
    return hashlib.sha256(json.dumps([content, base, user]).encode()).hexdigest() if content and base else ""


def bases_of(requests: Sequence[InstanceRequest], context: Context) -> dict[str, str]:
    return {request.spec.kind: context.provider.image_base(request.spec) for request in requests}


def check_memory(requests: Sequence[InstanceRequest], context: Context) -> None:
    """Refuse flavors that are too small for what the nodes are to run, where the cloud tells their size."""
    for request in requests:
        least = context.setup.least_memory(request.spec.kind)
        memory = context.provider.node_vars(request.spec.flavor).get("memory_mb") if least else None
        if isinstance(memory, int) and memory < least:
            raise ConfigurationError(
                f"Nodes of kind '{request.spec.kind}' have {memory} MB of memory; they need {least}.",
                hint=f"Choose a larger flavor than {request.spec.flavor}.",
            )


def check_kernels(requests: Sequence[InstanceRequest], context: Context) -> None:
    """Refuse containers for what needs a kernel of its own."""
    kinds = dict.fromkeys(request.spec.kind for request in requests)
    for kind in kinds if context.provider.shares_kernel else ():
        if group := context.setup.needs_kernel(kind):
            raise ConfigurationError(
                f"Nodes of kind '{kind}' are in group '{group}', which needs a kernel for each node. "
                "Containers share that of the computer.",
                hint="Choose a cloud whose nodes are machines.",
            )


def check_images(requests: Sequence[InstanceRequest], context: Context) -> None:
    """Refuse nodes on which something cannot be installed; prepared images have everything already."""
    specs = {request.spec.kind: request.spec for request in requests if not request.image}
    context.setup.check_images({kind: context.provider.os_release(spec) for kind, spec in specs.items()})


def images_of(owner: str, context: Context) -> dict[str, PreparedImage]:
    owned = [image for image in context.provider.list_images() if image.tags.owner == owner]
    return {image.key: image for image in sorted(owned, key=lambda image: image.tags.created)}


def with_images(operation: Operation, requests: Sequence[InstanceRequest]) -> list[InstanceRequest]:
    """Return requests for instances that boot from prepared images, as far as there are any that fit.

    Images save time and nothing else: where there is anything wrong with them, instances are made without.
    """
    if operation.baking or not operation.context.provider.captures_instances:
        return [*requests]
    try:
        keys = _keys(requests, operation.context)
        images = images_of(operation.cluster.owner, operation.context) if any(keys.values()) else {}
    except CloudProviderError as error:
        operation.warn(f"Prepared images cannot be looked for: {error.message}")
        return [*requests]
    outdated = {kind for (kind, *_), key in keys.items() if key and key not in images}
    if outdated and any(image.tags.template == operation.cluster.template for image in images.values()):
        _note_outdated(operation, outdated)
    prepared = {spec: images[key].id for spec, key in keys.items() if key in images}
    return [
        _use_image(operation, request, prepared.get(_image_spec(request.spec), "")) for request in requests
    ]


def _use_image(operation: Operation, request: InstanceRequest, image_id: str) -> InstanceRequest:
    if image_id and (problem := find_boot_problem(operation.context.provider, request.spec, image_id)):
        operation.note(
            f"Nodes of kind '{request.spec.kind}' boot the base image instead of the baked one: {problem}"
        )
        return request
    return replace(request, image=image_id)


def _keys(requests: Sequence[InstanceRequest], context: Context) -> dict[tuple[str, ...], str]:
    keys = {}
    for spec in {_image_spec(request.spec): request.spec for request in requests}.values():
        content = context.setup.image_key(spec.kind)
        base = context.provider.image_base(spec) if content else ""
        keys[_image_spec(spec)] = key_of(content, base, spec.image_user)
    return keys


def _image_spec(spec: NodeSpec) -> tuple[str, ...]:
    """Return what of a node decides which image is for it."""
    return spec.kind, spec.image_id, spec.image_user


def _note_outdated(operation: Operation, kinds: Collection[str]) -> None:
    template = operation.cluster.template
    operation.note(
        f"The images of template '{template}' are out of date for these nodes, which are set up from the "
        f"beginning: {', '.join(sorted(kinds))}. New images: elasticluster bake {template}"
    )
