"""Security groups, key pairs and elastic IP addresses."""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster.exceptions import CloudProviderError, KeypairError, SecurityGroupError
from elasticluster.model import InstanceState, KeyPair, Resource, Tags
from elasticluster.providers.common.addresses import Address, Addresses
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError, InUseError
from elasticluster.providers.common.firewall import SSH_PORT, Rule
from elasticluster.providers.common.instances import InstanceTracker, Machine
from elasticluster.providers.common.keys import drop_empty
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.public_keys import ED25519, RSA, PublicKey
from elasticluster.providers.common.shared import GROUP, KEY, Group, SharedResources
from elasticluster.providers.common.tags import PREFIX, full_name, to_strings, to_tags
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.catalog import Catalog
from elasticluster.providers.ec2_boto.client import CONSISTENCY_SECONDS, Cloud
from elasticluster.providers.ec2_boto.instances import (
    PAGE_SIZE,
    build_cluster_filter,
    build_tag_spec,
    get_tags,
)
from elasticluster.providers.ec2_boto.openstack import INSTANCE_TAG

ADDRESS = "elastic IP"
PLACEMENT_GROUP = "placement group"
_TYPES = {"security-group": GROUP, "key-pair": KEY, "elastic-ip": ADDRESS, "placement-group": PLACEMENT_GROUP}
"""Our resource types by their EC2 names (EC2 API reference, DescribeTags)."""

_BY_NAME = (KEY, PLACEMENT_GROUP)

_PROPAGATION_SECONDS = 30  # time for a termination to become visible throughout EC2
_RELEASE_SECONDS = 300  # instances take a minute or two to terminate and release a group
_INITIAL_DELAY, _MAX_DELAY = 8, 15  # seconds; termination takes longer
_MAX_SHOWN = 3  # resources to list in a "group in use" error


class ElasticIps(Addresses):
    """Elastic IP addresses, tagged with their cluster and instance ID."""

    _cloud: Cloud

    def list_all(self, cluster: str | None = None) -> list[Address]:
        found = self._cloud.paginate(
            "list addresses", "describe_addresses", "Addresses", build_cluster_filter(cluster)
        )
        return [
            Address(
                id=address["AllocationId"],
                ip=address["PublicIp"],
                tags=to_tags(get_tags(address)),
                machine=get_tags(address).get(INSTANCE_TAG, ""),
                attachment=address.get("AssociationId", ""),
            )
            for address in found
            if is_owned(to_tags(get_tags(address)).uuid, cluster)
        ]

    def attach(self, machine: Machine, known: Address | None) -> str:
        address = known or self._allocate(machine)
        self._cloud.call(
            Action("associate address", f"associate address {address.ip} with instance '{machine.id}'"),
            lambda ec2: ec2.associate_address(
                AllocationId=address.id, InstanceId=machine.id, AllowReassociation=False
            ),
        )
        return address.ip

    def remove(self, address: Address) -> None:
        def release() -> None:
            if address.attachment:  # an associated address cannot be released
                with errors.ignore_missing():
                    self._cloud.call(
                        Action.on("disassociate address", address.ip),
                        lambda ec2: ec2.disassociate_address(AssociationId=address.attachment),
                    )
            with errors.ignore_missing():
                self._cloud.call(
                    Action.on("release address", address.ip),
                    lambda ec2: ec2.release_address(AllocationId=address.id),
                )

        self._cloud.retry(release, lambda error: isinstance(error, InUseError), _RELEASE_SECONDS)

    def _allocate(self, machine: Machine) -> Address:
        tags = machine.tags
        ec2_tags = to_strings(tags) | {
            "Name": f"{tags.name}-{tags.node or tags.kind}",
            INSTANCE_TAG: machine.id,
        }
        response = self._cloud.call(
            Action("allocate address for instance", f"allocate an address for instance '{machine.id}'"),
            lambda ec2: ec2.allocate_address(
                Domain="vpc", TagSpecifications=[build_tag_spec("elastic-ip", self._cloud.tags | ec2_tags)]
            ),
        )
        return Address(id=response["AllocationId"], ip=response["PublicIp"], tags=tags, machine=machine.id)


