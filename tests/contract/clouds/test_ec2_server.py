"""The test cloud's layer in front of moto does what EC2 does, as it is seen through boto3."""

from __future__ import annotations

import base64

import pytest
from botocore.exceptions import ClientError, ConnectionClosedError, EndpointConnectionError, HTTPClientError
from tests.clouds.ec2.faults import Bucket
from tests.clouds.ec2.server import DEBIAN
from tests.support.e2e.custom_playbook import wait_for

pytestmark = pytest.mark.full  # these test only the test cloud


ONE = {"ImageId": DEBIAN, "InstanceType": "t3.micro", "MinCount": 1, "MaxCount": 1}


@pytest.fixture
def client(ec2):
    made = ec2.client()
    made.import_key_pair(KeyName="mine", PublicKeyMaterial=KEY)
    yield made
    made.close()


KEY = b"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFr6VVrfT+bu5/lxvoKCGMwwZ4jer9JJ8MiOer/qCxw1 somebody"


def launch(client, **changes):
    answer = client.run_instances(**{**ONE, "KeyName": "mine", **changes})
    return [one["InstanceId"] for one in answer["Instances"]]


def listed(client, **arguments):
    pages = client.get_paginator("describe_instances").paginate(**arguments)
    return [one for page in pages for group in page["Reservations"] for one in group["Instances"]]


def states(client):
    return {one["InstanceId"]: one["State"]["Name"] for one in listed(client)}


def refusal(call, *args, **arguments):
    """Return code and message of the refusal of a call."""
    with pytest.raises(ClientError) as caught:
        call(*args, **arguments)
    return caught.value.response["Error"]["Code"], caught.value.response["Error"]["Message"]


def answers(client):
    try:
        return bool(client.describe_vpcs()["Vpcs"])
    except EndpointConnectionError:
        return False


# -- what moto lacks ---------------------------------------------------------------------------------


def test_repeated_client_token_creates_instances_once(client):
    assert launch(client, ClientToken="t", MaxCount=2) == launch(client, ClientToken="t", MaxCount=2)
    assert len(listed(client)) == 2


def test_reused_token_with_different_parameters_is_rejected(client):
    launch(client, ClientToken="t")
    code, message = refusal(launch, client, ClientToken="t", InstanceType="t3.small")
    assert code == "IdempotentParameterMismatch"
    assert message.startswith("Arguments on this idempotent request are inconsistent")


def test_launch_honors_min_and_max_count(client):
    assert len(launch(client, MinCount=2, MaxCount=5)) == 5
    assert refusal(launch, client, MinCount=3, MaxCount=2)[0] == "InvalidParameterValue"


def test_instance_is_in_a_default_subnet_and_has_a_public_address(client):
    (instance,) = (launch(client), listed(client))[1]
    assert instance["PrivateIpAddress"].startswith("172.31.")
    assert instance["PublicIpAddress"].startswith("127.20.0.")
    assert instance["Placement"]["AvailabilityZone"] == "us-east-1a"


def test_interface_that_declines_a_public_ip_gets_only_a_private_ip_in_the_default_subnet(client):
    interface = {"DeviceIndex": 0, "AssociatePublicIpAddress": False}
    launch(client, NetworkInterfaces=[interface])
    (instance,) = listed(client)
    assert instance["PrivateIpAddress"].startswith("172.31.")
    assert "PublicIpAddress" not in instance


def test_launch_is_capped_at_the_vcpu_limit_and_the_next_launch_is_rejected(ec2, client):
    ec2.set(vcpu_limit=8)
    assert len(launch(client, MaxCount=10)) == 4
    code, message = refusal(launch, client)
    assert code == "VcpuLimitExceeded"
    assert "your current vCPU limit of 8 allows" in message


