"""The slurm_facts module, run against fake Slurm commands."""

from __future__ import annotations

import runpy
from pathlib import Path
from typing import Any

import pytest
from tests.support.playbooks.modules import run_module
from tests.support.playbooks.programs import install
from tests.support.snapshots import Snapshot

from elasticluster.setup.settings import PLAYBOOKS


def facts(node: Path) -> Any:
    return run_module(PLAYBOOKS / "roles/slurm/library/slurm_facts.py", node, state=str(node), tmp=str(node))


@pytest.mark.parametrize(
    ("program", "said", "version"),
    [("slurmctld", "slurm-wlm 22.05.8", [22, 5]), ("slurmd", "slurm 24.11.5", [24, 11])],
)
def test_version_is_read_from_installed_daemon(
    tmp_path: Path, program: str, said: str, version: list[int]
) -> None:
    install(tmp_path, program, f"echo {said}")
    assert facts(tmp_path)["version"] == version


def test_version_is_detected_on_an_unconfigured_submit_host(tmp_path: Path) -> None:
    install(tmp_path, "sinfo", '[ -s "${SLURM_CONF-}" ] && echo slurm-wlm 22.05.8')
    assert facts(tmp_path)["version"] == [22, 5]


def test_node_without_slurm_is_an_error(tmp_path: Path, snapshot: Snapshot) -> None:
    assert facts(tmp_path)["msg"] == snapshot()


def test_library_path_preferred_by_slurm_comes_first(tmp_path: Path) -> None:
    """Debian 12 has two paths for the library, and Slurm uses the one that sorts last."""
    for folder in ("a", "b"):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "library").touch()
    found = runpy.run_path(str(PLAYBOOKS / "roles/slurm/library/slurm_facts.py"))["find_paths"]
    assert found(f"{tmp_path}/b/*", f"{tmp_path}/a/*") == [f"{tmp_path}/b/library", f"{tmp_path}/a/library"]


def test_resource_limits_stay_disabled_on_a_legacy_cluster(tmp_path: Path) -> None:
    install(tmp_path, "slurmctld", "echo slurm 24.11.5")
    assert facts(tmp_path)["memory"] == {}
    (tmp_path / "clustername").write_text("mine|129")
    assert facts(tmp_path)["memory"] == {"limits": "none", "workers": {}}
    (tmp_path / "elasticluster.json").write_text('{"limits": "cgroup", "workers": {}}')
    assert facts(tmp_path)["memory"]["limits"] == "cgroup"
