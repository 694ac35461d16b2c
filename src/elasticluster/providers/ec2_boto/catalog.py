"""What there is on the cloud to make machines of: images, flavors and networks, each looked up once."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from elasticluster.exceptions import FlavorError, ImageError, SubnetError, VpcError
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.keys import settings, texts
from elasticluster.providers.common.lookup import Lookup, choose, suggestion
from elasticluster.providers.ec2_boto.client import Cloud

AVAILABLE = "available"

PUBLISHERS = (
    "self",
    "amazon",
    "136693071363",  # Debian
    "099720109477",  # Canonical: Ubuntu
    "513442679011",  # the same in GovCloud
    "837727238323",  # and in China
    "792107900819",  # Rocky Linux
    "764336703387",  # AlmaLinux
)
"""Accounts whose images are found by name alone: anybody may give an image a well-known name (EC2 user guide,
"Find an AMI"; the others are what the distributions' own pages on EC2 say). Sellers on the AWS Marketplace
do, too, and what they sell has to be subscribed to first."""

_IMAGE_ID_RE = re.compile(r"[ae]mi-[0-9a-fA-F]+")
_OWNER_RE = re.compile(r"(\d{12}|self|amazon|aws-marketplace)/(.+)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Image:
    """An image.

    Attributes:
        name: what its publisher calls it.
        architecture: ``x86_64``, ``arm64`` …; empty if the cloud does not tell.
        disk_size: size of its root disk in GiB; 0 if it has none of its own.
        kept_devices: names of the devices whose disks would outlive a machine.
    """

    id: str
    name: str = ""
    architecture: str = ""
    device: str = ""
    disk_size: int = 0
    kept_devices: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Network:
    """A virtual network, or a subnet of one.

    Attributes:
        free: addresses that are left in a subnet.
        default: whether it is the account's default virtual network, or the default subnet of its zone.
        public: whether machines in a subnet get public addresses.
    """

    id: str
    name: str
    vpc: str
    zone: str = ""
    free: int = 0
    default: bool = False
    public: bool = False


class Catalog:
    """Looks things up, many with one call, and remembers what was found."""

    def __init__(self, cloud: Cloud) -> None:
        self._cloud = cloud
        self._lookup = Lookup()
        self._flavors: dict[str, Any] = {}

    def image(self, spec: NodeSpec) -> Image:
        """Return the image that ``image_id`` of a kind of node stands for.

        That is ``ami-…``, ``NAME`` or ``OWNER/NAME``, where NAME may have ``*`` and ``?``. Of several, it is
        the newest that the node's flavor can boot.
        """
        wanted, flavor = spec.image_id, texts(spec.flavor)[:1]
        return self._lookup.once(("image", wanted, *flavor), lambda: self._find_image(wanted, flavor))

    def flavors(self, wanted: Collection[str]) -> Mapping[str, Any]:
        """Return what EC2 says of flavors, by name; nothing where the cloud does not tell sizes."""
        missing = tuple(name for name in dict.fromkeys(wanted) if name not in self._flavors)
        if missing:
            self._flavors |= self._lookup.once(("flavors", *missing), lambda: self._find_flavors(missing))
        return {name: self._flavors[name] for name in wanted if name in self._flavors}

    def subnets(self, wanted: Iterable[str]) -> list[Network]:
        """Return subnets by id or by ``Name`` tag, in the order given."""
        return [
            choose(
                name, self._subnets(), "subnets", SubnetError, f"There is no subnet (`network_ids`) '{name}'."
            )
            for name in dict.fromkeys(wanted)
        ]

    def default_zones(self) -> list[str]:
        """Return the zones in which machines can be made without naming a subnet."""
        return [one.zone for one in self._subnets() if one.default]

    def default_vpc(self) -> str:
        """Return the id of the account's default virtual network; empty if it has none."""
        return next((one.id for one in self._vpcs() if one.default), "")

    def vpc_of(self, specs: Iterable[NodeSpec], section: Mapping[str, Json]) -> str:
        """Return the id of the virtual network that some kinds of nodes are in; empty: the default one.

        It is told by ``vpc`` of ``[cloud/NAME]`` or by their subnets, which all have to be in one network.
        """
        named = {spec.kind: texts(settings(spec, section).get("network_ids")) for spec in specs}
        vpcs = {one.id: one.vpc for one in self.subnets(name for names in named.values() for name in names)}
        vpc = next(iter(vpcs.values()), "")
        wanted = str(section.get("vpc") or "")
        if wanted:
            missing = f"There is no virtual network (`vpc`) '{wanted}'."
            vpc = choose(wanted, self._vpcs(), "virtual networks", VpcError, missing).id
        elif len({*vpcs.values()}) > 1:
            listed = ", ".join(f"{subnet} in {vpc}" for subnet, vpc in sorted(vpcs.items()))
            raise VpcError(
                f"The subnets of a cluster (`network_ids`) are in several virtual networks: {listed}.",
                hint="Its machines could not talk to each other: name subnets of one of them.",
            )
        outside = [subnet for subnet, there in vpcs.items() if there != vpc]
        without = [kind for kind, subnets in named.items() if not subnets]
        if outside:
            what = f"The subnet '{outside[0]}' (`network_ids`) is not in the virtual network '{vpc}' (`vpc`)"
        elif without and wanted:
            what = f"With `vpc`, every kind of node needs `network_ids`; kind '{without[0]}' has none"
        elif without and vpc and self.default_vpc() != vpc:
            what = (
                f"The subnets of a cluster (`network_ids`) are in the virtual network '{vpc}', and kind "
                f"'{without[0]}' names none: it would be in the account's default one"
            )
        else:
            return vpc
        known = ", ".join(sorted(one.id for one in self._subnets() if one.vpc == vpc)) or "none"
        raise SubnetError(f"{what}.", hint=f"Machines have to reach each other. Subnets of '{vpc}': {known}.")

    def zones_of(self, flavors: Collection[str]) -> Mapping[str, frozenset[str]]:
        """Return the availability zones in which flavors are offered, by flavor; empty if not told."""
        found = self._offers({"instance-type": [*flavors]}, LocationType="availability-zone")
        pairs = [(one["InstanceType"], one["Location"]) for one in found]
        return {
            name: frozenset(zone for flavor, zone in pairs if flavor == name) for name in flavors if pairs
        }

    def _offers(self, *filters: Mapping[str, list[str]], **asked: Any) -> list[Any]:
        """Return what flavors are offered where; nothing if the cloud does not tell."""
        what = "describe_instance_type_offerings"
        return self._cloud.if_told("list flavors", what, "InstanceTypeOfferings", *filters, **asked) or []

    def _find_image(self, wanted: str, flavor: Collection[str]) -> Image:
        match = _OWNER_RE.fullmatch(wanted)
        owners, name = ([match[1]], match[2]) if match else ([*PUBLISHERS], wanted)
        asked: dict[str, Any] = {"filters": {"name": [name]}}
        if _IMAGE_ID_RE.fullmatch(wanted):
            asked = {"ImageIds": [wanted]}
        elif match or self._cloud.is_aws:
            asked["Owners"] = owners
        doing, found = Action("look for image", f"look for the image '{wanted}'"), []
        with contextlib.suppress(ImageError):  # there is none of that id
            found = self._cloud.listed(doing, "describe_images", "Images", **asked)
            # After two years at most, public images are left out (EC2 user guide, "Deprecate an AMI").
            asked |= {"IncludeDeprecated": True}
            found = found or self._cloud.listed(doing, "describe_images", "Images", **asked)
        usable = [one for one in found if one.get("State") == AVAILABLE] or found
        if not usable:
            raise self._no_image(wanted)
        if usable[1:]:
            fit = [name for one in self.flavors(flavor).values() for name in architectures(one)]
            usable = [one for one in usable if one.get("Architecture") in fit] or usable
        newest = max(usable, key=lambda one: (one.get("CreationDate", ""), one["ImageId"]))
        if newest.get("State", AVAILABLE) != AVAILABLE:
            raise ImageError(f"The image '{wanted}' cannot be used: it is {newest['State']}.")
        return _image(newest)

    def _no_image(self, wanted: str) -> ImageError:
        """Return the error that an image does not exist; names of others help only where they are ours."""
        found = self._cloud.listed("list images", "describe_images", "Images", Owners=["self"])
        own = [text for one in found for text in (one["ImageId"], one.get("Name", ""))]
        return ImageError(
            f"There is no image '{wanted}' in region '{self._cloud.region}', or you may not use it.",
            hint=suggestion(wanted, own, "images of your own")
            or "Ids of images differ from region to region. An account may allow only some (Allowed AMIs).",
        )

    def _find_flavors(self, wanted: Collection[str]) -> dict[str, Any]:
        try:
            found = self._cloud.if_told(
                "look for flavors", "describe_instance_types", "InstanceTypes", InstanceTypes=[*wanted]
            )
        except FlavorError as exc:
            raise self._no_flavor(wanted) from exc
        if found is None:
            return {}
        flavors = {one["InstanceType"]: one for one in found}
        if {*wanted} - flavors.keys():
            raise self._no_flavor([name for name in wanted if name not in flavors])
        return flavors

    def _no_flavor(self, wanted: Collection[str]) -> FlavorError:
        """Return the error that one of some flavors does not exist, with the nearest that do."""
        known = [one["InstanceType"] for one in self._offers()]
        unknown = next((name for name in wanted if name not in known), next(iter(wanted)))
        alike = [name for name in known if name[:2] == unknown[:2]]  # there are hundreds
        return FlavorError(
            f"There is no flavor '{unknown}' in region '{self._cloud.region}'.",
            hint=suggestion(unknown, alike or known, "flavors"),
        )

    def _vpcs(self) -> list[Network]:
        return self._networks("virtual networks", "describe_vpcs", "Vpcs")

    def _subnets(self) -> list[Network]:
        return self._networks("subnets", "describe_subnets", "Subnets")

    def _networks(self, name: str, what: str, where: str) -> list[Network]:
        return self._lookup.once(
            name,
            lambda: [*map(_network, self._cloud.listed(Action(f"list {name}", f"list {name}"), what, where))],
        )


def architectures(flavor: Mapping[str, Any]) -> Sequence[str]:
    """Return the architectures that a flavor boots, by what EC2 says of it."""
    found: Sequence[str] = flavor.get("ProcessorInfo", {}).get("SupportedArchitectures", ())
    return found


def boots(flavor: Mapping[str, Any], image: Image) -> bool:
    """Return whether an image is for a flavor, as far as the cloud tells."""
    fit = architectures(flavor)
    return not fit or image.architecture in {"", *fit}


def _network(found: Mapping[str, Any]) -> Network:
    return Network(
        id=found.get("SubnetId", found["VpcId"]),
        name=next((tag["Value"] for tag in found.get("Tags", ()) if tag["Key"] == "Name"), ""),
        vpc=found["VpcId"],
        zone=found.get("AvailabilityZone", ""),
        free=found.get("AvailableIpAddressCount", 0),
        default=found.get("IsDefault", found.get("DefaultForAz", False)),
        public=found.get("MapPublicIpOnLaunch", False),
    )


def _image(found: Mapping[str, Any]) -> Image:
    device = found.get("RootDeviceName", "")
    disks = {
        one.get("DeviceName", ""): one["Ebs"] for one in found.get("BlockDeviceMappings", ()) if "Ebs" in one
    }
    return Image(
        id=found["ImageId"],
        name=found.get("Name", ""),
        architecture=found.get("Architecture", ""),
        device=device if found.get("RootDeviceType", "ebs") == "ebs" else "",
        disk_size=disks.get(device, {}).get("VolumeSize", 0),
        kept_devices=tuple(name for name, disk in disks.items() if not disk.get("DeleteOnTermination", True)),
    )
