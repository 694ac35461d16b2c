"""Test selection, prerequisites and reporting, checked by running pytest on a miniature suite."""

from __future__ import annotations

import fnmatch
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from tests.harness import levels

ROOT = Path(__file__).parents[2]
SUITE = {
    "unit/test_a.py": "def test_quick(): pass\n@pytest.mark.full\ndef test_variant(): pass",
    "unlisted/test_b.py": "def test_unlisted(): pass",
    "contract/test_c.py": "@pytest.mark.parametrize('cloud', ['fake', 'ec2'])\ndef test_on(cloud): pass",
    "e2e/test_d.py": "def test_cluster(): pass",
}


@pytest.fixture
def run_pytest(tmp_path: Path):
    for name, code in SUITE.items():
        path = tmp_path / "tests" / name
        path.parent.mkdir(parents=True)
        path.write_text(f"import pytest\n{code}\n")
    (tmp_path / "pytest.ini").write_text("[pytest]\naddopts = -v -p pytest_timeout -p tests.harness.plugin\n")
    env = os.environ | {
        "PYTHONPATH": str(ROOT),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "DOCKER_HOST": f"unix://{tmp_path}/absent",
    }

    def run(arguments: str, ci: str = "") -> subprocess.CompletedProcess[str]:
        command = [sys.executable, "-m", "pytest", *arguments.split()]
        return subprocess.run(
            command, cwd=tmp_path, env=env | {"CI": ci}, capture_output=True, text=True, check=False
        )

    return run


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("", "on[fake] quick unlisted"),
        ("tests", "on[fake] quick unlisted"),
        ("--level=integration", "cluster on[ec2]"),
        ("--level=full --group=unit,ec2", "on[ec2] quick variant"),
        ("tests/unit/test_a.py", "quick variant"),
    ],
)
def test_arguments_select_tests(run_pytest, arguments: str, expected: str) -> None:
    done = run_pytest(arguments)
    assert done.returncode == 0, done.stdout + done.stderr
    assert sorted(re.findall(r"::test_(\S+)", done.stdout)) == expected.split()


@pytest.mark.parametrize(
    ("ci", "option", "status"), [("", "", 0), ("1", "", 1), ("1", "--without=docker", 0)]
)
def test_missing_prerequisite_fails_only_in_ci(run_pytest, ci: str, option: str, status: int) -> None:
    done = run_pytest(f"tests/unit/test_a.py tests/e2e {option}", ci)
    assert done.returncode == status
    assert "needs docker" in done.stdout
    assert re.search(rf"^lifecycle .*1 {'error' if status else 'skipped'}", done.stdout, re.MULTILINE)


@pytest.mark.parametrize(("group", "expected"), [("ec2", []), ("lifecycle", ["docker"])])
def test_only_selected_tests_have_prerequisites(run_pytest, tmp_path, group, expected) -> None:
    run_pytest(f"--collect-only --level=integration --group={group} --write-prerequisites=needs")
    assert (tmp_path / "needs").read_text().split() == expected


@pytest.mark.parametrize("option", ["--group", "--without"])
def test_unknown_name_is_a_usage_error(run_pytest, option: str) -> None:
    done = run_pytest(f"{option}=typo")
    assert done.returncode == pytest.ExitCode.USAGE_ERROR
    assert "'typo'" in done.stderr


def test_tables_name_existing_tests() -> None:
    tables = [*(row[2] for row in levels.GROUPS), *levels.REQUIRES.values(), levels.FULL, levels.ORDERED]
    for selector in (selector for table in tables for selector in table):
        path, _, function = selector.partition("::")
        if path.endswith(".py") and "*" not in path:
            functions = re.findall(r"def (test_\w+)", (ROOT / "tests" / path).read_text())
            assert fnmatch.filter(functions, function or "*"), selector


def test_workflow_has_a_job_for_every_integration_group() -> None:
    jobs = yaml.safe_load((ROOT / ".github/workflows/test.yml").read_text())["jobs"]
    assert jobs["integration"]["strategy"]["matrix"]["group"] == levels.list_groups("integration")


def test_run_that_skips_every_test_fails(run_pytest) -> None:
    assert run_pytest("tests/e2e --without=docker", "").returncode == pytest.ExitCode.NO_TESTS_COLLECTED
