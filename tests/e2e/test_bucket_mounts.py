"""Everyday commands in a mounted bucket, and a mount that fails, on containers with a real S3 server."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import pytest
from docker import DockerClient
from tests.clouds.seaweed import S3Server, s3_server
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("micromamba")]

PREFIX = "Müller/run (2) 10:30 {{ 7*7 }} %i%41 $(id) 'a\" *#"
CONFIGURATION = """
[cloud/local]
provider=docker
image_cache_gb=0

[login/local]
image_user=cluster

[setup/batch]
frontend_groups={system}_master
compute_groups={system}_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_gridengine_mpi=no
global_var_common_login_tools=no

[cluster/slurm]
cloud=local
login=local
setup=batch
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
compute_nodes=1

[cluster/slurm/compute]
buckets=s3:genomes/human:/data:ro
    s3:results/{prefix}:/results
bucket_endpoint={endpoint}
bucket_key_file=accessKeys.csv
"""
SUBMIT = {
    "slurm": "sbatch -o /dev/null {0}",
    "gridengine": "qsub -cwd -j y -o /dev/null {0}",
    "condor": """condor_submit executable={0} 'requirements=regexp("^c", Machine)' -queue 1 </dev/null""",
}
STAGING = """set -e
ls -l /data >/dev/null
cp -a /data copy && cp -a copy /results/
python3 -c 'import shutil; shutil.copytree("/data", "tree"); shutil.copy2("tree/chr1", "/results/edited")'
sed -i s/GAT/CAT/ /results/edited
cp -p tree/chr1 /results/moved && mv /results/moved moved
"""
UNIT = "elasticluster-bucket@data"


class Cluster(NamedTuple):
    user: Any
    system: str

    def on_worker(self, command: str) -> str:
        return str(self.user.ok("ssh", "slurm", "-n", "compute001", "--", command))

    def submit(self, name: str, command: str) -> None:
        script = f"#!/bin/sh\ncd {self.user.ssh('pwd').strip()}\n{command}\n"
        upload = f"cat >{name} && chmod +x {name} && {SUBMIT[self.system].format(name)}"
        self.user.ok("ssh", "slurm", "--", upload, stdin=script)

    def read(self, name: str) -> str:
        return str(self.user.ssh(f"cat {name} 2>/dev/null || true"))

    def reports(self, text: str) -> bool:
        return text in json.dumps(json.loads(self.user.run("status", "--json", "slurm").stdout))


def wait_for(look: Callable[[], object]) -> None:
    deadline = time.monotonic() + 120
    while not look():
        assert time.monotonic() < deadline
        time.sleep(2)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory, gateway: str) -> Iterator[S3Server]:
    with s3_server(tmp_path_factory.mktemp("s3"), gateway) as running:
        yield running


@pytest.fixture(scope="module", params=SUBMIT)
def cluster(
    request: pytest.FixtureRequest, new_user: Any, engine: DockerClient, server: S3Server
) -> Iterator[Cluster]:
    user = new_user("mounts")
    image = slurm_image(engine.api) if request.param == "slurm" else "debian-13"
    key = "\ufeffAccess key ID,Secret access key\r\n{},{}\r\n".format(*server.keys["cluster"])
    (user.home / "accessKeys.csv").write_text(key)
    text = CONFIGURATION.format(system=request.param, image=image, prefix=PREFIX, endpoint=server.url)
    user.configure(text.replace("accessKeys.csv", str(user.home / "accessKeys.csv")))
    try:
        user.ok("start", "slurm", timeout=1800)
        yield Cluster(user, request.param)
    finally:
        user.ok("stop", "--yes", "slurm")


slurm_only = pytest.mark.parametrize("cluster", ["slurm"], indirect=True)


@slurm_only
def test_everyday_commands_work_in_a_bucket_whose_prefix_is_any_text(
    cluster: Cluster, server: S3Server
) -> None:
    assert cluster.on_worker(f"exec 2>&1; {STAGING}") == ""
    expected = [f"{PREFIX}/copy/chr1", f"{PREFIX}/edited"]
    wait_for(lambda: server.list_keys("results") == expected)
    assert server.read("results", f"{PREFIX}/edited") == b"CATTACA\n"


@slurm_only
def test_pending_upload_is_found_below_such_a_prefix(cluster: Cluster) -> None:
    flush = "sudo /usr/local/libexec/elasticluster-storage/buckets flush next"
    output = cluster.on_worker(f"exec 3>/results/open; echo x >&3; {flush}")
    assert "failed '/results/open' not uploaded: still open for writing" in output


def test_node_takes_no_jobs_until_its_failed_mount_is_back(cluster: Cluster) -> None:
    cluster.submit(
        "long", "echo started >long.out; until test -e go; do sleep 1; done; echo ended >>long.out"
    )
    wait_for(lambda: cluster.read("long.out"))
    cluster.on_worker(f"sudo systemctl stop {UNIT}")
    reason = "a bucket has failed" if cluster.system == "gridengine" else "the mount at /data is down"
    wait_for(lambda: cluster.reports(reason))
    cluster.submit("late", "cat /data/chr1 >late.out 2>&1")
    cluster.user.ssh("touch go")
    wait_for(lambda: cluster.read("long.out") == "started\nended\n")
    time.sleep(8)  # more than a scheduling interval
    cluster.on_worker(f"sudo systemctl start {UNIT}")
    wait_for(lambda: cluster.read("late.out"))
    assert cluster.read("late.out") == "GATTACA\n"
    assert not cluster.reports(reason)


@slurm_only
def test_node_takes_no_jobs_while_its_bucket_is_unreachable(cluster: Cluster, server: S3Server) -> None:
    server.stop()
    try:
        wait_for(lambda: "cannot be listed" in cluster.user.ssh("sinfo -h -o %E"))
    finally:
        server.start()
    assert cluster.user.ssh("timeout 180 srun cat /data/chr1") == "GATTACA\n"
