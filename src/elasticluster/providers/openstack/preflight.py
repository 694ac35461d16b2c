"""Checks that run before any billable call."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from elasticluster.engine.events import Listener, Warned
from elasticluster.exceptions import FlavorError, SecurityGroupError, SubnetError, UnsupportedError
from elasticluster.model import ClusterRecord, InstanceRequest
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.lookup import check_quota, check_quotas, check_user_data
from elasticluster.providers.openstack.catalog import Catalog
from elasticluster.providers.openstack.client import VOLUME_TYPE, Cloud
from elasticluster.providers.openstack.instances import USER_DATA_BYTES, get_boot_volume_size
from elasticluster.providers.openstack.quotas import count_resources, read_limits, read_quotas, select_quotas
from elasticluster.providers.openstack.shared import OpenStackShared, get_floating_ip, is_address
from elasticluster.providers.openstack.volumes import check_new_volumes

_MIN_RULES = 6  # in the security group created for a cluster


def check_open_ports(cluster: ClusterRecord, catalog: Catalog) -> None:
    """Reject ports that would be open to everyone, because neither firewall limits their sources."""
    ports = cluster.open_ports
    if not ports or ports.sources:
        return
    for spec in cluster.specs:
        if spec.kind in ports.kinds and not catalog.supports_security_groups(spec):
            raise SecurityGroupError(
                f"`open_ports` would admit everyone to '{spec.kind}' nodes: port security is disabled on "
                "their network.",
                hint="Set `ssh_from` in the cloud section, so that the nodes can filter the sources.",
            )


@dataclass(frozen=True, slots=True)
class Preflight:
    """Validates launch requests against the project.

    Attributes:
        freed: openstacksdk servers that will be deleted and replaced, by node name.
    """

    cloud: Cloud
    catalog: Catalog
    shared: OpenStackShared
    requests: Sequence[InstanceRequest]
    freed: Mapping[str, Any]

    def check(self, cluster: ClusterRecord, tell: Listener) -> None:
        """Validate resource names and sizes, and warn about unsuitable networks."""
        sizes = [self._check_request(request) for request in self.requests]
        self.shared.check(cluster, self.requests, tell=tell)
        self._warn_about_networks(tell)
        self._check_volumes(
            [(request, size) for request, size in zip(self.requests, sizes, strict=True) if size]
        )

    def check_quotas(self, addresses: int, *, new_group: bool) -> None:
        """Check that the new nodes fit within the project's quotas.

        Args:
            addresses: number of floating IP addresses that will be released first.
            new_group: whether a security group will be created.
        """
        needed = Counter({"security_group": int(new_group), "floatingip": -addresses})
        needed["security_group_rule"] = _MIN_RULES * new_group
        for server in self.freed.values():
            flavor = server.flavor or {}
            size = {"cores": int(flavor.get("vcpus") or 0), "ram": int(flavor.get("ram") or 0)}
            needed.subtract({"instances": 1, "port": 1, **size})
        for request in self.requests:
            resources = count_resources(self.catalog, request.spec)
            needed.update({name: amount * len(request.names) for name, amount in resources.items()})
        check_quotas(select_quotas(needed, read_quotas(self.cloud)))

    def check_server_groups(self, cluster: ClusterRecord, kinds: Collection[str]) -> None:
        """Check that each kind's new and existing nodes fit in one server group."""
        members = {(node.kind, node.name): bool(node.instance_id) for node in cluster.nodes}
        members |= {(request.spec.kind, name): False for request in self.requests for name in request.names}
        limit = read_limits(self.cloud).server_group_members
        for kind in kinds:
            existing = [exists for (member_kind, _), exists in members.items() if member_kind == kind]
            name = f"server group members (node kind '{kind}')"
            hint = "Remove `use_anti_affinity_groups` and `close_together`, or request a quota increase."
            check_quota(name, existing.count(False), existing.count(True), limit, hint)

    def _check_request(self, request: InstanceRequest) -> int:
        """Validate a request's settings and return its boot volume size in GB, or 0 for no volume."""
        spec = request.spec
        image, flavors = self.catalog.image(spec), self.catalog.flavors(spec)
        for flavor in flavors:
            if image.min_ram and image.min_ram > flavor.ram:
                raise FlavorError(
                    f"Image '{image.name}' needs {image.min_ram} MB of memory, but flavor '{flavor.name}' "
                    f"has {flavor.ram} MB.",
                    hint="Choose a larger flavor.",
                )
        address = self.catalog.external_network(spec)
        if is_address(address):
            in_use = get_floating_ip(self.cloud, address).port_id and not self.freed
            if in_use or request.names[1:]:
                raise SubnetError(
                    f"Floating IP address '{address}' (`floating_ip`) "
                    f"{'is already in use' if in_use else 'cannot be assigned to more than one node'}."
                )
        self.catalog.supports_security_groups(spec)
        self.catalog.zones(spec)
        check_user_data(spec, USER_DATA_BYTES)
        return max(get_boot_volume_size(spec, flavor, image) for flavor in flavors)

    def _check_volumes(self, volumes: Sequence[tuple[InstanceRequest, int]]) -> None:
        """Check that the boot volumes can be created.

        Without this check, Nova would accept the request and fail later.
        """
        if not volumes:
            return
        if not self.cloud.call(
            Action("find volume service", "find the volume service"),
            lambda api: api.endpoint_for("block-storage"),
        ):
            raise UnsupportedError(
                "Cannot boot from a volume: this cloud has no block storage service.",
                hint="Choose a flavor with a disk, and remove `boot_disk_size` and `boot_disk_type`.",
            )
        new = [
            (str(request.spec.extra.get("boot_disk_type") or ""), size, len({*request.names} - {*self.freed}))
            for request, size in volumes
        ]
        if any(disk_type for disk_type, _, _ in new) and not self.cloud.supports(VOLUME_TYPE):
            raise UnsupportedError(
                "This cloud supports only the default boot volume type.", hint="Remove `boot_disk_type`."
            )
        check_new_volumes(self.cloud, new)

    def _warn_about_networks(self, tell: Listener) -> None:
        """Warn about networks that lack port security or are usually reserved for operators."""
        networks = {net.id: net for request in self.requests for net in self.catalog.networks(request.spec)}
        for network in networks.values():
            if network.is_router_external and not network.is_shared:
                tell(
                    Warned(
                        f"Network '{network.name}' is external, and most clouds do not let instances attach "
                        "to such networks. Use `request_floating_ip` to get public addresses."
                    )
                )
        if not all(self.catalog.supports_security_groups(request.spec) for request in self.requests):
            tell(
                Warned("Port security is disabled on the nodes' network, so all inbound traffic is allowed.")
            )
