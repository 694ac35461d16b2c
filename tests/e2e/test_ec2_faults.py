"""Fault injection on EC2 through the CLI: error reporting and cleanup."""

import json
import re
import threading

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.ec2.listing import everything, nodes_of
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.fixtures import ec2_with_stand_in
from tests.clouds.template import quick
from tests.support.e2e.killing import PAUSE, RESUME, START, STOP, Keyboard
from tests.support.e2e.warm import ROOT, Warm

pytestmark = [pytest.mark.e2e, pytest.mark.full]

ZONES = ("us-east-1a", "us-east-1b")


@pytest.fixture(scope="module")
def cloud():
    with ec2_with_stand_in("ec-test-ec2-luck") as server:
        yield server


@pytest.fixture(scope="module")
def warm():
    with Warm("ec2_boto") as process:
        yield process


@pytest.fixture
def ec2(cloud):
    """Reset the EC2 server's instances, settings and faults."""
    cloud.reset()
    return cloud


@pytest.fixture
def keyboard(ec2, warm, new_user, monkeypatch):
    """Return a CLI user with a two-node EC2 template, and stop the cluster afterwards."""
    monkeypatch.setenv("PYTHONPATH", str(ROOT))  # where the setup provider is found
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    user = new_user("ec2-luck")
    user.configure(quick(ec2))
    cli = Keyboard(user, warm.run)
    yield cli
    ec2.mend()
    if user.uuids():
        cli.run("stop", "--yes", "--force", "slurm")


def configure(keyboard, ec2, cloud=None, **cluster):
    """Rewrite the configuration; `cloud` overrides keys of ``[cloud/ec2]``."""
    text = quick(ec2, **cluster)
    for key, value in (cloud or {}).items():
        text = re.sub(f"^{key}=.*$", f"{key}={value}", text, flags=re.MULTILINE)
    keyboard.user.configure(text)


def failed(result, code):
    """Assert a command's exit code and return its output."""
    assert result.returncode == code, f"{result.returncode}\n{result.stdout}\n{result.stderr}"
    assert "Traceback" not in result.stderr
    return result.stdout + result.stderr


def nodes(keyboard):
    listed = json.loads(keyboard.ok("list-nodes", "--json", "slurm"))["nodes"]
    return {node["name"]: node for node in listed}


def subnets(ec2):
    """Return the ids of the default subnets of two zones."""
    client = ec2.client()
    zones = [{"Name": "availability-zone", "Values": [*ZONES]}]
    listed = client.describe_subnets(Filters=zones)["Subnets"]
    found = {subnet["AvailabilityZone"]: subnet["SubnetId"] for subnet in listed}
    client.close()
    return [found[zone] for zone in ZONES]


def stop_and_assert_clean(keyboard, ec2):
    keyboard.ok(*STOP)
    assert everything(ec2) == {}


# -- preflight errors --


def test_invalid_credentials_are_reported(keyboard, ec2):
    configure(keyboard, ec2, {"ec2_secret_key": "wrong"})
    output = failed(keyboard.run(*START), 77)
    assert "AuthFailure: AWS was not able to validate the provided access credentials" in output
    assert_mentions(output, "ec2_access_key", "ec2_secret_key")
    assert everything(ec2) == {}


def test_expired_credentials_are_reported(keyboard, ec2):
    ec2.inject("*", "RequestExpired", message="Request has expired.", every=True)
    output = failed(keyboard.run(*START), 77)
    assert "RequestExpired: Request has expired." in output
    ec2.mend()
    assert everything(ec2) == {}


UNKNOWN = [
    ("image_id", "Ubuntu 24.40", "Ubuntu 24.04"),
    ("flavor", "t3.mirco", "t3.micro"),
    ("network_ids", "subnet-0123456789abcdef0", "subnet-"),
    ("security_group", "defualt", "default"),
    ("placement_group", "near", "aws ec2 create-placement-group"),
]


