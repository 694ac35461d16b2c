"""The frontend's lock, with each connection served by a real process."""

import contextlib
import os
import signal
import subprocess
import sys

import pytest
from tests.simulation.frontends import Managed
from tests.simulation.world import create_world
from tests.support.paths import ROOT

from elasticluster._util.subprocesses import child
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._mirror import client, session
from elasticluster.engine.events import Notice
from elasticluster.exceptions import ClusterLocked, StateError
from elasticluster.model import InstanceState
from elasticluster.state import server
from elasticluster.state.lock import acquire_with_retry
from elasticluster.state.store import DiskStore

TIMEOUT = 60  # seconds; only a failing test waits this long
RESIZE = "resize a --add 1:compute --yes"
CLIENT = """
import sys
from tests.support.local_runner import LocalRunner
from elasticluster.cluster._mirror import link, session
from elasticluster.state.store import DiskStore

store = DiskStore(sys.argv[1])
record = store.load("a")
session.Runner, session.PING_INTERVAL = lambda: LocalRunner(lambda *_: sys.argv[2:]), 0.1
with link.hold_link(store, record, print):
    print(link.find_link(store, "a").obstacle, flush=True)
    sys.stdin.readline()
    link.MirroredStore(store).save(record.with_extra("late", "write"))
"""


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


@pytest.fixture
def managed(world):
    managed = Managed(world)
    world.ok("start a")
    managed.frontends.use_processes()
    return managed


def lock_as_autoscaler(managed, seconds=TIMEOUT):
    store = DiskStore(managed.frontends.storage(managed.frontend))
    return acquire_with_retry(lambda: store.lock("a"), seconds)


def test_client_lock_blocks_autoscaler_and_other_clients(world, managed):
    managed.share()
    with Handle.of(world.creator().load_cluster("a")).lock():
        with pytest.raises(ClusterLocked), lock_as_autoscaler(managed, 0):
            pass
        for command in (RESIZE, "stop a --yes"):
            result = world.run(command, computer="desktop")
            assert (result.code, f"process {os.getpid()}" in result.output) == (os.EX_TEMPFAIL, True)
        assert "frontend001" in world.ok("list-nodes a", computer="desktop")
        world.ok("stop a --yes --force", computer="desktop")
    assert not managed.cloud.machines


def test_client_waits_for_the_autoscaler_to_release_the_lock_and_then_sees_its_new_nodes(world, managed):
    cluster = world.creator().load_cluster("a")
    with contextlib.ExitStack() as stack:
        stack.enter_context(lock_as_autoscaler(managed))

        def finish_round(event):
            if isinstance(event, Notice) and event.text.startswith("Waiting for the autoscaler"):
                managed.grow(2)
                stack.close()

        cluster.listener = finish_round
        cluster.resize(compute=3)
    assert len(managed.cloud.booted_from) == 4
    managed.assert_consistent()


@pytest.mark.parametrize(("command", "states"), [("stop", []), ("pause", [InstanceState.STOPPED] * 3)])
def test_stopping_or_pausing_does_not_wait_for_the_autoscaler_to_release_the_lock(
    world, managed, command, states
):
    managed.grow(2)
    with lock_as_autoscaler(managed):
        world.ok(f"{command} a --yes")
    assert managed.states == states


def test_suspended_client_loses_the_lock_and_cannot_write(world, managed):
    """A suspended computer stops renewing its lease, but its connection stays open."""
    managed.frontends.use_processes(lease=2)
    world._patch.setattr(session, "PING_INTERVAL", TIMEOUT)
    cluster = world.creator().load_cluster("a")
    with Handle.of(cluster).lock():
        with lock_as_autoscaler(managed):
            managed.grow(1)
        with pytest.raises(StateError, match=r"connection was lost.*did not respond for 2 s") as caught:
            cluster.resize(compute=2)
    assert caught.value.exit_code == os.EX_DATAERR
    assert len(managed.cloud.machines) == len(managed.remote.nodes) == 2
    managed.frontends.use_processes()
    cluster.resize(compute=2)
    managed.assert_consistent()


@pytest.mark.parametrize("number", [signal.SIGKILL, pytest.param(signal.SIGSTOP, marks=pytest.mark.full)])
def test_signal_to_a_client_releases_the_lock(world, managed, number, tmp_path, monkeypatch):
    monkeypatch.setenv("TMPDIR", str(tmp_path))  # a killed client leaves its temporary directory
    lease = 3 if number == signal.SIGSTOP else 2 * TIMEOUT  # a dead client's lock needs no expiry
    serve = [sys.executable, "-m", server.__name__, managed.frontends.storage(managed.frontend), str(lease)]
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    with child(
        [sys.executable, "-c", CLIENT, world.storage(), *serve], text=True, cwd=ROOT, **pipes
    ) as process:
        assert process.stdout.readline() == "None\n"
        with pytest.raises(ClusterLocked), lock_as_autoscaler(managed, 0):
            pass
        process.send_signal(number)
        with lock_as_autoscaler(managed):
            managed.grow(1)
        process.send_signal(signal.SIGCONT)
        errors = process.communicate("\n")[1]
    assert ("the connection was lost" in errors) == (number == signal.SIGSTOP)
    assert (len(managed.remote.nodes), managed.remote.extra.get("late")) == (2, None)
    world.ok(RESIZE)
    managed.assert_consistent()


def test_client_subprocesses_are_terminated_when_the_lock_is_lost(world, managed):
    managed.frontends.use_processes(lease=2)
    world._patch.setattr(session, "PING_INTERVAL", 3.5)
    with Handle.of(world.creator().load_cluster("a")).lock():
        for _ in ("running at the time", "started afterwards"):
            with child(["sleep", str(TIMEOUT)]) as ansible:
                assert ansible.wait() == -signal.SIGTERM


@pytest.mark.full
def test_idle_client_keeps_the_lock(world, managed):
    managed.frontends.use_processes(lease=3)
    world._patch.setattr(session, "PING_INTERVAL", 0.1)
    with (
        Handle.of(world.creator().load_cluster("a")).lock(),
        pytest.raises(ClusterLocked),
        lock_as_autoscaler(managed, 5),
    ):
        pass


def test_new_frontend_events_appear_while_following_the_log(world, managed):
    world._patch.setattr(client, "_FOLLOW_INTERVAL", 0.05)
    cluster = world.creator().load_cluster("a")
    with Handle.of(cluster).mirror.following():
        managed.grow(1)
        assert "Added compute001" in (event.message for event in cluster.history.events(follow=True))
