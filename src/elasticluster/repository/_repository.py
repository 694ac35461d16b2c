"""Built-in repositories and the adapter for third-party repositories."""

from __future__ import annotations

import hashlib
import logging
import os
import weakref
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster.exceptions import ClusterNotFound
from elasticluster.model import ClusterRecord
from elasticluster.repository._owner import Ownership
from elasticluster.state.checks import load_readable
from elasticluster.state.codec import decode, encode
from elasticluster.state.directory import SUFFIXES
from elasticluster.state.files import ClusterFiles
from elasticluster.state.memory import MemoryStore
from elasticluster.state.store import Conversion, DiskStore

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.cluster._core.handle import Handle
    from elasticluster.engine.ports import ClusterStore
    from elasticluster.state.history import Histories


_log = logging.getLogger("elasticluster")


class AbstractClusterRepository(ABC):
    """Base class for repositories. Subclasses implement the four abstract methods.

    A cluster is saved many times while it starts, and each save must be durable when it returns. Subclasses
    are responsible for locking between processes. Use :meth:`to_document` and :meth:`from_document` to
    convert clusters to and from JSON-compatible data.

    Generated keys, known-hosts files and traces are stored in the directory given by the `storage_path`
    attribute. Without that attribute, they are deleted when the process exits. Histories are stored there
    too, or else under ``~/.elasticluster/repositories``.
    """

    @abstractmethod
    def save_or_update(self, cluster: Cluster) -> None:
        """Create or update a cluster's record."""

    @abstractmethod
    def get(self, name: str) -> Cluster:
        """Load a cluster by name.

        Raises:
            ClusterNotFound: the cluster does not exist.
        """

    @abstractmethod
    def get_all(self) -> list[Cluster]:
        """Return all stored clusters."""

    @abstractmethod
    def delete(self, cluster: Cluster) -> None:
        """Delete a cluster's record."""

    def to_document(self, cluster: Cluster) -> dict[str, Any]:
        """Convert a cluster, including its secrets, to JSON-compatible data.

        Raises:
            StateError: the cluster contains a value that is not JSON-serializable.
        """
        return encode(cluster.record)

    def from_document(self, document: Any, source: str = "") -> Cluster:
        """Rebuild a cluster from a document written by this or an earlier version.

        Args:
            document: the result of :meth:`to_document`.
            source: the document's location, for error messages.

        Raises:
            StateError: the document is invalid or was written by a newer version.
        """
        return _build_cluster(decode(document, source or f"The record in {self.place}"), self)

    @cached_property
    def store(self) -> ClusterStore:
        """The record store that the engine uses."""
        return _RepositoryAdapter(self)

    @property
    def histories(self) -> Histories:
        """The event logs and usage data of running and stopped clusters."""
        from elasticluster.state.history import Histories

        return Histories(self._history_directory, self.store.load)

    @property
    def _history_directory(self) -> Path:
        if directory := getattr(self, "storage_path", None):
            return Path(directory).expanduser().absolute()
        place = hashlib.sha256(self.place.encode(errors="surrogateescape")).hexdigest()[:8]
        return Path("~/.elasticluster/repositories", place).expanduser()

    def storage_file(self, name: str) -> str | None:
        """Return the path of a cluster's state file, or None if it has none."""
        return None

    @property
    def owner(self) -> str:
        """Owner of new clusters: ``user@host`` and a hash of the machine ID and the storage location."""
        return self._ownership.find(self._list_stored_owners)

    def pin_owner(self, owner: str) -> None:
        """Store the owner ID, so that volumes are still found after the host or user is renamed.

        IDs from another machine or location are ignored: if a copy of the storage directory shared the
        original's owner, ``gc`` in one would delete the other's clusters.
        """
        self._ownership.pin(owner)

    def adopt_owner(self, owner: str, *, dry_run: bool = False) -> None:
        """Switch to an owner ID that this storage location had before, for example under another host name.

        Args:
            dry_run: only check the ID.

        Raises:
            UsageError: the ID belongs to another location or machine ID.
        """
        self._ownership.adopt(owner, dry_run=dry_run)

    @property
    def _ownership(self) -> Ownership:
        directory = getattr(self, "storage_path", None)
        return Ownership(self.place, Path(directory).expanduser() if directory else None)

    def _list_stored_owners(self) -> list[str]:
        return [record.owner for record in load_readable(self.store.names(), self.store.load, _log.debug)]

    @property
    def is_shared(self) -> bool:
        """Whether other users can write records. If so, stored cloud endpoints cannot be trusted."""
        return False

    @property
    def place(self) -> str:
        """Human-readable storage location."""
        return f"{type(self).__module__}.{type(self).__qualname__}"


