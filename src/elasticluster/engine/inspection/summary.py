"""Summarize a cluster's state in one word, without querying the cloud or locking the cluster."""

from __future__ import annotations

import fcntl
import json
import time
from enum import StrEnum
from pathlib import Path
from typing import TYPE_CHECKING

from elasticluster.model import SET_UP, ClusterRecord, NodeState

if TYPE_CHECKING:
    from elasticluster.engine.ports import ClusterStore


class ClusterState(StrEnum):
    STARTING = "starting"
    RESUMING = "resuming"
    CONFIGURING = "configuring"
    RESIZING = "resizing"
    PAUSING = "pausing"
    RUNNING = "running"
    PAUSED = "paused"
    EXPIRED = "expired"  # past its lifetime or budget, so the nodes should have powered off
    DEGRADED = "degraded"  # ready, although some nodes failed
    FAILED = "failed"
    UNCONFIGURED = "unconfigured"
    INCOMPLETE = "incomplete"  # has no nodes, or some that never came up
    UNHEALTHY = "unhealthy"  # a live check found problems
    UNKNOWN = "unknown"  # a live check could not be completed

    @property
    def in_progress(self) -> bool:
        """Whether a command is changing the cluster."""
        return self in _STATE_BY_ACTION.values()

    @property
    def coming_up(self) -> bool:
        return self in (ClusterState.STARTING, ClusterState.RESUMING)


_STATE_BY_ACTION = {
    "start": ClusterState.STARTING,
    "resume": ClusterState.RESUMING,
    "setup": ClusterState.CONFIGURING,
    "resize": ClusterState.RESIZING,
    "remove": ClusterState.RESIZING,
    "autoscale": ClusterState.RESIZING,
    "pause": ClusterState.PAUSING,
}


def read_state(cluster: ClusterRecord, store: ClusterStore) -> ClusterState:
    """Return the operation in progress on this computer or, if there is none, the stored state."""
    return _read_operation(store.trace_path(cluster.name)) or get_stored_state(cluster)


def get_stored_state(cluster: ClusterRecord) -> ClusterState:
    nodes = [node for node in cluster.nodes if node.staying]
    if cluster.paused:
        return ClusterState.PAUSED
    if (deadline := get_deadline(cluster)) and deadline <= time.time():
        return ClusterState.EXPIRED
    if any(node.state is NodeState.DOWN for node in nodes):
        return ClusterState.DEGRADED if cluster.ready else ClusterState.FAILED
    if not nodes or not all(node.usable for node in nodes):
        return ClusterState.INCOMPLETE
    return ClusterState.RUNNING if all(node.state in SET_UP for node in nodes) else ClusterState.UNCONFIGURED


def was_set_up(cluster: ClusterRecord) -> bool:
    """Return whether setup has ever been started on the cluster.

    Stored secrets show that it has, because the first setup generates them. Node states are checked too,
    since `export` may omit the secrets.
    """
    return bool(cluster.secrets) or any(node.state in SET_UP for node in cluster.nodes)


def get_deadline(cluster: ClusterRecord) -> float | None:
    """Return the time at which the lifetime or the budget runs out, whichever is first."""
    budget = cluster.timers.budget_deadline if cluster.ledger.meters else None
    return min(filter(None, (cluster.timers.expires, budget)), default=None)


def _read_operation(trace_path: str) -> ClusterState | None:
    """Detect a running operation by the lock on its trace file.

    Probing the cluster's own lock could make a concurrent command fail.
    """
    try:
        with Path(trace_path).open("rb") as trace:
            try:
                fcntl.flock(trace, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                return _STATE_BY_ACTION[json.loads(trace.readline())["action"]]
    except (OSError, ValueError, KeyError):
        return None
    return None
