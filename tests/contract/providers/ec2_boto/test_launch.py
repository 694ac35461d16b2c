"""Launching instances: placement, batching, Spot pricing and errors."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import replace

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.ec2.server import DEBIAN, Ec2Server
from tests.support.fakes import FakeClock
from tests.support.providers.ec2_clusters import Cluster, Downtime

from elasticluster.engine.events import ignore
from elasticluster.exceptions import (
    CapacityError,
    InstanceError,
    UnsupportedError,
)
from elasticluster.model import ImageRequest, InstanceState

pytestmark = pytest.mark.integration


New = Callable[..., Cluster]


def test_one_api_call_launches_all_nodes_of_the_same_kind_in_name_order(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=20)
    created = cluster.create()
    assert ec2.calls().count("RunInstances") == 1
    assert [one.launch_index for one in created.instances] == [*range(20)]
    listed = {one.id: one.launch_index for one in cluster.provider.list_instances(cluster.uuid)}
    assert listed == {one.id: one.launch_index for one in created.instances}


@pytest.mark.parametrize(
    ("count", "calls"),
    [
        (501, {"RunInstances": 2, "DescribeInstances": 1, "TerminateInstances": 1}),
        pytest.param(
            1001,
            {"RunInstances": 3, "DescribeInstances": 2, "TerminateInstances": 2},
            marks=pytest.mark.full,
        ),
    ],
)
def test_api_calls_are_made_per_batch_or_page_instead_of_per_instance(
    new: New, ec2: Ec2Server, count: int, calls: dict[str, int]
) -> None:
    cluster = new(count=count)
    cluster.check()
    cluster.prepare()
    ec2.forget_calls()
    ids = [one.id for one in cluster.provider.create_instances(cluster.request).instances]
    listed = cluster.provider.list_instances(cluster.uuid)
    assert sorted(one.launch_index for one in listed) == [*range(count)]
    assert not cluster.provider.stop_instances(ids)
    assert Counter(ec2.calls()) == calls


def test_instances_are_spread_across_subnets(new: New, subnets: dict[str, str]) -> None:
    three = [subnets[f"us-east-1{letter}"] for letter in "abc"]
    cluster = new(count=10).with_spec(network_ids=three)
    cluster.ids()
    assert Counter(one["SubnetId"] for one in cluster.instances()) == dict(zip(three, [4, 3, 3], strict=True))


def test_launch_falls_back_to_other_subnets_when_zone_is_full(
    new: New, ec2: Ec2Server, subnets: dict[str, str]
) -> None:
    ec2.set(capacity={"us-east-1a": 1})
    cluster = new(count=6).with_spec(network_ids=[subnets["us-east-1a"], subnets["us-east-1b"]])
    created = cluster.create()
    assert [one.launch_index for one in created.instances] == [*range(6)]
    assert Counter(one["Placement"]["AvailabilityZone"] for one in cluster.instances()) == {
        "us-east-1a": 1,
        "us-east-1b": 5,
    }


def test_reusing_a_client_token_for_a_different_launch_fails_and_creates_nothing(
    new: New, ec2: Ec2Server
) -> None:
    cluster = new(count=1)
    cluster.prepare()
    request = cluster.request
    assert cluster.provider.create_instances(request).instances
    other = replace(request, spec=replace(request.spec, flavor="t3.micro"))
    error = cluster.provider.create_instances(other).failures["compute001"]
    assert isinstance(error, InstanceError)
    assert "IdempotentParameterMismatch" in error.message
    assert len(cluster.instances()) == 1


def test_repeated_launch_request_does_not_replace_a_terminated_instance(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=3)
    cluster.prepare()
    request = cluster.request
    made = cluster.provider.create_instances(request).instances
    ec2.client().terminate_instances(InstanceIds=[made[1].id])
    again = cluster.provider.create_instances(request)  # the same calls with the same tokens
    assert not again.failures
    ended = {one.id: one.state is InstanceState.TERMINATED for one in again.instances}
    assert ended == {one.id: one is made[1] for one in made}
    assert len(cluster.instances()) == 3


def test_throttled_launch_is_retried(new: New, ec2: Ec2Server) -> None:
    """EC2 allows a burst of 1000 launches, then two per second."""
    cluster = new(clock=Downtime(ec2, 100))  # longer than any other call is repeated
    cluster.prepare()
    ec2.inject("RunInstances", "RequestLimitExceeded", status=503, every=True)
    assert not cluster.provider.create_instances(cluster.request).failures
    assert len(cluster.instances()) == 2


def test_throttled_resume_is_retried(new: New, ec2: Ec2Server) -> None:
    cluster = new(clock=Downtime(ec2, 200))
    ids = cluster.ids()
    assert not cluster.provider.pause_instances(ids)
    ec2.inject("StartInstances", "RequestLimitExceeded", status=503, every=True)
    assert not cluster.provider.resume_instances(ids)


def test_launch_fails_with_a_hint_if_placement_group_is_in_another_zone(
    new: New, ec2: Ec2Server, subnets: dict[str, str]
) -> None:
    ec2.client().create_placement_group(GroupName="near", Strategy="cluster")
    new(count=1).with_spec(placement_group="near", availability_zone="us-east-1a").ids()
    error = (
        new(count=1)
        .with_spec(placement_group="near", availability_zone="us-east-1b")
        .create()
        .failures["compute001"]
    )
    assert_mentions(error.message, "InvalidPlacementGroup.InUse", "us-east-1a")
    assert_mentions(error.hint, "zone")
    both = [subnets["us-east-1b"], subnets["us-east-1a"]]
    cluster = new(count=2).with_spec(placement_group="near", network_ids=both)
    assert not cluster.create().failures
    assert {one["SubnetId"] for one in cluster.instances()} == {both[1]}


def test_setting_a_price_launches_spot_instances(new: New) -> None:
    cluster = new().with_spec(price=0.08)
    cluster.ids()
    assert {one["InstanceLifecycle"] for one in cluster.instances()} == {"spot"}


def test_spot_launch_is_retried_until_timeout(new: New, ec2: Ec2Server) -> None:
    said = "Your Spot request price of 0.01 is lower than the minimum required Spot request fulfillment price"
    ec2.inject("RunInstances", "SpotMaxPriceTooLow", message=said, times=3)
    patient = new(count=1, clock=FakeClock()).with_spec(price=0.01, timeout=30)
    assert not patient.create().failures
    ec2.inject("RunInstances", "SpotMaxPriceTooLow", message=said, every=True)
    ec2.forget_calls()
    error = new(count=1, clock=FakeClock()).with_spec(price=0.01, timeout=30).create().failures["compute001"]
    assert ec2.calls().count("RunInstances") == 4
    assert isinstance(error, CapacityError)
    assert_mentions(error.message, said, "1", "'compute'", "SpotMaxPriceTooLow")
    assert_mentions(error.hint, "price", "timeout")


def test_spot_timeout_defaults_to_start_timeout(new: New, ec2: Ec2Server) -> None:
    ec2.inject("RunInstances", "InsufficientInstanceCapacity", status=500, every=True)
    clock = FakeClock()
    begun = clock.now()
    assert new(count=1, clock=clock).with_spec(price=0.01).create().failures
    assert clock.now() - begun == pytest.approx(600, abs=20)


def test_pause_rejects_spot_instances_and_stops_the_rest(new: New) -> None:
    spot, other = new(count=1).with_spec(price=0.08), new(count=1)
    (bid,), (kept,) = spot.ids(), other.ids()
    errors = other.new_provider().pause_instances([bid, kept])
    assert list(errors) == [bid]
    assert isinstance(errors[bid], UnsupportedError)
    assert_mentions(errors[bid].message, bid)
    assert [one["State"]["Name"] for one in other.instances()] == ["stopped"]


def test_pausing_spot_instances_needs_only_one_call(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=5).with_spec(price=0.08)
    ids = cluster.ids()
    ec2.forget_calls()
    assert set(cluster.new_provider().pause_instances(ids)) == {*ids}
    assert ec2.calls() == ["DescribeInstances"]


def test_resume_waits_for_stopping_instance(new: New, ec2: Ec2Server) -> None:
    ec2.set(shutdown_seconds=2)
    cluster = new(count=1)
    ids = cluster.ids()
    assert not cluster.provider.pause_instances(ids)
    ec2.inject(
        "StartInstances",
        "IncorrectInstanceState",
        message=f"The instance '{ids[0]}' is not in a state from which it can be started.",
        times=1,
    )
    assert not cluster.provider.resume_instances(ids)


def test_resume_is_not_retried_per_instance_after_a_capacity_error(new: New, ec2: Ec2Server) -> None:
    cluster, other = (
        new(count=count).with_spec(availability_zone=zone)
        for count, zone in ((16, "us-east-1a"), (3, "us-east-1b"))
    )
    full, free = cluster.ids(), other.ids()
    later = cluster.new_provider()
    assert not later.pause_instances([*full, *free])
    ec2.set(capacity={"us-east-1a": 2})
    ec2.forget_calls()
    errors = later.resume_instances([free[0], *full, *free[1:]])
    assert {type(error) for error in errors.values()} == {CapacityError}
    assert errors.keys() < {*full}
    assert len(errors) == 14
    assert ec2.calls().count("StartInstances") < 2 * 10  # the SDK makes each refused one twice


def test_instance_not_yet_listed_can_be_terminated(new: New, ec2: Ec2Server) -> None:
    ec2.set(consistency_seconds=3600)
    cluster = new(count=1)
    ids = cluster.ids()
    assert not cluster.provider.list_instances(cluster.uuid)
    ec2.inject(
        "TerminateInstances",
        "InvalidInstanceID.NotFound",
        message=f"The instance ID '{ids[0]}' does not exist",
        times=1,
    )
    assert not cluster.provider.stop_instances(ids)
    ec2.skip(4000)
    assert [one["State"]["Name"] for one in cluster.instances()] == ["terminated"]


def test_instance_is_terminated_even_if_ec2_briefly_reports_it_as_not_found(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1)
    (machine,) = cluster.ids()
    later = cluster.new_provider()
    assert later.list_instances(cluster.uuid)
    ec2.inject(
        "TerminateInstances",
        "InvalidInstanceID.NotFound",
        message=f"The instance ID '{machine}' does not exist",
    )
    assert not later.stop_instances([machine])
    assert [one["State"]["Name"] for one in cluster.instances()] == ["terminated"]


def test_boot_disk_is_deleted_even_if_image_would_keep_it(new: New, ec2: Ec2Server) -> None:
    (image,) = ec2.client().describe_images(ImageIds=[new().spec.image_id])["Images"]
    assert [one["Ebs"]["DeleteOnTermination"] for one in image["BlockDeviceMappings"]] == [False]
    cluster = new(count=1)
    assert cluster.provider._catalog.image(cluster.spec).kept_devices == (image["RootDeviceName"],)
    ids = cluster.ids()
    assert len(ec2.client().describe_volumes()["Volumes"]) == 1
    assert not cluster.provider.stop_instances(ids)
    assert not ec2.client().describe_volumes()["Volumes"]


def test_baked_image_boots_and_is_deleted_with_its_snapshots(new: New, ec2: Ec2Server) -> None:
    cluster, api = new(count=1, config={"tags": "CostCentre=4711"}), ec2.client()
    cluster.prepare()
    (machine,) = cluster.provider.create_instances(cluster.request).instances
    wanted = ImageRequest(instance_id=machine.id, key="key", tags=machine.tags)
    assert not cluster.provider.capture_instances([wanted])
    (image,) = cluster.provider.list_images()
    ours = [{"Name": "tag:CostCentre", "Values": ["4711"]}]
    assert len(api.describe_snapshots(Filters=ours)["Snapshots"]) == 1  # type: ignore[arg-type]

    again = replace(cluster.request, image=image.id)
    assert not cluster.provider.create_instances(again).failures
    assert [one["ImageId"] for one in cluster.instances()] == [DEBIAN, image.id]
    assert not cluster.provider.stop_instances([one["InstanceId"] for one in cluster.instances()])
    assert not cluster.provider.remove_images([image.id])
    assert not cluster.provider.list_images()
    assert not api.describe_snapshots(Filters=ours)["Snapshots"]  # type: ignore[arg-type]


def test_instances_share_one_zone_until_it_is_full(
    new: New, ec2: Ec2Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    """EC2 would choose a zone for each call (API reference, Placement)."""
    monkeypatch.setenv("AWS_ENDPOINT_URL", ec2.url)
    ec2.set(capacity={"us-east-1a": 3, "us-east-1b": 2})
    cluster = new(count=3, config={"ec2_url": ""}).with_spec(flavor="t3.small, t3.medium")
    cluster.ids()
    assert {one["Placement"]["AvailabilityZone"] for one in cluster.instances()} == {"us-east-1a"}
    assert {one["InstanceType"] for one in cluster.instances()} == {"t3.small"}
    later = cluster.new_provider()
    later.list_instances(cluster.uuid)
    later.prepare(cluster.record, cluster.key)
    assert not later.create_instances(cluster.request).failures
    zones = Counter(one["Placement"]["AvailabilityZone"] for one in cluster.instances())
    assert zones == {"us-east-1a": 3, "us-east-1b": 2, "us-east-1c": 1}


def test_launch_waits_for_capacity_only_if_timeout_is_set(new: New, ec2: Ec2Server) -> None:
    ec2.inject("RunInstances", "UnfulfillableCapacity", times=2)
    assert not new(count=1, clock=FakeClock()).with_spec(timeout=30).create().failures
    ec2.inject("RunInstances", "InsufficientInstanceCapacity", status=500)
    assert new(count=1, clock=FakeClock()).create().failures, "and not where none is"


def test_added_instances_keep_original_image_when_newer_one_exists(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1).with_spec(image_id="debian-13-amd64-*")
    (machine,) = cluster.ids()
    ec2.client().create_image(InstanceId=machine, Name="debian-13-amd64-new")
    assert cluster.new_provider()._catalog.image(cluster.spec).id != DEBIAN
    later = cluster.new_provider()
    later.list_instances(cluster.uuid)
    assert not later.create_instances(cluster.request).failures
    assert {one["ImageId"] for one in cluster.instances()} == {DEBIAN}


def test_added_instances_use_newer_image_if_original_is_deleted(
    new: New, ec2: Ec2Server, caplog: pytest.LogCaptureFixture
) -> None:
    api = ec2.client()
    (machine,) = new(count=1).ids()
    older = api.create_image(InstanceId=machine, Name="ours")["ImageId"]
    cluster = new(count=1).with_spec(image_id="self/ours")
    cluster.ids()
    api.deregister_image(ImageId=older)
    newer = api.create_image(InstanceId=machine, Name="ours")["ImageId"]
    later = cluster.new_provider()
    later.list_instances(cluster.uuid)
    later.preflight(cluster.record, [cluster.request], ignore)
    assert not later.create_instances(cluster.request).failures
    assert [one["ImageId"] for one in cluster.instances()] == [older, newer]
    (told,) = caplog.messages
    assert_mentions(told, older)


def test_another_process_can_terminate_an_instance_that_is_not_yet_listed(new: New, ec2: Ec2Server) -> None:
    ec2.set(consistency_seconds=3)
    cluster = new(count=1, begun=True)
    (machine,) = cluster.ids()
    later = cluster.new_provider()
    (node,) = cluster.record.nodes
    later.adopt(replace(cluster.record, nodes=(replace(node, instance_id=machine),)))
    assert not later.stop_instances([machine])
    ec2.skip(10)
    assert [one["State"]["Name"] for one in cluster.instances()] == ["terminated"]


def test_termination_reason_is_reported(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1)
    ids = cluster.ids()
    ec2.client().terminate_instances(InstanceIds=ids)
    (found,) = cluster.provider.list_instances(cluster.uuid)
    assert found.state is InstanceState.TERMINATED
    assert found.reason


def test_instance_with_empty_uuid_tag_is_ignored(new: New, ec2: Ec2Server) -> None:
    ec2.client().run_instances(
        ImageId=new().spec.image_id,
        InstanceType="t3.micro",
        MinCount=1,
        MaxCount=1,
        TagSpecifications=[
            {"ResourceType": "instance", "Tags": [{"Key": "elasticluster.uuid", "Value": ""}]}
        ],
    )
    assert not new().provider.list_instances()


def test_added_instances_with_different_architecture_use_matching_image(new: New, ec2: Ec2Server) -> None:
    name = "136693071363/debian-13-*"
    cluster = new(count=1).with_spec(image_id=name)
    cluster.ids()
    cluster.with_spec(flavor="t4g.small")
    for _ in range(2):
        later = cluster.new_provider()
        later.list_instances(cluster.uuid)
        later.preflight(cluster.record, [cluster.request], ignore)
        assert not later.create_instances(cluster.request).failures
    first, *others = (one["ImageId"] for one in cluster.instances())
    assert first not in others
    assert len({*others}) == 1
