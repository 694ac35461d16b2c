"""Conversion between storage formats and state versions."""

from __future__ import annotations

import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot
from tests.support.state.conversion import FORMS, files, node_of, store_version1

from elasticluster.exceptions import ClusterConflict, ClusterLocked, ClusterNotFound, StateError
from elasticluster.state import formats
from elasticluster.state.codec import CURRENT_VERSION
from elasticluster.state.store import DiskStore


@pytest.mark.parametrize("form", FORMS)
def test_upgrading_version_1_state_keeps_its_file_format(tmp_path: Path, form: str) -> None:
    store = store_version1(tmp_path, form)
    cluster = store.load("slurm")
    assert (node_of(cluster).ssh_port, cluster.start_failure) == (4711, "keep")
    store.journal(cluster.with_nodes(replace(node_of(cluster), ssh_port=1)), [node_of(cluster).name])
    assert files(tmp_path) == [f"slurm.{form}"]
    stored = formats.parse((tmp_path / f"slurm.{form}").read_bytes(), form, "x")
    assert stored["version"] == CURRENT_VERSION
    assert node_of(DiskStore(tmp_path, FORMS).load("slurm")).ssh_port == 1


@pytest.mark.parametrize("old", FORMS)
@pytest.mark.parametrize("new", FORMS)
def test_every_format_is_converted_to_every_other(tmp_path: Path, old: str, new: str) -> None:
    store = store_version1(tmp_path, old)
    cluster = store.load("slurm")
    before = files(tmp_path)
    foreseen = store.convert("slurm", new, dry_run=True)
    assert files(tmp_path) == before
    assert store.convert("slurm", new) == foreseen
    assert (foreseen.needed, foreseen.version, foreseen.current) == (True, 1, CURRENT_VERSION)
    assert (foreseen.source.name, foreseen.target.name) == (f"slurm.{old}", f"slurm.{new}")
    assert files(tmp_path) == [f"slurm.{new}"]
    assert store.load("slurm") == cluster
    assert not store.convert("slurm", new).needed


def test_journal_entries_survive_a_conversion(tmp_path: Path) -> None:
    store = store_version1(tmp_path, "json")
    store.save(store.load("slurm"))
    changed = store.load("slurm").with_nodes(replace(node_of(store.load("slurm")), ssh_port=9))
    store.journal(changed, [node_of(changed).name])
    store.convert("slurm", "yaml")
    assert store.load("slurm") == changed


def test_new_cluster_is_saved_in_the_default_format_and_stays_in_that_format(tmp_path: Path) -> None:
    cluster = store_version1(tmp_path / "old", "json").load("slurm")
    asked: list[str] = []

    def default() -> str:
        asked.append("pickle")
        return "pickle"

    store = DiskStore(tmp_path / "new", FORMS, default)
    assert (store.names(), asked) == ([], [])
    store.save(cluster)
    assert (store.load("slurm"), asked) == (cluster, ["pickle"])
    DiskStore(tmp_path / "new", FORMS, "yaml").save(cluster)
    assert files(tmp_path / "new") == ["slurm.pickle"]


def test_converting_an_unknown_cluster_fails(tmp_path: Path) -> None:
    for dry_run in (True, False):
        with pytest.raises(ClusterNotFound):
            DiskStore(tmp_path).convert("slurm", dry_run=dry_run)
    assert list(tmp_path.iterdir()) == []


def test_converting_a_locked_cluster_fails_without_changes(tmp_path: Path) -> None:
    store = store_version1(tmp_path, "json")
    with (tmp_path / "slurm.lock").open("w") as held:
        subprocess.run(["flock", "--nonblock", str(held.fileno())], check=True, pass_fds=[held.fileno()])
        with pytest.raises(ClusterLocked):
            DiskStore(tmp_path, FORMS, lock_timeout=0.05).convert("slurm", "yaml")
    assert files(tmp_path) == ["slurm.journal", "slurm.json"]
    assert store.convert("slurm", "yaml").needed


# -- two files of one name ---------------------------------------------------------------------------


@pytest.mark.parametrize("same", [True, False])
def test_cluster_stored_in_two_formats_raises_an_error_naming_both_files(
    tmp_path: Path,
    same: bool,  # noqa: FBT001 - a parameter
    snapshot: Snapshot,
) -> None:
    store = store_version1(tmp_path, "json")
    cluster = store.load("slurm")
    other = DiskStore(tmp_path / "other", ["yaml"])
    other.save(cluster if same else replace(cluster, uuid="99999999-2222-3333-4444-555555555555"))
    shutil.copy(other.path / "slurm.yaml", tmp_path)
    for use in (
        lambda: store.load("slurm"),
        lambda: store.save(cluster),
        lambda: store.journal(cluster, ["compute001"]),
        lambda: store.convert("slurm"),
    ):
        with pytest.raises(StateError) as caught:
            use()
        assert str(caught.value) == snapshot("slurm", f"{tmp_path}/slurm.json", f"{tmp_path}/slurm.yaml")
    store.delete("slurm")
    assert files(tmp_path) == ["other"]


def test_single_format_store_ignores_and_preserves_other_formats(tmp_path: Path, snapshot: Snapshot) -> None:
    store = store_version1(tmp_path, "yaml")
    cluster, before = store.load("slurm"), files(tmp_path)
    only = DiskStore(tmp_path, ["json"])
    assert only.names() == []
    with pytest.raises(ClusterNotFound) as missing:
        only.load("slurm")
    assert missing.value.message == snapshot("slurm", f"{tmp_path}/slurm.yaml")
    for write in (lambda: only.save(cluster), lambda: only.journal(cluster, ["compute001"])):
        with pytest.raises(ClusterConflict) as caught:
            write()
        assert caught.value.message == snapshot("slurm", f"{tmp_path}/slurm.yaml")
    only.delete("slurm")
    assert files(tmp_path) == before
    assert store.load("slurm") == cluster
