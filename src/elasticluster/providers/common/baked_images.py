"""Baked images: how they are named, recognized and deleted.

Clouds copy tags to images derived from ours, so tags alone do not prove that `bake` created an image. Each
provider also checks something that is not inherited, usually the name.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping
from typing import Any

from elasticluster.exceptions import ImageError
from elasticluster.model import ImageRequest, PreparedImage, Tags
from elasticluster.naming import object_name
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.ownership import check_owned
from elasticluster.providers.common.tags import IMAGE_KEY, to_tags


class BakedImages(ABC):
    """Base class for creating, listing and deleting baked images on a cloud."""

    def __init__(self, cloud: CloudClient[Any]) -> None:
        self._cloud = cloud

    @abstractmethod
    def capture(self, request: ImageRequest) -> None:
        """Stop an instance, and create an image of its boot disk; see :attr:`ImageRequest.wait`."""

    @abstractmethod
    def list_all(self) -> list[PreparedImage]:
        """Return the baked images of all owners. An incomplete image has an empty key."""

    @abstractmethod
    def describe(self, image: str) -> PreparedImage | None:
        """Look up an image, returning None if it does not exist.

        The result has tags only if `bake` created the image.
        """

    @abstractmethod
    def list_users(self, image: str) -> list[str]:
        """Return the instances that were created from an image, including stopped ones."""

    @abstractmethod
    def _delete(self, image: str) -> None: ...

    def delete(self, image_id: str) -> None:
        """Delete an image if `bake` created it and no instance uses it."""
        if image := self.describe(image_id):
            check_owned("image", image_id, found=image.tags.uuid, expected=None)
            if users := self.list_users(image_id):
                more = f" and {len(users) - 1} more" if len(users) > 1 else ""
                raise ImageError(
                    f"Image '{image_id}' is in use by instance '{users[0]}'{more}.",
                    hint="Run the command again when those instances no longer exist.",
                )
            self._delete(image_id)


def build_image_name(tags: Tags, uuid: str) -> str:
    """Return the name of a baked image.

    The format must not change, because existing images are recognized by their names.
    """
    return object_name(f"elasticluster-{tags.template}-{tags.kind}", uuid)


def has_baked_name(name: str, tags: Mapping[str, str]) -> bool:
    """Return whether a name matches the pattern that `bake` uses for an image with these tags."""
    return name == build_image_name(to_tags(tags), name.rpartition("-")[2])


def build_image(
    image_id: str, tags: Mapping[str, str], size: int, *, baked: bool, complete: bool, failed: bool = False
) -> PreparedImage:
    """Build an image record.

    The tags are dropped unless `baked` is set, and the image key is dropped unless `complete` is also set.
    """
    trusted = tags if baked and IMAGE_KEY in tags else {}
    key = trusted.get(IMAGE_KEY, "") if complete else ""
    return PreparedImage(id=image_id, key=key, tags=to_tags(trusted), size=size, has_failed=failed)
