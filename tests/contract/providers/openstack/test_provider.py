"""The OpenStack provider against real Keystone, Glance, Placement, Neutron, Nova and Cinder services."""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.openstack.cloud import FLAVOR, OpenStackCloud
from tests.support.providers.openstack_sites import Site

from elasticluster.engine.events import Event, Warned, ignore
from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    CredentialsError,
    ImageError,
    KeypairError,
    QuotaError,
    SecurityGroupError,
    SubnetError,
)
from elasticluster.model import InstanceState
from elasticluster.naming import new_uuid

pytestmark = pytest.mark.integration


RUNNING = InstanceState.RUNNING
NOBODY = "00000000-0000-4000-8000-000000000000"


def test_all_cluster_resources_are_created_and_deleted(site: Site) -> None:
    """Covers floating IP addresses, the server group, the security group and the key pair."""
    site = site.of(3)
    own = site.provider(request_floating_ip=True, use_anti_affinity_groups=True)
    provider = site.ready(own)
    provider.prepare(site.cluster, site.key)
    made = provider.create_instances(site.request)
    assert not made.failures
    assert [one.tags.node for one in made.instances] == ["compute001", "compute002", "compute003"]

    machines = site.wait(provider, RUNNING, RUNNING, RUNNING)
    assert [one.id for one in machines] == [one.id for one in made.instances]
    assert {one.tags.batch for one in machines} == {site.request.token}
    assert len({one.public_ip for one in machines}) == len({one.private_ip for one in machines}) == 3
    assert site.wait(site.provider(), RUNNING, RUNNING, RUNNING) == machines, "another process sees the same"

    things = site.project.things()
    name = f"elasticluster-ectest-1-{site.cluster.uuid}"
    assert things["server"] == ["ectest+1-compute-1", "ectest+1-compute-2", "ectest+1-compute-3"]
    assert (things["security group"], things["key pair"]) == ([name], [name])
    assert things["server group"] == [f"{name}-compute"]
    assert sorted(things["floating IP"]) == sorted(str(one.public_ip) for one in machines)
    resources = site.provider().list_resources(site.cluster.uuid)
    assert {one.tags for one in resources} == {replace(site.request.tags, kind="")}
    assert not site.provider().list_resources(NOBODY)

    assert not provider.stop_instances([one.id for one in machines])
    provider.release(site.cluster.uuid)
    assert not site.project.things()


