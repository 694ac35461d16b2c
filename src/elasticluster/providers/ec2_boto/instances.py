"""Launch EC2 instances and parse their descriptions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

from elasticluster.exceptions import (
    CloudProviderError,
    InstanceError,
    KeypairError,
    SecurityGroupError,
    ThrottledError,
)
from elasticluster.model import InstanceRequest, InstanceState, Json, NodeSpec
from elasticluster.providers.common.batch import Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import suppress_if
from elasticluster.providers.common.fixed_ips import get_fixed_ip
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty, parse_custom_tags
from elasticluster.providers.common.markets import ON_DEMAND, RESERVED, SPOT, select_markets
from elasticluster.providers.common.tags import IMAGE, PREFIX, image_tag, to_strings, to_tags
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.catalog import Image
from elasticluster.providers.ec2_boto.client import CONSISTENCY_SECONDS, LISTING_LAG_SECONDS, Cloud
from elasticluster.providers.ec2_boto.openstack import PUBLIC_IP_TAG

BATCH_SIZE = 500
"""Maximum instances per RunInstances call.

This is half of the account's resource token bucket, so two node kinds can launch at once (EC2 developer
guide, "Request throttling for the Amazon EC2 API").
"""

PAGE_SIZE = 1000
"""Maximum instances per DescribeInstances page or per bulk call such as TerminateInstances."""

MAX_FILTER_VALUES = 200
"""Maximum number of values in a filter (EC2 user guide, "Filter resources")."""

FIRST_INDEX_TAG = f"{PREFIX}first"
"""Tag that holds the offset of a launch call's first instance in ``request.names``."""

FIXED_IP_TAG = f"{PREFIX}address"
"""Tag that holds an instance's ``floating_ip``, which only a running instance accepts."""

_TAGGED_TYPES = ("instance", "volume", "network-interface")
_HOP_LIMIT = 2  # containers need an extra hop to reach the metadata service

AUTOSCALER_METADATA = {"HttpTokens": "required", "HttpPutResponseHopLimit": 1, "HttpEndpoint": "enabled"}
"""Metadata options that keep a managed autoscaler's credentials from the containers on its node."""

_STATES = {
    "pending": InstanceState.PENDING,
    "running": InstanceState.RUNNING,
    "stopping": InstanceState.STOPPED,
    "stopped": InstanceState.STOPPED,
    "shutting-down": InstanceState.TERMINATED,
    "terminated": InstanceState.TERMINATED,
}


