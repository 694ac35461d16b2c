"""Preflight checks."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.ec2.server import Ec2Server
from tests.support.providers.ec2_clusters import Cluster

from elasticluster.engine.events import Event, Warned, ignore
from elasticluster.exceptions import (
    CloudProviderError,
    CredentialsError,
    FlavorError,
    ImageError,
    SecurityGroupError,
    SubnetError,
    VpcError,
)
from elasticluster.model import NodeSpec

pytestmark = pytest.mark.integration


New = Callable[..., Cluster]


def get_error(cluster: Cluster) -> CloudProviderError:
    with pytest.raises(CloudProviderError) as caught:
        cluster.check()
    return caught.value


def vpc_with_subnet(ec2: Ec2Server, name: str = "", cidr: str = "10.1.0.0/16") -> tuple[str, str]:
    """Create a VPC and a subnet, both called `name`, and return their IDs."""
    api = ec2.client()
    vpc = api.create_vpc(CidrBlock=cidr)["Vpc"]["VpcId"]
    subnet = api.create_subnet(
        VpcId=vpc, CidrBlock=cidr.replace(".0.0/16", ".1.0/28"), AvailabilityZone="us-east-1a"
    )["Subnet"]["SubnetId"]
    if name:
        api.create_tags(Resources=[vpc, subnet], Tags=[{"Key": "Name", "Value": name}])
    return vpc, subnet


def test_preflight_needs_two_calls_for_1000_instances(new: New, ec2: Ec2Server) -> None:
    new(count=1000).check()
    assert ec2.calls() == ["DescribeInstanceTypes", "DescribeImages"]


def test_preflight_makes_no_calls_for_zero_instances(new: New, ec2: Ec2Server) -> None:
    new(count=0).check()
    assert not ec2.calls()


def test_invalid_credentials_are_reported(new: New, ec2: Ec2Server) -> None:
    cluster = new(config={"ec2_access_key": "AKIANOBODY"})
    error = get_error(cluster)
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, "AuthFailure")
    assert_mentions(error.hint, "ec2_access_key", "ec2_secret_key", "EC2_ACCESS_KEY", "EC2_SECRET_KEY")


def test_missing_permission_is_reported(new: New, ec2: Ec2Server) -> None:
    ec2.inject(
        "DescribeKeyPairs",
        "UnauthorizedOperation",
        message="You are not authorized to do this. Encoded authorization failure message: abc",
        status=403,
    )
    error = get_error(new(named="theirs"))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, "UnauthorizedOperation")


@pytest.mark.parametrize("name", ["debian-13-amd64-*", "debian-1?-amd64-*", "136693071363/debian-13-amd64-*"])
def test_images_are_found_by_name(new: New, name: str) -> None:
    cluster = new(count=1).with_spec(image_id=name)
    cluster.ids()
    assert {one["ImageId"] for one in cluster.instances()} == {"ami-0debdebdebdeb0013"}


def test_image_from_different_owner_is_rejected(new: New) -> None:
    assert isinstance(get_error(new().with_spec(image_id="self/debian-13-amd64-*")), ImageError)


def test_image_and_flavor_architecture_mismatch_is_reported(new: New) -> None:
    error = get_error(new().with_spec(flavor="t4g.small", image_id="debian-13-amd64-*"))
    assert isinstance(error, FlavorError)
    assert_mentions(error.message, "'debian-13-amd64-*'", "x86_64", "'t4g.small'", "'compute'", "arm64")


def test_image_matching_flavor_architecture_is_selected(new: New) -> None:
    cluster = new(count=1).with_spec(flavor="t4g.small", image_id="136693071363/debian-13-*")
    cluster.check()
    assert cluster.provider._catalog.image(cluster.spec).architecture == "arm64"


def test_error_for_a_flavor_unavailable_in_the_zone_suggests_other_zones(new: New) -> None:
    error = get_error(new().with_spec(availability_zone="us-east-1e"))
    assert isinstance(error, FlavorError)
    assert_mentions(error.message, "'t3.small'", "us-east-1e")
    assert_mentions(error.hint, "us-east-1a", "us-east-1b")


def test_boot_disk_smaller_than_image_is_rejected(new: New) -> None:
    error = get_error(new().with_spec(boot_disk_size=1))
    assert isinstance(error, ImageError)
    assert_mentions(error.message, "1", "boot_disk_size")


def test_boot_disk_device_mismatch_is_reported(new: New) -> None:
    error = get_error(new().with_spec(boot_disk_size=50, boot_disk_device="/dev/sda1"))
    assert isinstance(error, ImageError)
    assert_mentions(error.message, "/dev/xvda", "/dev/sda1", "boot_disk_device")
    assert_mentions(error.hint, "boot_disk_device")


def test_subnet_is_found_by_name(new: New, ec2: Ec2Server) -> None:
    vpc, subnet = vpc_with_subnet(ec2, "research")
    cluster = new(count=1, config={"vpc": "research"}).with_spec(network_ids="research")
    cluster.check()
    cluster.ids()
    assert {(one["VpcId"], one["SubnetId"]) for one in cluster.instances()} == {(vpc, subnet)}


def test_unknown_vpc_suggests_closest_match(new: New, ec2: Ec2Server) -> None:
    vpc_with_subnet(ec2, "research")
    error = get_error(new(config={"vpc": "reserch"}).with_spec(network_ids="research"))
    assert isinstance(error, VpcError)
    assert_mentions(error.message, "vpc", "'reserch'")
    assert_mentions(error.hint, "'research'")


def test_subnets_in_different_vpcs_are_rejected(new: New, ec2: Ec2Server) -> None:
    (a, one), (b, two) = vpc_with_subnet(ec2), vpc_with_subnet(ec2, cidr="10.2.0.0/16")
    error = get_error(new().with_spec(network_ids=[one, two]))
    assert isinstance(error, VpcError)
    assert f"{one} in {a}" in error.message
    assert f"{two} in {b}" in error.message


def test_error_for_a_subnet_outside_the_vpc_suggests_valid_subnets(
    new: New, ec2: Ec2Server, subnets: dict[str, str]
) -> None:
    vpc, subnet = vpc_with_subnet(ec2)
    outside = subnets["us-east-1a"]
    error = get_error(new(config={"vpc": vpc}).with_spec(network_ids=[outside]))
    assert isinstance(error, SubnetError)
    assert_mentions(error.message, outside, vpc, "network_ids", "vpc")
    assert_mentions(error.hint, vpc, subnet)


def test_preflight_warns_if_instances_would_have_no_public_ip_for_ssh(new: New, ec2: Ec2Server) -> None:
    """The instances would be billed but unreachable over SSH."""
    _, subnet = vpc_with_subnet(ec2)
    events: list[Event] = []
    for cluster in (
        new().with_spec(network_ids=[subnet], request_floating_ip=wish) for wish in (False, True)
    ):
        cluster.provider.preflight(cluster.record, [cluster.request], events.append)
    (warning,) = events
    assert isinstance(warning, Warned)
    assert_mentions(warning.text, "ssh_from", "request_floating_ip")


def test_node_kind_without_a_subnet_is_rejected_if_a_vpc_is_configured(new: New, ec2: Ec2Server) -> None:
    vpc, subnet = vpc_with_subnet(ec2)
    error = get_error(new(config={"vpc": vpc}))
    assert_mentions(error.message, "vpc", "network_ids", "'compute'")
    assert_mentions(error.hint, vpc, subnet)


def test_node_kind_needs_a_subnet_if_another_kind_uses_a_custom_vpc(new: New, ec2: Ec2Server) -> None:
    vpc, subnet = vpc_with_subnet(ec2)
    cluster = new(count=1).with_spec(network_ids=[subnet])
    bare = replace(cluster.spec, kind="frontend", extra={})
    requests = [cluster.request, replace(cluster.request, spec=bare, names=("frontend001",))]
    with pytest.raises(SubnetError) as caught:
        cluster.provider.preflight(cluster.record, requests, ignore)
    assert_mentions(caught.value.message, vpc, "network_ids", "'frontend'")
    assert_mentions(caught.value.hint, vpc, subnet)


def test_node_kind_needs_no_subnet_if_other_kinds_use_the_default_vpc(
    new: New, subnets: dict[str, str]
) -> None:
    cluster = new(count=1).with_spec(network_ids=[subnets["us-east-1a"]])
    bare = replace(cluster.spec, kind="frontend", extra={})
    requests = [cluster.request, replace(cluster.request, spec=bare, names=("frontend001",))]
    cluster.provider.preflight(cluster.record, requests, ignore)


def test_error_for_a_missing_default_vpc_suggests_the_network_ids_setting(new: New, ec2: Ec2Server) -> None:
    ec2.inject("CreateSecurityGroup", "VPCIdNotSpecified", message="No default VPC for this user")
    with pytest.raises(VpcError) as caught:
        new().prepare()
    assert_mentions(caught.value.hint, "network_ids")


def test_subnet_in_different_zone_is_rejected(new: New, subnets: dict[str, str]) -> None:
    there = subnets["us-east-1b"]
    error = get_error(new().with_spec(network_ids=[there], availability_zone="us-east-1a"))
    assert isinstance(error, SubnetError)
    assert_mentions(error.message, there, "network_ids", "'us-east-1b'", "'us-east-1a'", "availability_zone")


def test_subnet_with_too_few_addresses_is_rejected(new: New, ec2: Ec2Server) -> None:
    _, subnet = vpc_with_subnet(ec2)  # of sixteen addresses AWS keeps five
    error = get_error(new(count=12).with_spec(network_ids=[subnet]))
    assert isinstance(error, SubnetError)
    assert_mentions(error.message, subnet, "'compute'", "12", "11", "network_ids")


def test_security_group_allowing_ssh_is_accepted(new: New, ec2: Ec2Server) -> None:
    api = ec2.client()
    group = api.create_security_group(GroupName="open", Description="theirs")["GroupId"]
    rule: Any = {"IpProtocol": "tcp", "FromPort": 0, "ToPort": 1023, "IpRanges": [{"CidrIp": "192.0.2.0/24"}]}
    api.authorize_security_group_ingress(GroupId=group, IpPermissions=[rule])
    new().with_spec(security_group="default,open").check()


def test_group_allowing_ssh_from_bastion_or_prefix_list_is_accepted(new: New, ec2: Ec2Server) -> None:
    api = ec2.client()
    bastion = api.create_security_group(GroupName="bastion", Description="theirs")["GroupId"]
    networks = api.create_managed_prefix_list(
        PrefixListName="offices", MaxEntries=1, AddressFamily="IPv4", Entries=[{"Cidr": "192.0.2.0/24"}]
    )["PrefixList"]["PrefixListId"]
    sources: dict[str, Any] = {
        "from-bastion": {"UserIdGroupPairs": [{"GroupId": bastion}]},
        "from-offices": {"PrefixListIds": [{"PrefixListId": networks}]},
    }
    for name, source in sources.items():
        group = api.create_security_group(GroupName=name, Description="theirs")["GroupId"]
        rule: Any = {"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, **source}
        api.authorize_security_group_ingress(GroupId=group, IpPermissions=[rule])
        new().with_spec(security_group=name).check()
    assert_mentions(
        get_error(new().with_spec(security_group="from-bastion,bastion")).message,
        "'from-bastion'",
        "'bastion'",
        "22",
    )


def test_cluster_placement_group_requires_a_single_zone(
    new: New, ec2: Ec2Server, subnets: dict[str, str]
) -> None:
    ec2.client().create_placement_group(GroupName="near", Strategy="cluster")

    def near(**keys: Any) -> Cluster:
        return new().with_spec(placement_group="near", flavor="c5.large", **keys)

    near(availability_zone="us-east-1a").check()
    near(network_ids=[subnets["us-east-1a"]]).check()
    error = get_error(near())
    assert isinstance(error, SubnetError)
    assert_mentions(error.message, "'near'")
    assert_mentions(error.hint, "availability_zone", "network_ids")
    assert_mentions(
        get_error(near(network_ids=[subnets["us-east-1b"], subnets["us-east-1a"]])).message,
        "'near'",
        "us-east-1a",
        "us-east-1b",
    )


def test_flavor_unsupported_by_placement_group_is_rejected(new: New, ec2: Ec2Server) -> None:
    ec2.client().create_placement_group(GroupName="near", Strategy="cluster")
    error = get_error(new().with_spec(placement_group="near", availability_zone="us-east-1a"))
    assert isinstance(error, FlavorError)
    assert_mentions(error.message, "'t3.small'", "'near'")
    assert_mentions(error.hint, "partition", "spread")


def test_unknown_or_full_placement_group_is_rejected(new: New, ec2: Ec2Server) -> None:
    ec2.client().create_placement_group(GroupName="near", Strategy="spread")
    new().with_spec(placement_group="near").check()
    assert_mentions(
        get_error(new(count=8).with_spec(placement_group="near", availability_zone="us-east-1a")).message,
        "'near'",
        "7",
        "8",
        "0",
    )
    error = get_error(new().with_spec(placement_group="naer"))
    assert_mentions(error.message, "'naer'", "placement_group")
    assert_mentions(error.hint, "'near'")


def as_aws(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> Cluster:
    """Make the provider treat the test server as AWS by overriding boto3's endpoint."""
    server = cluster.server
    monkeypatch.setenv("AWS_ENDPOINT_URL", server.url)
    cluster.config["ec2_url"] = ""
    cluster.provider = cluster.new_provider()
    return cluster


