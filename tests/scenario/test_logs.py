"""The event log and the evidence of failed nodes, on an in-memory cloud."""

import errno
import json
import threading
import zipfile
from importlib.resources import files

import jsonschema
import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

import elasticluster
from elasticluster.engine import evidence
from elasticluster.model import InstanceState
from elasticluster.ssh.probe import ParamikoProber
from elasticluster.state import history


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


def set_state(world, name, state):
    MemoryProvider.service.set_state(world.records()["a"].node(name).instance_id, state)


def test_log_names_a_failed_and_a_lost_worker_after_stop(world):
    world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 2}
    world.ok("start a")
    before = world.ok("logs a")
    world.ok("autoscale a --once")
    assert world.ok("logs a") == before
    world.nodes.broken = {"compute002"}
    world.nodes.schedulers["a"].submit(2)
    world.run("autoscale a --once")
    set_state(world, "compute001", InstanceState.STOPPED)
    world.run("autoscale a --once")
    world.ok("stop a --yes")
    log = world.ok("logs a")
    assert "Add 2 compute nodes: no room" in log
    assert log.count("compute002 failed: setup: no such package") == 1
    assert log.count("compute001 was lost: its instance has stopped") == 1
    assert "stop finished" in log
    assert world.ok("logs a --follow") == log
    for name, command in {"logs": "logs a --json", "logs-overview": "logs --json"}.items():
        schema = files("elasticluster").joinpath(f"schemas/{name}.schema.json").read_text()
        jsonschema.validate(json.loads(world.ok(command)), json.loads(schema))
    world.ok("logs a --remove --yes")
    assert world.run("logs a").code == 66


def test_start_logs_the_lost_node_that_it_replaces(world):
    world.ok("start a")
    set_state(world, "compute001", InstanceState.TERMINATED)
    world.ok("start a --dry-run")
    assert "lost" not in world.ok("logs a")
    world.ok("start a")
    assert "compute001 was lost: its instance is gone" in world.ok("logs a")


def test_evidence_of_a_rolled_back_start_has_no_secrets_or_escape_sequences(world, tmp_path):
    world.config["setup/test"] |= {"global_var_db_password": "correct-horse"}
    journal = "marker \x1b[2J correct-horse https://me:battery@host\n-----BEGIN KEY-----\nstaple\n"
    world._patch.setattr(ParamikoProber, "output", lambda *_: journal)
    world.nodes.broken = {"compute001"}
    assert world.run("start a --on-failure stop").code == 4
    assert not world.records()
    shown = world.ok("logs a --node compute001")
    with zipfile.ZipFile(elasticluster.write_bundle("a", tmp_path / "report")) as archive:
        assert {"events.jsonl", "record.json", "setup.log"} < {*archive.namelist()}
        packed = "".join(archive.read(name).decode() for name in archive.namelist())
    for text in (shown, packed):
        assert "marker" in text
        assert "Logs of slurm on frontend001" in text
        assert not [
            word for word in ("\x1b", "correct-horse", "battery", "staple", "secret of") if word in text
        ]


def test_node_that_hangs_is_destroyed_anyway(world):
    released = threading.Event()
    world._patch.setattr(evidence, "TIMEOUT", 0.1)
    world._patch.setattr(evidence, "_run", lambda *_: released.wait())
    world.nodes.broken = {"compute001"}
    try:
        assert world.run("start a --on-failure stop").code == 4
    finally:
        released.set()
    assert not world.records()
    assert "no answer within" in world.ok("logs a --node compute001")


def test_full_disk_fails_no_command(world):
    def fail(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    world._patch.setattr(history, "open_private", fail)
    world.ok("start a")
    world.ok("stop a --yes")
    assert not world.records()
