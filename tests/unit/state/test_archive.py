"""Archive round trips and rejection of unsafe or corrupt archives."""

from __future__ import annotations

import io
import json
import os
import shutil
import stat
import sys
import warnings
import zipfile
from collections.abc import Callable
from dataclasses import replace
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
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeRecord, NodeSpec, NodeState
from elasticluster.state import codec, unzip
from elasticluster.state.archive import Archive, read, write

ORIGINAL = STATE_SAMPLES / "original"
PRIVATE = b"-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----\n"
PUBLIC = b"ssh-ed25519 AAAA elasticluster slurm\n"
SPEC = NodeSpec(kind="compute", image_id="debian-13", image_user="debian", flavor="1cpu-1ram")
CLUSTER = ClusterRecord(
    uuid="11111111-2222-4333-8444-555555555555",
    name="slurm",
    template="slurm",
    cloud=ComponentRef(type="docker", section="local", args={"flavors": ["small=1cpu-0.5ram"]}),
    setup=ComponentRef(type="ansible", args={"groups": {"compute": ["slurm_worker"]}}),
    login=Login(proxy_command="ssh -W %h:%p gate"),
    kinds=("compute",),
    nodes=(
        NodeRecord(
            name="compute001",
            spec=SPEC,
            state=NodeState.READY,
            instance_id="i-1",
            public_ip="192.0.2.1",
            host_keys=("ssh-ed25519 AAAA",),
        ),
    ),
    secrets={"munge_key": "s3cret"},
)
FULL = Archive(cluster=CLUSTER, private_key=PRIVATE, public_key=PUBLIC, left_out=("cloud.password",))
WHOLE = write(FULL, b"compute001 ssh-ed25519 AAAA\n")


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "slurm.zip"


def rejection_message(file: Path, data: bytes) -> str:
    """Return the message with which an archive is rejected."""
    file.write_bytes(data)
    with pytest.raises(StateError) as caught:
        read(file)
    assert str(file) in caught.value.message
    assert "elasticluster export" in caught.value.hint
    return caught.value.message


def packed(*members: tuple[str | zipfile.ZipInfo, bytes], compression: int = zipfile.ZIP_DEFLATED) -> bytes:
    buffer = io.BytesIO()
    with warnings.catch_warnings(), zipfile.ZipFile(buffer, "w", compression) as archive:
        warnings.simplefilter("ignore", UserWarning)  # duplicates
        for name, data in members:
            archive.writestr(name, data)
    return buffer.getvalue()


def with_member(name: str | zipfile.ZipInfo, data: bytes = b"x") -> bytes:
    """Return a valid archive with one more member."""
    with zipfile.ZipFile(io.BytesIO(WHOLE)) as archive:
        valid = [(info, archive.read(info)) for info in archive.infolist()]
    return packed(*valid, (name, data))


def of_mode(mode: int, name: str = "link") -> zipfile.ZipInfo:
    info = zipfile.ZipInfo(name)
    info.create_system = 3
    info.external_attr = mode << 16
    return info


def with_document(change: Callable[[dict[str, Any]], object], name: str = "slurm.json") -> bytes:
    document = codec.encode(CLUSTER) | {"archive": {"version": 1, "left_out": []}}
    change(document)
    return packed((name, json.dumps(document).encode()))


# -- what goes in comes out ------------------------------------------------------------------------


def test_written_archive_is_read_back_unchanged(file: Path) -> None:
    file.write_bytes(WHOLE)
    assert read(file) == FULL


def test_archive_has_the_legacy_layout_and_is_reproducible(file: Path) -> None:
    with zipfile.ZipFile(io.BytesIO(WHOLE)) as archive:
        found = {info.filename: (info.comment, info.external_attr >> 16) for info in archive.infolist()}
    private = stat.S_IFREG | 0o600
    assert found == {
        "slurm.json": (b"cluster-file", private),
        "slurm.known_hosts": (b"", private),
        "slurm.key": (b"", private),
        "slurm.key.pub": (b"", private),
    }
    assert write(FULL, b"compute001 ssh-ed25519 AAAA\n") == WHOLE


def test_archive_without_keys_is_read(file: Path) -> None:
    file.write_bytes(write(Archive(cluster=CLUSTER, left_out=("key",)), b""))
    assert read(file) == Archive(cluster=CLUSTER, left_out=("key",))


