"""In-memory cluster store."""

from __future__ import annotations

import contextlib
from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import Any
from weakref import WeakValueDictionary

from elasticluster.model import ClusterRecord
from elasticluster.naming import check_cluster_name
from elasticluster.state.checks import changed_nodes, check_same, not_found
from elasticluster.state.files import ClusterFiles


class MemoryStore(ClusterFiles):
    """Keeps cluster records in memory and their files in a temporary directory."""

    def __init__(self) -> None:
        super().__init__(None)
        self._records: dict[str, ClusterRecord] = {}
        self.objects: WeakValueDictionary[str, Any] = WeakValueDictionary()  # last Cluster saved, by name

    def __getstate__(self) -> dict[str, Any]:
        """Give a copy its own records, and this store's directory, which has the generated keys."""
        return {**vars(self), "path": self.path, "objects": None}

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state, objects=WeakValueDictionary())

    def names(self) -> list[str]:
        return sorted(self._records)

    def load(self, name: str) -> ClusterRecord:
        try:
            return self._records[check_cluster_name(name)]
        except KeyError as exc:
            raise not_found(name) from exc

    def save(self, cluster: ClusterRecord) -> None:
        stored = self._records.get(check_cluster_name(cluster.name))
        check_same(stored.uuid if stored else None, cluster)
        self._records[cluster.name] = cluster

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        nodes = changed_nodes(cluster, changed)
        stored = self._records.get(cluster.name, cluster)
        self.save(stored.with_nodes(*nodes) if stored.uuid == cluster.uuid else cluster)

    def delete(self, name: str) -> None:
        self._records.pop(check_cluster_name(name), None)
        self.delete_files(name)

    def lock(self, name: str) -> AbstractContextManager[None]:
        """Do nothing: no other process can see these clusters."""
        check_cluster_name(name)
        return contextlib.nullcontext()
