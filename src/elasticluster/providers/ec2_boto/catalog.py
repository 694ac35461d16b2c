"""Cached lookups of images, flavors and networks."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from elasticluster.exceptions import FlavorError, ImageError, SubnetError, VpcError
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import LookupCache, select_by_id_or_name, suggest_names
from elasticluster.providers.ec2_boto.client import Cloud

AVAILABLE = "available"

DEBIAN = "136693071363"
PUBLISHERS = (
    "self",
    "amazon",
    DEBIAN,
    "099720109477",  # Canonical: Ubuntu
    "513442679011",  # Canonical, GovCloud
    "837727238323",  # Canonical, China
    "792107900819",  # Rocky Linux
    "764336703387",  # AlmaLinux
)
"""Trusted owners for looking up an image by name alone.

Anyone can publish an image under a well-known name (EC2 user guide, "Find an AMI"). AWS Marketplace sellers
are excluded because their images require a subscription. The account IDs come from each distribution's EC2
documentation.
"""

_FREE_PLATFORMS = ("", "Linux/UNIX", "Red Hat BYOL Linux")  # EC2 user guide, "AMI billing information"
_IMAGE_ID_RE = re.compile(r"[ae]mi-[0-9a-fA-F]+")
_OWNER_RE = re.compile(r"(\d{12}|self|amazon|aws-marketplace)/(.+)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Image:
    """An AMI.

    Attributes:
        architecture: for example ``x86_64`` or ``arm64``; empty if unknown.
        disk_size: root volume size in GiB; 0 if the image has no EBS root volume.
        devices: the devices of all its EBS volumes.
        kept_devices: devices whose volumes are not deleted on termination by default.
        has_fees: whether license fees may apply, as for RHEL or an image from AWS Marketplace.
        owners: the owner's account ID, and its alias if it has one.
    """

    id: str
    name: str = ""
    architecture: str = ""
    device: str = ""
    disk_size: int = 0
    devices: tuple[str, ...] = ()
    kept_devices: tuple[str, ...] = ()
    has_fees: bool = False
    owners: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Network:
    """A VPC or subnet.

    Attributes:
        free: number of available IP addresses in the subnet.
        default: whether this is the account's default VPC or a zone's default subnet.
        public: whether the subnet assigns public IP addresses at launch.
    """

    id: str
    name: str
    vpc: str
    zone: str = ""
    free: int = 0
    default: bool = False
    public: bool = False


class Catalog:
    """Looks up EC2 resources in batches and caches the results.

    Args:
        pinned_images: the AMI IDs to use instead of the newest matches, by :func:`get_image_key`.
    """

    def __init__(self, cloud: Cloud, pinned_images: Mapping[str, str] | None = None) -> None:
        self._cloud = cloud
        self._pinned_images = pinned_images or {}
        self._lookup = LookupCache()
        self._flavors: dict[str, Any] = {}

    def image(self, spec: NodeSpec) -> Image:
        """Resolve a node's ``image_id``.

        The value is ``ami-…``, ``NAME`` or ``OWNER/NAME``; NAME may contain ``*`` and ``?``. If several
        images match, return the newest one that the node's flavor can boot.
        """
        wanted = self._pinned_images.get(get_image_key(spec), spec.image_id)
        flavor = parse_string_list(spec.flavor)[:1]
        return self._lookup.get_or_compute(
            ("image", wanted, *flavor), lambda: self._find_image(wanted, flavor)
        )

    def flavors(self, wanted: Collection[str]) -> Mapping[str, Any]:
        """Return instance type descriptions by name; empty if the cloud does not provide them."""
        missing = tuple(name for name in dict.fromkeys(wanted) if name not in self._flavors)
        if missing:
            self._flavors |= self._lookup.get_or_compute(
                ("flavors", *missing), lambda: self._find_flavors(missing)
            )
        return {name: self._flavors[name] for name in wanted if name in self._flavors}

    def subnets(self, wanted: Iterable[str]) -> list[Network]:
        """Look up subnets by ID or ``Name`` tag, preserving their order."""
        return [
            select_by_id_or_name(
                name,
                self.list_subnets(),
                "subnets",
                SubnetError,
                f"Subnet '{name}' (`network_ids`) not found.",
            )
            for name in dict.fromkeys(wanted)
        ]

    def default_zones(self) -> list[str]:
        """Return the zones that have a default subnet."""
        return [subnet.zone for subnet in self.list_subnets() if subnet.default]

    def default_vpc(self) -> str:
        """Return the ID of the account's default VPC, or an empty string."""
        return next((vpc.id for vpc in self._list_vpcs() if vpc.default), "")

    def resolve_vpc(self, specs: Iterable[NodeSpec], section: Mapping[str, Json]) -> str:
        """Return the ID of the nodes' VPC, or an empty string for the default VPC.

        The VPC comes from the ``vpc`` key or from the nodes' subnets, which must all belong to one VPC.
        """
        subnets_by_kind = {
            spec.kind: parse_string_list(merge_settings(spec, section).get("network_ids")) for spec in specs
        }
        vpcs = {
            subnet.id: subnet.vpc
            for subnet in self.subnets(name for names in subnets_by_kind.values() for name in names)
        }
        vpc = next(iter(vpcs.values()), "")
        wanted = str(section.get("vpc") or "")
        if wanted:
            missing = f"VPC '{wanted}' (`vpc`) not found."
            vpc = select_by_id_or_name(wanted, self._list_vpcs(), "VPCs", VpcError, missing).id
        elif len({*vpcs.values()}) > 1:
            details = ", ".join(f"{subnet} in {vpc}" for subnet, vpc in sorted(vpcs.items()))
            raise VpcError(
                f"The subnets in `network_ids` belong to different VPCs: {details}.",
                hint="Use subnets from a single VPC so that the nodes can reach each other.",
            )
        outside = [subnet for subnet, subnet_vpc in vpcs.items() if subnet_vpc != vpc]
        without_subnets = [kind for kind, subnets in subnets_by_kind.items() if not subnets]
        if outside:
            problem = f"Subnet '{outside[0]}' (`network_ids`) is not in VPC '{vpc}' (`vpc`)"
        elif without_subnets and wanted:
            problem = f"Node kind '{without_subnets[0]}' must set `network_ids` because `vpc` is set"
        elif without_subnets and vpc and self.default_vpc() != vpc:
            problem = (
                f"Node kind '{without_subnets[0]}' has no `network_ids` and would use the default VPC, but "
                f"the other nodes are in VPC '{vpc}'"
            )
        else:
            return vpc
        known = ", ".join(sorted(subnet.id for subnet in self.list_subnets() if subnet.vpc == vpc)) or "none"
        raise SubnetError(
            f"{problem}.", hint=f"All nodes must be in the same VPC. Subnets in '{vpc}': {known}."
        )

    def get_flavor_zones(self, flavors: Collection[str]) -> Mapping[str, frozenset[str]]:
        """Map each flavor to the availability zones that offer it; empty if unknown."""
        offerings = self._list_offerings({"instance-type": [*flavors]}, LocationType="availability-zone")
        pairs = [(offering["InstanceType"], offering["Location"]) for offering in offerings]
        return {
            name: frozenset(zone for flavor, zone in pairs if flavor == name) for name in flavors if pairs
        }

    def has_any_zone(self, zones: Collection[str]) -> bool:
        """Return whether any of the zones offers instances in this region."""
        return bool(self._list_offerings({"location": [*zones]}, LocationType="availability-zone"))

    def _list_offerings(self, *filters: Mapping[str, list[str]], **params: Any) -> list[Any]:
        """Return instance type offerings, or an empty list if the cloud does not provide them."""
        call = ("list flavors", "describe_instance_type_offerings", "InstanceTypeOfferings")
        return self._cloud.paginate_if_supported(*call, *filters, **params) or []

    def _find_image(self, wanted: str, flavor: Collection[str]) -> Image:
        match = _OWNER_RE.fullmatch(wanted)
        owners, name = ([match[1]], match[2]) if match else ([*PUBLISHERS], wanted)
        params: dict[str, Any] = {"filters": {"name": [name]}}
        if _IMAGE_ID_RE.fullmatch(wanted):
            params = {"ImageIds": [wanted]}
        elif match or self._cloud.is_aws:
            params["Owners"] = owners
        action, images = Action.on("look up image", wanted), []
        with contextlib.suppress(ImageError):  # unknown image ID
            images = self._cloud.paginate(action, "describe_images", "Images", **params)
            # Public images are deprecated and hidden within two years (EC2 user guide, "Deprecate an AMI").
            params |= {"IncludeDeprecated": True}
            images = images or self._cloud.paginate(action, "describe_images", "Images", **params)
        usable = [image for image in images if image.get("State") == AVAILABLE] or images
        if not usable:
            raise self._build_image_error(wanted)
        if usable[1:]:
            supported = [name for info in self.flavors(flavor).values() for name in get_architectures(info)]
            usable = [image for image in usable if image.get("Architecture") in supported] or usable
        newest = max(usable, key=lambda image: (image.get("CreationDate", ""), image["ImageId"]))
        if newest.get("State", AVAILABLE) != AVAILABLE:
            raise ImageError(f"Image '{wanted}' is not available (state: {newest['State']}).")
        return _to_image(newest)

    def _build_image_error(self, wanted: str) -> ImageError:
        """Build an image-not-found error that suggests only the account's own images."""
        images = self._cloud.paginate("list images", "describe_images", "Images", Owners=["self"])
        candidates = [text for image in images for text in (image["ImageId"], image.get("Name", ""))]
        return ImageError(
            f"Image '{wanted}' not found in region '{self._cloud.region}', or access is denied.",
            hint=suggest_names(wanted, candidates, "private images")
            or "AMI IDs are region-specific. Also check the account's Allowed AMIs setting.",
        )

    def _find_flavors(self, wanted: Collection[str]) -> dict[str, Any]:
        try:
            found = self._cloud.paginate_if_supported(
                "look up flavors", "describe_instance_types", "InstanceTypes", InstanceTypes=[*wanted]
            )
        except FlavorError as exc:
            raise self._build_flavor_error(wanted) from exc
        if found is None:
            return {}
        flavors = {info["InstanceType"]: info for info in found}
        if {*wanted} - flavors.keys():
            raise self._build_flavor_error([name for name in wanted if name not in flavors])
        return flavors

    def _build_flavor_error(self, wanted: Collection[str]) -> FlavorError:
        """Build a flavor-not-found error that suggests similar flavors."""
        known = [offering["InstanceType"] for offering in self._list_offerings()]
        unknown = next((name for name in wanted if name not in known), next(iter(wanted)))
        return FlavorError(
            f"Flavor '{unknown}' not found in region '{self._cloud.region}'.",
            hint=suggest_names(unknown, known, "flavors"),
        )

    def _list_vpcs(self) -> list[Network]:
        return self._list_networks("list virtual networks", "describe_vpcs", "Vpcs")

    def list_subnets(self) -> list[Network]:
        return self._list_networks("list subnets", "describe_subnets", "Subnets")

    def _list_networks(self, action: str, operation: str, result_key: str) -> list[Network]:
        found = self._lookup.get_or_compute(
            action, lambda: self._cloud.paginate(action, operation, result_key)
        )
        return [*map(_to_network, found)]