@pytest.mark.parametrize(("key", "value", "suggestion"), UNKNOWN, ids=[case[0] for case in UNKNOWN])
def test_unknown_resource_suggests_closest_match(keyboard, ec2, key, value, suggestion):
    configure(keyboard, ec2, **{key: value})
    output = failed(keyboard.run(*START), 69)
    assert value in output
    assert suggestion in output.replace(value, "")
    assert everything(ec2) == {}


# -- launch errors --


def test_start_command_reports_nodes_over_quota_and_creates_them_once_the_quota_is_raised(keyboard, ec2):
    configure(keyboard, ec2, compute_nodes="3")
    ec2.set(vcpu_limit=4)
    output = failed(keyboard.run(*START), 4)
    assert re.search(r"compute003.*VcpuLimitExceeded", output)
    assert (
        "VcpuLimitExceeded: You have requested more vCPU capacity than your current vCPU limit of 4" in output
    )
    assert len(everything(ec2)["instances"]) == 2
    ec2.set(vcpu_limit=None)
    keyboard.ok(*START)
    assert len(everything(ec2)["instances"]) == 4
    stop_and_assert_clean(keyboard, ec2)


def test_insufficient_zone_capacity_is_reported(keyboard, ec2):
    configure(keyboard, ec2, availability_zone=ZONES[0])
    ec2.set(capacity={ZONES[0]: 1})
    output = failed(keyboard.run(*START), 4)
    assert "InsufficientInstanceCapacity: We currently do not have sufficient t3.micro capacity" in output
    assert_mentions(output, "availability_zone", "flavor", "network_ids")
    stop_and_assert_clean(keyboard, ec2)


def test_launch_falls_back_to_another_zone_when_full(keyboard, ec2):
    configure(keyboard, ec2, network_ids=", ".join(subnets(ec2)), compute_nodes="3")
    ec2.set(capacity={ZONES[0]: 1})
    keyboard.ok(*START)
    client = ec2.client()
    found = client.describe_instances()["Reservations"]
    zones = [one["Placement"]["AvailabilityZone"] for group in found for one in group["Instances"]]
    client.close()
    assert sorted(zones) == [ZONES[0], ZONES[1], ZONES[1], ZONES[1]]
    stop_and_assert_clean(keyboard, ec2)


def test_lost_launch_response_creates_no_duplicates(keyboard, ec2):
    ec2.inject("RunInstances", drop_reply=True, times=2)
    keyboard.ok(*START)
    assert len(everything(ec2)["instances"]) == 2
    assert ec2.calls().count("RunInstances") == 4
    stop_and_assert_clean(keyboard, ec2)


def test_start_waits_for_instances_to_be_listed(keyboard, ec2):
    ec2.set(consistency_seconds=2)
    keyboard.ok(*START)
    assert len(everything(ec2)["instances"]) == 2
    stop_and_assert_clean(keyboard, ec2)


def test_instances_omitted_from_listing_are_not_recreated(keyboard, ec2):
    keyboard.ok(*START)
    there = nodes_of(ec2, keyboard.owner)
    ec2.inject("DescribeInstances", omits=there, times=2)
    keyboard.ok(*START)
    assert nodes_of(ec2, keyboard.owner) == there
    stop_and_assert_clean(keyboard, ec2)


# -- throttling and outages --


def test_start_succeeds_despite_throttling(keyboard, ec2):
    ec2.inject("*", "RequestLimitExceeded", message="Request limit exceeded.", status=503, times=4)
    result = keyboard.run(*START)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "RequestLimitExceeded" in result.stderr
    assert len(nodes(keyboard)) == 2
    stop_and_assert_clean(keyboard, ec2)


def test_start_survives_one_minute_of_throttling(keyboard, ec2):
    keyboard.ok("list")
    ec2.inject(
        "RunInstances", "RequestLimitExceeded", message="Request limit exceeded.", status=503, every=True
    )
    mending = threading.Timer(60, ec2.mend)
    mending.start()
    keyboard.ok(*START)
    mending.join()
    stop_and_assert_clean(keyboard, ec2)


