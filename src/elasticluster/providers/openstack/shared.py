"""Security groups, key pairs, floating IP addresses and server groups.

Resources are matched by cluster UUID, because a cluster can be renamed.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from elasticluster.exceptions import (
    CloudProviderError,
    KeypairError,
    QuotaError,
    SecurityGroupError,
    SubnetError,
)
from elasticluster.model import KeyPair, Resource, Tags
from elasticluster.providers.common.addresses import Address, Addresses
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import InUseError
from elasticluster.providers.common.firewall import SSH_PORT, TCP, Rule
from elasticluster.providers.common.fixed_ips import build_in_use_error
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.public_keys import PublicKey
from elasticluster.providers.common.shared import GROUP, KEY, Group, SharedResources
from elasticluster.providers.common.tags import full_name, parse_full_name
from elasticluster.providers.openstack.client import SINGLE_GROUP_POLICY, SOFT_AFFINITY, Cloud
from elasticluster.providers.openstack.servers import purge_soft_deleted
from elasticluster.providers.openstack.tags import decode_description, encode_description

ADDRESS = "floating IP address"
SERVER_GROUP = "server group"

_KEY_NAME_RE = re.compile(r"[A-Za-z0-9_ -]+")
_FAMILIES = ("IPv4", "IPv6")
_ANYWHERE = {"IPv4": "0.0.0.0/0", "IPv6": "::/0"}


class FloatingIps(Addresses):
    """Floating IP addresses, whose descriptions store the cluster's tags and the server ID."""

    _cloud: Cloud

    def list_all(self, cluster: str | None = None) -> list[Address]:
        addresses = self._cloud.call(
            "list floating IP addresses", lambda api: [*api.network.ips(project_id=api.current_project_id)]
        )
        parsed = [(address, *decode_description(address.description)) for address in addresses]
        return [
            Address(
                id=str(address.id),
                ip=str(address.floating_ip_address),
                tags=tags,
                machine=server,
                attachment=str(address.port_id or ""),
            )
            for address, tags, server in parsed
            if is_owned(tags.uuid, cluster)
        ]

    def attach(self, machine: Machine, known: Address | None) -> str:
        """Allocate a floating IP and attach it to a server in a single call.

        The address goes to the first server port that is reachable from the external network.
        """
        ports = self._cloud.call(
            "list ports",
            lambda api: sorted(
                api.network.ports(device_id=machine.id), key=lambda port: str(port.created_at)
            ),
        )
        last_error: SubnetError | None = None
        for port in ports:
            try:
                return self._allocate(machine, port.id)
            except SubnetError as exc:
                last_error = exc
        if last_error:
            raise last_error
        return ""

    def remove(self, address: Address) -> None:
        self._cloud.call(
            Action.on("release floating IP address", address.id),
            lambda api: api.network.delete_ip(address.id),
        )

    def _allocate(self, machine: Machine, port: str) -> str:
        text, network = encode_description(machine.tags, machine.id), machine.address_from
        if is_address(network):
            address = get_floating_ip(self._cloud, network)
            if address.port_id not in (None, "", port):  # not a SubnetError, which marks the server as broken
                raise CloudProviderError(build_in_use_error(network, f"port '{address.port_id}'").message)
            self._cloud.call(
                Action("associate address", f"associate address {network} with server '{machine.id}'"),
                lambda api: api.network.update_ip(address, port_id=port),
            )
            return network
        created = self._cloud.call(
            Action("allocate floating IP address", f"allocate a floating IP address for '{machine.id}'"),
            lambda api: api.network.create_ip(floating_network_id=network, port_id=port, description=text),
            repeat=False,  # if the response is lost, the next listing finds the address
        )
        return str(created.floating_ip_address)


