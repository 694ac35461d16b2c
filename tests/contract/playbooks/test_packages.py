"""Which nodes are upgraded, by the real Ansible on this computer."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from tests.support.playbooks.local_play import play, step, tasks

pytestmark = pytest.mark.integration


def states(that: str, **variables: Any) -> dict[str, Any]:
    return {"ansible.builtin.assert": {"that": [that]}, "vars": variables}


def test_already_configured_nodes_are_not_upgraded_or_rebooted(tmp_path: Path) -> None:
    (condition,) = [
        task["when"] for task in tasks() if task["name"] == "Upgrade packages and reboot if requested"
    ]
    wanted = {"common_upgrade_packages": True, "common_reboot": True}
    done = play(
        tmp_path,
        states(condition, **wanted),
        {"ansible.builtin.group_by": {"key": "elasticluster_set_up"}},
        states(f"not ({condition})", **wanted),
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_only_the_first_setup_looks_for_a_kernel_to_reboot_into(tmp_path: Path) -> None:
    """SSH trust, whose absence marks the first setup, has been configured by the time of this task."""
    task = step("Find kernels installed since the last boot")
    assert "/etc/ssh" not in task["elasticluster_script"]["cmd"]
    checks = [
        states(
            f"({task['when']}) == {is_first}",
            common_reboot=True,
            common_system={"container": False, "first_setup": is_first},
        )
        for is_first in (True, False)
    ]
    done = play(tmp_path, *checks)
    assert done.returncode == 0, done.stdout + done.stderr