PHASES = [
    (START, "DescribeInstanceTypes"),
    (START, "CreateSecurityGroup"),
    (START, "RunInstances"),
    (START, "DescribeInstances"),
    (PAUSE, "DescribeInstances"),
    (RESUME, "StartInstances"),
    (STOP, "DescribeInstances"),
    (STOP, "TerminateInstances"),
    (STOP, "DeleteKeyPair"),
]
BEFORE = {START: (), PAUSE: (START,), RESUME: (START, PAUSE), STOP: (START,)}


def name_of(parameter):
    return parameter if isinstance(parameter, str) else parameter[0]


def survive_outage(keyboard, ec2, words, action, seconds):
    for earlier in BEFORE[words]:
        keyboard.ok(*earlier)
    ec2.inject(action, then_down=seconds)
    result = keyboard.run(*words)
    assert result.returncode == 0, result.stdout + result.stderr
    assert ec2.url in result.stderr
    if words != STOP:
        assert len(nodes_of(ec2, keyboard.owner)) == 2
        keyboard.ok(*STOP)
    assert everything(ec2) == {}


@pytest.mark.parametrize(("words", "action"), PHASES, ids=name_of)
def test_commands_survive_30_second_outage_after_any_phase(keyboard, ec2, words, action):
    survive_outage(keyboard, ec2, words, action, 30)


# -- resources that are already deleted or still in use --


def test_stop_tolerates_already_deleted_resources(keyboard, ec2):
    keyboard.ok(*START)
    client = ec2.client()
    client.terminate_instances(InstanceIds=[*nodes_of(ec2, keyboard.owner)])
    for group in everything(ec2)["groups"]:
        client.delete_security_group(GroupName=group)
    for key in everything(ec2)["keys"]:
        client.delete_key_pair(KeyName=key)
    client.close()
    stop_and_assert_clean(keyboard, ec2)
    assert not keyboard.user.uuids()


def test_stop_waits_for_termination_to_delete_security_group(keyboard, ec2):
    keyboard.ok(*START)
    ec2.set(shutdown_seconds=3)
    ec2.forget_calls()
    keyboard.ok(*STOP)
    assert ec2.calls().count("DeleteSecurityGroup") > 1
    assert everything(ec2) == {}


# -- instances that fail to boot --


def test_instance_stuck_pending_is_reported(keyboard, ec2):
    configure(keyboard, ec2, start_timeout="3")
    ec2.set(boot_seconds=10**9)
    output = failed(keyboard.run(*START), 4)
    assert re.search(r"frontend001: boot\b.*\b3", output)
    assert re.search(r"compute001: boot\b.*\b3", output)
    ec2.set(boot_seconds=0)
    stop_and_assert_clean(keyboard, ec2)


def test_unreachable_instance_is_reported_with_console_output(keyboard, ec2):
    """The subnet is outside the address range that the stand-in serves."""
    client = ec2.client()
    vpc = client.describe_vpcs()["Vpcs"][0]
    beyond = vpc["CidrBlock"].replace(".0.0/16", ".192.0/20")
    where = {"VpcId": vpc["VpcId"], "AvailabilityZone": f"{ec2.region}a"}  # not every zone has the flavor
    subnet = client.create_subnet(CidrBlock=beyond, **where)["Subnet"]["SubnetId"]
    client.close()
    configure(keyboard, ec2, network_ids=subnet, start_timeout="8", compute_nodes="0")
    output = failed(keyboard.run(*START), 4)
    assert re.search(r"frontend001.*\b10\.\d+\.\d+\.\d+", output)
    assert "No route to host" in output
    assert "-----BEGIN SSH HOST KEY KEYS-----" in output  # the end of its console
    stop_and_assert_clean(keyboard, ec2)


def test_image_is_found_by_its_name(keyboard, ec2):
    configure(keyboard, ec2, image_id="debian-13-amd64-*")
    keyboard.ok(*START)
    client = ec2.client()
    found = client.describe_instances()["Reservations"]
    assert {one["ImageId"] for group in found for one in group["Instances"]} == {DEBIAN}
    client.close()
    stop_and_assert_clean(keyboard, ec2)
