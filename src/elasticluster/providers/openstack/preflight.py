"""What can be checked before the first call that costs money, and how to mend what is wrong."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from elasticluster.engine.events import Listener, Warned
from elasticluster.exceptions import FlavorError, SubnetError, UnsupportedError
from elasticluster.model import ClusterRecord, InstanceRequest
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.lookup import check_quota, check_user_data
from elasticluster.providers.openstack.catalog import Catalog
from elasticluster.providers.openstack.client import VOLUME_TYPE, Cloud
from elasticluster.providers.openstack.instances import USER_DATA_BYTES, disk_gb
from elasticluster.providers.openstack.shared import OpenStackShared, is_address, owned_address
from elasticluster.providers.openstack.volumes import check_new_volumes

_ASK = Action("ask for project's limits", "ask for the project's limits")

_SERVER_LIMITS = {
    "instances": ("instances", "instances_used", "instances"),
    "cores": ("total_cores", "total_cores_used", "processors"),
    "ram": ("total_ram", "total_ram_used", "MB of memory"),
}
"""Nova's limits by openstacksdk's names: the limit, what is in use, and what people call it."""

_NETWORK_LIMITS = {
    "port": "ports",
    "floatingip": "floating IP addresses",
    "security_group": "security groups",
    "security_group_rule": "rules of security groups",
}
_RULES = 6  # at least, of a cluster's own group


@dataclass(frozen=True, slots=True)
class Preflight:
    """The checks that some nodes can be made.

    Attributes:
        freed: servers (openstacksdk's) that are destroyed before nodes are made in their place, by node.
    """

    cloud: Cloud
    catalog: Catalog
    shared: OpenStackShared
    requests: Sequence[InstanceRequest]
    freed: Mapping[str, Any]

    def check(self, cluster: ClusterRecord, tell: Listener) -> None:
        """Check names and sizes, and tell of networks that let everybody in."""
        sizes = [self._check_sizes(request) for request in self.requests]
        self.shared.check(cluster, self.requests, tell=tell)
        self._warn_of_networks(tell)
        self._check_volumes([(one, size) for one, size in zip(self.requests, sizes, strict=True) if size])

    def check_quotas(self, addresses: int, *, new_group: bool) -> None:
        """Check that the project's quotas allow for the nodes.

        Args:
            addresses: how many floating IP addresses are released before that.
            new_group: whether a security group is made for the nodes.
        """
        wanted = Counter({"security_group": int(new_group), "floatingip": -addresses})
        wanted["security_group_rule"] = _RULES * new_group
        for server in self.freed.values():
            flavor = server.flavor or {}
            size = {"cores": int(flavor.get("vcpus") or 0), "ram": int(flavor.get("ram") or 0)}
            wanted.subtract({"instances": 1, "port": 1, **size})
        for request in self.requests:
            number, spec = len(request.names), request.spec
            flavor, external = self.catalog.flavors(spec)[0], self.catalog.external_network(spec)
            wanted.update(
                instances=number,
                cores=number * int(flavor.vcpus),
                ram=number * int(flavor.ram),
                port=number * len(self.catalog.networks(spec)),
                floatingip=0 if is_address(external) or not external else number,
            )
        absolute = self.cloud.call(_ASK, lambda api: api.compute.get_limits().absolute)
        place = f"/quotas/{self.cloud.project_id()}/details.json"
        answer = self.cloud.call(
            Action("ask for project's quotas", "ask for the project's quotas"),
            lambda api: api.network.get(place),
        )
        details = answer.json().get("quota", {}) if answer.ok else {}  # not every Neutron has `quota_details`
        for name, (limit, used, words) in _SERVER_LIMITS.items():
            # With unified limits, 0 may mean that no limit is registered.
            check_quota(words, wanted[name], getattr(absolute, used) or 0, getattr(absolute, limit) or None)
        for name, words in _NETWORK_LIMITS.items():
            quota = details.get(name) or {}
            taken = int(quota.get("used", 0)) + int(quota.get("reserved", 0))
            check_quota(words, wanted[name], taken, quota.get("limit"))

    def check_server_groups(self, cluster: ClusterRecord, kinds: Collection[str]) -> None:
        """Check that the nodes of some kinds fit into one server group each, with those that are in it."""
        members = {(node.kind, node.name): bool(node.instance_id) for node in cluster.nodes}
        members |= {(one.spec.kind, name): False for one in self.requests for name in one.names}
        limit = self.cloud.call(_ASK, lambda api: api.compute.get_limits().absolute.server_group_members)
        for kind in kinds:
            there = [known for (of, _), known in members.items() if of == kind]
            name = f"members of a server group (kind '{kind}')"
            hint = "Leave out `use_anti_affinity_groups` and `close_together`, or have the quota raised."
            check_quota(name, there.count(False), there.count(True), limit, hint)

    def _check_sizes(self, request: InstanceRequest) -> int:
        """Check what a node is made of; return the size of its boot volume in GB, 0 if it has none."""
        spec = request.spec
        image, flavors = self.catalog.image(spec), self.catalog.flavors(spec)
        for flavor in flavors:
            if image.min_ram and image.min_ram > flavor.ram:
                raise FlavorError(
                    f"Image '{image.name}' needs {image.min_ram} MB of memory; flavor '{flavor.name}' has "
                    f"{flavor.ram}.",
                    hint="Choose a larger flavor.",
                )
        address = self.catalog.external_network(spec)
        if is_address(address):
            taken = owned_address(self.cloud, address).port_id and not self.freed
            if taken or request.names[1:]:
                raise SubnetError(
                    f"The floating IP address '{address}' (`floating_ip`) is "
                    f"{'in use' if taken else 'one, and there are several machines'}."
                )
        self.catalog.takes_groups(spec)
        self.catalog.zones(spec)
        check_user_data(spec, USER_DATA_BYTES)
        return max(disk_gb(spec, flavor, image) for flavor in flavors)

    def _check_volumes(self, volumes: Sequence[tuple[InstanceRequest, int]]) -> None:
        """Check that the cloud makes the nodes' boot volumes: where it does not, servers only break."""
        if not volumes:
            return
        if not self.cloud.call(
            Action("find volume service", "find the volume service"),
            lambda api: api.endpoint_for("block-storage"),
        ):
            raise UnsupportedError(
                "This cloud has no volumes to boot from.",
                hint="Choose a flavor with a disk, and leave out `boot_disk_size` and `boot_disk_type`.",
            )
        new = [
            (str(request.spec.extra.get("boot_disk_type") or ""), size, len({*request.names} - {*self.freed}))
            for request, size in volumes
        ]
        if any(disk_type for disk_type, _, _ in new) and not self.cloud.offers(VOLUME_TYPE):
            raise UnsupportedError(
                "This cloud makes boot volumes only of its usual type.", hint="Leave out `boot_disk_type`."
            )
        check_new_volumes(self.cloud, new)

    def _warn_of_networks(self, tell: Listener) -> None:
        """Tell of networks that let everybody in, or that most clouds keep for operators."""
        networks = {one.id: one for request in self.requests for one in self.catalog.networks(request.spec)}
        for network in networks.values():
            if network.is_router_external and not network.is_shared:
                tell(
                    Warned(
                        f"Network '{network.name}' is an external one: most clouds connect no machines to "
                        "it. `request_floating_ip` gives them public addresses."
                    )
                )
        if not all(self.catalog.takes_groups(request.spec) for request in self.requests):
            tell(Warned("Port security is off on the machines' network: the cloud lets everybody in there."))
