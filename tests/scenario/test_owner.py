"""The owner of a storage directory that is copied, or whose computer gains a machine ID."""

import json
import os
import re
import socket
import sys
from pathlib import Path

import pytest
from tests.simulation.world import Result, create_world
from tests.support.mac.computer import pin_as_released
from tests.support.mac.tools import install_ioreg

from elasticluster.cluster import Cluster
from elasticluster.exceptions import ConfirmationRefused, UsageError
from elasticluster.repository import JsonRepository
from elasticluster.repository._owner import _warn_once

pytestmark = pytest.mark.requires("linux")  # a Mac always has a machine ID

FIRST, SECOND = "0F6A3C52-1111-5000-8000-AAAAAAAAAAAA", "0F6A3C52-2222-5000-8000-BBBBBBBBBBBB"


@pytest.fixture
def move_to(tmp_path, monkeypatch):
    """Return a function that switches to a Mac. Without a UUID, it has no machine ID, as for 2.0."""
    read_text, path = Path.read_text, os.environ["PATH"]
    monkeypatch.setenv("LOGNAME", "me")
    monkeypatch.setattr(
        Path,
        "read_text",
        lambda file, *args, **kwargs: (
            "" if str(file) == "/etc/machine-id" else read_text(file, *args, **kwargs)
        ),
    )

    def move_to(host_name, uuid=""):
        if uuid:
            install_ioreg(tmp_path / uuid, uuid)
        monkeypatch.setenv("PATH", f"{tmp_path / uuid}:{path}")
        monkeypatch.setattr(socket, "gethostname", lambda: host_name)

    return move_to


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= {"volumes": "results:10:/data", "compute_nodes": 0}
        yield world


@pytest.fixture
def repository(tmp_path):
    (tmp_path / "storage").mkdir()
    return JsonRepository(str(tmp_path / "storage"))


def list_ours(world, command):
    output = world.ok(f"{command} --json")
    return [entry["ours"] for entry in json.loads(output[output.index("[") :])]


@pytest.mark.parametrize(
    ("original", "copy"),
    [(("one", FIRST), ("two", SECOND)), (("one", FIRST), ("one", SECOND)), (("one",), ("two",))],
    ids=["Macs", "Macs with one name", "no machine IDs"],
)
def test_gc_on_a_copy_keeps_the_clusters_of_the_original(world, move_to, original, copy):
    move_to(*original)
    world.ok("start a")
    (world.storage() / "a.json").unlink()  # as in a copy that was made earlier
    assert list_ours(world, "gc --dry-run") == [True]
    move_to(*copy)
    world.ok("gc --yes")
    assert list_ours(world, "gc --dry-run") == [False]


def test_upgraded_mac_keeps_its_owner_even_if_it_is_renamed_later(repository, move_to, caplog):
    owner = pin_as_released(repository, "one")
    for host_name in ("one", "cafe"):
        move_to(host_name, FIRST)
        assert repository.owner == owner
    assert not caplog.text


def test_only_one_mac_inherits_an_owner(repository, move_to):
    owner = pin_as_released(repository, "one")
    move_to("one", FIRST)
    assert repository.owner == owner
    move_to("one", SECOND)
    assert repository.owner != owner


def test_owner_is_inherited_from_records_that_predate_the_owner_file(repository, move_to, monkeypatch):
    move_to("one")
    cluster = Cluster("old", repository=repository)
    cluster._handle.amend(owner=(owner := repository.owner))
    repository.store.save(cluster.record)
    Path(repository.place, "damaged.json").write_text("{")
    move_to("one", FIRST)
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", "darwin")
        assert repository.owner == owner


@pytest.mark.parametrize("uuid", [FIRST, ""], ids=["Mac", "no machine ID"])
def test_suggested_command_adopts_the_former_owner_after_a_rename(world, move_to, caplog, uuid):
    move_to("one")
    world.ok("start a")
    former = world.owner("laptop")
    move_to("cafe", uuid)
    assert list_ours(world, "volumes") == [False]
    world.ok("stop a --yes")
    assert not world.records()

    (warning,) = caplog.messages
    world.ok(Result(0, warning).find_command("adopt --owner") + " --yes")
    assert world.owner("laptop") == former
    world.ok("start a")
    assert list_ours(world, "volumes") == [True]


def test_adoption_needs_confirmation_and_can_be_undone(world, move_to, monkeypatch):
    move_to("one")
    world.ok("start a")
    former = world.owner("laptop")
    move_to("cafe", FIRST)
    current = world.owner("laptop")
    with Path(os.devnull).open() as nothing:
        monkeypatch.setattr(sys, "stdin", nothing)
        assert world.run(f"adopt --owner {former}").code == ConfirmationRefused.exit_code
    assert world.owner("laptop") == current
    world.ok(world.run(f"adopt --owner {former} --yes").find_command("adopt --owner") + " --yes")
    assert world.owner("laptop") == current


def test_deleting_the_named_file_ends_the_warning_on_a_copy(repository, move_to, caplog):
    former = pin_as_released(repository, "one")
    move_to("two", SECOND)
    owner = repository.owner
    (file,) = Path(repository.place).iterdir()
    assert former in caplog.text
    assert str(file) in caplog.text
    file.unlink()
    caplog.clear()
    assert JsonRepository(repository.place).owner == owner != former
    assert not caplog.text


def test_warning_about_copied_records_says_how_it_ends(world, move_to, monkeypatch, caplog):
    move_to("one")
    world.ok("start a")
    move_to("two", SECOND)
    monkeypatch.setattr("elasticluster._util.host.is_macos", lambda: True)
    next(world.storage().glob(".owner-*")).unlink()
    world.ok("start b")
    assert "ends when you start a new cluster" in caplog.text
    caplog.clear()
    _warn_once.cache_clear()
    world.ok("volumes")
    assert not caplog.text


def test_rejected_adoption_suggests_no_owner_that_never_existed(world, move_to):
    move_to("one", FIRST)
    former = world.owner("laptop")
    move_to("two", SECOND)
    result = world.run(f"adopt --yes --owner {former}")
    assert result.code == UsageError.exit_code
    assert re.findall(r"@\S+/[0-9a-f]{8}", result.output) == [former[former.index("@") :]]


@pytest.mark.parametrize(
    "arguments", ["--owner me@one/12345678", "--owner ''", "--owner {} --name b", "a --owner {}", ""]
)
def test_invalid_adoption_changes_nothing(world, move_to, arguments):
    move_to("one", FIRST)
    owner = world.owner("laptop")
    assert world.run(f"adopt --yes {arguments.format(owner)}").code == UsageError.exit_code
    assert not [*world.storage().glob(".owner-*")]
