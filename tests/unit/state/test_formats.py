"""Round trips and parse errors for each snapshot format."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.support.paths import STATE_SAMPLES
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ConfigurationError, StateError
from elasticluster.state.directory import SUFFIXES
from elasticluster.state.formats import dump, parse
from elasticluster.state.store import DiskStore

SCALARS = (
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.text()
)
DOCUMENTS = st.recursive(
    SCALARS, lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(), inner, max_size=4)
)


@pytest.mark.parametrize("form", SUFFIXES)
@given(document=DOCUMENTS)
def test_document_is_read_back_unchanged_in_every_format(form: str, document: object) -> None:
    assert parse(dump({"x": document}, form), form, "x") == {"x": document}


@pytest.mark.parametrize("form", SUFFIXES)
@pytest.mark.parametrize(
    "text",
    [
        "ü\ud800\n",
        "\ud800\\ud800",
        "yes",
        "1:30",
        "2020-01-01",
        "1e5",
        "=",
        "\x00\x7f\x85\u2028",
        " a ",
        "\ufeff",
    ],
)
def test_special_strings_round_trip_as_keys_and_values(form: str, text: str) -> None:
    assert parse(dump({text: [text]}, form), form, "x") == {text: [text]}


def test_python_2_yaml_is_read() -> None:
    data = b"{? !!python/unicode 'name' : !!python/str 'slurm'}"
    assert parse(data, "yaml", "x") == {"name": "slurm"}


NO_KEY = "Expecting property name enclosed in double quotes: line 1 column 2 (char 1)"


@pytest.mark.parametrize(
    ("form", "data", "problem"),
    [
        ("json", b"", []),
        ("yaml", b" \n", []),
        ("pickle", b"", []),
        ("json", b"{", ["JSON", NO_KEY]),
        ("yaml", b"a: 1\nb: [1,\n", ["YAML", "3"]),
        ("yaml", b"a: \xff", ["YAML"]),
        (
            "yaml",
            b"a: !!python/object/apply:os.system [id]",
            ["YAML", "tag:yaml.org,2002:python/object/apply:os.system", "1"],
        ),
        ("pickle", b"\x80\x04}", ["pickle"]),
        ("pickle", b"hello", ["pickle", "101"]),
        ("pickle", b"0.", ["pickle"]),
        ("json", b"[" * 100_000, []),
        ("yaml", b"[" * 200_000 + b"]" * 200_000, []),
        ("yaml", b"- " * 200_000 + b"x", []),
    ],
)
def test_malformed_file_is_reported_with_its_path(
    form: str, data: bytes, problem: list[str], snapshot: Snapshot
) -> None:
    with pytest.raises(StateError) as caught:
        parse(data, form, "/s/slurm")
    assert caught.value.message == snapshot("/s/slurm", *problem)


@pytest.mark.parametrize("form", SUFFIXES)
def test_truncated_file_is_rejected(form: str, tmp_path: Path, snapshot: Snapshot) -> None:
    stored = json.loads((STATE_SAMPLES / "version2.json").read_text())
    whole = dump(stored | {"generation": "g"}, form)
    path = tmp_path / f"slurm{SUFFIXES[form]}"
    for size in range(0, len(whole) - 1, 37):
        path.write_bytes(whole[:size])
        with pytest.raises(StateError) as caught:
            DiskStore(tmp_path, [form]).load("slurm")
        assert caught.value.message == snapshot(path)
        assert "\n" not in caught.value.message


def test_unknown_format_is_rejected(snapshot: Snapshot) -> None:
    with pytest.raises(ConfigurationError) as caught:
        DiskStore("x", ["xml"])
    assert str(caught.value) == snapshot("xml", "json", "yaml", "pickle")
    with snapshot.raises(ConfigurationError, "yaml", "json"):
        DiskStore("x", ["json"], "yaml")


@pytest.mark.parametrize(("form", "imported"), [("json", set()), ("yaml", {"yaml"}), ("pickle", {"pickle"})])
def test_loading_a_cluster_imports_only_the_parser_for_its_file_format(
    form: str, imported: set[str], tmp_path: Path
) -> None:
    stored = json.loads((STATE_SAMPLES / "version2.json").read_text())
    (tmp_path / f"slurm{SUFFIXES[form]}").write_bytes(dump(stored | {"generation": "g"}, form))
    code = (
        "import sys\n"
        "from elasticluster.repository import MultiDiskRepository\n"
        f"assert [c.name for c in MultiDiskRepository({str(tmp_path)!r}).get_all()] == ['slurm']\n"
        "print(*sys.modules)"
    )
    found = subprocess.run([sys.executable, "-c", code], capture_output=True, check=True, text=True).stdout
    assert {"yaml", "pickle"} & set(found.split()) == imported
