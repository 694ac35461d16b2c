"""Slurm with NFS, a bucket and pull mode, on three virtual machines that simulate Ubuntu 26.04.

With ``LIFECYCLE_KEEP=DIRECTORY``, a failed run keeps its machines, and the next resumes at that step.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from pathlib import Path

import pytest
from docker import DockerClient
from tests.clouds.seaweed import S3Server, s3_server
from tests.clouds.virtual.provider import SERVICE, VirtualMachines
from tests.clouds.virtual.ubuntu import ubuntu_disk
from tests.lifecycle.cluster import ClusterUnderTest
from tests.support.e2e import ubuntu
from tests.support.e2e.lifecycle_runner import KEEP

from elasticluster.cluster._frontend.bundle import LOCKS

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.requires("micromamba")]

ROOT = Path(__file__).parents[2]
CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/slurm]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_slurm_cgroup_conf={{SystemdTimeout: 120000}}
global_var_slurm_conf={{MessageTimeout: 100}}
setup_mode=pull
ansible_timeout=120
{setup}

[cluster/slurm]
cloud=virtual
login=debian
setup=slurm
image_id={image}
flavor=1-1024
frontend_nodes=1
compute_nodes=2
ssh_to=frontend
start_timeout=3600
ssh_probe_timeout=120
service_port={port}

[cluster/slurm/compute]
buckets=s3:results:/results
bucket_endpoint=http://{service}
bucket_key_file={key}
"""
WORKERS = ["compute001", "compute002"]


def install_client(directory: Path) -> Path:
    """Install ElastiCluster for Python 3.14 with a frontend's dependencies, and return that interpreter."""
    prefix, python = ROOT / ".cache/python-3.14", directory / "bin/python"
    if not (prefix / "bin/python").exists():
        command = ["micromamba", "create", "-qy", f"--prefix={prefix}", "-c", "conda-forge", "python=3.14"]
        subprocess.run(command, check=True)
    uv = [sys.executable, "-m", "uv", "--quiet"]
    subprocess.run([*uv, "venv", "--allow-existing", f"--python={prefix}/bin/python", directory], check=True)
    for source in (f"--requirements={LOCKS}/openstack.txt", f"--editable={ROOT}"):
        subprocess.run([*uv, "pip", "install", f"--python={python}", "--no-deps", source], check=True)
    return python


def start(cluster: ClusterUnderTest, _server: S3Server) -> None:
    output = cluster.run("start", "slurm")
    assert "Your cluster `slurm` is ready!" in output
    cluster.refresh_ssh_config()


def check_first_boot(cluster: ClusterUnderTest, _server: S3Server) -> None:
    ubuntu.check_platform(cluster)
    ubuntu.check_first_boot(cluster)


def check_pull_mode(cluster: ClusterUnderTest, _server: S3Server) -> None:
    """One worker has configured itself, and has mounted ``/home`` meanwhile."""
    report = "if [ -d /run/elasticluster-pull ]; then stat -fc %T .; fi"
    assert cluster.ssh(f"srun --nodes=2 sh -c '{report}'").split() == ["nfs"]


def check_bucket(cluster: ClusterUnderTest, server: S3Server) -> None:
    cluster.ssh("echo shared >input; srun --nodes=2 sh -c 'cp input /results/$(hostname)'")

    def check_uploads() -> None:
        assert server.list_keys("results") == WORKERS

    cluster.retry(check_uploads)
    assert [server.read("results", name) for name in WORKERS] == [b"shared\n"] * 2


def check_apparmor(cluster: ClusterUnderTest, _server: S3Server) -> None:
    """After a reload, as at boot, the profile allows the bucket's mount point and still denies others."""
    script = """
        systemctl reload apparmor; systemctl restart elasticluster-bucket@results; cat /results/compute001
        mkdir -p /elsewhere; timeout 120 rclone mount /srv /elsewhere 2>&1 || echo status $?
    """
    output = cluster.ssh("sudo sh -e", node=WORKERS[1], stdin=script)
    assert (output.startswith("shared\n"), output.endswith("status 1\n")) == (True, True), output
    denials = cluster.ssh("sudo dmesg | grep DENIED", node=WORKERS[1]).splitlines()
    (denial,) = {line.split(" name=")[1].split()[0] for line in denials if 'class="mount"' in line}
    assert denial == '"/elsewhere/"'


def check_log_bundle(cluster: ClusterUnderTest, _server: S3Server) -> None:
    cluster.retry(lambda: ubuntu.check_log_bundle(cluster))  # an emulated node may miss the deadline


def stop(cluster: ClusterUnderTest, _server: S3Server) -> None:
    cluster.run("stop", "--yes", "slurm")


STEPS = [start, check_first_boot, check_pull_mode, check_bucket, check_apparmor, check_log_bundle, stop]


def test_slurm_cluster_works_on_simulated_ubuntu(engine: DockerClient, tmp_path: Path) -> None:
    home = Path(KEEP).absolute() / "ubuntu" if KEEP else tmp_path
    for name in ("machines", "s3"):
        (home / name).mkdir(parents=True, exist_ok=True)
    file, cloud = home / "progress.json", VirtualMachines(str(home / "machines"))
    progress = json.loads(file.read_text()) if file.exists() else {"passed": 0, "port": 0}
    environment = os.environ | {"HOME": str(home), "PYTHONPATH": str(ROOT)}
    cluster = ClusterUnderTest("slurm", "slurm", home / "config", home, environment, timeout=1200)
    cluster.program = [str(install_client(home / "client")), "-m", "elasticluster"]
    values = {"folder": cloud.folder, "image": ubuntu_disk(engine.api), "setup": ubuntu.SETUP}
    try:
        with s3_server(home / "s3", port=progress["port"]) as server:
            key = server.write_key(home / "bucket.key")
            cluster.config.write_text(
                CONFIGURATION.format(port=server.port, service=SERVICE, key=key, **values)
            )
            for number, step in [*enumerate(STEPS)][progress["passed"] :]:
                file.write_text(json.dumps({"passed": number, "port": server.port}))
                print(time.strftime("%T"), step.__name__, flush=True)  # noqa: T201
                step(cluster, server)
    except BaseException as error:
        error.add_note(f"Command log: {cluster.log}")
        if KEEP:
            error.add_note(f"To destroy the machines: kill $(cat {cloud.folder}/*/pid); rm -r {home}")
        else:
            cloud.stop_all()
        raise
    file.unlink()
    assert cloud.stop_all() == []