def test_repacked_archive_is_read(file: Path) -> None:
    with zipfile.ZipFile(io.BytesIO(WHOLE)) as archive:
        members = [(name, archive.read(name)) for name in archive.namelist()]
    file.write_bytes(packed(("notes/", b""), ("notes/today.txt", b"hello"), *members))
    assert read(file) == FULL


# -- archives of the original ----------------------------------------------------------------------


def original(*more: tuple[str, bytes], keys: bool = True) -> bytes:
    """Return the version 1.x archive of cluster `slurm`."""
    info = zipfile.ZipInfo("slurm.yaml")
    info.comment = b"cluster-file"
    pair = (("id_rsa", PRIVATE), ("id_rsa.pub", PUBLIC)) if keys else ()
    known_hosts = (ORIGINAL / "slurm.known_hosts").read_bytes()
    state = (ORIGINAL / "slurm.yaml").read_bytes()
    return packed((info, state), ("slurm.known_hosts", known_hosts), *pair, *more)


def test_legacy_archive_is_read_with_host_keys_and_key_files(file: Path) -> None:
    file.write_bytes(original())
    found = read(file)
    assert (found.cluster.name, found.private_key, found.public_key, found.left_out) == (
        "slurm",
        PRIVATE,
        PUBLIC,
        (),
    )
    assert [len(node.host_keys) for node in found.cluster.nodes if node.name == "compute001"] == [1]


def test_legacy_archive_without_keys_reports_them_as_omitted(file: Path) -> None:
    file.write_bytes(original(keys=False))
    assert (read(file).private_key, read(file).left_out) == (b"", ("key",))


def test_per_node_ssh_keys_in_a_legacy_archive_are_reported_as_skipped(file: Path) -> None:
    file.write_bytes(original(("slurm/compute/compute002/other", PRIVATE)))
    assert read(file).passed_over == ("slurm/compute/compute002/other",)
    assert read(file).private_key == PRIVATE


def test_legacy_archive_without_a_cluster_ssh_key_uses_the_key_of_its_first_node(file: Path) -> None:
    node = {
        "name": "frontend001",
        "instance_id": "i-1",
        "user_key_private": "/home/me/.ssh/mine",
        "user_key_public": "/home/me/.ssh/mine.pub",
    }
    state = json.dumps({"name": "older", "nodes": {"frontend": [node]}}).encode()
    keys = (
        (f"older/frontend/frontend001/mine{end}", data) for end, data in (("", PRIVATE), (".pub", PUBLIC))
    )
    file.write_bytes(packed(("older.json", state), *keys))
    assert (read(file).private_key, read(file).public_key, read(file).passed_over) == (PRIVATE, PUBLIC, ())


# -- what is refused -------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "problem"),
    [
        ("/etc/cron.d/job", ["/etc/cron.d/job"]),
        ("../.ssh/authorized_keys", ["../.ssh/authorized_keys"]),
        ("a/../../b", ["a/../../b"]),
        ("a/./b", ["a/./b"]),
        ("a//b", ["a//b"]),
        ("..\\b", ["..\\b"]),
        ("C:boot.ini", ["C:boot.ini"]),
        ("a\nb", ["a?b"]),
        ("nul", ["nul"]),
        ("a/COM1.txt", ["a/COM1.txt"]),
        (of_mode(stat.S_IFLNK | 0o777), ["link"]),
        (of_mode(stat.S_IFCHR | 0o600), ["link"]),
        (of_mode(stat.S_IFIFO | 0o600), ["link"]),
        (of_mode(stat.S_IFSOCK | 0o600), ["link"]),
        ("old.pickle", ["old.pickle", "pickle"]),
        ("a/b.PKL", ["a/b.PKL", "pickle"]),
        ("slurm.json", ["slurm.json", "2"]),
        ("SLURM.key", ["slurm.key", "2"]),
    ],
)
def test_zip_entry_with_an_unsafe_path_is_rejected(
    file: Path, name: str, problem: list[str], snapshot: Snapshot
) -> None:
    assert rejection_message(file, with_member(name)) == snapshot(*problem)


@pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_unsupported_compression_is_rejected(file: Path, method: int, snapshot: Snapshot) -> None:
    data = packed(("slurm.json", b"{}"), compression=method)
    assert rejection_message(file, data) == snapshot("slurm.json")


def test_encrypted_zip_entry_is_rejected(file: Path, snapshot: Snapshot) -> None:
    data = bytearray(packed(("slurm.json", b"{}"), compression=zipfile.ZIP_STORED))
    data[data.index(b"PK\x01\x02") + 8] |= 1
    assert rejection_message(file, bytes(data)) == snapshot("slurm.json")


