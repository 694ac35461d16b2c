"""Which nodes the glusterfs role blames when a client cannot write."""

import json

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, play

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(("server_error", "failures"), [("", ["big001"]), ("brick is not running", [])])
def test_write_failure_is_blamed_on_the_client_only_if_servers_are_healthy(tmp_path, server_error, failures):
    _, write, *others = yaml.safe_load((ROLES / "glusterfs/tasks/check.yml").read_text())
    facts = {
        "glusterfs_main": "frontend001",
        "glusterfs_clients": ["big001"],
        "glusterfs_is_client": "{{ inventory_hostname == 'big001' }}",
        "glusterfs_check": {"stdout": json.dumps({"frontend001": server_error})},
    }
    failing_write = write | {"ansible.builtin.command": "false"}
    done = play(tmp_path, {"ansible.builtin.set_fact": facts}, failing_write, *others)
    failed = [
        line.split("[")[1].split("]")[0] for line in done.stdout.splitlines() if line.startswith("fatal")
    ]
    assert failed == failures, done.stdout