@dataclass(kw_only=True)
class Launch:
    """Launches the instances of a single request with idempotent calls.

    Attributes:
        keys: the nodes' configuration settings.
        base: the resolved ``image_id``, from which `image` may have been baked.
        assigns_addresses: whether the cloud can assign public IP addresses at launch.
        encrypts_by_default: whether to encrypt the disks if ``boot_disk_encrypted`` is unset.
        metadata: the metadata service's options; empty for the cloud's defaults.
        interfaces: the network interfaces by flavor, if they are not the default one.
        reservation_market: the market type that the nodes' reservation requires, if any.
        deadline: when to stop retrying throttled calls, according to ``cloud.clock``.
        calls: number of calls so far, excluding retries.
    """

    cloud: Cloud
    request: InstanceRequest
    keys: Mapping[str, Json]
    image: Image
    groups: Sequence[str]
    key: str
    assigns_addresses: bool
    base: str = ""
    encrypts_by_default: bool = False
    metadata: Mapping[str, Any] = field(default_factory=dict)
    interfaces: Mapping[str, Sequence[dict[str, Any]]] = field(default_factory=dict)
    reservation_market: str = ""
    deadline: float = 0
    calls: int = 0

    def run(self, indexes: Sequence[int], choice: Choice) -> list[Machine]:
        """Launch one instance per index in a single call; EC2 may launch fewer.

        An account can launch a burst of 1000 instances, then two per second. Retrying a throttled call
        unchanged is as fast as splitting it, and cannot create duplicates if a response was lost.
        """
        parameters = self.parameters(self.calls, indexes[0], len(indexes), choice)
        self.calls += 1
        remaining = self.deadline - self.cloud.clock.now()
        try:
            return self.cloud.retry(
                lambda: self._run_instances(parameters),
                lambda error: isinstance(error, ThrottledError),
                remaining,
            )
        except CloudProviderError as exc:
            terminated = errors.get_error_code(exc) == errors.TOKEN_INSTANCE_TERMINATED
            launched = self._find_by_token(parameters["ClientToken"], len(indexes)) if terminated else []
            if not launched:
                raise
            return launched

    def parameters(self, attempt: int, first: int, count: int, choice: Choice) -> dict[str, Any]:
        """Build the parameters for RunInstances.

        Args:
            attempt: sequence number of the call, which becomes part of its idempotency token.
            first: index of the call's first instance within the request.
            count: maximum number of instances to launch.
            choice: the flavor, a subnet ID or zone, and the market.
        """
        spec = self.request.spec
        profile = self.request.identity or str(self.keys.get("instance_profile") or "")
        target = {"CapacityReservationTarget": {"CapacityReservationId": self.keys.get("reservation")}}
        subnet = choice.zone if choice.zone.startswith("subnet-") else ""
        placement = {
            "AvailabilityZone": "" if subnet else choice.zone,
            "GroupName": self.keys.get("placement_group"),
        }
        options = {
            "ImageId": self.image.id,
            "InstanceType": choice.flavor,
            "KeyName": self.key,
            "UserData": spec.image_userdata,
            "IamInstanceProfile": specify_profile(profile) if profile else None,
            "BlockDeviceMappings": self._build_block_devices(),
            "Placement": drop_empty(placement),
            "InstanceMarketOptions": self._build_market_options(choice.market),
            "CapacityReservationSpecification": target if choice.market == RESERVED else None,
            "MetadataOptions": {**self.metadata},
        }
        return {
            **drop_empty(options),
            **self._build_network_params(subnet, choice.flavor),
            "MinCount": 1,
            "MaxCount": count,
            "ClientToken": f"{self.request.token}-{attempt}",
            "TagSpecifications": self._build_tag_specs(first, choice.market),
        }

    def _build_market_options(self, market: str) -> dict[str, Any]:
        if market != SPOT:
            return drop_empty({"MarketType": self.reservation_market})
        price = float(self.keys.get("price") or 0)
        spot = {
            "SpotInstanceType": "one-time",
            "InstanceInterruptionBehavior": "terminate",  # do not restart after an interruption
        } | ({"MaxPrice": f"{price:g}"} if price else {})
        return {"MarketType": "spot", "SpotOptions": spot}

    def _run_instances(self, parameters: dict[str, Any]) -> list[Machine]:
        """Call RunInstances, retrying until a new key pair, security group or role has propagated."""
        count, kind = parameters["MaxCount"], self.request.tags.kind or "node"

        def call() -> list[Machine]:
            launched = self.cloud.call(
                Action(
                    "create instances", f"launch {count} instance{'s' if count > 1 else ''} of kind '{kind}'"
                ),
                lambda ec2: ec2.run_instances(**parameters)["Instances"],
                InstanceError,
            )
            return to_machines(launched)

        def is_propagating(error: CloudProviderError) -> bool:
            if self.request.identity and errors.is_unknown_profile(error):
                return True
            return isinstance(error, (KeypairError, SecurityGroupError)) and errors.is_missing(error)

        return self.cloud.retry(call, is_propagating, CONSISTENCY_SECONDS)

    def _find_by_token(self, token: str, count: int) -> list[Machine]:
        """Find the instances that were launched with a client token.

        This is needed after a lost response: EC2 rejects the retried call if any instance from the original
        call has since terminated.
        """
        found: list[Any] = []

        def all_listed() -> bool:
            found[:] = describe_instances(self.cloud, {"client-token": [token]})
            return len(found) == count

        self.cloud.wait_until(all_listed, LISTING_LAG_SECONDS)
        return to_machines(found)

    def _build_network_params(self, subnet: str, flavor: str) -> dict[str, Any]:
        public, location = bool(self.keys.get("request_floating_ip")), drop_empty({"SubnetId": subnet})
        first, *others = self.interfaces.get(flavor, [{}])
        if (public or declines_public_ip(self.request.spec)) and self.assigns_addresses and not others:
            first = first | {"AssociatePublicIpAddress": public}
        if not first:
            return {"SecurityGroupIds": list(self.groups)} | location
        common = {"DeviceIndex": 0, "DeleteOnTermination": True, "Groups": list(self.groups)} | location
        return {"NetworkInterfaces": [common | interface for interface in (first, *others)]}

    def _build_block_devices(self) -> list[dict[str, Any]]:
        """Build block device mappings that delete every volume when the instance terminates.

        These mappings override the image's own settings.
        """
        keys = self.keys
        device = str(keys.get("boot_disk_device") or self.image.device)
        disk = {
            "VolumeSize": int(keys.get("boot_disk_size") or self.image.disk_size),
            "VolumeType": keys.get("boot_disk_type"),
            "Iops": int(keys.get("boot_disk_iops") or 0),
        }
        key = keys.get("boot_disk_kms_key")
        is_encrypted = keys.get("boot_disk_encrypted", self.encrypts_by_default or bool(key))
        encryption = drop_empty({"Encrypted": is_encrypted, "KmsKeyId": key})
        others = (*self.image.kept_devices, *(self.image.devices if encryption else ()))
        mappings = dict.fromkeys(others, encryption)
        if device and (options := drop_empty(disk) | encryption):
            mappings[device] = options
        return [
            {"DeviceName": name, "Ebs": disk | {"DeleteOnTermination": True}}
            for name, disk in mappings.items()
        ]

    def _build_tag_specs(self, first: int, market: str) -> list[dict[str, Any]]:
        tags = self.request.tags
        is_single = len(self.request.names) == 1
        batch_tags = replace(tags, batch=self.request.token, node=self.request.names[0] if is_single else "")
        ec2_tags = to_strings(batch_tags) | {
            "Name": f"{tags.name}-{tags.kind or 'node'}",
            FIRST_INDEX_TAG: str(first),
        }
        if address := get_fixed_ip(self.request.spec):
            ec2_tags[FIXED_IP_TAG] = address
        elif self.keys.get("request_floating_ip") and not self.assigns_addresses:
            ec2_tags[PUBLIC_IP_TAG] = "yes"
        ec2_tags[IMAGE] = image_tag(self.base, self.request.spec.image_id)
        kinds = (*_TAGGED_TYPES, "spot-instances-request") if market == SPOT else _TAGGED_TYPES
        return [build_tag_spec(kind, parse_custom_tags(self.keys) | ec2_tags) for kind in kinds]


