"""Add and remove nodes without disturbing the rest of a running cluster."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace

from elasticluster._util.hints import CommandLine, suggest_start
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.configure import (
    StartOptions,
    collect_failures,
    configure,
    describe_shortage,
)
from elasticluster.engine.events import Phase
from elasticluster.engine.evidence import record_lost_instances
from elasticluster.engine.home_server import find_server
from elasticluster.engine.hosts.claims import back_up_hosts, warn_still_claimed
from elasticluster.engine.inspection.live import find_dead_nodes, read_live_state
from elasticluster.engine.interfaces.systems import describe_data
from elasticluster.engine.kinds import check_bounds, get_history, with_history
from elasticluster.engine.launch.connect import write_known_hosts
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Context, Operation, update_home_server, with_address
from elasticluster.engine.plan import plan_start
from elasticluster.engine.removal.checks import (
    FORCE_HINT,
    ShrinkOptions,
    add_undrained,
    check_data_loss,
    find_busy_nodes,
    plan_removal,
)
from elasticluster.engine.removal.losses import find_data
from elasticluster.engine.removal.unsaved import Unsaved, format_kept_hint, select_kept
from elasticluster.engine.rollback import rollback_instances
from elasticluster.engine.setup_job import make_setup_job
from elasticluster.engine.ssh_targets import build_ssh_targets
from elasticluster.engine.start import bring_up_nodes, refresh_addresses
from elasticluster.engine.status import read_status
from elasticluster.engine.stop import delete_nodes
from elasticluster.engine.volumes.attach import flush_volumes
from elasticluster.exceptions import (
    ClusterError,
    ClusterSizeError,
    ElastiClusterError,
    KeypairError,
    SetupProviderError,
)
from elasticluster.model import (
    SET_UP,
    ClusterRecord,
    Instance,
    InstanceState,
    NodeRecord,
    NodeState,
    Report,
    Verdict,
)
from elasticluster.naming import format_names

__all__ = ["ShrinkOptions", "add_nodes", "check_quorum", "choose_nodes", "reject_paused", "remove_nodes"]


def add_nodes(
    cluster: ClusterRecord, context: Context, names: Collection[str], options: StartOptions
) -> Report:
    """Create nodes and add them to the cluster's services.

    Only the new nodes and the controllers are configured, unless the existing nodes also need a setup.

    Raises:
        ClusterError: the cluster is paused.
        ElastiClusterError: the operation could not start; the new nodes are not stored.
    """
    reject_paused(cluster)
    check_bounds(cluster.without(names), Counter(node.kind for node in cluster.nodes if node.name in names))
    operation = Operation.begin(cluster, context, names)
    configured = _is_fully_configured(cluster.without(names))
    configured = configured and not describe_shortage(
        _assume_reachable(cluster, names), options.optional_kinds
    )
    recovered = check_quorum(cluster, context, names, options.optional_kinds)
    if not configured:
        operation.cluster = operation.cluster.with_nodes(*recovered)
    try:
        with _prepare_setup(_assume_reachable(cluster.with_nodes(*recovered), names), context, options):
            bring_up_nodes(operation, options.max_parallel, names)
            if configured:
                report = configure(operation, options, names, recovered)
            else:
                report = configure(operation, options)
    except ElastiClusterError:
        if operation.accepted and (options.stop_on_failure or not operation.requested):
            _undo_growth(operation, cluster, names)
        raise
    if report.verdict is Verdict.NOT_READY and options.stop_on_failure:
        return _undo_growth(operation, cluster, names, report)
    return report


def _prepare_setup(
    expected: ClusterRecord, context: Context, options: StartOptions
) -> AbstractContextManager[None]:
    """Let the setup provider start its tool while the instances boot."""
    return context.setup.stand_by(expected) if options.configure else nullcontext()


def remove_nodes(
    cluster: ClusterRecord,
    context: Context,
    names: Collection[str],
    options: ShrinkOptions,
    *,
    checked: bool = False,
) -> ClusterRecord:
    """Drain nodes, destroy their instances and delete their records.

    A drained node is stored as leaving before it is destroyed, so that the next `start` can finish an
    interrupted removal.

    Args:
        checked: whether the nodes accept no jobs and have already passed :func:`.select_kept`.

    Raises:
        ClusterConflict: this is a temporary bake cluster.
        NodeNotFound: a node name is unknown.
        ClusterError: a node is essential, holds unsaved data, or could not be drained or destroyed.
    """
    plan = plan_removal(cluster, context, names, options, defer_refusals=True)
    operation = Operation(cluster, context)
    failures: Mapping[str, str] = {}
    losses = plan.losses
    if plan.drain_from:
        staying = [node.name for node in cluster.nodes if node.name in names and node.staying]
        failures, losses = _drain(operation, plan.drain_from, staying, options, has_running=plan.has_running)
    for name, reason in losses.items():
        operation.warn(f"Deleting the data on {name}: {reason}.")
    if losses:
        operation.warn("The services still expect the removed nodes. Replace them with `resize --add`.")
    leaving = [node for node in cluster.nodes if node.name in names and node.name not in failures]
    if not leaving:
        _raise_failures(cluster, failures, {}, {})
    instances = list_cluster_instances(cluster, context.provider, strict=True)
    operation.cluster = reconcile(operation.cluster, context, instances)
    kept = {} if checked else _select_kept(operation, leaving, instances, options)
    _hand_over(operation, kept if plan.drain_from else ())
    leaving = [operation.node(node.name) for node in leaving if node.name not in kept]
    record_lost_instances(cluster, context, instances, {node.name for node in leaving})
    server = (find_server(cluster, context) or cluster.nodes[0].name) if leaving else ""
    if any(node.name == server for node in leaving):
        flush_volumes(operation, server)
    operation.update(replace(node, state=NodeState.LEAVING, failure=None) for node in leaving)
    if losses:  # the next node that is added needs a full setup
        operation.cluster = replace(operation.cluster, ready=False)
    remaining = plan_start(operation.cluster, instances)
    refresh_addresses(operation, remaining)
    found = remaining.leaving
    errors = delete_nodes(operation, {name: instance for name, instance in found.items() if name in names})
    if errors and options.force and cluster.uses_existing_hosts:  # a host may never come back
        warn_still_claimed(operation, errors)
        operation.remove(errors)
        errors = {}
    if (updated := update_home_server(operation.cluster, context)) is not operation.cluster:
        operation.cluster = updated
        operation.save()
    write_known_hosts(operation)
    stopped = {instance.id for instance in instances if instance.state is InstanceState.STOPPED}
    paused = (replace(n, state=NodeState.PAUSED) for n in operation.cluster.nodes if n.instance_id in stopped)
    _raise_failures(operation.cluster.with_nodes(*paused) if kept else cluster, failures, errors, kept)
    return operation.cluster


def choose_nodes(
    cluster: ClusterRecord, context: Context, counts: Mapping[str, int], *, ask: bool = True
) -> dict[str, str]:
    """Select the nodes to remove, given a count for each kind.

    Idle nodes are chosen before busy ones. Within each category, unusable nodes go first, then the newest.

    Returns:
        the running jobs of each selected node by name; an empty string means idle.

    Raises:
        ClusterSizeError: a kind has fewer nodes than are to be removed.
        SetupProviderError: the services cannot be queried.
    """
    for kind, count in counts.items():
        available = sum(node.staying for node in cluster.of_kind(kind))
        if count > available:
            current = ", ".join(f"{len(cluster.of_kind(name))} {name}" for name in cluster.kinds)
            raise ClusterSizeError(
                f"Cannot remove {count} {kind} nodes: cluster '{cluster.name}' has only {available}.",
                hint=f"Current nodes: {current or 'none'}.",
            )
    busy = find_busy_nodes(cluster, context) if ask and any(counts.values()) else {}
    usable = {node.name for node in cluster.nodes if node.usable}
    if ask and any(node.state is NodeState.DOWN and counts.get(node.kind) for node in cluster.nodes):
        usable |= {entry.node.name for entry in read_status(cluster, context).nodes if not entry.problem}
    chosen: dict[str, str] = {}
    for kind, count in counts.items():
        newest_first = [node for node in reversed(cluster.of_kind(kind)) if node.staying]
        newest_first.sort(key=lambda node: (node.name in busy, node.name in usable))
        chosen |= {node.name: busy.get(node.name, "") for node in newest_first[:count]}
    return chosen


def reject_paused(cluster: ClusterRecord) -> None:
    paused = [node.name for node in cluster.nodes if node.state is NodeState.PAUSED]
    if paused:
        raise ClusterError(
            f"Cannot add nodes while cluster '{cluster.name}' is paused ({format_names(paused)}).",
            hint=f"Resume it first: {CommandLine('resume', cluster.name)}",
        )


def check_quorum(
    cluster: ClusterRecord, context: Context, names: Collection[str], optional_kinds: Collection[str] = ()
) -> list[NodeRecord]:
    """Raise ClusterSizeError if too few nodes would be usable for setup, even with the new nodes.

    Return the recovered nodes, which are recorded as down but now accept SSH logins.
    """
    recovered = _find_recovered(cluster, context)
    expected = _assume_reachable(cluster.with_nodes(*recovered), names)
    if shortage := describe_shortage(expected, optional_kinds):
        list_cluster_instances(cluster, context.provider)  # report a cloud outage first
        raise ClusterSizeError(
            f"Cannot add nodes to cluster '{cluster.name}': even with them, {shortage}. "
            f"Unusable nodes: {format_names(collect_failures(expected))}.",
            hint="Remove those nodes, or recover them first: "
            f"{suggest_start(cluster.template, cluster.name)}",
        )
    return recovered


def _assume_reachable(cluster: ClusterRecord, names: Collection[str]) -> ClusterRecord:
    nodes = filter(None, map(cluster.node, names))
    return cluster.with_nodes(*(replace(node, state=NodeState.REACHABLE) for node in nodes))


def _select_kept(
    operation: Operation, nodes: Sequence[NodeRecord], listing: Sequence[Instance], options: ShrinkOptions
) -> Mapping[str, Unsaved]:
    """Check the drained nodes. One that cannot be asked is removed only if other evidence shows it dead."""
    cluster, context = operation.cluster, operation.context
    if not (cluster.node_storage or cluster.runs or any(node.unsaved_paths for node in nodes)):
        return {}
    running = {instance.id: instance for instance in listing if instance.state is InstanceState.RUNNING}
    # If nothing runs, a limit may have paused the cluster.
    candidates = [node for node in nodes if running and node.host_keys and not node.reported_uploads]
    dead = [node.name for node in candidates if node.instance_id not in running]
    suspects = [
        with_address(node, running[node.instance_id])
        for node in candidates
        if node.instance_id in running and (options.force or not node.usable)
    ]
    if suspects := [node for node in suspects if node.address]:
        results = context.prober.probe(build_ssh_targets(cluster, suspects, context.store.key_pair(cluster)))
        dead += [name for name, result in results.items() if result.failure]
    names = [node.name for node in nodes]
    return select_kept(operation, names, listing, dead=dead, discard=options.discard_data)


def _hand_over(operation: Operation, names: Collection[str]) -> None:
    """Let an autoscaler finish removing drained workers, which it would otherwise take for missing ones."""
    for node in map(operation.node, names):
        if node.kind in operation.cluster.elastic and node.instance_id:
            history = get_history(operation.cluster, node.kind)
            history = replace(history, leaving=[*history.leaving, node.instance_id])
            operation.cluster = with_history(operation.cluster, {node.kind: history})
            operation.save()


def _drain(
    operation: Operation,
    live: ClusterRecord,
    names: Collection[str],
    options: ShrinkOptions,
    *,
    has_running: bool,
) -> tuple[Mapping[str, str], Mapping[str, str]]:
    """Remove nodes from the cluster's services.

    Returns:
        two mappings by node name: drain failures that block removal, and reasons for data loss.
    """
    context = operation.context
    try:
        _back_up_remaining(live, context, names)
        job = make_setup_job(live, context, verbosity=options.verbosity)
        moves_data = not all({*data.nodes}.isdisjoint(names) for data in find_data(live, context))
        job = replace(
            job,
            leaving=tuple(names),
            wait_for_jobs=not options.force and (has_running or moves_data),
            find_dead=lambda: find_dead_nodes(live, context).intersection(names),
        )
        with operation.phase(Phase.LEAVE, len(names)):
            result = context.setup.leave(job, operation.tell)
            failures = {name: str(failure) for name, failure in result.failures.items()}
            failures |= dict.fromkeys(names, result.error) if result.error else {}
            for name in names:
                operation.done(Phase.LEAVE, name, failures.get(name, ""))
        refused = result.refused
    except (KeypairError, SetupProviderError) as error:
        failures = dict.fromkeys(names, error.message)
        data = find_data(live, context)
        refused = tuple(name for name in names if describe_data(data, name))
    if refused:
        losses = {name: failures.get(name, "its data cannot be moved") for name in refused}
        losses = add_undrained(losses, find_data(live, context), names)
        check_data_loss(operation.cluster, context, names, options, losses)
        return {}, losses
    if not options.force:
        return failures, {}
    for name, reason in failures.items():
        operation.warn(f"{name} could not be drained: {reason}")
    return {}, {}


def _back_up_remaining(cluster: ClusterRecord, context: Context, leaving: Collection[str]) -> None:
    """Back up existing hosts, because a removal reconfigures the controllers with the stored settings."""
    for failure in back_up_hosts(cluster.without(leaving), context, ()).values():
        raise SetupProviderError(failure.message)


def _find_recovered(cluster: ClusterRecord, context: Context) -> list[NodeRecord]:
    """Return the nodes that are recorded as down but accept a login, and so may be running jobs."""
    down = {node.name for node in cluster.nodes if node.state is NodeState.DOWN and node.host_keys}
    nodes = read_live_state(cluster, context).cluster.nodes if down else ()
    return [node for node in nodes if node.name in down and node.usable]


def _is_fully_configured(cluster: ClusterRecord) -> bool:
    states = {node.state for node in cluster.nodes if node.usable}
    return bool(states) and states <= SET_UP and (cluster.ready or NodeState.CONFIGURED in states)


def _undo_growth(
    operation: Operation, before: ClusterRecord, names: Collection[str], report: Report | None = None
) -> Report:
    """Roll back added nodes, keeping those whose instance cannot be destroyed."""
    report = rollback_instances(operation, report)
    lost = any(node.usable and not operation.node(node.name).usable for node in before.nodes)
    operation.cluster = replace(operation.cluster, ready=before.ready and not lost)
    operation.remove([name for name in names if not operation.node(name).requested])
    return replace(report, cluster=operation.cluster)


def _raise_failures(
    cluster: ClusterRecord,
    failures: Mapping[str, str],
    destroy_errors: Mapping[str, str],
    kept: Mapping[str, Unsaved],
) -> None:
    lines = [f"  {name} could not be drained: {reason}" for name, reason in failures.items()]
    verb = "released" if cluster.uses_existing_hosts else "destroyed"
    lines += [f"  {name} could not be {verb}: {reason}" for name, reason in destroy_errors.items()]
    if lines or kept:
        hints = [FORCE_HINT] if failures and not destroy_errors else []
        retry = f"To retry, run `{suggest_start(cluster.template, cluster.name)}`."
        if cluster.uses_existing_hosts:
            retry += " To give up on a host that is gone for good, add `--force` to `remove-node`."
        hints += [retry] if destroy_errors else []
        hints += [format_kept_hint(cluster, kept)] if kept else []
        lines += [f"  {name} was kept: {reason}" for name, reason in kept.items()]
        raise ClusterError(
            "\n".join([f"Could not remove some nodes from cluster '{cluster.name}':", *lines]),
            hint="\n".join(hints),
        )