@pytest.mark.full
def test_launch_is_retried_if_failed_call_created_nothing(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    provider = site.ready(site.provider())
    openstack_cloud.inject("POST", "/servers$", status=503)
    made = provider.create_instances(site.request)
    assert (len(made.instances), dict(made.failures)) == (2, {})


@pytest.mark.full
@pytest.mark.parametrize("path", ["/security-groups$", "/os-keypairs$", "/security-group-rules$"])
def test_lost_response_does_not_duplicate_shared_resources(
    site: Site, openstack_cloud: OpenStackCloud, path: str
) -> None:
    fault = openstack_cloud.inject("POST", path, drop_reply=True)
    provider = site.provider()
    try:
        provider.prepare(site.cluster, site.key)
    except CloudProviderError:
        assert "rules" in path, "a rule whose reply was lost is there when the same command is run again"
        provider.prepare(site.cluster, site.key)
    assert fault.hits
    things = site.project.things()
    assert (len(things["security group"]), len(things["key pair"])) == (1, 1)


@pytest.mark.full
def test_lost_response_does_not_duplicate_floating_ip(site: Site, openstack_cloud: OpenStackCloud) -> None:
    site = site.of(1)
    provider = site.ready(site.provider(request_floating_ip=True))
    provider.create_instances(site.request)
    openstack_cloud.inject("POST", "/floatingips$", drop_reply=True)
    (machine,) = site.wait(provider, RUNNING)
    assert site.project.things()["floating IP"] == [machine.public_ip]


@pytest.mark.full
def test_users_own_floating_ip_and_key_pair_are_not_deleted(
    isolated_site: Site, key_of_type: Callable[[str], Path]
) -> None:
    isolated_site = isolated_site.of(1).with_key("the-users", key_of_type("rsa"))
    user = isolated_site.project.connect()
    public = user.network.find_network("public")
    free = user.network.create_ip(floating_network_id=public.id).floating_ip_address
    provider = isolated_site.ready(isolated_site.provider(request_floating_ip=True))
    provider.create_instances(isolated_site.request)
    (machine,) = isolated_site.wait(provider, RUNNING)
    assert machine.public_ip != free
    provider.stop_instances([machine.id])

    named = isolated_site.of(1, extra={"floating_ip": free, "close_together": True})
    provider = named.ready(named.provider())
    provider.create_instances(named.request)
    (machine,) = named.wait(provider, RUNNING)
    assert machine.public_ip == free
    assert [one.policy for one in user.compute.server_groups()] == ["soft-affinity"]
    with pytest.raises(SubnetError, match=free):
        provider.preflight(named.cluster, [named.request], ignore)
    assert not provider.pause_instances([machine.id])
    assert user.compute.get_server(machine.id).status == "SHELVED_OFFLOADED", "a stopped one costs"
    provider.stop_instances([machine.id])
    provider.release(isolated_site.cluster.uuid)
    assert isolated_site.project.things() == {"floating IP": [free], "key pair": ["the-users"]}


@pytest.mark.full
def test_pause_shelves_a_server_that_is_already_off(isolated_site: Site) -> None:
    site = isolated_site.of(1)
    compute, provider = site.project.connect().compute, site.ready(site.provider())
    provider.create_instances(site.request)
    (machine,) = site.wait(provider, RUNNING)
    compute.stop_server(machine.id)
    compute.wait_for_server(compute.get_server(machine.id), status="SHUTOFF")
    assert not provider.pause_instances([machine.id])
    assert compute.get_server(machine.id).status == "SHELVED_OFFLOADED"
    assert not provider.resume_instances([machine.id])
    site.wait(provider, RUNNING)


def test_insufficient_quota_is_reported_in_preflight(isolated_site: Site) -> None:
    provider = isolated_site.provider(request_floating_ip=True)
    for name in ("instances", "cores", "floatingip"):
        isolated_site.project.set_quota(**{name: 1})
        with pytest.raises(QuotaError) as raised:
            provider.preflight(isolated_site.cluster, [isolated_site.request], ignore)
        assert_mentions(raised.value.message, "2", "0", "1")
        isolated_site.project.set_quota(**{name: 50})
    isolated_site.project.set_quota(cores=0)
    provider.preflight(isolated_site.cluster, [isolated_site.request], ignore)  # no limit may be registered
    assert not isolated_site.project.things()


def test_invalid_key_pair_name_is_rejected(site: Site, key_of_type: Callable[[str], Path]) -> None:
    site = site.with_key("ada@home", key_of_type("ed25519"))
    with pytest.raises(KeypairError) as raised:
        site.provider().preflight(site.cluster, [site.request], ignore)
    assert_mentions(raised.value.message, "OpenStack", "'ada@home'", "user_key_name")


@pytest.mark.full
def test_network_must_be_specified_when_there_are_several(isolated_site: Site) -> None:
    user = isolated_site.project.connect()
    second = user.network.create_network(name="second")
    subnet = user.network.create_subnet(
        network_id=second.id, name="second-v4", ip_version=4, cidr="10.9.0.0/24"
    )
    with pytest.raises(SubnetError) as raised:
        isolated_site.provider().preflight(isolated_site.cluster, [isolated_site.request], ignore)
    assert_mentions(raised.value.hint, "network_ids", "second", second.id)
    both = isolated_site.of(1, extra={"network_ids": ["private", subnet.id]})
    provider = both.ready(both.provider())
    provider.create_instances(both.request)
    both.wait(provider, RUNNING)
    (server,) = user.compute.servers()
    assert sorted(server.addresses) == ["private", "second"]


def test_preflight_accepts_ids_but_rejects_an_ambiguous_image_name(
    isolated_site: Site, openstack_cloud: OpenStackCloud
) -> None:
    user = isolated_site.project.connect()
    image, flavor = user.image.find_image("debian-13"), user.compute.find_flavor("m1.small")
    by_id = isolated_site.of(1, image_id=image.id, flavor=flavor.id)
    isolated_site.provider().preflight(by_id.cluster, [by_id.request], ignore)
    assert isolated_site.provider().node_vars(flavor.id) == {"cpus": flavor.vcpus, "memory_mb": flavor.ram}
    theirs = {"name": f"theirs-{new_uuid()}", "disk_format": "raw", "container_format": "bare"}
    openstack_cloud.admin.image.create_image(**theirs, data=b"0", visibility="community")
    shared = isolated_site.of(1, image_id=theirs["name"])
    isolated_site.provider().preflight(shared.cluster, [shared.request], ignore)
    twins = [
        user.image.create_image(name="twin", disk_format="raw", container_format="bare", data=b"0").id
        for _ in range(2)
    ]
    double = isolated_site.of(1, image_id="twin")
    with pytest.raises(ImageError) as raised:
        isolated_site.provider().preflight(double.cluster, [double.request], ignore)
    assert_mentions(str(raised.value), *twins, "twin")


@pytest.fixture
def large_flavor(openstack_cloud: OpenStackCloud) -> Iterator[str]:
    """Return a flavor so large that only two servers fit on the cloud's single host."""
    compute = openstack_cloud.admin.compute
    flavor = compute.create_flavor(name=f"large-{new_uuid()[:8]}", ram=340_000, vcpus=1, disk=1)
    yield flavor.name
    compute.delete_flavor(flavor)


def test_remaining_servers_use_next_flavor_when_capacity_runs_out(
    isolated_site: Site, large_flavor: str
) -> None:
    """Nova schedules all servers of a call or none. Added nodes must use the cluster's original image."""
    user = isolated_site.project.connect()
    ours = {"name": "ours", "disk_format": "raw", "container_format": "bare", "data": b"0"}
    first = user.image.create_image(**ours)
    site = isolated_site.of(3, image_id="ours", flavor=large_flavor)
    provider = site.ready(site.provider())
    made = provider.create_instances(site.request)
    assert [len(made.instances), *map(type, made.failures.values())] == [2, CapacityError]
    assert "No valid host was found" in made.failures["compute003"].message
    site.wait(provider, RUNNING, RUNNING)

    newer = user.image.create_image(**ours)
    other = site.of(1, image_id="ours", flavor=f"{large_flavor}, {FLAVOR}")
    later = site.provider(tags=["CostCentre=4711"])
    later.list_instances(site.cluster.uuid)
    assert not other.ready(later).create_instances(other.request).failures
    site.wait(later, RUNNING, RUNNING, RUNNING)
    servers = [*user.compute.servers()]
    assert sorted(one.flavor["original_name"] for one in servers) == [large_flavor, large_flavor, FLAVOR]
    assert {one.image.id for one in servers} == {first.id}
    assert [one.metadata["CostCentre"] for one in servers if "CostCentre" in one.metadata] == ["4711"]

    user.image.delete_image(first)
    latest = site.provider()
    latest.list_instances(site.cluster.uuid)
    images = other.ready(latest)._find_images(other.request, latest._catalog.image)
    assert {one.id for one in images} == {newer.id}, "the old one is gone"


def test_existing_security_group_is_used_and_kept(isolated_site: Site) -> None:
    user = isolated_site.project.connect()
    group = user.network.create_security_group(name="let-in")
    user.network.create_security_group_rule(
        security_group_id=group.id, direction="ingress", protocol="tcp", port_range_min=20, port_range_max=30
    )
    named = isolated_site.of(1, security_group=f"default, {group.id}")
    provider = named.ready(named.provider())
    provider.create_instances(named.request)
    (machine,) = named.wait(provider, RUNNING)
    assert [*provider.get_ips(machine.id)] == [machine.private_ip]
    provider.stop_instances([machine.id])
    provider.release(isolated_site.cluster.uuid)
    assert isolated_site.project.things() == {"security group": ["let-in"]}


def test_boot_volume_is_created_and_deleted_with_its_server(site: Site) -> None:
    disk = site.of(1, extra={"boot_disk_size": 3})
    provider = disk.ready(disk.provider())
    provider.create_instances(disk.request)
    (machine,) = disk.wait(provider, RUNNING)
    user = site.project.connect()
    assert [volume.size for volume in user.block_storage.volumes()] == [3]
    provider.stop_instances([machine.id])
    provider.release(site.cluster.uuid)
    assert not site.project.things().get("volume")


def test_user_data_is_passed_unchanged(site: Site) -> None:
    script = "#!/bin/sh\necho grüezi\n"
    one = site.of(1, image_userdata=script, extra={"config_drive": True})
    provider = one.ready(one.provider())
    baked = {"name": f"baked-{new_uuid()}", "disk_format": "raw", "container_format": "bare"}
    image = site.project.connect().image.create_image(**baked, data=b"0").id
    (machine,) = provider.create_instances(replace(one.request, image=image)).instances
    server = site.project.cloud.connect().compute.get_server(machine.id)  # only operators see it
    assert server.image.id == image
    assert base64.b64decode(server.user_data).decode() == script
    assert server.has_config_drive


def test_security_group_still_in_use_is_reported(site: Site) -> None:
    provider = site.provider()
    provider.prepare(site.cluster, site.key)
    user = site.project.connect()
    (group,) = [one for one in user.network.security_groups() if one.name != "default"]
    port = user.network.create_port(network_id=site.project.network_id, security_groups=[group.id])
    provider._cloud.patience = 1
    with pytest.raises(SecurityGroupError) as raised:
        provider.release(site.cluster.uuid)
    assert_mentions(raised.value.message, group.id)
    assert raised.value.hint
    user.network.delete_port(port)
    provider.release(site.cluster.uuid)
    assert not site.project.things()


def test_login_accepts_a_token_or_an_application_credential(
    isolated_site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    user = isolated_site.project.connect()
    made = user.identity.create_application_credential(user=user.current_user_id, name="ectest")
    none = {"username": None, "password": None, "project_name": None}
    by_id = {"application_credential_id": made.id, "application_credential_secret": made.secret}
    assert isolated_site.provider(**none, **by_id).list_instances() == []
    by_name = {"application_credential_name": "ectest", "application_credential_secret": made.secret}
    assert (
        isolated_site.provider(
            **{**none, "username": isolated_site.project.username}, **by_name
        ).list_instances()
        == []
    )
    token = {"token": user.session.get_token(), "project_name": isolated_site.project.name}
    assert isolated_site.provider(**{**none, **token}).list_instances() == []
    monkeypatch.setenv("OS_PASSWORD", isolated_site.project.password)
    assert isolated_site.provider(password=None).list_instances() == []


def test_clouds_yaml_entry_is_sufficient_to_log_in(
    site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    section = site.project.section
    lines = [
        f"      {name}: {section[name]}" for name in ("auth_url", "username", "password", "project_name")
    ]
    domains = ["      user_domain_id: default", "      project_domain_id: default"]
    (tmp_path / "clouds.yaml").write_text("\n".join(["clouds:", "  ours:", "    auth:", *lines, *domains]))
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(tmp_path / "clouds.yaml"))
    kind = type(site.provider())
    assert kind(os_cloud="ours").list_instances() == []
    monkeypatch.setenv("OS_PASSWORD", section["password"])
    without = (tmp_path / "clouds.yaml").read_text().replace(lines[2], "")
    (tmp_path / "clouds.yaml").write_text(f"{without}\n    regions: [RegionOne, RegionTwo]")
    with pytest.raises(CredentialsError) as several:
        kind(os_cloud="ours").list_instances()
    assert_mentions(several.value.hint, "region_name", "OS_REGION_NAME", "RegionOne", "RegionTwo")
    monkeypatch.setenv("OS_REGION_NAME", "RegionOne")
    assert kind(os_cloud="ours").list_instances() == [], "as Horizon hands it out"
    monkeypatch.delenv("OS_PASSWORD")
    with pytest.raises(CredentialsError) as lacking:
        kind(os_cloud="ours").list_instances()
    assert_mentions(lacking.value.message, "clouds.yaml", "OS_PASSWORD")
    assert kind(os_cloud="ours", password=section["password"]).list_instances() == []
    with pytest.raises(CredentialsError) as raised:
        kind(os_cloud="our").list_instances()
    assert_mentions(raised.value.message, tmp_path, "'our'")
    assert_mentions(raised.value.hint, "ours")


def test_invalid_credentials_and_region_are_reported(site: Site) -> None:
    with pytest.raises(CredentialsError) as wrong:
        site.provider(password=NOBODY).list_instances()
    assert_mentions(wrong.value.message, "401")
    with pytest.raises(CredentialsError) as elsewhere:
        site.provider(region_name="RegionTwo").list_instances()
    assert_mentions(elsewhere.value.message, "RegionTwo")


def test_obsolete_api_version_causes_a_warning(site: Site) -> None:
    events: list[Event] = []
    site.provider(compute_api_version="1.1").preflight(site.cluster, [], events.append)
    (warning,) = events
    assert isinstance(warning, Warned)
    assert_mentions(warning.text, "compute_api_version=1.1")
