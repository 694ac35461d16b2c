"""What every shipped role has to keep to."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from elasticluster.setup.settings import PLAYBOOKS
from elasticluster.setup.systems import System, catalog

ROLES = sorted(PLAYBOOKS.glob("**/roles/*"), key=lambda path: path.name)


def load(path: Path) -> Any:
    return yaml.safe_load(path.read_text(encoding="utf-8"))


@pytest.fixture(params=ROLES, ids=lambda path: path.name)
def role(request: pytest.FixtureRequest) -> Path:
    return request.param


def test_roles_use_only_builtin_modules(role: Path) -> None:
    modules = {
        key
        for path in [*role.glob("tasks/*.yml"), *role.glob("handlers/*.yml")]
        for task in load(path)
        for key in task
        if "." in key
    }
    assert modules or role.name == "elasticluster_holds"  # it uses only the bundled modules
    assert [name for name in modules if not name.startswith("ansible.builtin.")] == []


def test_merges_override_no_keys() -> None:
    """Ansible warns about such a key as a duplicate, or fails if the user has made duplicates an error."""
    for path in PLAYBOOKS.rglob("*.yml"):
        text = path.read_text(encoding="utf-8")
        nodes = [yaml.compose(text)] if "<<:" in text else []
        while nodes:
            if isinstance(node := nodes.pop(), yaml.MappingNode):
                yaml.SafeLoader("").flatten_mapping(node)
                assert len({key.value for key, _ in node.value}) == len(node.value), path
                nodes += [value for _, value in node.value]
            elif isinstance(node, yaml.SequenceNode):
                nodes += node.value


@pytest.mark.parametrize("playbook", sorted(PLAYBOOKS.glob("*.yml")), ids=lambda path: path.name)
def test_every_play_has_a_task_timeout(playbook: Path) -> None:
    plays = [play for play in load(playbook) if "ansible.builtin.import_playbook" not in play]
    assert all(0 < play["timeout"] <= 1800 for play in plays)


ON_ALL_FAMILIES = [system for system in catalog().systems if system.releases.keys() >= {"debian", "rhel"}]


@pytest.mark.parametrize("system", ON_ALL_FAMILIES, ids=lambda system: system.name)
def test_packages_are_defined_for_each_group_and_os_family(system: System) -> None:
    path = system.folder / "vars/main.yml"
    families = path.exists() and load(path).get(f"{system.name}_by_family")
    if families:
        assert sorted(families) == ["debian", "redhat"]
        assert families["debian"]["packages"].keys() == families["redhat"]["packages"].keys()
