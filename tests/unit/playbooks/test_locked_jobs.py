"""The order in which locked users' jobs are stopped. The end-to-end tests use real schedulers."""

import itertools
import json
import os
from types import SimpleNamespace

import pytest

from elasticluster.playbooks.nodelib import Result
from elasticluster.playbooks.roles.common.files import locked_jobs
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.matlab.files import lock as matlab
from elasticluster.playbooks.roles.pbspro.files import lock as pbs
from elasticluster.playbooks.roles.slurm.files import lock as slurm
from elasticluster.playbooks.roles.spark.files import lock as spark


class Queue:
    """A scheduler with one slot, which it fills at once. Commands fail for the jobs in `stuck`."""

    def __init__(self, *owners, stuck=()):
        self.owners = {str(number): owner for number, owner in enumerate(owners, 1)}
        self.states, self._stuck = dict.fromkeys(self.owners, "queued"), stuck
        self.scheduler = Scheduler(self._list_jobs, self._hold, self._cancel, "release")

    def _list_jobs(self):
        queued = [job for job, state in self.states.items() if state == "queued"]
        if queued and "running" not in self.states.values():
            self.states[queued[0]] = "running"
        live = (job for job, state in self.states.items() if state in ("queued", "running"))
        return [Job(job, self.owners[job], self.states[job] == "running") for job in live]

    def _change(self, ids, state):
        self.states.update({job: state for job in ids if job not in self._stuck})
        return Result(0, "", "", "denied" if {*ids} & {*self._stuck} else "", timed_out=False)

    def _hold(self, ids):
        return self._change(ids, "held")

    def _cancel(self, ids):
        return self._change(ids, "cancelled")


def test_queued_jobs_are_held_before_a_running_one_frees_its_slot(capsys):
    queue = Queue("alan", "alan", "ada", "alan")
    stop_jobs(["alan"], queue.scheduler)
    assert [*queue.states.values()] == ["cancelled", "held", "running", "held"]
    cancelled, held = json.loads(capsys.readouterr().out)["elasticluster_summary"]["notices"]
    assert ("alan (ID 1)." in cancelled, "alan (IDs 2, 4)." in held) == (True, True)
    stop_jobs(["alan"], queue.scheduler)
    assert not json.loads(capsys.readouterr().out)["changed"]


def test_job_that_cannot_be_stopped_is_an_error_and_does_not_protect_the_others(monkeypatch):
    seconds = itertools.count()
    monkeypatch.setattr(locked_jobs, "time", SimpleNamespace(monotonic=lambda: next(seconds), sleep=bool))
    queue = Queue("alan", "alan", stuck=["2"])
    with pytest.raises(SystemExit, match="jobs 2 of locked users: denied"):
        stop_jobs(["alan"], queue.scheduler)
    assert queue.states["1"] == "cancelled"


@pytest.mark.requires("linux")
def test_matlab_session_reports_the_cancelled_jobs_even_if_it_then_fails(tmp_path, monkeypatch, capsys):
    program = tmp_path / "My MATLAB/bin/matlab"
    program.parent.mkdir(parents=True)
    program.write_text(
        '#!/bin/sh\nfor user in $LOCK_USERS; do echo "cancelled ${#user} $user"; done\n'
        'echo "lost $LOCK_MANAGER on $LOCK_HOST, with $MLM_LICENSE_FILE" >&2; exit 1\n'
    )
    program.chmod(0o755)
    monkeypatch.setattr(matlab, "AS_MATLAB", ())
    monkeypatch.setattr(matlab, "DEFINITION", tmp_path / "mjs_def.sh")
    matlab.DEFINITION.write_text(f". '{tmp_path}/My MATLAB/toolbox/parallel/bin'/mjs_def.sh\n")
    matlab.main("frontend001", "lab", "27000@a", "ada", "alan")
    summary = json.loads(capsys.readouterr().out)["elasticluster_summary"]
    assert [notice.partition(" of ")[2] for notice in summary["notices"]] == ["ada (ID 3).", "alan (ID 4)."]
    assert "ada, alan: lost lab on frontend001, with 27000@a." in summary["warnings"][0]


def test_openpbs_holds_whole_arrays_and_cancels_their_running_subjobs(monkeypatch):
    jobs = {"1[].a": "Bn", "1[1].a": "Rn", "1[2].a": "Qn", "2.a": "Hs", "3.a": "Hu", "4.a": "En"}
    fields = "Job Id: {}\n    Job_Owner = alan@a\n    job_state = {}\n    Hold_Types = {}\n\n"
    listing = "".join(fields.format(job, *states) for job, states in jobs.items())
    monkeypatch.setattr(pbs, "output", lambda *_command, **_options: listing)
    assert {job.id: job.is_running for job in pbs.list_jobs()} == {
        "1[].a": False,
        "1[1].a": True,
        "2.a": False,
    }


@pytest.mark.parametrize(
    ("table", "installed"),
    [
        ("#SCRON -t 5\n\n@daily true\n", ["#SCRON -t 5\n\n#DISABLED: @daily true\n"]),
        ("#DISABLED: @daily true\n", []),
        ("no crontab for alan\n", []),
    ],
)
def test_only_the_active_entries_of_a_scrontab_are_disabled(monkeypatch, table, installed):
    tables = []
    monkeypatch.setattr(slurm, "run", lambda *_command, **_options: Result(0, table, "", "", timed_out=False))
    monkeypatch.setattr(slurm, "output", lambda *_command, stdin, **_options: tables.append(stdin))
    assert slurm.disable_table("alan") == bool(installed)
    assert tables == installed


@pytest.mark.requires("linux", "root")
@pytest.mark.parametrize("is_pipe", [False, True], ids=["missing", "pipe"])
def test_spark_driver_that_is_in_nobodys_log_is_reported(tmp_path, monkeypatch, capsys, is_pipe):
    users = {}
    for name in ("ada", "alan"):
        (tmp_path / name).mkdir()
        users[name] = SimpleNamespace(pw_name=name, pw_uid=0, pw_gid=0, pw_dir=tmp_path / name)
    (tmp_path / "ada" / spark.LOG).write_text("Driver successfully submitted as driver-1\n")
    if is_pipe:
        os.mkfifo(tmp_path / "alan" / spark.LOG)
    drivers = [{"id": f"driver-{number}", "state": "RUNNING"} for number in (1, 2)]
    monkeypatch.setattr(spark, "pwd", SimpleNamespace(getpwnam=users.get, getpwall=users.values))
    monkeypatch.setattr(spark, "query_master", lambda: {"url": "spark://master", "activedrivers": drivers})
    spark.list_submissions.cache_clear()
    spark.main(["alan"])
    (warning,) = json.loads(capsys.readouterr().out)["elasticluster_summary"]["warnings"]
    assert ("driver-1" in warning, "driver-2" in warning) == (False, True)
