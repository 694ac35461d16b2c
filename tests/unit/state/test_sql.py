"""Behavior specific to the SQL store."""

from __future__ import annotations

import json
import os
import sqlite3
import stat
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ClusterNotFound, ConfigurationError, StateError
from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec
from elasticluster.state.sql import SqlStore

SPEC = NodeSpec(kind="compute", image_id="debian-13", image_user="debian", flavor="1cpu-1ram")
NODES = (NodeRecord(name="compute001", spec=SPEC), NodeRecord(name="compute002", spec=SPEC))
CLUSTER = ClusterRecord(
    uuid="11111111-2222-3333-4444-555555555555",
    name="slurm",
    template="slurm",
    cloud=ComponentRef(type="docker"),
    setup=ComponentRef(type="ansible"),
    kinds=("compute",),
    nodes=NODES,
)


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "new" / "clusters.db"


@pytest.fixture
def store(file: Path, tmp_path: Path) -> SqlStore:
    return SqlStore(f"sqlite:///{file}", str(tmp_path / "files"))


def change(file: Path, statement: str, *values: object) -> None:
    """Modify the database directly, bypassing the store."""
    with sqlite3.connect(file) as database:
        database.execute(statement, values)
    database.close()


def test_database_and_directories_are_private(store: SqlStore, file: Path) -> None:
    store.save(CLUSTER)
    assert [stat.S_IMODE(path.stat().st_mode) for path in (file, file.parent, store.path)] == [
        0o600,
        0o700,
        0o700,
    ]


def test_reading_does_not_create_a_database(store: SqlStore, file: Path) -> None:
    assert store.names() == []
    store.delete("slurm")
    assert not file.parent.exists()


def test_reading_does_not_create_tables_in_a_foreign_database(store: SqlStore, file: Path) -> None:
    file.parent.mkdir()
    change(file, "CREATE TABLE bookmarks (url TEXT)")
    before = file.read_bytes()
    assert store.names() == []
    with pytest.raises(ClusterNotFound):
        store.load("slurm")
    assert file.read_bytes() == before


def test_symlinked_database_uses_the_same_lock_file(store: SqlStore, file: Path, tmp_path: Path) -> None:
    store.save(CLUSTER)
    (tmp_path / "link.db").symlink_to(file)
    linked = SqlStore(f"sqlite:///{tmp_path}/link.db", str(tmp_path))
    with linked.lock("slurm"):
        assert [path.name for path in file.parent.glob("*.lock")] == ["clusters.db.slurm.lock"]


def test_equivalent_database_urls_map_to_the_same_local_directory() -> None:
    urls = ("me@localhost/c", "me:pw@localhost:5432/c", "127.0.0.1/c", "LOCALHOST/c?sslmode=prefer", "/c")
    folders = {SqlStore(f"postgresql://{url}").path.name for url in urls}
    assert len(folders) == 1
    others = {SqlStore(f"postgresql://{url}").path.name for url in ("h/c", "localhost:5433/c", "localhost/d")}
    assert len(folders | others) == 4


def test_generated_private_key_is_not_in_the_database(store: SqlStore, file: Path) -> None:
    store.save(CLUSTER)
    private = Path(store.key_pair(CLUSTER).private_path)
    assert private.parent == store.path
    assert private.read_bytes().splitlines()[1] not in file.read_bytes()


def test_each_database_has_a_separate_local_directory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    one, other = (SqlStore(f"sqlite:///~/{name}/my clusters.db") for name in "ab")
    assert one.place == f"sqlite:///{tmp_path}/a/my clusters.db"
    assert one.path.parent == other.path.parent == tmp_path / ".elasticluster/databases"
    assert one.path.name.startswith("my-clusters.db-")
    assert one.path != other.path


def test_journal_writes_only_the_changed_node(store: SqlStore, file: Path) -> None:
    store.save(CLUSTER)
    change(file, "UPDATE elasticluster_nodes SET document = 'untouched' WHERE name = 'compute002'")
    store.journal(CLUSTER.with_nodes(replace(NODES[0], ssh_port=7)), ["compute001"])
    with sqlite3.connect(file) as database:
        stored = dict(database.execute("SELECT name, document FROM elasticluster_nodes").fetchall())
    database.close()
    assert stored["compute002"] == "untouched"
    assert json.loads(stored["compute001"])["ssh_port"] == 7


def test_node_added_through_the_journal_is_loaded_after_existing_nodes(store: SqlStore) -> None:
    store.save(CLUSTER)
    added = replace(NODES[0], name="another001")
    store.journal(replace(CLUSTER, nodes=(added, *NODES)), ["another001"])
    assert [node.name for node in store.load("slurm").nodes] == ["compute001", "compute002", "another001"]


