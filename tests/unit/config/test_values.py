from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.config.keys import Key, KeyType
from elasticluster.config.problems import Position
from elasticluster.config.reader import Entry
from elasticluster.config.values import convert


def parse_value(
    kind: KeyType, text: str, path: Path = Path("/etc/config"), choices: tuple[str, ...] = ()
) -> Any:
    return convert(Key("k", kind, choices=choices), Entry("s", "k", text, Position(str(path), 1)))


@pytest.mark.parametrize(
    ("kind", "text", "value"),
    [
        ("str", " x", " x"),
        ("int", "-12", -12),
        ("float", "0.08", 0.08),
        ("float", "3", 3.0),
        ("list", "a, b,,c ", ["a", "b", "c"]),
        ("url", "https://h:5000/v3", "https://h:5000/v3"),
        *(("bool", text, True) for text in ("yes", "True", "ON", "1")),
        *(("bool", text, False) for text in ("no", "False", "OFF", "0")),
    ],
)
def test_values_are_parsed_by_type(kind: KeyType, text: str, value: object) -> None:
    assert parse_value(kind, text) == value


@pytest.mark.parametrize(
    ("kind", "text", "message"),
    [
        ("int", "two", ["two"]),
        ("int", "1_0", ["1_0"]),
        ("int", "9" * 80, ["9" * 60]),
        ("int", "1\nx  y", ["1 x y"]),
        ("float", "cheap", ["cheap"]),
        ("float", "6_00", ["6_00"]),
        ("float", "\u0663", ["٣"]),
        ("float", "nan", ["nan"]),
        ("bool", "maybe", ["maybe"]),
        ("url", "example.org", ["URL", "https://host/path", "example.org"]),
        ("url", "http://[1", ["URL", "https://host/path", "http://[1"]),
        ("path", "none", ["/etc/none"]),
        ("path", "/etc", ["/etc"]),
    ],
)
def test_invalid_value_error_states_the_expected_format(
    kind: KeyType, text: str, message: list[str], snapshot: Snapshot
) -> None:
    with pytest.raises(ValueError) as caught:  # noqa: PT011 - the whole message is compared
        parse_value(kind, text)
    assert str(caught.value) == snapshot(*message)


def test_value_outside_choices_is_rejected(snapshot: Snapshot) -> None:
    assert parse_value("str", "fast", choices=("fast", "cheap")) == "fast"
    with snapshot.raises(ValueError, "fast", "cheap", "chaep"):
        parse_value("str", "chaep", choices=("fast", "cheap"))


def test_path_resolves_against_home_or_config_directory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "key").touch()
    monkeypatch.setenv("HOME", str(tmp_path))
    assert parse_value("path", "~/key") == str(tmp_path / "key")
    assert parse_value("path", "key", tmp_path / "config") == str(tmp_path / "key")


def test_directory_resolves_like_a_path_but_need_not_exist(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", "/home/me")
    assert parse_value("folder", "~/clusters") == "/home/me/clusters"
    assert parse_value("folder", "../clusters", tmp_path / "config") == str(tmp_path.parent / "clusters")


@pytest.mark.parametrize(("kind", "text"), [("int", "-1"), ("float", "-0.01")])
def test_number_below_the_minimum_is_rejected(kind: KeyType, text: str, snapshot: Snapshot) -> None:
    entry = Entry("s", "k", text, Position("/etc/config", 1))
    assert convert(Key("k", kind, minimum=0), Entry("s", "k", "0", entry.at)) == 0
    with snapshot.raises(ValueError, "0", text):
        convert(Key("k", kind, minimum=0), entry)
