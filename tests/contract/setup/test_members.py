"""Who is at work, who joins and who leaves: what Ansible is asked, and what is made of its answers."""

from __future__ import annotations

import json
import shutil
import sys
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.fakes import FakeClock
from tests.support.snapshots import Snapshot

from elasticluster.engine.events import Event, Notice, Warned, ignore
from elasticluster.engine.ports import SetupJob
from elasticluster.exceptions import SetupProviderError
from elasticluster.model import NodeState
from elasticluster.setup.members import leave_services, query_jobs_by_node, query_refusals
from elasticluster.setup.runner import configure_nodes
from elasticluster.setup.settings import BUSY, LEAVE, REFUSE, SITE, Settings

pytestmark = pytest.mark.integration


STAND_IN = f"""#!{sys.executable}
import json, os, pathlib, sys
folder = pathlib.Path(__file__).parent
number = len(list(folder.glob("call*")))
files = [pathlib.Path(arg.removeprefix("--inventory=")) for arg in (sys.argv[-1], sys.argv[-2])]
play, run_inventory = [json.loads(path.read_text()) for path in files]
call = {{"args": sys.argv[1:], "play": play, "run": run_inventory["all"]}}
(folder / f"call{{number}}").write_text(json.dumps(call))
answers = json.loads((folder / "answers").read_text())
for event in answers[number]:
    os.write(int(os.environ["ELASTICLUSTER_EVENTS_FD"]), (json.dumps(event) + "\\n").encode())
"""
PLAY = {"event": "play", "play": "Slurm"}
FAILED = {"event": "done", "node": "frontend001", "task": "Ask", "status": "unreachable", "msg": "no route"}


def end(*lines: str, failed: bool = False, checks: Any = None) -> dict[str, Any]:
    sums = {"changed": 0, "failures": int(failed), "unreachable": 0}
    said = {"busy": {"slurm": lines}, "checks": checks or {}}
    return {"event": "end", "nodes": {"frontend001": sums}, "left": [], **said}


def answer(*lines: str) -> list[dict[str, Any]]:
    return [PLAY, end(*lines)]


NO_ANSWER = [PLAY, FAILED, end(failed=True)]


@dataclass
class Ansible:
    """A program that stands in for Ansible: notes how it is called, and answers as it is told to."""

    folder: Path

    def answers(self, *answers: list[dict[str, Any]]) -> Settings:
        """Return settings that run it."""
        program = self.folder / "ansible"
        program.write_text(STAND_IN)
        program.chmod(0o755)
        (self.folder / "answers").write_text(json.dumps(answers))
        groups = {"frontend": ("slurm_master",), "compute": ("slurm_worker",)}
        return Settings(groups=groups, command=(str(program),))

    def calls(self) -> list[dict[str, Any]]:
        """Return how it was called."""
        return [json.loads(path.read_text()) for path in sorted(self.folder.glob("call*"))]

    def playbooks(self) -> list[str]:
        """Return which playbooks it was called for."""
        return [play["ansible.builtin.import_playbook"] for call in self.calls() for play in call["play"]]


@pytest.fixture
def ansible(tmp_path: Path) -> Ansible:
    return Ansible(tmp_path)


def limit(call: dict[str, Any]) -> list[str]:
    (given,) = [arg for arg in call["args"] if arg.startswith("--limit=")]
    return given.removeprefix("--limit=").split(",")


def down(job: SetupJob, name: str) -> SetupJob:
    nodes = [replace(node, state=NodeState.DOWN) for node in job.cluster.nodes if node.name == name]
    return replace(job, cluster=job.cluster.with_nodes(*nodes))


# -- joining ------------------------------------------------------------------------------------------


def test_adding_nodes_configures_only_the_new_nodes_and_the_masters(job: SetupJob, ansible: Ansible) -> None:
    checks = {"slurm_master": {"frontend001": ""}, "slurm_worker": {"compute002": "", "compute001": "old"}}
    settings = ansible.answers([PLAY, end(checks=checks)])
    result = configure_nodes(settings, replace(job, joining=("compute002",)), ignore)
    assert result.checked == {"frontend001", "compute002"}
    assert result.failures == {}
    assert result.unverified == ()
    (call,) = ansible.calls()
    assert limit(call) == ["compute002", "frontend001"]
    assert list(call["run"]["children"]["elasticluster_set_up"]["hosts"]) == ["frontend001", "compute001"]
    assert call["run"]["vars"]["elasticluster_joining"] == ["compute002"]


