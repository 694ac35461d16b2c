"""RunInstances parameters and parsing of instance descriptions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from elasticluster.model import InstanceRequest, InstanceState, KeyPair, NodeSpec, Tags
from elasticluster.providers.common.batch import Choice
from elasticluster.providers.common.keys import merge_settings
from elasticluster.providers.ec2_boto.catalog import Image
from elasticluster.providers.ec2_boto.instances import Launch, build_metadata_options, get_markets, to_machine

BATCH_SIZE = "token"
ANY = Choice("t3.small", "")
ON_SPOT = ANY._replace(market="spot")
IMAGE = Image(id="ami-1", device="/dev/xvda", disk_size=8)


def launch(
    names: int = 3, cloud: Mapping[str, Any] | None = None, *, assigns: bool = True, **extra: Any
) -> Launch:
    spec = NodeSpec(kind="compute", image_id="ami-1", image_user="admin", flavor="t3.small", extra=extra)
    tags = Tags(uuid="u", name="slurm", template="t", owner="o", created="c", kind="compute", batch="token")
    key = KeyPair(name="mine", public_path="", private_path="")
    named = tuple(f"compute{number:03}" for number in range(1, names + 1))
    request = InstanceRequest(token=BATCH_SIZE, spec=spec, names=named, tags=tags, key=key)
    unused: Any = None
    return Launch(
        cloud=unused, request=request, keys=merge_settings(spec, cloud or {}), image=IMAGE, groups=("sg-1",),
        key="mine", assigns_addresses=assigns,
    )  # fmt: skip


def tags_in(parameters: Mapping[str, Any], kind: str) -> dict[str, str]:
    for one in parameters["TagSpecifications"]:
        if one["ResourceType"] == kind:
            return {tag["Key"]: tag["Value"] for tag in one["Tags"]}
    return {}


def test_launch_request_is_idempotent_and_allows_partial_success() -> None:
    asked = launch().parameters(attempt=2, first=1, count=2, choice=ANY)
    assert (asked["MinCount"], asked["MaxCount"]) == (1, 2)
    assert asked["ClientToken"] == "token-2"
    assert asked["SecurityGroupIds"] == ["sg-1"]
    assert not {"InstanceMarketOptions", "Placement", "IamInstanceProfile", "UserData"} & asked.keys()


def test_longest_client_token_fits_the_api_limit() -> None:
    uuid = "1a2b3c4d-5e6f-7081-92a3-b4c5d6e7f809"
    short = launch()
    longest = replace(short, request=replace(short.request, token=uuid))
    assert len(longest.parameters(attempt=10**9, first=1, count=1, choice=ANY)["ClientToken"]) <= 64


def test_all_launched_resources_are_tagged_and_named() -> None:
    asked = launch().parameters(0, 5, 3, ANY)
    for kind in ("instance", "volume", "network-interface"):
        tags = tags_in(asked, kind)
        assert tags["Name"] == "slurm-compute"
        assert (tags["elasticluster.uuid"], tags["elasticluster.batch"]) == ("u", "token")
        assert tags["elasticluster.first"] == "5"
        assert "elasticluster.node" not in tags


def test_single_instance_launch_is_tagged_with_the_node_name() -> None:
    assert tags_in(launch(names=1).parameters(0, 0, 1, ANY), "instance")["elasticluster.node"] == "compute001"


def test_spot_instances_terminate_on_interruption() -> None:
    asked = launch(price=0.08).parameters(0, 0, 1, ON_SPOT)
    assert asked["InstanceMarketOptions"] == {
        "MarketType": "spot",
        "SpotOptions": {
            "MaxPrice": "0.08",
            "SpotInstanceType": "one-time",
            "InstanceInterruptionBehavior": "terminate",
        },
    }
    assert tags_in(asked, "spot-instances-request")


@pytest.mark.parametrize(("price", "text"), [(1, "1"), (0.5, "0.5"), (10, "10"), (0.0625, "0.0625")])
def test_spot_price_is_formatted_as_a_plain_decimal(price: float, text: str) -> None:
    options = launch(price=price).parameters(0, 0, 1, ON_SPOT)["InstanceMarketOptions"]["SpotOptions"]
    assert options["MaxPrice"] == text


def test_spot_instances_need_no_maximum_price() -> None:
    spot = launch(spot=True)
    assert "MaxPrice" not in spot.parameters(0, 0, 1, ON_SPOT)["InstanceMarketOptions"]["SpotOptions"]
    assert get_markets(launch(cloud={"spot": True}, spot=False).keys) == ("on-demand",)


def test_imdsv2_is_required_only_when_configured() -> None:
    """Accounts may refuse machines without (EC2 user guide, "Configure the IMDS options")."""
    assert "MetadataOptions" not in launch().parameters(0, 0, 1, ANY)
    options = build_metadata_options({"imdsv2": "required"}, launch().cloud)
    asked = replace(launch(), metadata=options).parameters(0, 0, 1, ANY)["MetadataOptions"]
    assert asked == {"HttpTokens": "required", "HttpPutResponseHopLimit": 2, "HttpEndpoint": "enabled"}


def test_custom_tags_are_applied_to_all_launched_resources() -> None:
    asked = launch(cloud={"tags": ["CostCentre=4711", "Owner = ada"]}, price=1).parameters(0, 0, 1, ON_SPOT)
    for one in asked["TagSpecifications"]:
        tags = tags_in(asked, one["ResourceType"])
        assert (tags["CostCentre"], tags["Owner"], tags["elasticluster.uuid"]) == ("4711", "ada", "u")
    assert len(asked["TagSpecifications"]) == 4


def test_node_settings_take_precedence_over_cloud_settings() -> None:
    node = launch(cloud={"price": 1.0, "instance_profile": "slurm"}, price=0)
    assert get_markets(node.keys) == ("on-demand",)
    assert node.parameters(0, 0, 1, ANY)["IamInstanceProfile"] == {"Name": "slurm"}


def test_instance_profile_can_be_an_arn() -> None:
    arn = "arn:aws:iam::123456789012:instance-profile/slurm"
    assert launch(instance_profile=arn).parameters(0, 0, 1, ANY)["IamInstanceProfile"] == {"Arn": arn}


def test_boot_disk_is_deleted_on_termination() -> None:
    assert launch().parameters(0, 0, 1, ANY)["BlockDeviceMappings"] == [
        {"DeviceName": "/dev/xvda", "Ebs": {"VolumeSize": 8, "DeleteOnTermination": True}}
    ]
    given = launch(boot_disk_size=50, boot_disk_type="io2", boot_disk_iops=500, boot_disk_device="/dev/sda1")
    disk = {"VolumeSize": 50, "VolumeType": "io2", "Iops": 500, "DeleteOnTermination": True}
    assert given.parameters(0, 0, 1, ANY)["BlockDeviceMappings"] == [{"DeviceName": "/dev/sda1", "Ebs": disk}]


def test_boot_disk_is_encrypted_with_a_custom_kms_key() -> None:
    asked = launch(boot_disk_kms_key="alias/ours").parameters(0, 0, 1, ANY)
    (disk,) = asked["BlockDeviceMappings"]
    assert (disk["Ebs"]["Encrypted"], disk["Ebs"]["KmsKeyId"]) == (True, "alias/ours")


def test_every_volume_of_the_image_is_encrypted() -> None:
    image = replace(IMAGE, devices=("/dev/xvda", "/dev/sdf"))
    asked = replace(launch(), image=image, encrypts_by_default=True).parameters(0, 0, 1, ANY)
    encrypted = {disk["DeviceName"]: disk["Ebs"]["Encrypted"] for disk in asked["BlockDeviceMappings"]}
    assert encrypted == {"/dev/xvda": True, "/dev/sdf": True}


def test_extra_image_volumes_are_deleted_on_termination() -> None:
    kept = replace(launch(), image=replace(IMAGE, kept_devices=("/dev/xvda", "/dev/sdf")))
    root, data = kept.parameters(0, 0, 1, ANY)["BlockDeviceMappings"]
    assert root == {"DeviceName": "/dev/xvda", "Ebs": {"VolumeSize": 8, "DeleteOnTermination": True}}
    assert data == {"DeviceName": "/dev/sdf", "Ebs": {"DeleteOnTermination": True}}


def test_launch_uses_the_configured_subnet_zone_and_placement_group() -> None:
    near = launch(placement_group="near")
    asked = near.parameters(0, 0, 1, Choice("c7i.large", "subnet-1"))
    assert (asked["InstanceType"], asked["SubnetId"]) == ("c7i.large", "subnet-1")
    assert asked["Placement"] == {"GroupName": "near"}, "a subnet tells the zone"
    asked = near.parameters(0, 0, 1, Choice("t3.small", "us-east-1b"))
    assert asked["Placement"] == {"AvailabilityZone": "us-east-1b", "GroupName": "near"}
    assert "SubnetId" not in asked


def test_public_ip_is_requested_only_when_configured() -> None:
    (interface,) = launch(request_floating_ip=True).parameters(0, 0, 1, Choice("", "subnet-1"))[
        "NetworkInterfaces"
    ]
    assert interface == {
        "DeviceIndex": 0,
        "AssociatePublicIpAddress": True,
        "DeleteOnTermination": True,
        "Groups": ["sg-1"],
        "SubnetId": "subnet-1",
    }
    later = launch(assigns=False, request_floating_ip=True).parameters(0, 0, 1, ANY)
    assert "NetworkInterfaces" not in later
    assert tags_in(later, "instance")["elasticluster.public"] == "yes"


def build_instance(state: str, **more: Any) -> Any:
    tags = [{"Key": "elasticluster.uuid", "Value": "u"}, {"Key": "elasticluster.first", "Value": "500"}]
    return {"InstanceId": "i-1", "State": {"Name": state}, "Tags": tags, "AmiLaunchIndex": 3, **more}


@pytest.mark.parametrize(
    ("state", "ours"),
    [
        ("pending", InstanceState.PENDING),
        ("running", InstanceState.RUNNING),
        ("stopping", InstanceState.STOPPED),
        ("stopped", InstanceState.STOPPED),
        ("shutting-down", InstanceState.TERMINATED),
        ("terminated", InstanceState.TERMINATED),
        ("on fire", InstanceState.ERROR),
    ],
)
def test_ec2_states_map_to_instance_states(state: str, ours: InstanceState) -> None:
    assert to_machine(build_instance(state)).state is ours


def test_launch_index_includes_the_batch_offset() -> None:
    assert to_machine(build_instance("running")).launch_index == 503


def test_state_reason_is_reported_only_for_inactive_instances() -> None:
    why = {"Code": "Server.InternalError", "Message": "Server.InternalError: Internal error on launch"}
    assert to_machine(build_instance("terminated", StateReason=why)).reason == why["Message"]
    assert not to_machine(
        build_instance("pending", StateReason={"Code": "pending", "Message": "pending"})
    ).reason


@pytest.mark.parametrize(
    ("reason", "stopped_at"),
    [("User initiated (1970-01-02 00:00:00 GMT)", 86400), ("User initiated", 0), ("(1970-13-45 GMT)", 0)],
)
def test_start_and_stop_times_are_reported_if_ec2_gives_them(reason: str, stopped_at: float) -> None:
    launched = datetime.fromtimestamp(3600, UTC)
    machine = to_machine(build_instance("stopped", LaunchTime=launched, StateTransitionReason=reason))
    assert (machine.started_at, machine.stopped_at) == (3600, stopped_at)
