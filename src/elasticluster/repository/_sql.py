"""Database-backed cluster repository."""

from __future__ import annotations

import contextlib
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

from elasticluster.exceptions import ClusterLocked, ConfigurationError, UsageError
from elasticluster.repository._repository import _StoreRepository

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.state.sql import SqlStore


class SqlRepository(_StoreRepository):
    """Stores clusters in a database. Requires the ``sql`` extra.

    SQLite is for a single user. PostgreSQL can be shared, and locks clusters across hosts. Generated private
    keys stay in `storage_path`, so other hosts can list and stop such a cluster but cannot log in to it. The
    database does contain service passwords and provider arguments.

    Args:
        url: a SQLAlchemy URL, ``sqlite:///PATH`` or ``postgresql://USER@HOST/DATABASE``.
        storage_path: local directory for keys, known-hosts files and traces, created with mode 0700 on first
            use. Defaults to a per-database directory under ``~/.elasticluster/databases``.

    Raises:
        ConfigurationError: the URL is invalid, or SQLAlchemy or the driver is not installed.
    """

    def __init__(self, url: str, storage_path: str | None = None) -> None:
        self._sql = _open_store(url, storage_path)
        self.storage_path = str(self._sql.path)
        self._url = url
        super().__init__(self._sql)

    def __getstate__(self) -> dict[str, Any]:
        """Leave out the database engine, which belongs to this process."""
        return {**vars(self), "_url": self.url, "_sql": None, "store": None}

    def __setstate__(self, state: dict[str, Any]) -> None:
        store = _open_store(state["_url"], state["storage_path"])
        vars(self).update(state, _sql=store, store=store)

    @property
    def place(self) -> str:
        """The database URL, without the password."""
        return self._sql.place

    @property
    def url(self) -> str:
        """The URL with which another process can open the database. It may contain a password."""
        return self._url if self.is_shared else self.place

    @property
    def is_shared(self) -> bool:
        return not self.place.startswith("sqlite")

    def get(self, name: str) -> Cluster:
        """Load a cluster and refresh its local known-hosts file.

        An existing file is left unchanged while another command holds the lock, because it may be newer than
        the stored record.

        Raises:
            ClusterNotFound: the cluster does not exist.
        """
        from elasticluster.ssh.hostkeys import known_hosts, write_known_hosts

        cluster = super().get(name)
        path = Path(cluster.known_hosts_file)
        if known_hosts(cluster.record) == (path.read_bytes() if path.exists() else b""):
            return cluster
        if not path.exists():
            write_known_hosts(cluster.record, cluster.known_hosts_file)
            return cluster
        with contextlib.suppress(ClusterLocked), self._sql.lock(name):
            cluster = super().get(name)
            write_known_hosts(cluster.record, cluster.known_hosts_file)
        return cluster

    def migrate_cluster(
        self, cluster: Cluster | str, to: str | None = None, *, dry_run: bool = False
    ) -> NoReturn:
        """Raise :class:`UsageError`, because only state files can be migrated."""
        raise UsageError(
            f"Clusters in the database {self.place} do not need to be migrated.",
            hint="They are upgraded automatically the next time they are saved.",
        )


def _open_store(url: str, storage_path: str | None) -> SqlStore:
    try:
        from elasticluster.state.sql import SqlStore
    except ModuleNotFoundError as exc:
        from elasticluster._util.installer import suggest_extra

        raise ConfigurationError(
            f"Storing clusters in a database requires the Python package {exc.name}.",
            hint=suggest_extra("sql"),
        ) from exc
    return SqlStore(url, storage_path)
