"""The ipython role's package index settings, and what follows a failed installation."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, play

pytestmark = pytest.mark.integration


SETTINGS = {
    "": {},
    "https://mirror.example.org/simple": {"PIP_INDEX_URL": "https://mirror.example.org/simple"},
    "http://mirror.example.org:8080/": {
        "PIP_INDEX_URL": "http://mirror.example.org:8080/",
        "PIP_TRUSTED_HOST": "mirror.example.org",
    },
}


def test_certificate_is_verified_for_every_https_index(tmp_path: Path) -> None:
    checks = [
        {
            "ansible.builtin.assert": {"that": "ipython_index == expected"},
            "vars": {"ipython_index_url": url, "expected": expected},
        }
        for url, expected in SETTINGS.items()
    ]
    done = play(tmp_path, *checks)
    assert done.returncode == 0, done.stdout


def test_ipython_engine_setup_is_skipped_if_the_controller_node_failed(tmp_path: Path) -> None:
    when = yaml.safe_load((ROLES / "ipython/tasks/main.yml").read_text())[-1]["when"]
    engines = {"ansible.builtin.debug": {}, "when": when, "vars": {"ipython_is_engine": True}}
    failure = {"ansible.builtin.fail": {}, "when": "inventory_hostname == ipython_controller"}
    done = play(tmp_path, engines, failure, engines)
    assert done.stdout.count("ok: [compute001]") == 1, done.stdout
