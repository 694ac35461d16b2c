"""The autoscaler on the frontend keeps working through faults and changes. Most tests share one cluster."""

import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.e2e.managed import NAME, managed_cluster

import elasticluster
from elasticluster._node.autoscaler import installer
from elasticluster.cluster._frontend import layout
from elasticluster.cluster._managed import reserve
from elasticluster.engine._accounting.spans import PRECISION
from elasticluster.engine.managed.keys import list_boot_commands

pytestmark = [pytest.mark.e2e, pytest.mark.full]

HAS_RULE = "nft list tables | grep elasticluster-metadata; :"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with managed_cluster("ec2", tmp_path_factory.mktemp("managed")) as cluster:
        cluster.ok("start", NAME)
        yield cluster
        cluster.ok("stop", "--yes", NAME)
        assert not cluster.cloud.leftovers()


def submit(cluster, command="true"):
    return cluster.shell(f"sbatch --parsable --chdir=/tmp --output=/dev/null --wrap '{command}'").strip()


def assert_job_runs_and_its_worker_leaves(cluster, job=None):
    job = job or submit(cluster)
    cluster.wait_for_empty_queue()
    assert cluster.list_job_states(f"--jobs={job}") == ["COMPLETED"]
    cluster.wait_for(lambda: cluster.count_workers() == 0)
    assert "Could not add" not in cluster.read_log()


def test_killed_autoscaler_restarts_and_finishes_launching_the_worker(cluster):
    pid, job = cluster.read_pid(), submit(cluster)
    cluster.wait_for(cluster.count_workers)
    cluster.root(f"kill -9 {pid}")
    assert_job_runs_and_its_worker_leaves(cluster, job)
    assert cluster.read_pid() not in (0, pid)


def test_autoscaler_key_is_authorized_even_if_the_login_user_is_created_late(cluster):
    """The containers share /home, where the key already is, so their own user data has nothing to do."""
    record = cluster.record
    [command] = list_boot_commands(record, replace(record.nodes[0].spec, image_user="late"))
    cluster.root(
        f"{shlex.join(command)} && sleep 2 && useradd --create-home --home-dir /srv/late late && "
        "runuser -l late -c 'mkdir .ssh; printf own >.ssh/new; mv .ssh/new .ssh/authorized_keys'"
    )
    expected = f"own\n{record.autoscaler.public_key} elasticluster-autoscaler\n"
    cluster.wait_for(lambda: cluster.root("cat /srv/late/.ssh/authorized_keys") == expected, timeout=120)


def test_autoscaler_and_metadata_firewall_rule_survive_a_reboot(cluster):
    cluster.cloud.machines.reboot(cluster.frontend)
    cluster.wait_for(lambda: "is UP" in cluster.root("scontrol ping; :"))
    assert cluster.root(HAS_RULE)
    assert_job_runs_and_its_worker_leaves(cluster)
    cluster.root("systemctl restart nftables")  # which flushes all tables
    assert cluster.root(HAS_RULE)


def test_setup_upgrades_the_autoscaler_service_only_if_the_new_version_runs(cluster, tmp_path):
    def read_version():
        return cluster.root(f"readlink {installer.CURRENT}").strip()

    package = shutil.copytree(Path(elasticluster.__file__).parent, tmp_path / "elasticluster")
    program = package / "cluster/_managed/service.py"
    working, version, pid = program.read_text(), read_version(), cluster.read_pid()

    program.write_text("import a_missing_dependency\n")
    result = cluster.run("setup", NAME, PYTHONPATH=str(tmp_path))
    assert result.returncode
    assert "a_missing_dependency" in result.stderr
    assert (read_version(), cluster.read_pid()) == (version, pid)

    program.write_text(
        working.replace("def serve() -> int:", "def serve():\n    log_event(Notice('Upgraded'))")
    )
    command, env = [sys.executable, "-m", "elasticluster", "setup", NAME], {"PYTHONPATH": str(tmp_path)}
    with subprocess.Popen(command, env=cluster.environment | env) as setup:
        cluster.wait_for(lambda: len(cluster.root(f"ls {installer.VERSIONS}").split()) == 4)
        setup.kill()
    assert (read_version(), cluster.read_pid()) == (version, pid)

    cluster.ok("setup", NAME, PYTHONPATH=str(tmp_path))
    assert read_version() == cluster.record.autoscaler.version != version
    assert {*cluster.root(f"ls -A {installer.VERSIONS}").split()} == {"current", version, read_version()}
    assert_job_runs_and_its_worker_leaves(cluster)
    assert "Upgraded" in cluster.read_log()
    assert "Installing" not in cluster.ok("setup", NAME)  # the previous version is still there


@pytest.mark.parametrize(
    "damage",
    [
        f"rm -r {installer.VERSIONS}",
        f"rm -r {installer.CURRENT}/lib/*/site-packages/botocore",  # which the store does not need
        f"rm -r {layout.HOME}",
    ],
    ids=["software", "dependency", "state"],
)
def test_setup_repairs_a_damaged_autoscaler_installation(cluster, damage):
    cluster.root(f"{damage}; systemctl restart {layout.UNIT}; :")
    status = cluster.run("status", NAME)
    # Without its cloud library, the autoscaler still runs, but every round fails.
    assert status.returncode == 4 or "No module named 'botocore'" in status.stdout, status.stdout
    cluster.ok("setup", NAME)
    cluster.ok("autoscale", "--once", NAME)
    assert "No module named" not in cluster.ok("status", NAME)