def test_stopped_instance_needs_vcpu_quota_only_to_start_again(ec2, client):
    ec2.set(vcpu_limit=2)
    launch(client)
    ids = [instance["InstanceId"] for instance in listed(client)]
    client.stop_instances(InstanceIds=ids)
    launch(client)
    assert refusal(lambda: client.start_instances(InstanceIds=ids))[0] == "VcpuLimitExceeded"


def test_capacity_limit_applies_per_zone(ec2, client):
    ec2.set(capacity={"us-east-1a": 2})
    assert len(launch(client, MaxCount=3)) == 2
    code, message = refusal(launch, client)
    assert code == "InsufficientInstanceCapacity"
    assert message.endswith("in the Availability Zone you requested (us-east-1a).")
    assert len(launch(client, Placement={"AvailabilityZone": "us-east-1b"})) == 1


def test_user_data_size_is_limited(client):
    assert refusal(launch, client, UserData="x" * 16385) == (
        "InvalidParameterValue",
        "User data is limited to 16384 bytes",
    )
    launch(client, UserData="x" * 16384)


def test_placement_group_must_exist(client):
    where = {"Placement": {"GroupName": "near"}}
    assert refusal(launch, client, **where) == (
        "InvalidPlacementGroup.Unknown",
        "The Placement Group 'near' is unknown.",
    )
    assert (
        refusal(client.describe_placement_groups, GroupNames=["near"])[0] == "InvalidPlacementGroup.Unknown"
    )
    client.create_placement_group(GroupName="near", Strategy="cluster")
    launch(client, **where)
    (group,) = client.describe_placement_groups()["PlacementGroups"]
    assert (group["GroupName"], group["Strategy"], group["State"]) == ("near", "cluster", "available")


def test_cluster_placement_group_is_limited_to_one_zone(client):
    client.create_placement_group(GroupName="near", Strategy="cluster")
    launch(client, Placement={"GroupName": "near", "AvailabilityZone": "us-east-1b"})
    assert refusal(launch, client, Placement={"GroupName": "near"}) == (
        "InvalidPlacementGroup.InUse",
        "The placement group 'near' is in use in another availability zone: us-east-1b",
    )


def test_reusing_the_client_token_of_a_terminated_instance_is_rejected(client):
    first, second = launch(client, ClientToken="t", MaxCount=2)
    client.terminate_instances(InstanceIds=[first])
    assert refusal(launch, client, ClientToken="t", MaxCount=2)[0] == "IdempotentInstanceTerminated"
    launch(client)
    of_token = [{"Name": "client-token", "Values": ["t"]}]
    assert {one["InstanceId"] for one in listed(client, Filters=of_token)} == {first, second}


def test_stopped_instances_start_together_or_not_at_all(ec2, client):
    made = launch(client, MaxCount=2)
    client.stop_instances(InstanceIds=made)
    ec2.set(capacity={"us-east-1a": 1})
    assert refusal(client.start_instances, InstanceIds=made) == (
        "InsufficientInstanceCapacity",
        "Insufficient capacity.",
    )
    client.start_instances(InstanceIds=made[:1])


def test_unknown_instance_profile_returns_ec2_error(client):
    code, message = refusal(launch, client, IamInstanceProfile={"Name": "nobody"})
    assert code == "InvalidParameterValue"
    assert message == (
        "Value (nobody) for parameter iamInstanceProfile.name is invalid. Invalid IAM Instance Profile name"
    )


@pytest.mark.parametrize("verb", ["describe", "terminate", "stop", "start"])
def test_malformed_and_unknown_ids_return_different_errors(client, verb):
    call = getattr(client, f"{verb}_instances")
    assert refusal(call, InstanceIds=["nonsense"]) == (
        "InvalidInstanceID.Malformed",
        'Invalid id: "nonsense"',
    )
    assert refusal(call, InstanceIds=["i-0123456789abcdef0"])[0] == "InvalidInstanceID.NotFound"