def test_unknown_instance_profile_suggests_closest_match(
    new: New, ec2: Ec2Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    ec2.client("iam").create_instance_profile(InstanceProfileName="slurm")
    as_aws(new().with_spec(instance_profile="slurm"), monkeypatch).check()
    error = get_error(as_aws(new().with_spec(instance_profile="slrum"), monkeypatch))
    assert_mentions(error.message, "'slrum'", "instance_profile")
    assert_mentions(error.hint, "'slurm'")


def test_requesting_a_floating_ip_on_aws_assigns_a_public_ip_without_an_elastic_ip(
    new: New, ec2: Ec2Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = new(count=1, config={"request_floating_ip": True})
    as_aws(cluster, monkeypatch).ids()
    (instance,) = cluster.provider.list_instances(cluster.uuid)
    assert instance.public_ip
    assert "AllocateAddress" not in ec2.calls()


@pytest.mark.parametrize(
    "action", ["DescribeInstanceTypes", "DescribeInstanceTypeOfferings", "DescribePlacementGroups"]
)
def test_launch_succeeds_if_an_ec2_compatible_cloud_lacks_an_optional_api_call(
    new: New, ec2: Ec2Server, action: str
) -> None:
    ec2.client().create_placement_group(GroupName="near", Strategy="spread")
    ec2.inject(action, "InvalidAction", message=f"The action {action} is not valid", every=True)
    cluster = new(count=1).with_spec(placement_group="near", availability_zone="us-east-1a")
    cluster.check()
    cluster.ids()


def test_no_flavor_size_is_reported_if_the_cloud_cannot_describe_instance_types(
    new: New, ec2: Ec2Server
) -> None:
    ec2.inject("DescribeInstanceTypes", "InvalidAction", message="no", every=True)
    assert not new().provider.node_vars("m1.small")


def test_flavor_gpus_are_reported(new: New) -> None:
    told = new().provider.node_vars("g4dn.12xlarge")
    assert told == {"cpus": 48, "threads_per_core": 2, "memory_mb": 196608 * 95 // 100, "gpus": 4}


def test_smallest_size_is_reported_for_a_list_of_flavors(new: New) -> None:
    """Slurm rejects a node with fewer resources than configured."""
    told = new().provider.node_vars("g4dn.12xlarge, t3.small")
    assert told == {"cpus": 2, "threads_per_core": 2, "memory_mb": 2048 * 95 // 100}


@pytest.mark.parametrize("flavor", ["t4g.small", "t2.medium", "t3.small, t2.medium"])
def test_threads_per_core_is_omitted_unless_all_flavors_use_smt(new: New, flavor: str) -> None:
    assert set(new().provider.node_vars(flavor)) == {"cpus", "memory_mb"}


def test_start_instance_reports_unknown_security_group(new: New) -> None:
    cluster = new()
    spec: NodeSpec = cluster.spec
    with pytest.raises(SecurityGroupError, match="wbe"):
        cluster.provider.start_instance(
            "theirs", str(cluster.public), "", "wbe", spec.flavor, spec.image_id, ""
        )
