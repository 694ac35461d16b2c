"""Slurm on two virtual machines, covering what containers cannot: cgroups, NFS and reboots.

The frontend also runs jobs. The tests run in order.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.support.e2e.virtual_machines import BOOT, wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

# Built without PMIx, and knows only cgroups that its own kernel does not have.
UBUNTU_22_04 = ["/usr/lib/*/slurm-wlm/mpi_pmix*.so", "/usr/lib/*/slurm-wlm/cgroup_v2.so"]
IMAGES = [
    pytest.param(("trixie", []), id="debian-13"),
    pytest.param(("bookworm", []), id="debian-12"),
    pytest.param(("forky", []), id="debian-14"),
    pytest.param(("bookworm", UBUNTU_22_04), id="like-ubuntu-22.04"),
]
CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/slurm]
provider=ansible
frontend_groups=slurm_master,slurm_worker
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_users={{alice: 2001}}

[cluster/slurm]
cloud=virtual
login=debian
setup=slurm
image_id={image}
flavor=2-1024
frontend_nodes=1
compute_nodes=1
ssh_to=frontend

[cluster/slurm/frontend]
flavor=1-1024
"""
NODES = ["compute001", "frontend001"]
NEIGHBOUR = "sbatch --nodelist=compute001 --mem=100 --output=neighbour --wrap='sleep 20; echo alive'"
GREEDY = "import time; some = bytearray(400 * 2**20); time.sleep(90)"
TOO_MUCH = f"srun --nodelist=compute001 --mem=150 python3 -c '{GREEDY}'"


@pytest.fixture(scope="module", params=IMAGES)
def cluster(
    new_user: Any,
    engine: DockerClient,
    tmp_path_factory: pytest.TempPathFactory,
    request: pytest.FixtureRequest,
) -> Iterator[Any]:
    release, lacking = request.param
    folder = tmp_path_factory.mktemp("machines")
    user = new_user("machines")
    user.configure(CONFIGURATION.format(folder=folder, image=disk(engine.api, release, lacking=lacking)))
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PYTHONPATH", str(Path(__file__).parents[2]))
        try:
            user.started = user.ok("start", "slurm", timeout=2 * BOOT)
            yield user
            user.ok("stop", "--yes", "slurm")
        finally:
            left = VirtualMachines(str(folder)).stop_all()
        assert left == []


def test_two_node_job_sees_shared_home(cluster: Any) -> None:
    assert cluster.started.endswith("Your cluster `slurm` is ready!\n")
    cluster.ssh("echo kept > mark")
    assert sorted(cluster.ssh("srun --nodes=2 sh -c 'hostname; cat mark'").split()) == [
        *NODES,
        "kept",
        "kept",
    ]


def test_systemd_sees_a_machine_and_reads_the_kernel_command_line(cluster: Any) -> None:
    said = cluster.ssh("systemd-detect-virt --container; systemctl show --property=DefaultTimeoutStartUSec")
    assert said.split() == ["none", "DefaultTimeoutStartUSec=15min"]


def test_user_has_same_uid_on_all_nodes(cluster: Any) -> None:
    assert cluster.ssh("srun --nodes=2 id -u alice").split() == ["2001", "2001"]


def test_job_exceeding_memory_is_killed_without_affecting_others(cluster: Any) -> None:
    neighbour = cluster.ssh(NEIGHBOUR).split()[-1]
    wait_for(lambda: cluster.ssh(f"squeue --noheader --format=%T --jobs={neighbour}") == "RUNNING\n")
    killed = cluster.run("ssh", "slurm", "--", TOO_MUCH)
    assert killed.returncode != 0
    assert re.search("oom|exceeded job memory limit", killed.stderr, re.IGNORECASE), killed.stderr
    wait_for(lambda: cluster.ssh("cat neighbour") == "alive\n")


def test_jobs_run_again_after_all_nodes_reboot(cluster: Any) -> None:
    """Nothing but the machines themselves brings the cluster back."""
    before = cluster.ssh("srun --nodes=2 cat /proc/sys/kernel/random/boot_id").split()
    for node in NODES:
        cluster.run("ssh", "slurm", "-n", node, "--", "sudo systemctl reboot")

    def booted() -> bool:
        said = cluster.run("ssh", "slurm", "--", "srun --nodes=2 cat mark /proc/sys/kernel/random/boot_id")
        words = said.stdout.split()
        return words.count("kept") == len(NODES) and not {*words} & {*before}

    wait_for(booted, BOOT)
