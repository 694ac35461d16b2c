"""Benchmarks save only results that can be reproduced."""

import json
import runpy
import shutil
import subprocess
from pathlib import Path

import psutil
import pytest

ROOT = Path(__file__).parents[2]


def commit_all(checkout):
    git = ["git", "-C", checkout, "-c", "user.name=Test", "-c", "user.email=test@example.org"]
    for arguments in (["init"], ["add", "."], ["commit", "--no-gpg-sign", "--allow-empty", "--message=Test"]):
        subprocess.run([*git, *arguments], check=True, capture_output=True)


@pytest.fixture
def measurement(tmp_path, monkeypatch):
    """Return the names defined by a copy of the module, in a clean checkout on an idle host."""
    (tmp_path / "benchmarks").mkdir()
    module = shutil.copy(ROOT / "benchmarks/measurement.py", tmp_path / "benchmarks")
    commit_all(tmp_path)
    monkeypatch.setattr(psutil, "cpu_percent", lambda **_: [1])
    return runpy.run_path(module)


def test_rerunning_a_benchmark_replaces_its_saved_result(measurement, tmp_path):
    for seconds in (1, 2):
        measurement["write"]("example", measurement["context"](engine=False) | {"seconds": seconds})
    (saved,) = (tmp_path / "benchmarks/results").iterdir()
    assert json.loads(saved.read_text())["seconds"] == 2


def test_result_is_not_saved_if_the_host_load_is_high(measurement, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(psutil, "cpu_percent", lambda **_: [100] * 999)
    result = measurement["context"](engine=False)
    assert "999" in capsys.readouterr().err
    measurement["write"]("example", result)
    assert not (tmp_path / "benchmarks/results").exists()


@pytest.mark.parametrize("change", ["before", "during", "committed during"])
def test_result_from_a_modified_checkout_is_not_saved(measurement, tmp_path, capsys, change):
    if change == "before":
        (tmp_path / "new.py").touch()
    result = measurement["context"](engine=False)
    (tmp_path / "new.py").touch()
    if change == "committed during":
        commit_all(tmp_path)
    measurement["write"]("example", result)
    assert "not saved" in capsys.readouterr().err
    assert not (tmp_path / "benchmarks/results").exists()
