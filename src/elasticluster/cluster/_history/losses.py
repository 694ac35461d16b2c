"""Log the dead nodes that a command comes across, once each."""

from __future__ import annotations

from collections.abc import Sequence

from elasticluster.cluster._history.recent import read_since_start
from elasticluster.engine.evidence import record_lost_instances
from elasticluster.engine.operation import Context
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeState
from elasticluster.state.history import History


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
