"""An elastic cluster finishes its queue on on-demand workers when Spot capacity runs out."""

import importlib
import json
import os
import time

import pytest
from tests.support.e2e.managed import NAME, ManagedCluster

pytestmark = [pytest.mark.e2e, pytest.mark.full]

SUBMIT = "sbatch --exclusive --wrap"


@pytest.fixture(params=["ec2", "google"])
def cluster(request, tmp_path):
    """Return a cluster whose workers prefer Spot. Its cloud must have the method ``exhaust_spot``."""
    module = importlib.import_module(f"tests.clouds.{request.param}.managed")
    with module.managed_cloud(f"ec-test-spot-{request.param}-{os.getpid()}") as cloud:
        cluster = ManagedCluster(cloud, tmp_path)
        cluster.configure(autoscaler=None, autoscaler_identity=None, scale_down_after="1h")
        with (tmp_path / ".elasticluster/config").open("a") as config:
            config.write(f"[cluster/{NAME}/compute]\nspot=prefer\n")
        yield cluster


def scale_until(cluster, script):
    deadline = time.monotonic() + 900
    while not cluster.shell(f"if {script}; then echo yes; fi"):
        assert time.monotonic() < deadline, cluster.shell("squeue; sinfo")
        cluster.ok("autoscale", "--once", NAME)


def test_jobs_use_on_demand_workers_during_a_spot_shortage(cluster):
    cluster.ok("start", NAME)
    cluster.shell(f"{SUBMIT} 'touch busy; until [ -e release ]; do sleep 1; done'")
    scale_until(cluster, "test -e busy")

    cluster.cloud.exhaust_spot()
    cluster.shell(f'for job in 1 2; do {SUBMIT} "hostname >ran-$job"; done')
    scale_until(cluster, "test -s ran-1 -a -s ran-2")
    assert cluster.shell("cat ran-1 ran-2").split() == ["compute002"] * 2

    markets = {"frontend001": "on-demand", "compute001": "spot", "compute002": "on-demand"}
    for command in ("status", "list-nodes"):
        nodes = json.loads(cluster.run(command, "--json", NAME).stdout)["nodes"]
        assert {node["name"]: node["market"] for node in nodes} == markets
    rows = (line.split() for line in cluster.run("status", NAME).stdout.splitlines())
    assert {row[0]: row[-1] for row in rows if row and row[0] in markets} == markets
    assert "market: spot" in cluster.ok("list-nodes", NAME)

    cluster.shell("touch release")
    cluster.wait_for_empty_queue()
    cluster.ok("stop", "--yes", NAME)
    assert not cluster.cloud.leftovers()
