"""The engine's use of a third-party repository, tested with the example."""

import gc
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cluster import Cluster
from elasticluster.exceptions import ClusterNotFound, StateError
from elasticluster.repository import AbstractClusterRepository

EXAMPLE = Path(__file__).parents[3] / "examples/own-repository"


@pytest.fixture
def table(monkeypatch, tmp_path):
    monkeypatch.syspath_prepend(EXAMPLE)
    from table_repository import TableRepository

    return TableRepository(str(tmp_path / "table"))


def reopen(repository):
    """Reopen the repository, as another process would."""
    return type(repository)(repository.storage_path)


def store(where, name="slurm"):
    cluster = Cluster(name, repository=where)
    cluster.add_node("compute", "debian-13", "debian", "1cpu-1ram", "default")
    where.save_or_update(cluster)
    return cluster


def test_cluster_round_trips_through_a_third_party_repository(table):
    made = store(table)
    store(table, "another")
    assert reopen(table).get("slurm").record == made.record
    assert [cluster.name for cluster in reopen(table).get_all()] == ["another", "slurm"]
    reopen(table).delete(made)
    with pytest.raises(ClusterNotFound):
        table.get("slurm")


def test_example_repository_keeps_its_database_private_in_a_world_readable_directory(table, tmp_path):
    (tmp_path / "table").mkdir(mode=0o755)
    store(table)
    assert (tmp_path / "table" / "clusters.db").stat().st_mode & 0o077 == 0


def test_repository_with_only_the_required_methods_can_save_and_delete_clusters(table):
    record = store(table).record
    changed = record.with_nodes(replace(record.nodes[0], instance_id="i-1"))
    table.store.journal(changed, ["compute001"])
    assert reopen(table).store.load("slurm") == changed
    assert table.store.names() == ["slurm"]
    with table.store.lock("slurm"):
        table.store.delete("slurm")
        table.store.delete("slurm")
    assert reopen(table).store.names() == []


def test_key_files_are_stored_in_the_repository_directory(table, tmp_path):
    record = store(table).record
    key = table.store.key_pair(record)
    assert Path(key.private_path).parent == tmp_path / "table"
    assert reopen(table).store.key_pair(record) == key
    table.store.delete("slurm")
    assert [path.name for path in (tmp_path / "table").iterdir()] == ["clusters.db"]


def test_repository_without_a_directory_uses_temporary_files():
    class Nowhere(AbstractClusterRepository):
        def save_or_update(self, cluster): ...

        def get(self, name):
            raise ClusterNotFound(name)

        def get_all(self):
            return []

        def delete(self, cluster): ...

    repository = Nowhere()
    record = Cluster("slurm", repository=repository).record
    private = Path(repository.store.key_pair(record).private_path)
    assert private.exists()
    del repository
    gc.collect()
    assert not private.exists()


@pytest.mark.parametrize(
    ("document", "problem"),
    [
        ({}, []),
        ({"version": 1, "cluster": 7}, []),
    ],
)
def test_invalid_cluster_document_is_rejected(table, document, problem, snapshot: Snapshot):
    with pytest.raises(StateError) as caught:
        table.from_document(document, "row 5")
    assert caught.value.message == snapshot("row", "5", *problem)
