"""The bundled playbooks on simulated hosts. Every task on a worker multiplies with the cluster size."""

import json

import pytest
from tests.simulation.hosts import start_simulated

from elasticluster.engine.events import TaskDone, TaskStatus
from elasticluster.model import NodeState

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(
    ("containers", "max_tasks", "max_ssh_calls"),
    [(True, 33, 3), (False, 53, 8)],
    ids=["container", "machine"],
)
def test_worker_setup_does_not_exceed_the_task_and_ssh_call_limits(
    tmp_path, containers, max_tasks, max_ssh_calls
):
    events = []
    cluster = start_simulated(tmp_path, 1, events.append, containers=containers)
    assert {node.state for node in cluster.nodes} == {NodeState.READY}
    tasks = [event.task for event in events if isinstance(event, TaskDone) and event.node == "compute001"]
    assert 0 < len(tasks) <= max_tasks, tasks
    assert 0 < (tmp_path / "ssh.log").read_text().split().count("compute001") <= max_ssh_calls


def test_role_validates_a_variable_that_overrides_its_default(tmp_path):
    events = []
    arguments = f"--extra-vars '{json.dumps({'common_firewall': 'perhaps'})}'"
    start_simulated(tmp_path, 1, events.append, containers=True, ansible_extra_args=arguments)
    assert [event.status for event in events if isinstance(event, TaskDone)] == [TaskStatus.FAILED] * 2


@pytest.mark.full
def test_access_is_revoked_before_packages_are_installed(tmp_path, monkeypatch):
    monkeypatch.setenv("SIMULATED_ACCOUNTS", "1")
    events = []
    start_simulated(tmp_path, 1, events.append, containers=False)
    done = [event for event in events if isinstance(event, TaskDone) and event.node == "compute001"]
    tasks = [event.task for event in done if event.status in (TaskStatus.OK, TaskStatus.CHANGED)]
    steps = ("configure SSH", "Lock removed users", "Override the image's defaults")
    positions = [next(number for number, task in enumerate(tasks) if step in task) for step in steps]
    assert positions == sorted(positions)
    assert "Lock removed" in next(e.task for e in done if "Lock removed" in e.task or "packages" in e.task)
