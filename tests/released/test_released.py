"""What was written for a released version works with this one; see README.md."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import shutil
import signal
import sqlite3
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.support.fork_server import build_cli_command
from tests.support.paths import RELEASED, ROOT
from tests.support.released.interface import INVENTORIES
from tests.support.released.record import INPUTS, LATEST, PREVIOUS, RELEASES, Home, calls, mark_slow

pytestmark = pytest.mark.usefixtures("source")

SLOW = mark_slow(RELEASES, in_ci=(RELEASES[0], PREVIOUS))


@pytest.fixture
def source(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let child processes find the package where it is not installed."""
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "src"))


@pytest.fixture
def home(tmp_path: Path) -> Iterator[Home]:
    yield Home(tmp_path, shlex.join(build_cli_command(os.environ)))
    for process in tmp_path.glob("machines/*/pid"):  # of a cluster that was not stopped, as something failed
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(process.read_text()), signal.SIGKILL)


def parse_features(lines: Iterable[str]) -> set[tuple[str, str]]:
    rows = (line.split(": ", 1) for line in lines)
    return {(subject, feature) for subject, features in rows for feature in features.split()}


@pytest.mark.parametrize("name", INVENTORIES)
def test_features_of_the_latest_release_still_exist(name: str) -> None:
    released = parse_features((RELEASED / LATEST / name).read_text().splitlines())
    assert sorted(released - parse_features(INVENTORIES[name]())) == []


def lacking(then: Any, now: Any) -> list[str]:
    """Return the fields that JSON had and has not any more."""
    if isinstance(then, list) and isinstance(now, list):
        return [one for old, new in zip(then, now, strict=False) for one in lacking(old, new)]
    if isinstance(then, dict) and isinstance(now, dict):
        gone = [name for name in then if name not in now]
        return gone + [
            f"{name}.{one}" for name in then.keys() & now for one in lacking(then[name], now[name])
        ]
    return [] if "NoneType" in (then, now) or then == now else [f"{then} became {now}"]


def test_commands_keep_their_exit_codes_and_output_fields(home: Home) -> None:
    for then in calls(LATEST):
        now = home.call(then["line"])
        assert now["status"] == then["status"], now
        assert lacking(then.get("fields"), now.get("fields")) == [], now
    assert list((home.path / "machines").iterdir()) == []


def strip_wording(output: str) -> list[list[str]]:
    """Reduce the two error messages in the output of program.py to the names and values in them."""
    lines = [line.split() for line in output.splitlines()]
    for index in (-5, -4):
        lines[index] = sorted(set(re.findall(r"night-run|loop|^True|\d+$", " ".join(lines[index]))))
    return lines


def test_sample_program_output_is_unchanged(home: Home) -> None:
    done = home.run(f"python {INPUTS}/program.py")
    assert done.returncode == 0, done.stderr
    assert strip_wording(done.stdout) == strip_wording((RELEASED / LATEST / "program.txt").read_text())


def list_and_stop(home: Home, name: str, command: str = "elasticluster") -> None:
    assert f"name:           {name}\n" in home.run(f"{command} list").stdout
    nodes = json.loads(home.run(f"{command} list-nodes --json {name}").stdout)["nodes"]
    assert [node["name"] for node in nodes] == ["frontend001", "worker001"]
    for node in nodes:
        (home.path / "machines" / node["instance_id"]).mkdir(parents=True)
    stopped = home.run(f"{command} stop --yes {name}")
    assert stopped.returncode == 0, stopped.stderr
    assert list((home.path / "machines").iterdir()) == []
    assert home.run(f"{command} list-nodes {name}").returncode == os.EX_NOINPUT


@pytest.mark.parametrize("release", SLOW)
@pytest.mark.parametrize("form", ["json", "yaml", "pickle"])
def test_cluster_stored_on_disk_by_an_earlier_release_can_be_listed_and_stopped(
    home: Home, form: str, release: str
) -> None:
    storage = home.path / ".elasticluster/storage"
    shutil.copytree(RELEASED / release / "storage", storage)
    list_and_stop(home, form)
    assert list(storage.glob(f"{form}.*")) == []


@pytest.mark.parametrize("release", SLOW[1:])
def test_cluster_stored_in_a_database_by_an_earlier_release_can_be_listed_and_stopped(
    home: Home, release: str
) -> None:
    with contextlib.closing(sqlite3.connect(home.path / "clusters.db")) as database:
        database.executescript((RELEASED / release / "database.sql").read_text())
    list_and_stop(home, "sql", "elasticluster --storage sqlite:///clusters.db")


@pytest.mark.parametrize("release", SLOW[1:])
def test_cluster_exported_by_an_earlier_release_can_be_imported_and_stopped(home: Home, release: str) -> None:
    imported = home.run(f"elasticluster import --yes {RELEASED}/{release}/export.zip")
    assert imported.returncode == 0, imported.stderr
    list_and_stop(home, "json")
