"""What there is on the cloud to make servers of: images, flavors and networks, each looked up once."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from elasticluster.engine.volumes import VOLUME_ZONE
from elasticluster.exceptions import (
    CapacityError,
    FlavorError,
    ImageError,
    SecurityGroupError,
    SubnetError,
    UnsupportedError,
)
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.keys import settings, texts
from elasticluster.providers.common.lookup import Lookup, choose, suggestion
from elasticluster.providers.openstack.client import Cloud

_GPU_RE = re.compile(r"gpu|nvidia|tesla|quadro|rtx|^[abhlv]\d\d|^[alpt][24]", re.IGNORECASE)
_INTERFACES = (
    "network:router_interface",
    "network:router_interface_distributed",
    "network:ha_router_replicated_interface",
)
"""Owners of a router's ports on its inner networks (Networking API, "Ports")."""


class Catalog:
    """Looks up what the keys of a node mean on this cloud. What it returns is openstacksdk's.

    Args:
        section: keys of ``[cloud/NAME]``, which those of a node win over.
    """

    def __init__(self, cloud: Cloud, section: Mapping[str, Json]) -> None:
        self._cloud = cloud
        self._section = section
        self._lookup = Lookup()

    def image(self, spec: NodeSpec) -> Any:
        return self._lookup.once(("image", spec.image_id), lambda: self._find_image(spec.image_id))

    def flavor(self, wanted: str) -> Any:
        missing = f"There is no flavor '{wanted}' on this cloud."
        known = self._lookup.once(
            "flavors",
            lambda: self._cloud.call("list flavors", lambda api: [*api.compute.flavors(details=True)]),
        )
        return choose(wanted, known, "flavors", FlavorError, missing)

    def flavors(self, spec: NodeSpec) -> Sequence[Any]:
        """Return the flavors that a node may have, the best first."""
        return [self.flavor(one) for one in texts(spec.flavor)]

    def networks(self, spec: NodeSpec) -> Sequence[Any]:
        """Return the networks that a node is connected to; the only one there is, if it names none."""
        wanted = texts(spec.extra.get("network_ids"))
        return self._lookup.once(("networks", *wanted), lambda: self._find_networks(wanted))

    def takes_groups(self, spec: NodeSpec) -> bool:
        """Return whether a node has security groups; none where port security is off on its networks."""
        networks = self.networks(spec)
        key = ("takes groups", *(one.id for one in networks))
        taken = self._lookup.once(key, lambda: self._take_groups(networks))
        if not taken and texts(spec.security_group):
            raise SecurityGroupError(
                f"Security group '{spec.security_group}' cannot be used on network '{networks[0].name}': "
                "port security is off there.",
                hint="Leave out `security_group`, or set `network_ids` to another network.",
            )
        return taken

    def external_network(self, spec: NodeSpec) -> str:
        """Return the id of the network that floating IP addresses of a node come from; empty for none.

        It is the address itself where the user names one.
        Machines that are on an external network have public addresses already.
        """
        if spec.extra.get("floating_ip"):
            return str(spec.extra["floating_ip"])
        wanted = settings(spec, self._section).get("request_floating_ip")
        if not wanted or any(one.is_router_external for one in self.networks(spec)):
            return ""
        named = str(spec.extra.get("floating_network_id") or "")
        inner = [str(one.id) for one in self.networks(spec)]
        return self._lookup.once(("external", named, *inner), lambda: self._find_external(named, inner))

    def zones(self, spec: NodeSpec) -> Sequence[str]:
        """Return the availability zones that a node may be in, the best first; an empty one: any."""
        wanted = texts(settings(spec, self._section).get("availability_zone"))
        zones = [
            zone for zone in wanted if self._lookup.once(("zone", zone), partial(self._check_zone, zone))
        ]
        # Only the operator knows whether volumes attach across zones, so try the volumes' zone first.
        preferred = str(spec.extra.get(VOLUME_ZONE) or "")
        if preferred and (preferred in zones if zones else self._list_zones().get(preferred)):
            return [*dict.fromkeys([preferred, *(zones or [""])])]
        return zones or [""]

    def _list_zones(self) -> dict[str, bool]:
        """Return whether each zone is available, by name."""

        def fetch(api: Any) -> dict[str, bool]:
            return {zone.name: zone.state.get("available", True) for zone in api.compute.availability_zones()}

        return self._lookup.once("zones", lambda: self._cloud.call("list availability zones", fetch))

    def _find_image(self, wanted: str) -> Any:
        def look(api: Any) -> list[Any]:
            every = api.image.images
            if ":" in wanted:  # the service would take it for an operator
                return [*every()]
            found = [*every(name=wanted)] or [*filter(None, [api.image.find_image(wanted)])]
            return found or [*every(name=wanted, visibility="community")] or [*every()]

        known = self._cloud.call(Action("look for image", f"look for the image '{wanted}'"), look)
        image = choose(wanted, known, "images", ImageError, f"There is no image '{wanted}' on this cloud.")
        if image.status != "active":
            raise ImageError(
                f"Image '{wanted}' cannot be booted: it is {image.status}.", hint="Choose another `image_id`."
            )
        return image

    def _find_networks(self, wanted: Sequence[str]) -> list[Any]:
        networks = self._all_networks()
        if not wanted:
            return [_only_network(networks, self._cloud.project_id())]
        subnets = self._cloud.call("list subnets", lambda api: [*api.network.subnets()])
        ids = {_network_of(one, networks, subnets): None for one in wanted}
        by_id = {str(one.id): one for one in networks}
        return [by_id[one] for one in ids]

    def _all_networks(self) -> list[Any]:
        return self._lookup.once(
            "networks", lambda: self._cloud.call("list networks", lambda api: [*api.network.networks()])
        )

    def _take_groups(self, networks: Sequence[Any]) -> bool:
        """Return whether machines on some networks have security groups.

        Nova applies groups on all networks of a machine or on none. It refuses only once the machine exists.
        """
        bare = next((one for one in networks if not one.subnet_ids), None)
        if bare:
            raise SubnetError(
                f"Network '{bare.name or bare.id}' has no subnet, so machines would get no address there.",
                hint="Add a subnet to it, or set `network_ids` to other networks.",
            )
        off = [one for one in networks if not one.is_port_security_enabled]
        doing = Action("list extensions of network service", "list extensions of the network service")
        known = self._cloud.call(doing, lambda api: [*api.network.extensions()]) if off else ()
        if all(one.alias != "port-security" for one in known):  # the SDK says "off" where there is none, too
            return True
        if len(off) < len(networks):
            raise SubnetError(
                f"Port security is off on network '{off[0].name or off[0].id}', and on for other networks of "
                "the same machines.",
                hint="Set `network_ids` to networks that have it on, or to such that have it off.",
            )
        return False

    def _find_external(self, wanted: str, networks: Sequence[str]) -> str:
        """Return the id of an external network; if none is named, of the one behind the router."""
        external = self._cloud.call(
            "list external networks", lambda api: [*api.network.networks(is_router_external=True)]
        )
        routed = self._cloud.call("list routers", lambda api: _gateways(api, networks))
        inner = [one for one in self._all_networks() if str(one.id) in networks]
        if external and not routed and all(one.project_id == self._cloud.project_id() for one in inner):
            raise SubnetError(
                f"Network '{inner[0].name or inner[0].id}' has no router to an external network, so machines "
                "there get no public address, and reach no packages.",
                hint="Add a router between them, or set `network_ids` to another network.",
            )
        if wanted:
            missing = f"`floating_network_id`: there is no external network '{wanted}'."
            return str(choose(wanted, external, "external networks", SubnetError, missing).id)
        found = [one for one in external if one.id in routed] or external
        if len(found) != 1:
            names = ", ".join(sorted(one.name for one in external))
            raise SubnetError(
                "Public addresses were asked for, but it is not clear from which network.",
                hint=f"Set `floating_network_id` to one of: {names}."
                if names
                else "This project sees no external network.",
            )
        return str(found[0].id)

    def _check_zone(self, wanted: str) -> bool:
        name = wanted.partition(":")[0]  # operators may name a host after it
        state = self._list_zones()
        if name not in state:
            raise CapacityError(
                f"There is no availability zone '{name}' on this cloud.",
                hint=suggestion(name, state, "availability zones"),
            )
        if not state[name]:
            raise CapacityError(
                f"Availability zone '{name}' is down.", hint="Set `availability_zone` to another one."
            )
        return True