def resolve_placement_group(keys: Mapping[str, Json], cluster_group: str) -> dict[str, Json]:
    """Resolve ``placement_group``, defaulting to the cluster's group if ``close_together`` is set."""
    group = keys.get("placement_group") or (cluster_group if keys.get("close_together") else None)
    return {**keys, "placement_group": group}


def declines_public_ip(spec: NodeSpec) -> bool:
    """Return whether a node opts out of a public IP, even if its subnet assigns one by default.

    Only the node's own ``request_floating_ip`` is checked. In a cloud section, ``no`` is the default and is
    stored in every record, so it does not indicate a deliberate choice.
    """
    return spec.extra.get("request_floating_ip") is False


def get_markets(keys: Mapping[str, Json]) -> tuple[str, ...]:
    return select_markets(keys, implies_spot=bool(keys.get("price")))


def is_spot(keys: Mapping[str, Json]) -> bool:
    """Return whether a node can only be a Spot Instance."""
    return get_markets(keys) == (SPOT,)


def specify_profile(profile: str) -> Any:
    return {"Arn" if profile.startswith("arn:") else "Name": profile}


def build_metadata_options(keys: Mapping[str, Json], cloud: Cloud) -> dict[str, Any]:
    """Return the metadata options of an ordinary node; empty for an EC2-compatible cloud's defaults."""
    tokens = keys.get("imdsv2") or ("required" if cloud.is_aws else "")
    options = {"HttpTokens": tokens, "HttpPutResponseHopLimit": _HOP_LIMIT, "HttpEndpoint": "enabled"}
    return options if tokens else {}


def dry_run(cloud: Cloud, action: Action, parameters: Mapping[str, Any]) -> None:
    """Raise the error that RunInstances would return for a lack of permissions, without launching."""
    with suppress_if(lambda error: errors.get_error_code(error) == "DryRunOperation"):
        cloud.call(action, lambda ec2: ec2.run_instances(**parameters, DryRun=True), InstanceError)


