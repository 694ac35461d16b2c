"""Persistent volumes through the command line, on the test clouds."""

import json
import os
import shutil
import socket

import pytest
from tests.simulation.nodes import EXT4, RANDOM, RAW_DATA
from tests.simulation.world import KILLED, create_world

from elasticluster.engine.volumes.filesystems import VolumeServer
from elasticluster.engine.wait import SystemClock, wait_until


def on(*clouds):
    """Run a test on these clouds. All except the fake cloud are at the integration level."""
    cases = [pytest.param(name, marks=() if name == "fake" else pytest.mark.integration) for name in clouds]
    return pytest.mark.parametrize("cloud", cases)


@pytest.fixture
def cloud():
    return "fake"


@pytest.fixture
def world(cloud, tmp_path):
    with create_world(cloud, tmp_path) as world:
        edit(world, volumes="results:10:/data", compute_nodes=0)
        yield world


def edit(world, **keys):
    world.config["cluster/a"] |= keys


def get_volume(world):
    (volume,) = world.provider().list_volumes()
    return volume


def wait_for(condition):
    assert wait_until(condition, timeout=600, interval=2, clock=SystemClock())


def stop(world, **options):
    world.ok("stop a --yes", **options)
    world.settle()


def leave_unformatted(world):
    world.nodes.disks_hidden = True
    assert world.run("start a").code
    world.nodes.disks_hidden = False
    return get_volume(world)


def assert_rejected_early(world, value):
    for command in ("start a --dry-run", "start a"):
        result = world.run(command)
        assert result.code == os.EX_UNAVAILABLE, result.output
        assert value in result.output
    assert not world.records()


@pytest.mark.parametrize("tag", ["blank", "formatting"])
def test_volume_with_data_but_no_file_system_is_rejected_and_never_formatted(world, tag):
    volume = leave_unformatted(world)
    world.provider().mark_volume(volume, tag)
    world.nodes.disks[volume.uuid] = RAW_DATA
    for _ in range(2):
        assert world.run("start a").code
    edit(world, volumes="fresh:10:/data")  # as the hint suggests
    world.ok("start a")
    assert world.nodes.disks[volume.uuid] == RAW_DATA


def test_new_volume_is_formatted_even_if_it_initially_contains_random_bytes(world):
    world.nodes.new_disk = RANDOM
    world.ok("start a")
    assert world.nodes.disks == {get_volume(world).uuid: EXT4}


def test_start_killed_at_any_point_ends_with_one_formatted_volume(world):
    lifetime = 0
    while world.run("start a", kill_after=lifetime).code == KILLED:
        world.ok("start a")
        assert world.nodes.disks[get_volume(world).uuid] == EXT4
        stop(world)
        world.ok("volumes --remove results --yes")
        lifetime += 1
    assert lifetime > 10


@on("fake", "ec2")
def test_volume_that_several_cloud_sections_reach_is_named_with_its_templates_cloud(world):
    world.config["cloud/another"] = world.config["cloud/test"]
    world.ok("start a")
    stop(world)
    assert "results: on test," in world.ok("volumes")
    assert "results: on another," in world.ok("volumes --cloud another")
    assert "on cloud test." in world.run("volumes --remove results --yes").output


def test_volume_survives_renaming_the_host_and_user(world, monkeypatch):
    monkeypatch.setattr("elasticluster._util.host.read_machine_id", lambda: "1")  # containers have none
    world.ok("start a")
    stop(world)
    monkeypatch.setattr(socket, "gethostname", lambda: "renamed")
    monkeypatch.setenv("LOGNAME", "renamed")
    world.ok("start a")
    assert get_volume(world).instance
    assert [entry["ours"] for entry in json.loads(world.ok("volumes --json"))] == [True]


@on("fake", "ec2", "google", "openstack")
def test_volume_from_another_host_requires_adoption(world):
    world.ok("start a")
    assert world.run("volumes --adopt results --yes", computer="desktop").code == os.EX_CANTCREAT
    stop(world)
    shutil.copytree(world.directory / "laptop", world.directory / "desktop", dirs_exist_ok=True)
    volume = get_volume(world)
    assert volume.owner in world.ok("volumes", computer="desktop")
    assert world.run("volumes --remove results --yes", computer="desktop").code
    rejected = world.run("start a", computer="desktop")
    assert rejected.code == os.EX_CANTCREAT
    assert get_volume(world).owner == volume.owner

    world.ok(rejected.find_command("volumes --adopt") + " --yes", computer="desktop")
    assert world.run("start a").code == os.EX_CANTCREAT
    world.ok("start a", computer="desktop")
    assert get_volume(world).uuid == volume.uuid


def test_imported_cluster_can_adopt_a_local_volume(world):
    world.ok("start a")
    stop(world)
    world.ok("start b", computer="desktop")
    world.ok(f"export b --save-keys --yes -o {world.directory}/b.zip", computer="desktop")
    world.ok(f"import {world.directory}/b.zip --yes")
    world.config["cluster/b"]["volumes"] = "results:10:/data"
    world.ok(world.run("setup b").find_command("volumes --adopt") + " --yes")
    world.ok("setup b")
    assert world.nodes.mounts["b"] == {"/data"}


@on("fake", "ec2", "google", "openstack")
def test_setup_enlarges_and_adds_volumes(world):
    world.ok("start a")
    edit(world, volumes="results:20:/data, more:10:/more")
    world.ok("setup a")
    assert world.nodes.mounts["a"] == {"/data", "/more"}
    wait_for(lambda: sorted(volume.size for volume in world.provider().list_volumes()) == [10, 20])


def add_volume_over_files(world, name):
    world.nodes.occupied.add((world.records()["a"].node(name).instance_id, "/more"))
    edit(world, volumes="results:10:/data, more:10:/more")


