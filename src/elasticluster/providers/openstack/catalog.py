"""Cached lookups of images, flavors and networks."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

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
from elasticluster.providers.common.errors import MissingSettingError
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import LookupCache, get_label, select_by_id_or_name, suggest_names
from elasticluster.providers.common.releases import infer_os_release
from elasticluster.providers.openstack.client import Cloud

_GPU_RE = re.compile(r"gpu|nvidia|tesla|quadro|rtx|^[abhlv]\d\d|^[alpt][24]", re.IGNORECASE)
_ROUTER_PORT_OWNERS = (
    "network:router_interface",
    "network:router_interface_distributed",
    "network:ha_router_replicated_interface",
)
"""``device_owner`` values of a router's internal ports (Networking API, "Ports")."""


class Catalog:
    """Resolves node settings to openstacksdk resources.

    Args:
        section: ``[cloud/NAME]`` settings; node settings take precedence.
    """

    def __init__(self, cloud: Cloud, section: Mapping[str, Json]) -> None:
        self._cloud = cloud
        self._section = section
        self._lookup = LookupCache()

    def image(self, spec: NodeSpec) -> Any:
        return self._lookup.get_or_compute(("image", spec.image_id), lambda: self._find_image(spec.image_id))

    def flavor(self, wanted: str) -> Any:
        missing = f"Flavor '{wanted}' not found."
        known = self._lookup.get_or_compute(
            "flavors",
            lambda: self._cloud.call("list flavors", lambda api: [*api.compute.flavors(details=True)]),
        )
        return select_by_id_or_name(wanted, known, "flavors", FlavorError, missing)

    def flavors(self, spec: NodeSpec) -> Sequence[Any]:
        """Return a node's candidate flavors in order of preference."""
        return [self.flavor(name) for name in parse_string_list(spec.flavor)]

    def networks(self, spec: NodeSpec) -> Sequence[Any]:
        """Return a node's networks, defaulting to the only available network."""
        wanted = parse_string_list(spec.extra.get("network_ids"))
        return self._lookup.get_or_compute(("networks", *wanted), lambda: self._find_networks(wanted))

    def supports_security_groups(self, spec: NodeSpec) -> bool:
        """Return whether security groups apply to a node, which requires port security on its networks."""
        networks = self.networks(spec)
        key = ("takes groups", *(network.id for network in networks))
        supported = self._lookup.get_or_compute(key, lambda: self._check_port_security(networks))
        if not supported and parse_string_list(spec.security_group):
            raise SecurityGroupError(
                f"Security group '{spec.security_group}' cannot be used on network '{networks[0].name}': "
                "port security is disabled.",
                hint="Remove `security_group`, or set `network_ids` to another network.",
            )
        return supported

    def external_network(self, spec: NodeSpec) -> str:
        """Return the ID of the network to allocate a node's floating IP address from.

        If ``floating_ip`` is set, return that address instead. Return an empty string if no address is
        requested or the node is already on an external network.
        """
        if spec.extra.get("floating_ip"):
            return str(spec.extra["floating_ip"])
        wanted = merge_settings(spec, self._section).get("request_floating_ip")
        if not wanted or any(network.is_router_external for network in self.networks(spec)):
            return ""
        name = str(spec.extra.get("floating_network_id") or "")
        internal = [str(network.id) for network in self.networks(spec)]
        return self._lookup.get_or_compute(
            ("external", name, *internal), lambda: self._find_external(name, internal)
        )

    def needs_floating_ip(self, spec: NodeSpec) -> bool:
        """Return whether a node's networks are behind a router instead of being directly reachable."""
        networks = self.networks(spec)
        if any(network.is_router_external for network in networks):
            return False
        if all(network.project_id == self._cloud.project_id() for network in networks):
            return any(network.is_router_external for network in self._list_networks())
        ids = [network.id for network in networks]
        return bool(self._cloud.call("list routers", lambda api: _find_gateways(api, ids)))

    def zones(self, spec: NodeSpec) -> Sequence[str]:
        """Return a node's candidate zones in order of preference. An empty name means any zone."""
        wanted = parse_string_list(merge_settings(spec, self._section).get("availability_zone"))
        zones = [
            zone
            for zone in wanted
            if self._lookup.get_or_compute(("zone", zone), partial(self._check_zone, zone))
        ]
        # Only the operator knows whether volumes attach across zones, so try the volumes' zone first.
        preferred = spec.volume_zone
        if preferred and (preferred in zones if zones else self._list_zones().get(preferred)):
            return [*dict.fromkeys([preferred, *(zones or [""])])]
        return zones or [""]

    def _list_zones(self) -> dict[str, bool]:
        """Return a mapping from each zone's name to whether the zone is available."""

        def fetch(api: Any) -> dict[str, bool]:
            return {zone.name: zone.state.get("available", True) for zone in api.compute.availability_zones()}

        return self._lookup.get_or_compute(
            "zones", lambda: self._cloud.call("list availability zones", fetch)
        )

    def _find_image(self, wanted: str) -> Any:
        def search(api: Any) -> list[Any]:
            list_images = api.image.images
            if ":" in wanted:  # Glance would parse the prefix as a filter operator
                return [*list_images()]
            found = [*list_images(name=wanted)] or [*filter(None, [api.image.find_image(wanted)])]
            return found or [*list_images(name=wanted, visibility="community")] or [*list_images()]

        candidates = self._cloud.call(Action.on("look up image", wanted), search)
        image = select_by_id_or_name(wanted, candidates, "images", ImageError, f"Image '{wanted}' not found.")
        if image.status != "active":
            raise ImageError(
                f"Image '{wanted}' is not active (status: {image.status}).", hint="Choose another `image_id`."
            )
        return image

    def _find_networks(self, wanted: Sequence[str]) -> list[Any]:
        networks = self._list_networks()
        if not wanted:
            return [_choose_default_network(networks, self._cloud.project_id())]
        subnets = self._cloud.call("list subnets", lambda api: [*api.network.subnets()])
        ids = {_resolve_network_id(name, networks, subnets): None for name in wanted}
        by_id = {str(network.id): network for network in networks}
        return [by_id[network_id] for network_id in ids]

    def _list_networks(self) -> list[Any]:
        return self._lookup.get_or_compute(
            "networks", lambda: self._cloud.call("list networks", lambda api: [*api.network.networks()])
        )

    def _check_port_security(self, networks: Sequence[Any]) -> bool:
        """Return whether security groups can be used on these networks.

        Nova applies groups to all of a server's networks or to none, and reports a conflict only after
        creating the server.
        """
        empty = next((network for network in networks if not network.subnet_ids), None)
        if empty:
            raise SubnetError(
                f"Network '{empty.name or empty.id}' has no subnet to assign IP addresses from.",
                hint="Add a subnet to it, or set `network_ids` to other networks.",
            )
        disabled = [network for network in networks if not network.is_port_security_enabled]
        action = Action("list extensions of network service", "list Neutron extensions")
        extensions = self._cloud.call(action, lambda api: [*api.network.extensions()]) if disabled else ()
        # openstacksdk also reports port security as disabled if the extension is missing.
        if all(extension.alias != "port-security" for extension in extensions):
            return True
        if len(disabled) < len(networks):
            raise SubnetError(
                f"Port security is disabled on network '{disabled[0].name or disabled[0].id}' but enabled "
                "on the node's other networks.",
                hint="Set `network_ids` to networks with the same port security setting.",
            )
        return False

    def _find_external(self, wanted: str, networks: Sequence[str]) -> str:
        """Return the ID of the named external network, defaulting to the router's gateway network."""
        external = self._cloud.call(
            "list external networks", lambda api: [*api.network.networks(is_router_external=True)]
        )
        routed = self._cloud.call("list routers", lambda api: _find_gateways(api, networks))
        internal = [net for net in self._list_networks() if str(net.id) in networks]
        if external and not routed and all(net.project_id == self._cloud.project_id() for net in internal):
            raise SubnetError(
                f"Network '{internal[0].name or internal[0].id}' has no router to an external network, so "
                "its nodes cannot get floating IP addresses or download packages.",
                hint="Add a router, or set `network_ids` to another network.",
            )
        if wanted:
            missing = f"External network '{wanted}' (`floating_network_id`) not found."
            return str(select_by_id_or_name(wanted, external, "external networks", SubnetError, missing).id)
        candidates = [net for net in external if net.id in routed] or external
        if len(candidates) != 1:
            names = ", ".join(sorted(net.name for net in external))
            raise SubnetError(
                "Cannot determine which network to allocate floating IP addresses from.",
                hint=f"Set `floating_network_id` to one of: {names}."
                if names
                else "No external network is available to this project.",
            ) from _require_choice("floating_network_id", external)
        return str(candidates[0].id)

    def _check_zone(self, wanted: str) -> bool:
        name = wanted.partition(":")[0]  # administrators can specify ZONE:HOST
        state = self._list_zones()
        if name not in state:
            raise CapacityError(
                f"Availability zone '{name}' not found.",
                hint=suggest_names(name, state, "availability zones"),
            )
        if not state[name]:
            raise CapacityError(
                f"Availability zone '{name}' is down.", hint="Set `availability_zone` to another one."
            )
        return True


