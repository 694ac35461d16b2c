"""Clusters that a release left running can still be scaled, attached to and stopped; see README.md."""

import json

import pytest
from tests.support.paths import RELEASED
from tests.support.providers.toy_cloud import FLAVORS
from tests.support.released.record import RELEASES
from tests.support.released.running import HOUR, SETUP_FILES
from tests.support.released.simulated_site import START

pytestmark = pytest.mark.requires("linux", "root")

SAMPLES = RELEASED / "dc28b0ab/running"
EVERY_RELEASE = pytest.mark.parametrize("release", RELEASES[2:])


@pytest.fixture
def elastic(site):
    """Restore the elastic cluster, whose only worker is busy."""
    sample = site.restore(SAMPLES / "elastic.yaml")
    (worker,) = site.world.records()["a"].of_kind("compute")
    site.world.nodes.schedulers["a"].register([worker])
    site.world.nodes.jobs.add(worker.instance_id)
    return sample


def list_workers(site):
    return [node["name"] for node in site.json("list-nodes a")["nodes"] if node["kind"] == "compute"]


def scale(site, after):
    site.now += after
    site.run("autoscale a --once")
    return list_workers(site)


def assert_same_status(now, then):
    for key in ("uuid", "state", "paused_by"):
        assert now[key] == then[key]
    for key in ("cost", "limits"):
        assert {name: now[key][name] for name in then[key]} == pytest.approx(then[key], abs=0.001)
    assert then["autoscaling"]["kinds"]["compute"].items() <= now["autoscaling"]["kinds"]["compute"].items()
    for key in ("name", "state", "instance_id", "private_ip"):
        assert [node[key] for node in now["nodes"]] == [node[key] for node in then["nodes"]]


def test_elastic_cluster_from_an_earlier_release_keeps_its_nodes_limits_cost_and_history(site, elastic):
    status = site.json("status a")
    assert_same_status(status, elastic["status"])
    assert "no such package" in json.dumps(status)
    assert elastic["record"]["cluster"]["secrets"].items() <= site.world.records()["a"].secrets.items()


def test_elastic_cluster_resumes_scaling_after_its_stored_backoff_expires(site, elastic):
    scheduler = site.world.nodes.schedulers["a"]
    scheduler.submit(5)
    assert scale(site, after=1) == ["compute001"]
    assert len(scale(site, after=60)) == 3
    scheduler.queue.clear()
    scale(site, after=60)
    assert scale(site, after=HOUR) == ["compute001"]
    scheduler.finish_jobs()
    scale(site, after=60)
    assert scale(site, after=HOUR) == []
    site.ok("stop a --yes")
    assert not site.instances


def test_adding_nodes_moves_the_budget_deadline_earlier_on_all_nodes(site, elastic):
    site.world.nodes.schedulers["a"].submit(2)
    new = scale(site, after=60)[-1]
    spent = elastic["status"]["cost"]["spent"] + 4 * 60 / HOUR
    deadline = site.now + int((60 - spent) / 8 * HOUR)  # four nodes at 2 per hour
    limits = site.json("status a")["limits"]
    assert limits["budget_deadline"] == pytest.approx(deadline, abs=2)
    assert limits["expires"] == START + 24 * HOUR
    for name in ("frontend001", new):
        site.assert_powers_off_at(name, deadline)


def test_removing_a_node_postpones_the_budget_power_off_set_by_an_earlier_release(site, elastic):
    site.ok("remove-node a compute001 --yes --force")
    deadline = int(site.json("status a")["limits"]["budget_deadline"])
    assert deadline > elastic["status"]["limits"]["budget_deadline"] + HOUR
    site.assert_powers_off_at("frontend001", min(deadline, START + 24 * HOUR))