def test_new_workers_get_custom_playbook_and_files(cluster, tmp_path):
    directory = cluster.home / ".elasticluster"
    (directory / "motd.txt").write_text("beside\n")
    (tmp_path / "named.txt").write_text("named\n")
    (directory / "after.yml").write_text(
        "- hosts: slurm_worker\n  gather_facts: false\n  tasks:\n"
        "    - copy: {src: motd.txt, dest: /etc/one, mode: '0644'}\n"
        "    - copy: {src: '{{ my_file }}', dest: /etc/two, mode: '0644'}\n"
    )
    cluster.configure({"after": "after.yml", "global_var_my_file": f"{tmp_path}/named.txt"})
    cluster.ok("setup", NAME)
    job = submit(cluster, "until cat /etc/one /etc/two >~/both; do sleep 1; done")
    assert_job_runs_and_its_worker_leaves(cluster, job)
    assert cluster.shell("cat both").split() == ["beside", "named"]
    assert not cluster.root(f"find {installer.INPUTS} -name config -o -name '*.key'")
    cluster.configure()
    cluster.ok("setup", NAME)


def test_paused_worker_is_resumed_instead_of_being_replaced(cluster):
    job = submit(cluster, "touch ~/running; until [ -e ~/finish ]; do sleep 1; done")
    cluster.wait_for(lambda: "running" in cluster.shell("ls"))
    before = cluster.cloud.instances()
    cluster.ok("pause", "--yes", NAME)
    assert f"Released job {job}." in cluster.ok("resume", NAME, "--release")
    assert cluster.cloud.instances() == before
    cluster.shell("touch finish")
    assert_job_runs_and_its_worker_leaves(cluster, job)


def test_pause_from_another_computer_during_a_scale_up_is_not_charged(cluster, tmp_path):
    cluster.configure(hourly_cost="3600", budget="1000000")  # the cost is in node-seconds
    cluster.ok("setup", NAME)
    shutil.copytree(
        cluster.home / ".elasticluster", tmp_path / ".elasticluster", ignore=lambda *_: ["storage"]
    )
    cluster.ok("export", NAME, "--save-keys", "--yes", "-o", f"{tmp_path}/cluster.zip")
    cluster.ok("import", f"{tmp_path}/cluster.zip", "--yes", HOME=str(tmp_path))
    before, began = cluster.status()["cost"]["spent"], time.time()

    job = submit(cluster)
    cluster.wait_for(cluster.count_workers)
    cluster.ok("pause", "--yes", NAME, HOME=str(tmp_path))
    most = before + 2 * (time.time() - began + 10)
    time.sleep(PRECISION + 10)  # a shorter pause would be within the ledger's tolerance
    cluster.ok("resume", NAME)

    ledger, log = cluster.record.ledger, cluster.ok("logs", NAME).rpartition("setup finished")[2]
    assert "pause finished" not in log, "the pause reached the frontend's record, so the round had ended"
    assert before - PRECISION < ledger.spent - ledger.uncharged < most
    assert " resume finished" in log
    assert "was lost" not in log
    cluster.wait_for_empty_queue()
    assert cluster.list_job_states(f"--jobs={job}") == ["COMPLETED"]
    cluster.configure()
    cluster.ok("setup", NAME)


def test_managed_autoscaler_can_be_disabled_and_reenabled(cluster):
    cluster.configure(autoscaler=None)
    cluster.ok("setup", NAME)
    assert (cluster.record.autoscaler, cluster.record.stored_on) == (None, "")
    paths = f"{layout.HOME} {installer.VERSIONS} {installer.UNITS}/{layout.UNIT} {installer.METADATA_RULES}"
    assert not cluster.root(f"ls -d {paths} 2>/dev/null; {HAS_RULE}")
    assert "autoscaler" not in cluster.shell("cat .ssh/authorized_keys")

    cluster.ok("resize", NAME, "--add", "1:compute")
    cluster.configure()
    cluster.ok("setup", NAME)
    assert_job_runs_and_its_worker_leaves(cluster)


def test_autoscaling_continues_while_the_home_file_system_is_full(tmp_path):
    with managed_cluster("ec2", tmp_path) as cluster:
        cluster.cloud.machines.limit_home("size=220m,nr_inodes=500")
        cluster.ok("start", NAME)

        cluster.shell("mkdir many; seq -f many/%g 500 | xargs touch 2>/dev/null; ! touch one-more")
        assert_job_runs_and_its_worker_leaves(cluster)
        cluster.shell("rm -r many")

        cluster.root(  # as on most images, the record is now on the same file system
            f"set -e; systemctl stop {layout.UNIT}; rm {layout.HOME}/.reserve-*;"
            f"cp -a {layout.HOME} /home/state; mount --bind /home/state {layout.HOME};"
            f"systemctl start {layout.UNIT}"
        )
        cluster.wait_for(lambda: cluster.root(f"ls -A {layout.HOME}").count("reserve") == reserve.PIECES)
        assert "No space left" in cluster.shell("cat /dev/zero 2>&1 >large; :")
        cluster.wait_for(lambda: "is full" in cluster.read_log())
        cluster.shell("cat /dev/zero 2>/dev/null >>large; :")
        assert_job_runs_and_its_worker_leaves(cluster)
        assert cluster.read_log().count("Added compute001") == 2
        cluster.ok("stop", "--yes", NAME)
