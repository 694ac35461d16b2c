"""The search for files that a pause would erase."""

import json
import os

import pytest

from elasticluster._node.limits import volatile
from elasticluster._node.limits.volatile import VolatileFiles


@pytest.fixture(autouse=True)
def as_user(monkeypatch):
    monkeypatch.setattr(volatile, "FIRST_USER_ID", os.getuid())
    monkeypatch.setattr(volatile, "SERVICE_IDS", ())


def write(root, *names, text="data"):
    for name in names:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def search(**config):
    places = {key: [*map(str, config.get(key, ()))] for key in ("directories", "scratch", "disk_models")}
    return VolatileFiles(places).describe(1800, is_busy=False)


@pytest.mark.parametrize("place", ["directories", "scratch"])
def test_result_next_to_an_environment_is_found(tmp_path, place):
    write(tmp_path, "project/pyvenv.cfg", "project/bin/python", "project/results/model.pt")
    assert search(**{place: [tmp_path]}).endswith("model.pt")


@pytest.mark.parametrize("place", ["directories", "scratch"])
def test_result_is_found_among_caches_and_environments(tmp_path, place):
    write(tmp_path, "venv/pyvenv.cfg", "venv/bin/tool", "env/conda-meta/history", "env/lib/x", ".cache/pip/x")
    write(tmp_path, ".jobs/7/partial", "src/__pycache__/x.pyc")
    write(tmp_path, "empty", text="")
    (tmp_path / "link").symlink_to(__file__)
    assert not search(**{place: [tmp_path, tmp_path / "missing"]})
    write(tmp_path, "job-7/out/table.csv")
    assert search(**{place: [tmp_path]}).endswith(f"such as {tmp_path}/job-7/out/table.csv")


@pytest.mark.parametrize(
    "name", ["hsperfdata_ada/12", "ompi.node.1000/pid.7/contact.txt", ".X0-lock", "a.pid"]
)
def test_leftovers_of_programs_count_only_in_scratch_space(tmp_path, name):
    write(tmp_path, name)
    assert (search(directories=[tmp_path]), name in search(scratch=[tmp_path])) == ("", True)


def test_files_of_system_accounts_count_only_in_scratch_space(tmp_path, monkeypatch):
    monkeypatch.setattr(volatile, "FIRST_USER_ID", os.getuid() + 1)
    write(tmp_path, "out")
    assert (search(directories=[tmp_path]), "out" in search(scratch=[tmp_path])) == ("", True)


def test_unfetched_result_counts_whatever_its_name(tmp_path):
    write(tmp_path, ".out")
    assert ".out" in search(scratch=[tmp_path / ".out"])


def test_other_file_systems_are_not_searched(tmp_path, monkeypatch):
    write(tmp_path, "shared home/ada/out")
    (tmp_path / ".mounts").write_text(f"server:/home {tmp_path}/shared\\040home nfs4 rw 0 0\n")
    monkeypatch.setattr(volatile, "MOUNTS", tmp_path / ".mounts")
    assert not search(directories=[tmp_path])


@pytest.mark.parametrize(("model", "is_found"), [("Instance Storage   ", True), ("Block Store", False)])
def test_local_disk_that_a_user_has_mounted_is_searched(tmp_path, monkeypatch, model, is_found):
    write(tmp_path, "fast/out")
    array = {"name": "md0", "model": None, "mountpoint": str(tmp_path / "fast")}
    listing = {"blockdevices": [{"name": "nvme1n1", "model": model, "mountpoint": None, "children": [array]}]}
    write(tmp_path, "bin/lsblk", text=f"#!/bin/sh\necho '{json.dumps(listing)}'\n")
    (tmp_path / "bin/lsblk").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    assert bool(search(disk_models=["Instance*Storage"])) == is_found


@pytest.mark.parametrize("is_dirty", [True, False])
def test_pending_uploads_count_on_a_node_that_is_lost_at_power_off(tmp_path, monkeypatch, is_dirty):
    write(tmp_path, "0123/vfsMeta/bucket/out.csv", text=json.dumps({"Dirty": is_dirty}))
    monkeypatch.setattr(volatile, "UPLOADS", tmp_path)
    monkeypatch.setattr(volatile, "walk", lambda *_, **__: iter(()))  # leave this computer's disk alone
    assert ("uploads" in search(directories=["/"]), search(directories=[tmp_path])) == (is_dirty, "")


def test_unfinished_search_counts_as_files(tmp_path, monkeypatch):
    monkeypatch.setattr(volatile, "SEARCH_SECONDS", -1)
    assert str(tmp_path) in search(directories=[tmp_path])


def test_search_is_repeated_as_soon_as_work_has_ended(tmp_path):
    files = VolatileFiles({"directories": [str(tmp_path)], "scratch": [], "disk_models": []})
    assert not files.describe(1800, is_busy=False)
    write(tmp_path, "out")
    assert [bool(files.describe(1800, is_busy=is_busy)) for is_busy in (False, True, False)] == [
        False,
        False,
        True,
    ]


def test_search_is_repeated_just_before_the_pause(tmp_path):
    files = VolatileFiles({"directories": [str(tmp_path)], "scratch": [], "disk_models": []})
    assert not files.describe(1800, is_busy=False)
    write(tmp_path, "out")
    assert files.describe(0, is_busy=False)
