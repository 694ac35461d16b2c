"""A custom role written for dc28b0ab keeps working. `test_running.py` covers its `state` and `list` verbs."""

import json

import pytest
from tests.support.released.record import INPUTS
from tests.support.released.running import HOUR, JOB

from elasticluster.setup.systems import catalog

pytestmark = pytest.mark.requires("linux", "root")

SIZE = {"cpus": 4, "memory_mb": 8000, "gpus": 1}


@pytest.fixture
def site(site):
    site.use_custom_role()
    return site


def scale(site, nodes, jobs=(), after=60):
    """Run the autoscaler once with this output of demand.py, and return the workers."""
    ignored = [{"id": "18", "count": 9, "reason": "held"}]
    demand = {"nodes": nodes, "jobs": jobs, "ignored": ignored, "kinds": {"compute": SIZE}}
    site.machine("frontend001").write({"/var/spool/toy/demand.json": json.dumps(demand)})
    site.now += after
    site.ok("autoscale a --once")
    return [node.name for node in site.world.records()["a"].of_kind("compute")]


def test_service_yml_from_an_earlier_release_keeps_its_meaning(site):
    site.world.config["setup/test"] |= {"frontend_groups": "toy", "compute_groups": "toy_client"}
    site.ok("start a")
    assert site.world.records()["a"].secrets["toy_password"]
    rejected = site.run("start b --nodes 2:frontend")
    assert rejected.code
    assert "toy_master" in rejected.output

    role = catalog((str(INPUTS / "roles"),)).groups["toy_master"]
    store = role.groups["toy_store"]
    assert (store.holds_data, store.own_kernel, store.settled) == (True, True, True)
    assert (role.runs_jobs, role.informed, role.memory_mb) == (("toy_worker",), ("toy_submit",), 256)
    assert role.notes == {"toy_master": "Jobs run one at a time"}
    assert role.unauthenticated_ports == ("8400/tcp", "8401-8403/tcp", "8404/udp")
    assert (role.footprint.files, role.footprint.data) == (("/etc/toy/*.conf",), ("/var/spool/toy",))


def test_status_script_output_is_reported(site):
    site.ok("start a --nodes 2:compute")
    status = site.json("status a")
    (system,) = status["systems"]
    assert {"name": "main", "state": "up", "running": 2, "pending": 3}.items() <= system["partitions"][
        0
    ].items()
    assert (system["problems"], system["notes"]) == (["the license has expired"], ["queried on frontend001"])
    assert ["fan failure" in json.dumps(node) for node in status["nodes"]] == [False, False, True]
    assert not status["healthy"]


@pytest.mark.parametrize(
    ("job", "workers"),
    [
        ({"count": 3, "cpus": 2}, 2),
        ({"count": 3, "memory_mb": 5000}, 3),
        ({"count": 2, "gpus": 1, "kinds": ["compute"]}, 2),
        ({"count": 2, "exclusive": True}, 2),
        ({"nodes": 3}, 3),
        ({"nodes": 3, "spread": True}, 1),
        ({"kinds": ["other"]}, 0),
    ],
)
def test_workers_are_added_for_jobs_reported_by_the_demand_script(site, job, workers):
    site.world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 4}
    site.ok("start a")
    assert len(scale(site, {}, [{"id": "17", **job}])) == workers


def test_autoscaler_drains_and_removes_only_the_idle_worker(site):
    site.world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 3}
    site.ok("start a")
    scale(site, {}, [{"id": "17", "nodes": 3}])
    nodes = {
        "compute001": {"state": "up", "busy": True, "cpus": 0},
        "compute002": {"state": "up", "busy": False, "idle_seconds": HOUR, "last_job_seconds": HOUR, **SIZE},
        "compute003": {"state": "up", "busy": False, "idle_seconds": 5, "last_job_seconds": 5, **SIZE},
    }
    scale(site, nodes)
    assert scale(site, nodes, after=HOUR) == ["compute001", "compute003"]
    assert site.machine("frontend001").read("/var/spool/toy/requests") == "close compute002\n"


@pytest.mark.full
def test_run_command_submits_an_array_job_through_the_custom_role(site):
    (site.home / "in").mkdir()
    (site.home / "in/input.txt").write_text("data\n")
    (site.home / "job.sh").write_text(JOB)
    result = site.run("run a job.sh --upload in --results out")
    assert result.code == 7, result.output
    assert {path.name: path.read_text() for path in (site.home / "out").iterdir()} == {
        "output.1": "DATA\n",
        "output.2": "DATA\n",
    }
