"""Copy the events that a managed autoscaler has logged on the frontend into the local history."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from elasticluster.exceptions import ElastiClusterError

if TYPE_CHECKING:
    from elasticluster.cluster._mirror.client import Mirror
    from elasticluster.conf import Creator
    from elasticluster.state.history import History


def sync_history(creator: Creator, history: History, warn: Callable[[str], None]) -> Mirror | None:
    """Update the history of a cluster whose record is on its frontend, and return its mirror.

    A failure is only a warning, because the history is needed most when the cluster is broken.
    """
    try:
        if history.stopped or not creator.create_repository().store.load(history.name).stored_on:
            return None
        from elasticluster.cluster._core.handle import Handle

        handle = Handle.of(creator.load_cluster(history.name))
        if stale := handle.sync():
            warn(stale)
        elif reason := history.check_writable():
            warn(f"the events on the frontend cannot be copied: {reason}")
    except ElastiClusterError as error:
        warn(f"the history may lack recent events: {error.message.removesuffix('.')}")
        return None
    return handle.mirror
