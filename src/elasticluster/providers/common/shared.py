"""What the machines of a cluster share: its security group, and the key pair that they let in."""

from __future__ import annotations

import contextlib
import logging
from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Listener, Warned, ignore
from elasticluster.engine.operation import is_bake
from elasticluster.exceptions import CloudProviderError, KeypairError, SecurityGroupError, UnsupportedError
from elasticluster.model import ClusterRecord, InstanceRequest, KeyPair, NodeSpec, Resource, Tags
from elasticluster.naming import object_name
from elasticluster.providers.base import SSH_PORT
from elasticluster.providers.common.addresses import WORKERS
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.errors import ExistsError
from elasticluster.providers.common.exposure import (
    admits_nodes,
    is_open_to_world,
    report_revoked,
    select_revoked,
)
from elasticluster.providers.common.keys import texts
from elasticluster.providers.common.lookup import choose
from elasticluster.providers.common.ownership import delete_owned
from elasticluster.providers.common.public_keys import PublicKey
from elasticluster.providers.common.rules import TCP, Rule, groups_let_in, sources
from elasticluster.providers.common.tags import shared_name

log = logging.getLogger("elasticluster")

GROUP, KEY = "security group", "key pair"


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """A security group.

    Attributes:
        network: id of the virtual network that it is in, where groups are in one.
    """

    id: str
    name: str
    network: str = ""
    rules: tuple[Rule, ...] = ()


