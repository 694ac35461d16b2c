"""The lowest dependency versions that pyproject.toml allows actually work."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.full


ROOT = Path(__file__).parents[2]
# Together, the tests marked `lowest_versions` in these files exercise every dependency.
FILES = [
    "tests/contract/test_cloud_provider.py",
    "tests/contract/setup/test_runner.py",
    "tests/contract/ssh/test_client.py",
    "tests/contract/test_cluster_store.py",
    "tests/scenario/test_completion.py",
    "tests/unit/cli/test_help.py",
    "tests/unit/config/test_template_problems.py",
    "tests/unit/providers/docker/test_client.py",
]


@pytest.mark.requires("docker", "sshd", "linux")
def test_tests_pass_with_the_lowest_supported_dependency_versions(
    tmp_path_factory: pytest.TempPathFactory,
) -> None:
    tmp_path = tmp_path_factory.mktemp("v")  # short, because socket paths go below it
    venv = tmp_path / "venv"
    install = [sys.executable, "-m", "uv", "--quiet", "pip", "install", "--python", venv]
    options = ["-q", "-p", "no:cacheprovider", f"--basetemp={tmp_path}/t"]
    options += ["-m", "lowest_versions and not full", "--without=zsh,fish"]
    env = os.environ | {"PATH": f"{venv}/bin:{os.environ['PATH']}"}
    for command in (
        [sys.executable, "-m", "venv", "--without-pip", venv],
        [*install, "--resolution=lowest-direct", "--editable", ".[all]"],
        [*install, "--group=lowest"],  # keeps the versions that are already installed
        [venv / "bin/python", "-m", "pytest", *options, *FILES],
    ):
        subprocess.run(command, cwd=ROOT, env=env, check=True)
