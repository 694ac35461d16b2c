"""Slurm membership changes that the lifecycle suite does not cover. The tests run in order."""

from __future__ import annotations

import re
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from docker import DockerClient
from tests.support.e2e.custom_playbook import nodes
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import addresses_taken, container
from tests.support.e2e.progress import wait_for_drain
from tests.support.e2e.slurm_template import configure

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

RELEASES = ["debian-13", "debian-12"]
UNTIL_TOLD = "sh -c 'until test -e {0}; do sleep 0.2; done; hostname'"


@pytest.fixture(scope="module", params=RELEASES)
def cluster(new_user: Any, engine: DockerClient, request: pytest.FixtureRequest) -> Iterator[Any]:
    """Start a cluster with accounting, from an image with Slurm preinstalled."""
    user = new_user(request.param)
    base = slurm_image(engine.api, request.param)
    configure(user, base, setup="global_var_slurm_mpi=no", cluster="compute_nodes=2\nssh_to=frontend")
    user.ok("start", "slurm")
    yield user
    user.run("stop", "--yes", "--force", "slurm")


class Job:
    """An `srun` job that runs until :meth:`end` is called."""

    def __init__(self, user: Any, name: str, *options: str) -> None:
        self.user, self.name = user, name
        command = f"srun --job-name={name} {' '.join(options)} {UNTIL_TOLD.format(name)}"
        self.process = user.begin("ssh", "slurm", "--", command, stdout=subprocess.PIPE)
        wait_for(lambda: name in user.ssh("squeue --noheader --states=RUNNING --format=%j"))

    def end(self) -> tuple[int, list[str]]:
        """Let the job finish; return its exit status and the nodes it ran on."""
        self.user.ssh(f"touch {self.name}")
        return self.finished()

    def finished(self) -> tuple[int, list[str]]:
        """Wait for the job to finish."""
        printed, _ = self.process.communicate(timeout=60)
        return self.process.returncode, sorted(printed.split())


def states(user: Any) -> dict[str, str]:
    """Return each worker's scheduler state."""
    lines = user.ssh("sinfo --noheader --Node --format='%N %T'").splitlines()
    return dict(line.split() for line in lines)


def wait_for(look: Callable[[], object], seconds: float = 60) -> None:
    deadline = time.monotonic() + seconds
    while not look():
        assert time.monotonic() < deadline
        time.sleep(0.2)


def test_adding_node_leaves_jobs_and_other_workers_untouched(cluster: Any) -> None:
    job = Job(cluster, "old", "--nodes=2")
    grown = cluster.run("resize", "-v", "--add", "1:compute", "slurm")
    assert grown.returncode == 0, grown.stdout + grown.stderr
    taking_part = re.findall(r"^(\w+) +: ok=", grown.stdout + grown.stderr, re.MULTILINE)
    assert taking_part == ["compute003", "frontend001"]
    assert states(cluster)["compute003"] == "idle"
    assert job.end() == (0, ["compute001", "compute002"])
    assert cluster.ssh("systemctl is-active slurmctld").strip() == "active"
    nodes = ["compute001", "compute002", "compute003"]
    assert sorted(cluster.ssh("srun --nodes=3 hostname").split()) == nodes


def test_scale_down_removes_idle_node_and_keeps_busy_ones(cluster: Any) -> None:
    job = Job(cluster, "elsewhere", "--nodelist=compute001,compute003")
    cluster.ok("resize", "--remove", "1:compute", "--yes", "slurm")
    assert states(cluster) == {"compute001": "allocated", "compute003": "allocated"}
    assert "compute002" not in cluster.ok("list-nodes", "slurm")
    assert job.end() == (0, ["compute001", "compute003"])


