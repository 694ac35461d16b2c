"""Deciding which jobs belong to a run."""

import json
from pathlib import Path
from types import SimpleNamespace

import pytest

from elasticluster._node.run import directory
from elasticluster._node.run.follow_on import CERTAIN, FOREIGN, NEARBY, POSSIBLE, JobTree
from elasticluster._node.run.tracking import Jobs

WORK = "/home/me/elasticluster-runs/a/work"


def build_tree(*jobs):
    """Return the tree of job 1, given the jobs from 2 on."""
    tree = JobTree(Path(WORK), "1", {})
    tree.update([{"id": str(number), "state": "queued", **job} for number, job in enumerate(jobs, 2)])
    return tree


@pytest.mark.parametrize(
    ("jobs", "origin"),
    [
        ([{"parents": ["1"], "directory": "/data"}], CERTAIN),
        ([{"parents": ["1"]}, {"parents": ["2"]}], CERTAIN),
        ([{"tag": WORK}], CERTAIN),
        ([{"tag": "/another/run", "directory": WORK}], FOREIGN),
        ([{"directory": f"{WORK}/sub"}], NEARBY),
        ([{"directory": "/home/me", "submitted_from": WORK}], NEARBY),
        ([{"directory": WORK}, {"parents": ["2"], "directory": "/data"}], NEARBY),
        ([{"directory": f"{WORK}2"}], FOREIGN),
        ([{"directory": f"{WORK}/../../b/work"}], FOREIGN),
        ([{"missed": True, "parents": ["1"]}], POSSIBLE),
        ([{"missed": True, "parents": ["1"]}, {"parents": ["2"], "directory": WORK}], CERTAIN),
        ([{"missed": True, "parents": ["1"]}, {"parents": ["2"], "directory": "/data"}], FOREIGN),
    ],
)
def test_job_is_known_to_belong_to_a_run_only_if_it_descends_from_the_runs_first_job(jobs, origin):
    assert [*build_tree(*jobs).jobs.values()][-1]["origin"] == origin


def test_job_is_recognized_by_its_session_although_the_script_began_during_the_query(tmp_path, monkeypatch):
    monkeypatch.setattr(directory, "find_home", lambda: tmp_path)
    run = directory.RunDirectory("a")
    run.tasks.mkdir(parents=True)
    for name, value in {"job": {"id": "1"}, "verbs": ["jobs"], "baseline": ""}.items():
        run.save(name, value)

    def list_jobs(*_args, stdin):
        run.save("tasks/0.json", {"session": 77})
        missed = json.loads(stdin)["session"] != 77
        return {"jobs": [{"id": "2", "state": "queued", "parents": ["1"], "missed": missed}]}

    assert Jobs(run, SimpleNamespace(call=list_jobs)).update_tree().jobs["2"]["origin"] == CERTAIN


@pytest.mark.parametrize(
    ("jobs", "expected"),
    [
        ([{"state": "blocked"}, {"after": ["2"]}, {"after": ["3"]}], "2"),
        ([{"state": "blocked"}, {"state": "stalled"}, {"after": ["2", "3"]}], "3"),
        ([{"state": "finished"}, {"after": ["2"]}], "3"),
        ([{"state": "running"}, {"state": "blocked", "after": ["2"]}], "3"),
        ([{"after": ["3"]}, {"after": ["2"]}], "3"),
    ],
)
def test_state_of_a_dependent_job_is_taken_from_its_prerequisites(jobs, expected):
    tree = build_tree(*jobs)
    assert tree.find_most_promising([[*tree.jobs.values()][-1]])["id"] == expected


def test_failure_of_an_array_task_is_retained_until_the_whole_array_ends():
    tree = build_tree({"parents": ["1"], "state": "running", "error": "exit code 3"})
    tree.update([{"id": "2", "state": "finished"}])
    assert [job["error"] for job in tree.summarize()["failed"]] == ["exit code 3"]


def test_vanished_job_is_reported_as_failed():
    tree = build_tree({"parents": ["1"], "directory": WORK})
    tree.update([])
    assert (tree.list_unfinished(CERTAIN), len(tree.summarize()["failed"])) == ([], 1)


RUNNING, ENDED_AT_50 = {"state": "running"}, {"state": "finished", "ended": 50}


@pytest.mark.parametrize(
    ("before", "script", "cancelled_at", "is_failure"),
    [
        (None, RUNNING, 40, False),
        (None, ENDED_AT_50, 50, False),
        (ENDED_AT_50, ENDED_AT_50, 40, False),
        (RUNNING, ENDED_AT_50, 51, True),
        (RUNNING, RUNNING, None, True),  # it failed, or another user cancelled it
        (RUNNING, ENDED_AT_50, 0, False),  # the time is unknown
        (ENDED_AT_50, ENDED_AT_50, 0, True),
    ],
)
def test_cancelled_job_is_no_failure_if_the_script_that_submitted_it_was_running(
    before, script, cancelled_at, is_failure
):
    tree, job = JobTree(Path(WORK), "1", {}), {"id": "2", "parents": ["1"], "directory": WORK}
    if before:
        tree.update([{"id": "1", **before}, {**job, "state": "running"}])
    ending = {"state": "finished", "error": "CANCELLED", "cancelled_at": cancelled_at}
    for _ in range(2):
        tree.update([{"id": "1", **script}, {**job, **ending}])
    assert bool(tree.summarize()["failed"]) == is_failure


@pytest.mark.parametrize(("parent", "is_failure"), [("2", False), ("1", True)])
def test_cancellation_is_attributed_to_a_running_ancestor_but_not_to_a_sibling(parent, is_failure):
    tree = JobTree(Path(WORK), "1", {})
    cancelled = {
        "id": "3",
        "parents": [parent],
        "state": "finished",
        "error": "CANCELLED",
        "cancelled_at": 60,
    }
    tree.update([{"id": "1", **ENDED_AT_50}, {"id": "2", "parents": ["1"], **RUNNING}, cancelled])
    assert bool(tree.summarize()["failed"]) == is_failure


def test_cancelling_an_array_does_not_hide_a_task_that_had_failed():
    tree = build_tree({"parents": ["1"], "state": "running", "error": "exit code 3"})
    tree.update(
        [{"id": "1", **RUNNING}, {"id": "2", "state": "finished", "error": "gone", "cancelled_at": 9}]
    )
    assert [job["error"] for job in tree.summarize()["failed"]] == ["exit code 3"]


@pytest.mark.parametrize(
    ("jobs", "blocked", "stalled"),
    [
        ([{"tag": WORK, "state": "blocked"}, {"tag": WORK, "state": "running"}, {"tag": WORK}], ["2"], []),
        ([{"tag": WORK}, {"tag": WORK, "after": ["2"]}, {"state": "blocked"}, {}], [], ["2"]),
        ([{"tag": WORK}, {"state": "running"}], [], []),
        ([{"tag": WORK}, {"state": "running", "is_driver": True}], [], ["2"]),
    ],
)
def test_queued_task_counts_as_stalled_only_while_nothing_but_the_script_is_running(jobs, blocked, stalled):
    tree = build_tree(*jobs, {"id": "1", "state": "running"})
    assert tree.list_waiting() == {"blocked": blocked, "stalled": stalled}