def test_paused_cluster_resumes_and_is_charged_only_for_uptime(site):
    sample = site.restore(SAMPLES / "paused.yaml")
    assert_same_status(site.json("status a"), sample["status"])
    assert "slurm_accounting" in site.ok("resume a")
    status = site.json("status a")
    assert (status["state"], status["paused_by"], status["healthy"]) == ("running", None, True)
    assert status["cost"]["spent"] == pytest.approx(2 * 2 * 3, abs=0.5)  # two nodes, three of the five hours
    for name in ("frontend001", "compute001"):
        site.assert_powers_off_at(name, int(status["limits"]["budget_deadline"]))


@EVERY_RELEASE
def test_attaching_to_a_detached_run_fetches_its_results_and_cleans_up(site, release):
    site.use_custom_role()
    sample = site.restore(RELEASED / release / "running/run.yaml")
    cluster = sample["record"]["cluster"]
    (run,) = cluster.get("runs") or cluster["extra"]["runs"]
    result = site.run(f"run --attach {run['name']}")
    assert result.code == 7, result.output
    assert "the toy is busy" in result.output
    for task in (1, 2):
        assert result.output.count(f"task {task} got two words\n") == 1
        assert (site.home / f"out/output.{task}").read_text() == "DATA\n"
    is_kept = release in RELEASES[6:]  # since 3.0.0, an array with failed tasks waits for a rerun
    assert site.machine("frontend001").exists("/home/admin/elasticluster-runs") == is_kept
    if is_kept:
        assert site.world.records()[run["name"]].paused
        site.ok(f"stop --yes {run['name']}")
    assert not site.instances
    assert not site.world.records()


@pytest.mark.parametrize("release", RELEASES[4:])
def test_overrides_still_hide_the_template_and_reach_new_nodes(site, release, monkeypatch):
    monkeypatch.setitem(FLAVORS, "large", FLAVORS["small"])
    sample = site.restore(RELEASED / release / "running/overrides.yaml")
    site.world.config["cluster/a"]["lifetime"] = "2h"
    site.ok("setup a")
    site.ok("resize a --add 1:compute --yes")
    status, record = site.json("status a"), site.world.records()["a"]
    assert status["overrides"] == sample["status"]["overrides"]
    assert status["limits"]["expires"] == START + 8 * HOUR
    assert site.instances[record.node("compute002").instance_id].flavor == "large"
    assert record.setup.args["environment_vars"]["compute"]["common_packages"] == "bwa,samtools"

    site.ok("start a --set global_var_common_packages=")
    assert sample["status"]["overrides"].keys() - site.json("status a")["overrides"] == {
        "global_var_common_packages"
    }


def assert_released(host, before):
    files = host.list_files()
    assert {path: files.get(path) for path in before} == before
    assert not [path for path in SETUP_FILES if path in files and path not in before]
    assert not [path for path in files if "elasticluster-host" in path or path.endswith("slurmd.service")]
    (moved,) = host.root.glob("var/lib/slurm/slurmd.released-*/state")
    assert moved.read_text() == SETUP_FILES["/var/lib/slurm/slurmd/state"]


@EVERY_RELEASE
def test_stopping_a_cluster_on_existing_hosts_frees_them_and_restores_their_files(site, release):
    sample = site.restore(RELEASED / release / "running/hosts.yaml")
    assert [node["instance_state"] for node in site.json("status a")["nodes"]] == ["running"] * 2
    site.ok("stop a --yes")
    for name, before in sample["before"].items():
        assert_released(site.machine(name), before)
    assert not site.world.records()


@pytest.mark.full
def test_hosts_used_by_a_cluster_from_an_earlier_release_cannot_join_another_cluster(site):
    site.restore(SAMPLES / "hosts.yaml")
    result = site.run("start a --name other --yes")
    assert result.code
    assert "claimed as compute001" in result.output
    assert [*site.world.records()] == ["a"]


@pytest.mark.full
def test_hosts_can_still_be_restored_after_setup_is_rerun(site):
    sample = site.restore(SAMPLES / "hosts.yaml")
    site.ok("setup a --yes")
    site.machine("beta").output("/var/lib/elasticluster-host/release")
    assert_released(site.machine("beta"), sample["before"]["beta"])
    site.ok("stop a --yes")
    assert_released(site.machine("alpha"), sample["before"]["alpha"])
