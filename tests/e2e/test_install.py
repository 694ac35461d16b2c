"""Builds the sdist and wheel and tests them outside the checkout."""

from __future__ import annotations

import os
import subprocess
import sys
import tarfile
import zipfile
from pathlib import Path

import pytest

pytestmark = pytest.mark.integration


ROOT = Path(__file__).parents[2]
GENERATED = {"__pycache__", ".ansible"}


def run(*command: str | Path, cwd: Path, home: Path | None = None) -> str:
    """Run a command that must succeed and return its stdout."""
    env = {name: value for name, value in os.environ.items() if name not in {"PYTHONPATH", "VIRTUAL_ENV"}}
    if home:
        env["HOME"] = str(home)
    done = subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the sdist, then the wheel from it; return their directory."""
    folder = tmp_path_factory.mktemp("dist")
    run(sys.executable, "-m", "build", "--outdir", folder, ROOT, cwd=folder)
    return folder


@pytest.fixture(scope="module")
def installed(built: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install the wheel into a fresh virtual environment and return its bin directory."""
    env = tmp_path_factory.mktemp("installed")
    run(sys.executable, "-m", "venv", "--without-pip", env, cwd=env)
    (wheel,) = built.glob("*.whl")
    install = (sys.executable, "-m", "uv", "pip", "install", "--constraint=requirements-dev.txt")
    run(*install, "--python", env, wheel, cwd=ROOT)
    return env / "bin"


@pytest.fixture(scope="module")
def for_one_user(built: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The home directory of a user who has installed the wheel with ``pip install --user``."""
    home = tmp_path_factory.mktemp("home")
    python = Path(sys.base_prefix, "bin", f"python{sys.version_info.major}.{sys.version_info.minor}")
    (wheel,) = built.glob("*.whl")
    options = ("--user", "--break-system-packages", "--no-warn-script-location", "--quiet")
    run(sys.executable, "-m", "pip", "--python", python, "install", *options, wheel, cwd=home, home=home)
    return home


def package_files() -> set[str]:
    """Return the package's files, excluding generated ones."""
    source = ROOT / "src"
    paths = (path.relative_to(source) for path in source.rglob("*") if path.is_file())
    return {path.as_posix() for path in paths if not GENERATED & set(path.parts)}


def test_wheel_contains_every_package_file(built: Path) -> None:
    (wheel,) = built.glob("*.whl")
    with zipfile.ZipFile(wheel) as archive:
        held = {name for name in archive.namelist() if ".dist-info/" not in name}
    assert held == package_files()


def test_sdist_contains_development_files(built: Path) -> None:
    (sdist,) = built.glob("*.tar.gz")
    with tarfile.open(sdist) as archive:
        held = {Path(*Path(name).parts[1:]).as_posix() for name in archive.getnames()}
    folders = (".ci", "benchmarks", "docs", "scripts", "src", "tests")
    paths = [path for folder in folders for path in (ROOT / folder).rglob("*") if path.is_file()]
    needed = {path.relative_to(ROOT).as_posix() for path in paths if not GENERATED & set(path.parts)}
    files = {
        ".ansible-lint",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "LICENSE",
        "README.md",
        "requirements-dev.txt",
        "pyproject.toml",
    }
    assert (needed | files) - held == set()


def test_first_command_installs_default_templates(installed: Path, tmp_path: Path) -> None:
    listed = run(installed / "elasticluster", "list-templates", cwd=tmp_path, home=tmp_path)
    assert "\nname:     slurm\ncloud:     local\nfrontend nodes: 1\ncompute nodes: 2\n" in listed
    assert (tmp_path / ".elasticluster" / "config").is_file()


@pytest.mark.full
@pytest.mark.requires("docker")
def test_user_installation_finds_its_ansible(for_one_user: Path) -> None:
    """The folder of its commands is not on the PATH."""
    program = for_one_user / ".local/bin/elasticluster"
    planned = run(program, "start", "slurm", "--dry-run", cwd=for_one_user, home=for_one_user)
    assert "compute001" in planned
    python = program.read_text().splitlines()[0].removeprefix("#!")
    find = "from elasticluster.setup.installed import ansible_playbook as it; print(*it(), sep='\\n')"
    command = run(python, "-c", find, cwd=for_one_user, home=for_one_user).splitlines()
    told = run(*command, "--version", cwd=for_one_user, home=for_one_user)
    assert f"{for_one_user}/.local/lib/" in told


def test_installed_playbooks_are_found_and_parse(installed: Path, tmp_path: Path) -> None:
    find = "import elasticluster; from pathlib import Path; print(Path(elasticluster.__file__).parent)"
    package = Path(run(installed / "python", "-c", find, cwd=tmp_path, home=tmp_path).strip())
    assert not package.is_relative_to(ROOT)
    playbooks = sorted((package / "playbooks").glob("*.yml"))
    assert len(playbooks) > 0
    check = (installed / "ansible-playbook", "--syntax-check", "--inventory", "localhost,")
    run(*check, *playbooks, cwd=tmp_path, home=tmp_path)
