"""Generates a starter template from the active ``gcloud`` configuration."""

from __future__ import annotations

import configparser
import contextlib
import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import ClassVar

from elasticluster._keys.environment import read_fallbacks
from elasticluster.exceptions import ConfigurationError, SubnetError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.discovery import Discovery
from elasticluster.providers.common.errors import MissingSettingError
from elasticluster.providers.common.keys import drop_empty, parse_string_list
from elasticluster.providers.common.lookup import suggest_names
from elasticluster.providers.common.releases import Release
from elasticluster.providers.google.catalog import Catalog, can_boot, get_region
from elasticluster.providers.google.client import Cloud
from elasticluster.providers.google.keys import CLOUD_KEYS

_PROPERTIES = {
    "gce_project_id": ("core", "project"),
    "gce_url": ("api_endpoint_overrides", "compute"),
    "region": ("compute", "region"),
    "zone": ("compute", "zone"),
}


class GoogleDiscovery(Discovery):
    flags: ClassVar[Mapping[str, str]] = {
        "project": "gce_project_id",
        "region": "region",  # only selects a zone
        "zone": "zone",
        "network": "network",
        "subnet": "subnetwork",
    }
    boot_disk_size = 20

    def connect(self) -> None:
        defaults = _read_gcloud_properties() | read_fallbacks(CLOUD_KEYS, self.settings)
        if "region" in self.settings and get_region(defaults.get("zone", "")) != self.settings["region"]:
            defaults.pop("zone", None)
        self.settings = defaults | self.settings
        region, cloud = self.settings.pop("region", ""), Cloud(self.settings)
        self.settings["gce_project_id"] = cloud.project
        self.settings["zone"] = self.settings.get("zone") or _choose_zone(cloud, region)
        self._catalog = Catalog(Cloud(self.settings))

    def list_flavors(self) -> Sequence[str]:
        return ("e2-medium", "n2-standard-2", "n4-standard-2", "t2a-standard-2", "c4a-standard-2")

    def list_images(self) -> Sequence[str]:
        return ("debian-13", "debian-13-arm64", "debian-12", "debian-12-arm64", "ubuntu-2404-lts-amd64")

    @classmethod
    def spell_release(cls, release: Release) -> Sequence[str]:
        if release.distribution == "ubuntu":  # until 22.04, the x86 families had no suffix
            family = f"ubuntu-{release.version.replace('.', '')}-lts"
            return (f"{family}-amd64", family, f"{family}-arm64")
        family = f"rocky-linux-{release.version}" if release.distribution == "rocky" else str(release)
        return (family, f"{family}-arm64")

    def check_image(self, spec: NodeSpec) -> None:
        self._catalog.image(spec)

    def can_boot(self, spec: NodeSpec) -> bool:
        flavors = map(self._catalog.flavor, parse_string_list(spec.flavor))
        return all(can_boot(flavor, self._catalog.image(spec)) for flavor in flavors)

    def find_user(self, spec: NodeSpec, distribution: str) -> str:
        return super().find_user(spec, distribution) or "cloud-user"  # the guest agent creates any user


def _choose_zone(cloud: Cloud, region: str) -> str:
    zones = [str(zone["name"]) for zone in cloud.list_all("list zones", "zones") if zone["status"] == "UP"]
    if not region:
        raise MissingSettingError("region", map(get_region, zones))
    # Zones with a longer suffix offer only accelerators.
    if matches := [zone for zone in zones if zone[:-1] == f"{region}-"]:
        return min(matches)
    raise SubnetError(
        f"Unknown region '{region}'.", hint=suggest_names(region, map(get_region, zones), "regions")
    )


def _read_gcloud_properties() -> dict[str, str]:
    """Read ``CLOUDSDK_*`` variables and the active configuration, without running ``gcloud``."""
    directory = Path(os.environ.get("CLOUDSDK_CONFIG") or "~/.config/gcloud").expanduser()
    parser = configparser.RawConfigParser(strict=False)
    path, name = directory / "active_config", os.environ.get("CLOUDSDK_ACTIVE_CONFIG_NAME")
    try:
        with contextlib.suppress(FileNotFoundError):
            name = name or path.read_text(encoding="utf-8").strip()
        path = directory / "configurations" / f"config_{name or 'default'}"
        with contextlib.suppress(FileNotFoundError):
            parser.read_string(path.read_text(encoding="utf-8"))
    except (OSError, ValueError, configparser.Error) as exc:
        raise ConfigurationError(
            f"Cannot read the gcloud configuration '{path}'.", hint="Check the file's syntax and permissions."
        ) from exc
    values = {
        key: os.environ.get(f"CLOUDSDK_{section}_{option}".upper())
        or parser.get(section, option, fallback="")
        for key, (section, option) in _PROPERTIES.items()
    }
    return drop_empty(values)