def test_instance_listing_is_paginated(client):
    made = launch(client, MinCount=7, MaxCount=7) + launch(client)
    first = client.describe_instances(MaxResults=5)
    assert sum(len(group["Instances"]) for group in first["Reservations"]) == 5
    assert first["NextToken"]
    assert [one["InstanceId"] for one in listed(client, MaxResults=5)] == made
    assert refusal(client.describe_instances, MaxResults=4)[0] == "InvalidParameterValue"


def test_filter_accepts_at_most_200_values(client):
    ids = [f"i-{number:017x}" for number in range(201)]
    named = {"Name": "instance-id"}
    assert not listed(client, Filters=[{**named, "Values": ids[1:]}])
    code, message = refusal(client.describe_instances, Filters=[{**named, "Values": ids}])
    assert code == "FilterLimitExceeded"
    assert message == "The maximum number of filter values specified on a single call is 200"


def test_fingerprint_of_an_ed25519_key_is_base64(client):
    (key,) = client.describe_key_pairs()["KeyPairs"]
    assert len(base64.b64decode(key["KeyFingerprint"])) == 32


# -- time --------------------------------------------------------------------------------------------


def test_instance_is_pending_until_boot_time_elapses(ec2, client):
    ec2.set(boot_seconds=60)
    (made,) = launch(client)
    assert states(client) == {made: "pending"}
    ec2.skip(61)
    assert states(client) == {made: "running"}


def test_security_group_is_in_use_until_instance_terminates(ec2, client):
    ec2.set(shutdown_seconds=60)
    group = client.create_security_group(GroupName="g", Description="g")["GroupId"]
    (made,) = launch(client, SecurityGroupIds=[group])
    client.terminate_instances(InstanceIds=[made])
    assert states(client) == {made: "shutting-down"}
    (interface,) = client.describe_network_interfaces()["NetworkInterfaces"]
    assert interface["Attachment"]["InstanceId"] == made
    assert refusal(client.delete_security_group, GroupId=group) == (
        "DependencyViolation",
        f"resource {group} has a dependent object",
    )
    ec2.skip(61)
    client.delete_security_group(GroupId=group)
    assert not client.describe_network_interfaces()["NetworkInterfaces"]


def test_instance_stops_and_starts_again(ec2, client):
    ec2.set(shutdown_seconds=60, boot_seconds=60)
    (made,) = launch(client)
    ec2.skip(61)
    client.stop_instances(InstanceIds=[made])
    assert states(client) == {made: "stopping"}
    ec2.skip(61)
    assert states(client) == {made: "stopped"}
    client.start_instances(InstanceIds=[made])
    assert states(client) == {made: "pending"}
    ec2.skip(61)
    assert states(client) == {made: "running"}


def test_one_time_spot_instance_cannot_be_stopped(client):
    (made,) = launch(client, InstanceMarketOptions={"MarketType": "spot"})
    assert refusal(client.stop_instances, InstanceIds=[made])[0] == "UnsupportedOperation"


def test_new_instance_is_not_listed_immediately(ec2, client):
    ec2.set(consistency_seconds=60)
    (made,) = launch(client)
    assert listed(client) == []
    assert refusal(client.describe_instances, InstanceIds=[made])[0] == "InvalidInstanceID.NotFound"
    tag = {"Resources": [made], "Tags": [{"Key": "k", "Value": "v"}]}
    assert refusal(client.create_tags, **tag)[0] == "InvalidInstanceID.NotFound"
    ec2.skip(61)
    assert list(states(client)) == [made]


def test_console_output_is_absent_until_the_test_sets_it(ec2, client):
    (made,) = launch(client)
    assert "Output" not in client.get_console_output(InstanceId=made)
    ec2.console(made, "hello\n")
    assert client.get_console_output(InstanceId=made)["Output"] == "hello\n"


# -- faults ------------------------------------------------------------------------------------------


