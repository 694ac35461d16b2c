"""The full life cycle of a Slurm cluster in local containers."""

import configparser
import json
import os
import stat
import subprocess
import sys
import time

import pytest
from tests.support.e2e.images import mpi_image

pytestmark = [pytest.mark.e2e, pytest.mark.ordered]

RELEASES = [
    "debian-13",
    pytest.param("debian-12", marks=pytest.mark.full),
]
SCRIPT = """#!/bin/sh
#SBATCH --nodes=2
#SBATCH --output=/home/debian/job.out
srun hostname
"""


@pytest.fixture(scope="module", params=RELEASES)
def cluster(new_user, engine, request):
    """Start the default template, changing only the image.

    The Debian 13 image has the packages preinstalled; the tour test covers their installation.
    """
    user = new_user(request.param)
    user.spend()
    user.ok("list-templates")
    config = user.home / ".elasticluster/config"
    image = mpi_image(engine.api) if request.param == "debian-13" else request.param
    config.write_text(config.read_text().replace("image_id=debian-13", f"image_id={image}", 1))
    user.started = user.run("start", "slurm")
    assert user.started.returncode == 0, user.started.stdout + user.started.stderr
    yield user
    user.run("stop", "--yes", "--force", "slurm")


def test_start_prints_summary_and_ready_message(cluster):
    assert cluster.started.stdout.endswith("Your cluster `slurm` is ready!\n")
    assert "Frontend node: frontend001\n- frontend nodes: 1\n- compute nodes: 2\n" in cluster.started.stdout


def test_every_node_is_ready(cluster):
    nodes = json.loads(cluster.ok("list-nodes", "--json", "slurm"))["nodes"]
    assert {node["name"]: node["state"] for node in nodes} == dict.fromkeys(
        ("frontend001", "compute001", "compute002"), "ready"
    )


def test_srun_runs_on_both_compute_nodes(cluster):
    hosts = cluster.ssh("srun --nodes=2 hostname").split()
    assert sorted(hosts) == ["compute001", "compute002"]


def test_batch_job_with_srun_writes_to_shared_home(cluster):
    cluster.ok("ssh", "slurm", "--", "cat > job.sh", stdin=SCRIPT)
    cluster.ssh("sbatch --wait job.sh")
    for node in ("frontend001", "compute001", "compute002"):
        output = cluster.ok("ssh", "slurm", "-n", node, "--", "cat job.out")
        assert sorted(output.split()) == ["compute001", "compute002"]


def test_home_is_shared_across_nodes(cluster):
    cluster.ssh("echo hello > greeting")
    assert cluster.ok("ssh", "slurm", "-n", "compute002", "--", "cat greeting; whoami; pwd").split() == [
        "hello",
        "debian",
        "/home/debian",
    ]


def test_scheduler_uses_flavor_size_instead_of_host_size(cluster):
    assert cluster.ssh("sinfo --noheader -o '%D %c'").split() == ["2", "1"]


def test_gc3pie_config_describes_the_cluster(cluster):
    parsed = configparser.ConfigParser()
    parsed.read_string(cluster.ok("gc3pie-config", "slurm"))
    auth, resource = parsed["auth/elasticluster_slurm"], parsed["resource/elasticluster_slurm"]
    assert dict(resource) == {
        "enabled": "yes",
        "type": "slurm",
        "auth": "elasticluster_slurm",
        "transport": "ssh",
        "frontend": "127.0.0.1",
        "architecture": os.uname().machine,
        "max_cores": "2",
        "max_cores_per_job": "1",
        "max_memory_per_core": f"{cluster.ssh('sinfo --noheader -o %m').strip()}MiB",
        "max_walltime": "672 hours",
    }
    known_hosts = cluster.home / ".elasticluster/storage/slurm.known_hosts"
    options = ["-o", f"UserKnownHostsFile={known_hosts}", "-i", auth["keyfile"], "-p", auth["port"]]
    command = ["ssh", *options, f"{auth['username']}@{resource['frontend']}", "sinfo", "--version"]
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout.startswith("slurm")


def test_every_node_has_the_correct_hostname(cluster):
    for node in ("frontend001", "compute001"):
        assert cluster.ok("ssh", "slurm", "-n", node, "--", "hostname -f").strip() == node


def test_each_node_has_a_unique_host_key(cluster):
    lines = (cluster.home / ".elasticluster/storage/slurm.known_hosts").read_text().splitlines()
    assert len(lines) == 3
    assert len({line.split()[-1] for line in lines}) == 3


def test_stored_files_are_accessible_only_to_owner(cluster):
    for path in (cluster.home / ".elasticluster/storage").iterdir():
        assert stat.S_IMODE(path.stat().st_mode) & 0o077 == 0 or path.suffix == ".pub", path


def test_sftp_transfers_files_both_ways(cluster, tmp_path):
    here, back = tmp_path / "here.txt", tmp_path / "back.txt"
    here.write_text("data\n")
    batch = tmp_path / "batch"
    batch.write_text(f"put {here} there.txt\nget there.txt {back}\n")
    cluster.ok("sftp", "slurm", "--", "-b", str(batch))
    assert back.read_text() == "data\n"
    cluster.ok("sftp", "slurm", stdin=f"rename there.txt elsewhere.txt\nget elsewhere.txt {back}2\n")
    assert (tmp_path / "back.txt2").read_text() == "data\n"


