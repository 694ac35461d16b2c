"""The slurm role's status script, run against stub commands."""

import time

import pytest
from tests.support.playbooks.fake_slurm import FakeSlurm
from tests.support.playbooks.programs import install


@pytest.fixture
def slurm(tmp_path):
    return FakeSlurm(tmp_path)


def test_status_reports_worker_states_and_reasons(slurm, snapshot):
    slurm.set_workers(
        "compute001 idle none",
        "compute001 idle none",
        "compute002 drained disk is full | see /var",
        "compute003 down* Not responding",
        "compute004 idle* none",
        "compute005 mixed- none",
    )
    assert slurm.query("status.py")["workers"] == {
        "compute001": {"state": "idle", "usable": True, "reason": ""},
        "compute002": {"state": "drained", "usable": False, "reason": "disk is full | see /var"},
        "compute003": {"state": "down", "usable": False, "reason": "Not responding"},
        "compute004": {"state": "idle", "usable": False, "reason": snapshot()},
        "compute005": {"state": "mixed", "usable": True, "reason": ""},
    }


def test_jobs_are_counted_by_partition(slurm):
    (slurm.path / "partitions").write_text("main|up\nbig|down\nbig|up\n")
    jobs = [("main", state) for state in ("RUNNING", "RUNNING", "COMPLETING", "REQUEUED", "COMPLETED")]
    jobs += [("gone", "PENDING"), ("main,big", "PENDING")]
    slurm.set_jobs(*({"Partition": partition, "State": state} for partition, state in jobs))
    assert slurm.query("status.py")["partitions"] == [
        {"name": "main", "state": "up", "running": 3, "pending": 2},
        {"name": "big", "state": "down", "running": 0, "pending": 1},
        {"name": "gone", "state": "unknown", "running": 0, "pending": 1},
    ]


def test_worker_is_usable_only_if_it_can_start_jobs(slurm):
    usable = ["idle", "allocated", "mixed", "completing", "planned", "reserved", "blocked", "perfctrs"]
    usable += ["powered_down", "idle~"]
    unusable = ["down", "drained", "draining", "fail", "unknown", "inval", "maint"]
    slurm.set_workers(*(f"{state} {state} none" for state in usable + unusable))
    workers = slurm.query("status.py")["workers"]
    assert [name for name, worker in workers.items() if worker["usable"]] == usable


def test_status_fails_with_the_slurm_error_if_the_controller_is_unreachable(slurm):
    install(slurm.path, "squeue", "echo 'Unable to contact slurm controller' >&2; exit 1")
    done = slurm.call("status.py")
    assert (done.returncode, done.stdout, done.stderr) == (1, "", "Unable to contact slurm controller\n")


def test_status_includes_a_note_about_jobs_that_can_never_start(slurm):
    reasons = ("Resources", "JobHeldUser", "DependencyNeverSatisfied")
    slurm.set_jobs(*({"Partition": "main", "State": "PENDING", "Reason": reason} for reason in reasons))
    (note,) = slurm.query("status.py")["notes"]
    assert "DependencyNeverSatisfied" in note


def test_requeued_job_is_reported_as_queued_by_both_the_status_script_and_the_job_script(slurm):
    slurm.set_jobs({"ArrayJobID": 7, "Partition": "main", "State": "REQUEUED", "Reason": "BeginTime"})
    assert slurm.query("status.py")["partitions"][0]["pending"] == 1
    assert slurm.query("job.py", "state", "7")["state"] == "queued"


@pytest.mark.parametrize("reason", ["JobHeldUser", "job requeued in held state", "InvalidAccount"])
def test_job_that_needs_intervention_is_reported_as_blocked(slurm, reason):
    slurm.set_jobs({"ArrayJobID": 7, "State": "PENDING", "Reason": reason})
    assert slurm.query("job.py", "state", "7")["state"] == "blocked"


def test_workers_get_time_to_register_with_a_restarted_controller(slurm):
    slurm.set_config(BOOT_TIME=int(time.time()) + 60)  # stays recent, however slow this test is
    slurm.set_workers("compute001 unknown none")
    install(slurm.path, "sinfo", "case $* in *--Node*) cat workers; sed -i s/unknown/idle/ workers ;; esac")
    assert slurm.query("status.py")["workers"]["compute001"]["usable"]


def test_resumed_worker_is_not_described_by_the_reason_for_its_drain(slurm):
    slurm.set_workers("compute001 allocated* new disk")
    assert slurm.query("status.py")["workers"]["compute001"]["reason"] == "not responding to the controller"