def gpus_of(specs: Mapping[str, str]) -> int:
    """Return how many GPUs a flavor's extra specs promise (Nova's administration guide, "Extra specs").

    ``resources:VGPU`` and its like are numbers; ``pci_passthrough:alias`` has ``NAME:NUMBER``
    pairs, of which those count whose operator has named them like GPUs.
    """
    classes = ((name.removeprefix("resources:"), text) for name, text in specs.items())
    direct = (int(text) for name, text in classes if re.fullmatch(r"[VP]GPU|CUSTOM_.*(GPU|NVIDIA).*", name))
    aliases = (one.strip().partition(":") for one in specs.get("pci_passthrough:alias", "").split(","))
    return sum(direct) + sum(int(number or 1) for name, _, number in aliases if _GPU_RE.search(name))


def _only_network(networks: Sequence[Any], project: str) -> Any:
    """Return the network to take if none is named: the project's own, else one that all projects share."""
    inner = [one for one in networks if not one.is_router_external]
    own = [one for one in inner if one.project_id == project]
    found = own or inner or [one for one in networks if one.is_shared]
    if len(found) == 1:
        return found[0]
    names = ", ".join(sorted(f"{one.name} ({one.id})" for one in found))
    raise SubnetError(
        "There are several networks that machines could be connected to."
        if found
        else "There is no network that machines could be connected to.",
        hint=f"Set `network_ids` to one or more of: {names}."
        if found
        else "Make a network in the project: where the operator has prepared it, "
        "`openstack network auto allocated topology create` does.",
    )


def _network_of(wanted: str, networks: Sequence[Any], subnets: Sequence[Any]) -> str:
    """Return the id of a network, or that of a subnet: servers made together are told only networks."""
    missing = f"`network_ids`: there is no network or subnet '{wanted}'."
    named = [one for one in networks if wanted in (one.id, one.name)]
    found = choose(wanted, named or [*networks, *subnets], "networks and subnets", SubnetError, missing)
    if named:
        return str(found.id)
    others = [
        one.name or one.id
        for one in subnets
        if one.network_id == found.network_id and one.ip_version == found.ip_version and one.id != found.id
    ]
    if others:
        raise UnsupportedError(
            f"`network_ids`: subnet '{found.name or found.id}' shares its network with "
            f"{', '.join(sorted(others))}, and Nova chooses among the subnets of a network itself.",
            hint="Name the network, or a subnet with a network of its own.",
        )
    return str(found.network_id)


def _gateways(api: Any, networks: Sequence[str]) -> set[str]:
    """Return the external networks behind the routers of some networks.

    Members do not see the operator's routers: these are told by an empty text.
    """
    ports = [port for owner in _INTERFACES for port in api.network.ports(device_owner=owner)]
    routers = {port.device_id for port in ports if port.network_id in networks}
    found = (one.external_gateway_info for one in api.network.routers() if one.id in routers)
    return {str(gateway["network_id"]) for gateway in found if gateway} | ({""} if routers else set())
