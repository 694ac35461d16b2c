"""Recovery from a corrupt database row."""

import sqlite3
from contextlib import closing

import pytest

from elasticluster.cluster import Cluster
from elasticluster.exceptions import StateError
from elasticluster.repository import SqlRepository


@pytest.mark.parametrize("damage", ["document = '{'", "document = '{}'", "version = 0"])
def test_suggested_sql_deletes_only_the_corrupt_cluster(tmp_path, damage):
    repository = SqlRepository(f"sqlite:///{tmp_path}/db", str(tmp_path))
    for name in ("bad", "good"):
        repository.save_or_update(Cluster(name, repository=repository))
    with closing(sqlite3.connect(tmp_path / "db")) as database:
        database.executescript(f"UPDATE elasticluster_clusters SET {damage} WHERE name = 'bad'")  # noqa: S608
        with pytest.raises(StateError) as caught:
            repository.get("bad")
        database.executescript(caught.value.hint.partition("\n")[2])
    assert repository.names() == ["good"]
