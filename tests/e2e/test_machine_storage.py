"""Scratch space on NVMe disks and buckets on a real S3 server, from one virtual machine that runs Slurm.

The tests run in order.
"""

from __future__ import annotations

import hashlib
import os
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds.seaweed import S3Server, s3_server
from tests.clouds.virtual.image import SLURM, disk
from tests.clouds.virtual.provider import SERVICE, VirtualMachines

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("micromamba")]

CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/slurm]
provider=ansible
node_groups=slurm_master,slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no

[cluster/slurm]
cloud=virtual
login=debian
setup=slurm
image_id={image}
flavor=2-1536
node_nodes=1
start_timeout=1800
ssh_probe_timeout=60
local_disks={disks}
service_port={port}
volumes=keep:1:/keep
scratch=/scratch
buckets=s3:genomes/human:/data:ro, s3:results:/results
bucket_endpoint=http://{service}
bucket_key_file={key}
"""
DISK_SIZE = 256 * 2**20
BOOT = 1800  # seconds that a machine may take: its processor is emulated
JOB = "srun sh -c 'cd $TMPDIR; pwd; stat -c %a .; findmnt -bno SIZE -T .; cp /data/chr1 .; cat chr1'"
SLOW_WRITER = (
    "sbatch --parsable --wrap='head -c 5M /dev/urandom >payload; "
    "{ touch opened; until [ -e proceed ]; do sleep 1; done; cat payload; } >/results/payload'"
)


def wait_for(look: Callable[[], object]) -> None:
    """Poll slowly: each login takes a second of emulated CPU time."""
    deadline = time.monotonic() + BOOT
    while not look():
        assert time.monotonic() < deadline
        time.sleep(10)


def erase(path: Path) -> None:
    path.write_bytes(b"")
    os.truncate(path, DISK_SIZE)


def digest(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[S3Server]:
    with s3_server(tmp_path_factory.mktemp("s3")) as running:
        yield running


@pytest.fixture(scope="module")
def disks(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a directory with two blank disks, and one with someone else's file system."""
    folder = tmp_path_factory.mktemp("disks")
    for name in ("first", "second", "foreign"):
        erase(folder / name)
    subprocess.run(["mke2fs", "-q", "-t", "ext4", folder / "foreign"], check=True)
    return folder


@pytest.fixture(scope="module")
def cluster(
    new_user: Any,
    engine: DockerClient,
    tmp_path_factory: pytest.TempPathFactory,
    server: S3Server,
    disks: Path,
) -> Iterator[Any]:
    folder, user = tmp_path_factory.mktemp("machines"), new_user("storage")
    image = disk(engine.api, packages=(*SLURM, "mdadm", "rclone", "fuse3"))
    key = server.write_key(user.home / "bucket.key")
    user.configure(
        CONFIGURATION.format(
            folder=folder, image=image, disks=disks, port=server.port, service=SERVICE, key=key
        )
    )
    user.cloud, user.foreign = VirtualMachines(str(folder)), digest(disks / "foreign")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PYTHONPATH", str(Path(__file__).parents[2]), prepend=":")
        try:
            user.started = user.run("start", "slurm", timeout=2 * BOOT)
            assert user.started.returncode == 0, user.started.stderr
            yield user
            user.ok("stop", "--yes", "slurm")
        finally:
            left = user.cloud.stop_all()
        assert left == []


def check_job(cluster: Any) -> None:
    """Run a job that copies a file from a bucket to its private directory, which spans both blank disks."""
    directory, mode, size, text = cluster.ssh(JOB).split()
    assert (directory.rpartition("-")[0], mode, text) == ("/scratch/.jobs/slurm", "700", "GATTACA")
    assert 1.5 * DISK_SIZE < int(size) < 2 * DISK_SIZE
    wait_for(lambda: cluster.ssh("ls -A /scratch/.jobs") == "")


def restart(cluster: Any, meanwhile: Callable[[], None]) -> None:
    """Stop and start the machine behind ElastiCluster's back, so that no setup repairs anything."""
    (machine,) = (path.name for path in cluster.cloud.folder.iterdir() if path.is_dir())
    cluster.ssh("sync")
    cluster.cloud.pause_instance(machine)
    meanwhile()
    cluster.cloud.resume_instance(machine)
    wait_for(lambda: cluster.run("ssh", "slurm", "--", "systemctl is-active slurmd").returncode == 0)


def test_job_reads_a_bucket_and_writes_to_its_scratch_directory(cluster: Any) -> None:
    assert "is left alone: it holds ext4" in cluster.started.stderr
    assert "/scratch on node nodes to be erased" in cluster.run("pause", "--dry-run", "slurm").stderr
    check_job(cluster)


def test_scratch_files_survive_a_reboot_and_buckets_are_mounted_again(cluster: Any) -> None:
    cluster.ssh("echo fast >/scratch/file; echo safe >/keep/file; mkdir /scratch/.jobs/slurm-interrupted")
    restart(cluster, lambda: None)
    assert cluster.ssh("cat /scratch/file") == "fast\n"
    check_job(cluster)


def test_jobs_run_again_after_scratch_disks_are_erased(cluster: Any, disks: Path) -> None:
    def erase_both() -> None:
        erase(disks / "first")
        erase(disks / "second")

    restart(cluster, erase_both)
    assert cluster.ssh("ls /scratch") == "lost+found\n"
    check_job(cluster)


def test_scratch_setup_does_not_overwrite_a_volume_or_an_unrelated_disk(cluster: Any, disks: Path) -> None:
    assert cluster.ssh("cat /keep/file") == "safe\n"
    assert digest(disks / "foreign") == cluster.foreign


def test_bucket_upload_completes_before_worker_is_removed(cluster: Any, server: S3Server) -> None:
    job = cluster.ssh(SLOW_WRITER).strip()
    wait_for(lambda: cluster.ssh("ls").count("opened"))
    server.freeze()
    try:
        expected = cluster.ssh("touch proceed; sha256sum payload").split()[0]
        wait_for(lambda: job not in cluster.ssh("squeue --noheader --format=%i").split())
        words = ["remove-node", "--yes", "--no-setup", "--discard-data", "slurm", "node001"]  # it has /home
        with cluster.begin(*words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as removal:
            assert any("Waiting for pending uploads" in line for line in removal.stdout)
            server.thaw()
            output = removal.stdout.read()
    finally:
        server.thaw()
    assert (removal.returncode, "not uploaded" in output) == (0, False), output
    assert not any(path.is_dir() for path in cluster.cloud.folder.iterdir())
    assert hashlib.sha256(server.read("results", "payload")).hexdigest() == expected
    assert server.list_keys("results") == ["payload"]
