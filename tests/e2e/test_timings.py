"""`list-nodes --timings` after a real start."""

import json

import pytest
from tests.support.e2e.custom_playbook import write

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

PLAYBOOK = """
- name: A play of mine
  hosts: all
  gather_facts: false
  tasks:
    - name: Take a while
      ansible.builtin.raw: sleep 1
      changed_when: false
    - name: Take longer on one
      ansible.builtin.raw: sleep 2
      changed_when: false
      when: inventory_hostname == "compute001"
"""
COLUMNS = 80


@pytest.fixture(scope="module")
def started(user):
    write(user, PLAYBOOK)
    user.ok("start", "slurm")
    yield user
    user.ok("stop", "--yes", "slurm")
    assert list((user.home / ".elasticluster/storage").glob("[!.]*")) == []


@pytest.fixture(scope="module")
def timings(started):
    return json.loads(started.ok("list-nodes", "slurm", "--timings", "--json"))["timings"]


def test_phase_durations_do_not_exceed_total(timings):
    phases = timings["phases"]
    assert [one["name"] for one in phases] == ["preflight", "create", "boot", "connect", "setup"]
    assert 0 < sum(one["end"] - one["start"] for one in phases) <= timings["seconds"]
    assert timings["complete"]
    assert timings["cpu_seconds"] > 0


def test_node_phases_are_in_order(timings):
    assert timings["nodes"].keys() == {"frontend001", "compute001"}
    for passed in timings["nodes"].values():
        moments = [passed[phase] for phase in ("create", "boot", "connect", "setup")]
        assert moments == sorted(moments)


def test_docker_calls_are_counted_by_type(timings):
    assert timings["calls_by_verb"]["create container"]["count"] == 2
    assert timings["calls_by_verb"]["create network"]["count"] == 1
    assert not [call for call in timings["calls"] if call["failed"]]


def test_task_steps_are_timed_on_each_host(timings):
    setup = timings["phases"][-1]
    first, second = timings["steps"]
    assert [(one["play"], one["task"]) for one in (first, second)] == [
        ("A play of mine", "Take a while"),
        ("A play of mine", "Take longer on one"),
    ]
    assert [host["status"] for host in first["hosts"]] == ["ok", "ok"]
    assert {host["host"]: host["status"] for host in second["hosts"]} == {
        "frontend001": "skipped",
        "compute001": "ok",
    }
    for host in first["hosts"]:
        assert setup["start"] <= host["start"] <= host["end"] - 1 <= setup["end"] - 1
    assert (timings["task_steps"], timings["host_tasks"]) == (2, 4)


def test_slowest_host_is_reported_and_lines_fit_terminal(started):
    lines = started.ok("list-nodes", "slurm", "--timings").splitlines()
    (line,) = (line for line in lines if line.startswith("  Take longer"))
    assert line.split()[-2] == "compute001"
    assert max(map(len, lines)) <= COLUMNS


def test_next_command_replaces_previous_timings(started, timings):
    started.ok("setup", "slurm")
    now = json.loads(started.ok("list-nodes", "slurm", "--timings", "--json"))["timings"]
    assert (timings["action"], now["action"]) == ("start", "setup")
    assert [one["name"] for one in now["phases"]] == ["connect", "setup"]
