"""The slurm role's shell scripts, run against fake Slurm and systemd commands."""

from __future__ import annotations

from pathlib import Path

import pytest
from tests.support.playbooks.programs import install, on, told
from tests.support.snapshots import Snapshot

from elasticluster.setup.settings import PLAYBOOKS

FILES = PLAYBOOKS / "roles/slurm/files"
SYSTEMCTL = """
case "$1" in
  is-active*) test -e active ;;
  *) echo "$*" >>done ;;
esac
"""


@pytest.fixture
def node(tmp_path: Path) -> Path:
    """Return a directory of fake commands that succeed."""
    for name, script in {"systemctl": SYSTEMCTL, "scancel": 'echo "scancel $*" >>done'}.items():
        install(tmp_path, name, script)
    (tmp_path / "active").touch()
    return tmp_path


@pytest.fixture
def controller(node: Path) -> Path:
    """Fake a controller that has saved state and jobs."""
    (node / "clustername").write_text("mine|129")
    (node / "jobs").write_text("main 3 RUNNING\nshort,main 4_[1-3] PENDING\n")
    install(node, "squeue", "cat jobs")
    return node


def guard(node: Path, cluster: str, *partitions: str) -> str:
    """Return the preflight error, or an empty string on success."""
    done = on(node, "sh", str(FILES / "preflight.sh"), "clustername", cluster, *partitions)
    assert done.returncode == bool(done.stdout), done.stderr
    return done.stdout.strip()


def test_unchanged_cluster_name_and_partitions_are_accepted(
    controller: Path,
) -> None:
    assert guard(controller, "mine", "short", "main", "new") == ""
    assert guard(controller, "Mine", "short", "main") == ""
    (controller / "clustername").write_text("mine")  # as Slurm before 23.11 has it
    assert guard(controller, "mine", "short", "main") == ""


def test_cluster_name_cannot_change_after_first_start(controller: Path, snapshot: Snapshot) -> None:
    assert guard(controller, "other", "short", "main") == snapshot("mine", "slurm_cluster_name", "other")
    (controller / "clustername").unlink()
    assert guard(controller, "other", "other") == ""


@pytest.mark.parametrize(
    ("partitions", "lost"),
    [
        (["main"], ["short", "4_[1-3]"]),
        (["short", "mainly"], ["main", "3", "4_[1-3]"]),
    ],
)
def test_partition_with_jobs_cannot_be_removed(
    controller: Path, partitions: list[str], lost: list[str], snapshot: Snapshot
) -> None:
    assert guard(controller, "mine", *partitions) == snapshot(*lost)


def test_partition_removal_error_lists_only_the_first_five_jobs(controller: Path, snapshot: Snapshot) -> None:
    (controller / "jobs").write_text("".join(f"main {number} PENDING\n" for number in range(1, 9)))
    assert guard(controller, "mine", "new") == snapshot("main", "1", "2", "3", "4", "5")


def test_finished_job_does_not_block_partition_removal(controller: Path) -> None:
    (controller / "jobs").write_text("short 4 COMPLETING\nmain 5 SUSPENDED\n")
    assert guard(controller, "mine", "main") == ""
    assert "job 5." in guard(controller, "mine", "short")


def test_partition_can_be_removed_if_the_controller_is_down(controller: Path) -> None:
    install(controller, "squeue", "exit 1")
    assert guard(controller, "mine", "new") == ""
    install(controller, "squeue", "cat jobs")
    (controller / "active").unlink()
    assert guard(controller, "mine", "new") == ""


SACCTMGR = """
case "$*" in
  *associations*) cat known ;;
  *) echo "$*" >>done ;;
esac
"""
ADDED = [
    "--immediate --quiet add cluster Mine",
    "--immediate --quiet add account users cluster=Mine",
    "--immediate --quiet add user debian,Alice account=users cluster=Mine",
]


@pytest.fixture
def records(node: Path) -> Path:
    """Fake an empty database and slurmdbd."""
    install(node, "sacctmgr", SACCTMGR)
    install(node, "runuser", 'case "$*" in *"SELECT id"*) cat number ;; *) test -e database ;; esac')
    install(node, "mariadb", "cat >database")
    (node / "known").touch()
    return node


REGISTER = ["register", "kept", "slurm_acct_db", "mine", "users"]


def accounting(node: Path, *arguments: str) -> list[str]:
    """Run accounting.sh and return its output lines."""
    done = on(node, "sh", str(FILES / "accounting.sh"), *arguments)
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


def test_accounting_database_is_created_once_and_uses_socket_authentication(records: Path) -> None:
    assert accounting(records, "database", "slurm_acct_db") == ["changed"]
    statements = (records / "database").read_text()
    assert "CREATE DATABASE IF NOT EXISTS `slurm_acct_db`;" in statements
    assert "IDENTIFIED VIA unix_socket;" in statements
    assert accounting(records, "database", "slurm_acct_db") == []


def test_cluster_account_and_users_are_registered(records: Path) -> None:
    assert (
        accounting(records, "register", "kept", "slurm_acct_db", "Mine", "users", "debian", "Alice")
        == ["changed"] * 3
    )
    assert told(records) == ADDED


@pytest.mark.parametrize("count", range(5))
def test_interrupted_registration_with_slurm_accounting_is_resumed(records: Path, count: int) -> None:
    """The names are in lower case once they are registered."""
    known = ["root|\nroot|root\n", "users|\n", "users|debian\n", "users|alice\n"]
    (records / "known").write_text("".join(known[:count]))
    missing = [ADDED[2].replace("debian,", "")] if count == 3 else ADDED[count:]
    output = accounting(records, "register", "kept", "slurm_acct_db", "Mine", "users", "debian", "Alice")
    assert (output, told(records)) == (["changed"] * len(missing), missing)


def test_user_is_registered_despite_similar_existing_name(records: Path) -> None:
    (records / "known").write_text("root|\nusers|\nusers|debianx\nother|debian\n")
    assert accounting(records, "register", "kept", "slurm_acct_db", "Mine", "users", "debian") == ["changed"]
    assert told(records) == [ADDED[2].replace(",Alice", "")]


@pytest.mark.parametrize("number", ["2748\n", ""])
def test_controller_adopts_cluster_id_from_slurmdbd(records: Path, number: str) -> None:
    (records / "known").write_text("root|\nusers|\n")
    (records / "number").write_text(number)
    (records / "kept").write_text("mine|129")
    assert accounting(records, *REGISTER) == (["changed"] if number else [])
    assert (records / "kept").read_text() == ("mine|2748" if number else "mine|129")
    assert told(records) == (["stop slurmctld"] if number else [])
    assert accounting(records, *REGISTER) == []


def test_accounting_registration_does_not_modify_a_controller_that_has_no_cluster_id(records: Path) -> None:
    (records / "known").write_text("root|\nusers|\n")
    (records / "kept").write_text("mine")
    assert accounting(records, *REGISTER) == []
    assert told(records) == []