@pytest.mark.parametrize("node", ["frontend001", "compute001"])
def test_new_volume_that_would_hide_files_is_rejected_until_they_are_moved(world, node):
    edit(world, compute_nodes=1)
    world.ok("start a")
    before = world.records()["a"]
    add_volume_over_files(world, node)
    for command in ("start a --dry-run", "start a", "setup a"):
        result = world.run(command)
        assert result.code == 1, result.output
        assert f"ssh a -n {node} -- sudo mv -T /more /more.old" in result.output
    assert (get_volume(world).name, world.records()["a"].volumes) == ("results", before.volumes)
    assert world.records()["a"].ready
    world.nodes.occupied.clear()
    world.ok("setup a")
    assert world.nodes.mounts["a"] == {"/data", "/more"}


@pytest.mark.parametrize("gives_up", [False, True])
def test_resume_does_not_create_a_volume_that_would_hide_files(world, gives_up):
    world.ok("start a")
    world.ok("pause a --yes")
    add_volume_over_files(world, "frontend001")
    assert world.run("resume a").code == 1
    assert get_volume(world).name == "results"
    if gives_up:
        edit(world, volumes="results:10:/data")
    else:
        world.nodes.occupied.clear()
    world.ok("resume a")
    assert ("/more" in world.nodes.mounts["a"]) != gives_up


def test_files_written_after_a_failed_setup_attached_the_volume_are_not_hidden(world):
    world.ok("start a")
    edit(world, volumes="results:10:/data, more:10:/more")
    world.nodes.setup_fails = True
    assert world.run("setup a").code
    world.nodes.setup_fails = False
    add_volume_over_files(world, "frontend001")
    assert world.run("setup a").code == 1
    assert world.nodes.mounts["a"] == {"/data"}


def test_files_of_the_image_do_not_block_a_new_cluster(world, monkeypatch):
    monkeypatch.setattr(VolumeServer, "has_local_files", lambda *_: True)
    leave_unformatted(world)
    world.ok("start a")
    assert world.nodes.mounts["a"] == {"/data"}


@pytest.mark.parametrize(
    "volumes", ["", "results:10:/moved", "other:10:/data", "results:10:/data, h:1:/home"]
)
def test_setup_reports_and_skips_a_volume_change_that_requires_stopping_the_cluster(world, volumes):
    world.ok("start a")
    edit(world, volumes=volumes)
    for _ in range(2):
        assert "elasticluster stop a" in world.ok("setup a")
    assert world.nodes.mounts["a"] == {"/data"}
    assert get_volume(world).name == "results"


@on("ec2")
def test_volume_enlarged_by_hand_does_not_block_the_cluster(world):
    world.ok("start a")
    world.cloud.server.client().modify_volume(VolumeId=get_volume(world).id, Size=20)
    for command in ("pause a --yes", "resume a", "resize a --add 1:compute --yes"):
        world.ok(command)


@on("ec2", "google", "openstack")
def test_unknown_type_and_excessive_size_are_rejected_early(world):
    if world.kind == "google":
        world.cloud.server.quotas["DISKS_TOTAL_GB"] = 2048
    edit(world, volumes="results:10:/data:floppy")
    assert_rejected_early(world, "floppy")
    edit(world, volumes="results:99999:/data")
    assert_rejected_early(world, "99999")


@on("ec2")
def test_ebs_volume_is_attached_once_available(world):
    world.cloud.server.set(volume_seconds=2)
    world.ok("start a")
    assert get_volume(world).instance


@on("ec2")
def test_io2_ebs_volume_gets_default_iops_and_the_same_encryption_as_the_boot_disk(world):
    edit(world, volumes="results:100:/data:io2", boot_disk_encrypted="yes")
    world.nodes.new_disk = RANDOM
    volume = leave_unformatted(world)
    world.ok("start a")
    (disk,) = world.cloud.server.client().describe_volumes(VolumeIds=[volume.id])["Volumes"]
    assert (disk["VolumeType"], disk["Iops"], disk["Encrypted"]) == ("io2", 3000, True)


@on("google")
def test_disk_type_depends_on_the_flavor_of_the_node_serving_the_volume(world):
    edit(world, compute_nodes=1)
    world.config["cluster/a/frontend"] = {"flavor": "n4-standard-2"}
    world.ok("start a")
    stop(world)
    del world.config["cluster/a/frontend"]
    assert_rejected_early(world, "hyperdisk-balanced")


@on("openstack")
def test_cinder_volume_cannot_be_reused_if_held_by_a_paused_cluster_or_in_error_state(world):
    world.ok("start a")
    world.ok("pause a --yes")
    assert json.loads(world.ok("volumes --json"))[0]["cluster"] == "a"
    assert world.run("volumes --remove results --yes").code == os.EX_CANTCREAT
    assert world.run("start a --name second").code == os.EX_CANTCREAT
    world.ok("resume a")
    stop(world)
    volume = get_volume(world)
    world.cloud.project.cloud.admin.block_storage.reset_volume_status(volume.id, "error")
    assert json.loads(world.ok("volumes --json"))[0]["status"] == "error"
    assert_rejected_early(world, volume.id)


@on("openstack")
def test_cinder_volume_and_servers_that_reuse_it_are_in_the_same_zone(world, monkeypatch):
    from keystoneauth1.session import Session

    zones, send = [], Session.request

    def record_zone(session, url, method, **options):
        body = options.get("json") or {}
        zones.extend(body[kind].get("availability_zone") for kind in ("server", "volume") if kind in body)
        return send(session, url, method, **options)

    monkeypatch.setattr(Session, "request", record_zone)
    world.ok("start a")
    stop(world)
    world.ok("start a")
    assert zones == [None, "nova", "nova"]