def test_busy_node_is_drained_after_a_failed_setup(cluster: Any) -> None:
    staying = Job(cluster, "staying", "--nodelist=compute001")
    going = Job(cluster, "going", "--nodelist=compute003")
    broken = "--extra-vars=ansible_python_interpreter=/bin/false"
    assert cluster.run("setup", "slurm", "--", broken).returncode == 4
    assert cluster.run("remove-node", "--yes", "--no-setup", "slurm", "frontend001").returncode == 1
    command = ["resize", "--remove", "1:compute", "--yes", "slurm"]
    shrinking = cluster.begin(*command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    wait_for_drain(shrinking, "compute003")
    assert states(cluster) == {"compute001": "allocated", "compute003": "draining"}
    assert going.end() == (0, ["compute003"])
    shrinking.communicate(timeout=90)
    assert shrinking.returncode == 0
    assert states(cluster) == {"compute001": "allocated"}
    assert staying.end() == (0, ["compute001"])


def test_dead_node_can_be_removed(cluster: Any, engine: DockerClient) -> None:
    cluster.ok("setup", "slurm")
    cluster.ok("resize", "--add", "2:compute", "slurm")
    container(engine, cluster, "compute003").remove(force=True, v=True)
    cluster.ok("remove-node", "slurm", "compute003", "--yes")
    assert sorted(states(cluster)) == ["compute001", "compute002"]


def test_forced_removal_requeues_batch_job_without_waiting(cluster: Any) -> None:
    staying = Job(cluster, "beside", "--nodelist=compute001")
    batch = cluster.ssh("sbatch --parsable --output=/dev/null --wrap='sleep 600'").strip()
    wait_for(lambda: "compute002" in cluster.ssh(f"squeue --noheader --format=%N --jobs={batch}"))
    cluster.ok("remove-node", "slurm", "compute002", "--yes", "--force")
    assert states(cluster) == {"compute001": "allocated"}
    assert cluster.ssh(f"squeue --noheader --format=%T --jobs={batch}").strip() == "PENDING"
    cluster.ssh(f"scancel {batch}")
    assert staying.end() == (0, ["compute001"])


def test_setup_undrains_a_node_after_the_remove_node_command_is_killed(cluster: Any) -> None:
    job = Job(cluster, "last", "--nodelist=compute001")
    removing = cluster.begin("remove-node", "slurm", "compute001", "--yes", stderr=subprocess.DEVNULL)
    wait_for(lambda: states(cluster) == {"compute001": "draining"})
    removing.send_signal(signal.SIGKILL)
    removing.wait()
    wait_for(lambda: cluster.run("setup", "slurm").returncode == 0)
    assert states(cluster) == {"compute001": "allocated"}
    assert job.end() == (0, ["compute001"])


@pytest.mark.parametrize(
    "words",
    [["remove-node", "--yes", "slurm", "frontend001"], ["resize", "--yes", "-r", "1:frontend", "slurm"]],
)
def test_removing_master_is_rejected(cluster: Any, words: list[str]) -> None:
    before = nodes(cluster)
    refused = cluster.run(*words)
    assert refused.returncode == 1
    assert re.search(r"frontend001.*'slurm_master'.*\b0\b", refused.stderr, re.DOTALL)
    assert "elasticluster stop slurm" in refused.stderr
    assert nodes(cluster) == before
    assert cluster.ssh("srun hostname").split() == ["compute001"]


def test_recreated_node_runs_jobs_with_new_address(cluster: Any, engine: DockerClient) -> None:
    node = container(engine, cluster, "compute001")
    image = node.image
    node.remove(force=True, v=True)
    with addresses_taken(engine, cluster, image, 3):
        cluster.ok("start", "slurm")
        assert cluster.ssh("srun hostname; srun hostname").split() == ["compute001", "compute001"]


def test_resumed_cluster_keeps_files_and_runs_jobs_with_new_addresses(
    cluster: Any, engine: DockerClient
) -> None:
    cluster.ok("ssh", "slurm", "-n", "compute001", "--", "echo kept | sudo tee /root/mark; echo home > mark")
    image = container(engine, cluster, "compute001").image
    cluster.ok("pause", "--yes", "slurm")
    with addresses_taken(engine, cluster, image, 4):
        assert cluster.ok("resume", "slurm").endswith("Your cluster `slurm` is ready!\n")
        assert cluster.ssh("srun hostname; srun cat mark").split() == ["compute001", "home"]
        marks = cluster.ok("ssh", "slurm", "-n", "compute001", "--", "sudo cat /root/mark")
        assert marks == "kept\n"