class OpenStackShared(SharedResources):
    """The resources that a cluster's servers share."""

    add_rule = (
        f"Add a rule with `openstack security group rule create --protocol {TCP} --dst-port {SSH_PORT} "
        "--remote-ip YOUR-ADDRESS {}`"
    )

    def __init__(self, cloud: Cloud, addresses: FloatingIps) -> None:
        super().__init__(cloud)
        self._cloud: Cloud = cloud
        self._addresses = addresses

    def build_resource_name(self, tags: Tags) -> str:
        return full_name(tags)

    def groups(self, cluster: str | None = None) -> list[Group]:
        groups, project = self._list_security_groups(), self._cloud.project_id()
        # Administrators see the groups of every project, and each project has a "default" group.
        own_names = {group.name for group in groups if group.project_id == project}
        visible = [group for group in groups if group.project_id == project or group.name not in own_names]
        return [
            _to_group(group)
            for group in visible
            if cluster is None or is_owned(decode_description(group.description)[0].uuid, cluster)
        ]

    def make_group(self, tags: Tags, network: str) -> Group:
        return self._cloud.call(
            Action(
                "create security group for cluster", f"create the security group for cluster '{tags.name}'"
            ),
            lambda api: _to_group(
                api.network.create_security_group(name=full_name(tags), description=encode_description(tags))
            ),
            SecurityGroupError,
            repeat=False,
        )

    def open_rules(self, group: Group) -> list[Rule]:
        """Return the rules that allow outbound traffic and traffic between a group's members.

        Some clouds block outbound traffic by default.
        """
        rules = [Rule(group=group.id, family=family) for family in _FAMILIES]
        egress = [rule for rule in group.rules if rule.outgoing]
        members = group.id if egress else ""  # with no egress rules, allow all: setup needs network access
        allow_all = [Rule(outgoing=True, family=family) for family in _FAMILIES]
        return rules + [replace(rule, group=members) for rule in allow_all if rule not in egress]

    def add_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        requests = [_build_rule_params(group, rule) for rule in rules]
        self._cloud.call(
            Action("add rules to security group", f"add rules to the security group '{group.id}'"),
            lambda api: [api.network.create_security_group_rule(**params) for params in requests],
            SecurityGroupError,
            repeat=False,
        )

    def delete_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        def delete(api: Any) -> None:
            for rule in rules:
                api.network.delete_security_group_rule(rule.id)

        self._cloud.call(
            Action("delete rules from security group", f"delete rules from the security group '{group.id}'"),
            delete,
            SecurityGroupError,
        )

    def check_key(self, name: str, key: KeyPair) -> bool:
        """Return whether the named key pair exists.

        Raise KeypairError if it does not exist and its name is invalid on older Nova versions.
        """
        exists = super().check_key(name, key)
        if not exists and not _KEY_NAME_RE.fullmatch(name):
            raise KeypairError(
                f"Invalid OpenStack key pair name '{name}' (`user_key_name`).",
                hint="Use letters, digits, spaces, `_` and `-` only.",
            )
        return exists

    def key(self, name: str) -> tuple[str, str] | None:
        key_pair = self._cloud.call(
            Action.on("look up key pair", name),
            lambda api: next((pair for pair in api.compute.keypairs() if pair.name == name), None),
        )
        return (key_pair.public_key or "", key_pair.fingerprint or "") if key_pair else None

    def upload_key(self, name: str, public: PublicKey, tags: Tags | None) -> None:
        self._cloud.call(
            Action.on("upload public key", name),
            lambda api: api.compute.create_keypair(name=name, public_key=public.line),
            KeypairError,
            repeat=False,
        )

    def resources(self, cluster: str | None = None) -> list[Resource]:
        """Return the groups, key pairs and addresses that ElastiCluster created.

        Key pairs and server groups store the cluster UUID in their names. Their remaining tags are copied
        from the cluster's other resources.
        """
        groups = [
            (str(group.id), decode_description(group.description)[0])
            for group in self._list_security_groups()
        ]
        keys = self._cloud.call(
            "list key pairs",
            lambda api: [(str(key.name), parse_full_name(key.name)) for key in api.compute.keypairs()],
        )
        found = [Resource(type=GROUP, id=id_, tags=tags) for id_, tags in groups if tags.uuid]
        found += self._list_server_groups()
        found += [Resource(type=KEY, id=id_, tags=tags) for id_, tags in keys if tags and not tags.kind]
        found += [Resource(type=ADDRESS, id=ip.id, tags=ip.tags) for ip in self._addresses.list_all()]
        tags_by_uuid = {
            resource.tags.uuid: resource.tags for resource in reversed(found) if resource.tags.owner
        }
        return [
            replace(resource, tags=replace(tags_by_uuid.get(resource.tags.uuid, resource.tags), kind=""))
            for resource in found
            if is_owned(resource.tags.uuid, cluster)
        ]

    def remove(self, resource: Resource) -> None:
        def delete(api: Any) -> None:
            deleters: dict[str, Any] = {
                GROUP: api.network.delete_security_group,
                SERVER_GROUP: api.compute.delete_server_group,
                KEY: api.compute.delete_keypair,
                ADDRESS: api.network.delete_ip,
            }
            deleters[resource.type](resource.id)

        def remove() -> None:
            try:
                self._cloud.call(
                    Action(f"remove {resource.type}", f"delete {resource.type} '{resource.id}'"), delete
                )
            except InUseError:
                purge_soft_deleted(self._cloud, resource.id, resource.tags.uuid)
                raise

        self._cloud.retry(remove, lambda error: isinstance(error, InUseError), self._cloud.patience)

    def ensure_server_group(self, tags: Tags, kind: str, *, close: bool) -> None:
        """Create a node kind's server group if it does not exist.

        The group uses the affinity policy if `close` is set, and anti-affinity otherwise.

        The policy is soft (best effort) if the cloud supports microversion 2.15.
        """
        soft = "soft-" if self._cloud.supports(SOFT_AFFINITY) else ""
        policy = f"{soft}affinity" if close else f"{soft}anti-affinity"
        options = {"policy": policy} if self._cloud.supports(SINGLE_GROUP_POLICY) else {"policies": [policy]}
        name = f"{full_name(tags)}-{kind}"

        def create() -> str:
            return self._cloud.call(
                Action.on("create server group", name),
                lambda api: str(api.compute.create_server_group(name=name, **options).id),
                QuotaError,
                repeat=False,
            )

        self._cloud.find_or_make(lambda: self.server_groups(tags.uuid).get(kind), create)

    def server_groups(self, cluster: str) -> dict[str, str]:
        return {
            group.tags.kind: group.id for group in self._list_server_groups() if group.tags.uuid == cluster
        }

    def _list_server_groups(self) -> list[Resource]:
        found = self._cloud.call(
            "list server groups",
            lambda api: [
                (str(group.id), parse_full_name(group.name)) for group in api.compute.server_groups()
            ],
        )
        return [Resource(type=SERVER_GROUP, id=id_, tags=tags) for id_, tags in found if tags and tags.kind]

    def _list_security_groups(self) -> list[Any]:
        return self._cloud.call("list security groups", lambda api: [*api.network.security_groups()])