def test_zip_bomb_is_rejected_before_extraction(file: Path, snapshot: Snapshot) -> None:
    data = packed(("slurm.json", b"0" * (unzip.MAX_BYTES + 1)))
    assert len(data) < 100_000
    assert rejection_message(file, data) == snapshot("67108865", "67108864")


def test_zip_bomb_with_a_forged_size_is_rejected(file: Path, snapshot: Snapshot) -> None:
    data = bytearray(packed(("slurm.json", b"0" * unzip.MAX_BYTES)))
    place = data.index(b"PK\x01\x02") + 24
    data[place : place + 4] = (100).to_bytes(4, "little")
    problem = rejection_message(file, bytes(data))
    assert problem == snapshot("ZIP", "CRC-32", "slurm.json")


def test_archive_with_too_many_files_is_rejected(file: Path, snapshot: Snapshot) -> None:
    data = packed(*((f"{number}", b"") for number in range(unzip.MAX_MEMBERS + 1)))
    assert rejection_message(file, data) == snapshot("1001", "1000")


def test_oversized_file_is_rejected_before_reading(file: Path, snapshot: Snapshot) -> None:
    with file.open("wb") as opened:
        opened.truncate(1 << 40)
    with snapshot.raises(StateError, "1099511627776", "16777216"):
        read(file)


@pytest.mark.parametrize(
    ("data", "problem"),
    [
        (b"", ["ZIP"]),
        (b"\x1f\x8b\x08", ["ZIP"]),
        (packed(), []),
        (packed(("notes.txt", b"")), []),
        (packed(("a.json", b""), ("b.yaml", b"")), ["a.json", "b.yaml"]),
    ],
)
def test_file_without_a_cluster_is_rejected(
    file: Path, data: bytes, problem: list[str], snapshot: Snapshot
) -> None:
    assert rejection_message(file, data) == snapshot(*problem)


def test_archive_with_two_cluster_files_is_rejected(file: Path, snapshot: Snapshot) -> None:
    other = zipfile.ZipInfo("other.json")
    other.comment = b"cluster-file"
    problem = rejection_message(file, with_member(other))
    assert problem == snapshot("other.json", "slurm.json")


def test_cluster_file_in_a_subdirectory_is_rejected(file: Path, snapshot: Snapshot) -> None:
    info = zipfile.ZipInfo("a/slurm.json")
    info.comment = b"cluster-file"
    assert rejection_message(file, packed((info, b"{}"))) == snapshot("a/slurm.json")


def test_fifo_directory_or_missing_file_is_rejected(tmp_path: Path, snapshot: Snapshot) -> None:
    os.mkfifo(tmp_path / "pipe")
    for name in ("pipe", "."):
        with snapshot.raises(StateError):
            read(tmp_path / name)
    with pytest.raises(StateError) as caught:
        read(tmp_path / "none.zip")
    assert caught.value.message == snapshot("No such file or directory", f"{tmp_path}/none.zip")


@pytest.mark.parametrize(
    ("change", "problem"),
    [
        (lambda d: d.update(version=99), []),
        (lambda d: d["archive"].update(version=2), []),
        (lambda d: d.pop("version"), []),
        (lambda d: d.pop("archive"), []),
        (lambda d: d["archive"].update(left_out=[1]), []),
        (lambda d: d["cluster"].pop("uuid"), ["uuid"]),
    ],
)
def test_unreadable_cluster_document_is_reported(
    file: Path, change: Callable[[dict[str, Any]], object], problem: list[str], snapshot: Snapshot
) -> None:
    file.write_bytes(with_document(change))
    with pytest.raises(StateError) as caught:
        read(file)
    assert caught.value.message == snapshot(file, "slurm.json", *problem)


def node(**values: object) -> Callable[[dict[str, Any]], object]:
    return lambda document: document["cluster"]["nodes"][0].update(values)


