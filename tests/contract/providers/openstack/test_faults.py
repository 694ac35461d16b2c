"""The OpenStack provider on faulty or unusually configured clouds."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.openstack.cloud import ADMIN, OpenStackCloud
from tests.support.providers.openstack_sites import Site

from elasticluster.engine.events import Event, Warned, ignore
from elasticluster.engine.wait import SystemClock
from elasticluster.exceptions import (
    CredentialsError,
    QuotaError,
    SecurityGroupError,
    SubnetError,
    UnsupportedError,
)
from elasticluster.model import InstanceState, OpenPorts
from elasticluster.providers.common.errors import NoAnswerError

pytestmark = pytest.mark.integration


def test_failed_version_discovery_is_not_treated_as_old_api(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    """Servers created without tags would vanish from listings once version discovery recovers."""
    fault = openstack_cloud.inject("GET", r"^/(v2\.1)?/?$", service="nova", status=500, times=0)
    provider = site.provider()
    provider._cloud.patience = 1
    with pytest.raises(NoAnswerError) as raised:
        provider.prepare(site.cluster, site.key)
    assert fault.hits
    assert_mentions(raised.value.message, "500")
    openstack_cloud.reset()
    site.ready(provider).create_instances(site.request)
    assert len(site.provider().list_instances(site.cluster.uuid)) == 2


@pytest.mark.full
def test_gateway_timeout_does_not_create_duplicate_servers(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    provider = site.ready(site.provider())
    provider._cloud.clock = SystemClock()  # a busy Nova needs the whole grace period
    openstack_cloud.inject("POST", "/servers$", status=504, late=1)
    made = provider.create_instances(site.request)
    assert (len(made.instances), dict(made.failures)) == (2, {})
    assert len([call for call in openstack_cloud.calls() if call.endswith("POST /v2.1/servers")]) == 1
    assert len(site.project.things()["server"]) == 2


@pytest.mark.full
def test_soft_deleted_servers_do_not_block_security_group_deletion(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    """With `reclaim_instance_interval`, deleted servers are unlisted but keep their ports."""
    site = site.of(1)
    provider = site.ready(site.provider())
    (machine,) = provider.create_instances(site.request).instances
    site.wait(provider, InstanceState.RUNNING)

    def hidden(content: Any) -> None:
        content["servers"] = []

    def kept(content: Any) -> None:
        content.get("server", {})["status"] = "SOFT_DELETED"  # until it is gone

    openstack_cloud.amend("GET", r"/servers/detail", hidden)
    openstack_cloud.amend("GET", rf"/servers/{machine.id}$", kept)
    provider.release(site.cluster.uuid)
    forced = [call for call in openstack_cloud.calls() if call.endswith(f"/servers/{machine.id}/action")]
    assert forced
    assert not site.project.things()


def test_unavailable_boot_volumes_are_rejected_in_preflight(
    isolated_site: Site, openstack_cloud: OpenStackCloud
) -> None:
    wrong = isolated_site.of(2, extra={"boot_disk_size": 2, "boot_disk_type": "__DEFALT__"})
    with pytest.raises(UnsupportedError) as typo:
        wrong.provider().preflight(wrong.cluster, [wrong.request], ignore)
    assert_mentions(typo.value.message, "'__DEFALT__'")
    assert "__DEFAULT__" in typo.value.hint

    large = isolated_site.of(2, extra={"boot_disk_size": 600})
    with pytest.raises(QuotaError) as quota:
        large.provider().preflight(large.cluster, [large.request], ignore)
    assert_mentions(quota.value.message, "1200", "0", "1000")

    def without_volumes(content: Any) -> None:
        token = content["token"]
        token["catalog"] = [one for one in token["catalog"] if "volume" not in one["type"] + one["name"]]
        token["catalog"] = [one for one in token["catalog"] if one["type"] != "block-storage"]

    openstack_cloud.amend("POST", "/auth/tokens$", without_volumes)
    with pytest.raises(UnsupportedError) as none:
        large.provider().preflight(large.cluster, [large.request], ignore)
    assert_mentions(none.value.hint, "boot_disk_size")


def test_security_group_quota_is_checked_only_for_new_group(isolated_site: Site) -> None:
    isolated_site.project.set_quota(security_group=1)  # the project's "default" is one
    with pytest.raises(QuotaError) as raised:
        isolated_site.provider().preflight(isolated_site.cluster, [isolated_site.request], ignore)
    assert_mentions(raised.value.message, "1")
    isolated_site.project.set_quota(security_group=2)
    provider = isolated_site.ready(isolated_site.provider())
    provider.preflight(isolated_site.cluster, [isolated_site.request], ignore)


def test_existing_server_group_members_count_toward_quota(isolated_site: Site) -> None:
    isolated_site.project.set_quota(server_group_members=3)
    four = isolated_site.of(4)
    there = tuple(replace(node, instance_id=node.name) for node in four.cluster.nodes[:2])
    grown = replace(four.cluster, nodes=there + four.cluster.nodes[2:])
    provider = isolated_site.provider(use_anti_affinity_groups=True)
    with pytest.raises(QuotaError) as raised:
        provider.preflight(grown, [replace(four.request, names=four.request.names[2:])], ignore)
    assert_mentions(raised.value.message, "'compute'", "2", "3")


def test_security_group_name_resolves_in_the_current_project_for_an_admin(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    admin = openstack_cloud.admin
    (group,) = site.provider(**ADMIN)._shared.named_groups(["default"])
    assert admin.network.get_security_group(group.id).project_id == admin.current_project_id


def test_network_unreachable_by_floating_ips_is_rejected_in_preflight(
    isolated_site: Site,
) -> None:
    user = isolated_site.project.connect()
    alone = user.network.create_network(name="no-way-out")
    user.network.create_subnet(network_id=alone.id, name="no-way-out", ip_version=4, cidr="10.8.0.0/24")
    site = isolated_site.of(1, extra={"network_ids": [alone.id], "request_floating_ip": True})
    with pytest.raises(SubnetError) as raised:
        site.provider().preflight(site.cluster, [site.request], ignore)
    assert_mentions(raised.value.message, "'no-way-out'")


def test_network_without_port_security_is_detected_in_preflight(isolated_site: Site) -> None:
    """Nova reports the conflict only after creating the servers."""
    network = isolated_site.project.connect().network
    open_one = network.create_network(name="open", port_security_enabled=False)
    network.create_subnet(network_id=open_one.id, name="open-v4", ip_version=4, cidr="10.8.0.0/24")
    network.create_network(name="bare")
    provider = isolated_site.provider()

    def refused(error: type[Exception], **spec: Any) -> str:
        wrong = isolated_site.of(1, **spec)
        with pytest.raises(error) as raised:
            provider.preflight(wrong.cluster, [wrong.request], ignore)
        return str(raised.value).partition("\n")[0]

    assert_mentions(refused(SubnetError, extra={"network_ids": ["bare"]}), "'bare'")
    assert_mentions(refused(SubnetError, extra={"network_ids": ["private", "open"]}), "'open'")
    assert_mentions(
        refused(SecurityGroupError, security_group="default", extra={"network_ids": ["open"]}),
        "'default'",
        "'open'",
    )
    site = isolated_site.of(1, extra={"network_ids": ["open"]})
    events: list[Event] = []
    provider.preflight(site.cluster, [site.request], events.append)
    (warning,) = events
    assert isinstance(warning, Warned)
    assert not provider.has_cloud_firewall(site.request.spec)
    assert provider.has_cloud_firewall(isolated_site.of(1, extra={"network_ids": ["private"]}).request.spec)
    provider.prepare(site.cluster, site.key)
    provider.create_instances(site.request)
    site.wait(provider, InstanceState.RUNNING)


def test_attaching_directly_to_external_network_causes_a_warning(site: Site) -> None:
    site = site.of(1, extra={"network_ids": ["public"]})
    events: list[Event] = []
    provider = site.provider(request_floating_ip=True)
    provider.preflight(site.cluster, [site.request], events.append)
    assert not provider._catalog.external_network(site.request.spec), "they have public addresses already"
    (warning,) = events
    assert isinstance(warning, Warned)
    assert_mentions(warning.text, "'public'", "request_floating_ip")


def test_region_is_required_when_there_are_several(site: Site, openstack_cloud: OpenStackCloud) -> None:
    """Otherwise each service would use the region of its first endpoint."""

    def second(content: Any) -> None:
        for service in content["token"]["catalog"]:
            there = [{**one, "region": "RegionTwo", "region_id": "RegionTwo"} for one in service["endpoints"]]
            service["endpoints"] += there

    openstack_cloud.amend("POST", "/auth/tokens$", second)
    with pytest.raises(CredentialsError) as raised:
        site.provider(region_name="").list_instances()
    assert_mentions(str(raised.value), "region_name", "RegionOne", "RegionTwo")
    assert site.provider().list_instances() == []


@pytest.mark.full
def test_opening_ports_to_everyone_is_rejected_on_a_network_without_port_security(
    isolated_site: Site,
) -> None:
    network = isolated_site.project.connect().network
    open_one = network.create_network(name="open", port_security_enabled=False)
    network.create_subnet(network_id=open_one.id, name="open-v4", ip_version=4, cidr="10.8.0.0/24")
    site = isolated_site.of(1, extra={"network_ids": ["open"]})
    ports = OpenPorts(kinds={"compute": ("80/tcp",)})
    with pytest.raises(SecurityGroupError, match="`open_ports` would admit everyone"):
        site.provider().preflight(replace(site.cluster, open_ports=ports), [], ignore)
    limited = replace(ports, sources=("192.0.2.0/24",))
    site.provider().preflight(replace(site.cluster, open_ports=limited), [], ignore)
