"""What the scripts do to a machine, tried on folders of a test."""

from __future__ import annotations

import itertools
import os
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from tests.harness.prerequisites import PREREQUISITES

ROOT = Path(__file__).parents[2]


def shell(code: str, text: str = "", **env: str) -> subprocess.CompletedProcess[str]:
    """Run shell code with the scripts' common part at hand."""
    command = ["bash", "-c", f". {ROOT}/scripts/lib.sh\n{code}"]
    return subprocess.run(
        command, env=os.environ | env, input=text, capture_output=True, text=True, timeout=30, check=False
    )


@pytest.fixture
def policy(tmp_path: Path) -> Path:
    """Where packages look whether they may start services, in a machine of a few made-up programs."""
    programs = {
        "apt-get": """
            case $* in *install*) ;; *) exit 0 ;; esac
            "$TEST_POLICY" ssh start
            echo $? >"$TEST_POLICY.said"
            exit "$TEST_STATUS"
        """,
        "update-rc.d": 'echo "$*" >>"$TEST_POLICY.disabled"',
        "systemctl": "exit 1",
    }
    (tmp_path / "bin").mkdir()
    for name, code in programs.items():
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\n{code}\n")
        (tmp_path / "bin" / name).chmod(0o755)
    return tmp_path / "policy-rc.d"


def install_idle(policy: Path, status: int = 0) -> int:
    """Install a package without its service; return the exit status."""
    path = f"{policy.parent}/bin:{os.environ['PATH']}"
    code = f"POLICY={policy}; apt_install_idle ssh openssh-server"
    return shell(code, PATH=path, TEST_POLICY=str(policy), TEST_STATUS=str(status)).returncode


def left(policy: Path) -> dict[str, str]:
    return {path.name: path.read_text() for path in policy.parent.iterdir() if path.is_file()}


@pytest.mark.requires("linux")
def test_package_is_installed_without_starting_its_service(policy: Path) -> None:
    assert install_idle(policy) == 0
    assert left(policy) == {"policy-rc.d.said": "101\n", "policy-rc.d.disabled": "ssh disable\n"}


@pytest.mark.requires("linux")
def test_failed_package_installation_removes_the_temporary_policy_rc_d(policy: Path) -> None:
    assert install_idle(policy, status=100) == 100
    assert left(policy) == {"policy-rc.d.said": "101\n"}


@pytest.mark.requires("linux")
def test_package_installation_preserves_an_existing_policy_rc_d(policy: Path) -> None:
    own = "#!/bin/sh\nexit 104\n"
    policy.write_text(own)
    policy.chmod(0o755)
    assert install_idle(policy) == 0
    assert left(policy) == {
        "policy-rc.d": own,
        "policy-rc.d.said": "104\n",
        "policy-rc.d.disabled": "ssh disable\n",
    }


def test_docker_objects_are_filtered_by_cluster_uuid_name_or_owner() -> None:
    rows = {
        "by uuid": "container\t1\t/slurm-x\tabcdef12-3\tme@here/1",
        "by name": "network\t2\tslurm-abcdef12\t-\t-",
        "by owner": "volume\t-\thome\tffffffff-9\tme@here/1",
        "other": "container\t3\t/slurm-ffffffff-n\tffffffff-9\tme@there/2",
        "image build": "container\t4\t/happy_name\t-\t-",
    }
    found = shell("objects_of abcdef12-3 me@here/1", "\n".join(rows.values())).stdout
    assert found.splitlines() == [rows[one] for one in ("by uuid", "by name", "by owner")]


def find_residue(directory: Path) -> tuple[int, str]:
    command = [sys.executable, ROOT / "scripts" / "residue", directory, "--timeout=0"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.stderr == ""
    return done.returncode, done.stdout


@pytest.mark.requires("linux")
def test_leftover_files_and_processes_are_reported_only_for_the_test_run_that_created_them(
    tmp_path: Path,
) -> None:
    clean, dirty = tmp_path / "run", tmp_path / "run2"
    clean.mkdir()
    (dirty / "ec-abc_efg8").mkdir(parents=True)
    command = ["sh", "-c", "echo; read -r line", "ansible-playbook", "site.yml"]
    env = os.environ | {"TMPDIR": str(dirty)}
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=env) as process:
        process.stdout.readline()
        assert find_residue(clean) == (0, "")
        status, listed = find_residue(dirty)
    assert status == 1
    assert f"{dirty}/ec-abc_efg8" in listed
    assert f"process {process.pid} " in listed


@pytest.mark.parametrize("name", sorted(PREREQUISITES))
def test_installed_prerequisite_is_not_reinstalled(name: str) -> None:
    host = "has_program() { :; }; provide_engine() { :; }; apt_install() { exit 99; }"
    assert shell(f"{host}; provide {name}").returncode == 0


def test_docker_startup_failure_aborts_the_demo_but_not_a_test_run(tmp_path: Path) -> None:
    host = f"""
        id() {{ echo 0; }}; has_program() {{ :; }}; mktemp() {{ echo {tmp_path}/log; }}
        engine_answers() {{ false; }}; setsid() {{ false; }}
    """
    assert shell(f"{host} provide docker || echo skipped; stop_engine", DOCKER_HOST="").stdout == "skipped\n"
    assert shell(f"{host} use_engine", DOCKER_HOST="").returncode == os.EX_UNAVAILABLE


@pytest.mark.parametrize(("program", "kept"), [("sleep", True), ("containerd", False)])
def test_pid_file_of_a_killed_engine_is_removed_if_another_program_has_the_pid(
    tmp_path: Path, program: str, *, kept: bool
) -> None:
    pid_file = tmp_path / "engine.pid"
    with subprocess.Popen(["sleep", "60"]) as process:
        pid_file.write_text(str(process.pid))
        shell(f"remove_stale_pid_file {pid_file} {program}")
        process.kill()
    assert pid_file.exists() == kept


def applies_here(requirement: Requirement) -> bool:
    return not requirement.marker or requirement.marker.evaluate()


def test_pinned_dev_requirements_satisfy_the_constraints_in_pyproject() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())
    lines = (ROOT / "requirements-dev.txt").read_text().splitlines()
    pins = [Requirement(line) for line in lines if not line.startswith("#")]
    locked = {pin.name: str(pin.specifier).removeprefix("==") for pin in filter(applies_here, pins)}
    declared = itertools.chain(project["project"]["dependencies"], *project["dependency-groups"].values())
    for requirement in filter(
        applies_here, (Requirement(entry) for entry in declared if isinstance(entry, str))
    ):
        version = locked.get(canonicalize_name(requirement.name))
        assert version, f"{requirement} is not locked: run scripts/lock"
        assert version in requirement.specifier, "run scripts/lock"
