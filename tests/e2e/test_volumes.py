"""Persistent volumes on Docker: written by one cluster, read by the next, then deleted."""

from __future__ import annotations

import json
import os
import secrets
from typing import Any

import pytest
from tests.support.e2e import custom_playbook

from elasticluster.setup.settings import PLAYBOOKS

pytestmark = [pytest.mark.e2e, pytest.mark.integration, pytest.mark.ordered]

HOMES, RESULTS = (f"{name}-{secrets.token_hex(4)}" for name in ("homes", "results"))  # the engine is shared


@pytest.fixture(scope="module")
def user(new_user: Any) -> Any:
    """A user on a new computer, whose volumes were created and filled from the old one."""
    old, new = new_user("old-volumes"), new_user("volumes")
    for computer in (old, new):
        custom_playbook.write(computer, volumes=f"{RESULTS}:1:/data, {HOMES}:1:/home")
    try:
        old.ok("start", "slurm")
        old.ssh("echo kept > /data/file && echo home > file")
        old.ok("stop", "--yes", "slurm")
        yield new
    finally:
        for computer in (old, new):
            computer.run("stop", "--yes", "--force", "slurm")
            for name in list_users(computer):
                computer.run("volumes", "--yes", "--remove", name)


def list_users(user):
    """Map each of the user's volumes to the cluster that uses it."""
    return {
        entry["name"]: entry["cluster"] for entry in json.loads(user.ok("volumes", "--json")) if entry["ours"]
    }


def test_reused_volume_keeps_its_files_but_not_the_old_cluster_key(user: Any) -> None:
    assert user.run("start", "slurm").returncode == os.EX_CANTCREAT
    for name in (HOMES, RESULTS):
        user.ok("volumes", "--yes", "--adopt", name)
    assert list_users(user) == {HOMES: None, RESULTS: None}
    user.ok("start", "slurm")
    assert user.ok("ssh", "slurm", "-n", "compute001", "--", "cat /data/file file") == "kept\nhome\n"
    assert len(user.ssh("cat .ssh/authorized_keys").splitlines()) == 1


def test_volume_in_use_is_neither_shared_nor_removed(user: Any) -> None:
    start = ["start", "slurm", "--name", "other"]
    for command in (start, [*start, "--dry-run"], ["volumes", "--yes", "--remove", RESULTS]):
        result = user.run(*command)
        assert result.returncode == os.EX_CANTCREAT
        assert RESULTS in result.stderr
    assert list_users(user) == {HOMES: "slurm", RESULTS: "slurm"}


def test_file_system_is_mounted_now_and_at_each_boot(user: Any) -> None:
    """What the role common does with a line of `common_mounts`."""
    script = (PLAYBOOKS / "roles/common/files/mount.sh").read_text()
    command = "sudo sh -s tmpfs /archive tmpfs size=1m"
    assert user.ok("ssh", "slurm", "--", command, stdin=script) == "changed\n"
    assert user.ok("ssh", "slurm", "--", command, stdin=script) == ""
    seen = user.ssh("findmnt -no FSTYPE /archive; grep -c ' /archive ' /etc/fstab; sudo umount /archive")
    assert seen.split() == ["tmpfs", "1"]
    assert user.ssh("sudo mount /archive && findmnt -no FSTYPE /archive") == "tmpfs\n"


def test_volume_survives_stop_and_gc_commands_until_removed_with_the_volumes_command(user: Any) -> None:
    assert RESULTS in user.ok("stop", "--dry-run", "slurm")
    user.ok("stop", "--yes", "slurm")
    user.ok("gc", "--yes")
    assert user.run("volumes", "--remove", RESULTS).returncode == os.EX_TEMPFAIL
    assert RESULTS in user.ok("volumes", "--yes", "--remove", RESULTS)
    assert list_users(user) == {HOMES: None}