def test_injected_fault_occurs_the_requested_number_of_times(ec2, client):
    ec2.inject("RunInstances", "InternalError", message="An internal error has occurred", status=500, times=2)
    for _ in range(2):
        assert refusal(launch, client) == ("InternalError", "An internal error has occurred")
    assert len(launch(client)) == 1


def test_fault_injected_for_all_actions_persists_until_cleared(ec2, client):
    ec2.inject("*", "RequestExpired", message="Request has expired.", every=True)
    assert (
        refusal(launch, client) == refusal(client.describe_vpcs) == ("RequestExpired", "Request has expired.")
    )
    ec2.mend()
    assert client.describe_vpcs()["Vpcs"]


def test_request_takes_effect_when_response_is_dropped(ec2, client):
    ec2.inject("RunInstances", drop_reply=True)
    with pytest.raises((ConnectionClosedError, HTTPClientError)):
        launch(client, ClientToken="t")
    assert len(listed(client)) == 1
    launch(client, ClientToken="t")
    assert len(listed(client)) == 1


def test_injected_fault_omits_instances_or_tags_from_one_listing(ec2, client):
    tags = [{"ResourceType": "instance", "Tags": [{"Key": "k", "Value": "v"}]}]
    first, second = launch(client, MaxCount=2, TagSpecifications=tags)
    ec2.inject("DescribeInstances", omits=[first])
    ec2.inject("DescribeInstances", bare=True)
    assert [one["InstanceId"] for one in listed(client)] == [second]
    assert not any(one.get("Tags") for one in listed(client))
    assert [one["Tags"] for one in listed(client)] == [tags[0]["Tags"]] * 2


def test_server_recovers_after_outage(ec2, client):
    ec2.down(2)
    with pytest.raises(EndpointConnectionError):
        client.describe_vpcs()
    assert wait_for(lambda: answers(client))


@pytest.mark.parametrize("wrong", ["aws_access_key_id", "aws_secret_access_key"])
def test_invalid_credentials_are_rejected(ec2, wrong):
    client = ec2.client(**{wrong: "x" * 20})
    assert refusal(client.describe_vpcs) == (
        "AuthFailure",
        "AWS was not able to validate the provided access credentials",
    )
    client.close()


def test_requests_are_throttled_when_token_bucket_is_empty(ec2, client):
    ec2.set(token_bucket=[2, 0.01])
    client.describe_vpcs()
    client.describe_vpcs()
    assert refusal(client.describe_vpcs) == ("RequestLimitExceeded", "Request limit exceeded.")
    client.describe_subnets()  # each action has a bucket of its own


def test_launch_consumes_one_rate_limit_token_per_instance(ec2, client):
    ec2.set(token_bucket="aws", vcpu_limit=4)  # noqa: S106 - no password
    assert len(launch(client, MinCount=1, MaxCount=900)) == 2
    assert refusal(launch, client, MinCount=1, MaxCount=900)[0] == "RequestLimitExceeded"
    assert refusal(launch, client, MinCount=1, MaxCount=20)[0] == "VcpuLimitExceeded"


def test_token_bucket_refills_up_to_its_capacity():
    now = [0.0]
    bucket = Bucket(2, 1, now=lambda: now[0])
    assert [bucket.take() for _ in range(3)] == [True, True, False]
    now[0] = 1
    assert [bucket.take() for _ in range(2)] == [True, False]
    now[0] = 100
    assert [bucket.take() for _ in range(3)] == [True, True, False]


def test_calls_are_recorded_by_action(ec2, client):
    ec2.forget_calls()
    client.describe_vpcs()
    launch(client)
    assert ec2.calls() == ["DescribeVpcs", "RunInstances"]


def test_unknown_setting_is_an_error(ec2):
    with pytest.raises(ValueError, match="there is no setting 'nonsense'"):
        ec2.set(nonsense=1)


def test_sts_returns_the_account_id(ec2):
    sts = ec2.client("sts")
    assert sts.get_caller_identity()["Account"] == "123456789012"
    sts.close()
