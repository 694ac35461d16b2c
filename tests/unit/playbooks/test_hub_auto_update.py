"""When the hub updates itself, and which versions it may choose."""

import contextlib
import json
import os
import sqlite3

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files import (
    auto_update,
    majors,
    switch,
    update_state,
    upgrade,
)

NOW = 1_800_000_000  # 2027-01-15 08:00 UTC


@pytest.fixture
def set_ages(tmp_path, monkeypatch):
    """Return a function that creates the state's files, with their ages in days."""
    monkeypatch.setattr(update_state, "DIRECTORY", tmp_path)
    for name in ("SUCCEEDED", "FAILED", "TIMER", "INSTALLED"):
        monkeypatch.setattr(update_state, name, tmp_path / name.lower())

    def set_ages(**ages):
        for name, days in ages.items():
            (tmp_path / name).touch()
            os.utime(tmp_path / name, (NOW - days * update_state.DAY,) * 2)

    return set_ages


@pytest.mark.parametrize(
    ("ages", "is_due", "note"),
    [
        ({"installed": 6}, False, ""),
        ({"installed": 8}, True, ""),
        ({"installed": 90, "succeeded": 6}, False, ""),
        ({"installed": 90, "succeeded": 30}, True, "for 30 days"),
        ({"installed": 8, "failed": 0.5}, False, "failed"),
        ({"installed": 9, "failed": 1.5}, True, "failed"),
    ],
)
def test_update_is_due_weekly_and_a_day_after_a_failure(set_ages, ages, is_due, note):
    set_ages(**ages)
    assert update_state.is_update_due(NOW) == is_due
    assert not update_state.describe_updates(NOW), "automatic updates are off"
    set_ages(timer=0)
    assert [note in text for text in update_state.describe_updates(NOW)] == [True] * bool(note)


@pytest.mark.parametrize(
    ("server", "visited", "is_in_use"),
    [
        (None, None, False),
        (None, "2027-01-15 07:45:00.000000", False),
        (None, "2027-01-15 07:55:00.000000", True),
        (1, "2027-01-01 00:00:00.000000", True),
    ],
)
def test_hub_is_in_use_while_it_has_a_server_or_a_recent_visitor(tmp_path, server, visited, is_in_use):
    with contextlib.closing(sqlite3.connect(tmp_path / "hub.sqlite")) as database, database:
        database.execute("CREATE TABLE spawners AS SELECT ? AS server_id", [server])
        database.execute("CREATE TABLE users AS SELECT ? AS last_activity", [visited])
    assert auto_update.is_in_use(tmp_path / "hub.sqlite", NOW) == is_in_use


def build_request(directory):
    environments = {name: {"prefix": directory / name} for name in ("proxy", "caddy")}
    fields = {**dict.fromkeys(upgrade.Request._fields, ""), **environments, "hub": directory / "hub"}
    return upgrade.Request(**fields)


def test_prepared_update_stays_due_if_somebody_has_arrived_meanwhile(tmp_path, set_ages, monkeypatch):
    set_ages(installed=8)
    monkeypatch.setattr(auto_update, "SNAPSHOT", tmp_path / "snapshot")
    monkeypatch.setattr(auto_update, "prepare", lambda _: (tmp_path / "caddy.new").mkdir())
    monkeypatch.setattr(auto_update, "is_quiet", lambda: False)
    monkeypatch.setattr(auto_update, "switch", lambda *_: pytest.fail("the hub was stopped"))
    assert "postponed" in auto_update.try_upgrade(build_request(tmp_path), tmp_path, "python")
    assert update_state.is_update_due(NOW)


@pytest.mark.parametrize(
    ("migration", "server", "steps"),
    [("first", None, ["hand over"]), ("second", None, ["restart"]), ("first", 1, [])],
    ids=["same schema", "new schema", "a server has started"],
)
def test_hub_is_restarted_only_for_a_new_database_schema(tmp_path, monkeypatch, migration, server, steps):
    def hand_over(*_):
        if server:
            raise switch.UpgradeError("the new version exited")
        done.append("hand over")

    for prefix, name in (("hub", "first"), ("hub.new", migration)):
        (versions := tmp_path / prefix / "lib/python3/site-packages/jupyterhub/alembic/versions").mkdir(
            parents=True
        )
        (versions / f"{name}.py").touch()
    done = []
    monkeypatch.setattr(auto_update, "hand_over", hand_over)
    monkeypatch.setattr(auto_update, "switch", lambda *_: done.append("restart"))
    monkeypatch.setattr(auto_update, "is_quiet", lambda: True)
    monkeypatch.setattr(auto_update, "read_use", lambda _: (server, 0))
    assert auto_update.install_copies(build_request(tmp_path)) == bool(steps)
    assert done == steps


def install(prefix, *, from_url=(), **versions):
    for name, version in versions.items():
        directory = prefix / f"lib/python3.13/site-packages/{name}-{version}.dist-info"
        directory.mkdir(parents=True)
        (directory / "METADATA").write_text(f"Name: {name}\nVersion: {version}\n")
        if name in from_url:
            (directory / "direct_url.json").write_text("{}")
    return prefix


def test_packages_keep_their_major_version_and_those_of_the_class_do_not_change(tmp_path):
    common = {"certifi": "2026.1.4", "torch": "2.9.0+cpu", "lab": "1.0", "from_url": ["lab"]}
    old = install(tmp_path / "old", jupyterhub="5.2.0", **common)
    new = install(tmp_path / "new", jupyterhub="5.4.1", **common)
    hub, torch = "jupyterhub>=5.2.0,<6", "torch==2.9.0+cpu"
    assert {*majors.constrain_python(old)} == {hub, torch, "certifi>=2026.1.4"}
    assert {*majors.constrain_python(old, new)} == {hub, torch, "certifi==2026.1.4"}
    packages = ["tornado!=6.5.0", "git+https://example.org/lab", "lab @ https://example.org/lab.zip"]
    assert majors.list_class_requirements(old, packages) == ["tornado!=6.5.0", "lab==1.0"]


def test_proxy_and_its_runtime_keep_their_major_version(tmp_path):
    (tmp_path / "conda-meta").mkdir()
    for name, version in {"configurable-http-proxy": "4.6.3", "nodejs": "22.1.0", "icu": "75.1"}.items():
        record = json.dumps({"name": name, "version": version})
        (tmp_path / f"conda-meta/{name}-{version}-0.json").write_text(record)
    assert majors.constrain_conda(tmp_path) == ["configurable-http-proxy>=4.6.3,<5", "nodejs>=22.1.0,<23"]