class _StoreRepository(AbstractClusterRepository):
    """A repository backed by a built-in store."""

    def __init__(self, store: ClusterStore) -> None:
        self.__dict__["store"] = store

    def save_or_update(self, cluster: Cluster) -> None:
        if cluster.record.stored_on and cluster.repository.place == self.place:
            handle = _get_handle(cluster)
            with handle.lock():
                handle.store.save(cluster.record)
        else:
            self.store.save(cluster.record)
        cluster.saved()

    def get(self, name: str) -> Cluster:
        return _build_cluster(self.store.load(name), self)

    def get_all(self) -> list[Cluster]:
        """Return all stored clusters, skipping unreadable ones with a warning."""
        return [*load_readable(self.names(), self.get, _log.warning)]

    def names(self) -> list[str]:
        """Return the sorted names of all stored clusters, including unreadable ones."""
        return self.store.names()

    def delete(self, cluster: Cluster) -> None:
        """Delete a cluster's record. Its instances keep running."""
        self.store.delete(cluster.name)

    def take_key(self, former: str, name: str) -> None:
        """Move a renamed cluster's generated key pair, if any, to the new name."""
        self.store.take_key(former, name)


class MemRepository(_StoreRepository):
    """Stores clusters in memory. Records are lost when the process exits, but instances keep running."""

    def __init__(self) -> None:
        self._memory = MemoryStore()
        super().__init__(self._memory)
        weakref.finalize(self, warn_about_running_instances, self.store)

    def save_or_update(self, cluster: Cluster) -> None:
        """Store a cluster.

        If the cluster is new and was created without a repository, this becomes its repository.
        """
        repository = cluster.repository
        if repository is _get_handle(cluster).default_repository and not repository.store.names():
            cluster.repository = self
        super().save_or_update(cluster)

    def get(self, name: str) -> Cluster:
        """Return the Cluster object that was saved under `name`.

        If that object has unsaved changes, return a new object built from the stored record.
        """
        loaded = super().get(name)
        saved: Cluster = self._memory.objects.get(name, loaded)
        return saved if saved.repository is self and saved.record == loaded.record else loaded

    @property
    def place(self) -> str:
        """Storage location, identified by the process ID."""
        return f"memory of process {os.getpid()}"

    @property
    def _history_directory(self) -> Path:
        return self._memory.path