def get_floating_ip(cloud: Cloud, address: str) -> Any:
    """Look up a floating IP address that is already allocated to the project."""
    found = cloud.call(
        Action.on("look up floating IP address", address),
        lambda api: [*api.network.ips(floating_ip_address=address, project_id=api.current_project_id)],
    )
    if not found:
        raise SubnetError(f"Floating IP address '{address}' (`floating_ip`) not found in this project.")
    return found[0]


def is_address(text: str) -> bool:
    """Return whether a string is an IP address rather than a network ID."""
    return "." in text or ":" in text


def _to_group(group: Any) -> Group:
    return Group(
        id=str(group.id), name=str(group.name), rules=tuple(map(_to_rule, group.security_group_rules))
    )


def _build_rule_params(group: Group, rule: Rule) -> dict[str, Any]:
    params = {
        "security_group_id": group.id,
        "direction": "egress" if rule.outgoing else "ingress",
        "ethertype": rule.family or _FAMILIES[":" in str(rule.source)],
        "protocol": rule.protocol,
        "port_range_min": rule.first,
        "port_range_max": rule.last,
        "remote_ip_prefix": rule.source,
        "remote_group_id": rule.group,
    }
    return drop_empty(params)


def _to_rule(rule: dict[str, Any]) -> Rule:
    outgoing, group = rule["direction"] == "egress", rule["remote_group_id"] or ""
    family = rule["ethertype"]
    return Rule(
        protocol=rule["protocol"] or "",
        first=rule["port_range_min"],
        last=rule["port_range_max"],
        source=rule["remote_ip_prefix"] or (None if group or outgoing else _ANYWHERE[family]),
        group=group,
        family=family if group or outgoing else "",
        outgoing=outgoing,
        id=rule["id"],
    )
