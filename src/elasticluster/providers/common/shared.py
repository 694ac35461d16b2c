"""Resources shared by a cluster's instances: the security group and the key pair."""

from __future__ import annotations

import contextlib
from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from elasticluster.engine.events import Listener, Warned, ignore
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.operation import is_bake
from elasticluster.engine.ports import RevocationError
from elasticluster.exceptions import CloudProviderError, KeypairError, SecurityGroupError, UnsupportedError
from elasticluster.model import ClusterRecord, InstanceRequest, KeyPair, NodeSpec, OpenPorts, Resource, Tags
from elasticluster.naming import object_name
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.errors import WORKERS, ExistsError
from elasticluster.providers.common.firewall import (
    SSH_PORT,
    TCP,
    Rule,
    admits_nodes,
    build_port_rules,
    get_allowed_groups,
    get_allowed_networks,
    is_open_to_world,
    report_closed,
    report_revoked,
    select_closed,
    select_revoked,
)
from elasticluster.providers.common.keys import parse_string_list
from elasticluster.providers.common.lookup import select_by_id_or_name
from elasticluster.providers.common.ownership import delete_owned
from elasticluster.providers.common.public_keys import PublicKey
from elasticluster.providers.common.tags import shared_name

GROUP, KEY = "security group", "key pair"


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """A security group.

    Attributes:
        network: network ID, on clouds that scope security groups to a network.
    """

    id: str
    name: str
    network: str = ""
    rules: tuple[Rule, ...] = ()