class DiskRepository(_StoreRepository):
    """Base class for durable, single-user file repositories. Use one of its subclasses.

    Args:
        storage_path: storage directory, created with mode 0700 if missing.
        default: format for new clusters, or a callable that returns it. Defaults to the first of
            :attr:`forms`.

    Attributes:
        forms: the formats that this repository reads.

    Raises:
        ConfigurationError: the format is unknown.
    """

    forms: tuple[str, ...] = ("yaml", "json", "pickle")

    def __init__(self, storage_path: str, default: str | Callable[[], str] | None = None) -> None:
        self.storage_path = os.path.abspath(os.path.expanduser(storage_path))  # noqa: PTH100, PTH111 - the API promises a str
        self._disk = DiskStore(self.storage_path, self.forms, default)
        super().__init__(self._disk)

    @property
    def place(self) -> str:
        """Path of the storage directory."""
        return self.storage_path

    def storage_file(self, name: str) -> str | None:
        """Return the path of a cluster's state file, or None if the cluster is not stored here."""
        paths = (Path(self.storage_path, f"{name}{SUFFIXES[form]}") for form in self.forms)
        return next((str(path) for path in paths if path.exists()), None)

    def migrate_cluster(
        self, cluster: Cluster | str, to: str | None = None, *, dry_run: bool = False
    ) -> Conversion:
        """Atomically migrate a cluster's state file to the current version and the given format.

        A version 1.x file is backed up in the same directory.

        Args:
            to: ``json``, ``yaml`` or ``pickle``. Defaults to the format for new clusters.
            dry_run: return the planned conversion without performing it.

        Raises:
            ClusterNotFound: the cluster does not exist.
            ConfigurationError: this repository does not support the format.
            ClusterLocked: another command has locked the cluster.
        """
        name = cluster if isinstance(cluster, str) else cluster.name
        return self._disk.convert(name, to, dry_run=dry_run)


class JsonRepository(DiskRepository):
    """Stores each cluster in a JSON file and a journal."""

    forms = ("json",)


class YamlRepository(DiskRepository):
    """Stores each cluster in a YAML file and a journal."""

    forms = ("yaml",)


class PickleRepository(DiskRepository):
    """Stores each cluster in a pickle file and a journal.

    The pickle contains only plain data, and loading it never executes code.
    """

    forms = ("pickle",)


ClusterRepository = PickleRepository
"""Legacy alias of :class:`PickleRepository`."""


class MultiDiskRepository(DiskRepository):
    """Reads clusters in all formats and saves each in its existing format.

    Args:
        storage_path: storage directory, created with mode 0700 if missing.
        default_store: format for new clusters (``yaml``, ``json`` or ``pickle``), or a callable that returns
            it.

    Raises:
        ConfigurationError: the format is unknown.
    """

    def __init__(self, storage_path: str, default_store: str | Callable[[], str] = "yaml") -> None:
        super().__init__(storage_path, default_store)


class _RepositoryAdapter(ClusterFiles):
    """Adapts a third-party repository to the engine's store interface."""

    def __init__(self, repository: AbstractClusterRepository) -> None:
        path = getattr(repository, "storage_path", None)
        super().__init__(Path(path).expanduser().absolute() if path else None)
        if path:
            self.ensure_directory()
        self._repository = repository

    def names(self) -> list[str]:
        return sorted(cluster.name for cluster in self._repository.get_all())

    def load(self, name: str) -> ClusterRecord:
        return self._repository.get(name).record

    def save(self, cluster: ClusterRecord) -> None:
        self._repository.save_or_update(_build_cluster(cluster, self._repository))

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        self.save(cluster)

    def delete(self, name: str) -> None:
        self.delete_files(name)
        with suppress(ClusterNotFound, KeyError):  # already deleted
            self._repository.delete(self._repository.get(name))

    def lock(self, name: str) -> AbstractContextManager[None]:
        self.reject_alias(name, self.names)
        return nullcontext()


def warn_about_running_instances(store: ClusterStore) -> None:
    """Warn about clusters that still have instances when an in-memory store is discarded."""
    for name in store.names():
        count = sum(node.instance_id is not None for node in store.load(name).nodes)
        if count:
            _log.warning(
                "Discarding the in-memory record of cluster '%s'; %d instances are still running.",
                name,
                count,
            )


def _build_cluster(record: ClusterRecord, repository: AbstractClusterRepository) -> Cluster:
    from elasticluster.cluster import Cluster  # loads the engine, which `list` does not need

    return Cluster.from_record(record, repository)


def _get_handle(cluster: Cluster) -> Handle:
    from elasticluster.cluster._core.handle import Handle

    return Handle.of(cluster)
