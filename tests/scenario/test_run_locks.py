"""A run begins and ends while another process, the cluster's autoscaler, holds the cluster's lock."""

import contextlib
import subprocess
import sys
from pathlib import Path

import pytest
from tests.simulation.frontends import Managed
from tests.simulation.world import create_world
from tests.support.fakes import FakeSetup
from tests.support.local_runner import locate_local_agent

from elasticluster.cluster import Run
from elasticluster.cluster._core import locks
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._mirror import link
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.state.clients import name_autoscaler_lock

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

SCHEDULER = """
import json, subprocess, sys
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
print(json.dumps({"directives": [], "id": 1, "state": "finished", "directories": []}))
"""
HOLDER = """
import contextlib, pathlib, sys
from elasticluster.state.lock import process_lock
with contextlib.ExitStack() as stack:
    for name in sys.argv[2:]:
        stack.enter_context(process_lock(pathlib.Path(sys.argv[1], name + ".lock"), name, lambda: True))
    print(flush=True)
    sys.stdin.read()
"""


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(locks, "_TIMEOUT", 0)  # waiting becomes an error
    monkeypatch.setattr(locks, "BRIEF_WAIT", 0)
    monkeypatch.setattr(link, "_ROUND_TIMEOUT", 0)
    Path("job.py").write_text(SCHEDULER)
    Path("job.sh").write_text("echo 42 >result; exit 7\n")
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 4}
        script = ("frontend001", tmp_path / "job.py")
        world._patch.setattr(Remote, "_locate", locate_local_agent())
        world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: script)
        yield world


@contextlib.contextmanager
def hold(directory, *names):
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([sys.executable, "-c", HOLDER, directory, *names], **pipes) as process:
        assert process.stdout.readline()
        yield


class Scaler:
    """Starts the cluster, and stands in for its autoscaler."""

    def __init__(self, world, kind):
        self._world, self._managed = world, Managed(world) if kind == "managed" else None
        world.ok("start a")

    def launching(self):
        managed = self._managed
        storage = managed.frontends.storage(managed.frontend) if managed else self._world.storage()
        return hold(storage, "a", name_autoscaler_lock(self._world.records()["a"]))

    def list_phases_after_next_round(self):
        """Return the runs' phases in the record that the autoscaler uses."""
        self._world.nodes.schedulers["a"].submit()
        if self._managed:
            self._managed.frontends.run_round(self._managed.frontend)
        else:
            self._world.run("autoscale a --once")
        record = self._managed.remote if self._managed else self._world.records()["a"]
        return [run.phase for run in record.runs]


@pytest.mark.parametrize("kind", ["manual", "managed"])
def test_run_is_submitted_attached_and_finished_during_a_launch(world, kind):
    scaler = Scaler(world, kind)
    with scaler.launching():
        name = world.ok("run --on a job.sh --results out --detach").split()[-1]
    assert scaler.list_phases_after_next_round() == ["job"]
    with scaler.launching():
        result = world.run(f"run --attach {name}")
        assert (result.code, Path("out/result").exists()) == (7, True), result.output
        assert "no unfinished run" in world.run(f"run --attach {name}").output
    assert scaler.list_phases_after_next_round() == []
    world.ok("stop a --yes")
    assert not [*world.storage().glob(".*.run")]


@pytest.mark.parametrize("kind", ["manual", pytest.param("managed", marks=pytest.mark.full)])
def test_run_is_cancelled_during_the_launch_in_which_it_was_submitted(world, kind):
    scaler = Scaler(world, kind)
    with scaler.launching():
        name = world.ok("run --on a job.sh --detach").split()[-1]
        assert name in world.run("status a").output
        result = world.call(lambda creator: Run.attach(creator.load_cluster("a"), name).cancel())
        assert result.code == 0, result.output
    assert scaler.list_phases_after_next_round() == []


def test_run_does_not_wait_for_a_launch_on_a_cluster_that_an_earlier_run_has_kept(world):
    scaler = Scaler(world, "manual")
    world.rewrite_record("a", lambda record: record["limits"].update(pause_when_idle=1800, default_idle=True))
    with scaler.launching():
        result = world.run("run --on a job.sh")
    assert result.code == 7, result.output


def test_run_still_waits_for_a_command_that_is_not_the_autoscaler(world):
    world.ok("start a")
    with hold(world.storage(), "a"):
        result = world.run("run --on a job.sh")
    assert (result.code, "Waiting for process" in result.output) == (255, True)


def test_idle_worker_outlasts_a_failed_launch_because_a_run_may_have_used_it_meanwhile(world):
    world.ok("start a")
    scheduler = world.nodes.schedulers["a"]
    scheduler.submit()
    world.ok("autoscale a --once")
    scheduler.dispatch()
    world.ok("autoscale a --once")
    scheduler.finish_jobs()
    world.ok("autoscale a --once")

    def take_long(self, job, tell):
        world.advance(3600)
        return setup(self, job, tell)

    setup, world.nodes.broken = FakeSetup.setup, {"compute002"}
    world._patch.setattr(FakeSetup, "setup", take_long)
    scheduler.submit(excluded=["compute001"])
    assert "no such package" in world.run("autoscale a --once").output
    assert [node.name for node in world.records()["a"].of_kind("compute")] == ["compute001"]
