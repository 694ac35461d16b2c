"""SQL cluster store, with one row per cluster and one per node.

Records are stored as JSON, with the same versioning and validation as on disk. Key pairs, known-hosts files
and traces stay in a local directory, so private keys never reach the database.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import sqlalchemy as sa
from sqlalchemy.dialects import postgresql, sqlite

from elasticluster._util.hints import CommandLine
from elasticluster.model import ClusterRecord, Json, NodeRecord
from elasticluster.naming import check_cluster_name
from elasticluster.state import codec
from elasticluster.state.checks import changed_nodes, check_same, not_found
from elasticluster.state.clients import reject_earlier_clients
from elasticluster.state.database import METADATA, open_database
from elasticluster.state.files import ClusterFiles

_CLUSTERS = sa.Table(
    "elasticluster_clusters",
    METADATA,
    sa.Column("name", sa.String(200), primary_key=True),
    sa.Column("uuid", sa.String(36), nullable=False),
    sa.Column("version", sa.Integer, nullable=False),
    sa.Column("document", sa.Text, nullable=False),
)
_NODES = sa.Table(
    "elasticluster_nodes",
    METADATA,
    sa.Column("cluster", sa.String(200), primary_key=True),
    sa.Column("name", sa.String(200), primary_key=True),
    sa.Column("position", sa.Integer, nullable=False),
    sa.Column("document", sa.Text, nullable=False),
)
_CORRUPT_HINT = """\
Restore the cluster's rows from a database backup. If you have none, delete its record with the statements \
below. Its instances keep running, and `{adopt}` rebuilds the record.
  DELETE FROM elasticluster_nodes WHERE cluster = '{name}';
  DELETE FROM elasticluster_clusters WHERE name = '{name}';"""
_LOCAL_FILES_ROOT = Path("~/.elasticluster/databases")


class SqlStore(ClusterFiles):
    """Database-backed equivalent of :class:`.store.DiskStore`.

    Args:
        url: ``sqlite:///PATH`` or ``postgresql://USER@HOST/DATABASE``.
        path: local directory for keys, known-hosts files and traces, created on first use. Defaults to a
            per-database directory under ``~/.elasticluster/databases``.
        lock_timeout: seconds that a write waits for another process's lock.
    """

    def __init__(self, url: str, path: str | None = None, *, lock_timeout: float = 1.0) -> None:
        self._database = open_database(url)
        directory = Path(path) if path else _LOCAL_FILES_ROOT / _directory_name(self._database.identity)
        super().__init__(directory.expanduser().absolute())
        self._lock_timeout = lock_timeout

    @property
    def place(self) -> str:
        """URL of the database, without a password."""
        return self._database.place

    def names(self) -> list[str]:
        with self._database.begin_read() as connection:
            return sorted(connection.scalars(sa.select(_CLUSTERS.c.name))) if connection else []

    def load(self, name: str) -> ClusterRecord:
        try:
            return self._read(check_cluster_name(name))
        except codec.CorruptStateError as error:
            error.hint = _CORRUPT_HINT.format(name=name, adopt=CommandLine("adopt", name))
            raise

    def _read(self, name: str) -> ClusterRecord:
        rows = self._fetch_rows(name)
        if not rows or rows[0].version is None:
            raise not_found(name)
        source = self._format_source(name)
        cluster = _parse_json(rows[0].document, source)
        if not isinstance(cluster, dict):
            raise codec.corrupt(source, "expected a JSON object")
        cluster["nodes"] = [_parse_json(row.document, source) for row in rows[1:]]
        record = codec.decode({"version": rows[0].version, "cluster": cluster}, source)
        if record.name != name:
            raise codec.corrupt(source, f"it contains cluster `{record.name}`")
        return record

    def save(self, cluster: ClusterRecord) -> None:
        self.reject_alias(cluster.name, self.names)
        document = codec.encode(cluster)
        with self._database.begin_write(check_cluster_name(cluster.name), self._lock_timeout) as connection:
            self._check_overwrite(connection, cluster)
            self._write(connection, cluster, document)

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        nodes = changed_nodes(cluster, changed)
        with self._database.begin_write(check_cluster_name(cluster.name), self._lock_timeout) as connection:
            if self._check_overwrite(connection, cluster) != codec.CURRENT_VERSION:
                self._write(connection, cluster, codec.encode(cluster))
            elif nodes:
                self._upsert_nodes(connection, cluster.name, nodes)

    def delete(self, name: str) -> None:
        """Delete a cluster. The rows are deleted last, so an interrupted call can be retried."""
        self.reject_alias(name, self.names)
        with self._database.begin_read() as connection:
            if connection is None:
                self.delete_files(name)
                return
        with self._database.begin_write(name, self._lock_timeout) as connection:
            self.delete_files(name)
            _delete_rows(connection, name)

    def lock(self, name: str) -> AbstractContextManager[Any]:
        self.reject_alias(name, self.names)
        return self._database.lock(check_cluster_name(name))

    def check_upgrade(self, cluster: ClusterRecord) -> None:
        with self._database.begin_read() as connection:
            if connection:
                self._check_overwrite(connection, cluster)

    def _format_source(self, name: str) -> str:
        return f"Cluster `{name}` in {self.place}"

    def _fetch_rows(self, name: str) -> Sequence[sa.Row[Any]]:
        """Fetch the cluster and node rows in one statement, for a consistent view."""
        cluster_query = sa.select(
            sa.literal(-1).label("position"), _CLUSTERS.c.version, _CLUSTERS.c.document
        ).where(_CLUSTERS.c.name == name)
        node_query = sa.select(_NODES.c.position, sa.null(), _NODES.c.document).where(
            _NODES.c.cluster == name
        )
        with self._database.begin_read() as connection:
            query = sa.union_all(cluster_query, node_query).order_by("position")
            return connection.execute(query).all() if connection else []

    def _check_overwrite(self, connection: sa.Connection, cluster: ClusterRecord) -> int | None:
        """Check that the stored cluster may be overwritten; return its version, or None if absent.

        Raises:
            ClusterConflict: a different cluster has the same name.
            ClusterLocked: an earlier release is using the record.
            StateError: the record was written by a newer version.
        """
        query = sa.select(_CLUSTERS.c.uuid, _CLUSTERS.c.version).where(_CLUSTERS.c.name == cluster.name)
        row = connection.execute(query).one_or_none()
        check_same(row.uuid if row else None, cluster)
        if not row:
            return None
        version = codec.read_version({"version": row.version}, self._format_source(cluster.name))
        if version < codec.CURRENT_VERSION:
            reject_earlier_clients(self, cluster)
        return version

    def _write(self, connection: sa.Connection, record: ClusterRecord, document: dict[str, Json]) -> None:
        """Replace all of a cluster's rows."""
        name = record.name
        cluster = dict(document["cluster"])
        nodes = cluster.pop("nodes")
        self.ensure_directory()
        _delete_rows(connection, name)
        row = {"name": name, "uuid": record.uuid, "version": document["version"]}
        connection.execute(sa.insert(_CLUSTERS).values(**row, document=json.dumps(cluster)))
        rows = [
            {"cluster": name, "name": node["name"], "position": position, "document": json.dumps(node)}
            for position, node in enumerate(nodes)
        ]
        if rows:
            connection.execute(sa.insert(_NODES), rows)

    def _upsert_nodes(self, connection: sa.Connection, name: str, nodes: Sequence[NodeRecord]) -> None:
        """Update the rows of existing nodes and append new ones."""
        insert = sqlite.insert if connection.dialect.name == "sqlite" else postgresql.insert
        last = sa.select(sa.func.coalesce(sa.func.max(_NODES.c.position) + 1, 0))
        statement = insert(_NODES).values(position=last.where(_NODES.c.cluster == name).scalar_subquery())
        statement = statement.on_conflict_do_update(
            index_elements=[_NODES.c.cluster, _NODES.c.name],
            set_={"document": statement.excluded.document},
        )
        rows = [
            {"cluster": name, "name": node.name, "document": json.dumps(codec.plain(node))} for node in nodes
        ]
        connection.execute(statement, rows)


def _delete_rows(connection: sa.Connection, name: str) -> None:
    connection.execute(sa.delete(_NODES).where(_NODES.c.cluster == name))
    connection.execute(sa.delete(_CLUSTERS).where(_CLUSTERS.c.name == name))


def _parse_json(text: str, source: str) -> Json:
    try:
        return json.loads(text)
    except ValueError as exc:
        raise codec.corrupt(source, f"it is not valid JSON ({exc})") from exc


def _directory_name(identity: str) -> str:
    """Return a readable, unique directory name for a database."""
    readable = re.sub(r"[^A-Za-z0-9.]+", "-", identity.rpartition("/")[2]).strip("-.")
    return f"{readable}-{hashlib.sha256(identity.encode()).hexdigest()[:8]}"
