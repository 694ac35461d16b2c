"""Ansible options that set nothing up, with a custom playbook."""

import pytest
from tests.support.e2e import custom_playbook

pytestmark = pytest.mark.full


FAILS_IN_CHECK_MODE = """
- hosts: all
  gather_facts: false
  tasks: [{name: Break, ansible.builtin.fail: {msg: unsupported}, when: ansible_check_mode}]
"""


def read_states(user):
    return {name: node["state"] for name, node in custom_playbook.nodes(user).items()}


def test_dry_run_marks_no_node_as_configured_or_failed(new_user):
    user = new_user()
    custom_playbook.write(user)
    try:
        user.ok("start", "slurm", "--no-setup")
        before = read_states(user)
        assert "not configured" in user.ok("setup", "slurm", "--", "--check")
        assert read_states(user) == before

        custom_playbook.write(user, FAILS_IN_CHECK_MODE)
        user.ok("setup", "slurm", "--", "--limit", "frontend001")
        assert read_states(user) == before | {"frontend001": "configured"}

        user.ok("setup", "slurm")
        before = read_states(user)
        assert user.run("setup", "slurm", "--", "-C").returncode == 4
        assert read_states(user) == before
    finally:
        user.ok("stop", "--yes", "slurm")
