"""The report that the autoscaler publishes for the dashboard."""

import json
import subprocess
import threading

import pytest
from tests.simulation.world import create_world
from tests.support.e2e.custom_playbook import wait_for

from elasticluster.cluster import Autoscaler
from elasticluster.cluster._autoscaling import dashboard
from elasticluster.conf import make_creator
from elasticluster.engine.events import Warned
from elasticluster.exceptions import ReadinessError
from elasticluster.ssh.probe import SshProber
from elasticluster.state.history import LogEvent


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 2}
        world.config["setup/test"]["frontend_groups"] = "slurm_master,prometheus_server"
        world.ok("start a")
        world.nodes.schedulers["a"].submit(3)
        yield world


@pytest.fixture
def autoscaler(world):
    return Autoscaler(make_creator(world.storage().with_name("config")).load_cluster("a"))


def test_report_reflects_autoscaler_state_and_omits_secrets(autoscaler, monkeypatch):
    reports = []
    monkeypatch.setattr(dashboard, "_send", lambda planned, node, report: reports.append(report))
    secrets = [*autoscaler.cluster.record.secrets.values(), "hunter2hunter2"]
    autoscaler.cluster.history.append(LogEvent(1, "node", f"failed: {secrets[0]} password={secrets[-1]}"))
    autoscaler.cluster.history.append(LogEvent(2, "command", "private command line"))
    with autoscaler:
        autoscaler.step()
        wait_for(lambda: reports and reports[-1]["activity"] == "watching")
    report = reports[-1]
    assert report["activity"] == "stopped"
    assert report["kinds"] == [{"name": "compute", "floor": 0, "maximum": 2, "ready": 2, "launching": 0}]
    assert "103" in report["waiting"][0]
    assert any(event["message"].startswith("failed: ") for event in report["events"])
    assert not any(text in json.dumps(reports) for text in (*secrets, "private command line"))


def test_removed_worker_is_still_reported_as_leaving(autoscaler, monkeypatch):
    reports = []
    monkeypatch.setattr(dashboard, "_send", lambda planned, node, report: reports.append(report))
    monkeypatch.setattr(
        dashboard, "_find_transitions", lambda *_: {} if reports else {"compute009": "leaving"}
    )
    with autoscaler:
        autoscaler.step()
        wait_for(lambda: reports)
    assert reports[-1]["activity"] == "stopped"
    assert reports[-1]["transitions"] == {"compute009": "leaving"}


def test_autoscaler_adds_workers_even_if_sending_the_dashboard_report_hangs_or_fails(autoscaler, monkeypatch):
    finished = threading.Event()

    def send(*_args):
        finished.wait()
        raise OSError

    monkeypatch.setattr(dashboard, "_send", send)
    with autoscaler:
        autoscaler.run_once()
        finished.set()
    assert len(autoscaler.cluster.record.of_kind("compute")) == 2


def test_failure_to_update_the_dashboard_is_logged_once(world, autoscaler, monkeypatch, tmp_path):
    def run_script(_prober, _target, command, _seconds):
        if dashboard.FILE in " ".join(command.argv):
            attempts.append(subprocess.run(command.argv, capture_output=True, text=True, check=False))
            if attempts[-1].returncode:
                raise ReadinessError("cannot create the file")
        return ""

    attempts, events = [], []
    monkeypatch.setattr(dashboard, "FILE", f"{tmp_path}/missing/report.json")
    world._patch.setattr(SshProber, "output", run_script)
    autoscaler.cluster.listener = events.append
    with autoscaler:
        wait_for(lambda: autoscaler.step() and len(attempts) > 3)
    warnings = [event for event in events if isinstance(event, Warned) and "dashboard" in event.text]
    assert len(warnings) == 1
    assert "Cannot update the dashboard: cannot create the file" in world.ok("logs a")
