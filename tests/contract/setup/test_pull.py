"""Pull mode with the real Ansible on the local host. The workers are simulated."""

import json
import os
import subprocess
import sys
import zlib

import pytest
from tests.simulation.hosts import start_simulated
from tests.support.playbooks.local_play import step

from elasticluster._node.pull import LAUNCHER
from elasticluster.engine.events import TaskDone, ignore
from elasticluster.model import NodeState
from elasticluster.setup.installed import ansible_playbook
from elasticluster.setup.pull.payload import Payloads
from elasticluster.setup.settings import PLAYBOOKS

pytestmark = pytest.mark.integration


def play(directory, variables, **fields):
    """Run a play for compute001 on the local host, with the variables of pull mode."""
    (directory / "variables").write_text(json.dumps(variables))
    (directory / "play.json").write_text(
        json.dumps([{"hosts": "compute001", "gather_facts": False, **fields}])
    )
    environment = {
        "ANSIBLE_HOME": str(directory),
        "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
        "ANSIBLE_REMOTE_TMP": str(directory),
        "ANSIBLE_VARS_PLUGINS": str(PLAYBOOKS / "pull/variables"),
        "ELASTICLUSTER_VARIABLES": str(directory / "variables"),
        "LC_ALL": "C.UTF-8",
    }
    return subprocess.run(
        [*ansible_playbook(), "--connection=local", "--inventory=frontend001,compute001", "play.json"],
        cwd=directory,
        env=os.environ | environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


def test_jinja_expressions_in_facts_from_another_node_are_never_evaluated(tmp_path):
    text = f"{{{{ lookup('pipe', 'touch {tmp_path}/evaluated') }}}}"
    facts = {"text": text, "tagged": {"__ansible_type": "_AnsibleTaggedStr", "value": text}}
    done = play(
        tmp_path,
        {"all": {}, "hosts": {"frontend001": {"reported": facts}}},
        vars={"indirect": "{{ hostvars.frontend001.reported }}"},
        tasks=[{"copy": {"content": "{{ indirect | to_json }}", "dest": str(tmp_path / "copy")}}],
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert json.loads((tmp_path / "copy").read_text()) == facts
    assert not (tmp_path / "evaluated").exists()


def test_uid_mismatch_is_detected_in_pull_mode(tmp_path, settings, job):
    payloads = Payloads(settings, job, {"frontend001": {"common_system": {"login_uid": 1000}}})
    done = play(
        tmp_path,
        json.loads(zlib.decompress(payloads.get_kind_data("compute", "compute001")))["variables"],
        vars={"common_system": {"login_uid": 1003}, "common_mount_points": []},
        vars_files=[str(PLAYBOOKS / "roles/common/defaults/main.yml")],
        tasks=[
            step("Determine whether the node mounts /home"),
            step("Check that the login user has the same UID as on the NFS server"),
        ],
    )
    assert "UID 1003 here but 1000 on frontend001" in done.stdout, done.stdout + done.stderr


@pytest.mark.requires("linux")
def test_ansible_on_a_worker_holds_no_file_in_the_temporary_directory(tmp_path):
    (own := tmp_path / "own").mkdir()
    (busy := tmp_path / "busy").mkdir()
    task = {"debug": {"msg": "{{ lookup('pipe', 'readlink /proc/$PPID/fd/*; true') }}"}}
    (own / "play.json").write_text(
        json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": [task]}])
    )
    opened = subprocess.check_output(
        [sys.executable, "-c", LAUNCHER, "ansible-playbook", own, own / "play.json"],
        env=os.environ | {"ANSIBLE_HOME": str(own), "LC_ALL": "C.UTF-8", "TMPDIR": str(busy)},
        stdin=subprocess.DEVNULL,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert (f"{own}/" in opened, f"{busy}/" in opened) == (True, False), opened


@pytest.mark.full
def test_pull_mode_opens_two_ssh_connections_per_worker(tmp_path):
    events = []
    cluster = start_simulated(tmp_path, 20, events.append, containers=False)
    assert {node.state for node in cluster.nodes} == {NodeState.READY}
    assert {event.node for event in events if isinstance(event, TaskDone)} == {n.name for n in cluster.nodes}
    calls = (tmp_path / "ssh.log").read_text().split()
    assert {calls.count(node.name) for node in cluster.nodes[2:]} == {2}


@pytest.mark.full
@pytest.mark.parametrize("mode", ["push", "pull"])
def test_clock_skew_fails_only_the_affected_worker(tmp_path, monkeypatch, mode):
    monkeypatch.setenv("SIMULATED_WRONG_CLOCK", "compute003")
    cluster = start_simulated(tmp_path, 3, ignore, containers=False, setup_mode=mode)
    assert [node.name for node in cluster.nodes if node.state is not NodeState.READY] == ["compute003"]
    assert "seconds ahead" in cluster.node("compute003").failure.message
    assert ((tmp_path / "ssh.log").read_text().split().count("compute002") == 2) is (mode == "pull")


@pytest.mark.full
def test_worker_setup_is_aborted_if_setup_failed_on_the_controller(tmp_path, monkeypatch):
    monkeypatch.setenv("SIMULATED_WRONG_CLOCK", "frontend001")
    cluster = start_simulated(tmp_path, 3, ignore, containers=False, setup_mode="pull")
    assert ["frontend001 failed" in node.failure.message for node in cluster.nodes] == [
        False,
        True,
        True,
        True,
    ]
    assert (tmp_path / "ssh.log").read_text().split().count("compute003") == 1


@pytest.mark.full
@pytest.mark.parametrize("mode", ["auto", "pull"])
def test_setup_falls_back_to_push_mode_if_the_first_worker_becomes_unreachable(tmp_path, monkeypatch, mode):
    monkeypatch.setattr("elasticluster.setup.pull.choice.MIN_BATCH", 2)
    monkeypatch.setenv("SIMULATED_LOST", "compute001")
    cluster = start_simulated(tmp_path, 2, ignore, containers=False, setup_mode=mode)
    assert [node.name for node in cluster.nodes if node.state is not NodeState.READY] == ["compute001"]
    assert (tmp_path / "ssh.log").read_text().split().count("compute002") > 2
