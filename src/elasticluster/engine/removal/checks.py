"""Read-only safety checks that run before any node is removed, including in dry runs."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from elasticluster._util.hints import CommandLine
from elasticluster.engine.home_server import list_servers
from elasticluster.engine.hosts.claims import format_stop_hint
from elasticluster.engine.inspection.live import LiveState, may_have_services, read_live_state
from elasticluster.engine.interfaces.systems import StoredData, describe_data
from elasticluster.engine.operation import Context, Operation, list_home_holders, reject_bake_cluster
from elasticluster.engine.removal.losses import find_data
from elasticluster.engine.removal.unsaved import check_nodes, format_kept_hint
from elasticluster.engine.setup_job import make_setup_job
from elasticluster.exceptions import (
    ClusterError,
    ConfigurationError,
    ElastiClusterError,
    KeypairError,
    NodeNotFound,
    SetupProviderError,
)
from elasticluster.model import ClusterRecord, NodeRecord, NodeState
from elasticluster.naming import format_names

FORCE_HINT = "`--force` removes nodes without waiting for their jobs, which are lost."
_DISCARD_HINT = "To remove the nodes anyway and permanently delete their data, add `--discard-data`."


@dataclass(frozen=True, slots=True, kw_only=True)
class ShrinkOptions:
    """Options for removing nodes.

    Attributes:
        configure: whether to drain the nodes first.
        force: do not wait for jobs, and remove a node even if draining fails.
        discard_data: remove a node even if it may hold the last copy of some data.
        verbosity: from 0 (quiet) to 4.
    """

    configure: bool = True
    force: bool = False
    discard_data: bool = False
    verbosity: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class RemovalPlan:
    """A removal that has passed the safety checks.

    Attributes:
        drain_from: the live cluster state to use for draining, or None to skip draining.
        losses: why data is lost, by node name; empty without ``discard_data``.
        has_running: whether any of the nodes may be running, and so have jobs to wait for.
    """

    drain_from: ClusterRecord | None = None
    losses: Mapping[str, str] = field(default_factory=dict)
    has_running: bool = True


def plan_removal(
    cluster: ClusterRecord,
    context: Context,
    names: Collection[str],
    options: ShrinkOptions,
    *,
    defer_refusals: bool = False,
) -> RemovalPlan:
    """Check a node removal against the cluster's live state, and return the removal plan.

    One check asks the services whether they can move their data off the nodes. If `defer_refusals` is set and
    the nodes will be drained, that check is left to the drain.

    Raises:
        NodeNotFound: the cluster has no such node.
        ClusterError: the cluster needs one of the nodes, or data or jobs would be lost.
    """
    reject_bake_cluster(cluster)
    if unknown := [name for name in names if cluster.node(name) is None]:
        raise NodeNotFound(f"Cluster '{cluster.name}' has no node {format_names(unknown)}.")
    names = [node.name for node in cluster.nodes if node.name in names and node.staying]
    if not names:
        return RemovalPlan()
    _reject_releasing_home_server(cluster, context, names)
    held = _find_held_data(cluster, context, names, options)
    if options.configure and not (held and options.discard_data):
        reject_essential_removal(cluster, context, names, _DISCARD_HINT if held else "")
    if not may_have_services(cluster):
        return RemovalPlan()
    live = read_live_state(cluster, context)
    drain = options.configure and bool(live.running)
    if not options.discard_data:
        _reject_paused_with_data(cluster, context, live, names)
    losses = _find_losses(live, held, names, options)
    should_query = not defer_refusals if drain else bool(live.running) and not options.discard_data
    if should_query and not losses:
        refusals = _query_refusals(live, context, held, names)
        losses = {name: reason for name, reason in refusals.items() if drain or name in live.existing}
    if losses:
        losses = add_undrained(losses, held, [name for name in names if name in live.existing])
        check_data_loss(cluster, context, names, options, losses)
    return RemovalPlan(
        drain_from=live.cluster if drain and not losses else None,
        losses=losses,
        has_running=not live.running.isdisjoint(names),
    )


def _reject_paused_with_data(
    cluster: ClusterRecord, context: Context, live: LiveState, names: Collection[str]
) -> None:
    """Running nodes are asked once they are drained, but a dry run can know about paused ones."""
    stopped = live.existing.intersection(names) - live.running
    paused = [node.name for node in cluster.nodes if node.name in stopped and node.state is NodeState.PAUSED]
    if paused and (findings := check_nodes(Operation(cluster, context), paused, live.listing)):
        lines = "".join(f"\n  {name}: {unsaved}" for name, unsaved in findings.items())
        raise ClusterError(
            f"Removing these nodes from cluster '{cluster.name}' could lose data:{lines}",
            hint=format_kept_hint(cluster, findings),
        )


def _reject_releasing_home_server(cluster: ClusterRecord, context: Context, names: Collection[str]) -> None:
    """Logins would hang on the other hosts, which could then not be released."""
    if not (cluster.uses_existing_hosts and cluster.home_server and len(cluster.nodes) > 1):
        return
    servers = list_servers(cluster, context) or list_home_holders(cluster, context.setup)
    if name := next((name for name in names if name in servers), ""):
        raise ClusterError(
            f"Node {name} cannot be released before the other hosts, which may mount its /home.",
            hint=f"To end all jobs and release all hosts: {CommandLine('stop', cluster.name)}",
        )


def add_undrained(
    losses: Mapping[str, str], held: Collection[StoredData], names: Collection[str]
) -> dict[str, str]:
    """Return `losses` extended to include all named nodes that hold data.

    If removing any node loses data, none of the nodes are drained, so their data is lost too.
    """
    return {
        name: f"{data} is moved only if this node is removed without {format_names(losses)}"
        for name in names
        if (data := describe_data(held, name))
    } | {**losses}


def check_data_loss(
    cluster: ClusterRecord,
    context: Context,
    names: Collection[str],
    options: ShrinkOptions,
    losses: Mapping[str, str],
) -> None:
    """Raise ClusterError unless a removal that loses data may proceed.

    The ``discard_data`` option must be set. Because the nodes will not be drained, this also checks for
    running jobs.
    """
    if not options.discard_data:
        lines = "".join(f"\n  {name}: {reason}" for name, reason in losses.items())
        raise ClusterError(
            f"Removing these nodes from cluster '{cluster.name}' could lose data:{lines}", hint=_DISCARD_HINT
        )
    if options.force or not options.configure:
        return
    affects_all = any(not data.movable for data in _find_held_data(cluster, context, names, options))
    busy = find_busy_nodes(cluster, context)
    if jobs := [f"{running} on {name}" for name, running in busy.items() if affects_all or name in names]:
        raise ClusterError(
            f"Removing {format_names(names)} would end {format_names(jobs)}.",
            hint=f"Retry when the jobs have finished. {FORCE_HINT}",
        )


def find_busy_nodes(cluster: ClusterRecord, context: Context) -> Mapping[str, str]:
    """Map each busy node to its jobs, except for the jobs that have died with their instance.

    Raises:
        SetupProviderError: the services cannot be queried.
    """
    if not may_have_services(cluster):
        return {}
    live = read_live_state(cluster, context)
    if not live.running:
        return {}
    try:
        busy = context.setup.busy(make_setup_job(live.cluster, context), context.tell)
    except KeypairError as error:
        raise SetupProviderError(
            f"Cannot query the services of cluster '{cluster.name}': {error.message}", hint=FORCE_HINT
        ) from error
    except SetupProviderError as error:
        error.hint = f"{error.hint}\n{FORCE_HINT}".strip()
        raise
    dead = {node.name for node in cluster.nodes if node.staying and node.instance_id} - live.running
    return {name: jobs for name, jobs in busy.items() if name not in dead}


def reject_essential_removal(
    cluster: ClusterRecord, context: Context, names: Collection[str], hint: str = ""
) -> None:
    """Raise ClusterError if the named nodes include an essential one, such as the only controller.

    Nodes are essential if the setup provider accepts the cluster with them but rejects it without them.
    """
    try:
        context.setup.check(cluster)
    except ConfigurationError:
        return
    try:
        context.setup.check(cluster.without(names))
    except ConfigurationError as error:
        raise ClusterError(
            f"Cluster '{cluster.name}' cannot run without {format_names(sorted(names))}. {error.message}",
            hint=f"{hint}\n{format_stop_hint(cluster)}".strip(),
        ) from error


def can_replace_nodes(cluster: ClusterRecord, context: Context, names: Collection[str]) -> bool:
    """Return whether the named nodes can be replaced by adding new nodes, then removing the old.

    The cluster's setup configuration must be valid after each step.
    """
    new = [
        NodeRecord(name=f"new-{node.name}", spec=node.spec) for node in cluster.nodes if node.name in names
    ]
    grown = replace(cluster, nodes=(*cluster.nodes, *new))
    try:
        context.setup.check(grown)
        context.setup.check(grown.without(names))
    except ConfigurationError:
        return False
    return True


def _find_held_data(
    cluster: ClusterRecord, context: Context, names: Collection[str], options: ShrinkOptions
) -> list[StoredData]:
    try:
        return [data for data in find_data(cluster, context) if not set(data.nodes).isdisjoint(names)]
    except ElastiClusterError as error:  # for example, the setup provider is no longer installed
        if options.configure:
            raise
        if options.discard_data:
            return []
        raise ClusterError(
            f"Cannot determine which data is on {format_names(names)}: {error.message}", hint=_DISCARD_HINT
        ) from error


def _find_losses(
    live: LiveState, held: Collection[StoredData], names: Collection[str], options: ShrinkOptions
) -> dict[str, str]:
    """Find the named nodes whose data cannot be moved, and return the reasons by node name.

    Nodes that have no instance are skipped.
    """
    last_copies = [data for data in held if not data.movable or set(data.nodes) <= set(names)]
    losses = {}
    for node in live.cluster.nodes:
        if node.name not in names or node.name not in live.existing:
            continue
        data = describe_data(held, node.name)
        if last_copy := describe_data(last_copies, node.name):
            losses[node.name] = f"no remaining node has a copy of {last_copy}"
        elif data and not node.usable:
            losses[node.name] = f"{data} cannot be moved while the node is paused or unreachable"
        elif data and not options.configure:
            losses[node.name] = f"`--no-setup` does not move {data}"
    return losses


def _query_refusals(
    live: LiveState, context: Context, held: Collection[StoredData], names: Collection[str]
) -> Mapping[str, str]:
    try:
        job = make_setup_job(live.cluster, context)
    except KeypairError as error:
        return {name: error.message for name in names if describe_data(held, name)}
    return context.setup.find_refusals(replace(job, leaving=tuple(names)))
