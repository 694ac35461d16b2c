"""Many commands on a real node, whose OpenSSH 10 has its default limits and penalties."""

import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from tests.support.e2e import custom_playbook

import elasticluster

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]


@pytest.fixture(scope="module")
def cluster(user):
    custom_playbook.write(user, compute_nodes=0)
    user.ok("start", "slurm")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("HOME", str(user.home))
        yield elasticluster.load("slurm")
    user.ok("stop", "--yes", "slurm")


def test_server_has_the_default_limits_and_penalties(cluster):
    settings = cluster.exec("sudo sshd -T").stdout.splitlines()
    assert {"maxsessions 10", "maxstartups 10:30:100"} <= {*settings}
    assert any(line.startswith("persourcepenalties ") and " noauth:1 " in line for line in settings)


@pytest.mark.parametrize("threads", [1, 32])
def test_thousand_calls_succeed(cluster, threads):
    with ThreadPoolExecutor(threads) as pool:
        results = pool.map(cluster.exec, [f"echo {number}" for number in range(1000)])
        assert [int(result.stdout) for result in results] == [*range(1000)]


@pytest.mark.parametrize("processes", [1, 32])
def test_two_hundred_ssh_commands_succeed(cluster, user, processes):
    with ThreadPoolExecutor(processes) as pool:
        assert [*pool.map(lambda _: user.ssh("true"), range(200))] == [""] * 200


def test_timeout_ends_processes_of_root_and_daemons(cluster):
    command = "sudo -E setsid -f sleep 701; sudo sleep 702 & cd /tmp && timeout 900 sleep 703 >log"
    with pytest.raises(subprocess.TimeoutExpired):
        cluster.exec(command, timeout=5)
    assert "sleep" not in cluster.exec("cat /proc/[0-9]*/comm", check=False).stdout


def test_groups_are_current_after_a_setup_by_another_process(cluster, user):
    cluster.exec("sudo groupadd lab && sudo usermod -aG lab $USER")
    user.ok("setup", "slurm")
    assert "lab" in cluster.exec("id -nG").stdout.split()


def test_commands_work_after_another_process_has_paused_and_resumed(cluster, user):
    cluster.exec("true")
    user.ok("pause", "--yes", "slurm")
    with pytest.raises(elasticluster.exceptions.ReadinessError, match="paused"):
        cluster.exec("true")
    user.ok("resume", "slurm")
    assert cluster.exec("echo back").stdout == "back\n"
