"""The htcondor role's health check and job listing, run against fake HTCondor commands."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest
from tests.support.playbooks.fake_slurm import LAUNCHER
from tests.support.playbooks.programs import install, on

from elasticluster.setup.settings import PLAYBOOKS

FILES = PLAYBOOKS / "roles/htcondor/files"
MACHINE = "compute001.elasticluster.internal"


def run_check(node: Path, state: str, submit: str = ":", seconds: int = 0) -> dict:
    install(node, "runuser", 'shift 2; exec "$@"')
    install(node, "condor_status", f"echo '{json.dumps([{'Machine': MACHINE, 'State': state}])}'")
    install(node, "condor_q", "case $* in *RemoteHost*) test ! -e running || cat running ;; esac")
    install(node, "condor_submit", submit)
    install(node, "condor_rm", ":")
    arguments = ("master", "none", str(seconds), "compute001")
    return json.loads(on(node, sys.executable, str(FILES / "check.py"), *arguments).stdout)


@pytest.mark.parametrize(
    "state", ["Owner", "Unclaimed", "Matched", "Claimed", "Preempting", "Backfill", "Drained"]
)
def test_health_check_requires_a_successful_test_job_only_on_idle_nodes(tmp_path: Path, state: str) -> None:
    result = run_check(tmp_path, state)
    assert bool(result["errors"]["compute001"]) is (state in ("Unclaimed", "Backfill"))
    assert bool(result["warnings"]) is (state in ("Owner", "Drained"))


def test_node_that_becomes_busy_during_the_health_check_still_passes(tmp_path: Path) -> None:
    submit = f"echo '{json.dumps([{'RemoteHost': f'slot1_1@{MACHINE}'}])}' >running"
    assert run_check(tmp_path, "Unclaimed", submit, 20)["errors"] == {"compute001": ""}


def test_failed_submission_is_reported_on_the_master(tmp_path: Path) -> None:
    errors = run_check(tmp_path, "Unclaimed", "echo refused >&2; exit 1")["errors"]
    assert list(errors) == ["master"]
    assert "refused" in errors["master"]


def test_node_with_a_job_is_busy_even_before_the_collector_reports_it(tmp_path: Path) -> None:
    install(tmp_path, "condor_status", ":")
    install(tmp_path, "condor_q", f"echo 7.0 slot1_1@{MACHINE} 100")
    assert on(tmp_path, sys.executable, str(FILES / "members.py"), "busy").stdout == "busy compute001 7.0\n"


def test_jobs_on_an_unresponsive_node_are_not_requeued(tmp_path: Path) -> None:
    install(tmp_path, "condor_status", ":")
    install(tmp_path, "condor_q", f"echo 7.0 slot1_1@{MACHINE} 100")
    arguments = ("update", "elasticluster.internal", "master", "master,compute001")
    result = on(tmp_path, sys.executable, str(FILES / "members.py"), *arguments)
    assert (result.returncode, result.stdout) == (0, "")


@pytest.mark.parametrize("updates", [0, 2])
def test_worker_sends_updates_only_until_the_master_knows_it(tmp_path: Path, updates: int) -> None:
    (tmp_path / "sent").touch()
    install(tmp_path, "condor_reconfig", "printf . >>sent")
    install(tmp_path, "condor_status", f"read -r sent <sent; [ ${{#sent}} != {updates} ] || echo slot1")
    assert on(tmp_path, sys.executable, str(FILES / "announce.py"), MACHINE).returncode == 0
    assert (tmp_path / "sent").read_text() == "." * updates


def run_demand(node: Path, slot: dict) -> dict:
    """Describe a node that is named by a removed job, which no longer occupies it."""
    install(node, "condor_config_val", """echo '{"sizes": {}, "nodes": {"compute001": "compute"}}'""")
    install(node, "condor_status", f"echo '{json.dumps([{'Machine': MACHINE, **slot}])}'")
    install(node, "condor_q", f"case $* in *JobStatus*) ;; *) echo slot1_1@{MACHINE} ;; esac")
    install(node, "condor_history", ":")
    return json.loads(on(node, sys.executable, str(FILES / "demand.py")).stdout)["nodes"]["compute001"]


@pytest.mark.parametrize(
    ("state", "expected"), [("Unclaimed", "up"), ("Owner", "drained"), ("Drained", "drained")]
)
def test_only_usable_nodes_count_as_capacity(tmp_path: Path, state: str, expected: str) -> None:
    assert run_demand(tmp_path, {"State": state})["state"] == expected


def test_node_is_not_reported_as_busy_because_of_a_removed_job(tmp_path: Path) -> None:
    assert not run_demand(tmp_path, {"State": "Unclaimed"})["busy"]


@pytest.mark.parametrize(("answer", "lost"), [({}, ["7.0"]), ({"JobId": "7.0"}, []), (None, [])])
def test_job_is_reported_lost_only_if_its_node_restarted_without_it(
    tmp_path: Path, answer: dict | None, lost: list
) -> None:
    slot = {
        "Machine": MACHINE,
        "State": "Unclaimed",
        "MyAddress": "a",
        "MyCurrentTime": 9,
        "MonitorSelfTime": 200,
    }
    direct = "exit 1" if answer is None else f"echo '{json.dumps([slot | answer])}'"
    install(
        tmp_path, "condor_status", f"case $* in *-direct*) {direct} ;; *) echo '{json.dumps([slot])}' ;; esac"
    )
    install(tmp_path, "condor_q", f"case $* in *RemoteHost*) echo 7.0 slot1_1@{MACHINE} 100 ;; esac")
    install(tmp_path, "condor_config_val", """echo '{"sizes": {}, "nodes": {}}'""")
    install(tmp_path, "condor_history", ":")
    assert json.loads(on(tmp_path, sys.executable, str(FILES / "demand.py")).stdout)["lost"] == lost


@pytest.mark.parametrize(
    ("later", "requeued"), [({}, "7.0\n"), ({"JobId": "7.0"}, "")], ids=["lost", "starting"]
)
def test_setup_requeues_a_job_only_if_two_checks_find_it_missing(tmp_path, later, requeued):
    slot = {
        "Machine": MACHINE,
        "State": "Unclaimed",
        "MyAddress": "a",
        "MyCurrentTime": 200,
        "MonitorSelfTime": 101,
    }
    (tmp_path / "slots").write_text(json.dumps([slot]))
    (tmp_path / "later").write_text(json.dumps([slot | later]))
    (tmp_path / "meanwhile").write_text("cp later slots")
    install(tmp_path, "condor_status", "cat slots")
    install(tmp_path, "condor_q", f"test -e vacated || echo 7.0 slot1_1@{MACHINE} 100")
    install(tmp_path, "condor_vacate_job", "touch vacated")
    arguments = ("update", "elasticluster.internal", "compute001", "compute001")
    result = on(tmp_path, sys.executable, "-c", LAUNCHER, str(FILES / "members.py"), *arguments)
    assert (result.returncode, result.stdout) == (0, requeued)
