"""A node with a failed bucket takes no jobs, and reopens only if it closed itself."""

import json
import runpy
import sys
from types import SimpleNamespace

import pytest
from tests.support.playbooks.fake_slurm import FakeSlurm
from tests.support.playbooks.programs import install, on, told

from elasticluster.playbooks.roles.gridengine.files.configure import append_item
from elasticluster.setup.systems import ROLES

FILES = ROLES / "elasticluster_storage/files"
REASON = "elasticluster-storage: broken"
STATES = {  # open, closed by the node, and closed by an administrator
    "slurmd": ("mixed none", f"draining {REASON}", "drained mine"),
    "condor": ("undefined undefined", f"true {REASON}", "true mine"),
    "pbs": ("  state = free", f"  state = offline\n  comment = {REASON}", "  state = job-busy,offline"),
}


@pytest.mark.parametrize("daemon", STATES)
def test_gate_closes_an_open_node_and_undoes_only_that(tmp_path, daemon):
    install(tmp_path, "systemctl", ":")
    install(tmp_path, "condor_config_val", "echo state")
    for name in ("sinfo", "scontrol", "condor_status", "condor_drain", "pbsnodes"):
        install(tmp_path, name, 'case $1 in --noheader|-direct|-v) cat state ;; *) echo "$*" >>done ;; esac')

    def gate(state, fault):
        (tmp_path / "state").write_text(state)
        (tmp_path / "done").unlink(missing_ok=True)
        assert on(tmp_path, "sh", str(FILES / "gate.sh"), daemon, "compute001", fault).returncode == 0
        return [REASON in line for line in told(tmp_path)]

    assert [gate(state, "broken") for state in STATES[daemon]] == [[True], [], []]
    assert [gate(state, "") for state in STATES[daemon]] == [[], [False], []]


def monitor(tmp_path, mounts, listings=(), answers=()):
    """Return the faults that the gate is given, with one round a minute for each state in `mounts`."""
    program = runpy.run_path(str(FILES / "buckets.py"))["monitor"].__globals__
    calls, rounds, listings, answers = [], [*mounts], [*listings], [*answers]
    program.update(
        FAULT=tmp_path / "fault",
        load=lambda: {"/data": None} if rounds else {},
        is_mount_alive=lambda _: not rounds[0],
        probe=lambda *_, **__: listings.pop(0) if listings else "",
        run=lambda _, fault, **__: (calls.append(fault) or not answers or answers.pop(0), ""),
        time=SimpleNamespace(
            monotonic=lambda: 60 * (len(mounts) - len(rounds)), sleep=lambda _: rounds.pop(0)
        ),
    )
    program["monitor"]("gate")
    assert not (tmp_path / "fault").exists()
    return [call.partition("/data ")[2] for call in calls]


def test_node_is_closed_in_every_round_of_a_fault_and_reopened_once(tmp_path):
    assert monitor(tmp_path, ["", "", "is down", "is down", "", ""]) == ["", "is down", "is down", ""]


def test_one_failed_listing_does_not_close_the_node(tmp_path):
    assert monitor(tmp_path, [""] * 6, ["slow", "", "gone", "gone"]) == ["", "cannot be listed", ""]


def test_reopening_is_retried_until_the_scheduler_answers(tmp_path):
    assert monitor(tmp_path, [""] * 5, answers=[False, False]) == [""] * 3


def test_node_reopens_when_its_failed_bucket_is_removed(tmp_path):
    assert monitor(tmp_path, ["is down"]) == ["is down", ""]


def test_slurm_worker_cannot_reopen_itself_while_it_is_being_removed(tmp_path):
    slurm = FakeSlurm(tmp_path)
    slurm.set_workers(f"compute001 drained {REASON}")
    slurm.set_jobs()
    slurm.run("members.py", "leave", "wait", "0", "compute001")
    assert told(tmp_path) == ["update NodeName=compute001 State=DRAIN Reason=elasticluster-leaving"]


def test_htcondor_worker_cannot_reopen_itself_while_it_is_being_removed(tmp_path):
    slot = {"Machine": "a", "MyAddress": "", "MyCurrentTime": 1, "Draining": True, "DrainReason": REASON}
    install(tmp_path, "condor_status", f"echo '{json.dumps([slot])}'")
    install(tmp_path, "condor_q", ":")
    install(tmp_path, "condor_drain", 'echo "$*" >>done')
    on(tmp_path, sys.executable, str(ROLES / "htcondor/files/members.py"), "leave", "wait", "0", "a")
    assert told(tmp_path) == ["-cancel a", "-reason elasticluster-leaving a"]


def test_openpbs_worker_cannot_reopen_itself_while_it_is_being_removed(tmp_path):
    nodes = json.dumps({"nodes": {"a": {"state": "offline", "comment": REASON}}})
    install(tmp_path, "pbsnodes", f"""case $1 in -a) echo '{nodes}' ;; *) echo "$*" >>done ;; esac""")
    on(tmp_path, sys.executable, str(ROLES / "pbspro/files/members.py"), "leave", "wait", "0", "a")
    assert told(tmp_path) == ["-C leaves the cluster -o a"]


@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        ("NONE", "f=1"),
        ("a=1,b=2", "a=1,b=2,f=1"),
        ("a=1,[x=NONE],[y=a=2,b=3]", "a=1,f=1,[x=f=1],[y=a=2,b=3,f=1]"),
    ],
)
def test_grid_engine_threshold_is_added_to_the_settings_of_every_host(setting, expected):
    assert append_item(setting, "f=1") == expected
