"""`status` of a cluster whose autoscaler and record are on its frontend."""

import json
from dataclasses import replace
from importlib.resources import files
from inspect import ismethod

import jsonschema
import pytest
from tests.simulation.frontends import Managed
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster.cluster._installation import control
from elasticluster.cluster._mirror.link import open_session
from elasticluster.engine.wait import SystemClock
from elasticluster.model import InstanceState, Price
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.state.store import DiskStore


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


@pytest.fixture
def managed(world):
    cluster = Managed(world)
    cluster.template["budget"] = 500
    world.ok("start a")
    return cluster


def query(world, command="status a", schema="status", **options):
    result = world.run(f"{command} --json", **options)
    start = min(filter((-1).__ne__, map(result.output.find, "{[")))
    data = json.JSONDecoder().raw_decode(result.output[start:])[0]
    jsonschema.validate(
        data, json.loads((files("elasticluster") / f"schemas/{schema}.schema.json").read_text())
    )
    return result.code, data


def run_before(world, owner, name, action):
    """Run `action` before the next call of a function, and return a list that gets its result."""
    original, results = getattr(owner, name), []

    def call(*args):
        world._patch.setattr(owner, name, original)
        results.append(action())
        return original(*args)

    world._patch.setattr(owner, name, staticmethod(call) if ismethod(original) else call)
    return results


def test_cluster_is_healthy_from_any_computer_while_workers_join(world, managed):
    managed.share()

    def look():
        assert world.creator().load_cluster("a").status().healthy
        assert query(world, "status", "status-overview")[1][0]["state"] == "resizing"
        assert "interrupted" not in world.ok("autoscale a --dry-run")
        return world.ok("status a", computer="desktop")

    outputs = run_before(world, AnsibleSetupProvider, "setup", look)
    managed.grow(2)
    assert "compute002: its launch is in progress" in outputs[0]
    assert query(world)[1]["state"] == "running"


def test_controller_that_restarts_for_a_new_worker_is_not_a_fault(world, managed):
    def look():
        managed.scheduler.mangle = lambda _report: "slurmctld is restarting"
        run_before(world, SystemClock, "sleep", lambda: setattr(managed.scheduler, "mangle", str))
        return query(world)

    results = run_before(world, AnsibleSetupProvider, "setup", look)
    managed.grow(1)
    assert [(code, data["state"]) for code, data in results] == [(0, "resizing")]


def scale_down(world, managed):
    managed.scheduler.finish_jobs()
    for _ in range(2):
        assert managed.frontends.run_round(managed.frontend).code == 0
        world.advance(400)
    assert len(managed.cloud.machines) == 1


def test_cluster_is_healthy_while_workers_leave(world, managed):
    managed.grow(2)
    results = run_before(world, AnsibleSetupProvider, "leave", lambda: query(world))
    scale_down(world, managed)
    assert [(code, data["state"]) for code, data in results] == [(0, "resizing")]


def test_worker_that_is_removed_during_the_check_is_not_reported_as_lost(world, managed):
    managed.grow(2)
    run_before(world, control.FrontendService, "read_report", lambda: scale_down(world, managed))
    code, data = query(world)
    assert (code, len(data["nodes"])) == (0, 1)


def test_unfinished_worker_is_a_fault_if_the_autoscaler_is_not_running(world, managed):
    world.ok("resize a --add 1:compute --no-setup --yes")
    world._patch.setattr(control.FrontendService, "read_report", lambda _service: None)
    code, data = query(world)
    assert (code, data["problems"][-1]) == (4, "compute001: not configured")


@pytest.mark.full
def test_command_from_another_computer_is_named_instead_of_suggesting_a_repair(world, managed):
    managed.frontends.use_processes()
    world._patch.setattr(control.FrontendService, "read_report", lambda _service: None)
    session = open_session(DiskStore(world.storage()), managed.mirror)
    try:
        session.request("lock", name="a", holder={"pid": 7, "host": "desktop", "command": "setup a"})
        output = world.run("status a").output
    finally:
        session.close()
    assert "process 7 on desktop (setup a)" in output
    assert "To restart the autoscaler" not in output


