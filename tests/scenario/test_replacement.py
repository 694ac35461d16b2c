"""`start` replaces a deleted frontend. Logins on the surviving workers hang until they are rebooted."""

import itertools
import json

import pytest
from tests.simulation.shortcuts import apply_shortcuts
from tests.simulation.site import TERMINATED, Site
from tests.simulation.world import KILLED, create_world

HOUR = 3600


@pytest.fixture
def site(tmp_path):
    with create_world("fake", tmp_path) as world:
        apply_shortcuts(world._patch)
        world.config["cluster/a"] |= {"hourly_cost": 1, "start_timeout": 10}
        yield Site(world, world._patch)


def delete_frontend(site):
    (key,) = site.list_running("a", "frontend")
    site.lose(key, TERMINATED)


def assert_whole(site):
    record = site.world.records()["a"]
    assert record.ready
    assert {node.instance_id for node in record.nodes if node.usable} == site.cloud.machines.keys()


@pytest.mark.parametrize("volumes", ["homes:10:/home", ""])
def test_losses_are_announced_first_and_the_worker_rejoins(site, volumes):
    world = site.world
    world.config["cluster/a"]["volumes"] = volumes
    world.ok("start a")
    workers = site.list_running("a", "compute")
    delete_frontend(site)
    assert "compute001 would be rebooted" in world.ok("start a --dry-run")
    assert site.stale == {*workers}

    losses, _, rest = world.ok("start a").partition("Rebooting compute001")
    assert "job queue" in losses
    assert ("/home" in losses) == (not volumes)
    assert "ends their jobs" in rest
    assert site.list_running("a", "compute") == workers
    assert_whole(site)
    attached = [item.instance for item in site.cloud.volumes.values()]
    assert attached == (site.list_running("a", "frontend") if volumes else [])


def test_autoscaler_its_workers_and_the_spending_return(site):
    world = site.world
    world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 3, "autoscaler": "managed"}
    world.config["cluster/a"] |= {"budget": 20}
    world.ok("start a")
    site.pass_time(5 * HOUR)
    world.ok("status a")
    world.nodes.schedulers["a"].submit(2)
    assert not site.frontends.run_round(*site.list_running("a")).code  # the client does not see these workers
    workers = site.list_running("a", "compute")
    delete_frontend(site)

    world.ok("start a")
    assert_whole(site)
    assert site.list_running("a", "compute") == workers != []
    assert site.frontends.can_scale(*site.list_running("a", "frontend"))
    assert json.loads(world.ok("usage a --json"))[0]["cost"] == pytest.approx(5, abs=0.1)
    hours_left = (world.records()["a"].timers.budget_deadline - site.now) / HOUR
    assert hours_left == pytest.approx(15 / (1 + len(workers)), abs=0.1)


@pytest.mark.parametrize("keys", [{}, {"compute_nodes_max": 3, "autoscaler": "managed"}])
def test_unreachable_frontend_is_not_replaced(site, keys):
    site.world.config["cluster/a"] |= keys
    site.world.ok("start a")
    before = {**site.cloud.machines}
    site.frontends.unreachable.update(site.list_running("a", "frontend"))
    result = site.world.run("start a")
    assert result.code
    assert "Rebooting" not in result.output
    assert site.cloud.machines == before


def test_replacing_a_worker_reboots_nothing(site):
    site.world.ok("start a")
    site.lose(*site.list_running("a", "compute"), TERMINATED)
    assert "Rebooting" not in site.world.ok("start a")


@pytest.mark.full
def test_replacement_converges_after_a_kill_at_any_step(site):
    site.world.config["cluster/a"]["volumes"] = "homes:10:/home"
    site.world.ok("start a")
    for step in itertools.count():
        delete_frontend(site)
        code = site.world.run("start a", kill_after=step).code
        site.world.ok("start a")
        assert_whole(site)
        if code != KILLED:
            break
