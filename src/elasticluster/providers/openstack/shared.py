"""Security groups, key pairs, floating IP addresses, and groups that keep servers on several hosts.

All of it is found again by the cluster's UUID, and not by the cluster's name, which may have changed since.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from elasticluster.exceptions import KeypairError, QuotaError, SecurityGroupError, SubnetError
from elasticluster.model import KeyPair, Resource, Tags
from elasticluster.providers.base import SSH_PORT
from elasticluster.providers.common.addresses import Address, Addresses
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import InUseError
from elasticluster.providers.common.keys import filled
from elasticluster.providers.common.machines import Machine
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.public_keys import PublicKey
from elasticluster.providers.common.rules import TCP, Rule
from elasticluster.providers.common.shared import GROUP, KEY, Group, Shared
from elasticluster.providers.common.tags import full_name, named
from elasticluster.providers.openstack.client import POLICY_NOT_POLICIES, SOFT_AFFINITY, Cloud
from elasticluster.providers.openstack.servers import delete_kept
from elasticluster.providers.openstack.tags import described, description

ADDRESS = "floating IP address"
SERVER_GROUP = "server group"

_KEY_NAME_RE = re.compile(r"[A-Za-z0-9_ -]+")
_FAMILIES = ("IPv4", "IPv6")
_ANYWHERE = {"IPv4": "0.0.0.0/0", "IPv6": "::/0"}


class FloatingIps(Addresses):
    """Floating IP addresses; their description has our tags and the id of the server that they are for."""

    _cloud: Cloud

    def listed(self, cluster: str | None = None) -> list[Address]:
        every = self._cloud.call(
            "list floating IP addresses", lambda api: [*api.network.ips(project_id=api.current_project_id)]
        )
        found = [(one, *described(one.description)) for one in every]
        return [
            Address(
                id=str(one.id),
                ip=str(one.floating_ip_address),
                tags=tags,
                machine=server,
                attachment=str(one.port_id or ""),
            )
            for one, tags, server in found
            if is_owned(tags.uuid, cluster)
        ]

    def attach(self, machine: Machine, known: Address | None) -> str:
        """Allocate an address for the first port that can be reached from its network, in one call."""
        ports = self._cloud.call(
            "list ports",
            lambda api: sorted(
                api.network.ports(device_id=machine.id), key=lambda port: str(port.created_at)
            ),
        )
        last: SubnetError | None = None
        for port in ports:
            try:
                return self._allocate(machine, port.id)
            except SubnetError as exc:
                last = exc
        if last:
            raise last
        return ""

    def remove(self, address: Address) -> None:
        self._cloud.call(
            Action("release floating IP address", f"release the floating IP address '{address.id}'"),
            lambda api: api.network.delete_ip(address.id),
        )

    def _allocate(self, machine: Machine, port: str) -> str:
        said, network = description(machine.tags, machine.id), machine.address_from
        if is_address(network):
            own = owned_address(self._cloud, network)
            self._cloud.call(
                Action("give address", f"give the address {network} to '{machine.id}'"),
                lambda api: api.network.update_ip(own, port_id=port),
            )
            return network
        made = self._cloud.call(
            Action("allocate floating IP address", f"allocate a floating IP address for '{machine.id}'"),
            lambda api: api.network.create_ip(floating_network_id=network, port_id=port, description=said),
            repeat=False,  # the next look finds it if the reply was lost
        )
        return str(made.floating_ip_address)


class OpenStackShared(Shared):
    """What a cluster's servers share."""

    add_rule = (
        f"Add a rule with `openstack security group rule create --protocol {TCP} --dst-port {SSH_PORT} "
        "--remote-ip YOUR-ADDRESS {}`"
    )

    def __init__(self, cloud: Cloud, addresses: FloatingIps) -> None:
        super().__init__(cloud)
        self._cloud: Cloud = cloud
        self._addresses = addresses

    def own_name(self, tags: Tags) -> str:
        return full_name(tags)

    def groups(self, cluster: str | None = None) -> list[Group]:
        found, project = self._security_groups(), self._cloud.project_id()
        # Operators are shown those of all projects, each of which has a "default".
        own = {one.name for one in found if one.project_id == project}
        seen = [one for one in found if one.project_id == project or one.name not in own]
        return [
            _group(one)
            for one in seen
            if cluster is None or is_owned(described(one.description)[0].uuid, cluster)
        ]

    def make_group(self, tags: Tags, network: str) -> Group:
        return self._cloud.call(
            Action("make security group for cluster", f"make the security group for cluster '{tags.name}'"),
            lambda api: _group(
                api.network.create_security_group(name=full_name(tags), description=description(tags))
            ),
            SecurityGroupError,
            repeat=False,
        )

    def open_rules(self, group: Group) -> list[Rule]:
        """Let members in from each other, and out: the operator says what a new group lets out."""
        rules = [Rule(group=group.id, family=family) for family in _FAMILIES]
        out = [rule for rule in group.rules if rule.outgoing]
        members = group.id if out else ""  # a node that reaches nobody cannot be set up
        everywhere = [Rule(outgoing=True, family=family) for family in _FAMILIES]
        return rules + [replace(rule, group=members) for rule in everywhere if rule not in out]

    def add_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        asked = [_asked(group, rule) for rule in rules]
        self._cloud.call(
            Action("add rules to security group", f"add rules to the security group '{group.id}'"),
            lambda api: [api.network.create_security_group_rule(**one) for one in asked],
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
        """Return whether Nova has a key pair; before 2022 it makes none with other characters in the name."""
        there = super().check_key(name, key)
        if not there and not _KEY_NAME_RE.fullmatch(name):
            raise KeypairError(
                f"Key pairs of OpenStack cannot be called '{name}' (`user_key_name`).",
                hint="Use letters, digits, spaces, `_` and `-` only.",
            )
        return there

    def key(self, name: str) -> tuple[str, str] | None:
        there = self._cloud.call(
            Action("look for key pair", f"look for the key pair '{name}'"),
            lambda api: next((one for one in api.compute.keypairs() if one.name == name), None),
        )
        return (there.public_key or "", there.fingerprint or "") if there else None

    def upload_key(self, name: str, public: PublicKey, tags: Tags | None) -> None:
        self._cloud.call(
            Action("upload public key", f"upload the public key '{name}'"),
            lambda api: api.compute.create_keypair(name=name, public_key=public.line),
            KeypairError,
            repeat=False,
        )

    def resources(self, cluster: str | None = None) -> list[Resource]:
        """Return groups, key pairs and addresses that are ours.

        What has only a name tells the UUID; the rest is taken from what else there is of that cluster.
        """
        groups = [(str(one.id), described(one.description)[0]) for one in self._security_groups()]
        keys = self._cloud.call(
            "list key pairs", lambda api: [(str(one.name), named(one.name)) for one in api.compute.keypairs()]
        )
        found = [Resource(type=GROUP, id=one, tags=tags) for one, tags in groups if tags.uuid]
        found += self._server_groups()
        found += [Resource(type=KEY, id=one, tags=tags) for one, tags in keys if tags and not tags.kind]
        found += [Resource(type=ADDRESS, id=one.id, tags=one.tags) for one in self._addresses.listed()]
        known = {one.tags.uuid: one.tags for one in reversed(found) if one.tags.owner}
        return [
            replace(one, tags=replace(known.get(one.tags.uuid, one.tags), kind=""))
            for one in found
            if is_owned(one.tags.uuid, cluster)
        ]

    def remove(self, resource: Resource) -> None:
        def delete(api: Any) -> None:
            verbs: dict[str, Any] = {
                GROUP: api.network.delete_security_group,
                SERVER_GROUP: api.compute.delete_server_group,
                KEY: api.compute.delete_keypair,
                ADDRESS: api.network.delete_ip,
            }
            verbs[resource.type](resource.id)

        def remove() -> None:
            try:
                self._cloud.call(
                    Action(f"remove {resource.type}", f"remove the {resource.type} '{resource.id}'"), delete
                )
            except InUseError:
                delete_kept(self._cloud, resource.id, resource.tags.uuid)
                raise

        self._cloud.retry(remove, lambda error: isinstance(error, InUseError), self._cloud.patience)

    def ensure_server_group(self, tags: Tags, kind: str, *, close: bool) -> None:
        """Make a server group for a kind of node, unless it is there: for the same host, or different ones.

        Where the cloud knows that (API microversion 2.15), only as far as there are enough hosts.
        """
        soft = "soft-" if self._cloud.offers(SOFT_AFFINITY) else ""
        policy = f"{soft}affinity" if close else f"{soft}anti-affinity"
        said = {"policy": policy} if self._cloud.offers(POLICY_NOT_POLICIES) else {"policies": [policy]}
        name = f"{full_name(tags)}-{kind}"

        def make() -> str:
            return self._cloud.call(
                Action("make server group", f"make the server group '{name}'"),
                lambda api: str(api.compute.create_server_group(name=name, **said).id),
                QuotaError,
                repeat=False,
            )

        self._cloud.find_or_make(lambda: self.server_groups(tags.uuid).get(kind), make)

    def server_groups(self, cluster: str) -> dict[str, str]:
        return {one.tags.kind: one.id for one in self._server_groups() if one.tags.uuid == cluster}

    def _server_groups(self) -> list[Resource]:
        found = self._cloud.call(
            "list server groups",
            lambda api: [(str(one.id), named(one.name)) for one in api.compute.server_groups()],
        )
        return [Resource(type=SERVER_GROUP, id=one, tags=tags) for one, tags in found if tags and tags.kind]

    def _security_groups(self) -> list[Any]:
        return self._cloud.call("list security groups", lambda api: [*api.network.security_groups()])


def owned_address(cloud: Cloud, address: str) -> Any:
    """Return a floating IP address (openstacksdk's) that the user has, and names."""
    found = cloud.call(
        Action("look for floating IP address", f"look for the floating IP address '{address}'"),
        lambda api: [*api.network.ips(floating_ip_address=address, project_id=api.current_project_id)],
    )
    if not found:
        raise SubnetError(f"The project has no floating IP address '{address}' (`floating_ip`).")
    return found[0]


def is_address(text: str) -> bool:
    """Return whether a text is an address, and not the id of a network."""
    return "." in text or ":" in text


def _group(found: Any) -> Group:
    return Group(id=str(found.id), name=str(found.name), rules=tuple(map(_rule, found.security_group_rules)))


def _asked(group: Group, rule: Rule) -> dict[str, Any]:
    asked = {
        "security_group_id": group.id,
        "direction": "egress" if rule.outgoing else "ingress",
        "ethertype": rule.family or _FAMILIES[":" in str(rule.source)],
        "protocol": rule.protocol,
        "port_range_min": rule.first,
        "port_range_max": rule.last,
        "remote_ip_prefix": rule.source,
        "remote_group_id": rule.group,
    }
    return filled(asked)


def _rule(found: dict[str, Any]) -> Rule:
    outgoing, group = found["direction"] == "egress", found["remote_group_id"] or ""
    family = found["ethertype"]
    return Rule(
        protocol=found["protocol"] or "",
        first=found["port_range_min"],
        last=found["port_range_max"],
        source=found["remote_ip_prefix"] or (None if group or outgoing else _ANYWHERE[family]),
        group=group,
        family=family if group or outgoing else "",
        outgoing=outgoing,
        id=found["id"],
    )
