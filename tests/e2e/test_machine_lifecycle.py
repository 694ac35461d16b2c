"""The lifecycle suite for Slurm on virtual machines, with NFS, cgroups and real reboots."""

from pathlib import Path

import pytest
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.lifecycle.driver import load_driver
from tests.support.e2e.lifecycle_runner import KEEP, open_cluster, run_suite

pytestmark = [pytest.mark.e2e, pytest.mark.full]

# The machines have no internet access, and their image has no packages for accounting or MPI.
SETUP = """
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
"""


def test_slurm_lifecycle_suite_passes_on_vms(engine, tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]), prepend=":")
    home = Path(KEEP or tmp_path, "vm")
    machines = VirtualMachines(str(home / "machines"))
    machines.folder.mkdir(parents=True, exist_ok=True)
    cloud = f"provider=tests.clouds.virtual.provider:VirtualMachines\nfolder={machines.folder}"
    try:
        with open_cluster(
            home, cloud=cloud, setup=SETUP, image=disk(engine.api), flavor="1-1024", workers=1
        ) as cluster:
            cluster.timeout = 600  # the CPUs are emulated
            run_suite(load_driver("slurm")(cluster))
        assert machines.stop_all() == []
    finally:
        if not KEEP:
            machines.stop_all()
