"""The defaults that `init` uses for local containers."""

from __future__ import annotations

from collections.abc import Sequence

from elasticluster.exceptions import ImageError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.discovery import Discovery
from elasticluster.providers.common.releases import Release
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import RELEASES, build_node_image_tag

_SIZES_GB = (2, 4, 8, 12, 16, 24, 32, 48, 64)


class DockerDiscovery(Discovery):
    """Offers the built-in images, and the flavors that fit on the engine's host."""

    has_disk_quotas = False

    def connect(self) -> None:
        self._engine = Engine(self.settings.get("docker_host", ""))
        with self._engine.use("query the container engine") as api:
            info = api.info()
        self._cpus, self._memory_gb = int(info["NCPU"]), int(info["MemTotal"]) / 2**30

    def list_flavors(self) -> Sequence[str]:
        return [f"{min(size // 2, self._cpus)}cpu-{size}ram" for size in _SIZES_GB if size <= self._memory_gb]

    def list_images(self) -> Sequence[str]:
        return [*RELEASES]

    @classmethod
    def spell_release(cls, release: Release) -> Sequence[str]:
        if str(release) in RELEASES:
            return [str(release)]
        repository = "rockylinux/rockylinux" if release.distribution == "rocky" else release.distribution
        return [f"{repository}:{release.version}"]

    def check_image(self, spec: NodeSpec) -> None:
        if not build_node_image_tag(self._engine, spec.image_id):
            raise ImageError(f"Image '{spec.image_id}' is not on this computer.")

    def can_boot(self, spec: NodeSpec) -> bool:
        return True