@pytest.mark.parametrize(
    ("change", "problem"),
    [
        (lambda d: d["cluster"].update(uuid="../x"), ["../x", "UUID"]),
        (lambda d: d["cluster"].update(name="other"), ["slurm", "other"]),
        (node(public_ip="-oProxyCommand=x"), ["compute001"]),
        (node(public_ip="a b"), ["compute001"]),
        (node(host_keys=["ssh-ed25519 AAAA\n* ssh-rsa BBBB"]), ["compute001"]),
        (node(name="../x"), ["../x"]),
        (node(spec={**codec.plain(SPEC), "image_user": "-l"}), ["compute001"]),
        (node(ssh_port=-5), ["compute001", "-5"]),
        (node(spec={**codec.plain(SPEC), "kind": "\x1b[31mx\n"}), ["?[31mx?"]),
        (node(spec={**codec.plain(SPEC), "flavor": "a\nb"}), ["a?b"]),
        (lambda d: d["cluster"].update(kinds=["a" * 300]), ["a" * 300]),
        (lambda d: d["cluster"].update(template="a\n\x1b[31mRED"), ["a??[31mRED"]),
    ],
)
def test_invalid_cluster_record_is_rejected(
    file: Path, change: Callable[[dict[str, Any]], object], problem: list[str], snapshot: Snapshot
) -> None:
    assert rejection_message(file, with_document(change)) == snapshot(*problem)


def test_invalid_cluster_name_is_rejected(file: Path, snapshot: Snapshot) -> None:
    data = with_document(lambda d: d["cluster"].update(name="-x"), name="-x.json")
    assert rejection_message(file, data) == snapshot("-x")


@pytest.mark.parametrize(
    ("archive", "problem"),
    [
        (replace(FULL, private_key=b"hello"), []),
        (replace(FULL, public_key=b"ssh-rsa AAAA\nssh-rsa BBBB\n"), []),
    ],
)
def test_invalid_key_is_rejected(
    file: Path, archive: Archive, problem: list[str], snapshot: Snapshot
) -> None:
    assert rejection_message(file, write(archive, b"")) == snapshot(*problem)


def test_excessively_nested_record_is_rejected(file: Path, snapshot: Snapshot) -> None:
    deep: list[Any] = []
    for _ in range(700 if sys.version_info < (3, 12) else 1200):  # 3.12 inlines comprehensions
        deep = [deep]
    data = with_document(lambda d: d["cluster"].update(extra={"x": deep}))
    assert rejection_message(file, data) == snapshot("slurm.json")


# -- anything whatever -----------------------------------------------------------------------------


def assert_loaded_or_rejected(file: Path, data: bytes) -> None:
    file.write_bytes(data)
    rejection_message = _refusal(file)
    if rejection_message:
        assert str(file) in rejection_message.message
        assert rejection_message.message.isprintable()
        assert rejection_message.hint


def _refusal(file: Path) -> StateError | None:
    try:
        read(file)
    except StateError as error:
        return error
    return None


ANYTHING = settings(
    max_examples=60,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)


@ANYTHING
@given(data=st.binary(max_size=300))
def test_arbitrary_bytes_are_rejected_with_the_file_name(file: Path, data: bytes) -> None:
    assert_loaded_or_rejected(file, data)


@ANYTHING
@given(data=damaged(WHOLE) | damaged(original()))
def test_corrupt_archive_is_loaded_or_cleanly_rejected(file: Path, data: bytes) -> None:
    assert_loaded_or_rejected(file, data)


@ANYTHING
@given(data=st.data())
def test_archive_with_a_corrupt_member_is_loaded_or_cleanly_rejected(file: Path, data: st.DataObject) -> None:
    with zipfile.ZipFile(io.BytesIO(data.draw(st.sampled_from([WHOLE, original()])))) as archive:
        members = {name: archive.read(name) for name in archive.namelist()}
    name = data.draw(st.sampled_from(sorted(members)))
    members[name] = data.draw(damaged(members[name]))
    assert_loaded_or_rejected(file, packed(*members.items()))


OURS = codec.encode(CLUSTER) | {"archive": {"version": 1, "left_out": []}}
THEIRS = yaml.safe_load((ORIGINAL / "slurm.yaml").read_text())


@ANYTHING
@given(document=altered(OURS) | altered(THEIRS) | JSON)
def test_arbitrary_document_is_loaded_or_cleanly_rejected(file: Path, document: Any) -> None:
    assert_loaded_or_rejected(file, packed(("slurm.json", json.dumps(document).encode())))


def test_reading_an_archive_writes_no_files(tmp_path: Path) -> None:
    folder = tmp_path / "here"
    folder.mkdir()
    (folder / "slurm.zip").write_bytes(WHOLE)
    shutil.copystat(folder, folder)
    before = folder.stat().st_mtime_ns
    read(folder / "slurm.zip")
    assert folder.stat().st_mtime_ns == before
    assert [path.name for path in tmp_path.rglob("*")] == ["here", "slurm.zip"]
