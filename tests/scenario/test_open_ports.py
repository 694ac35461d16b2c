"""`open_ports` in each cloud's firewall, through the life of a cluster."""

import pytest
from tests.simulation.world import create_world
from tests.support.providers.clouds_under_test import params

from elasticluster.providers.common.firewall import Rule

pytestmark = pytest.mark.integration


HOME, OFFICE = "127.0.0.1/32", "192.0.2.0/24"


@pytest.fixture
def world(cloud, tmp_path):
    with create_world(cloud, tmp_path) as world:
        world.config["cluster/a/frontend"] = {"open_ports": "80, 5000-5010/udp"}
        yield world
        world.ok("stop --yes --force a")


def list_open(world):
    """Return the firewall's rules other than SSH, as ``(protocol, first port, source)``."""
    if world.kind == "google":
        return {
            (entry["IPProtocol"], int(ports.partition("-")[0]), source)
            for rule in world.cloud.server.firewalls.values()
            for entry in rule.get("allowed", ())
            for ports in entry.get("ports", ())
            for source in rule["sourceRanges"]
            if ports != "22"
        }
    (group,) = world.provider()._shared.groups(world.records()["a"].uuid)
    return {(rule.protocol, rule.first, rule.source) for rule in group.rules if rule.first not in (None, 22)}


@pytest.mark.parametrize("cloud", params("ec2", "google", "openstack", full=["ec2", "openstack"]))
def test_edits_to_open_ports_are_applied_only_by_the_start_command(world, caplog):
    world.ok("start a")
    first = {("tcp", 80, HOME), ("udp", 5000, HOME)}
    assert list_open(world) == first
    assert "differs" not in world.ok("start a")

    world.config["cluster/a/frontend"] = {"open_ports": "80"}
    world.config["cluster/a/compute"] = {"open_ports": "9100"}
    for command in ("setup a", "resize --add 1:compute a", "setup a"):
        skipped = world.ok(command).partition("Not applied:")[2]
        assert "open_ports of compute nodes: nothing -> 9100" in skipped
        assert "To apply: elasticluster start a" in skipped
    assert list_open(world) == first

    world.ok("start a")
    assert f"Revoked access to 5000-5010/udp from {HOME}" in caplog.text
    assert list_open(world) == {("tcp", 80, HOME), ("tcp", 9100, HOME)}
    assert not world.records()["a"].pending_edits
    world.config["cloud/test"]["ssh_from"] = OFFICE
    world.ok("start a")
    assert list_open(world) == {("tcp", 80, OFFICE), ("tcp", 9100, OFFICE)}

    del world.config["cluster/a/frontend"], world.config["cluster/a/compute"]
    world.ok("start a")
    assert not list_open(world)
    assert "open_ports" not in world.ok("start a")


@pytest.mark.full
@pytest.mark.parametrize("cloud", params("ec2", "google", "openstack"))
def test_ports_are_opened_only_to_the_users_address_by_default(world, monkeypatch):
    vpn = "10.8.0.2/32"
    monkeypatch.setattr("elasticluster.providers.common.provider.find_source_networks", lambda _: (vpn,))
    del world.config["cloud/test"]["ssh_from"]
    world.config["cluster/a/frontend"] = {"open_ports": "80"}
    if world.kind == "google":
        world.config["cluster/a"]["request_floating_ip"] = "no"
    for _ in range(2):
        world.ok("start a")
        is_private = not world.records()["a"].nodes[0].public_ip
        assert list_open(world) == {("tcp", 80, source) for source in (HOME, vpn)[: 1 + is_private]}


@pytest.mark.parametrize("cloud", params("ec2", "google", "openstack", full=["ec2", "openstack"]))
def test_open_ports_from_admits_everyone_until_it_is_removed(world):
    del world.config["cloud/test"]["ssh_from"]
    world.config["cluster/a/frontend"] = {"open_ports": "443", "open_ports_from": "0.0.0.0/0"}
    world.ok("start a")
    assert list_open(world) == {("tcp", 443, "0.0.0.0/0")}
    del world.config["cluster/a/frontend"]["open_ports_from"]
    world.ok("start a")
    assert list_open(world) == {("tcp", 443, HOME)}
    world.config["cluster/a/frontend"]["open_ports_from"] = OFFICE
    world.ok("start a")
    assert list_open(world) == {("tcp", 443, OFFICE)}


@pytest.mark.full
@pytest.mark.parametrize("cloud", params("ec2", "openstack"))
def test_manual_rule_for_another_port_is_kept(world):
    world.ok("start a")
    shared = world.provider()._shared
    (group,) = shared.groups(world.records()["a"].uuid)
    shared.add_rules(group, [Rule(protocol="tcp", first=443, last=443, source=OFFICE)])
    del world.config["cluster/a/frontend"]
    world.ok("start a")
    assert list_open(world) == {("tcp", 443, OFFICE)}


@pytest.mark.parametrize("cloud", params("ec2"))
def test_start_command_fails_while_the_cloud_refuses_to_revoke_ssh_access(world):
    del world.config["cluster/a/frontend"]
    world.ok("start a")
    world.config["cloud/test"]["ssh_from"] = OFFICE
    for command, code in (("start a", 69), ("resize --add 1:compute a", 0), ("start a", 69)):
        world.cloud.server.inject("RevokeSecurityGroupIngress", "UnauthorizedOperation", status=403)
        result = world.run(command)
        assert (result.code, f"still allows SSH from {HOME}" in result.output) == (code, True)
    assert "still allows" not in world.ok("start a")
