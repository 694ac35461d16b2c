"""After `stop`, the event log explains a worker that failed its setup and another that was killed."""

import os

import pytest
from tests.lifecycle.cluster import ClusterUnderTest
from tests.lifecycle.driver import load_driver

from elasticluster.state.store import DiskStore

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
provider=docker
[login/test]
image_user=debian
[setup/test]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
broken_groups=slurm_worker
broken_var_common_packages=nosuchpackage
global_var_slurm_mpi=no
global_var_slurm_accounting=no
[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=1
compute_nodes_max=1
broken_nodes=0
broken_nodes_max=1
"""


def test_log_of_a_stopped_cluster_explains_why_each_worker_failed(engine, tmp_path):
    config = tmp_path / "config"
    config.write_text(CONFIGURATION.format(image=load_driver("slurm").build_image(engine.api)))
    cluster = ClusterUnderTest("test", "test", config, tmp_path, os.environ | {"HOME": str(tmp_path)})
    try:
        cluster.run("start", "test")
        cluster.refresh_ssh_config()
        cluster.ssh("sbatch --exclusive --array=1-2 --wrap 'sleep 1000'")

        def check_failure():
            cluster.run("autoscale", "test", "--once", expect=None)
            assert "broken001 failed" in cluster.run("logs", "test")

        cluster.retry(check_failure)
        cluster.ssh("scancel --me")
        engine.api.kill(DiskStore(cluster.storage).load("test").node("compute001").instance_id)
        cluster.run("autoscale", "test", "--once", expect=None)
    finally:
        cluster.run("stop", "--yes", "--force", "test", expect=None)
    log = cluster.run("logs", "test")
    assert "nosuchpackage" in log
    assert "compute001 was lost: its instance has stopped" in log
    assert "systemd" in cluster.run("logs", "test", "--node", "broken001").partition("--- Journal ---")[2]
    assert "slurmctld.log" in cluster.run("logs", "test", "--node", "compute001")