def test_new_nodes_are_marked_failed_if_the_master_fails_while_they_join(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    new = {"changed": 1, "failures": 0, "unreachable": 0}
    broken = end(failed=True)
    settings = ansible.answers([PLAY, FAILED, broken | {"nodes": broken["nodes"] | {"compute002": new}}])
    result = configure_nodes(settings, replace(job, joining=("compute002",)), ignore)
    assert {name: why.message for name, why in result.failures.items()} == {
        "frontend001": "task 'Ask': no route",
        "compute002": snapshot("frontend001"),
    }


def test_ansible_is_not_run_if_all_new_nodes_are_down(job: SetupJob, ansible: Ansible) -> None:
    job = down(replace(job, joining=("compute002",)), "compute002")
    result = configure_nodes(ansible.answers(), job, ignore)
    assert (result.error, result.failures, ansible.calls()) == ("", {}, [])


# -- busy ---------------------------------------------------------------------------------------------


@pytest.fixture
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    """Return settings that run the real Ansible, with this computer as every node."""
    # Node scripts ignore the inherited PATH, so a copy of the script points to the stub commands.
    playbooks = shutil.copytree(
        BUSY.parent, tmp_path / "playbooks", ignore=shutil.ignore_patterns("action_plugins")
    )
    script = playbooks / "roles/slurm/files/members.py"
    path = f"import os; os.environ['PATH'] = '{tmp_path}:' + os.environ['PATH']\n"
    script.write_text(script.read_text().replace("import sys\n", f"import sys\n{path}"))
    monkeypatch.setattr("elasticluster.setup.members.BUSY", playbooks / BUSY.name)
    groups = {"frontend": ("slurm_master",), "compute": ("slurm_clients",)}
    local = {"ansible_connection": "local", "ansible_become": "false"}
    return Settings(groups=groups, kind_vars=dict.fromkeys(groups, local), become=False)


def install(folder: Path, name: str, script: str) -> None:
    (folder / name).write_text(f"#!/bin/sh\n{script}\n")
    (folder / name).chmod(0o755)


def test_job_query_lists_jobs_by_node(job: SetupJob, here: Settings, tmp_path: Path) -> None:
    install(tmp_path, "squeue", "printf 'RUNNING|%s|\\n' '17|compute[001-002]' '18_3|compute001' '19|'")
    install(tmp_path, "scontrol", "printf 'compute001\\ncompute002\\n'")
    assert query_jobs_by_node(here, job) == {"compute001": "jobs 17, 18_3", "compute002": "job 17"}


def test_job_query_is_empty_without_jobs(job: SetupJob, here: Settings, tmp_path: Path) -> None:
    install(tmp_path, "squeue", "exit 0")
    assert query_jobs_by_node(here, job) == {}


def test_job_query_fails_if_scheduler_is_unreachable(
    job: SetupJob, here: Settings, tmp_path: Path, snapshot: Snapshot
) -> None:
    install(tmp_path, "squeue", "echo 'slurm_load_jobs error: Unable to contact' >&2; exit 1")
    with pytest.raises(SetupProviderError) as caught:
        query_jobs_by_node(here, job)
    assert caught.value.message == snapshot("frontend001", "slurm_load_jobs error: Unable to contact")
    assert caught.value.hint == snapshot("elasticluster setup slurm")


NARROWED = [
    ["--tags", "mine"],
    ["-tmine"],
    ["--skip-tags=tagged", "--tag=mine"],
    ["--check"],
    ["-C", "-D"],
    ["--limit", "compute001"],
    ["--start-at-task", "No such"],
    ["--list-tasks"],
]


@pytest.mark.parametrize("arguments", NARROWED, ids=" ".join)
def test_job_query_ignores_task_filter_arguments(
    job: SetupJob, here: Settings, tmp_path: Path, arguments: list[str]
) -> None:
    install(tmp_path, "squeue", "echo 'RUNNING|17|compute001|'")
    here = replace(here, extra_args=("-e", "a=b", *arguments))
    assert query_jobs_by_node(here, replace(job, extra_args=tuple(arguments))) == {"compute001": "job 17"}


def test_job_query_ignores_tag_environment_variables(
    job: SetupJob, here: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    install(tmp_path, "squeue", "echo 'RUNNING|17|compute001|'")
    monkeypatch.setenv("ANSIBLE_RUN_TAGS", "mine")
    assert query_jobs_by_node(here, job) == {"compute001": "job 17"}
    monkeypatch.delenv("ANSIBLE_RUN_TAGS")
    monkeypatch.setenv("ANSIBLE_SKIP_TAGS", "all")
    assert query_jobs_by_node(here, job) == {"compute001": "job 17"}


def test_missing_scheduler_response_is_not_treated_as_idle(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    settings = ansible.answers([PLAY, end() | {"busy": {}}])
    with snapshot.raises(SetupProviderError, "slurm"):
        query_jobs_by_node(settings, job)


def test_job_query_runs_only_on_master(job: SetupJob, ansible: Ansible) -> None:
    assert query_jobs_by_node(ansible.answers(answer("noise", "busy compute001 4")), job) == {
        "compute001": "job 4"
    }
    (call,) = ansible.calls()
    assert limit(call) == ["frontend001"]
    assert ansible.playbooks() == [str(BUSY)]


def test_job_query_fails_if_master_is_down(job: SetupJob, ansible: Ansible, snapshot: Snapshot) -> None:
    with snapshot.raises(SetupProviderError):
        query_jobs_by_node(ansible.answers(), down(job, "frontend001"))


def test_job_query_and_node_removal_skip_ansible_if_the_cluster_uses_no_bundled_role(
    job: SetupJob, ansible: Ansible
) -> None:
    leaving = replace(job, leaving=("compute001",))
    for change in ({"groups": {"compute": ("mine",)}}, {"playbook": "/mine.yml"}):
        settings = replace(ansible.answers(), **change)
        assert query_jobs_by_node(settings, job) == {}
        assert leave_services(settings, leaving, ignore, FakeClock()).error == ""
    assert ansible.calls() == []


# -- leaving ------------------------------------------------------------------------------------------


def left(
    job: SetupJob, settings: Settings, clock: FakeClock | None = None, **changes: Any
) -> tuple[str, list[str]]:
    """Let compute001 leave; return the error, and what was told."""
    told: list[Event] = []
    leaving = replace(job, leaving=("compute001",), **changes)
    result = leave_services(settings, leaving, told.append, clock or FakeClock())
    assert result.failures == {}
    return result.error, [event.text for event in told if isinstance(event, Notice)]


def test_draining_waits_for_running_jobs_and_reports_them_once(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    working = answer("busy compute001 17")
    settings = ansible.answers(working, working, answer(), answer())
    settings = replace(settings, extra_args=("-e", "a=b", "--tags=x"))
    assert left(job, settings) == ("", [snapshot("17", "compute001")])
    assert ansible.playbooks() == [str(LEAVE)] * 3 + [str(SITE)]
    first, second, _, last = ansible.calls()
    asked = [call["run"]["vars"]["elasticluster_leave"] for call in (first, second)]
    assert asked == [{"nodes": ["compute001"], "lost": [], "wait": True, "seconds": n} for n in (0, 45)]
    assert limit(last) == ["frontend001"]
    for call in ansible.calls():
        assert "--extra-vars=a=b" in call["args"]
        assert "--tags=x" not in call["args"]
    assert list(last["run"]["children"]["elasticluster_set_up"]["hosts"]) == ["frontend001", "compute002"]


def test_draining_ends_the_jobs_of_a_node_that_dies_and_keeps_waiting_for_the_others(
    job: SetupJob, ansible: Ansible
) -> None:
    both = answer("busy compute001 17", "busy compute002 18")
    settings = ansible.answers(both, both, answer(), both, answer("busy compute001 17"), answer())
    listings = iter([(), ("compute001",), ("compute001",)])
    job = replace(job, leaving=("compute001", "compute002"), find_dead=lambda: next(listings))
    assert leave_services(settings, job, ignore, FakeClock()).error == ""
    asked = [call["run"]["vars"]["elasticluster_leave"] for call in ansible.calls()[:-1]]
    assert [request["wait"] for request in asked] == [True, True, False, True, True]
    assert (asked[2]["nodes"], asked[2]["lost"], asked[3]["lost"]) == (["compute001"],) * 3


def test_forced_removal_does_not_wait_for_jobs(job: SetupJob, ansible: Ansible) -> None:
    settings = ansible.answers(answer("busy compute001 17"), answer())
    assert left(job, settings, wait_for_jobs=False) == ("", [])
    assert ansible.calls()[0]["run"]["vars"]["elasticluster_leave"]["wait"] is False


def test_drain_survives_dropped_connection(job: SetupJob, ansible: Ansible) -> None:
    settings = ansible.answers(answer("busy compute001 17"), NO_ANSWER, NO_ANSWER, answer(), answer())
    clock = FakeClock()
    error, told = left(job, settings, clock)
    assert error == ""
    assert ["no route" in text for text in told] == [False, True, True]
    assert clock.now() == 20


class Hasty(FakeClock):
    """Lets time pass faster."""

    def sleep(self, seconds: float) -> None:
        super().sleep(30 * seconds)


def test_drain_gives_up_if_master_stays_unreachable(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    settings = ansible.answers(answer("busy compute001 17"), *[NO_ANSWER] * 9)
    error, _ = left(job, settings, Hasty())
    assert error == snapshot("frontend001", "Ask", "elasticluster setup slurm")
    assert len(ansible.calls()) == 5


def test_draining_is_not_retried_if_the_master_is_unreachable_from_the_start(
    job: SetupJob, ansible: Ansible
) -> None:
    error, told = left(job, ansible.answers(NO_ANSWER))
    assert "no route" in error
    assert told == []
    assert len(ansible.calls()) == 1


def test_node_removal_fails_if_the_master_cannot_be_reconfigured(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    error, _ = left(job, ansible.answers(answer(), NO_ANSWER))
    assert error == snapshot("frontend001", "Ask", "elasticluster setup slurm")


def test_failure_on_a_submit_host_does_not_block_node_removal(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    told: list[Event] = []
    done = end(checks={"slurm_master": {"frontend001": ""}})
    done["nodes"]["submit001"] = {"changed": 0, "failures": 0, "unreachable": 1}
    settings = ansible.answers(answer(), [PLAY, FAILED | {"node": "submit001"}, done])
    settings = replace(settings, groups={**settings.groups, "submit": ("slurm_submit",)})
    nodes = job.cluster.nodes
    submit = replace(nodes[-1], name="submit001", spec=replace(nodes[-1].spec, kind="submit"))
    cluster = replace(job.cluster, nodes=(*nodes, submit))
    leaving = replace(job, cluster=cluster, leaving=("compute001",))
    assert leave_services(settings, leaving, told.append, FakeClock()).error == ""
    (warning,) = [event.text for event in told if isinstance(event, Warned)]
    assert warning == snapshot("submit001", "Ask", "elasticluster setup slurm")


def test_failed_health_check_on_the_master_does_not_block_node_removal(
    job: SetupJob, ansible: Ansible
) -> None:
    found = end(checks={"slurm_master": {"frontend001": "/home/debian cannot be written to"}})
    assert left(job, ansible.answers(answer(), [PLAY, found])) == ("", [])


def test_drain_notice_truncates_long_node_list(job: SetupJob, ansible: Ansible, snapshot: Snapshot) -> None:
    working = answer(*(f"busy compute00{number} {number}" for number in range(1, 9)))
    _, (told,) = left(job, ansible.answers(working, answer(), answer()))
    assert told == snapshot("5", "compute005", "3")


# -- leaving with data --------------------------------------------------------------------------------

SHARED = {"frontend": ("slurm_master", "glusterfs_server"), "compute": ("slurm_worker", "glusterfs_server")}


def said_by_both(*lines: str) -> list[dict[str, Any]]:
    return [PLAY, end() | {"busy": {"glusterfs": lines, "slurm": ()}}]


def test_removal_that_would_lose_data_is_rejected_before_draining(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    settings = replace(ansible.answers(said_by_both("refused compute001 it has files")), groups=SHARED)
    leaving = replace(job, leaving=("compute001", "compute002"), wait_for_jobs=False)
    result = leave_services(settings, leaving, ignore, FakeClock())
    assert result.refused == ("compute001",)
    assert {name: why.message for name, why in result.failures.items()} == {
        "compute001": "it has files",
        "compute002": snapshot("compute001"),
    }
    assert ansible.playbooks() == [str(REFUSE)]


def test_storage_node_is_kept_if_its_service_is_unreachable(job: SetupJob, ansible: Ansible) -> None:
    settings = replace(ansible.answers(NO_ANSWER), groups=SHARED)
    leaving = replace(job, leaving=("compute001",), wait_for_jobs=False)
    result = leave_services(settings, leaving, ignore, FakeClock())
    assert result.refused == ("compute001",)
    assert "no route" in result.failures["compute001"].message


@pytest.mark.parametrize("reply", [said_by_both("refused compute001 it has files"), NO_ANSWER])
def test_checking_whether_a_node_can_be_removed_does_not_drain_it(
    job: SetupJob, ansible: Ansible, reply: Any
) -> None:
    settings = replace(ansible.answers(reply), groups=SHARED)
    assert list(query_refusals(settings, replace(job, leaving=("compute001",)))) == ["compute001"]
    assert ansible.playbooks() == [str(REFUSE)]


def test_removal_drains_every_service_on_the_node(
    job: SetupJob, ansible: Ansible, snapshot: Snapshot
) -> None:
    moving = said_by_both("busy compute001 moving-files")
    settings = replace(ansible.answers(said_by_both(), moving, said_by_both(), answer()), groups=SHARED)
    assert left(job, settings) == ("", [snapshot("moving-files", "compute001")])
    assert ansible.playbooks() == [str(REFUSE), str(LEAVE), str(LEAVE), str(SITE)]
    assert limit(ansible.calls()[-1]) == ["frontend001"]
