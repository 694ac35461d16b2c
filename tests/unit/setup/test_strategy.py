"""The bundled strategy is selected by the code that it relies on, not by Ansible's version."""

import shutil
from pathlib import Path

import pytest

from elasticluster.setup import strategy
from elasticluster.setup.installed import ansible_home

STRATEGY = "plugins/strategy/__init__.py"


@pytest.fixture
def release(monkeypatch, tmp_path):
    """Install a later patch release, a copy of the current one, and return its package."""
    for name in strategy._INTERNALS:
        (tmp_path / "ansible" / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(Path(ansible_home(), "ansible", name), tmp_path / "ansible" / name)
    metadata = tmp_path / "ansible_core-2.19.99.dist-info/METADATA"
    metadata.parent.mkdir()
    metadata.write_text("Name: ansible-core\nVersion: 2.19.99\n")
    monkeypatch.syspath_prepend(tmp_path)
    return tmp_path / "ansible"


def add_line(path, function, line):
    head, found, tail = path.read_text().partition(f"    def {function}(")
    signature, _, body = tail.partition(":\n")
    assert found
    path.write_text(f"{head}{found}{signature}:\n        {line}\n{body}")


@pytest.mark.parametrize(("function", "line"), [("_queue_task", "# a comment"), ("cleanup", "pass")])
def test_custom_strategy_stays_enabled_after_unrelated_ansible_changes(release, caplog, function, line):
    add_line(release / STRATEGY, function, line)
    assert strategy.select_strategy() == "elasticluster_linear"
    assert not caplog.text


def test_changed_ansible_internals_disable_the_custom_strategy_with_one_warning(release, caplog):
    add_line(release / STRATEGY, "_queue_task", "pass")
    assert [strategy.select_strategy() for _ in range(2)] == ["linear"] * 2
    assert caplog.text.count("ansible-core<=") == 1


def test_custom_strategy_is_disabled_if_an_ansible_source_file_is_missing(release):
    (release / STRATEGY).unlink()
    assert strategy.select_strategy() == "linear"
