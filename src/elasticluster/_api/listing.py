"""List the stored clusters and their last known states."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from elasticluster.config.values import is_database
from elasticluster.state.directory import list_names

if TYPE_CHECKING:
    from elasticluster.conf import Creator
    from elasticluster.engine.inspection.summary import ClusterState
    from elasticluster.model import ClusterRecord


def list_clusters(creator: Creator, warn: Callable[[str], None]) -> list[tuple[ClusterRecord, ClusterState]]:
    """Return the readable clusters. The code that reads records is loaded only if there may be one."""
    location = creator.storage_path
    with contextlib.suppress(ValueError):  # the repository reports an invalid URL
        if not is_database(location) and not list_names(Path(location).expanduser().absolute()):
            return []
    from elasticluster.repository._listing import list_records, read_cluster_state

    repository = creator.create_repository()
    return [(record, read_cluster_state(repository, record)) for record in list_records(repository, warn)]