def get_os_release(image: Any) -> dict[str, str]:
    fields = (image.name, image.os_distro, image.os_version, image.architecture)
    return infer_os_release(*(field or "" for field in fields))


def count_gpus(specs: Mapping[str, str]) -> int:
    """Count the GPUs in a flavor's extra specs (Nova administration guide, "Extra specs").

    Resource classes such as ``resources:VGPU`` hold a count. ``pci_passthrough:alias`` holds ``NAME:COUNT``
    pairs, which are included if NAME looks like a GPU.
    """
    classes = ((name.removeprefix("resources:"), text) for name, text in specs.items() if text.isdecimal())
    direct = (int(text) for name, text in classes if re.fullmatch(r"[VP]GPU|CUSTOM_.*(GPU|NVIDIA).*", name))
    aliases = (alias.strip().partition(":") for alias in specs.get("pci_passthrough:alias", "").split(","))
    counts = (number.strip() for name, _, number in aliases if _GPU_RE.search(name))
    return sum(direct) + sum(int(number) if number.isdecimal() else 1 for number in counts)


def _choose_default_network(networks: Sequence[Any], project: str) -> Any:
    """Choose the default network, preferring the project's own to a shared one."""
    internal = [network for network in networks if not network.is_router_external]
    own = [network for network in internal if network.project_id == project]
    candidates = own or internal or [network for network in networks if network.is_shared]
    if len(candidates) == 1:
        return candidates[0]
    names = ", ".join(sorted(f"{network.name} ({network.id})" for network in candidates))
    raise SubnetError(
        "Cannot choose a network: several are available."
        if candidates
        else "No network is available to this project.",
        hint=f"Set `network_ids` to one or more of: {names}."
        if candidates
        else "Create a network, for example with `openstack network auto allocated topology create` if the "
        "cloud supports it.",
    ) from _require_choice("network_ids", candidates)