class Ec2Shared(SharedResources):
    """The tagged resources that a cluster's instances share."""

    groups_are_unique = True
    add_rule = f"Add a rule to {{}} that allows TCP port {SSH_PORT} from your address"

    def __init__(
        self, cloud: Cloud, catalog: Catalog, addresses: ElasticIps, machines: InstanceTracker
    ) -> None:
        super().__init__(cloud)
        self._cloud: Cloud = cloud
        self._catalog = catalog
        self._addresses = addresses
        self._machines = machines

    def build_resource_name(self, tags: Tags) -> str:
        """Return the name for a cluster's resources, with the full UUID if key pairs cannot be tagged."""
        return full_name(tags) if self._cloud.is_openstack else super().build_resource_name(tags)

    def groups(self, cluster: str | None = None) -> list[Group]:
        found = self._describe_groups(build_cluster_filter(cluster) if cluster else {})
        return [
            Group(
                id=group["GroupId"],
                name=group.get("GroupName", ""),
                network=group.get("VpcId", ""),
                rules=tuple(rule for entry in group.get("IpPermissions", ()) for rule in _to_rules(entry)),
            )
            for group in found
            if not cluster or is_owned(to_tags(get_tags(group)).uuid, cluster)
        ]

    def named_groups(self, names: Sequence[str], network: str = "") -> list[Group]:
        return super().named_groups(names, network or (self._catalog.default_vpc() if names else ""))

    def make_group(self, tags: Tags, network: str) -> Group:
        name = self.build_resource_name(tags)
        vpc: Any = {"VpcId": network} if network else {}
        response = self._cloud.call(
            Action.on("create security group", name),
            lambda ec2: ec2.create_security_group(
                GroupName=name,
                Description=f"ElastiCluster: machines of one cluster ({tags.uuid})",
                TagSpecifications=[
                    build_tag_spec("security-group", self._cloud.tags | {"Name": name} | to_strings(tags))
                ],
                **vpc,
            ),
            SecurityGroupError,
        )
        return Group(id=response["GroupId"], name=name)

    def add_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        permissions = [
            _to_permission(rule, "SSH" if rule.covers(SSH_PORT) else "open_ports") for rule in rules
        ]

        def add() -> None:
            self._cloud.call(
                Action("add rules to security group", f"add rules to the security group '{group.id}'"),
                lambda ec2: ec2.authorize_security_group_ingress(GroupId=group.id, IpPermissions=permissions),
                SecurityGroupError,
            )

        self._cloud.retry(add, errors.is_missing, CONSISTENCY_SECONDS)

    def delete_rules(self, group: Group, rules: Sequence[Rule]) -> None:
        permissions = [_to_permission(rule, description="") for rule in rules]
        self._cloud.call(
            Action("delete rules from security group", f"delete rules from the security group '{group.id}'"),
            lambda ec2: ec2.revoke_security_group_ingress(GroupId=group.id, IpPermissions=permissions),
            SecurityGroupError,
        )

    def ensure_placement_group(self, tags: Tags) -> None:
        """Create the cluster's placement group if it does not exist."""
        name, tag_spec = (
            self.build_resource_name(tags),
            build_tag_spec("placement-group", self._cloud.tags | to_strings(tags)),
        )
        with contextlib.suppress(ExistsError):
            self._cloud.call(
                Action.on("create placement group", name),
                lambda ec2: ec2.create_placement_group(
                    GroupName=name, Strategy="cluster", TagSpecifications=[tag_spec]
                ),
            )

    def check_key(self, name: str, key: KeyPair) -> bool:
        """Return whether a key pair exists, rejecting key types that ImportKeyPair does not support."""
        key_type = PublicKey.read(key.public_path).type
        if key_type not in (RSA, ED25519):
            raise KeypairError(
                f"Unsupported key type {key_type} in {key.public_path}: EC2 accepts only RSA and ed25519.",
                hint="Create a key with `ssh-keygen -t ed25519`, or remove the key from [login/…] to have "
                "one generated for each cluster.",
            )
        return super().check_key(name, key)

    def key(self, name: str) -> tuple[str, str] | None:
        found = self._cloud.paginate(
            "list key pairs", "describe_key_pairs", "KeyPairs", {"key-name": [name]}, IncludePublicKey=True
        )
        return next(((pair.get("PublicKey", ""), pair.get("KeyFingerprint", "")) for pair in found), None)

    def upload_key(self, name: str, public: PublicKey, tags: Tags | None) -> None:
        options: Any = (
            {"TagSpecifications": [build_tag_spec("key-pair", self._cloud.tags | to_strings(tags))]}
            if tags
            else {}
        )
        self._cloud.call(
            Action.on("upload public key", name),
            lambda ec2: ec2.import_key_pair(KeyName=name, PublicKeyMaterial=public.line.encode(), **options),
            KeypairError,
        )

    def resources(self, cluster: str | None = None) -> list[Resource]:
        filters = build_cluster_filter(cluster)
        keys = self._cloud.paginate("list key pairs", "describe_key_pairs", "KeyPairs", filters)
        found = [
            (GROUP, group["GroupId"], to_tags(get_tags(group))) for group in self._describe_groups(filters)
        ]
        found += [(KEY, key["KeyName"], to_tags(get_tags(key))) for key in keys]
        found += [(ADDRESS, address.id, address.tags) for address in self._addresses.list_all(cluster)]
        operation = "describe_placement_groups"
        placement_groups = (
            self._cloud.paginate_if_supported("list placement groups", operation, "PlacementGroups", filters)
            or []
        )
        found += [
            (PLACEMENT_GROUP, group["GroupName"], to_tags(get_tags(group))) for group in placement_groups
        ]
        return [
            Resource(type=kind, id=name, tags=tags)
            for kind, name, tags in found
            if is_owned(tags.uuid, cluster)
        ]

    def list_deletable(self, cluster: str) -> list[Resource]:
        """List a cluster's resources with a single API call.

        Tags outlive their resources, so some of the listed resources may no longer exist.
        """
        if self._cloud.is_openstack:
            return super().list_deletable(cluster)
        filters = {"key": [f"{PREFIX}*"], "resource-type": [*_TYPES]}
        resource_tags: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
        action = "list shared resources"
        for tag in self._cloud.paginate(action, "describe_tags", "Tags", filters):
            resource_tags[tag["ResourceType"], tag["ResourceId"]][tag["Key"]] = tag["Value"]
        found = [(_TYPES[kind], name, to_tags(values)) for (kind, name), values in resource_tags.items()]
        return [  # some EC2-compatible clouds identify key pairs only by name
            Resource(type=kind, id=self.build_resource_name(tags) if kind in _BY_NAME else name, tags=tags)
            for kind, name, tags in found
            if is_owned(tags.uuid, cluster)
        ]

    def remove(self, resource: Resource) -> None:
        name = resource.id
        if resource.type == KEY:
            self._cloud.call(
                Action("remove key pair", f"delete key pair '{name}'"),
                lambda ec2: ec2.delete_key_pair(KeyName=name),
            )
        elif resource.type == PLACEMENT_GROUP:
            self._cloud.retry(
                lambda: self._remove_placement_group(name),
                lambda error: (
                    errors.get_error_code(error) == "InvalidPlacementGroup.InUse"
                ),  # still terminating
                _RELEASE_SECONDS,
                _INITIAL_DELAY,
                _MAX_DELAY,
            )
        elif resource.type == ADDRESS:
            for address in self._addresses.list_all(resource.tags.uuid):
                if address.id == name:
                    self._addresses.remove(address)
        else:
            self._remove_group(name)

    def _remove_placement_group(self, name: str) -> None:
        with errors.ignore_missing():
            self._cloud.call(
                Action("remove placement group", f"delete placement group '{name}'"),
                lambda ec2: ec2.delete_placement_group(GroupName=name),
            )

    def _remove_group(self, group: str) -> None:
        """Delete a security group once its instances have terminated."""

        def remove() -> None:
            with errors.ignore_missing():
                self._cloud.call(
                    Action("remove security group", f"delete security group '{group}'"),
                    lambda ec2: ec2.delete_security_group(GroupId=group),
                    SecurityGroupError,
                )

        def in_use(error: CloudProviderError) -> bool:
            return isinstance(error, InUseError)

        try:
            self._cloud.retry(remove, in_use, _PROPAGATION_SECONDS, _INITIAL_DELAY, _MAX_DELAY)
        except InUseError as exc:
            users = self._list_group_users(group)
            if users:
                more = f" and {len(users) - _MAX_SHOWN} more" if users[_MAX_SHOWN:] else ""
                raise SecurityGroupError(
                    f"Security group '{group}' is still in use by {', '.join(users[:_MAX_SHOWN])}{more}.",
                    hint="Remove the group from those resources, then rerun the command.",
                ) from exc
            self._cloud.retry(remove, in_use, _RELEASE_SECONDS, _INITIAL_DELAY, _MAX_DELAY)

    def _list_group_users(self, group: str) -> list[str]:
        """Return the IDs of the resources that use a group, excluding terminating instances."""
        path, filters = "NetworkInterfaces", {"group-id": [group]}
        nics = self._cloud.paginate("list network interfaces", "describe_network_interfaces", path, filters)
        users = {nic.get("Attachment", {}).get("InstanceId") or nic["NetworkInterfaceId"] for nic in nics}
        if users:
            active = users - (self._machines.destroyed & self._machines.known.keys())
            machines = self._machines.look_up(active)
            return sorted(
                active - {machine.id for machine in machines if machine.state is InstanceState.TERMINATED}
            )
        referrers = self._describe_groups(
            {"ip-permission.group-id": [group]}
        )  # groups whose rules refer to it
        return sorted({other["GroupId"] for other in referrers} - {group})

    def _describe_groups(self, filters: Mapping[str, list[str]]) -> list[Any]:
        return self._cloud.paginate(
            "list security groups",
            "describe_security_groups",
            "SecurityGroups",
            filters,
            PaginationConfig={"PageSize": PAGE_SIZE},  # paginated calls have a higher rate limit
        )


