"""`pause_when_idle=auto` and `never`, and how they combine with the limit that `run` sets."""

import json
import shlex

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster.config.template import with_default_idle
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.model import Limits
from elasticluster.ssh.probe import SshProber


@pytest.fixture
def world(tmp_path, monkeypatch):
    """Return a world with `monitors`, the nodes' monitor settings, and the coordinator's `postponed`."""

    def receive(_, target, command, seconds):
        words = [*command.argv]
        if "elasticluster-limits" not in shlex.join(words):
            return world.nodes.output(target, command, seconds)
        if "monitor.json" in words:
            world.monitors[target.name] = json.loads(words[words.index("monitor.json") + 1])
        if "remove.sh" in words:
            del world.monitors[target.name]
        return world.postponed if "cat postponed" in words[-1] else ""

    with create_world("fake", tmp_path) as world, monkeypatch.context() as patch:
        world.monitors, world.postponed = {}, ""
        patch.setattr(SshProber, "output", receive)
        yield world


def set_limit(world, value):
    world.config["cluster/a"]["pause_when_idle"] = value


def read_limit(world):
    """Return the idle time that the frontend enforces, and whether it yields to files."""
    monitor = world.monitors.get("frontend001")
    return monitor and (monitor["idle"], bool(monitor["volatile"]))


def keep_after_run(world):
    """Start a cluster with the record that a kept run leaves, as it did in version 2.2.0."""
    world.ok("start a")
    world.rewrite_record("a", lambda record: record["limits"].update(pause_when_idle=1800, default_idle=True))


def test_each_value_replaces_the_previous_one_and_only_auto_yields_to_files(world):
    steps = [("auto", (1800, True)), ("30m", (1800, False)), ("auto", (1800, True)), ("never", None)]
    for value, limit in (*steps, ("AUTO", (1800, True)), ("", None)):
        set_limit(world, value)
        output = world.ok("start a")
        assert read_limit(world) == limit, value
    assert "pause_when_idle: auto -> " in output


def test_whole_disk_is_searched_only_on_nodes_that_are_lost_at_power_off(world, monkeypatch):
    effects = {"compute": PowerOffEffect(loss="Spot Instances are terminated"), "frontend": PowerOffEffect()}
    monkeypatch.setattr(MemoryProvider, "describe_power_off", lambda _, spec: effects[spec.kind])
    set_limit(world, "auto")
    world.ok("start a")
    searched = {name: monitor["volatile"]["directories"] for name, monitor in world.monitors.items()}
    assert ("/" in searched["compute001"], "/" in searched["frontend001"]) == (True, False)
    assert "/tmp" in searched["frontend001"]  # noqa: S108


def test_status_reports_that_the_limit_has_yielded(world):
    set_limit(world, "auto")
    world.ok("start a")
    assert "did not pause" not in world.ok("status a")
    world.postponed = "5 Tue Jan  5 11:00:00 2027: 'compute001 has files, such as /tmp/out'"
    result = world.run("status a")
    assert (result.code, "/tmp/out" in result.output) == (0, True)  # noqa: S108
    assert "compute001 has files" in world.ok("status a --json")


def test_limit_of_a_kept_run_survives_until_the_template_says_never(world):
    keep_after_run(world)
    world.ok("pause a --yes")
    for command in ("resume a", "setup a", "start a"):
        assert "pause_when_idle" not in world.ok(command)
        assert read_limit(world) == (1800, True)
    set_limit(world, "never")
    assert "pause_when_idle: auto -> never" in world.ok("start a")
    assert read_limit(world) is None


@pytest.mark.parametrize("limits", [Limits(idle_mode="never"), Limits(pause_when_idle=60)])
def test_run_adds_no_limit_if_the_user_has_chosen_one(limits):
    assert with_default_idle(limits) == limits


def test_running_cluster_can_be_paused_and_stopped_although_a_limit_is_misplaced(world):
    world.ok("start a")
    world.config["login/test"]["lifetime"] = "8h"
    assert [world.run(command).code for command in ("config check", "start a")] == [78, 78]
    for command in ("status a", "pause a --yes", "stop a --yes"):
        world.ok(command)
