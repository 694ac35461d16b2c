"""Arbitrary state files either load or raise an error that names the file."""

from __future__ import annotations

import binascii
import json
import pickle
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from tests.support.paths import STATE_SAMPLES
from tests.support.snapshots import Snapshot
from tests.support.state.mutations import JSON, altered, damaged

from elasticluster.exceptions import StateError
from elasticluster.state.codec import encode
from elasticluster.state.directory import SUFFIXES
from elasticluster.state.formats import dump
from elasticluster.state.store import DiskStore

STORED: Any = json.loads((STATE_SAMPLES / "version2.json").read_text()) | {"generation": "g"}
ORIGINALS: Any = {
    "slurm": yaml.safe_load((STATE_SAMPLES / "original" / "slurm.yaml").read_text()),
    "paused": json.loads((STATE_SAMPLES / "original" / "paused.json").read_text()),
}
KNOWN_HOSTS = (STATE_SAMPLES / "original" / "slurm.known_hosts").read_bytes()
MANY = settings(
    max_examples=40,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("storage")


def assert_loaded_or_rejected(folder: Path, **files: bytes) -> None:
    """Write the files of cluster ``slurm``, keyed by suffix, to an empty directory and load it."""
    for path in folder.iterdir():
        path.unlink()
    for suffix, data in files.items():
        (folder / f"slurm.{suffix}").write_bytes(data)
    refusal = _refusal(DiskStore(folder, tuple(SUFFIXES)))
    if refusal:
        assert f"{folder}/slurm." in refusal.message
        assert refusal.message.isprintable()


def _refusal(store: DiskStore) -> StateError | None:
    try:
        store.load("slurm")
    except StateError as error:
        return error
    return None


def line(record: object) -> bytes:
    payload = json.dumps(record).encode()
    return b"%08x %s\n" % (binascii.crc32(payload), payload)


@pytest.mark.parametrize("form", SUFFIXES)
@MANY
@given(data=st.data())
def test_arbitrary_or_corrupt_snapshot_is_loaded_or_cleanly_rejected(
    form: str, folder: Path, data: st.DataObject
) -> None:
    content = data.draw(st.binary(max_size=200) | damaged(dump(STORED, form)))
    assert_loaded_or_rejected(folder, **{form: content})


@pytest.mark.parametrize("form", SUFFIXES)
@MANY
@given(data=st.data())
def test_snapshot_with_an_invalid_value_is_loaded_or_cleanly_rejected(
    form: str, folder: Path, data: st.DataObject
) -> None:
    document = data.draw(altered(STORED) | JSON)
    assert_loaded_or_rejected(folder, **{form: dump(document, form)})


@pytest.mark.parametrize("name", ORIGINALS)
@MANY
@given(data=st.data())
def test_legacy_file_with_an_invalid_value_is_loaded_or_cleanly_rejected(
    name: str, folder: Path, data: st.DataObject
) -> None:
    document = data.draw(altered({**ORIGINALS[name], "name": "slurm"}))
    hosts = data.draw(st.just(KNOWN_HOSTS) | damaged(KNOWN_HOSTS))
    assert_loaded_or_rejected(folder, json=dump(document, "json"), known_hosts=hosts)


@MANY
@given(data=st.data())
def test_corrupt_legacy_pickle_is_loaded_or_cleanly_rejected(
    folder: Path, pickles: dict[str, bytes], data: st.DataObject
) -> None:
    content = pickles[data.draw(st.sampled_from(sorted(pickles)))]
    assert_loaded_or_rejected(folder, pickle=data.draw(damaged(content)))


@pytest.fixture(scope="module")
def pickles(tmp_path_factory: pytest.TempPathFactory) -> dict[str, bytes]:
    """Return version 1.x pickles."""
    folder = tmp_path_factory.mktemp("pickles")
    subprocess.run([sys.executable, STATE_SAMPLES / "original" / "write_pickles.py", folder], check=True)
    return {path.name: path.read_bytes() for path in folder.iterdir()}


@MANY
@given(data=st.data())
def test_arbitrary_or_corrupt_journal_is_loaded_or_cleanly_rejected(
    folder: Path, data: st.DataObject
) -> None:
    node = STORED["cluster"]["nodes"][0]
    whole = line({"generation": "g", "nodes": [node]}) * 3
    records = st.lists(JSON | altered({"generation": "g", "nodes": [node]}), min_size=1, max_size=3)
    lines = st.builds(lambda some: b"".join(map(line, some)), records)
    journal = data.draw(st.binary(max_size=200) | damaged(whole) | lines)
    assert_loaded_or_rejected(folder, json=dump(STORED, "json"), journal=journal)


@pytest.mark.parametrize(
    ("payload", "problem"),
    [
        (b"{", ["1", "JSON"]),
        (b"[" * 100_000, ["1", "JSON"]),
        (b"{}", ["1"]),
        (b'{"generation": "g", "nodes": [{}]}', ["1"]),
        (b'{"generation": "g", "nodes": 1}', ["1"]),
    ],
)
@pytest.mark.parametrize("use", ["load", "journal"])
def test_journal_entry_with_valid_checksum_but_no_nodes_is_reported(
    tmp_path: Path, payload: bytes, problem: list[str], use: str, snapshot: Snapshot
) -> None:
    (tmp_path / "slurm.json").write_bytes(dump(STORED, "json"))
    store = DiskStore(tmp_path)
    cluster = store.load("slurm")
    # Only a record of the current version is appended to.
    (tmp_path / "slurm.json").write_bytes(dump({**encode(cluster), "generation": "g"}, "json"))
    (tmp_path / "slurm.journal").write_bytes(b"%08x %s\n" % (binascii.crc32(payload), payload))
    with pytest.raises(StateError) as caught:
        store.load("slurm") if use == "load" else store.journal(cluster, [cluster.nodes[0].name])
    assert caught.value.message == snapshot(f"{tmp_path}/slurm.journal", *problem)


@pytest.mark.parametrize(
    "document",
    [
        {
            "name": "slurm",
            "nodes": {"compute": [{"name": "\ud800", "instance_id": "i", "ips": ["10.0.0.1"]}]},
        },
        {
            "name": "slurm",
            "nodes": {"compute": [{"name": "c", "ips": ["1:" + "9" * 5000], "instance_id": "i"}]},
        },
    ],
)
def test_legacy_file_with_invalid_strings_is_loaded_or_cleanly_rejected(
    tmp_path: Path, document: object
) -> None:
    salt = "|1|F1E1KeoE/eEWhi10WpGv4OdiO6Y=|3988QV0VE8wmZL7suNrYQLITLCg= ssh-rsa AAAA\n"
    assert_loaded_or_rejected(tmp_path, json=dump(document, "json"), known_hosts=salt.encode())


def test_pickle_that_executes_code_is_rejected(tmp_path: Path, snapshot: Snapshot) -> None:
    class Evil:
        def __reduce__(self) -> tuple[object, ...]:
            return (print, ("this must not be printed",))

    (tmp_path / "slurm.pickle").write_bytes(pickle.dumps({"version": 2, "x": Evil()}))
    with pytest.raises(StateError) as caught:
        DiskStore(tmp_path, ["pickle"]).load("slurm")
    assert caught.value.message == snapshot(f"{tmp_path}/slurm.pickle", "builtins.print")
