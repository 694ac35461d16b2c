"""Security groups, key pairs and elastic IP addresses."""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster.exceptions import CloudProviderError, KeypairError, SecurityGroupError
from elasticluster.model import InstanceState, KeyPair, Resource, Tags
from elasticluster.providers.base import SSH_PORT
from elasticluster.providers.common.addresses import Address, Addresses
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError, InUseError
from elasticluster.providers.common.keys import filled
from elasticluster.providers.common.machines import Machine, Machines
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.public_keys import ED25519, RSA, PublicKey
from elasticluster.providers.common.rules import Rule
from elasticluster.providers.common.shared import GROUP, KEY, Group, Shared
from elasticluster.providers.common.tags import PREFIX, full_name, to_strings, to_tags
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.catalog import Catalog
from elasticluster.providers.ec2_boto.client import LATE_SECONDS, Cloud
from elasticluster.providers.ec2_boto.instances import PAGE, of_cluster, tagged, texts_of
from elasticluster.providers.ec2_boto.openstack import FOR

ADDRESS = "elastic IP"
PLACEMENT_GROUP = "placement group"
_TYPES = {
    "security-group": GROUP,
    "key-pair": KEY,
    "elastic-ip": ADDRESS,
    "placement-group": PLACEMENT_GROUP,
}
"""What we make, by EC2's words for types of resources (EC2 API reference, DescribeTags)."""

_BY_NAME = (KEY, PLACEMENT_GROUP)

_ENDING_SECONDS = 30  # by then it is known everywhere that a machine was destroyed
_RELEASE_SECONDS = 300  # to wait for machines that use a group; EC2 takes a minute or two to end them
_FIRST_PAUSE, _PAUSE = 8, 15  # seconds at most; a machine takes more to end
_SHOWN = 3  # names of what uses a group


class ElasticIps(Addresses):
    """Elastic IP addresses; they carry our tags and the id of the machine that they are for."""

    _cloud: Cloud

    def listed(self, cluster: str | None = None) -> list[Address]:
        found = self._cloud.listed("list addresses", "describe_addresses", "Addresses", of_cluster(cluster))
        return [
            Address(
                id=one["AllocationId"],
                ip=one["PublicIp"],
                tags=to_tags(texts_of(one)),
                machine=texts_of(one).get(FOR, ""),
                attachment=one.get("AssociationId", ""),
            )
            for one in found
            if is_owned(to_tags(texts_of(one)).uuid, cluster)
        ]

    def attach(self, machine: Machine, known: Address | None) -> str:
        address = known or self._allocate(machine)
        self._cloud.call(
            Action("give address", f"give the address {address.ip} to machine '{machine.id}'"),
            lambda ec2: ec2.associate_address(
                AllocationId=address.id, InstanceId=machine.id, AllowReassociation=False
            ),
        )
        return address.ip

    def remove(self, address: Address) -> None:
        def release() -> None:
            if address.attachment:  # one in use cannot be released
                with errors.unless_missing():
                    self._cloud.call(
                        Action("take address", f"take the address '{address.ip}' away"),
                        lambda ec2: ec2.disassociate_address(AssociationId=address.attachment),
                    )
            with errors.unless_missing():
                self._cloud.call(
                    Action("release address", f"release the address '{address.ip}'"),
                    lambda ec2: ec2.release_address(AllocationId=address.id),
                )

        self._cloud.retry(release, lambda error: isinstance(error, InUseError), _RELEASE_SECONDS)

    def _allocate(self, machine: Machine) -> Address:
        tags = machine.tags
        written = to_strings(tags) | {"Name": f"{tags.name}-{tags.node or tags.kind}", FOR: machine.id}
        made = self._cloud.call(
            Action("allocate address for machine", f"allocate an address for machine '{machine.id}'"),
            lambda ec2: ec2.allocate_address(
                Domain="vpc", TagSpecifications=[tagged("elastic-ip", self._cloud.tags | written)]
            ),
        )
        return Address(id=made["AllocationId"], ip=made["PublicIp"], tags=tags, machine=machine.id)