def get_image_key(spec: NodeSpec) -> str:
    """Return the settings that determine which image a node's ``image_id`` selects."""
    return " ".join([spec.image_id, *parse_string_list(spec.flavor)[:1]])


def is_image_id(spec: NodeSpec) -> bool:
    return bool(_IMAGE_ID_RE.fullmatch(spec.image_id))


def get_architectures(flavor: Mapping[str, Any]) -> Sequence[str]:
    supported: Sequence[str] = flavor.get("ProcessorInfo", {}).get("SupportedArchitectures", ())
    return supported


def can_boot(flavor: Mapping[str, Any], image: Image) -> bool:
    """Return whether a flavor supports an image's architecture.

    If either architecture is unknown, return True.
    """
    supported = get_architectures(flavor)
    return not supported or image.architecture in {"", *supported}


def _to_network(network: Mapping[str, Any]) -> Network:
    return Network(
        id=network.get("SubnetId", network["VpcId"]),
        name=next((tag["Value"] for tag in network.get("Tags", ()) if tag["Key"] == "Name"), ""),
        vpc=network["VpcId"],
        zone=network.get("AvailabilityZone", ""),
        free=network.get("AvailableIpAddressCount", 0),
        default=network.get("IsDefault", network.get("DefaultForAz", False)),
        public=network.get("MapPublicIpOnLaunch", False),
    )


def _to_image(image: Mapping[str, Any]) -> Image:
    device = image.get("RootDeviceName", "")
    disks = {
        mapping.get("DeviceName", ""): mapping["Ebs"]
        for mapping in image.get("BlockDeviceMappings", ())
        if "Ebs" in mapping
    }
    return Image(
        id=image["ImageId"],
        name=image.get("Name", ""),
        architecture=image.get("Architecture", ""),
        device=device if image.get("RootDeviceType", "ebs") == "ebs" else "",
        disk_size=disks.get(device, {}).get("VolumeSize", 0),
        devices=tuple(disks),
        kept_devices=tuple(name for name, disk in disks.items() if not disk.get("DeleteOnTermination", True)),
        has_fees=bool(image.get("ProductCodes")) or image.get("PlatformDetails", "") not in _FREE_PLATFORMS,
        owners=tuple(filter(None, map(image.get, ("OwnerId", "ImageOwnerAlias")))),
    )
