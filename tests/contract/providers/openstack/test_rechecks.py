"""Requests that fail after being accepted, and incomplete listings."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.openstack.cloud import OpenStackCloud
from tests.support.fakes import FakeClock
from tests.support.providers.openstack_sites import Site

from elasticluster.engine.events import ignore
from elasticluster.exceptions import InstanceError
from elasticluster.model import Instance, InstanceState
from elasticluster.providers.common.errors import NoAnswerError
from elasticluster.providers.openstack import OpenStackCloudProvider

pytestmark = pytest.mark.integration


RUNNING = InstanceState.RUNNING


def start_instances(site: Site, provider: OpenStackCloudProvider) -> list[Instance]:
    """Create a site's instances and wait until they are running."""
    site.ready(provider).create_instances(site.request)
    return site.wait(provider, *[RUNNING] * len(site.request.names))


def adopted(site: Site, machines: list[Instance], **section: Any) -> OpenStackCloudProvider:
    """Return a provider that knows a cluster from its record only."""
    nodes = tuple(
        replace(node, instance_id=machine.id, batch=machine.tags.batch)
        for node, machine in zip(site.cluster.nodes, machines, strict=True)
    )
    provider = site.provider(**section)
    provider.adopt(replace(site.cluster, nodes=nodes))
    return provider


def broken(fault: str) -> Callable[[Any], None]:
    """Return a response hook that puts every listed server in the ERROR state."""

    def change(content: Any) -> None:
        for server in content["servers"]:
            server |= {"status": "ERROR", "OS-EXT-STS:task_state": None, "fault": {"message": fault}}

    return change


def eventually(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.2)


