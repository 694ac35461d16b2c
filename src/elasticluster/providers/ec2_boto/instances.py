"""Instances: what they are made with, how, and what EC2 says of them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from elasticluster.exceptions import (
    CloudProviderError,
    InstanceError,
    KeypairError,
    SecurityGroupError,
    ThrottledError,
)
from elasticluster.model import InstanceRequest, InstanceState, Json
from elasticluster.providers.common.batch import Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.keys import filled, own_tags
from elasticluster.providers.common.machines import Machine
from elasticluster.providers.common.tags import IMAGE, PREFIX, image_tag, to_strings, to_tags
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.catalog import Image
from elasticluster.providers.ec2_boto.client import LATE_SECONDS, LISTED_SECONDS, Cloud
from elasticluster.providers.ec2_boto.openstack import WANTS_ADDRESS

BATCH = 500
"""Most instances to ask for with one call: half of what an account's bucket for RunInstances holds, so that
two kinds of a large cluster do not wait for each other (EC2 developer guide, "Request throttling for the
Amazon EC2 API", resource rate limiting)."""

PAGE = 1000
"""Most instances that DescribeInstances lists at once, and that TerminateInstances and its siblings take."""

FILTER_VALUES = 200
"""Most values of one filter (EC2 user guide, "Filter resources")."""

FIRST = f"{PREFIX}first"
"""Tag with the place of a call's first instance among the names of the request."""

_TAGGED = ("instance", "volume", "network-interface")
_HOPS = 2  # on the way back from the metadata service: containers on the machine need one more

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
    """The instances of one request, made with calls that are safe to repeat; used once.

    Attributes:
        keys: what the configuration says of such nodes.
        base: id of the image that ``image_id`` stands for; a prepared one is made of it.
        assigns_addresses: whether the cloud gives public addresses to those that want one as it makes them.
        tokens: whether the metadata service is to want tokens (``HttpTokens``); empty: not said.
        deadline: by the cloud's clock: until then a call is repeated that is throttled.
        calls: how many there were.
    """

    cloud: Cloud
    request: InstanceRequest
    keys: Mapping[str, Json]
    image: Image
    groups: Sequence[str]
    key: str
    assigns_addresses: bool
    base: str = ""
    tokens: str = ""
    deadline: float = 0
    calls: int = 0

    def make(self, places: Sequence[int], choice: Choice) -> list[Machine]:
        """Ask for the instances of some places with one call; EC2 may make fewer.

        An account may make 1000 machines at once, then two a second. The same call, repeated, gets them as
        soon as smaller ones would, and makes none a second time if a reply was lost meanwhile.
        """
        parameters = self.parameters(self.calls, places[0], len(places), choice)
        self.calls += 1
        left = self.deadline - self.cloud.clock.now()
        try:
            return self.cloud.retry(
                lambda: self._call(parameters), lambda error: isinstance(error, ThrottledError), left
            )
        except CloudProviderError as exc:
            ended = errors.code_of(exc) == errors.TOKEN_ENDED
            made = self._made_by(parameters["ClientToken"], len(places)) if ended else []
            if not made:
                raise
            return made

    def parameters(self, attempt: int, first: int, count: int, choice: Choice) -> dict[str, Any]:
        """Return the parameters of a call of RunInstances.

        Args:
            attempt: which of the request's calls it is; those of one number are one, however often sent.
            first: place of its first instance among the names of the request.
            count: how many instances to make, at most.
            choice: their flavor, with the id of a subnet, or a zone.
        """
        spec = self.request.spec
        profile = str(self.keys.get("instance_profile") or "")
        subnet = choice.zone if choice.zone.startswith("subnet-") else ""
        place = {
            "AvailabilityZone": "" if subnet else choice.zone,
            "GroupName": self.keys.get("placement_group"),
        }
        price = float(self.keys.get("price") or 0)
        spot = {
            "SpotInstanceType": "one-time",
            "InstanceInterruptionBehavior": "terminate",  # it is not kept to come back
        } | ({"MaxPrice": f"{price:g}"} if price else {})
        metadata = {"HttpTokens": self.tokens, "HttpPutResponseHopLimit": _HOPS, "HttpEndpoint": "enabled"}
        given = {
            "ImageId": self.image.id,
            "InstanceType": choice.flavor,
            "KeyName": self.key,
            "UserData": spec.image_userdata,
            "IamInstanceProfile": {"Arn" if profile.startswith("arn:") else "Name": profile}
            if profile
            else None,
            "BlockDeviceMappings": self._disks(),
            "Placement": filled(place),
            "InstanceMarketOptions": {"MarketType": "spot", "SpotOptions": spot}
            if is_spot(self.keys)
            else None,
            "MetadataOptions": metadata if self.tokens else None,
        }
        return {
            **filled(given),
            **self._network(subnet),
            "MinCount": 1,
            "MaxCount": count,
            "ClientToken": f"{self.request.token}-{attempt}",
            "TagSpecifications": self._tags(first),
        }

    def _call(self, parameters: dict[str, Any]) -> list[Machine]:
        """Make the call, again while another part of the cloud does not know the new key or group."""
        count, kind = parameters["MaxCount"], self.request.tags.kind or "node"

        def call() -> list[Machine]:
            made = self.cloud.call(
                Action("make machines", f"make {count} machine{'s' if count > 1 else ''} of kind '{kind}'"),
                lambda ec2: ec2.run_instances(**parameters)["Instances"],
                InstanceError,
            )
            return to_machines(made)

        def is_late(error: CloudProviderError) -> bool:
            return isinstance(error, (KeypairError, SecurityGroupError)) and errors.is_missing(error)

        return self.cloud.retry(call, is_late, LATE_SECONDS)

    def _made_by(self, token: str, count: int) -> list[Machine]:
        """Return the instances of a call that is refused, after a lost reply, as one of them has ended."""
        found: list[Any] = []

        def all_listed() -> bool:
            found[:] = described(self.cloud, {"client-token": [token]})
            return len(found) == count

        self.cloud.wait_until(all_listed, LISTED_SECONDS)
        return to_machines(found)

    def _network(self, subnet: str) -> dict[str, Any]:
        if self.keys.get("request_floating_ip") and self.assigns_addresses:
            interface = {
                "DeviceIndex": 0,
                "AssociatePublicIpAddress": True,
                "DeleteOnTermination": True,
                "Groups": list(self.groups),
            }
            return {"NetworkInterfaces": [interface | ({"SubnetId": subnet} if subnet else {})]}
        return {"SecurityGroupIds": list(self.groups)} | ({"SubnetId": subnet} if subnet else {})

    def _disks(self) -> list[dict[str, Any]]:
        """Return the boot disk; whatever the image says, all disks go with their machine."""
        keys = self.keys
        device = str(keys.get("boot_disk_device") or self.image.device)
        disk = {
            "VolumeSize": int(keys.get("boot_disk_size") or self.image.disk_size),
            "VolumeType": keys.get("boot_disk_type"),
            "Iops": int(keys.get("boot_disk_iops") or 0),
            "Encrypted": keys.get("boot_disk_encrypted"),
            "KmsKeyId": keys.get("boot_disk_kms_key"),
        }
        given = filled(disk)
        mapped = {device: given} if device and given else {}
        mapped = {kept: {} for kept in self.image.kept_devices} | mapped
        return [
            {"DeviceName": name, "Ebs": disk | {"DeleteOnTermination": True}} for name, disk in mapped.items()
        ]

    def _tags(self, first: int) -> list[dict[str, Any]]:
        tags = self.request.tags
        alone = len(self.request.names) == 1
        named = replace(tags, batch=self.request.token, node=self.request.names[0] if alone else "")
        written = to_strings(named) | {"Name": f"{tags.name}-{tags.kind or 'node'}", FIRST: str(first)}
        if self.keys.get("request_floating_ip") and not self.assigns_addresses:
            written[WANTS_ADDRESS] = "yes"
        written[IMAGE] = image_tag(self.base, self.request.spec.image_id)
        kinds = (*_TAGGED, "spot-instances-request") if is_spot(self.keys) else _TAGGED
        return [tagged(kind, own_tags(self.keys) | written) for kind in kinds]


def placed(keys: Mapping[str, Json], own: str) -> dict[str, Json]:
    """Return the keys of a node with its placement group: the cluster's own one if they want it."""
    group = keys.get("placement_group") or (own if keys.get("close_together") else None)
    return {**keys, "placement_group": group}


def is_spot(keys: Mapping[str, Json]) -> bool:
    said = keys.get("spot")
    return bool(keys.get("price") if said is None else said)


def of_cluster(cluster: str | None) -> dict[str, list[str]]:
    """Return a filter for what carries our tags: of the cluster of that UUID, or of any."""
    uuid = f"{PREFIX}uuid"
    return {"tag-key": [uuid]} if cluster is None else {f"tag:{uuid}": [cluster]}


def tagged(kind: str, tags: Mapping[str, str]) -> Any:
    """Return what puts tags on a thing as it is made (``TagSpecifications``); `kind` is EC2's word for it."""
    return {"ResourceType": kind, "Tags": [{"Key": name, "Value": value} for name, value in tags.items()]}


def described(cloud: Cloud, filters: Mapping[str, Sequence[str]]) -> list[Any]:
    """Return what EC2 says of all instances that pass a filter, a page at a time."""
    where, page = "Reservations[].Instances[]", {"PageSize": PAGE}
    return cloud.listed("list machines", "describe_instances", where, filters, PaginationConfig=page)


def to_machines(found: Iterable[Mapping[str, Any]]) -> list[Machine]:
    """Return instances as EC2 describes them, in launch order."""
    return sorted(map(to_machine, found), key=lambda one: one.launch_index)


def to_machine(found: Mapping[str, Any]) -> Machine:
    """Return an instance as EC2 describes it.

    The reason is told only where it will not run by itself: of one on its way EC2 says "pending".
    """
    written = texts_of(found)
    state = _STATES.get(found["State"]["Name"], InstanceState.ERROR)
    reason = found.get("StateReason", {}).get("Message") or found.get("StateTransitionReason", "")
    first = written.get(FIRST, "")
    return Machine(
        id=found["InstanceId"],
        state=state,
        tags=to_tags(written),
        public_ip=found.get("PublicIpAddress") or None,
        private_ip=found.get("PrivateIpAddress") or None,
        launch_index=(int(first) if first.isdecimal() else 0) + found.get("AmiLaunchIndex", 0),
        reason="" if state in {InstanceState.PENDING, InstanceState.RUNNING} else reason,
        place=f"{found.get('Placement', {}).get('AvailabilityZone')} {found.get('InstanceType')}",
        address_from="vpc" if WANTS_ADDRESS in written else "",
        pausable=found.get("InstanceLifecycle") != "spot",
        image=written.get(IMAGE, ""),
    )


def texts_of(thing: Mapping[str, Any]) -> dict[str, str]:
    """Return the tags of anything on EC2 by their names."""
    return {tag["Key"]: tag["Value"] for tag in thing.get("Tags", ())}
