"""A virtual machine that configures itself, and mounts ``/home`` over NFS while it does so."""

from pathlib import Path

import pytest
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.support.e2e.pull import list_changes

pytestmark = [pytest.mark.e2e, pytest.mark.full]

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
setup_mode={mode}

[cluster/slurm]
cloud=virtual
login=debian
setup=slurm
image_id={image}
flavor=1-1024
frontend_nodes=1
compute_nodes=2
ssh_to=frontend
"""


def test_setup_in_push_mode_changes_nothing_after_setup_in_pull_mode(
    new_user, engine, tmp_path_factory, monkeypatch
):
    user, values = (
        new_user("pull"),
        {"folder": tmp_path_factory.mktemp("machines"), "image": disk(engine.api)},
    )
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]))
    user.configure(CONFIGURATION.format(mode="pull", **values))
    try:
        assert user.ok("start", "slurm", timeout=3600).endswith("Your cluster `slurm` is ready!\n")
        report = "if [ -d /run/elasticluster-pull ]; then stat -fc %T .; fi"
        assert user.ssh(f"srun --nodes=2 sh -c '{report}'").split() == ["nfs"]
        assert "tmpfs" not in user.ssh("srun --nodes=2 stat -fc %T /tmp")

        user.configure(CONFIGURATION.format(mode="push", **values))
        user.ok("setup", "slurm", timeout=1800)
        assert list_changes(user) == {}
    finally:
        user.run("stop", "--yes", "--force", "slurm")
        left = VirtualMachines(str(values["folder"])).stop_all()
    assert left == []