@pytest.mark.full
def test_deleting_a_server_succeeds_only_once_the_server_is_really_gone(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    site = site.of(1)
    provider = site.provider()
    (machine,) = start_instances(site, provider)
    openstack_cloud.inject("DELETE", f"/servers/{machine.id}$", status=202)
    openstack_cloud.amend("GET", "/servers/detail", broken("the hypervisor is busy"))
    errors = provider.stop_instances([machine.id])
    assert type(errors[machine.id]) is InstanceError
    assert_mentions(errors[machine.id].message, machine.id)
    openstack_cloud.inject("DELETE", f"/servers/{machine.id}$", status=202, late=1)
    assert not provider.stop_instances([machine.id]), "Nova calls one broken, too, that it was still making"
    assert not [*site.project.connect().compute.servers()], "else it would count for the quota still"


@pytest.mark.full
def test_orphaned_boot_volume_is_deleted_with_its_server(site: Site, openstack_cloud: OpenStackCloud) -> None:
    site = site.of(1)
    provider = site.provider()
    (machine,) = start_instances(site, provider)
    storage = site.project.connect().block_storage
    volume = storage.create_volume(size=1)
    storage.wait_for_status(volume, "available", interval=0.2)
    fault = (
        f"Build of instance {machine.id} aborted: Volume {volume.id} did not finish being created even after "
        "we waited 187 seconds or 61 attempts. And its status is downloading."
    )
    openstack_cloud.inject("GET", "/servers/detail", amend=broken(fault), times=1)
    making = openstack_cloud.inject("DELETE", f"/volumes/{volume.id}", status=400, message="Invalid volume")
    assert not provider.stop_instances([machine.id])
    assert making.hits == 2
    storage.wait_for_delete(volume, interval=0.2)


def test_server_missing_from_listing_is_rechecked_by_id(site: Site, openstack_cloud: OpenStackCloud) -> None:
    """Nova omits servers whose cell database is down, and returns an error if one is requested by ID."""
    made = start_instances(site, site.provider())
    provider = adopted(site, made)

    def incomplete(content: Any) -> None:
        del content["servers"][1:]

    openstack_cloud.amend("GET", "/servers/detail", incomplete)
    assert len(provider.list_instances(site.cluster.uuid)) == 2
    openstack_cloud.inject(
        "GET", "/servers/[^/]{36}$", status=500, message="Cell x is not responding", times=0
    )
    provider._cloud.patience = 1
    with pytest.raises(NoAnswerError):
        provider.list_instances(site.cluster.uuid)

    openstack_cloud.reset()
    user = site.project.connect()
    user.compute.delete_server(made[0].id)
    eventually(lambda: made[0].id not in {server.id for server in user.compute.servers()})
    for _ in range(2):
        assert [one.id for one in provider.list_instances(site.cluster.uuid)] == [made[1].id]
    asked = [call for call in openstack_cloud.calls() if call.endswith(f"/servers/{made[0].id}")]
    assert len(asked) == 1


@pytest.mark.full
def test_next_page_is_requested_from_original_endpoint(site: Site, openstack_cloud: OpenStackCloud) -> None:
    """Behind a proxy, Nova's next-page link is unreachable."""
    provider = site.provider()
    start_instances(site, provider)

    def first_page(content: Any) -> None:
        del content["servers"][1:]
        address = f"http://127.0.0.1:1/v2.1/servers/detail?marker={content['servers'][0]['id']}"
        content["servers_links"] = [{"rel": "next", "href": address}]

    openstack_cloud.inject("GET", "/servers/detail", amend=first_page, times=1)
    assert len(provider.list_instances()) == 2


@pytest.mark.full
def test_duplicate_server_created_by_a_timed_out_request_is_deleted(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    site = site.of(1)
    provider = site.ready(site.provider())
    provider._cloud.clock = FakeClock()
    openstack_cloud.inject("POST", "/servers$", status=504, late=2)
    openstack_cloud.inject("POST", "/servers$", delay=6)
    made = provider.create_instances(site.request)
    assert (len(made.instances), dict(made.failures)) == (1, {})
    eventually(lambda: len(site.project.things()["server"]) == 1)


@pytest.mark.full
def test_duplicate_security_group_created_by_a_timed_out_request_is_not_used(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    openstack_cloud.inject("POST", "/security-groups$", status=504, late=3)
    provider = site.provider()
    provider.prepare(site.cluster, site.key)
    network = site.project.connect().network

    def own() -> list[Any]:
        return [one for one in network.security_groups(project_id=site.project.id) if one.name != "default"]

    eventually(lambda: len(own()) == 2)
    (used,) = [one.id for one in own() if 22 in [rule["port_range_min"] for rule in one.security_group_rules]]
    (late,) = [one.id for one in own() if one.id != used]

    def first_and_last(content: Any) -> None:
        (group,) = [one for one in content["security_groups"] if one["id"] == late]
        content["security_groups"] += [{**group, "id": digit * 8 + late[8:]} for digit in "0f"]

    openstack_cloud.inject("GET", "/security-groups$", amend=first_and_last)
    found = provider._shared.find_cluster_group(site.cluster.uuid)
    assert found is not None
    assert found.id == used
    provider.release(site.cluster.uuid)
    assert not site.project.things()


@pytest.mark.full
def test_floating_ip_of_deleted_server_is_released(
    isolated_site: Site, openstack_cloud: OpenStackCloud
) -> None:
    site = isolated_site.of(1)
    site.project.set_quota(floatingip=1)
    made = start_instances(site, site.provider(request_floating_ip=True))
    cluster = replace(site.cluster, nodes=(replace(site.cluster.nodes[0], instance_id=made[0].id),))
    provider = adopted(site, made, request_floating_ip=True)
    openstack_cloud.amend("GET", "/servers/detail", broken("it fell over"))
    provider.preflight(cluster, [site.request], ignore)
    openstack_cloud.reset()

    user = site.project.connect()
    user.compute.delete_server(made[0].id)
    user.compute.wait_for_delete(user.compute.get_server(made[0].id), interval=0.2)
    assert site.project.things()["floating IP"] == [made[0].public_ip]
    provider.preflight(cluster, [site.request], ignore)
    provider.prepare(cluster, site.key)
    assert "floating IP" not in site.project.things()