def _to_rules(permission: Mapping[str, Any]) -> list[Rule]:
    """Expand an EC2 permission into one rule per CIDR block, prefix list ID and source group."""
    protocol, first, last = (
        permission.get("IpProtocol", ""),
        permission.get("FromPort"),
        permission.get("ToPort"),
    )
    if protocol == "-1":  # all protocols
        protocol, first, last = "", None, None
    networks = [entry.get("CidrIp", "") for entry in permission.get("IpRanges", ())]
    networks += [entry.get("CidrIpv6", "") for entry in permission.get("Ipv6Ranges", ())]
    networks += [entry.get("PrefixListId", "") for entry in permission.get("PrefixListIds", ())]
    groups = [entry.get("GroupId", "") for entry in permission.get("UserIdGroupPairs", ())]
    return [
        *(Rule(protocol=protocol, first=first, last=last, source=network) for network in networks if network),
        *(Rule(protocol=protocol, first=first, last=last, group=group) for group in groups if group),
    ]


def _to_permission(rule: Rule, description: str) -> Any:
    if rule.group:
        return {"IpProtocol": "-1", "UserIdGroupPairs": [{"GroupId": rule.group}]}
    permission = {"IpProtocol": rule.protocol, "FromPort": rule.first, "ToPort": rule.last}
    ranges, name = ("Ipv6Ranges", "CidrIpv6") if ":" in str(rule.source) else ("IpRanges", "CidrIp")
    return permission | {ranges: [drop_empty({name: rule.source, "Description": description})]}