class Ec2Shared(Shared):
    """What a cluster's instances share; all of it carries our tags."""

    groups_are_unique = True
    add_rule = f"Add a rule to {{}} that lets TCP port {SSH_PORT} in from your address"

    def __init__(self, cloud: Cloud, catalog: Catalog, addresses: ElasticIps, machines: Machines) -> None:
        super().__init__(cloud)
        self._cloud: Cloud = cloud
        self._catalog = catalog
        self._addresses = addresses
        self._machines = machines

    def own_name(self, tags: Tags) -> str:
        """Return a name that tells whose a thing is, where key pairs have no tags."""
        return full_name(tags) if self._cloud.is_openstack else super().own_name(tags)

    def groups(self, cluster: str | None = None) -> list[Group]:
        found = self._all_groups(of_cluster(cluster) if cluster else {})
        return [
            Group(
                id=one["GroupId"],
                name=one.get("GroupName", ""),
                network=one.get("VpcId", ""),
                rules=tuple(rule for allowed in one.get("IpPermissions", ()) for rule in _rules_of(allowed)),
            )
            for one in found
            if not cluster or is_owned(to_tags(texts_of(one)).uuid, cluster)
        ]

    def named_groups(self, names: Sequence[str], network: str = "") -> list[Group]:
        return super().named_groups(names, network or (self._catalog.default_vpc() if names else ""))

    def make_group(self, tags: Tags, network: str) -> Group:
        name = self.own_name(tags)
        place: Any = {"VpcId": network} if network else {}
        made = self._cloud.call(
            Action("make security group", f"make the security group '{name}'"),
            lambda ec2: ec2.create_security_group(
                GroupName=name,
                Description=f"ElastiCluster: machines of one cluster ({tags.uuid})",
                TagSpecifications=[
                    tagged("security-group", self._cloud.tags | {"Name": name} | to_strings(tags))
                ],
                **place,
            ),
            SecurityGroupError,
        )
        return Group(id=made["GroupId"], name=name)

    def add_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        permissions = [_permission(rule) for rule in rules]

        def add() -> None:
            self._cloud.call(
                Action("add rules to security group", f"add rules to the security group '{group.id}'"),
                lambda ec2: ec2.authorize_security_group_ingress(GroupId=group.id, IpPermissions=permissions),
                SecurityGroupError,
            )

        self._cloud.retry(add, errors.is_missing, LATE_SECONDS)

    def delete_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        permissions = [_permission(rule, description="") for rule in rules]
        self._cloud.call(
            Action("delete rules from security group", f"delete rules from the security group '{group.id}'"),
            lambda ec2: ec2.revoke_security_group_ingress(GroupId=group.id, IpPermissions=permissions),
            SecurityGroupError,
        )

    def ensure_placement_group(self, tags: Tags) -> None:
        """Make a cluster's own placement group, whose machines are near each other."""
        name, written = self.own_name(tags), tagged("placement-group", self._cloud.tags | to_strings(tags))
        with contextlib.suppress(ExistsError):
            self._cloud.call(
                Action("make placement group", f"make the placement group '{name}'"),
                lambda ec2: ec2.create_placement_group(
                    GroupName=name, Strategy="cluster", TagSpecifications=[written]
                ),
            )

    def check_key(self, name: str, key: KeyPair) -> bool:
        """Return whether EC2 has a key pair; it takes keys of some types only (API, ImportKeyPair)."""
        kind = PublicKey.read(key.public_path).type
        if kind not in (RSA, ED25519):
            raise KeypairError(
                f"EC2 takes no keys of the type {kind} ({key.public_path}), only RSA and ed25519.",
                hint="Make another one with `ssh-keygen -t ed25519`, or name none in [login/…]: each cluster "
                "then gets its own.",
            )
        return super().check_key(name, key)

    def key(self, name: str) -> tuple[str, str] | None:
        found = self._cloud.listed(
            "list key pairs", "describe_key_pairs", "KeyPairs", {"key-name": [name]}, IncludePublicKey=True
        )
        return next(((one.get("PublicKey", ""), one.get("KeyFingerprint", "")) for one in found), None)

    def upload_key(self, name: str, public: PublicKey, tags: Tags | None) -> None:
        written: Any = (
            {"TagSpecifications": [tagged("key-pair", self._cloud.tags | to_strings(tags))]} if tags else {}
        )
        self._cloud.call(
            Action("upload public key", f"upload the public key '{name}'"),
            lambda ec2: ec2.import_key_pair(KeyName=name, PublicKeyMaterial=public.line.encode(), **written),
            KeypairError,
        )

    def resources(self, cluster: str | None = None) -> list[Resource]:
        wanted = of_cluster(cluster)
        keys = self._cloud.listed("list key pairs", "describe_key_pairs", "KeyPairs", wanted)
        found = [(GROUP, one["GroupId"], to_tags(texts_of(one))) for one in self._all_groups(wanted)]
        found += [(KEY, one["KeyName"], to_tags(texts_of(one))) for one in keys]
        found += [(ADDRESS, one.id, one.tags) for one in self._addresses.listed(cluster)]
        what = "describe_placement_groups"
        near = self._cloud.if_told("list placement groups", what, "PlacementGroups", wanted) or []
        found += [(PLACEMENT_GROUP, one["GroupName"], to_tags(texts_of(one))) for one in near]
        return [
            Resource(type=kind, id=name, tags=tags)
            for kind, name, tags in found
            if is_owned(tags.uuid, cluster)
        ]

    def left(self, cluster: str) -> list[Resource]:
        """Return what a cluster may have, with one call for all types; tags outlive what they are on."""
        if self._cloud.is_openstack:
            return super().left(cluster)
        filters = {"key": [f"{PREFIX}*"], "resource-type": [*_TYPES]}
        written: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
        for one in self._cloud.listed("list what is shared", "describe_tags", "Tags", filters):
            written[one["ResourceType"], one["ResourceId"]][one["Key"]] = one["Value"]
        found = [(_TYPES[kind], name, to_tags(texts)) for (kind, name), texts in written.items()]
        return [  # some clouds with EC2's API know key pairs by their names only
            Resource(type=kind, id=self.own_name(tags) if kind in _BY_NAME else name, tags=tags)
            for kind, name, tags in found
            if is_owned(tags.uuid, cluster)
        ]

    def remove(self, resource: Resource) -> None:
        name = resource.id
        if resource.type == KEY:
            self._cloud.call(
                Action("remove key pair", f"remove the key pair '{name}'"),
                lambda ec2: ec2.delete_key_pair(KeyName=name),
            )
        elif resource.type == PLACEMENT_GROUP:
            self._cloud.retry(
                lambda: self._remove_placement_group(name),
                lambda error: errors.code_of(error) == "InvalidPlacementGroup.InUse",  # machines are ending
                _RELEASE_SECONDS,
                _FIRST_PAUSE,
                _PAUSE,
            )
        elif resource.type == ADDRESS:
            for address in self._addresses.listed(resource.tags.uuid):
                if address.id == name:
                    self._addresses.remove(address)
        else:
            self._remove_group(name)

    def _remove_placement_group(self, name: str) -> None:
        with errors.unless_missing():
            self._cloud.call(
                Action("remove placement group", f"remove the placement group '{name}'"),
                lambda ec2: ec2.delete_placement_group(GroupName=name),
            )

    def _remove_group(self, group: str) -> None:
        """Remove a group as soon as the machines that use it have ended."""

        def remove() -> None:
            with errors.unless_missing():
                self._cloud.call(
                    Action("remove security group", f"remove the security group '{group}'"),
                    lambda ec2: ec2.delete_security_group(GroupId=group),
                    SecurityGroupError,
                )

        def in_use(error: CloudProviderError) -> bool:
            return isinstance(error, InUseError)

        try:
            self._cloud.retry(remove, in_use, _ENDING_SECONDS, _FIRST_PAUSE, _PAUSE)
        except InUseError as exc:
            staying = self._users(group)
            if staying:
                more = f" and {len(staying) - _SHOWN} more" if staying[_SHOWN:] else ""
                raise SecurityGroupError(
                    f"The security group '{group}' is still in use by {', '.join(staying[:_SHOWN])}{more}.",
                    hint="Take it away there, then run the same command again.",
                ) from exc
            self._cloud.retry(remove, in_use, _RELEASE_SECONDS, _FIRST_PAUSE, _PAUSE)

    def _users(self, group: str) -> list[str]:
        """Return the ids of what uses a group and is not about to end: there may be hundreds."""
        where, filters = "NetworkInterfaces", {"group-id": [group]}
        found = self._cloud.listed("list network interfaces", "describe_network_interfaces", where, filters)
        users = {one.get("Attachment", {}).get("InstanceId") or one["NetworkInterfaceId"] for one in found}
        if users:
            staying = users - (self._machines.destroyed & self._machines.known.keys())
            there = self._machines.look_up(staying)
            return sorted(staying - {one.id for one in there if one.state is InstanceState.TERMINATED})
        named = self._all_groups({"ip-permission.group-id": [group]})  # by a rule of theirs
        return sorted({one["GroupId"] for one in named} - {group})

    def _all_groups(self, filters: Mapping[str, list[str]]) -> list[Any]:
        return self._cloud.listed(
            "list security groups",
            "describe_security_groups",
            "SecurityGroups",
            filters,
            PaginationConfig={"PageSize": PAGE},  # such a call has a larger allowance
        )


