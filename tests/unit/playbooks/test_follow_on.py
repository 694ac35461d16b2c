"""Deciding which jobs belong to a run."""

from pathlib import Path

import pytest

from elasticluster.playbooks.run.follow_on import CERTAIN, FOREIGN, NEARBY, POSSIBLE, JobTree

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
