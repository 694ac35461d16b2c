"""Lifecycle of security groups, key pairs and addresses."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.ec2.server import Ec2Server
from tests.support.fakes import FakeClock
from tests.support.providers.ec2_clusters import Cluster, public_key

from elasticluster.exceptions import FlavorError, KeypairError, QuotaError, SecurityGroupError
from elasticluster.model import InstanceState
from elasticluster.providers.common import access
from elasticluster.providers.common.firewall import get_allowed_networks

pytestmark = pytest.mark.integration


New = Callable[..., Cluster]


def groups(ec2: Ec2Server, cluster: Cluster) -> list[Any]:
    filters: Any = [{"Name": "tag:elasticluster.uuid", "Values": [cluster.uuid]}]
    return list(ec2.client().describe_security_groups(Filters=filters)["SecurityGroups"])


def key_names(ec2: Ec2Server) -> set[str]:
    return {one["KeyName"] for one in ec2.client().describe_key_pairs()["KeyPairs"]}


def addresses(ec2: Ec2Server) -> list[Any]:
    return list(ec2.client().describe_addresses()["Addresses"])


def test_preparing_a_cluster_again_adds_only_the_missing_security_group_rules(
    new: New, ec2: Ec2Server
) -> None:
    cluster = new()
    cluster.prepare()
    (before,) = groups(ec2, cluster)
    ec2.client().revoke_security_group_ingress(
        GroupId=before["GroupId"], IpPermissions=[before["IpPermissions"][0]]
    )
    cluster.begun = True
    ec2.forget_calls()
    for _ in range(2):
        cluster.new_provider().prepare(cluster.record, cluster.key)
    (after,) = groups(ec2, cluster)
    assert len(after["IpPermissions"]) == 2
    assert ec2.calls().count("AuthorizeSecurityGroupIngress") == 1
    assert not {"CreateSecurityGroup", "ImportKeyPair"} & {*ec2.calls()}


def test_new_security_group_is_found_even_if_the_create_response_is_lost(new: New, ec2: Ec2Server) -> None:
    for action in ("CreateSecurityGroup", "AuthorizeSecurityGroupIngress", "ImportKeyPair"):
        ec2.inject(action, drop_reply=True)
    cluster = new()
    cluster.prepare()
    (group,) = groups(ec2, cluster)
    assert len(group["IpPermissions"]) == 2


def test_cluster_security_group_is_created_in_the_subnet_vpc(new: New, ec2: Ec2Server) -> None:
    api = ec2.client()
    vpc = api.create_vpc(CidrBlock="10.1.0.0/16")["Vpc"]["VpcId"]
    subnet = api.create_subnet(VpcId=vpc, CidrBlock="10.1.1.0/24")["Subnet"]["SubnetId"]
    cluster = new().with_spec(network_ids=[subnet])
    cluster.ids()
    assert {one["VpcId"] for one in (*groups(ec2, cluster), *cluster.instances())} == {vpc}


def test_close_together_setting_creates_a_dedicated_placement_group(
    new: New, ec2: Ec2Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AWS_ENDPOINT_URL", ec2.url)
    ec2.set(shutdown_seconds=30)
    cluster = new(config={"ec2_url": ""}, clock=FakeClock()).with_spec(close_together=True, flavor="c5.large")
    cluster.check()
    ids = cluster.ids()
    cluster.prepare()
    (group,) = ec2.client().describe_placement_groups()["PlacementGroups"]
    assert group["Strategy"] == "cluster"
    found = cluster.provider.list_resources(cluster.uuid)
    assert [one.id for one in found if one.type == "placement group"] == [group["GroupName"]]
    assert {one.tags.name for one in found} == {"contract"}
    assert not cluster.provider.stop_instances(ids)
    ec2.inject("DeletePlacementGroup", "InvalidPlacementGroup.InUse", times=3)
    ec2.skip(30)
    cluster.provider.release(cluster.uuid)
    assert not ec2.client().describe_placement_groups()["PlacementGroups"]
    refused = refusal_of(new(config={"ec2_url": ""}).with_spec(close_together=True))
    assert_mentions(refused, "'t3.small'")


def refusal_of(cluster: Cluster) -> str:
    with pytest.raises(FlavorError) as caught:
        cluster.check()
    return caught.value.message


def test_cleanup_error_names_the_instance_still_using_the_security_group(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1, clock=FakeClock())
    cluster.prepare()
    (group,) = groups(ec2, cluster)
    machine = ec2.client().run_instances(
        ImageId=cluster.spec.image_id,
        InstanceType="t3.micro",
        MinCount=1,
        MaxCount=1,
        SecurityGroupIds=[group["GroupId"]],
    )["Instances"][0]["InstanceId"]
    with pytest.raises(SecurityGroupError) as caught:
        cluster.provider.release(cluster.uuid)
    assert_mentions(caught.value.message, group["GroupId"], machine)
    assert caught.value.hint


def test_cleanup_error_names_an_instance_that_ec2_wrongly_reported_missing(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1, clock=FakeClock())
    (machine,) = cluster.ids()
    (node,) = cluster.record.nodes
    later = cluster.new_provider()
    later.adopt(replace(cluster.record, nodes=(replace(node, instance_id=machine, batch="token"),)))
    ec2.inject("DescribeInstances", omits=[machine], every=True)
    unknown = f"The instance ID '{machine}' does not exist"
    ec2.inject("TerminateInstances", "InvalidInstanceID.NotFound", unknown, every=True)
    assert not later.stop_instances([machine])
    ec2.mend()
    with pytest.raises(SecurityGroupError, match=machine):
        later.release(cluster.uuid)


def test_cleanup_fails_with_a_hint_if_instances_take_too_long_to_terminate(new: New, ec2: Ec2Server) -> None:
    ec2.set(shutdown_seconds=3600)
    cluster = new(count=1, clock=FakeClock())
    (machine,) = cluster.ids()
    assert not cluster.provider.stop_instances([machine])
    (group,) = groups(ec2, cluster)
    ec2.forget_calls()
    with pytest.raises(SecurityGroupError) as caught:
        cluster.provider.release(cluster.uuid)
    assert "DescribeInstances" not in ec2.calls(), "it is known, and costs a call for every 200 machines"
    assert_mentions(caught.value.message, group["GroupId"], "DependencyViolation")
    assert caught.value.hint


def test_long_instance_list_is_truncated_in_security_group_error(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=201, clock=FakeClock())
    ids = sorted(cluster.ids())
    with pytest.raises(SecurityGroupError) as caught:
        cluster.provider.release(cluster.uuid)
    assert_mentions(caught.value.message, ids[0], ids[1], ids[2], "198")


def test_cleanup_error_names_the_group_that_references_the_security_group(new: New, ec2: Ec2Server) -> None:
    cluster = new(clock=FakeClock())
    cluster.prepare()
    (group,) = groups(ec2, cluster)
    other = ec2.client().create_security_group(GroupName="theirs", Description="theirs")["GroupId"]
    rule: Any = {"IpProtocol": "-1", "UserIdGroupPairs": [{"GroupId": group["GroupId"]}]}
    ec2.client().authorize_security_group_ingress(GroupId=other, IpPermissions=[rule])
    ec2.inject("DeleteSecurityGroup", "DependencyViolation", every=True)
    with pytest.raises(SecurityGroupError) as caught:
        cluster.provider.release(cluster.uuid)
    assert_mentions(caught.value.message, group["GroupId"], other)


def test_group_deletion_is_retried_after_dependency_violation(new: New, ec2: Ec2Server) -> None:
    cluster = new(clock=FakeClock())
    cluster.prepare()
    ec2.inject("DeleteSecurityGroup", "DependencyViolation", times=8)  # more than the first half minute
    cluster.provider.release(cluster.uuid)
    assert "DescribeNetworkInterfaces" in ec2.calls()
    assert not groups(ec2, cluster)


def test_duplicate_ingress_rule_does_not_block_other_rules(new: New, ec2: Ec2Server) -> None:
    cluster = new(config={"ssh_from": ["192.0.2.0/24", "198.51.100.0/24"]})
    ec2.inject("AuthorizeSecurityGroupIngress", "InvalidPermission.Duplicate", times=2)
    cluster.prepare()  # the call for all, and the one for the first network, are refused
    (group,) = cluster.provider._shared.groups(cluster.uuid)
    assert get_allowed_networks(group.rules) == ("198.51.100.0/24",)


def test_cluster_without_public_ips_allows_ssh_from_the_local_hosts_vpn_address(
    new: New, ec2: Ec2Server, subnets: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    vpn = ip_address("10.8.0.2")  # replaces the host's routing table
    monkeypatch.setattr(access, "_own_address", lambda target: target if target.is_loopback else vpn)
    for subnet in subnets.values():
        ec2.client().modify_subnet_attribute(SubnetId=subnet, MapPublicIpOnLaunch={"Value": False})
    ec2.set(boot_seconds=30)
    cluster = new()
    cluster.ids()
    cluster.provider.list_instances(cluster.uuid)
    ec2.skip(30)
    frontend = replace(cluster.request, tags=replace(cluster.request.tags, kind="frontend"))
    assert not cluster.provider.create_instances(frontend).failures
    cluster.provider.list_instances(cluster.uuid)
    assert ec2.calls().count("AuthorizeSecurityGroupIngress") == 1, (
        "the frontend may yet get a public address"
    )
    ec2.skip(30)
    for _ in range(2):
        cluster.provider.list_instances(cluster.uuid)
    (group,) = cluster.provider._shared.groups(cluster.uuid)
    assert {*get_allowed_networks(group.rules)} == {"127.0.0.1/32", f"{vpn}/32"}
    assert ec2.calls().count("AuthorizeSecurityGroupIngress") == 2, "one for the way to the cloud"


def test_unused_shared_resources_are_deleted_if_start_instance_fails(new: New, ec2: Ec2Server) -> None:
    cluster = new()
    provider, spec = cluster.provider, cluster.spec

    def start() -> str:
        return provider.start_instance(
            "theirs", str(cluster.public), "", "", spec.flavor, spec.image_id, "", cluster_name="alone"
        )

    ec2.inject("RunInstances", "VcpuLimitExceeded", message="No more.")
    with pytest.raises(QuotaError):
        start()
    assert not provider.list_resources()
    assert key_names(ec2) == {"theirs"}, "a key under a name that the user gave stays"
    running = start()
    ec2.inject("RunInstances", "VcpuLimitExceeded", message="No more.")
    with pytest.raises(QuotaError):
        start()
    assert [one.type for one in provider.list_resources()] == ["security group"], "one instance still has it"
    provider.stop_instance(running)
    assert not provider.list_resources()


def test_existing_security_groups_are_found_by_id_or_name_and_never_deleted(new: New, ec2: Ec2Server) -> None:
    api = ec2.client()
    made = {name: api.create_security_group(GroupName=name, Description="theirs")["GroupId"] for name in "ab"}
    cluster = new(count=1).with_spec(security_group=f"a,{made['b']}")
    ids = cluster.ids()
    (instance,) = cluster.instances()
    assert {one["GroupId"] for one in instance["SecurityGroups"]} == {*made.values()}
    assert [one.type for one in cluster.provider.list_resources(cluster.uuid)] == ["key pair"]
    assert not cluster.provider.stop_instances(ids)
    cluster.provider.release(cluster.uuid)
    assert len(api.describe_security_groups(GroupIds=[*made.values()])["SecurityGroups"]) == 2


def test_ambiguous_security_group_name_resolves_to_the_group_in_the_default_vpc(
    new: New, ec2: Ec2Server
) -> None:
    api = ec2.client()
    api.create_vpc(CidrBlock="10.1.0.0/16")  # it has a group called default, too
    cluster = new(count=1).with_spec(security_group="default")
    cluster.ids()
    default = api.describe_vpcs(Filters=[{"Name": "is-default", "Values": ["true"]}])["Vpcs"][0]["VpcId"]
    assert {one["VpcId"] for one in cluster.instances()} == {default}


def test_unsupported_key_type_is_rejected(new: New, tmp_path: Path) -> None:
    cluster = new(public=public_key(tmp_path, "ecdsa"), named="theirs")
    with pytest.raises(KeypairError) as caught:
        cluster.check()
    assert_mentions(caught.value.message, cluster.public, "EC2", "ecdsa-sha2-nistp256", "ed25519")


def private_cluster(new: New, ec2: Ec2Server, **options: Any) -> Cluster:
    """Return a cluster whose instances need Elastic IP addresses to be reachable."""
    api = ec2.client()
    for subnet in api.describe_subnets()["Subnets"]:
        api.modify_subnet_attribute(SubnetId=subnet["SubnetId"], MapPublicIpOnLaunch={"Value": False})
    config = {"request_floating_ip": True}
    return new(config=config, **options)


def test_elastic_ip_is_allocated_and_released_with_its_instance(new: New, ec2: Ec2Server) -> None:
    cluster = private_cluster(new, ec2)
    ids = cluster.ids()
    listed = cluster.provider.list_instances(cluster.uuid)
    given = {one["InstanceId"]: one["PublicIp"] for one in addresses(ec2)}
    assert {one.id: one.public_ip for one in listed} == given
    assert {one.type for one in cluster.provider.list_resources(cluster.uuid)} == {
        "elastic IP", "key pair", "security group",
    }  # fmt: skip
    assert cluster.provider.list_instances(cluster.uuid) == listed
    assert len(addresses(ec2)) == 2, "one for each, however often it is looked"
    assert not cluster.new_provider().stop_instances(ids[:1])
    assert [one["InstanceId"] for one in addresses(ec2)] == ids[1:]
    ec2.client().terminate_instances(InstanceIds=ids[1:])
    cluster.new_provider().release(cluster.uuid)
    assert not addresses(ec2)


def test_elastic_ip_is_reused_after_a_failed_association(new: New, ec2: Ec2Server) -> None:
    cluster = private_cluster(new, ec2, count=1)
    cluster.ids()
    ec2.inject("AssociateAddress", "UnauthorizedOperation", status=403)
    (waiting,) = cluster.provider.list_instances(cluster.uuid)
    assert waiting.state is InstanceState.PENDING
    assert_mentions(waiting.reason, waiting.id, "UnauthorizedOperation")
    later = cluster.new_provider()
    later.prepare(cluster.record, cluster.key)
    (found,) = later.list_instances(cluster.uuid)
    assert [one["PublicIp"] for one in addresses(ec2)] == [found.public_ip]


def test_users_own_spare_elastic_ip_is_never_assigned_to_a_node(new: New, ec2: Ec2Server) -> None:
    free = ec2.client().allocate_address(Domain="vpc")["AllocationId"]
    cluster = private_cluster(new, ec2, count=1)
    ids = cluster.ids()
    cluster.provider.list_instances(cluster.uuid)
    assert not cluster.provider.stop_instances(ids)
    cluster.provider.release(cluster.uuid)
    assert [one["AllocationId"] for one in addresses(ec2)] == [free]


def test_node_in_a_private_subnet_gets_a_public_ip_only_if_request_floating_ip_is_set(
    new: New, ec2: Ec2Server
) -> None:
    api = ec2.client()
    vpc = api.create_vpc(CidrBlock="10.1.0.0/16")["Vpc"]["VpcId"]
    subnet = api.create_subnet(VpcId=vpc, CidrBlock="10.1.1.0/24")["Subnet"]["SubnetId"]
    for wanted in (True, False):
        cluster = new(count=1).with_spec(network_ids=[subnet], request_floating_ip=wanted)
        cluster.ids()
        (instance,) = cluster.provider.list_instances(cluster.uuid)
        assert bool(instance.public_ip) is wanted
    assert not addresses(ec2)


def test_node_can_decline_the_public_ip_that_its_subnet_assigns_by_default(
    new: New, subnets: dict[str, str]
) -> None:
    for wanted, public in ((None, True), (False, False)):
        cluster = new(count=1, config={"request_floating_ip": False})  # as every stored cluster has it
        cluster.with_spec(network_ids=[subnets["us-east-1a"]], request_floating_ip=wanted).ids()
        assert [bool(instance.get("PublicIpAddress")) for instance in cluster.instances()] == [public]
