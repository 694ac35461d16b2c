"""`scripts/demo` works in a checkout that has no virtual environment yet."""

import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = [pytest.mark.e2e, pytest.mark.full]

ROOT = Path(__file__).parents[2]


def test_demo_runs_its_job_in_a_clean_checkout(tmp_path: Path) -> None:
    checkout = tmp_path / "clean checkout"
    shutil.copytree(ROOT, checkout, ignore=shutil.ignore_patterns(".*", "__pycache__", "build", "tests"))
    done = subprocess.run([checkout / "scripts/demo"], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert {"compute001", "compute002"} <= set(done.stdout.splitlines())
    assert "rank 1 of 2" in done.stdout
