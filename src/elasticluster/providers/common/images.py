"""Baked images: how they are named, recognized and deleted.

Clouds copy tags to images derived from ours, so tags alone do not prove that `bake` created an image. Each
provider also checks something that is not inherited, usually the name.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Protocol

from elasticluster.exceptions import ImageError
from elasticluster.model import ImageRequest, PreparedImage, Tags
from elasticluster.naming import object_name
from elasticluster.providers.common.ownership import check_owned
from elasticluster.providers.common.tags import IMAGE_KEY, to_tags


class ImageApi(Protocol):
    """The functions of a provider's ``prepared`` module; each takes the provider's client."""

    def capture(self, cloud: Any, request: ImageRequest, /) -> None:
        """Create an image of an instance and wait until it can be booted."""

    def listed(self, cloud: Any, /) -> list[PreparedImage]:
        """Return the baked images of all owners; incomplete ones have no key."""

    def describe(self, cloud: Any, image: str, /) -> PreparedImage | None:
        """Return an image, with empty tags unless `bake` created it, or None if it does not exist."""

    def list_users(self, cloud: Any, image: str, /) -> list[str]:
        """Return the instances that were created from an image, including stopped ones."""

    def remove(self, cloud: Any, image: str, /) -> None:
        """Delete an image unconditionally; see :func:`delete_image`."""


def delete_image(api: ImageApi, cloud: Any, image_id: str) -> None:
    """Delete an image if `bake` created it and no instance uses it."""
    image = api.describe(cloud, image_id)
    if image is None:
        return
    check_owned("image", image_id, found=image.tags.uuid, expected=None)
    if users := api.list_users(cloud, image_id):
        more = f" and {len(users) - 1} more" if len(users) > 1 else ""
        raise ImageError(
            f"Image '{image_id}' is in use by instance '{users[0]}'{more}.",
            hint="Run the command again when those instances no longer exist.",
        )
    api.remove(cloud, image_id)


def build_image_name(tags: Tags, uuid: str) -> str:
    """Return the name of a baked image. Existing images are recognized by it, so the format is fixed."""
    return object_name(f"elasticluster-{tags.template}-{tags.kind}", uuid)


def has_baked_name(name: str, tags: Mapping[str, str]) -> bool:
    """Return whether a name matches the pattern that `bake` uses for an image with these tags."""
    return name == build_image_name(to_tags(tags), name.rpartition("-")[2])


def build_image(
    image_id: str, tags: Mapping[str, str], size: int, *, baked: bool, complete: bool
) -> PreparedImage:
    """Return an image; its tags are dropped unless it was `baked`, and its key unless it is `complete`."""
    trusted = tags if baked and IMAGE_KEY in tags else {}
    return PreparedImage(
        id=image_id, key=trusted.get(IMAGE_KEY, "") if complete else "", tags=to_tags(trusted), size=size
    )