class Shared(ABC):
    """Finds, makes, checks and removes what a cluster's machines share, each once for each cluster."""

    groups_are_unique = False
    """Whether the cloud refuses a second group of one name, so that a first one need not be looked for."""

    add_rule = "Add a rule"
    """How to let SSH in, with ``{}`` for the name of a group."""

    def __init__(self, cloud: CloudClient[Any]) -> None:
        self._cloud = cloud
        self._own_ids: dict[str, str] = {}  # of clusters' groups; empty for one that was not there

    # -- calls that a cloud brings ---------------------------------------------------------------------

    @abstractmethod
    def groups(self, cluster: str | None = None) -> list[Group]:
        """Return the groups with the tags of the cluster of that UUID, or all that there are."""

    @abstractmethod
    def make_group(self, tags: Tags, network: str) -> Group:
        """Make a cluster's own group; an :class:`ExistsError` says that there is one."""

    @abstractmethod
    def add_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        """Add rules to a group; an :class:`ExistsError` says that it has one of them."""

    @abstractmethod
    def key(self, name: str) -> tuple[str, str] | None:
        """Return the key pair of that name as its public key (or nothing) and its fingerprint."""

    @abstractmethod
    def upload_key(self, name: str, public: PublicKey, tags: Tags | None) -> None:
        """Make a key pair; an :class:`ExistsError` says that there is one of that name."""

    @abstractmethod
    def resources(self, cluster: str | None = None) -> list[Resource]:
        """Return all that carries our tags, or those of the cluster of that UUID, but no machines."""

    @abstractmethod
    def remove(self, resource: Resource) -> None:
        """Remove one of :meth:`resources`, a group as soon as nothing uses it; what is gone is no error."""

    def delete_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        """Delete rules from a cluster's own group."""
        raise UnsupportedError("This cloud provider cannot delete firewall rules.")

    def left(self, cluster: str) -> list[Resource]:
        """Return what may be left of a cluster, to be removed: some of it may be gone."""
        return self.resources(cluster)

    def own_name(self, tags: Tags) -> str:
        return shared_name(tags)

    def open_rules(self, group: Group) -> list[Rule]:
        """Return the rules by which the members of a group reach each other, and others."""
        return [Rule(group=group.id)]

    # -- the same on every cloud -----------------------------------------------------------------------

    def own_group(self, uuid: str) -> Group | None:
        """Return a cluster's own group; of two, as a lost reply may leave them, the one with its rules."""
        return max(self.groups(uuid), key=lambda one: (len(one.rules), one.id), default=None)

    def lacks_group(self, uuid: str) -> bool:
        """Return whether a cluster has no group of its own, and remember that until one is made."""
        group = self.own_group(uuid)
        self._own_ids[uuid] = group.id if group else ""
        return group is None

    def groups_of(self, spec: NodeSpec, cluster: str, network: str = "") -> list[str]:
        """Return the ids of the groups of a node: those that it names, else the cluster's own one."""
        named = self.named_groups(texts(spec.security_group), network)
        if not named and not self._own_ids.get(cluster) and self.lacks_group(cluster):
            raise SecurityGroupError(
                "The cluster's own security group is gone.",
                hint="Run `elasticluster start` again: it makes another one.",
            )
        return [one.id for one in named] or [self._own_ids[cluster]]

    def prepare_group(
        self, cluster: ClusterRecord, networks: Sequence[str], network: str = "", *, configured: bool = False
    ) -> None:
        """Make a cluster's own group unless it exists, with all the rules that it is to have.

        It allows SSH from `networks` and all traffic between members. If the networks were `configured` in
        ``ssh_from``, all others lose SSH access.
        """
        group = self._cloud.find_or_make(
            lambda: self.own_group(cluster.uuid),
            lambda: self.make_group(tags_of(cluster), network),
            look=self._own_ids.get(cluster.uuid) != "" and (_is_begun(cluster) or not self.groups_are_unique),
        )
        self._own_ids[cluster.uuid] = group.id
        wanted = _ssh_from(networks) + self.open_rules(group)
        missing = [rule for rule in wanted if rule not in group.rules]
        try:
            if missing:
                self.add_rules(group, missing)
        except ExistsError:  # somebody else adds rules, too; the others may be missing still
            for rule in missing:
                with contextlib.suppress(ExistsError):
                    self.add_rules(group, [rule])
        current = {
            rule.source: rule for rule in group.rules if rule.source and [rule] == _ssh_from([rule.source])
        }
        if revoked := select_revoked(current, networks, configured=configured):
            try:
                self.delete_rules(group, [current[source] for source in revoked])
            except CloudProviderError as error:  # e.g. an IAM policy written for an earlier release
                log.warning("The cluster still allows SSH from %s. %s", ", ".join(revoked), error)
            else:
                report_revoked(revoked)

    def let_in(self, cluster: str, networks: Sequence[str]) -> None:
        """Let SSH into a cluster's own group from more networks."""
        with contextlib.suppress(ExistsError):
            if networks:
                self.add_rules(Group(id=self._own_ids[cluster], name=""), _ssh_from(networks))

    def named_groups(self, names: Sequence[str], network: str = "") -> list[Group]:
        """Return groups by id, or by name in a virtual network (empty: in any), in the order given."""
        there = self.groups() if names else []
        return [
            choose(
                name,
                [one for one in there if one.id == name or not network or one.network in {"", network}],
                "security groups",
                SecurityGroupError,
                f"There is no security group '{name}'.",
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
        """Check the key pair and the groups that the user names."""
        if cluster.login.names_key:
            self.check_key(requests[0].key.name, requests[0].key)
        named = {texts(one.spec.security_group) for one in requests} - {()}
        groups = [self.named_groups(names, network) for names in sorted(named)]
        if not cluster.login.proxy_command:  # whatever that goes through may be let in where we cannot see it
            check_ssh(groups, self.add_rule)
        _warn_open_groups(groups, tell)
        if len(cluster.nodes) > 1 and not is_bake(cluster):
            _warn_blocked_traffic(cluster, groups, tell)

    def check_key(self, name: str, key: KeyPair) -> bool:
        """Return whether the cloud has a key pair; one of that name has to be the one on this computer."""
        public = PublicKey.read(key.public_path)
        there = self.key(name)
        if there is None:
            return False
        known = PublicKey.parse(there[0])
        if known == public if known else public.matches(there[1]):
            return True
        shown = f"SHA256:{known.sha256}" if known else there[1]
        raise KeypairError(
            f"The key pair '{name}' on the cloud ({shown}) is not the one in '{key.public_path}' "
            f"(SHA256:{public.sha256}).",
            hint="Give the file of that key pair as `user_key_public`, or another `user_key_name`: the key "
            "is then uploaded under that.",
        )

    def prepare_key(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Upload the public key unless it is there; the cluster's own carries our tags, a user's none."""
        tags, own = tags_of(cluster), not cluster.login.names_key
        name = self.own_name(tags) if own else key.name

        def find() -> bool:
            try:
                return self.check_key(name, key)
            except KeypairError:
                owned = self.resources(cluster.uuid) if own else []
                stale = [resource for resource in owned if (resource.type, resource.id) == (KEY, name)]
                if not stale:
                    raise
            # The cluster's key was lost and made anew: nobody can use the old one.
            delete_owned(stale, cluster.uuid, self.remove)
            return False

        def make() -> bool:
            self.upload_key(name, PublicKey.read(key.public_path), tags if own else None)
            return True

        self._cloud.find_or_make(find, make, look=_is_begun(cluster) or not own)

    def key_name(self, request: InstanceRequest) -> str:
        tags = request.tags
        own = request.key.name == object_name(tags.name, tags.uuid)
        return self.own_name(tags) if own else request.key.name

    def release(self, cluster: str) -> None:
        """Remove what a cluster has of its own; the group last, as its tags say whose the rest is."""
        self._own_ids.pop(cluster, None)
        found = self.left(cluster)
        delete_owned([one for one in found if one.type != GROUP], cluster, self.remove, WORKERS)
        delete_owned([one for one in found if one.type == GROUP], cluster, self.remove)


def _ssh_from(networks: Sequence[str]) -> list[Rule]:
    return [Rule(protocol=TCP, first=SSH_PORT, last=SSH_PORT, source=one) for one in networks]


def _is_begun(cluster: ClusterRecord) -> bool:
    """Return whether machines were ever asked for; before that, what they share is most likely not there."""
    return any(node.batch or node.instance_id for node in cluster.nodes)


def _warn_open_groups(kinds: Sequence[Sequence[Group]], tell: Listener) -> None:
    for name in sorted(
        {group.name for groups in kinds for group in groups if any(map(is_open_to_world, group.rules))}
    ):
        tell(
            Warned(
                f"Security group '{name}' opens ports other than SSH to the whole internet, and some "
                "cluster services have no authentication. Restrict its rules; see docs/security.md."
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
    """Check that the groups of each kind of node let SSH in, from outside or through another node.

    Args:
        kinds: the groups that each kind names; those that name none are left out.
        hint: what else to do, with ``{}`` for the name of a group.
    """
    own = {group.id for groups in kinds for group in groups}
    rules = [[rule for group in groups for rule in group.rules] for groups in kinds]
    is_entrance = [bool(sources(some) or groups_let_in(some) - own) for some in rules]
    inside = {one.id for groups, enters in zip(kinds, is_entrance, strict=True) if enters for one in groups}
    for groups, some, enters in zip(kinds, rules, is_entrance, strict=True):
        if not enters and not groups_let_in(some) & inside:
            names = ", ".join(f"'{group.name}'" for group in groups)
            raise SecurityGroupError(
                f"Security group {names} does not let SSH in (TCP port {SSH_PORT}).",
                hint=f"{hint.format(groups[0].name)}, or leave out `security_group`: then the cluster gets a "
                "group of its own.",
            )
