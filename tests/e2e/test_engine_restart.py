"""Clusters recover from a restart of the container engine or the host."""

import os
import re
import subprocess

import pytest
from tests.support.e2e.custom_playbook import ids, nodes, write
from tests.support.e2e.second_engine import Inside, SecondEngine

from elasticluster.providers.docker import images
from elasticluster.providers.docker.client import Engine

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

KEPT = "kept on its own disk"


@pytest.fixture(scope="module")
def second(engine):
    """Start a private engine with the node image preloaded."""
    tag = images.ensure(Engine(), "debian-13")
    made = SecondEngine()
    try:
        made.start()
        with made.client() as client:
            client.images.load(b"".join(engine.images.get(tag).save(named=True)))
        yield made
    finally:
        made.close()


@pytest.fixture(scope="module")
def cluster(new_user, second):
    """Start a cluster and write a marker file that would be lost if its node were replaced."""
    user = Inside(new_user("restart").home, second)
    write(user)
    try:
        user.ok("start", "slurm")
        user.ok("ssh", "slurm", "-n", "compute001", "--", f"echo '{KEPT}' > /var/tmp/kept")
        yield user
    finally:
        user.run("stop", "--yes", "--force", "slurm")


def away(user):
    """Check how commands behave while the engine is down."""
    assert "  name:           slurm\n" in user.ok("list")
    assert sorted(nodes(user)) == ["compute001", "frontend001"]
    for command in (["list-nodes", "--update", "slurm"], ["setup", "slurm"], ["start", "slurm"]):
        result = user.run(*command)
        assert result.returncode == os.EX_UNAVAILABLE, result.stderr
        assert "ec-engine-" in result.stderr
        assert "Traceback" not in result.stderr


def down_then_up_again(user):
    """Check that stopped nodes are reported and that `start` restarts the same instances."""
    before, ports = ids(user), {name: node["ssh_port"] for name, node in nodes(user).items()}
    result = user.run("ssh", "slurm", "--", "hostname")
    assert result.returncode == 4, result.stderr
    assert result.stderr.endswith(": elasticluster start slurm\n")
    for name, node in nodes(user, "--update").items():
        assert re.fullmatch(rf"boot: .*{before[name]}.* stopped", node["failure"])
    user.ok("start", "slurm")
    assert ids(user) == before
    assert all(node["failure"] is None for node in nodes(user).values())
    assert user.ok("ssh", "slurm", "-n", "compute001", "--", "cat /var/tmp/kept") == f"{KEPT}\n"
    return ports


def test_cluster_recovers_after_the_docker_daemon_is_stopped(cluster, second):
    second.stop()
    away(cluster)
    second.start()
    ports = down_then_up_again(cluster)
    lines = (cluster.home / ".elasticluster/storage/slurm.known_hosts").read_text()
    for name, node in nodes(cluster).items():
        assert node["ssh_port"] != ports[name] or f":{ports[name]} " in lines
        assert f"[127.0.0.1]:{node['ssh_port']}" in lines


def test_cluster_recovers_after_the_docker_daemon_is_killed(cluster, second):
    second.kill()
    away(cluster)
    second.start()
    down_then_up_again(cluster)


def test_cluster_recovers_after_power_loss(cluster, second):
    second.cut_power()
    second.start()
    down_then_up_again(cluster)


def test_stop_command_fails_while_docker_is_down_and_succeeds_once_docker_is_back(cluster, second):
    second.stop()
    result = cluster.run("stop", "--yes", "slurm")
    assert result.returncode == os.EX_UNAVAILABLE
    assert "  name:           slurm\n" in cluster.ok("list")
    second.start()
    cluster.ok("stop", "--yes", "slurm")
    with second.client() as client:
        assert client.containers.list(all=True) == []
        assert client.volumes.list() == []
        assert [network.name for network in client.networks.list() if network.name.startswith("slurm")] == []
    assert cluster.ok("list") == "No clusters found.\n"


def test_start_command_can_be_rerun_after_the_docker_daemon_is_killed(new_user, second, cluster):
    user = Inside(new_user("halfway").home, second)
    write(user)
    starting = user.begin("start", "slurm", stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    for line in starting.stderr:
        if line.startswith("Waiting for "):
            break
    second.kill()
    second.start()
    output, errors = starting.communicate(timeout=200)
    assert starting.returncode in (4, os.EX_UNAVAILABLE), output + errors
    assert "Traceback" not in errors
    user.ok("start", "slurm")
    assert user.ssh("hostname").strip() == "frontend001"
    user.ok("stop", "--yes", "slurm")
