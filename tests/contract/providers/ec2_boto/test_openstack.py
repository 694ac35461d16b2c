"""OpenStack's ``ec2-api``, which rejects unknown parameters and cannot tag at creation."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.openstack import FOLDER
from tests.clouds.ec2.server import Ec2Server
from tests.support.providers.ec2_clusters import Cluster

from elasticluster.engine.orphans import find
from elasticluster.exceptions import SecurityGroupError

pytestmark = pytest.mark.integration


New = Callable[..., Cluster]


@pytest.fixture
def cluster(new: New, ec2: Ec2Server) -> Cluster:
    return new(config={"ec2_url": ec2.url + FOLDER, "tags": ["CostCentre=4711"]})


def gone(cluster: Cluster) -> None:
    """Stop a cluster with a new provider that knows only its UUID."""
    provider = cluster.new_provider()
    assert not provider.stop_instances([one.id for one in provider.list_instances(cluster.uuid)])
    provider.release(cluster.uuid)
    assert not everything(cluster.server)


def test_cluster_is_created_found_and_removed(cluster: Cluster) -> None:
    cluster.check()
    assert not cluster.provider.keeps_volumes
    ids = cluster.ids()
    (found,) = find(cluster.new_provider())
    assert (found.tags.uuid, found.tags.name) == (cluster.uuid, "contract")
    assert {one.id: one.launch_index for one in found.instances} == {ids[0]: 0, ids[1]: 1}
    assert {one.type for one in found.resources} == {"security group", "key pair"}
    assert {"Key": "CostCentre", "Value": "'4711'"} in cluster.instances()[0]["Tags"]
    gone(cluster)


def test_cluster_resources_are_still_found_and_deleted_if_tagging_them_failed(
    cluster: Cluster, ec2: Ec2Server
) -> None:
    ec2.inject("CreateTags", code="InternalError")  # as if the program had been killed
    with pytest.raises(SecurityGroupError):
        cluster.prepare()
    ec2.inject("CreateTags", code="InternalError")
    assert len(cluster.create().failures) == 2
    assert len(cluster.new_provider().list_instances(cluster.uuid)) == 2
    gone(cluster)


def test_floating_ip_is_allocated_per_instance_and_released(
    cluster: Cluster, ec2: Ec2Server, subnets: dict[str, str]
) -> None:
    for subnet in subnets.values():
        ec2.client().modify_subnet_attribute(SubnetId=subnet, MapPublicIpOnLaunch={"Value": False})
    cluster.with_spec(request_floating_ip=True).ids()
    provider = cluster.provider
    public = {one.public_ip for one in provider.list_instances(cluster.uuid)}
    assert public == {*everything(ec2)["addresses"]}
    assert len(public) == 2
    for address in ec2.client().describe_addresses()["Addresses"]:  # as it is once machines have ended
        ec2.client().disassociate_address(AssociationId=address["AssociationId"])
    gone(cluster)
