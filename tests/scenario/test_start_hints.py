"""Hints about `start` work for a cluster that has its own name, or overrides."""

import pytest
from tests.simulation.world import create_world

from elasticluster.state.store import DiskStore


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


def test_start_continues_a_cluster_that_is_given_by_its_name(world):
    world.ok("start a --name lab --no-setup")
    world.ok("start lab --set start_timeout=700")
    (record,) = world.records().values()
    assert (record.template, record.ready, record.start_timeout) == ("a", True, 700)
    assert "Template 'typo' not found" in world.run("start typo --name lab").output


def test_both_hints_work_if_a_cluster_has_the_name_of_another_template(world):
    world.ok("start a --name b --no-setup")
    conflict = world.run("start b")
    world.ok(conflict.find_command("start a"))
    world.ok(f"{conflict.find_command('start b').replace('NAME', 'c')} --no-setup")
    assert {name: record.template for name, record in world.records().items()} == {"b": "a", "c": "b"}


def test_hint_to_recreate_a_cluster_keeps_its_overrides(world):
    world.config["cluster/a"]["volumes"] = "data:10:/data"
    world.ok("start a --set start_timeout=700")
    world.config["cluster/a"]["volumes"] = "data:10:/moved"
    assert "start a --set=start_timeout=700`" in world.ok("start a --dry-run")


def test_limit_is_announced_as_applying_even_if_setup_fails(world):
    world.ok("start a")
    world.nodes.setup_fails = True
    result = world.run("start a --set pause_when_idle=2h")
    assert result.code
    assert "2h (applies even if setup fails)" in result.output
    assert world.records()["a"].limits.pause_when_idle == 7200


@pytest.mark.parametrize("flag", ["", "--dry-run"])
def test_advice_to_edit_the_template_names_the_override_that_would_hide_the_edit(world, flag):
    result = world.run(f"start a --set scratch=/scratch {flag}")
    assert result.code
    assert "use `--set scratch=VALUE`" in result.output


@pytest.mark.parametrize("command", ["adopt a", "start a --adopt --no-setup"])
def test_adopting_a_cluster_says_that_its_overrides_are_lost(world, command):
    world.ok("start a --set start_timeout=700 --no-setup")
    (world.storage() / "a.json").unlink()
    assert not DiskStore(str(world.storage())).names()
    assert "Values from `--set` cannot be recovered" in world.ok(command)
