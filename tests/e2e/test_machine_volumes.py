"""Volumes on a virtual machine are formatted, mounted and reused by the next cluster or frontend."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.support.e2e.virtual_machines import wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/plain]
provider=ansible
frontend_groups=nfs_server

[cluster/plain]
cloud=virtual
login=debian
setup=plain
image_id={image}
flavor=2-1024
frontend_nodes=1
volumes=results:1:/data, homes:1:/home
"""
# The machines have no internet access, and their image has no packages for accounting, MPI or PAM.
SLURM = """frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_slurm_conf={MessageTimeout: 100}
global_var_common_guests=[ada]
global_var_common_user_memory=none
ansible_timeout=120
"""


@pytest.fixture
def configuration(engine: DockerClient, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]), prepend=":")
    return CONFIGURATION.format(folder=tmp_path, image=disk(engine.api))


def test_worker_runs_a_job_in_the_old_home_after_the_frontend_is_replaced(
    new_user: Any, configuration: str, tmp_path: Path
) -> None:
    def list_instances() -> dict[str, str]:
        record = json.loads((user.home / ".elasticluster/storage/plain.json").read_text())["cluster"]
        return {node["name"]: node["instance_id"] for node in record["nodes"]}

    user, machines = new_user("replaced"), VirtualMachines(str(tmp_path))
    configuration = configuration.replace("frontend_groups=nfs_server\n", SLURM).replace("2-1024", "1-1024")
    user.configure(f"{configuration}compute_nodes=1\nstart_timeout=1800\nssh_probe_timeout=60\n")
    try:
        user.ok("start", "plain", timeout=3000)
        before, uid = list_instances(), user.ssh("id -u ada", cluster="plain").strip()
        job = "echo kept >file; echo data >/data/file; touch began; sleep 7200"
        user.ssh(f"sbatch --wrap '{job}'", cluster="plain")
        wait_for(lambda: "began" in user.ssh("ls", cluster="plain"), 300)
        # Both machines lose their power: the worker, because this provider cannot reboot it.
        for node in before:
            user.ok("ssh", "plain", "-n", node, "--", "sync")
        machines.stop_instance(before["frontend001"])

        result = user.run("start", "plain", timeout=3600)
        assert result.returncode == 0, result.stdout + result.stderr
        losses = next(line for line in result.stderr.splitlines() if "This loses" in line)
        assert "job queue" in losses
        assert "/home" not in losses
        assert list_instances()["compute001"] == before["compute001"]
        job = "hostname; stat -fc %T .; cat file /data/file; id -u ada; stat -c %u /home/ada"
        found = user.ssh(f"srun sh -c '{job}'; id -u ada", cluster="plain")
        assert found.split() == ["compute001", "nfs", "kept", "data", uid, uid, uid]
        user.ok("stop", "--yes", "plain")
    finally:
        left = machines.stop_all()
    assert left == []


def test_volume_files_persist_into_next_cluster(new_user: Any, configuration: str, tmp_path: Path) -> None:
    user = new_user("disks")
    user.configure(configuration)
    try:
        user.ok("start", "plain", timeout=1800)
        user.ssh("echo kept > /data/file; echo home > file", cluster="plain")
        user.configure(configuration.replace("results:1:", "results:2:"))
        user.ok("setup", "plain", timeout=1800)
        assert int(user.ssh("findmnt -bno SIZE /data", cluster="plain")) > 1.5 * 2**30
        user.ok("stop", "--yes", "plain")
        user.ok("start", "plain", timeout=1800)
        found = user.ssh(
            "cat /data/file file; findmnt -no FSTYPE /data; findmnt -no FSTYPE /home", cluster="plain"
        )
        assert found.split() == ["kept", "home", "ext4", "ext4"]
        user.ok("stop", "--yes", "plain")
    finally:
        assert VirtualMachines(str(tmp_path)).stop_all() == []