def test_sftp_exit_status_is_passed_through(cluster, tmp_path):
    batch = tmp_path / "batch"
    batch.write_text("get no-such-file\n")
    assert cluster.run("sftp", "slurm", "--", "-b", str(batch)).returncode == 1


def test_ssh_passes_exit_status_and_standard_input_through(cluster):
    assert cluster.run("ssh", "slurm", "--", "exit 7").returncode == 7
    assert cluster.ok("ssh", "slurm", stdin="echo from stdin; hostname\n").split()[-1] == "frontend001"
    assert (
        cluster.ok("ssh", "slurm", "--", "-l", "debian", "echo", "options first").strip() == "options first"
    )


def test_status_reports_healthy_cluster_and_job_counts(cluster):
    cluster.ssh("sbatch --hold --output=/dev/null --wrap=true")
    status = json.loads(cluster.ok("status", "slurm", "--json"))
    cluster.ssh("scancel --user=debian")
    assert status["healthy"] is True
    found = [(one["instance_state"], one["reachable"], one["scheduler"]) for one in status["nodes"]]
    assert found == [("running", True, None)] + [("running", True, {"state": "idle", "reason": None})] * 2
    assert status["scheduler"]["partitions"] == [{"name": "main", "state": "up", "running": 0, "pending": 1}]
    assert cluster.ok("status", "slurm").endswith("\nCluster `slurm` is healthy.\n")


def test_status_reports_drained_worker_and_reason(cluster):
    cluster.ssh("sudo scontrol update nodename=compute002 state=drain reason='disk is full'")
    status = cluster.run("status", "slurm")
    cluster.ssh("sudo scontrol update nodename=compute002 state=resume")
    assert status.returncode == 4
    assert status.stdout.endswith(" is not healthy:\n  compute002: slurm: drained: disk is full\n")


def test_generated_ssh_config_works_with_ssh_and_scp(cluster, tmp_path):
    config, here = tmp_path / "ssh.conf", tmp_path / "here"
    cluster.ok("ssh-config", "slurm", "--output", str(config))
    here.write_text("data\n")
    commands = [
        ["ssh", "-F", config, "slurm", "hostname"],
        ["ssh", "-F", config, "slurm-compute002", "hostname"],
        ["scp", "-q", "-F", config, here, "slurm-compute001:by-scp"],
        ["ssh", "-F", config, "slurm", "cat by-scp"],
    ]
    said = [subprocess.run(one, capture_output=True, text=True, check=True).stdout for one in commands]
    assert said == ["frontend001\n", "compute002\n", "", "data\n"]


def test_documented_shell_loop_runs_a_command_on_every_node(cluster):
    elasticluster = f"{sys.executable} -m elasticluster"
    script = (
        f"for h in `{elasticluster} list-nodes slurm | grep '  -' | cut -d'-' -f2`; "
        f"do {elasticluster} ssh slurm -n $h -- hostname; done"
    )
    result = subprocess.run(
        ["bash", "-c", script], env=cluster.environment(), capture_output=True, text=True, check=True
    )
    assert result.stdout.split() == ["frontend001", "compute001", "compute002"]


def test_list_and_ssh_commands_work_while_docker_is_unreachable(cluster):
    away = cluster.environment() | {"DOCKER_HOST": "unix:///nonexistent/docker.sock"}
    for command in (["list"], ["list-nodes", "slurm"], ["ssh", "slurm", "--", "hostname"]):
        result = subprocess.run(
            [sys.executable, "-m", "elasticluster", *command],
            env=away,
            capture_output=True,
            text=True,
            check=False,
        )
        assert result.returncode == 0, result.stderr


def test_second_start_keeps_existing_instances(cluster):
    before = cluster.ok("list-nodes", "--json", "slurm")
    result = cluster.run("start", "--no-setup", "slurm")
    assert result.returncode == 0, result.stderr
    ids = [
        [node["instance_id"] for node in json.loads(text)["nodes"]]
        for text in (before, cluster.ok("list-nodes", "--json", "slurm"))
    ]
    assert ids[0] == ids[1]


def test_dry_runs_change_nothing(cluster):
    assert "  = compute001 (instance " in cluster.ok("start", "slurm", "--dry-run")
    assert "  - compute002 (instance " in cluster.ok("stop", "slurm", "--dry-run")
    assert cluster.ssh("hostname").strip() == "frontend001"


def test_ssh_reconnects_after_node_port_changes(cluster, engine):
    wanted = {"label": [f"elasticluster.uuid={cluster.uuids()[0]}", "elasticluster.node=compute001"]}
    (container,) = engine.containers.list(filters=wanted)
    before = cluster.ok("list-nodes", "slurm")
    container.restart()
    deadline = time.monotonic() + 60  # a restarted node needs a moment before it lets anybody in
    while cluster.run("ssh", "slurm", "-n", "compute001", "--", "hostname").stdout.strip() != "compute001":
        assert time.monotonic() < deadline
    assert cluster.ok("list-nodes", "slurm") != before


def test_stopping_the_cluster_leaves_no_resources(cluster, residue):
    (uuid,) = cluster.uuids()
    assert len(residue(uuid)) == 5
    cluster.ok("stop", "--yes", "slurm")
    assert residue(uuid) == []
    assert list((cluster.home / ".elasticluster/storage").glob("[!.]*")) == []
    assert cluster.ok("list") == "No clusters found.\n"
