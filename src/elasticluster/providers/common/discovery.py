"""Base class for generating a starter template from a cloud account and its CLI configuration."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from typing import ClassVar

from elasticluster.model import NodeSpec
from elasticluster.providers.common.releases import Release

LOGIN_USERS = {
    "debian": "debian",
    "ubuntu": "ubuntu",
    "rocky": "rocky",
    "almalinux": "almalinux",
    "centos": "cloud-user",
    "rhel": "cloud-user",
}
"""The default user of each distribution's generic cloud image, with the preferred distribution first."""


class Discovery(ABC):
    """Queries a cloud account for the settings that `init` needs. Read-only; call :meth:`connect` first.

    Attributes:
        settings: configuration keys and values; those that the user chose are never replaced.
        frontend: settings for the frontend only.
        notes: messages for the user about settings that could not be verified.
    """

    flags: ClassVar[Mapping[str, str]] = {}
    """The key that each cloud-specific option of `init` sets."""

    existing_hosts = False
    """Whether the nodes are the hosts in ``settings["hosts"]``, which have no image or flavor."""

    has_disk_quotas = True
    """Whether nodes can limit each user's disk space. Containers cannot."""

    workers = 2
    boot_disk_size = 0
    """Minimum boot disk size in GB; 0 if the flavor determines it."""

    def __init__(self, settings: Mapping[str, str]) -> None:
        self.settings = {**settings}
        self.frontend: dict[str, str] = {}
        self.notes: list[str] = []

    @abstractmethod
    def connect(self) -> None:
        """Find the credentials, and add the account, location and network to :attr:`settings`."""

    @abstractmethod
    def list_flavors(self) -> Sequence[str]:
        """Return general-purpose flavors, smallest first. Some may be unavailable."""

    @abstractmethod
    def list_images(self) -> Sequence[str]:
        """Return values for ``image_id``, best first. Some may be unavailable."""

    @abstractmethod
    def can_boot(self, spec: NodeSpec) -> bool:
        """Return whether a node's flavor can boot its image."""

    @classmethod
    def spell_release(cls, release: Release) -> Sequence[str]:  # noqa: ARG003 - for subclasses
        """Like :meth:`list_release_images`, for a cloud whose image names are the same in every account."""
        return ()

    def list_release_images(self, release: Release) -> Sequence[str]:
        """Return a release's values for ``image_id``, best first. Some may be unavailable."""
        return self.spell_release(release)

    def check_image(self, spec: NodeSpec) -> None:  # noqa: B027 - only `list_release_images` requires it
        """Raise ImageError if a node's image does not exist."""

    def find_user(self, spec: NodeSpec, distribution: str) -> str:
        """Return an image's login user, or an empty string if it is unknown."""
        return LOGIN_USERS.get(distribution, "")
