"""Scratch space and buckets on containers, with a real S3 server. The Slurm tests run in order."""

from __future__ import annotations

import time
import zipfile
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds.seaweed import S3Server, s3_server
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("micromamba")]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=cluster

[setup/batch]
frontend_groups={master}
compute_groups={worker}
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_login_tools=no

[cluster/slurm]
cloud=local
login=local
setup=batch
image_id={image}
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=1

[cluster/slurm/compute]
"""
BUCKETS = "s3:genomes/human:/data:ro, s3:results:/my-results, s3:public:/public:public"
CONDOR_JOB = 'executable=job\noutput=out\nlog=log\nrequirements=regexp("compute", Machine)\nqueue'


def wait_for(look: Callable[[], object]) -> None:
    deadline = time.monotonic() + 300
    while not look():
        assert time.monotonic() < deadline
        time.sleep(1)


def on_worker(user: Any, command: str, node: str = "compute001") -> str:
    return str(user.ok("ssh", "slurm", "-n", node, "--", command))


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory, gateway: str) -> Iterator[S3Server]:
    with s3_server(tmp_path_factory.mktemp("s3"), gateway) as running:
        yield running


@pytest.fixture(scope="class")
def cluster(new_user: Any, engine: DockerClient, server: S3Server) -> Iterator[Any]:
    user = new_user("storage")
    base = CONFIGURATION.format(master="slurm_master", worker="slurm_worker", image=slurm_image(engine.api))
    key = server.write_key(user.home / "bucket.key")
    access = f"bucket_endpoint={server.url}\nbucket_key_file={key}\n"
    user.edit = lambda buckets=BUCKETS, scratch="/scratch": user.configure(
        f"{base}{access}buckets={buckets}\nscratch={scratch}\n"
    )
    user.edit()
    try:
        user.ok("start", "slurm", timeout=1800)
        yield user
    finally:
        user.ok("stop", "--yes", "slurm")


class TestSlurm:
    def test_job_gets_a_private_tmpdir_that_is_deleted_when_the_job_ends(self, cluster: Any) -> None:
        script = "stat -c '%n %a' $TMPDIR; mkdir $TMPDIR/own; TMPDIR=$TMPDIR/own srun printenv TMPDIR"
        job = cluster.ok(
            "ssh", "slurm", "--", "sbatch --wait --parsable -o out", stdin=f"#!/bin/sh\n{script}\n"
        )
        directory = f"/scratch/.jobs/slurm-{job.strip()}"
        assert cluster.ssh("cat out").split() == [directory, "700", f"{directory}/own"]
        wait_for(lambda: on_worker(cluster, "ls -A /scratch/.jobs") == "")

    def test_job_reads_and_writes_buckets(self, cluster: Any, server: S3Server) -> None:
        script = "cat /data/chr1 /public/notice >/my-results/joined; touch /data/new || echo read-only"
        assert cluster.ssh(f"srun sh -c '{script}'") == "read-only\n"
        wait_for(lambda: server.list_keys("results") == ["joined"])
        assert server.read("results", "joined") == b"GATTACA\nfor everyone\n"

    def test_bucket_key_is_readable_only_by_root_on_nodes_that_use_it(
        self, cluster: Any, server: S3Server
    ) -> None:
        key_id, secret = server.keys["cluster"]
        search = "grep -rlsFf - /etc /run /var/log /var/lib/elasticluster* /tmp /home/*/.ansible; true"

        def find(node: str, sudo: str) -> set[str]:
            found = cluster.ok("ssh", "slurm", "-n", node, "--", f"{sudo} {search}", stdin=secret)
            return {path.rsplit("/", 2)[0] for path in found.split()}

        assert find("compute001", "sudo") == {"/etc/elasticluster/storage/buckets"}
        assert find("compute001", "") == find("frontend001", "sudo") == set()
        bundle = cluster.home / "bundle.zip"
        outputs = [
            on_worker(cluster, "sudo sh -c 'cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ; journalctl'"),
            cluster.run("-vvvv", "setup", "slurm").stderr,
            cluster.ok("config", "show", "slurm"),
            cluster.ok("status", "--json", "slurm"),
            cluster.ok("logs", "--bundle", str(bundle), "slurm"),
        ]
        with zipfile.ZipFile(bundle) as archive:
            outputs += [archive.read(name).decode(errors="replace") for name in archive.namelist()]
        assert [text for text in outputs if secret in text or key_id in text] == []
        stored = (path for path in (cluster.home / ".elasticluster").rglob("*") if path.is_file())
        assert {path.name for path in stored if secret.encode() in path.read_bytes()} <= {
            "slurm.json",
            "slurm.json.bak",
        }

    @pytest.mark.parametrize(
        ("bucket", "expected"),
        [
            ("s3:private:/other", "s3:private denied access: the key in bucket_key_file needs s3:ListBucket"),
            ("s3:genomes:/other", "s3:genomes denied writing: the key in bucket_key_file needs s3:PutObject"),
            ("s3:missing:/other", "s3:missing does not exist"),
        ],
        ids=["reading", "writing", "missing"],
    )
    def test_unusable_bucket_is_reported_and_existing_mounts_are_kept(
        self, cluster: Any, bucket: str, expected: str
    ) -> None:
        cluster.edit(bucket)
        result = cluster.run("setup", "slurm")
        assert result.returncode != 0
        assert expected in " ".join((result.stdout + result.stderr).split())
        assert cluster.ssh("srun cat /data/chr1") == "GATTACA\n"

    def test_full_bucket_is_not_mounted_for_writing(self, cluster: Any, server: S3Server) -> None:
        server.exhaust_space("results/full")
        cluster.edit("s3:results/full:/other")
        result = cluster.run("setup", "slurm")
        assert result.returncode != 0
        assert "s3:results/full is not writable" in " ".join((result.stdout + result.stderr).split())
        assert "/other" not in on_worker(cluster, "findmnt -nlo TARGET -t fuse.rclone")

    def test_mistyped_prefix_is_reported(self, cluster: Any) -> None:
        cluster.edit(f"{BUCKETS}, s3:genomes/humen:/typo:ro, s3:genomes/human:/again:ro")
        warnings = " ".join(cluster.run("setup", "slurm").stderr.split())
        assert ("s3:genomes/humen is empty" in warnings, "human is empty" in warnings) == (True, False)

    def test_setup_rotates_the_bucket_key_but_defers_changes_to_a_mount_that_is_in_use(
        self, cluster: Any, server: S3Server
    ) -> None:
        job = cluster.ssh("sbatch --parsable --chdir=/public -o /dev/null --wrap='sleep 3000'").strip()
        wait_for(lambda: cluster.ssh(f"squeue -h -o %T -j {job}") == "RUNNING\n")
        server.write_key(cluster.home / "bucket.key", "rotated")
        cluster.edit("s3:results:/my-results", "/fast")
        result = cluster.run("setup", "slurm")
        assert result.returncode == 3, result.stderr
        assert "buckets: changed" in cluster.ok("status", "slurm")
        assert "/public keeps its old settings: it is in use" in result.stderr
        assert "bucket_key_file of compute nodes: previous key -> new key" in result.stdout + result.stderr
        assert cluster.ssh(f"squeue -h -o %T -j {job}; scancel {job}") == "RUNNING\n"
        assert cluster.ssh("srun printenv TMPDIR").startswith("/fast/.jobs/")
        assert on_worker(cluster, "findmnt -nlo TARGET -t fuse.rclone | sort").split() == [
            "/my-results",
            "/public",
        ]
        assert server.keys["cluster"][0] not in on_worker(
            cluster, "sudo grep -r . /etc/elasticluster/storage"
        )

    def test_bucket_is_remounted_after_rclone_is_killed(self, cluster: Any) -> None:
        on_worker(cluster, "sudo systemctl kill --signal=KILL 'elasticluster-bucket@my*'")
        wait_for(lambda: on_worker(cluster, "ls /my-results; true") == "joined\n")

    def test_node_takes_no_jobs_while_its_bucket_is_unavailable(self, cluster: Any, server: S3Server) -> None:
        server.stop()
        try:
            assert "refused" in on_worker(
                cluster, "sudo systemctl restart slurmd || sudo journalctl -u slurmd -n 9"
            )
            job = cluster.ssh("sbatch --parsable -o late --wrap='cat /my-results/joined'").strip()
            assert on_worker(cluster, "systemctl is-active slurmd; true") != "active\n"
        finally:
            server.start()
        wait_for(lambda: job not in cluster.ssh("squeue -h -o %i").split())
        assert cluster.ssh("cat late") == "GATTACA\nfor everyone\n"

    def test_added_worker_is_kept_until_its_writes_are_uploaded(self, cluster: Any, server: S3Server) -> None:
        cluster.ok("resize", "--add", "1:compute", "slurm", timeout=1800)
        assert cluster.ssh("srun -w compute002 printenv TMPDIR").startswith("/fast/.jobs/")
        on_worker(cluster, "sudo systemd-run sh -c 'exec sleep 3000 >/my-results/last'", "compute002")
        on_worker(cluster, "until echo precious >>/my-results/last; do sleep 1; done", "compute002")
        remove = ("remove-node", "--yes", "slurm", "compute002")
        refused = cluster.run(*remove, "--force")
        assert refused.returncode != 0
        assert "compute002 was kept: '/my-results/last' not uploaded: still open" in refused.stderr
        server.stop()
        try:
            on_worker(cluster, "sudo systemctl stop 'run-*.service'", "compute002")
            assert "connection refused" in cluster.run(*remove).stderr
        finally:
            server.start()
        cluster.ok(*remove)
        assert server.read("results", "last") == b"precious\n"

    def test_removing_storage_settings_removes_mounts_and_bucket_key(self, cluster: Any) -> None:
        cluster.edit("", "")
        cluster.ok("setup", "slurm")
        assert "/.jobs" not in cluster.ssh("srun printenv TMPDIR")
        left = "findmnt -t fuse.rclone; sudo find /etc/elasticluster/storage /var/lib/*-buckets -type f"
        assert on_worker(cluster, left) == ""


@pytest.mark.parametrize(
    ("master", "worker", "daemon", "submit"),
    [
        ("gridengine_master", "gridengine_worker", "gridengine-exec", "qsub -sync y -cwd -o out job"),
        ("condor_master", "condor_worker", "condor", f"echo '{CONDOR_JOB}' | condor_submit; condor_wait log"),
    ],
    ids=["gridengine", "htcondor"],
)
def test_non_slurm_schedulers_give_each_job_a_private_tmpdir(
    new_user: Any, master: str, worker: str, daemon: str, submit: str
) -> None:
    user = new_user("scratch")
    user.configure(
        CONFIGURATION.format(master=master, worker=worker, image="debian-13") + "scratch=/scratch\n"
    )
    source = "$(findmnt -no FSROOT -T . | tail -n 1)"  # HTCondor mounts the directory at /tmp
    script = f"#!/bin/sh\ncd $TMPDIR && echo x >file && echo $PWD:{source} && stat -c %a .\n"
    try:
        user.ok("start", "slurm", timeout=1800)
        user.ok("ssh", "slurm", "--", f"cat >job && chmod +x job && {submit}", stdin=script)
        directory, mode = user.ssh("cat out").split()
        assert ("/scratch/.jobs/" in directory, mode) == (True, "700"), directory
        wait_for(lambda: on_worker(user, "ls -A /scratch/.jobs") == "")
        assert "buckets check" in on_worker(user, f"systemctl show --property=ExecStartPre {daemon}")
    finally:
        user.ok("stop", "--yes", "slurm")
