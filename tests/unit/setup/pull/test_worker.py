"""What a worker reports over its SSH session, and how far it is believed."""

import json

import pytest

from elasticluster.engine.events import TaskDone, TaskStarted, TaskStatus, Warned
from elasticluster.setup.pull import sessions
from elasticluster.setup.pull.worker import Shared, WorkerRun

GOOD, BAD = "compute001", "compute002"
PLAY = {"event": "play", "play": "Play"}


def task(node, status="changed", **fields):
    step = {"task": "Work", "step": f"id-{node}"}
    done = {"node": node, "status": status, "began": 5.0, "ended": 7.0, **fields}
    return [{"event": "task", "play": "Play", **step}, {"event": "done", **step, **done}]


def end(node, failures=0, **fields):
    totals = {node: {"changed": 1, "failures": failures, "unreachable": 0}}
    return {"event": "end", "nodes": totals, "checks": {}, "warnings": {}, **fields}


@pytest.fixture
def run(with_ssh, job, tmp_path):
    """Return a function that runs a healthy worker and one that sends the events and then runs a script."""

    def run_both(*events, then="", first=""):
        for name, lines in ((GOOD, [PLAY, *task(GOOD), end(GOOD)]), (BAD, events)):
            (tmp_path / name).write_text("".join(json.dumps(event) + "\n" for event in lines))
        script = f'[ "$node" = {BAD} ] || exec cat {GOOD}\n{first}\necho Welcome; cat {BAD}\n{then}'
        settings, emitted = with_ssh(script), []
        shared = Shared(emit=emitted.append, runtime=b"runtime", source={})
        systems = settings.catalog.find_systems(["slurm_worker", "r"])
        good, bad = (WorkerRun(name, systems, shared, b"", {}) for name in (GOOD, BAD))
        with sessions.open_sessions(tmp_path / "run", settings, job, (GOOD, BAD)) as opened:
            opened.run([good, bad])
        assert good.failure is None
        return bad, emitted

    return run_both


def test_task_run_by_two_workers_emits_only_one_start_event(run):
    worker, emitted = run(PLAY, *task(BAD), end(BAD))
    assert worker.failure is None
    started, *done = emitted
    assert isinstance(started, TaskStarted)
    assert {(event.node, event.step) for event in done} == {(GOOD, started.step), (BAD, started.step)}
    assert [event.ended - event.began for event in done] == pytest.approx([2, 2])
    assert done[0].ended != 7


def test_failed_task_is_reported_with_its_name_and_last_stderr_line(run):
    worker, _ = run(
        PLAY, *task(BAD, "failed", msg="non-zero return code", stderr="a\ndisk full"), end(BAD, 1)
    )
    assert worker.failure.message == "task 'Work': disk full"


def test_lost_ssh_connection_is_reported_as_a_failure_of_the_current_task(run):
    worker, emitted = run(PLAY, task(BAD)[0], then='printf \'{"event": "do\'; echo Broken pipe >&2; exit 255')
    assert all(text in worker.failure.message for text in ("'Work'", "Broken pipe"))
    assert [e.status for e in emitted if isinstance(e, TaskDone) and e.node == BAD] == [
        TaskStatus.UNREACHABLE
    ]


def test_ansible_startup_failure_suggests_push_mode(run):
    worker, _ = run({"event": "exit", "status": 1, "errors": "ImportError: no zlib", "output": ""})
    assert all(text in worker.failure.message for text in ("ImportError: no zlib", "setup_mode=push"))


def test_refused_connection_is_retried(run):
    worker, _ = run(PLAY, end(BAD), first="mkdir refused 2>/dev/null && exit 255")
    assert worker.failure is None


def test_unresponsive_worker_times_out(run, monkeypatch):
    monkeypatch.setattr(WorkerRun, "patience", property(lambda self: 0.1 if self.node == BAD else 60))
    worker, _ = run(PLAY, then="exec sleep 600")
    assert "did not answer" in worker.failure.message


def test_worker_that_exceeds_the_output_size_limit_is_marked_as_failed(run, monkeypatch):
    monkeypatch.setattr(sessions, "_MAX_BYTES", 2**20)
    worker, _ = run(PLAY, then="exec yes")
    assert "more than 1 MB" in worker.failure.message


def test_ansible_runtime_is_uploaded_when_the_worker_requests_it(run, tmp_path):
    run({"event": "upload"}, then="head -c 7 >uploaded")
    assert (tmp_path / "uploaded").read_text() == "runtime"


@pytest.mark.parametrize(
    "events",
    [
        task(GOOD, "failed", msg="blamed"),
        [{"event": "facts", "node": GOOD, "facts": {"slurm_node": {}}}],
        [end(GOOD)],
        [end(BAD, failures=1)],
        task(BAD, "splendid"),
        [{"event": "summary", "node": BAD, "messages": 5}],
    ],
    ids=["result", "facts", "totals", "unnamed failure", "status", "summary"],
)
def test_worker_that_sends_a_malformed_or_spoofed_report_is_marked_as_failed(run, events):
    worker, emitted = run(PLAY, *events, end(BAD))
    assert "invalid reply" in worker.failure.message
    assert "blamed" not in str(emitted)


def test_facts_and_check_results_that_a_worker_may_not_report_are_dropped(run):
    facts = {"slurm_node": {"gpus": []}, "ansible_ssh_common_args": "-o ProxyCommand=x"}
    checks = {"slurm_worker": {BAD: ""}, "slurm_pbs": {BAD: ""}, "r": {BAD: "broken", GOOD: "broken"}}
    warnings = {f"{BAD}: disk": "slow", GOOD: "slow"}
    worker, emitted = run(
        PLAY, {"event": "facts", "node": BAD, "facts": facts}, end(BAD, checks=checks, warnings=warnings)
    )
    assert worker.events.facts == {BAD: {"slurm_node": {"gpus": []}}}
    assert worker.events.checks == {"slurm_pbs": {BAD: ""}, "r": {BAD: "broken"}}
    assert [event for event in emitted if isinstance(event, Warned)] == [Warned(f"{BAD}: disk: slow")]
