"""`run --detach`, `autoscale` and `status` on a cluster whose autoscaler runs on its frontend."""

import json
import subprocess
import sys

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.managed import NAME, managed_cluster

from elasticluster.exceptions import ReadinessError

pytestmark = [pytest.mark.e2e, pytest.mark.full]

JOB = "#!/bin/sh\nuname -n >node\n"


@pytest.fixture
def cluster(tmp_path):
    with managed_cluster("ec2", tmp_path) as cluster:
        cluster.configure(ssh_probe_timeout="30")
        yield cluster


def test_results_of_a_detached_run_can_be_fetched_after_the_cluster_powers_off(cluster, engine, tmp_path):
    (tmp_path / "job.sh").write_text(JOB)
    result = cluster.run("run", "--detach", f"--results={tmp_path}/results", NAME, f"{tmp_path}/job.sh")
    assert result.returncode == 0, result.stderr
    name = result.stdout.strip()

    status = json.loads(cluster.run("status", "--json", name).stdout)
    frontend = next(node["instance_id"] for node in status["nodes"] if node["kind"] == "frontend")
    service = status["autoscaling"]["managed"]
    assert (service["node"], service["state"], service["identity"]["owned"]) == (
        "frontend001",
        "running",
        True,
    )
    command = [sys.executable, "-m", "elasticluster", "autoscale", name]
    with subprocess.Popen(command, env=cluster.environment, stdout=subprocess.PIPE, text=True) as follower:
        seen = any("Add 1 compute node" in line for line in follower.stdout)
        follower.terminate()
    assert seen
    cluster.ok("autoscale", "--once", name)

    (container,) = engine.containers.list(filters={"name": frontend})
    container.wait(timeout=1200)
    assert cluster.cloud.instances() == [frontend]
    cluster.cloud.server.client().stop_instances(InstanceIds=[frontend])  # as the real cloud would
    wait_for(lambda: "paused because" in cluster.run("status", name).stdout)
    assert cluster.run("autoscale", "--once", name).returncode == ReadinessError.exit_code

    cluster.ok("run", "--attach", name)
    assert (tmp_path / "results/node").read_text().startswith("compute001")
    wait_for(lambda: not cluster.cloud.leftovers())
