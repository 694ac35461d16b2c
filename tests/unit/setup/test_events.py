"""What is made of the lines that the callback plugin writes."""

from __future__ import annotations

import json
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.engine.events import (
    Event,
    Listener,
    NotApplied,
    Notice,
    TaskDone,
    TaskStarted,
    TaskStatus,
    Warned,
    ignore,
)
from elasticluster.model import Failure, Json, Layer
from elasticluster.setup.events import PlaybookEvents
from elasticluster.setup.settings import Settings

GROUPS = {"slurm_master": ["frontend001"], "slurm_clients": ["compute001", "compute002"]}
SETTINGS = Settings(groups={"frontend": ("slurm_master",), "compute": ("slurm_clients",)})
GOOD = {"slurm_master": {"frontend001": ""}, "slurm_worker": {"compute001": "", "compute002": ""}}
PLAY = {"event": "play", "play": "Slurm"}


def sums(**nodes: Any) -> dict[str, Any]:
    quiet = {"changed": 0, "failures": 0, "unreachable": 0}
    return {name: quiet | nodes.get(name, {}) for name in ("frontend001", "compute001", "compute002")}


def end(checks: Json, **nodes: Any) -> dict[str, Any]:
    return {"event": "end", "nodes": sums(**nodes), "checks": checks, "left": []}


def done(node: str, status: str, task: str = "Work", **said: Any) -> dict[str, Any]:
    return {"event": "done", "node": node, "task": task, "status": status, **said}


def read(*events: Any, emit: Listener = ignore) -> PlaybookEvents:
    run = PlaybookEvents()
    for event in events:
        run.read(json.dumps(event) + "\n", emit)
    return run


def test_task_events_are_emitted_in_order() -> None:
    emitted: list[Event] = []
    task = {"event": "task", "play": "Slurm", "task": "Work"}
    read(PLAY, task, done("compute001", "changed"), emit=emitted.append)
    assert emitted == [TaskStarted("Slurm", "Work"), TaskDone("compute001", "Work", TaskStatus.CHANGED)]


def test_warnings_include_the_node_name() -> None:
    emitted: list[Event] = []
    read(PLAY, end(GOOD) | {"warnings": {"compute001": "its disk is slow"}}, emit=emitted.append)
    assert emitted == [Warned("compute001: its disk is slow")]


def test_summary_is_emitted_once_for_all_nodes() -> None:
    emitted: list[Event] = []
    messages = {"notices": ["Locked {x} on {nodes}."], "warnings": ["Hm\x1b"]}
    summaries = [{"event": "summary", "node": node, "messages": messages} for node in ("b", "a")]
    read(PLAY, *summaries, end(GOOD), emit=emitted.append)
    assert emitted == [Notice("Locked {x} on a, b."), Warned("Hm?")]


def test_setting_that_was_not_applied_is_reported_once_for_all_nodes() -> None:
    emitted: list[Event] = []
    messages = {"not_applied": {"buckets": "{nodes}: busy"}}
    summaries = [{"event": "summary", "node": node, "messages": messages} for node in ("b", "a")]
    read(PLAY, *summaries, end(GOOD), emit=emitted.append)
    assert emitted == [NotApplied("a, b: busy", "buckets")]


def test_nodes_passing_their_checks_are_marked_checked() -> None:
    result = read(PLAY, end(GOOD, compute001={"changed": 3})).result(GROUPS, SETTINGS)
    assert result.checked == {"frontend001", "compute001", "compute002"}
    assert result.failures == {}
    assert result.unverified == ()
    assert result.changed == {"frontend001": 0, "compute001": 3, "compute002": 0}


def test_failed_check_fails_only_its_node(snapshot: Snapshot) -> None:
    checks = GOOD | {"slurm_worker": {"compute001": "no answer in 60 seconds", "compute002": ""}}
    result = read(PLAY, end(checks)).result(GROUPS, SETTINGS)
    assert result.failures == {
        "compute001": Failure(layer=Layer.CHECK, message=snapshot("slurm_worker", "60"))
    }
    assert result.checked == {"frontend001", "compute002"}


def test_group_without_a_check_is_reported_as_unverified() -> None:
    result = read(PLAY, end(GOOD)).result({**GROUPS, "mine": ["compute001"], "empty": []}, SETTINGS)
    assert result.unverified == ("mine",)
    assert result.failures == {}


def test_group_with_an_unchecked_node_is_not_verified() -> None:
    result = read(PLAY, end(GOOD | {"slurm_worker": {"compute001": ""}})).result(GROUPS, SETTINGS)
    assert result.unverified == ("slurm_clients",)
    assert result.checked == {"frontend001", "compute001"}
    assert result.failures == {}


def test_group_is_verified_if_all_its_surviving_nodes_pass() -> None:
    checks = GOOD | {"slurm_worker": {"compute001": ""}}
    run = read(PLAY, done("compute002", "failed", msg="broken"), end(checks, compute002={"failures": 1}))
    result = run.result(GROUPS, SETTINGS)
    assert result.unverified == ()
    assert result.checked == {"frontend001", "compute001"}


def test_failure_of_one_node_does_not_fail_other_nodes_in_groups_without_checks() -> None:
    run = read(PLAY, done("compute002", "failed", msg="broken"), end({}, compute002={"failures": 1}))
    result = run.result({"front": ["frontend001"], "work": ["compute001", "compute002"]}, SETTINGS)
    assert result.failures.keys() == {"compute002"}
    assert result.unverified == ("front", "work")