def test_legacy_record_is_upgraded(store: SqlStore, file: Path) -> None:
    store.save(CLUSTER)
    old = json.loads(json.dumps(_row(file)))
    del old["start_failure"]
    change(file, "UPDATE elasticluster_clusters SET version = 1, document = ?", json.dumps(old))
    assert store.load("slurm") == CLUSTER
    store.journal(CLUSTER, ["compute001"])
    assert _row(file)["start_failure"] == "keep"


def _row(file: Path) -> dict[str, object]:
    with sqlite3.connect(file) as database:
        (document,) = database.execute("SELECT document FROM elasticluster_clusters").fetchone()
    database.close()
    found: dict[str, object] = json.loads(document)
    return found


def test_newer_record_is_neither_read_nor_overwritten(
    store: SqlStore, file: Path, snapshot: Snapshot
) -> None:
    store.save(CLUSTER)
    change(file, "UPDATE elasticluster_clusters SET version = 99")
    for use in (
        lambda: store.load("slurm"),
        lambda: store.save(CLUSTER),
        lambda: store.journal(CLUSTER, ["compute001"]),
    ):
        with pytest.raises(StateError) as caught:
            use()
        assert caught.value.message == snapshot("slurm", f"sqlite:///{file}")


@pytest.mark.parametrize(
    ("document", "problem"),
    [
        ("{", ["JSON", "1", "2"]),
        ("[]", []),
    ],
)
def test_corrupt_record_is_reported(
    store: SqlStore, file: Path, document: str, problem: list[str], snapshot: Snapshot
) -> None:
    store.save(CLUSTER)
    change(file, "UPDATE elasticluster_clusters SET document = ?", document)
    with pytest.raises(StateError) as caught:
        store.load("slurm")
    assert caught.value.message == snapshot("slurm", f"sqlite:///{file}", *problem)
    assert store.names() == ["slurm"]


def test_newer_schema_version_is_rejected(store: SqlStore, file: Path, snapshot: Snapshot) -> None:
    store.save(CLUSTER)
    change(file, "UPDATE elasticluster_schema SET version = ?", 2)
    with pytest.raises(StateError) as caught:
        SqlStore(f"sqlite:///{file}").names()
    assert caught.value.message == snapshot(f"sqlite:///{file}", "2", "1")


@pytest.mark.requires("root")
def test_database_owned_by_another_user_is_rejected(store: SqlStore, file: Path, snapshot: Snapshot) -> None:
    store.save(CLUSTER)
    os.chown(file, 65534, -1)
    for use in (store.names, lambda: SqlStore(f"sqlite:///{file}").save(CLUSTER)):
        with snapshot.raises(StateError, "user"):
            use()


def test_non_database_file_is_reported(file: Path, snapshot: Snapshot) -> None:
    file.parent.mkdir()
    file.write_text("something else")
    with pytest.raises(StateError) as caught:
        SqlStore(f"sqlite:///{file}").names()
    assert caught.value.message == snapshot(f"sqlite:///{file}")


def test_errors_do_not_contain_the_password(tmp_path: Path, closed_port: int) -> None:
    url = f"postgresql://user:s3cret@127.0.0.1:{closed_port}/clusters?password=s3cret&connect_timeout=1"
    store = SqlStore(url, str(tmp_path))
    for use in (store.names, lambda: store.save(CLUSTER), lambda: store.lock("slurm").__enter__()):
        with pytest.raises(StateError) as caught:
            use()
        shown = f"postgresql://user@127.0.0.1:{closed_port}/clusters?connect_timeout=1"
        assert f"{shown}: connection failed" in str(caught.value)
        assert "s3cret" not in str(caught.value)


@pytest.mark.parametrize(
    ("url", "message"),
    [
        ("sqlite://", ["URL", "sqlite://"]),
        ("sqlite:///:memory:", ["URL", "sqlite:///%3Amemory%3A"]),
        ("sqlite:///x.db?mode=ro", ["URL", "sqlite:///x.db?mode=ro", "mode"]),
        ("oracle://u:s3cret@h/x", ["oracle"]),
        ("postgresql+pg8000://u:s3cret@h/x", ["postgresql://u@h/x", "pg8000"]),
        ("postgresql+odd://h/x", ["postgresql://h/x", "sqlalchemy.dialects:postgresql.odd"]),
        ("postgresql://u:s3cret@h:port/x", ["URL"]),
        ("://", ["URL"]),
    ],
)
def test_invalid_url_is_rejected_immediately(url: str, message: list[str], snapshot: Snapshot) -> None:
    with pytest.raises(ConfigurationError) as caught:
        SqlStore(url)
    assert caught.value.message == snapshot(*message)
