"""Reading requirements files, lock files and the settings of installers."""

import contextlib
import os
import sys

import pytest

from elasticluster.cluster._environments import files, indexes, uploads
from elasticluster.cluster._environments.files import read_source
from elasticluster.exceptions import ConfigurationError


@pytest.fixture(autouse=True)
def _no_settings(tmp_path, monkeypatch):
    for name in [name for name in os.environ if name.startswith(("PIP_", "UV_"))]:
        monkeypatch.delenv(name)
    monkeypatch.setattr(sys, "prefix", str(tmp_path / "venv"))
    monkeypatch.setattr(indexes, "SYSTEM_SETTINGS", tmp_path / "etc")


def read(tmp_path, text, name="requirements.txt", python=""):
    (tmp_path / name).write_text(text)
    return read_source(tmp_path / name, python)


@pytest.mark.parametrize(
    ("line", "name", "requirement"),
    [
        ("NumPy>=2 # why", "numpy", "NumPy>=2"),
        ("a==1 \\\n  --hash=sha256:0\n  # via b", "a", "a==1 --hash=sha256:0"),
        ("a[b]; os_name == 'nt'", "a", "a[b]; os_name == 'nt'"),
        ("a @ https://me:p@ss@host/a.zip?token=1#sha256=0", "a", "a @ https://host/a.zip#sha256=0"),
        ("-e git+https://token@host/a.git@v1#egg=a", "a", "git+https://host/a.git@v1#egg=a"),
        ("a @ git+ssh://git@host/a.git", "a", "a @ git+ssh://git@host/a.git"),
        ("-e ./my tool[fast] ; os_name == 'posix'", "my tool", "[fast] ; os_name == 'posix'"),
        ("tool[fast] @ file://HERE/my%20tool", "tool", "[fast]"),
        ("a_b-1-py3-none-any.whl", "a-b", ""),
    ],
)
def test_requirement_is_named_and_loses_its_credentials(tmp_path, line, name, requirement):
    (tmp_path / "my tool").mkdir()
    (tmp_path / "a_b-1-py3-none-any.whl").touch()
    (package,) = read(tmp_path, line.replace("HERE", str(tmp_path))).packages
    assert (package.name, package.requirement) == (name, requirement)


@pytest.mark.parametrize(
    ("line", "problem"),
    [
        ("numpy=1.26=py311_0", "expected a requirement"),
        ("-r missing.txt", "cannot include missing.txt"),
        ("-r requirements.txt", "cannot include requirements.txt"),
        ("./missing", "missing does not exist"),
        ("--user", "--user is not supported"),
    ],
)
def test_invalid_requirement_names_its_line(tmp_path, line, problem):
    with pytest.raises(ConfigurationError, match=f"requirements.txt, line 3: .*{problem}"):
        read(tmp_path, f"a\n\n{line}")


@pytest.mark.parametrize("table", ["dependencies", "[dependency-groups]\nMy_Tools"])
@pytest.mark.parametrize(
    ("dependency", "is_outdated"),
    [
        ("A_b[X_y] >= 1.0", False),
        ("a-b>=2", True),
        ("a-b[other]>=1", True),
        ("new", True),
        ("new; os_name=='posix'", True),
        ("own>=3", False),
        ("my-app[extra]", False),
    ],
)
def test_lock_must_have_the_projects_current_dependencies(tmp_path, table, dependency, is_outdated):
    (tmp_path / "pyproject.toml").write_text(f'[project]\nname = "My_App"\n{table} = ["{dependency}"]')
    required = [{"name": "a-b", "extras": ["x-y"], "specifier": ">=1"}, {"name": "own", "editable": "../own"}]
    metadata = {"requires-dev": {"my-tools": required}} if "groups" in table else {"requires-dist": required}
    lock = {"package": [{"name": "my-app", "metadata": metadata}]}
    with pytest.raises(ConfigurationError, match="uv lock") if is_outdated else contextlib.nullcontext():
        files._reject_outdated_lock(tmp_path / "uv.lock", lock)


def test_python_is_the_projects_unless_the_program_needs_its_own(tmp_path):
    (tmp_path / ".python-version").write_text("# pinned\ncpython@3.10.4\n")
    assert read(tmp_path, "").python == "3.10"
    assert read(tmp_path, "", python="3.12").python == "3.12"
    with pytest.raises(ConfigurationError, match=r"requires Python >=3\.25"):
        read(tmp_path, 'requires-python = ">=3.25"', "uv.lock", "3.12")


@pytest.mark.parametrize(
    ("name", "text", "expected"),
    [
        ("venv/pip.conf", "[global]\nindex-url = https://me:x@host/simple", ("https://me:x@host/simple", [])),
        (
            "venv/pip.conf",
            "[install]\nextra_index_url = https://a\n  https://b",
            ("", ["https://a", "https://b"]),
        ),
        ("pyproject.toml", '[[tool.uv.index]]\nurl = "https://host"\ndefault = true', ("https://host", [])),
        ("uv.toml", '[pip]\nextra-index-url = ["https://host"]', ("", ["https://host"])),
    ],
)
def test_configured_indexes_are_found(tmp_path, name, text, expected):
    (tmp_path / "venv").mkdir()
    assert indexes.find_configured_indexes() == ("", [])
    (tmp_path / name).write_text(text)
    assert indexes.find_configured_indexes() == expected


def test_modules_include_package_data_but_no_environments_or_loops(tmp_path):
    wanted = {"model.py", "package/__init__.py", "package/tables/constants.csv"}
    for name in (*wanted, "my-script.py", "data/x.py", "package/.env", "package/env/pyvenv.cfg"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    (tmp_path / "package/loop").symlink_to(".")
    (tmp_path / "package/broken").symlink_to("missing")
    assert {*uploads.list_modules(tmp_path)} == wanted


@pytest.mark.parametrize(
    ("path", "is_shared"),
    [
        ("whl/cu124", True),
        ("api/pypi/pypi-remote/simple/", True),
        ("t/abc/simple", False),
        ("9fQz7LmK2x/org", False),
    ],
)
def test_index_with_a_token_in_its_path_is_kept_from_the_nodes(tmp_path, path, is_shared):
    url = f"https://example.org/{path}"
    lock, requirements = tmp_path / "uv.lock", tmp_path / "requirements.txt"
    (package,) = files._describe_pins(lock, "3.12", "a==1", {("a", "1"): url}).packages
    assert (package.index, bool(package.copy)) == (url * is_shared, True)
    requirements.write_text(f"-i {url}")
    assert bool(files.list_files_with_credentials(requirements)) is not is_shared


def test_included_file_with_a_login_is_a_secret_but_one_with_a_variable_is_not(tmp_path):
    (tmp_path / "all.txt").write_text("-r private.txt\n-i https://me:${TOKEN}@example.org/simple")
    (tmp_path / "private.txt").write_text("--extra-index-url https://me:hunter2@example.org/simple")
    assert files.list_files_with_credentials(tmp_path / "all.txt") == {tmp_path / "private.txt"}
