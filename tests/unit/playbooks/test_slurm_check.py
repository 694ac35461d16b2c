"""The slurm role's health check, run against fake Slurm commands."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest
from tests.support.playbooks.programs import install, on, told
from tests.support.snapshots import Snapshot

from elasticluster.setup.settings import PLAYBOOKS

CHECK = str(PLAYBOOKS / "roles/slurm/files/check.py")
SRUN_WORKS = 'for word; do case $word in --nodelist=*) echo "${word#*=}" ;; esac; done'
SRUN_FAILS = "echo 'srun: no' >&2; exit 1"
SBATCH = """
for word; do case $word in --partition=*) echo "sbatch ${word#*=}" >>done ;; esac; done
echo 7
"""
HOME = "/home/nobody at all"


@pytest.fixture
def node(tmp_path: Path) -> Path:
    """Return a directory of fake commands that succeed."""
    programs = {"scontrol": "exit 0", "srun": SRUN_WORKS, "squeue": ":", "sbatch": SBATCH}
    for name, script in (programs | {"scancel": 'echo "scancel $*" >>done'}).items():
        install(tmp_path, name, script)
    return tmp_path


def check(node: Path, groups: str = "slurm_master", home: str = "none", seconds: int = 30) -> dict[str, str]:
    """Return the check result for each node."""
    arguments = ("here", groups, home, str(seconds), "compute001")
    done = on(node, sys.executable, CHECK, *arguments, home=HOME)
    assert done.returncode == 0, done.stderr
    result = json.loads(done.stdout)
    errors = {name: error for nodes in result["checks"].values() for name, error in nodes.items()}
    return errors | {"warning": text for text in result["warnings"].values()}  # noqa: B035 - one worker


def set_states(node: Path, *states: str, reason: str = "Unknown|none") -> None:
    """Make sinfo report each state in turn, then repeat the last."""
    (node / "states").write_text("".join(f"compute001|{state}|up|main*|{reason}\n" for state in states))
    install(node, "sinfo", "head -n1 states; sed -i '1{$!d}' states")


def submit(node: Path, seconds: int = 30) -> str:
    """Return the check result for a submit host."""
    return check(node, "slurm_submit", seconds=seconds)["here"]


@pytest.mark.parametrize(
    "state", ["allocated", "allocated+", "mixed-", "mixed", "planned", "idle-", "blocked", "perfctrs"]
)
def test_busy_worker_passes_the_health_check_without_running_a_test_job(node: Path, state: str) -> None:
    install(node, "srun", SRUN_FAILS)
    set_states(node, state)
    assert check(node) == {"here": "", "compute001": ""}


@pytest.mark.parametrize("state", ["completing", "unknown", "idle*", "idle#", "reboot^", "powering_up"])
def test_worker_in_a_transient_state_is_tested_once_it_is_idle(node: Path, state: str) -> None:
    set_states(node, state, "idle")
    install(node, "srun", f"echo srun >>done; {SRUN_WORKS}")
    assert check(node) == {"here": "", "compute001": ""}
    assert told(node) == ["srun"]


@pytest.mark.parametrize(
    "state",
    ["drained", "draining", "down", "fail", "maint", "reserved", "future", "idle~", "idle$", "completing"],
)
def test_unavailable_worker_passes_the_health_check_with_a_warning(node: Path, state: str) -> None:
    set_states(node, state, reason="root|new disk")
    result = check(node, seconds=0)
    assert result["compute001"] == ""
    assert "new disk" in result["warning"]


@pytest.mark.parametrize(
    ("state", "reason"),
    [
        ("down*", "slurm|Not responding"),
        ("drained", "root|Kill task failed"),
        ("inval", "slurm|Low RealMemory"),
        ("allocated*", "Unknown|none"),
        ("unknown", "Unknown|none"),
    ],
)
def test_broken_worker_fails_the_health_check(node: Path, state: str, reason: str) -> None:
    set_states(node, state, reason=reason)
    assert state in check(node, seconds=0)["compute001"]


@pytest.mark.parametrize(
    ("later", "queue", "fails"),
    [("allocated", "", False), ("idle", "Resources|big", False), ("idle", "JobHeldUser|big", True)],
)
def test_worker_that_cannot_start_the_test_job_fails_the_health_check_unless_it_is_busy(
    node: Path, later: str, queue: str, *, fails: bool
) -> None:
    set_states(node, "idle", later)
    install(node, "srun", "exit $SLURM_EXIT_IMMEDIATE")
    install(node, "squeue", f"printf '{queue}'")
    assert bool(check(node, seconds=0)["compute001"]) is fails


def test_controller_failure_is_reported_once(node: Path) -> None:
    install(node, "sinfo", "echo refused >&2; exit 1")
    result = check(node)
    assert list(result) == ["here"]
    assert "refused" in result["here"]


def test_idle_worker_must_run_a_test_job(node: Path) -> None:
    set_states(node, "idle")
    assert check(node) == {"here": "", "compute001": ""}
    install(node, "srun", SRUN_FAILS)
    assert check(node)["compute001"] == "srun: no"


@pytest.mark.parametrize(
    ("partitions", "chosen"),
    [
        ("big up|main* up|last up", "main"),
        ("big up|last up", "big"),
        ("main* down|last up", "last"),
    ],
)
def test_job_used_for_the_check_runs_in_a_partition_containing_the_worker(
    node: Path, partitions: str, chosen: str
) -> None:
    lines = [
        f"echo 'compute001|idle|{up}|{name}||none'" for name, up in map(str.split, partitions.split("|"))
    ]
    install(node, "sinfo", "; ".join(lines))
    install(node, "srun", f'echo "$*" >>asked; {SRUN_WORKS}')
    assert check(node)["compute001"] == ""
    asked = (node / "asked").read_text()
    assert f"--partition={chosen} " in asked


@pytest.mark.parametrize("group", ["slurm_master", "slurm_submit"])
def test_unwritable_home_fails_the_node_check(node: Path, group: str, snapshot: Snapshot) -> None:
    set_states(node, "idle")
    assert check(node, group, "volume")["here"] == snapshot("No such file or directory", HOME)
    assert check(node, group, "none")["here"] == ""


def test_submit_host_must_run_a_test_job(node: Path) -> None:
    set_states(node, "idle")
    install(node, "srun", "echo compute001")
    assert submit(node) == ""
    install(node, "srun", SRUN_FAILS)
    assert submit(node) == "srun: no"


def test_submit_host_check_is_not_skipped_if_workers_run_only_test_jobs(node: Path) -> None:
    set_states(node, "allocated")
    install(node, "squeue", "echo compute001")
    install(node, "srun", SRUN_FAILS)
    assert submit(node) == "srun: no"


def test_submit_host_check_queues_and_cancels_a_job_if_all_workers_are_busy(node: Path) -> None:
    set_states(node, "allocated")
    install(node, "srun", SRUN_FAILS)
    assert submit(node) == ""
    assert told(node) == ["sbatch main", "scancel 7"]
    install(node, "sbatch", "echo 'sbatch: error: refused' >&2; exit 1")
    assert submit(node) == "sbatch: error: refused"


def test_submit_host_must_reach_controller_even_without_workers(node: Path) -> None:
    install(node, "sinfo", ":")
    assert submit(node, seconds=0) == ""
    install(node, "sinfo", "echo 'no controller' >&2; exit 1")
    assert "no controller" in submit(node, seconds=0)


def test_node_that_is_both_master_and_submit_host_is_checked_as_both(node: Path) -> None:
    set_states(node, "idle")
    arguments = ("here", "slurm_master,slurm_submit", "none", "5", "compute001")
    done = on(node, sys.executable, CHECK, *arguments)
    both = {"slurm_master": {"here": ""}, "slurm_worker": {"compute001": ""}, "slurm_submit": {"here": ""}}
    assert json.loads(done.stdout)["checks"] == both


CONFIG_WITH_ACCOUNTING = "AccountingStorageType = accounting_storage/slurmdbd\nClusterName   = mine\n"


def test_controller_unregistered_with_slurmdbd_is_not_ready(node: Path, snapshot: Snapshot) -> None:
    (node / "config").write_text(CONFIG_WITH_ACCOUNTING)
    set_states(node, "idle")
    install(node, "scontrol", "test $1 != show || cat config")
    install(node, "sacctmgr", 'test "$4" = mine && cat host')
    (node / "host").write_text("\n")
    assert check(node, seconds=0)["here"] == snapshot()
    (node / "host").write_text("10.0.0.1\n")
    assert check(node)["here"] == ""
    install(node, "sacctmgr", "echo 'sacctmgr: error: refused' >&2; exit 1")
    assert check(node, seconds=0)["here"] == snapshot("sacctmgr")
    (node / "config").write_text("AccountingStorageType = (null)\nClusterName = mine\n")
    assert check(node, seconds=0)["here"] == ""


def test_check_waits_for_controller_to_register_with_slurmdbd(node: Path) -> None:
    (node / "config").write_text(CONFIG_WITH_ACCOUNTING)
    set_states(node, "idle")
    install(node, "scontrol", "test $1 != show || cat config")
    install(node, "sacctmgr", "test -e asked && echo 10.0.0.1; touch asked")
    assert check(node)["here"] == ""
