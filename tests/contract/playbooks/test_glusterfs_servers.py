"""GlusterFS peer probing, tested with a local Ansible run."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, cluster, play

pytestmark = pytest.mark.integration


SERVERS = ["frontend001", "compute001", "big001"]
TASKS = yaml.safe_load((ROLES / "glusterfs/tasks/main.yml").read_text())


def with_servers(*names: str) -> dict[str, Any]:
    told = cluster("none")
    return told | {"groups": told["groups"] | {"glusterfs_server": names}}


@pytest.mark.parametrize(("command", "probing"), [("true", ["compute001"]), ("false", [])])
def test_other_servers_do_not_form_their_own_storage_pool_if_the_main_server_fails(
    tmp_path: Path, command: str, probing: list[str]
) -> None:
    when = {task["register"]: task["when"] for task in TASKS if "register" in task}
    joining = {"ansible.builtin.command": command, "register": "glusterfs_joined"}
    done = play(
        tmp_path,
        {"ansible.builtin.set_fact": {"elasticluster": with_servers(*SERVERS)}},
        {**joining, "when": when["glusterfs_joined"], "changed_when": False},
        {"ansible.builtin.command": "true", "when": when["glusterfs_named"]},
    )
    assert [name for name in SERVERS if f"changed: [{name}]" in done.stdout] == probing, done.stdout


def test_servers_join_in_listed_order(tmp_path: Path) -> None:
    """Every third server may be an arbiter with a small disk."""
    servers = [*SERVERS, *(f"storage{number:03}" for number in range(1, 7))]
    (command,) = [task["elasticluster_script"]["args"] for task in TASKS if "elasticluster_script" in task]
    known = {"elasticluster": with_servers(*servers), "command": command, "expected": " ".join(servers)}
    that = "command | flatten | join(' ') is search(expected ~ '$')"
    done = play(tmp_path, {"ansible.builtin.assert": {"that": that}, "vars": known, "run_once": True})
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize(("marked", "main"), [(SERVERS[1:], "compute001"), ([], "frontend001")])
def test_partially_restored_server_is_not_chosen_as_the_main_server(tmp_path, marked, main):
    lines = f"['/var/lib/glusterd/vols/glusterfs'] + [glusterfs_mark] * (inventory_hostname in {marked})"
    found = {"stdout_lines": f"{{{{ {lines} }}}}", "stdout": f"{{{{ ({lines}) | join(' ') }}}}"}
    done = play(
        tmp_path,
        {"ansible.builtin.set_fact": {"elasticluster": with_servers(*SERVERS), "glusterfs_found": found}},
        {"ansible.builtin.assert": {"that": f"glusterfs_main == '{main}'"}},
    )
    assert done.returncode == 0, done.stdout
