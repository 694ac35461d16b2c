"""Let a cluster grow and shrink while it is in use: the other nodes go on as they are."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.configure import StartOptions, configure, make_setup_job
from elasticluster.engine.connect import write_known_hosts
from elasticluster.engine.events import Phase
from elasticluster.engine.live import may_have_services, read_live_state
from elasticluster.engine.operation import Context, Operation, refuse_bake
from elasticluster.engine.plan import plan_start
from elasticluster.engine.rollback import begun, rollback_instances
from elasticluster.engine.start import bring_up_nodes, refresh_addresses
from elasticluster.engine.stop import delete_nodes
from elasticluster.exceptions import (
    ClusterError,
    ClusterSizeError,
    ConfigurationError,
    ElastiClusterError,
    KeypairError,
    NodeNotFound,
    SetupProviderError,
)
from elasticluster.model import SET_UP, ClusterRecord, NodeState, Report, SetupResult, Verdict


@dataclass(frozen=True, slots=True, kw_only=True)
class ShrinkOptions:
    """How to remove nodes.

    Attributes:
        configure: whether to take them out of the cluster's services first.
        force: do not wait for their jobs, and remove a node even if it could not be taken out.
        verbosity: 0 quiet … 4 everything.
    """

    configure: bool = True
    force: bool = False
    verbosity: int = 0


def add_nodes(
    cluster: ClusterRecord, context: Context, names: Collection[str], options: StartOptions
) -> Report:
    """Make new nodes, and take them into the cluster's services; the others but the masters are left alone.

    Where the others are not all set up, everything is.

    Raises:
        ClusterError: the cluster is paused.
        ElastiClusterError: nothing could be begun; the new nodes are not kept.
    """
    refuse_paused(cluster)
    operation = Operation.begin(cluster, context, names)
    operation.save()
    settled = _is_settled(cluster.without(names))
    try:
        bring_up_nodes(operation, options.max_parallel, names)
        report = configure(operation, options, names if settled else ())
    except ElastiClusterError:
        if options.stop_on_failure or not operation.made:
            _undo_growth(operation, cluster, names)
        raise
    if report.verdict is Verdict.NOT_READY and options.stop_on_failure:
        return _undo_growth(operation, cluster, names, report)
    return report


def remove_nodes(
    cluster: ClusterRecord, context: Context, names: Collection[str], options: ShrinkOptions
) -> ClusterRecord:
    """Take nodes out of the cluster's services, then destroy their instances and forget them.

    Until a node has left the services it is a part of the cluster; after that it is announced on disk as
    leaving, and whatever happens, the next `start` brings its removal to an end.

    Raises:
        ClusterConflict: the cluster is there only to make images.
        NodeNotFound: there is no node of one of the names.
        ClusterError: the cluster cannot do without one of them, or one could not be taken out or destroyed;
            the message names each.
    """
    refuse_bake(cluster)
    unknown = [name for name in names if cluster.node(name) is None]
    if unknown:
        raise NodeNotFound(f"Cluster '{cluster.name}' has no node {_shortened(unknown)}.")
    operation = Operation(cluster, context)
    failures: Mapping[str, str] = {}
    staying = [node.name for node in cluster.nodes if node.name in names and node.staying]
    if options.configure and staying:
        refuse_essential(cluster, context, staying)
        refresh_addresses(operation)
        failures = _remove_from_services(operation, staying, options)
    leaving = [node for node in cluster.nodes if node.name in names and node.name not in failures]
    operation.update(replace(node, state=NodeState.LEAVING, failure=None) for node in leaving)
    found = plan_start(
        operation.cluster, list_cluster_instances(cluster, context.provider, strict=True)
    ).leaving
    errors = delete_nodes(operation, {name: instance for name, instance in found.items() if name in names})
    write_known_hosts(operation)
    _raise_failures(cluster, failures, errors)
    return operation.cluster


def refresh_nodes(cluster: ClusterRecord, context: Context) -> ClusterRecord:
    operation = Operation(cluster, context)
    refresh_addresses(operation)
    return operation.cluster


def choose_nodes(
    cluster: ClusterRecord, context: Context, counts: Mapping[str, int], *, ask: bool = True
) -> dict[str, str]:
    """Choose which nodes to remove: those that are not usable, then idle ones, then busy ones; newest first.

    Returns:
        what each chosen node is at work on, by its name; empty if nothing.

    Raises:
        ClusterSizeError: a kind has fewer nodes than are to be removed.
        SetupProviderError: the services cannot be asked.
    """
    for kind, count in counts.items():
        have = sum(node.staying for node in cluster.of_kind(kind))
        if count > have:
            raise ClusterSizeError(
                f"Cluster '{cluster.name}' has {have} {kind} nodes; {count} cannot be removed.",
                hint=f"Its kinds of nodes: {_kinds(cluster)}.",
            )
    busy = find_busy_nodes(cluster, context) if ask and any(counts.values()) else {}
    chosen: dict[str, str] = {}
    for kind, count in counts.items():
        newest_first = [node for node in reversed(cluster.of_kind(kind)) if node.staying]
        newest_first.sort(key=lambda node: (node.name in busy, node.usable))
        chosen |= {node.name: busy.get(node.name, "") for node in newest_first[:count]}
    return chosen


def find_busy_nodes(cluster: ClusterRecord, context: Context) -> Mapping[str, str]:
    """Return what nodes are at work on, by name; idle ones are left out."""
    if not may_have_services(cluster):
        return {}
    live = read_live_state(cluster, context)
    if not live.running:
        return {}
    try:
        return context.setup.busy(make_setup_job(live.cluster, context, StartOptions()), context.tell)
    except KeypairError as error:
        raise SetupProviderError(
            f"The services of cluster '{cluster.name}' cannot be asked: {error.message}", hint=_FORCE
        ) from error


_FORCE = (
    "`--force` does not wait for jobs, which are lost then. Nodes whose data would be lost stay all the same."
)


def refuse_paused(cluster: ClusterRecord) -> None:
    paused = [node.name for node in cluster.nodes if node.state is NodeState.PAUSED]
    if paused:
        raise ClusterError(
            f"Cluster '{cluster.name}' is paused ({_shortened(paused)}); it cannot grow now.",
            hint=f"Start it again first: elasticluster resume {cluster.name}",
        )


def refuse_essential(cluster: ClusterRecord, context: Context, names: Collection[str]) -> None:
    """Let the setup provider say whether the cluster can do without some nodes."""
    try:
        context.setup.check(cluster)
    except ConfigurationError:
        return  # wrong with them too: no reason to keep them
    try:
        context.setup.check(cluster.without(names))
    except ConfigurationError as error:
        raise ClusterError(
            f"Cluster '{cluster.name}' cannot do without {_shortened(sorted(names))}. {error.message}",
            hint=f"To destroy the whole cluster: elasticluster stop {cluster.name}",
        ) from error


def _remove_from_services(
    operation: Operation, names: Collection[str], options: ShrinkOptions
) -> Mapping[str, str]:
    """Take nodes out of the cluster's services; return why one could not be, by name.

    With `force` that is only a warning, unless data would be lost.
    """
    if not may_have_services(operation.cluster):
        return {}
    live = read_live_state(operation.cluster, operation.context)
    if not live.running:
        return {}
    try:
        job = make_setup_job(live.cluster, operation.context, StartOptions(verbosity=options.verbosity))
        job = replace(job, leaving=tuple(names), wait_for_jobs=not options.force)
        with operation.phase(Phase.LEAVE, len(names)):
            result = operation.context.setup.leave(job, operation.tell)
            failures = {name: str(failure) for name, failure in result.failures.items()}
            failures |= dict.fromkeys(names, result.error) if result.error else {}
            for name in names:
                operation.done(Phase.LEAVE, name, failures.get(name, ""))
    except (KeypairError, SetupProviderError) as error:
        result, failures = SetupResult(), dict.fromkeys(names, error.message)
    if options.force and not result.refused:
        for name, why in failures.items():
            operation.warn(f"{name} could not be taken out of the services: {why}")
        return {}
    return failures


def _is_settled(cluster: ClusterRecord) -> bool:
    states = {node.state for node in cluster.nodes if node.usable}
    return bool(states) and states <= SET_UP and (cluster.ready or NodeState.CONFIGURED in states)


def _undo_growth(
    operation: Operation, before: ClusterRecord, names: Collection[str], report: Report | None = None
) -> Report:
    """Take back that a cluster has grown; nodes whose instance cannot be destroyed are kept."""
    report = rollback_instances(operation, report)
    lost = any(node.usable and not operation.node(node.name).usable for node in before.nodes)
    operation.cluster = replace(operation.cluster, ready=before.ready and not lost)
    operation.remove([name for name in names if not begun(operation.node(name))])
    return replace(report, cluster=operation.cluster)


def _raise_failures(cluster: ClusterRecord, failures: Mapping[str, str], left: Mapping[str, str]) -> None:
    lines = [f"  {name} could not be taken out of the services: {why}" for name, why in failures.items()]
    lines += [f"  {name} could not be destroyed: {why}" for name, why in left.items()]
    if lines:
        again = f"`elasticluster start {cluster.template} --name {cluster.name}` tries to destroy it again."
        raise ClusterError(
            "\n".join([f"Cluster '{cluster.name}' could not be made smaller as asked:", *lines]),
            hint=again if left else _FORCE,
        )


def _kinds(cluster: ClusterRecord) -> str:
    return ", ".join(f"{len(cluster.of_kind(kind))} {kind}" for kind in cluster.kinds) or "none"


def _shortened(names: Sequence[str]) -> str:
    """Return the first names, and the number of the others."""
    shown = ", ".join(names[:_MOST_NAMES])
    return f"{shown} and {len(names) - _MOST_NAMES} others" if len(names) > _MOST_NAMES else shown


_MOST_NAMES = 5
