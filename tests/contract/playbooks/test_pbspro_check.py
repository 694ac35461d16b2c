"""How the pbspro role reports the results of its check script."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, play

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(("error", "reporters"), [("", {"frontend001", "big001"}), ("down", {"frontend001"})])
def test_server_failure_is_not_reported_again_by_clients(
    tmp_path: Path, error: str, reporters: set[str]
) -> None:
    report = yaml.safe_load((ROLES / "pbspro/tasks/check.yml").read_text())[-1]
    outputs = {
        node: json.dumps({"checks": {group: {node: error}}, "warnings": {}})
        for node, group in (("frontend001", "pbspro_master"), ("big001", "pbspro_client"))
    }
    facts = {
        "pbspro_is_master": "{{ inventory_hostname == 'frontend001' }}",
        "pbspro_is_client": "{{ inventory_hostname == 'big001' }}",
        "pbspro_check": {"stdout": "{{ outputs[inventory_hostname] | default('') }}"},
    }
    expect = {"that": "reported is skipped != (inventory_hostname in reporters)"}
    done = play(
        tmp_path,
        {"ansible.builtin.set_fact": facts, "vars": {"outputs": outputs}},
        report | {"register": "reported"},
        {"ansible.builtin.assert": expect, "vars": {"reporters": [*reporters]}},
    )
    assert done.returncode == 0, done.stdout + done.stderr
