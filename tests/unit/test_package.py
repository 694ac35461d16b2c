"""Package-level guarantees: type information and fast imports."""

from __future__ import annotations

import subprocess
import sys
from importlib import metadata
from pathlib import Path

import pytest

import elasticluster

HEAVY = (
    "ansible",
    "asyncio",
    "charset_normalizer",
    "docker",
    "paramiko",
    "requests",
    "rich",
    "voluptuous",
    "yaml",
)


def modules_after(statement: str) -> set[str]:
    """Return the names of the modules that a fresh interpreter has loaded after a statement."""
    code = f"{statement}\nimport sys\nsys.stdout.write('\\n' + ' '.join(sys.modules))"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    return set(done.stdout.splitlines()[-1].split())


def test_package_ships_a_py_typed_marker() -> None:
    assert Path(elasticluster.__file__).with_name("py.typed").is_file()


def test_importing_the_package_loads_no_submodules() -> None:
    loaded = {name for name in modules_after("import elasticluster") if name.startswith("elasticluster")}
    assert loaded == {"elasticluster"}


@pytest.mark.parametrize(
    "module", ["elasticluster.main", "elasticluster.engine.ports", "elasticluster.model"]
)
def test_import_loads_no_heavy_libraries(module: str) -> None:
    assert modules_after(f"import {module}") & set(HEAVY) == set()


def test_help_loads_no_heavy_libraries() -> None:
    loaded = modules_after(
        "import contextlib, sys\nfrom elasticluster.main import main\nsys.argv[1:] = ['--help']\n"
        "with contextlib.suppress(SystemExit): main()"
    )
    assert loaded & set(HEAVY) == set()


def test_list_loads_no_heavy_libraries(tmp_path) -> None:
    config = tmp_path / "config"
    config.write_text(f"[storage]\nstorage_path={tmp_path}/storage\n")
    loaded = modules_after(
        f"import contextlib, sys\nfrom elasticluster.main import main\n"
        f"sys.argv[1:] = ['-c', '{config}', 'list']\n"
        "with contextlib.suppress(SystemExit): main()"
    )
    assert "elasticluster.config.reader" in loaded
    assert loaded & set(HEAVY) == set()


@pytest.mark.parametrize("group", ["elasticluster.cloud_providers", "elasticluster.setup_providers"])
def test_entry_points_load(group: str) -> None:
    found = metadata.entry_points(group=group)
    assert [entry.name for entry in found if not isinstance(entry.load(), type)] == []
    assert len(found) > 0
