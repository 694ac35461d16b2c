"""Generates a starter template from the AWS CLI's configuration."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from typing import ClassVar

from elasticluster._keys.environment import read_fallbacks
from elasticluster._util.parsing import parse_bool
from elasticluster.exceptions import CredentialsError, VpcError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.discovery import Discovery
from elasticluster.providers.common.errors import MissingSettingError
from elasticluster.providers.common.keys import drop_empty, parse_string_list
from elasticluster.providers.common.lookup import get_label
from elasticluster.providers.common.releases import Release
from elasticluster.providers.ec2_boto import efa
from elasticluster.providers.ec2_boto.catalog import Catalog, can_boot
from elasticluster.providers.ec2_boto.client import Cloud
from elasticluster.providers.ec2_boto.errors import LOGIN_HINT
from elasticluster.providers.ec2_boto.keys import CLOUD_KEYS

_IMAGES = ("debian-13-{}-*", "debian-12-{}-*", efa.IMAGE)
_RELEASE_IMAGES = {
    "debian": "debian-{version}-{port}-*",
    "ubuntu": "ubuntu/images/hvm-ssd*/ubuntu-*-{version}-{port}-server-*",
    "rocky": "Rocky-{version}-EC2-Base-{version}.*.{machine}",
    "almalinux": "AlmaLinux OS {version}.* {machine}",
}
_ARCHITECTURES = {"amd64": "x86_64", "arm64": "aarch64"}  # Debian's names for them, and the kernel's
_USERS = {"debian": "admin", **dict.fromkeys(("almalinux", "centos", "rhel"), "ec2-user")}


class Ec2Discovery(Discovery):
    flags: ClassVar[Mapping[str, str]] = {
        "profile": "ec2_profile",
        "region": "ec2_region",
        "zone": "availability_zone",
        "subnet": "network_ids",
    }
    workers = 1  # a new account's quota is five vCPUs
    boot_disk_size = 20

    def connect(self) -> None:
        from_env = read_fallbacks(CLOUD_KEYS, self.settings)
        cloud = Cloud(self.settings)
        with cloud.translate_errors("log in to AWS"):
            session = cloud.create_session()
            credentials = session.get_credentials()
            if credentials is None:
                error = CredentialsError("No AWS credentials found.", hint=LOGIN_HINT)
                others = (
                    {*session.available_profiles} - {"default"} if session.profile_name == "default" else ()
                )
                raise error from (MissingSettingError("ec2_profile", others) if others else None)
            if not session.region_name:
                raise MissingSettingError("ec2_region", session.get_available_regions("ec2"))
        uses_profile = credentials.method not in {"env", "explicit"} and session.profile_name != "default"
        found = {
            "ec2_url": from_env.get("ec2_url", ""),
            "ec2_region": session.region_name,
            "ec2_profile": session.profile_name if uses_profile else "",
        }
        self.settings = drop_empty(found) | self.settings
        self._catalog = Catalog(cloud)
        if cloud.is_aws and "network_ids" not in self.settings and not self._catalog.default_zones():
            subnets = self._catalog.list_subnets()
            choice = MissingSettingError("network_ids", (get_label(subnet, subnets) for subnet in subnets))
            raise VpcError(
                f"Region '{cloud.region}' has no default VPC.",
                hint=f"Create it: aws ec2 create-default-vpc --region {cloud.region}",
            ) from (choice if subnets else None)

    def list_flavors(self) -> Sequence[str]:
        free_plan = ("t3.small", "c7i-flex.large", "m7i-flex.large")
        return (*free_plan, "t3.medium", "t3.large", "m6i.large", "t4g.small", "t4g.medium")

    def list_images(self) -> Sequence[str]:
        patterns: Sequence[str] = _IMAGES
        with contextlib.suppress(ValueError):  # reported when the template is checked
            if parse_bool(self.settings.get("fast_network", "no")):
                patterns = [efa.IMAGE]
        return [pattern.format(architecture) for pattern in patterns for architecture in _ARCHITECTURES]

    @classmethod
    def spell_release(cls, release: Release) -> Sequence[str]:
        return [
            _RELEASE_IMAGES[release.distribution].format(version=release.version, port=port, machine=machine)
            for port, machine in _ARCHITECTURES.items()
        ]

    def check_image(self, spec: NodeSpec) -> None:
        self._catalog.image(spec)

    def can_boot(self, spec: NodeSpec) -> bool:
        flavors = self._catalog.flavors(parse_string_list(spec.flavor)).values()
        return all(can_boot(flavor, self._catalog.image(spec)) for flavor in flavors)

    def find_user(self, spec: NodeSpec, distribution: str) -> str:
        return _USERS.get(distribution) or super().find_user(spec, distribution)