def test_failure_of_one_node_does_not_fail_nodes_excluded_from_the_ansible_run() -> None:
    failed = {"changed": 0, "failures": 1, "unreachable": 0}
    limited = {"event": "end", "nodes": {"compute001": failed}, "checks": {}, "left": []}
    run = read(PLAY, done("compute001", "failed", msg="broken"), limited)
    result = run.result(GROUPS, SETTINGS)
    assert result.failures.keys() == {"compute001"}
    assert result.unverified == ("slurm_master", "slurm_clients")


@pytest.mark.parametrize(
    ("checks", "error"),
    [
        ({"slurm_master": "fine"}, ["slurm_master", "{node"]),
        (
            {"slurm_worker": {"compute001": False}},
            ["slurm_worker", "{node", '{"compute001', "false}"],
        ),
        (["my_group"], ["elasticluster_checks", "{group", "{node", '["my_group"]']),
    ],
)
def test_malformed_check_result_is_reported(checks: Json, error: list[str], snapshot: Snapshot) -> None:
    result = read(PLAY, end(checks)).result(GROUPS, SETTINGS)
    assert result.error == snapshot(*error)
    assert not result.checked


def test_node_with_an_empty_check_result_is_marked_as_passed() -> None:
    checks = {"slurm_clients": {"compute001": None}, "slurm_worker": {"compute002": ""}}
    assert read(PLAY, end(checks)).result(GROUPS, SETTINGS).checked == {"compute001", "compute002"}


def test_failed_task_is_recorded_as_a_node_failure_with_the_task_output(snapshot: Snapshot) -> None:
    said: dict[str, Any] = {"msg": "non-zero return code", "stderr": "first\nE: no space left\n", "rc": 1}
    checks = GOOD | {"slurm_worker": {"compute002": ""}}
    run = read(PLAY, done("compute001", "failed", **said), end(checks, compute001={"failures": 1}))
    result = run.result(GROUPS, SETTINGS)
    assert result.failures == {
        "compute001": Failure(
            layer=Layer.SETUP,
            message=snapshot("Work", "E"),
            evidence="non-zero return code\nfirst\nE: no space left",
        )
    }
    assert result.checked == {"frontend001", "compute002"}


def test_task_failure_rescued_by_the_playbook_does_not_fail_the_node() -> None:
    run = read(PLAY, done("compute001", "failed", msg="not at first"), end(GOOD))
    assert run.result(GROUPS, SETTINGS).failures == {}


def test_nodes_left_unchecked_by_a_frontend_failure_report_it_as_the_cause(snapshot: Snapshot) -> None:
    run = read(PLAY, done("frontend001", "failed", msg="broken"), end({}, frontend001={"failures": 1}))
    result = run.result(GROUPS, SETTINGS)
    assert result.failures["frontend001"].message == "task 'Work': broken"
    assert result.failures["compute001"].message == snapshot("frontend001")
    assert result.unverified == ()


def test_all_nodes_fail_if_ansible_exits_before_the_last_play(snapshot: Snapshot) -> None:
    cut = end({}, compute001={"failures": 1}) | {"left": ["Set up Slurm", "Check Slurm"]}
    result = read(PLAY, done("compute001", "failed", msg="broken"), cut).result(GROUPS, SETTINGS)
    assert result.error == snapshot("Slurm", "Check")
    assert result.failures.keys() == {"frontend001", "compute001", "compute002"}


def test_early_ansible_exit_adds_no_error_if_all_nodes_already_failed() -> None:
    failed = {node: {"failures": 1} for node in sums()}
    events = [done(node, "failed", msg="broken") for node in failed]
    result = read(PLAY, *events, end({}, **failed) | {"left": ["Check Slurm"]}).result(GROUPS, SETTINGS)
    assert result.error == ""


def test_aborted_run_fails_all_nodes() -> None:
    result = read(PLAY).result(GROUPS, SETTINGS, error="Ansible ended early: killed")
    assert result.error == "Ansible ended early: killed"
    assert result.failures.keys() == {"frontend001", "compute001", "compute002"}
    assert not result.checked


@pytest.mark.parametrize(
    ("said", "message"),
    [
        ({"msg": "No package matching 'x'"}, "No package matching 'x'"),
        ({"msg": "Task failed: Failed to connect\r\nmore"}, "Failed to connect"),
        ({"msg": "non-zero return code", "stdout": "a\nb", "rc": 2}, "b"),
        (
            {"msg": "non-zero return code", "stderr": "Shared connection to h closed.\r\n", "stdout": "why"},
            "why",
        ),
        ({"msg": "non-zero return code", "rc": 3}, "non-zero return code"),
        ({"rc": 3}, "exit status 3"),
    ],
)
def test_failure_message_is_the_most_relevant_output_line(said: dict[str, Any], message: str) -> None:
    emitted: list[Event] = []
    read(PLAY, done("compute001", "failed", **said), emit=emitted.append)
    assert emitted == [TaskDone("compute001", "Work", TaskStatus.FAILED, message)]


def test_error_hidden_by_no_log_is_replaced_by_the_error_of_the_rescue_task(snapshot: Snapshot) -> None:
    emitted: list[Event] = []
    hidden = done("compute001", "failed", "Write", censored="the output has been hidden due to ...", rc=1)
    run = read(PLAY, hidden, emit=emitted.append)
    assert emitted == [TaskDone("compute001", "Write", TaskStatus.FAILED, snapshot("no_log"))]
    assert run.failures["compute001"].message == snapshot("Write", "no_log")
    run.read(json.dumps(done("compute001", "failed", "Say why", msg="the disk is full")), ignore)
    assert run.failures["compute001"].message == snapshot("Say why")
