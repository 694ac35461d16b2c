"""Take back what a run has made, and nothing else."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace

from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.losses import find_data
from elasticluster.engine.operation import Operation
from elasticluster.engine.plan import instances_of
from elasticluster.engine.removal import find_busy_nodes
from elasticluster.engine.stop import stop_cluster
from elasticluster.exceptions import CloudProviderError, ElastiClusterError
from elasticluster.model import SET_UP, NodeRecord, Report, Verdict


def rollback(operation: Operation, report: Report | None = None) -> Report:
    """Destroy what a run has made; a cluster that was not known before it is forgotten.

    Instances that were there before, and what they share with those of this run, stay as they are. What
    cannot be destroyed is told, and kept for `stop`.
    """
    if not operation.fresh:
        return rollback_instances(operation, report)
    return _report(
        operation,
        report,
        _destroy_and_warn(operation, lambda: stop_cluster(operation.cluster, operation.context)),
    )


def rollback_instances(operation: Operation, report: Report | None = None) -> Report:
    if in_use := _find_nodes_in_use(operation):
        operation.made -= in_use
        names = " ".join(sorted(in_use))
        operation.warn(
            f"Keeping new nodes that may already hold jobs or data: {names}. "
            "`remove-node` drains and destroys them."
        )
    nodes = [node for node in operation.cluster.nodes if begun(node) and node.name in operation.made]
    return _report(
        operation, report, _destroy_and_warn(operation, lambda: _destroy_instances(operation, nodes))
    )


def _find_nodes_in_use(operation: Operation) -> set[str]:
    """Return the new nodes to which running services may have given jobs or data during the setup."""
    if not (operation.joined and operation.made):
        return set()
    cluster, context = operation.cluster, operation.context
    holders = {name for data in find_data(cluster, context) if data.movable for name in data.nodes}
    try:
        busy = set(find_busy_nodes(cluster, context))
    except ElastiClusterError:
        busy = {node.name for node in cluster.nodes if node.state in SET_UP}
    reached = {node.name for node in cluster.nodes if node.host_keys}
    return operation.made & reached & (holders | busy)


def begun(node: NodeRecord) -> bool:
    """Return whether an instance was ever asked for."""
    return bool(node.batch or node.instance_id)


def _destroy_and_warn(operation: Operation, destroy: Callable[[], dict[str, str]]) -> dict[str, str]:
    try:
        left = destroy()
    except CloudProviderError as error:
        left = dict.fromkeys(sorted(operation.made), str(error))
    for what, reason in left.items():
        operation.warn(
            f"{what} could not be destroyed: {reason} "
            f"`elasticluster stop {operation.cluster.name}` destroys the whole cluster and its data."
        )
    return left


def _report(operation: Operation, report: Report | None, left: Collection[str]) -> Report:
    gone = [
        node.name for node in operation.cluster.nodes if node.name in operation.made and node.name not in left
    ]
    nodes = tuple(
        NodeRecord(name=node.name, spec=node.spec) if node.name in gone else node
        for node in operation.cluster.nodes
    )
    operation.cluster = replace(operation.cluster, nodes=nodes)
    base = report or Report(cluster=operation.cluster, verdict=Verdict.NOT_READY)
    if left and operation.cluster.name in operation.context.store.names():
        operation.save()
    return replace(base, cluster=operation.cluster, undone=tuple(gone))


def _destroy_instances(operation: Operation, nodes: list[NodeRecord]) -> dict[str, str]:
    instances = instances_of(
        operation.cluster,
        [node.name for node in nodes],
        list_cluster_instances(operation.cluster, operation.context.provider),
    )
    failed = operation.context.provider.stop_instances(
        [instance for instance in instances.values() if instance]
    )
    left = {name: str(failed[instance]) for name, instance in instances.items() if instance in failed}
    operation.update(NodeRecord(name=node.name, spec=node.spec) for node in nodes if node.name not in left)
    operation.save()
    return left


def delete_record(operation: Operation) -> None:
    """Remove every trace of a cluster of which no instance was made; keep it if something may be left."""
    try:
        if operation.preparing:
            operation.context.provider.release(operation.cluster.uuid)
    except CloudProviderError as error:
        operation.warn(
            f"{error.message} What was begun is kept: "
            f"`elasticluster stop {operation.cluster.name}` removes it."
        )
        return
    operation.context.store.delete(operation.cluster.name)