def _require_choice(key: str, networks: Sequence[Any]) -> MissingSettingError | None:
    return MissingSettingError(key, (get_label(net, networks) for net in networks)) if networks else None


def _resolve_network_id(wanted: str, networks: Sequence[Any], subnets: Sequence[Any]) -> str:
    """Resolve a network or subnet to a network ID.

    A request that creates several servers can specify only networks, not subnets.
    """
    missing = f"Network or subnet '{wanted}' (`network_ids`) not found."
    matches = [network for network in networks if wanted in (network.id, network.name)]
    found = select_by_id_or_name(
        wanted, matches or [*networks, *subnets], "networks and subnets", SubnetError, missing
    )
    if matches:
        return str(found.id)
    others = [
        subnet.name or subnet.id
        for subnet in subnets
        if subnet.network_id == found.network_id
        and subnet.ip_version == found.ip_version
        and subnet.id != found.id
    ]
    if others:
        raise UnsupportedError(
            f"Nova cannot select subnet '{found.name or found.id}' (`network_ids`) because its network also "
            f"contains {', '.join(sorted(others))}.",
            hint="Specify the network instead, or a subnet that is the only one in its network.",
        )
    return str(found.network_id)


def _find_gateways(api: Any, networks: Sequence[str]) -> set[str]:
    """Return the IDs of the external networks that these networks are routed to.

    Project members cannot see the operator's routers, so the result also contains an empty string whenever
    any router is attached.
    """
    ports = [port for owner in _ROUTER_PORT_OWNERS for port in api.network.ports(device_owner=owner)]
    routers = {port.device_id for port in ports if port.network_id in networks}
    gateways = (router.external_gateway_info for router in api.network.routers() if router.id in routers)
    return {str(gateway["network_id"]) for gateway in gateways if gateway} | ({""} if routers else set())
