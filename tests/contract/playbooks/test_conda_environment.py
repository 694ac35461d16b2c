"""Changing a conda environment with micromamba and packages from conda-forge."""

import json
import shutil
import subprocess

import pytest

from elasticluster._util.remote import build_script_argv
from elasticluster.playbooks.roles.common.files import conda_environment
from elasticluster.setup.systems import ROLES

pytestmark = [pytest.mark.integration, pytest.mark.requires("root", "micromamba", "registry")]

SCRIPT = ROLES / "common/files/conda_environment.py"
OLD_PACKAGE = "numpy=1.26"  # it has no build for Python 3.13


class Node:
    def __init__(self, prefix):
        self.prefix = prefix

    def run(self, *packages, follows=(), is_image=False):
        request = {
            "spec": {"channels": ["conda-forge"], "dependencies": packages},
            "locks": [(node.prefix / conda_environment.LOCK_FILE).read_text() for node in follows],
            "is_image": is_image,
            "mirror": "",
            "proxy": {},
        }
        argv = build_script_argv(SCRIPT, [str(self.prefix)], isolated=False)
        return subprocess.run(argv, input=json.dumps(request), capture_output=True, text=True, check=False)

    def install(self, *packages, **options):
        result = self.run(*packages, **options)
        assert not result.returncode, result.stderr
        reply = json.loads(result.stdout)
        assert "elasticluster_summary" not in reply
        return reply["changed"]

    def python(self, *arguments):
        return subprocess.check_output([self.prefix / "bin/python", *arguments], text=True).strip()

    @property
    def versions(self):
        return conda_environment.list_versions(self.prefix)

    def list_files(self):
        return {path: path.lstat().st_mtime_ns for path in self.prefix.rglob("*") if not path.is_dir()}


@pytest.fixture
def frontend(tmp_path):
    yield Node(tmp_path / "frontend")
    shutil.rmtree(tmp_path)  # environments are large


def test_python_stays_until_another_is_named(frontend, tmp_path):
    frontend.install("python=3.13")
    frontend.python("-m", "venv", "--without-pip", "--system-site-packages", tmp_path / "venv")
    before = frontend.list_files()
    result = frontend.run("python>=3.10", OLD_PACKAGE)
    assert result.returncode
    assert "add python=3.12 to conda_packages" in result.stderr.splitlines()[-1]
    assert frontend.list_files() == before

    frontend.install("toolz")
    assert Node(tmp_path / "venv").python("-c", "import sys, toolz; print(sys.version_info[1])") == "13"
    assert sorted(path.name for path in tmp_path.iterdir()) == ["frontend", "venv"]


@pytest.mark.full
def test_no_package_switches_to_the_free_threaded_python_of_the_same_version(frontend):
    frontend.install("python=3.13.1")
    frontend.install("python>=3.13.2")
    assert frontend.run("python_abi=3.13=*_cp313t").returncode
    frontend.python("-m", "pip", "--version")
    assert frontend.versions.python == "3.13.* *_cp313"


@pytest.mark.full
def test_named_python_gets_all_packages_and_a_working_pip(frontend):
    frontend.install("python=3.13", "toolz")
    frontend.install("python=3.12", "toolz", OLD_PACKAGE)
    frontend.python("-c", "import numpy, toolz")
    assert "python 3.12" in subprocess.check_output([frontend.prefix / "bin/pip", "--version"], text=True)


@pytest.mark.full
@pytest.mark.parametrize("missing", ["nosuchpackage", {"pip": ["--no-index", "nosuchpackage"]}])
def test_failed_change_leaves_the_environment_as_it_was(frontend, missing):
    frontend.install("python=3.13", "toolz=0.12")
    before = frontend.list_files()
    result = frontend.run("python=3.13", "toolz=1", missing)
    assert "package not found: nosuchpackage" in result.stderr.splitlines()[-1]
    assert frontend.list_files() == before
    assert not frontend.install("python=3.13", "toolz=0.12")


@pytest.mark.full
@pytest.mark.parametrize("python", ["python=3.12", "python"])
def test_worker_from_an_image_gets_the_versions_of_the_frontend(frontend, tmp_path, python):
    packages, worker = ("cytoolz", "pip", {"pip": ["six"]}), Node(tmp_path / "worker")
    frontend.install(python, "cytoolz", "toolz=0.12", "pip", {"pip": ["six==1.16.0"]})
    frontend.install(*packages)
    worker.install(*packages, is_image=True)
    assert worker.versions.contradicts(frontend.versions)
    assert worker.install(*packages, follows=[frontend])
    assert worker.versions.pip == frontend.versions.pip == ["six==1.16.0"]
    assert not worker.versions.contradicts(frontend.versions)
    assert not worker.install(*packages, follows=[frontend, worker])


@pytest.mark.full
def test_python_of_an_image_does_not_restrict_a_new_cluster(frontend):
    frontend.install("python=3.13", is_image=True)
    frontend.install(OLD_PACKAGE)
    assert frontend.versions.python == "3.12.*"


def test_interrupted_switch_is_completed_and_an_unfinished_copy_is_discarded(tmp_path):
    prefix = tmp_path / "env"
    for name in ("env/old", ".env.ready/new", ".env.next/partial"):
        (tmp_path / name).mkdir(parents=True)
    conda_environment.finish_switch(prefix)
    assert sorted(tmp_path.rglob("*")) == [prefix, prefix / "new"]
