"""List stored clusters and their last known states, without loading a provider."""

from __future__ import annotations

from collections.abc import Callable

from elasticluster.engine.inspection.summary import ClusterState, read_state
from elasticluster.model import ClusterRecord
from elasticluster.repository._repository import AbstractClusterRepository
from elasticluster.state.checks import load_readable


def list_records(repository: AbstractClusterRepository, warn: Callable[[str], None]) -> list[ClusterRecord]:
    """Return the readable records, and pass a message about each of the others to `warn`."""
    return [*load_readable(repository.store.names(), repository.store.load, warn)]


def read_cluster_state(repository: AbstractClusterRepository, record: ClusterRecord) -> ClusterState:
    """Return the operation in progress on this computer or, if there is none, the stored state."""
    return read_state(record, repository.store)
