"""The event log and the evidence of failed nodes, on an in-memory cloud."""

import errno
import json
import os
import shlex
import subprocess
import threading
import zipfile
from importlib.resources import files
from urllib.parse import quote

import jsonschema
import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

import elasticluster
from elasticluster.engine import evidence
from elasticluster.exceptions import ClusterNotFound
from elasticluster.model import InstanceState
from elasticluster.repository import AbstractClusterRepository
from elasticluster.ssh.probe import SshProber
from elasticluster.state import history


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


def set_state(world, name, state):
    MemoryProvider.service.set_state(world.records()["a"].node(name).instance_id, state)


def test_log_shows_failed_and_lost_workers_after_stop(world):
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
    assert "Add 2 compute nodes: no room for jobs 101" in log
    assert log.count("compute002 failed: setup: no such package") == 1
    assert log.count("compute001 was lost: its instance has stopped") == 1
    assert "stop finished" in log
    assert world.ok("logs a --follow") == log
    for name, command in {"logs": "logs a --json", "logs-overview": "logs --json"}.items():
        schema = files("elasticluster").joinpath(f"schemas/{name}.schema.json").read_text()
        jsonschema.validate(json.loads(world.ok(command)), json.loads(schema))
    world.ok("logs a --remove --yes")
    assert world.run("logs a").code == 66


def test_lost_node_is_logged_when_it_is_replaced(world):
    world.ok("start a")
    set_state(world, "compute001", InstanceState.TERMINATED)
    world.ok("start a --dry-run")
    assert "lost" not in world.ok("logs a")
    world.ok("start a")
    assert "compute001 was lost: its instance is gone" in world.ok("logs a")


def test_logs_saved_during_rollback_have_no_secrets_or_escape_sequences(world, tmp_path):
    world.config["setup/test"] |= {"global_var_db_password": "correct-horse"}
    journal = "marker \x1b[2J correct-horse https://me:battery@host\n-----BEGIN KEY-----\nstaple\n"
    world._patch.setattr(SshProber, "output", lambda *_: journal)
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


def test_node_is_destroyed_even_if_log_collection_hangs(world):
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


def test_commands_succeed_if_log_disk_is_full(world):
    def fail(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    world._patch.setattr(history, "open_private", fail)
    world.ok("start a")
    world.ok("stop a --yes")
    assert not world.records()


@pytest.mark.parametrize("escape", [json.dumps, repr, shlex.quote, quote])
def test_escaped_secret_is_masked(world, escape):
    value = "corr\\ect'h\"örse battery"
    world.config["setup/test"] |= {"global_var_db_password": value}
    world._patch.setattr(SshProber, "output", lambda *_: f"marker {escape(value)}")
    world.nodes.broken = {"compute001"}
    world.run("start a --on-failure stop")
    shown = world.ok("logs a --node compute001")
    assert ("marker" in shown, "battery" in shown) == (True, False)


def test_collected_system_journal_omits_sudo_command_and_session_entries(tmp_path):
    """They crowd out other lines, and secrets cannot be masked in their encoded arguments."""
    noise = [
        "sudo[7]:   admin : PWD=/ ; USER=root ; COMMAND=/bin/sh -c c2VjcmV0",
        "sudo[7]:   admin : (command continued) c2VjcmV0",
        "sudo[7]: pam_unix(sudo:session): session closed for user root",
        "sudo[8]: admin : PWD=/ ; USER=root ; COMMAND=/bin/sh -c set -eu\n        c2VjcmV0 [...]",  # sudo-rs
        "sudo[8]: [...] c2VjcmV0\n        \n        c2VjcmV0",
    ]
    wanted = ["slurmd[5]: fatal: [...]\n        out of memory", "sudo[6]: unable to resolve host"]
    (tmp_path / "journal").write_text("".join(f"12:00 node {line}\n" for line in wanted + 200 * noise))
    (tmp_path / "journalctl").write_text('#!/bin/sh\nfor count; do :; done\ntail -n "$count" journal\n')
    (tmp_path / "journalctl").chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    output = subprocess.check_output(["sh", "-c", evidence._SYSTEM_LOGS], env=environment, cwd=tmp_path)
    assert output.decode() == "".join(f"12:00 node {line}\n" for line in wanted)


def test_limit_changes_and_resulting_pause_are_logged_once(world):
    world.config["cluster/a"]["lifetime"] = "1h"
    world.ok("start a")
    world.ok("extend a 1h")
    world.advance(3 * 3600)
    for name in ("frontend001", "compute001"):
        set_state(world, name, InstanceState.STOPPED)
    for command in ("status a", "usage a", "stop a --yes"):
        world.run(command)
    started, extended, paused = (e.message for e in elasticluster.history("a").events() if e.kind == "limit")
    assert started != extended
    assert "the lifetime ends at" in extended
    assert ("paused itself" in paused, paused.endswith("lifetime")) == (True, True)


def test_history_in_database_survives_stop(world, tmp_path):
    world.config["storage"] = {"storage_path": f"sqlite:///{tmp_path}/clusters.db"}
    world.ok("start a")
    assert not elasticluster.history("a").stopped
    world.advance(3600)
    world.ok("stop a --yes")
    assert "stop finished" in world.ok("logs a")
    usage = elasticluster.usage("a")
    assert (usage.state, usage.node_hours) == ("stopped", pytest.approx(2, abs=0.1))


class DictRepository(AbstractClusterRepository):
    """A third-party repository that knows nothing of histories."""

    def __init__(self):
        self.documents = {}

    def save_or_update(self, cluster):
        self.documents[cluster.name] = self.to_document(cluster)

    def get(self, name):
        if name not in self.documents:
            raise ClusterNotFound(name)
        return self.from_document(self.documents[name])

    def get_all(self):
        return [*map(self.get, self.documents)]

    def delete(self, cluster):
        del self.documents[cluster.name]


def test_history_in_third_party_repository_survives_stop(world):
    cluster = world.creator().create_cluster("a")
    cluster.repository = DictRepository()
    cluster.start()
    world.advance(3600)
    cluster.stop()
    assert DictRepository().histories.find("a").recent(1)[0].message.startswith("stop finished")
    usage = cluster.usage()
    assert (usage.state, usage.node_hours) == ("stopped", pytest.approx(2, abs=0.1))