def _rules_of(allowed: Mapping[str, Any]) -> list[Rule]:
    """Return a rule for each network, list of networks (by its id) and group that something is allowed to."""
    protocol, first, last = allowed.get("IpProtocol", ""), allowed.get("FromPort"), allowed.get("ToPort")
    if protocol == "-1":  # everything
        protocol, first, last = "", None, None
    networks = [one.get("CidrIp", "") for one in allowed.get("IpRanges", ())]
    networks += [one.get("CidrIpv6", "") for one in allowed.get("Ipv6Ranges", ())]
    networks += [one.get("PrefixListId", "") for one in allowed.get("PrefixListIds", ())]
    groups = [one.get("GroupId", "") for one in allowed.get("UserIdGroupPairs", ())]
    return [
        *(Rule(protocol=protocol, first=first, last=last, source=one) for one in networks if one),
        *(Rule(protocol=protocol, first=first, last=last, group=one) for one in groups if one),
    ]


def _permission(rule: Rule, description: str = "SSH") -> Any:
    if rule.group:
        return {"IpProtocol": "-1", "UserIdGroupPairs": [{"GroupId": rule.group}]}
    asked = {"IpProtocol": rule.protocol, "FromPort": rule.first, "ToPort": rule.last}
    ranges, name = ("Ipv6Ranges", "CidrIpv6") if ":" in str(rule.source) else ("IpRanges", "CidrIp")
    return asked | {ranges: [filled({name: rule.source, "Description": description})]}
