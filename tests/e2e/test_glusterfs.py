"""GlusterFS on Slurm nodes that are both servers and clients. The tests run in order."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
from docker import DockerClient
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import glusterfs_image
from tests.support.e2e.nodes import container
from tests.support.e2e.outsider import NETWORK, create_outsider, list_listening_ports, run_in

pytestmark = [pytest.mark.e2e, pytest.mark.integration, pytest.mark.ordered]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/slurm]
provider=ansible
frontend_groups=slurm_master,glusterfs_server,glusterfs_client
compute_groups=slurm_worker,gluster_data,gluster_client
storage_groups=glusterfs_server
global_var_glusterfs_replicas=3
frontend_var_common_trusted_networks={trusted}
global_var_slurm_accounting=no
global_var_slurm_mpi=no

[cluster/slurm]
cloud=local
login=local
setup=slurm
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=2
compute_nodes_min=1
storage_nodes=0
ssh_to=frontend
"""
# Each task writes a file, and waits until it sees that of the other.
MEET = """srun --nodes=2 sh -c '
hostname >/glusterfs/$(hostname)
until test -s /glusterfs/compute001 && test -s /glusterfs/compute002; do sleep 0.1; done
cat /glusterfs/compute*'"""


@pytest.fixture(scope="module")
def cluster(new_user: Any, engine: DockerClient) -> Iterator[Any]:
    user = new_user("glusterfs")
    user.configure(CONFIGURATION.format(image=glusterfs_image(engine.api), trusted=NETWORK))
    user.started = user.ok("start", "slurm")
    yield user
    user.run("stop", "--yes", "--force", "slurm")


def problems(user: Any) -> list[str]:
    """Return the GlusterFS problems that `status` reports."""
    said = json.loads(user.run("status", "--json", "slurm").stdout)
    (found,) = [system for system in said["systems"] if system["name"] == "glusterfs"]
    return [*found["problems"], *found["notes"][1:]]


def on_disk(user: Any, node: str, file: str) -> str:
    """Read a file directly from a server's brick."""
    return str(user.ok("ssh", "slurm", "-n", node, "--", f"sudo sh -c 'cat /srv/glusterfs/*/{file}'"))


def test_files_written_by_jobs_are_visible_on_all_nodes(cluster: Any) -> None:
    assert cluster.started.endswith("Your cluster `slurm` is ready!\n")
    assert sorted(cluster.ssh(MEET).split()) == ["compute001"] * 2 + ["compute002"] * 2
    assert cluster.ssh("cat /glusterfs/compute*").split() == ["compute001", "compute002"]


def test_external_host_can_reach_glusterfs_only_on_nodes_that_trust_it(
    cluster: Any, engine: DockerClient
) -> None:
    trusting, other = (container(engine, cluster, name) for name in ("frontend001", "compute001"))
    with create_outsider(engine, other) as outsider:
        for node in (trusting, other):
            ports = {port for port in list_listening_ports(node) if port >= 24007}
            assert ports > {24007}  # and a brick
            assert outsider.connect(node, {22, *ports}) == ({22, *ports} if node is trusting else {22})


def test_killed_glusterfs_server_is_reported_and_receives_missed_writes_after_a_restart(
    cluster: Any, engine: DockerClient
) -> None:
    lost = container(engine, cluster, "compute002")
    lost.kill()
    cluster.ssh("echo meanwhile >/glusterfs/news; cat /glusterfs/compute002")
    assert re.search(r"compute002.*\bavailable", problems(cluster)[0])
    lost.start()
    wait_for(lambda: problems(cluster) == [])
    assert on_disk(cluster, "compute002", "news") == "meanwhile\n"
    assert "24007" in run_in(lost, "nft list table inet elasticluster")  # restored at boot


@pytest.mark.full
def test_job_survives_setup_while_its_worker_is_unreachable_by_ssh(
    cluster: Any, engine: DockerClient
) -> None:
    worker = container(engine, cluster, "compute001")
    job = cluster.ssh("sbatch --parsable --no-requeue --nodelist=compute001 --wrap='sleep 3600'").strip()
    state = f"squeue --noheader --jobs={job} --format=%T"
    wait_for(lambda: cluster.ssh(state) == "RUNNING\n")
    run_in(worker, "systemctl stop ssh")
    try:
        done = cluster.run("setup", "slurm")
        assert cluster.ssh(state) == "RUNNING\n"
        assert done.returncode != 0
        assert f"({job})" in done.stdout + done.stderr
    finally:
        run_in(worker, "systemctl start ssh")
        cluster.ssh(f"scancel {job}")
        cluster.ok("start", "slurm")


def test_invalid_server_count_is_rejected_even_with_force(cluster: Any) -> None:
    fewer = cluster.run("remove-node", "--yes", "--force", "slurm", "compute002")
    more = cluster.run("resize", "--add", "1:storage", "slurm")
    assert re.search(r"glusterfs_server.*\b2\b", fewer.stderr)
    assert re.search(r"glusterfs_server.*\b4\b", more.stderr)
    assert 0 not in (fewer.returncode, more.returncode)


def test_replacing_a_node_that_holds_a_replica_requires_the_discard_data_flag(cluster: Any) -> None:
    remove = ("remove-node", "--yes", "slurm", "compute002")
    cluster.ssh("echo kept >/glusterfs/file")
    for option in ("--no-setup", "--force", "--dry-run"):
        rejected = cluster.run(*remove, option)
        assert (rejected.returncode, "--discard-data" in rejected.stderr) == (1, True)
    assert "compute001" in cluster.ok(*remove, "--discard-data", "--dry-run")  # named by GlusterFS as a peer
    cluster.ok(*remove, "--discard-data")
    cluster.ok("resize", "--add", "1:compute", "slurm")
    assert cluster.ok("ssh", "slurm", "-n", "compute002", "--", "cat /glusterfs/file") == "kept\n"
