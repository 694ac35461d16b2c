"""The lowest dependency versions that pyproject.toml allows actually work."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
# Together, these exercise every dependency.
TESTS = [
    "tests/contract/test_cloud_provider.py::test_created_instances_run_and_say_which_node_they_are",
    "tests/contract/setup/test_runner.py::test_run_has_one_outcome_for_each_node",
    "tests/contract/ssh/test_client.py::test_paramiko_client_runs_commands",
    "tests/contract/test_cluster_store.py::test_generated_key_pair_stays_the_same",
    "tests/scenario/test_completion.py::test_shell_completes[bash-elasticluster remove-n]",
    "tests/unit/cli/test_help.py",
    "tests/unit/config/test_template_problems.py",
    "tests/unit/providers/docker/test_client.py",
]


@pytest.mark.requires("docker", "sshd", "linux")
def test_lowest_dependency_versions_pass(tmp_path_factory: pytest.TempPathFactory) -> None:
    tmp_path = tmp_path_factory.mktemp("v")  # short, because socket paths go below it
    venv = tmp_path / "venv"
    install = [sys.executable, "-m", "uv", "--quiet", "pip", "install", "--python", venv]
    options = ["-q", "-p", "no:cacheprovider", "-m", "not full", f"--basetemp={tmp_path}/t"]
    env = os.environ | {"PATH": f"{venv}/bin:{os.environ['PATH']}"}
    for command in (
        [sys.executable, "-m", "venv", "--without-pip", venv],
        [*install, "--resolution=lowest-direct", "--editable", ".[all]"],
        [*install, "--group=lowest"],  # keeps the versions that are already installed
        [venv / "bin/python", "-m", "pytest", *options, *TESTS],
    ):
        subprocess.run(command, cwd=ROOT, env=env, check=True)