@pytest.mark.parametrize("state", [InstanceState.TERMINATED, InstanceState.STOPPED, None])
def test_running_workers_are_listed_and_priced_while_the_frontend_is_down(world, managed, state):
    managed.grow(2)
    if state:
        managed.cloud.set_state(managed.frontend, state)
    else:
        managed.cut_off()
    names, hourly = ["frontend001", "compute001", "compute002"], 2 if state else 3
    code, data = query(world)
    assert (code, data["cost"]["hourly"]) == (4, hourly)
    assert [node["name"] for node in data["nodes"]] == names
    assert [node["instance_state"] for node in data["nodes"][1:]] == ["running"] * 2
    assert any("nothing removes" in problem for problem in data["problems"]) is bool(state)
    assert [node["name"] for node in query(world, "list-nodes a", "list-nodes")[1]["nodes"]] == names
    assert query(world, "status", "status-overview")[1][0]["total_nodes"] == 3
    assert world.creator().load_cluster("a").status().cost.hourly == hourly
    result = world.run("status a")
    assert "(now 2)" in result.output
    assert ("creating" in result.output, "what is left" in result.output) == (False, state == "terminated")
    assert f"{hourly}.00 at this size" in result.output
    assert len(managed.mirror.nodes) == 1
    if state:
        world.ok(result.find_command("start a"))
        managed.assert_consistent()


def test_workers_that_were_removed_before_the_frontend_went_down_are_not_listed(world, managed):
    managed.grow(2)
    world.ok("status a")
    scale_down(world, managed)
    managed.cloud.set_state(managed.frontend, InstanceState.STOPPED)
    assert [node["name"] for node in query(world)[1]["nodes"]] == ["frontend001"]


def test_tagged_instance_that_belongs_to_no_node_is_listed_and_priced(world, managed):
    frontend = managed.cloud.machines[managed.frontend]
    tags = replace(frontend.tags, kind="compute", node="compute009", batch="other")
    managed.cloud.machines["stray"] = replace(frontend, id="stray", tags=tags)
    _, data = query(world)
    assert data["other_instances"] == [{"id": "stray", "kind": "compute", "state": "running"}]
    assert data["cost"]["hourly"] == 2
    assert "stray" in world.ok("status a")


@pytest.mark.parametrize("kind", ["frontend", "compute"])
def test_unrecorded_instance_of_another_flavor_does_not_get_the_price_of_its_kind(world, kind):
    managed, price = Managed(world), Price(hourly=1, currency="USD", source="the price list")
    del managed.template["hourly_cost"]
    world._patch.setattr(MemoryProvider, "has_prices", lambda _: True, raising=False)
    world._patch.setattr(MemoryProvider, "get_price", lambda _, spec: {"small": price}.get(spec.flavor))
    world.ok("start a")
    assert query(world)[1]["cost"]["hourly"] == 1
    frontend = managed.cloud.machines[managed.frontend]
    tags = replace(frontend.tags, kind=kind, node=f"{kind}001", batch="other")
    managed.cloud.machines["new"] = replace(frontend, id="new", tags=tags, flavor="large")
    managed.cut_off()
    assert query(world)[1]["cost"]["hourly"] is None
    assert "Cost per hour:    unknown" in world.run("status a").output


def test_second_computer_shows_the_limits_in_force_and_reports_the_conflict(world, managed):
    managed.share()
    managed.template |= {"budget": 20, "compute_nodes_max": 2}
    world.ok("setup a")
    assert query(world)[1]["warnings"] == []
    code, data = query(world, computer="desktop")
    assert (code, data["limits"]["budget"], data["autoscaling"]["kinds"]["compute"]["maximum"]) == (0, 20, 2)
    for command in ("status a", "status", "list-nodes a"):
        assert "changed from another computer" in world.ok(command, computer="desktop")
    assert DiskStore(world.storage("desktop")).load("a").limits.budget == 500


@pytest.mark.full
def test_absurd_limit_on_the_frontend_is_not_shown(world, managed):
    managed.tamper(lambda record: replace(record, limits=replace(record.limits, budget=1e300)))
    _, data = query(world)
    assert (data["limits"]["budget"], len(data["warnings"])) == (500, 1)


def test_owner_can_replace_the_frontend_after_a_host_name_change(world, managed):
    managed.grow(1)
    managed.cloud.set_state(managed.frontend, InstanceState.TERMINATED)
    world._patch.setattr("socket.gethostname", lambda: "laptop.cafe")
    world.ok("start a")
