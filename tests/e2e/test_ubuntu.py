"""A container with Ubuntu 26.04's sudo-rs, Rust coreutils and Python, and a busy first boot."""

import inspect
import os

import pytest
from tests.clouds.virtual.ubuntu import ubuntu_image
from tests.lifecycle.cluster import ClusterUnderTest
from tests.support.e2e import ubuntu
from tests.support.e2e.apt_repository import package

from elasticluster.playbooks import nodelib

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=ubuntu
[setup/test]
provider=ansible
frontend_groups=slurm_master,slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_users={{alice: 2001}}
global_var_common_admins=alice
{setup}
[cluster/test]
cloud=local
login=local
setup=test
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
"""


@pytest.fixture(scope="module")
def cluster(engine, tmp_path_factory):
    home = tmp_path_factory.mktemp("ubuntu")
    (home / "config").write_text(CONFIGURATION.format(setup=ubuntu.SETUP, image=ubuntu_image(engine.api)))
    cluster = ClusterUnderTest("test", "test", home / "config", home, os.environ | {"HOME": str(home)})
    try:
        cluster.run("start", "test")
        cluster.refresh_ssh_config()
        yield cluster
    finally:
        cluster.run("stop", "--yes", "--force", "test", expect=None)


def test_first_setup_waits_for_unattended_upgrades_and_updates_stale_lists(cluster):
    ubuntu.check_platform(cluster)
    ubuntu.check_first_boot(cluster)


def test_administrator_can_use_sudo_in_a_job(cluster):
    assert cluster.ssh("sudo -u alice -i srun sudo -n id -u") == "0\n"


def test_command_that_times_out_can_handle_sigint(cluster):
    script = "trap 'sleep 1; echo cleaned; exit' INT; while :; do sleep 0.1; done"
    call = f"print(run('sh', '-c', {script!r}, timeout=2, signal='INT', group=False).stdout)"
    assert cluster.ssh("python3", stdin=inspect.getsource(nodelib) + call).strip() == "cleaned"


def test_log_bundle_has_no_sudo_commands(cluster):
    cluster.retry(lambda: ubuntu.check_log_bundle(cluster))


def test_failed_installation_is_retried_with_updated_lists(cluster):
    """The lists are new, but lack a package. A package file takes the same path."""
    cluster.ssh("sudo rm /var/lib/apt/lists/*Release && sudo truncate --size=0 /var/lib/apt/lists/*Packages*")
    cluster.ssh("! apt-cache show newcomer")
    setting = f"=newcomer\nglobal_var_slurm_packages=slurmd,{package(cluster.directory, 'own', '3')}"
    cluster.config.write_text(cluster.config.read_text().replace("=greeting", setting))
    cluster.run("setup", "test")
    assert cluster.ssh("newcomer; own").split() == ["1", "3"]
