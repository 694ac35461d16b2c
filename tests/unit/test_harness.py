"""Test selection, prerequisites and reporting, checked by running pytest on a miniature suite."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from tests.harness import levels

ROOT = Path(__file__).parents[2]
TESTS = ROOT / "tests"
SUITE = {
    "unit/test_a.py": "def test_quick(): pass\n@pytest.mark.full\ndef test_variant(): pass",
    "unlisted/test_b.py": "def test_unlisted(): pass",
    "contract/test_c.py": (
        "EC2 = pytest.param('ec2', marks=pytest.mark.integration)\n"
        "@pytest.mark.parametrize('cloud', ['fake', EC2])\ndef test_on(cloud): pass"
    ),
    "e2e/test_d.py": "pytestmark = pytest.mark.integration\ndef test_cluster(): pass",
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
def test_command_line_arguments_select_the_expected_tests(run_pytest, arguments: str, expected: str) -> None:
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


def test_group_and_prerequisite_tables_refer_to_existing_test_files() -> None:
    for table in (*(selectors for _, selectors in levels.GROUPS), *levels.REQUIRES.values()):
        for selector in table:
            assert "::" not in selector, "use a marker to select a function"
            if selector.endswith(".py"):
                assert list(TESTS.glob(selector)), selector


@pytest.mark.parametrize(
    ("name", "marks", "level", "remedy"),
    [
        ("e2e/test_new.py", "[]", "integration", "Mark it `integration`"),
        ("e2e/test_matlab.py", "pytest.mark.integration", "full", "Mark it `full`"),
        ("unit/test_new.py", "pytest.mark.integration", "default", "Remove its `integration` marker"),
    ],
)
def test_level_marker_that_is_invalid_for_the_test_group_is_rejected(
    run_pytest, tmp_path, name, marks, level, remedy
) -> None:
    (tmp_path / "tests" / name).write_text(f"import pytest\npytestmark = {marks}\ndef test_new(): pass\n")
    done = run_pytest(f"--level={level}")
    assert done.returncode == pytest.ExitCode.USAGE_ERROR
    assert f"{name}::test_new" in done.stderr
    assert remedy in done.stderr


def test_test_modules_and_conftests_are_never_imported() -> None:
    statement = re.compile(
        r"^ *(?:from (?:tests|\.)\S* import (?:\([^)]*\)|.*)|import tests.*)", re.MULTILINE
    )
    offenders = [
        f"{path.relative_to(ROOT)}: {line}"
        for path in TESTS.rglob("*.py")
        for line in statement.findall(path.read_text(encoding="utf-8"))
        if re.search(r"\b(test_\w+|conftest)\b", line)
    ]
    assert offenders == [], "move shared code to tests/support"


def test_workflow_has_a_job_for_every_integration_group() -> None:
    jobs = yaml.safe_load((ROOT / ".github/workflows/test.yml").read_text())["jobs"]
    assert jobs["integration"]["strategy"]["matrix"]["group"] == levels.list_groups("integration")


@pytest.mark.requires("root", "linux")
@pytest.mark.parametrize(("address", "status"), [("127.0.0.1", 0), ("10.0.0.1", 1), ("fd00::1", 1)])
def test_subprocess_that_addresses_another_host_fails_the_test(run_pytest, tmp_path, address, status) -> None:
    """The subprocess connects only after it has confirmed that it has no route."""
    program = (
        "import socket; assert len(open('/proc/net/route').readlines()) <= 1; "
        f"socket.create_connection(('{address}', 9))"
    )
    test = f"import subprocess, sys\ndef test_new(): subprocess.run([sys.executable, '-c', {program!r}])\n"
    (tmp_path / "tests/unit/test_new.py").write_text(test)
    done = run_pytest("tests/unit/test_new.py")
    assert done.returncode == status, done.stdout
    assert ("tried to reach another host" in done.stdout) == bool(status)


def test_pytest_fails_if_every_test_is_skipped(run_pytest) -> None:
    assert run_pytest("tests/e2e --without=docker", "").returncode == pytest.ExitCode.NO_TESTS_COLLECTED