def build_cluster_filter(cluster: str | None) -> dict[str, list[str]]:
    """Build a tag filter for the cluster with this UUID, or for all clusters."""
    uuid = f"{PREFIX}uuid"
    return {"tag-key": [uuid]} if cluster is None else {f"tag:{uuid}": [cluster]}


def build_tag_spec(resource_type: str, tags: Mapping[str, str]) -> Any:
    """Build a ``TagSpecifications`` entry, which tags a resource at creation."""
    return {
        "ResourceType": resource_type,
        "Tags": [{"Key": name, "Value": value} for name, value in tags.items()],
    }


def describe_instances(cloud: Cloud, filters: Mapping[str, Sequence[str]]) -> list[Any]:
    path, page = "Reservations[].Instances[]", {"PageSize": PAGE_SIZE}
    action = "list instances"
    return cloud.paginate(action, "describe_instances", path, filters, PaginationConfig=page)


def to_machines(instances: Iterable[Mapping[str, Any]]) -> list[Machine]:
    """Convert EC2 instance descriptions and sort them in launch order."""
    return sorted(map(to_machine, instances), key=lambda machine: machine.launch_index)


def to_machine(instance: Mapping[str, Any]) -> Machine:
    """Convert an EC2 instance description to a :class:`Machine`.

    The state reason is dropped for pending and running instances, where it is just "pending".
    """
    tags = get_tags(instance)
    state = _STATES.get(instance["State"]["Name"], InstanceState.ERROR)
    reason = instance.get("StateReason", {}).get("Message") or instance.get("StateTransitionReason", "")
    first = tags.get(FIRST_INDEX_TAG, "")
    return Machine(
        id=instance["InstanceId"],
        state=state,
        tags=to_tags(tags),
        public_ip=instance.get("PublicIpAddress") or None,
        private_ip=instance.get("PrivateIpAddress") or None,
        launch_index=(int(first) if first.isdecimal() else 0) + instance.get("AmiLaunchIndex", 0),
        reason="" if state in {InstanceState.PENDING, InstanceState.RUNNING} else reason,
        zone=instance.get("Placement", {}).get("AvailabilityZone", ""),
        flavor=instance.get("InstanceType", ""),
        address_from="vpc" if PUBLIC_IP_TAG in tags else "",
        fixed_ip=tags.get(FIXED_IP_TAG, ""),
        primary_interface=_get_primary_interface(instance),
        pausable=instance.get("InstanceLifecycle") != "spot",
        image=tags.get(IMAGE, ""),
        started_at=instance["LaunchTime"].timestamp() if "LaunchTime" in instance else 0,
        stopped_at=_get_stop_time(instance),
        market=_get_market(instance),
    )


def _get_primary_interface(instance: Mapping[str, Any]) -> str:
    """Return the first interface of the first network card, or an empty string if there is no other."""

    def get_position(interface: Mapping[str, Any]) -> tuple[int, int]:
        attachment = interface.get("Attachment", {})
        return attachment.get("NetworkCardIndex", 0), attachment.get("DeviceIndex", 0)

    interfaces = instance.get("NetworkInterfaces", ())
    return min(interfaces, key=get_position)["NetworkInterfaceId"] if len(interfaces) > 1 else ""


def _get_stop_time(instance: Mapping[str, Any]) -> float:
    """Read the time from a reason such as ``User initiated (2026-03-02 09:15:40 GMT)``, or return 0."""
    time = str(instance.get("StateTransitionReason", "")).rpartition("(")[2]
    try:
        return datetime.strptime(time, "%Y-%m-%d %H:%M:%S GMT)").replace(tzinfo=UTC).timestamp()
    except ValueError:
        return 0


def _get_market(instance: Mapping[str, Any]) -> str:
    lifecycle = instance.get("InstanceLifecycle")
    if lifecycle == "spot":
        return SPOT
    # A launch response names only the requested reservation, not yet the one in use.
    target = instance.get("CapacityReservationSpecification", {}).get("CapacityReservationTarget", {})
    reserved = instance.get("CapacityReservationId") or target.get("CapacityReservationId")
    return RESERVED if reserved or lifecycle == "capacity-block" else ON_DEMAND


def get_tags(resource: Mapping[str, Any]) -> dict[str, str]:
    return {tag["Key"]: tag["Value"] for tag in resource.get("Tags", ())}
