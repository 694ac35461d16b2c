"""Log the dead nodes that a command comes across, once each."""

from __future__ import annotations

import contextlib
from collections.abc import Sequence
from typing import TYPE_CHECKING

from elasticluster.cluster._history.recent import read_since_start
from elasticluster.engine._accounting.spans import BILLED
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.evidence import record_lost_instances
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Context
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import OUT_OF_USE, ClusterRecord, Instance, InstanceState, NodeState
from elasticluster.state.history import History

if TYPE_CHECKING:
    from elasticluster.cluster._core.handle import Handle
    from elasticluster.engine.status import Status


def log_lost_nodes(
    history: History, cluster: ClusterRecord, context: Context, listing: Sequence[Instance], *, stopping: bool
) -> None:
    """Log the nodes of a reconciled record that have died, but not those that were shut down on purpose.

    Args:
        stopping: whether the caller is a `stop`, whose beginning has been logged.
    """
    alive = {item.id: item.state for item in listing if item.state is not InstanceState.TERMINATED}
    stops = [event for event in read_since_start(history) if event.details.get("action") == "stop"]
    if cluster.paused_by or len(stops) > stopping:  # a limit or another `stop` may have terminated them
        return
    nodes = [node for node in cluster.nodes if node.state is not NodeState.PAUSED and not node.failure]
    frontend = cluster.node(cluster.stored_on)
    if frontend and alive.get(frontend.instance_id or "") is not InstanceState.RUNNING:
        # Since this mirror was updated, workers may have left, or another computer paused it.
        paused = frontend.instance_id in alive and InstanceState.RUNNING not in alive.values()
        nodes = [] if paused else [frontend]
    record_lost_instances(cluster, context, listing, {node.name for node in nodes})


def log_status_losses(handle: Handle, status: Status) -> None:
    """Log the dead nodes that a status has found, after confirming that nothing has just removed them."""
    suspects = (item for item in status.nodes if item.instance_state not in BILLED and item.node.host_keys)
    if status.silent or status.operation or all(item.node.state in OUT_OF_USE for item in suspects):
        return
    with contextlib.suppress(ElastiClusterError):
        context = handle.context()
        listing = list_cluster_instances(status.cluster, context.provider, strict=True)
        if not status.stale:
            handle.mirror.refresh()
        if record := handle.read():  # a removal is recorded first, so the listing must be the older one
            record = reconcile(record, context, listing)
            log_lost_nodes(handle.history, record, context, listing, stopping=False)