class SharedResources(ABC):
    """Manages each cluster's security group and key pair."""

    groups_are_unique = False
    """Whether the cloud rejects duplicate group names, which saves a lookup before creating a group."""

    add_rule = "Add a rule"
    """Hint that explains how to allow SSH, with ``{}`` for the group name."""

    def __init__(self, cloud: CloudClient[Any]) -> None:
        self._cloud = cloud
        self._own_ids: dict[str, str] = {}  # group ID by cluster UUID; empty if known to be missing
        self._open_ports: dict[str, OpenPorts | None] = {}  # by cluster UUID

    # Cloud-specific operations

    @abstractmethod
    def groups(self, cluster: str | None = None) -> list[Group]:
        """Return the security groups tagged with a cluster UUID, or all groups."""

    @abstractmethod
    def make_group(self, tags: Tags, network: str) -> Group:
        """Create a cluster's security group; raise :class:`ExistsError` if it already exists."""

    @abstractmethod
    def add_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        """Add rules to a group; raise :class:`ExistsError` if any of them already exists."""

    @abstractmethod
    def key(self, name: str) -> tuple[str, str] | None:
        """Return a key pair's public key (possibly empty) and fingerprint, or None if it does not exist."""

    @abstractmethod
    def upload_key(self, name: str, public: PublicKey, tags: Tags | None) -> None:
        """Import a key pair; raise :class:`ExistsError` if the name is taken."""

    @abstractmethod
    def resources(self, cluster: str | None = None) -> list[Resource]:
        """Return the tagged resources, other than instances, of one cluster (by UUID) or of all clusters."""

    @abstractmethod
    def remove(self, resource: Resource) -> None:
        """Delete a resource if it exists. For a security group, wait until it is no longer in use."""

    def delete_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        """Delete rules from a cluster's own group."""
        raise UnsupportedError("This cloud provider cannot delete firewall rules.")

    def list_deletable(self, cluster: str) -> list[Resource]:
        """Return the resources to delete with a cluster; some may no longer exist."""
        return self.resources(cluster)

    def build_resource_name(self, tags: Tags) -> str:
        return shared_name(tags)

    def open_rules(self, group: Group) -> list[Rule]:
        """Return the rules that allow outbound traffic and traffic between a group's members."""
        return [Rule(group=group.id)]

    # Cloud-independent logic

    def find_cluster_group(self, uuid: str) -> Group | None:
        """Return a cluster's security group.

        If a retried call created duplicates, the group with the most rules is returned.
        """
        return max(self.groups(uuid), key=lambda group: (len(group.rules), group.id), default=None)

    def lacks_group(self, uuid: str) -> bool:
        """Return whether a cluster's security group is missing, and cache the result."""
        group = self.find_cluster_group(uuid)
        self._own_ids[uuid] = group.id if group else ""
        return group is None

    def get_group_ids(self, spec: NodeSpec, cluster: str, network: str = "") -> list[str]:
        """Return the IDs of a node's configured security groups, defaulting to the cluster's group."""
        configured = self.named_groups(parse_string_list(spec.security_group), network)
        if not configured and not self._own_ids.get(cluster) and self.lacks_group(cluster):
            raise SecurityGroupError(
                "The cluster's security group no longer exists.",
                hint="Run `start` again to recreate it.",
            )
        return [group.id for group in configured] or [self._own_ids[cluster]]

    def prepare_group(
        self, cluster: ClusterRecord, networks: Sequence[str], network: str = "", *, configured: bool = False
    ) -> RevocationError | None:
        """Ensure that the cluster's security group exists and has the required rules.

        It admits `networks` to SSH and the cluster's open ports, and allows all traffic between members. If
        the networks were `configured` in ``ssh_from``, all others lose their access.

        Returns:
            the error if they still have it. The group is usable all the same.
        """
        group = self._cloud.find_or_make(
            lambda: self.find_cluster_group(cluster.uuid),
            lambda: self.make_group(build_cluster_tags(cluster), network),
            look=self._own_ids.get(cluster.uuid) != ""
            and (_has_requested_instances(cluster) or not self.groups_are_unique),
        )
        self._own_ids[cluster.uuid] = group.id
        self._open_ports[cluster.uuid] = cluster.open_ports
        if closed := select_closed(group.rules, cluster.open_ports, networks, configured=configured):
            self.delete_rules(group, closed)
            report_closed(closed)
        wanted = self._build_rules(cluster.uuid, networks) + self.open_rules(group)
        self._add_missing(group, [rule for rule in wanted if rule not in group.rules])
        current = {
            rule.source: rule
            for rule in group.rules
            if rule.source and [rule] == _build_ssh_rules([rule.source])
        }
        if revoked := select_revoked(current, networks, configured=configured):
            try:
                self.delete_rules(group, [current[source] for source in revoked])
            except CloudProviderError as error:  # e.g. an IAM policy written for an earlier release
                return RevocationError(
                    f"The cluster still allows SSH from {', '.join(revoked)}, which `ssh_from` does not "
                    f"list. {error.message}",
                    hint=f"{error.hint}\nOnce the rules can be deleted, run the command again. To keep them "
                    "instead, add their networks to `ssh_from`.".strip(),
                )
            report_revoked(revoked)
        return None

    def allow_ssh(self, cluster: str, networks: Sequence[str]) -> None:
        """Admit additional networks to a cluster's SSH port and open ports."""
        if networks:
            self._add_missing(Group(id=self._own_ids[cluster], name=""), self._build_rules(cluster, networks))

    def _build_rules(self, cluster: str, networks: Sequence[str]) -> list[Rule]:
        return _build_ssh_rules(networks) + build_port_rules(self._open_ports.get(cluster), networks)

    def _add_missing(self, group: Group, rules: Sequence[Rule]) -> None:
        try:
            if rules:
                self.add_rules(group, rules)
        except ExistsError:  # one of them exists already; add the rest one by one
            for rule in rules if rules[1:] else ():
                with contextlib.suppress(ExistsError):
                    self.add_rules(group, [rule])

    def named_groups(self, names: Sequence[str], network: str = "") -> list[Group]:
        """Look up security groups by ID or name, preserving their order.

        If `network` is set, names are looked up only in that network.
        """
        groups = self.groups() if names else []
        return [
            select_by_id_or_name(
                name,
                [
                    group
                    for group in groups
                    if group.id == name or not network or group.network in {"", network}
                ],
                "security groups",
                SecurityGroupError,
                f"Security group '{name}' not found.",
            )
            for name in names
        ]

    def check(
        self,
        cluster: ClusterRecord,
        requests: Sequence[InstanceRequest],
        network: str = "",
        tell: Listener = ignore,
    ) -> None:
        """Validate the configured key pair and security groups."""
        if cluster.login.names_key:
            self.check_key(requests[0].key.name, requests[0].key)
        configured = {parse_string_list(request.spec.security_group) for request in requests} - {()}
        groups = [self.named_groups(names, network) for names in sorted(configured)]
        if not cluster.login.proxy_command:  # a proxy may have access that the rules do not show
            check_ssh(groups, self.add_rule)
        _warn_open_groups(groups, tell)
        if len(cluster.nodes) > 1 and not is_bake(cluster):
            _warn_blocked_traffic(cluster, groups, tell)

    def check_key(self, name: str, key: KeyPair) -> bool:
        """Return whether the named key pair exists in the cloud.

        Raise an error if it exists but does not match the local key.
        """
        public = PublicKey.read(key.public_path)
        remote = self.key(name)
        if remote is None:
            return False
        remote_key = PublicKey.parse(remote[0])
        if remote_key == public if remote_key else public.matches(remote[1]):
            return True
        fingerprint = f"SHA256:{remote_key.sha256}" if remote_key else remote[1]
        raise KeypairError(
            f"Key pair '{name}' in the cloud ({fingerprint}) does not match '{key.public_path}' "
            f"(SHA256:{public.sha256}).",
            hint="Set `user_key_public` to the matching key file, or change `user_key_name` to upload your "
            "key under a new name.",
        )

    def prepare_key(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Upload the public key if it is missing. Key pairs named by the user are not tagged."""
        tags, managed = build_cluster_tags(cluster), not cluster.login.names_key
        name = self.build_resource_name(tags) if managed else key.name

        def find() -> bool:
            try:
                return self.check_key(name, key)
            except KeypairError:
                owned = self.resources(cluster.uuid) if managed else []
                stale = [resource for resource in owned if (resource.type, resource.id) == (KEY, name)]
                if not stale:
                    raise
            # The cluster's key was lost and regenerated, so the uploaded one is useless.
            delete_owned(stale, cluster.uuid, self.remove)
            return False

        def upload() -> bool:
            self.upload_key(name, PublicKey.read(key.public_path), tags if managed else None)
            return True

        self._cloud.find_or_make(find, upload, look=_has_requested_instances(cluster) or not managed)

    def key_name(self, request: InstanceRequest) -> str:
        tags = request.tags
        managed = request.key.name == object_name(tags.name, tags.uuid)
        return self.build_resource_name(tags) if managed else request.key.name

    def release(self, cluster: str) -> None:
        """Delete a cluster's shared resources. The security group goes last, as it holds the owner tag."""
        self._own_ids.pop(cluster, None)
        resources = self.list_deletable(cluster)
        delete_owned(
            [resource for resource in resources if resource.type != GROUP], cluster, self.remove, WORKERS
        )
        delete_owned([resource for resource in resources if resource.type == GROUP], cluster, self.remove)


def _build_ssh_rules(networks: Sequence[str]) -> list[Rule]:
    return [Rule(protocol=TCP, first=SSH_PORT, last=SSH_PORT, source=network) for network in networks]


def _has_requested_instances(cluster: ClusterRecord) -> bool:
    """Return whether any instance has been requested for the cluster.

    If not, the cluster's shared resources are unlikely to exist.
    """
    return any(node.batch or node.instance_id for node in cluster.nodes)


def _warn_open_groups(kinds: Sequence[Sequence[Group]], tell: Listener) -> None:
    for name in sorted(
        {group.name for groups in kinds for group in groups if any(map(is_open_to_world, group.rules))}
    ):
        tell(
            Warned(
                f"Security group '{name}' opens ports other than SSH to the whole internet, and some "
                "cluster services have no authentication. Restrict its rules; "
                "see docs/security.md#unauthenticated-ports."
            )
        )


def _warn_blocked_traffic(cluster: ClusterRecord, kinds: Sequence[Sequence[Group]], tell: Listener) -> None:
    if without := sorted({node.kind for node in cluster.nodes if kinds and not node.spec.security_group}):
        tell(
            Warned(
                f"Nodes without a `security_group` ({', '.join(without)}) block traffic from nodes that "
                "have one. Set `security_group` for all kinds of nodes or for none."
            )
        )
    senders = [{group.id for group in groups} for groups in kinds]
    for groups in kinds:
        rules = [rule for group in groups for rule in group.rules]
        if not all(any(admits_nodes(rule, sender) for rule in rules) for sender in senders):
            names = ", ".join(f"'{group.name}'" for group in groups)
            tell(
                Warned(
                    f"Security group {names} may block traffic between nodes, which would make setup fail. "
                    "Add a rule that allows all traffic from the security groups of the cluster's nodes."
                )
            )


def check_ssh(kinds: Sequence[Sequence[Group]], hint: str) -> None:
    """Check that every node kind's security groups allow SSH, directly or through another node.

    Args:
        kinds: the groups of each node kind that specifies any.
        hint: how to add an SSH rule, with ``{}`` for the group name.
    """
    group_ids = {group.id for groups in kinds for group in groups}
    rules = [[rule for group in groups for rule in group.rules] for groups in kinds]
    reachable = [
        bool(get_allowed_networks(kind_rules) or get_allowed_groups(kind_rules) - group_ids)
        for kind_rules in rules
    ]
    gateway_ids = {
        group.id for groups, direct in zip(kinds, reachable, strict=True) if direct for group in groups
    }
    for groups, kind_rules, direct in zip(kinds, rules, reachable, strict=True):
        if not direct and not get_allowed_groups(kind_rules) & gateway_ids:
            names = ", ".join(f"'{group.name}'" for group in groups)
            raise SecurityGroupError(
                f"Security group {names} does not allow SSH (TCP port {SSH_PORT}).",
                hint=f"{hint.format(groups[0].name)}, or remove `security_group` to have a group created "
                "for the cluster.",
            )
