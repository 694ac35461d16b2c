"""The guard that every removal of nodes passes, in dry runs too. It changes nothing."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from elasticluster.engine.configure import StartOptions, make_setup_job
from elasticluster.engine.live import LiveState, may_have_services, read_live_state
from elasticluster.engine.losses import describe_data, find_data
from elasticluster.engine.operation import Context, refuse_bake
from elasticluster.engine.systems import StoredData
from elasticluster.exceptions import (
    ClusterError,
    ConfigurationError,
    ElastiClusterError,
    KeypairError,
    NodeNotFound,
    SetupProviderError,
)
from elasticluster.model import ClusterRecord, NodeRecord

FORCE_HINT = "`--force` removes nodes without waiting for their jobs, which are lost."
_DISCARD_HINT = "To remove the nodes anyway and permanently delete their data, add `--discard-data`."
_MOST_NAMES = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class ShrinkOptions:
    """How to remove nodes.

    Attributes:
        configure: whether to take them out of the cluster's services first.
        force: do not wait for their jobs, and remove a node even if it could not be taken out.
        discard_data: remove a node even if it may hold the last copy of some data.
        verbosity: 0 quiet … 4 everything.
    """

    configure: bool = True
    force: bool = False
    discard_data: bool = False
    verbosity: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class RemovalPlan:
    """A removal that the guard has allowed.

    Attributes:
        drain_from: the live cluster from whose services the nodes are drained; None: they are not drained.
        losses: why data is lost, by node name; empty without ``discard_data``.
    """

    drain_from: ClusterRecord | None = None
    losses: Mapping[str, str] = field(default_factory=dict)


def plan_removal(
    cluster: ClusterRecord,
    context: Context,
    names: Collection[str],
    options: ShrinkOptions,
    *,
    defer_refusals: bool = False,
) -> RemovalPlan:
    """Decide from live state whether nodes may be removed, and how.

    With `defer_refusals`, asking the systems whether they can move the data is left to the drain, if
    there is one.

    Raises:
        NodeNotFound: the cluster has no such node.
        ClusterError: the cluster needs one of the nodes, or data or jobs would be lost.
    """
    refuse_bake(cluster)
    if unknown := [name for name in names if cluster.node(name) is None]:
        raise NodeNotFound(f"Cluster '{cluster.name}' has no node {format_names(unknown)}.")
    names = [node.name for node in cluster.nodes if node.name in names and node.staying]
    if not names:
        return RemovalPlan()
    held = _find_held_data(cluster, context, names, options)
    if options.configure and not (held and options.discard_data):
        refuse_essential(cluster, context, names, _DISCARD_HINT if held else "")
    if not may_have_services(cluster):
        return RemovalPlan()
    live = read_live_state(cluster, context)
    drain = options.configure and bool(live.running)
    losses = _find_losses(live, held, names, options)
    ask = not defer_refusals if drain else bool(live.running) and not options.discard_data
    if ask and not losses:
        refusals = _query_refusals(live, context, held, names)
        losses = {name: why for name, why in refusals.items() if drain or name in live.existing}
    if losses:
        losses = add_undrained(losses, held, [name for name in names if name in live.existing])
        check_data_loss(cluster, context, names, options, losses)
    return RemovalPlan(drain_from=live.cluster if drain and not losses else None, losses=losses)


def add_undrained(
    losses: Mapping[str, str], held: Collection[StoredData], names: Collection[str]
) -> dict[str, str]:
    """Add the other leaving nodes that hold data: a removal that loses data drains no node."""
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
    """Allow a removal that loses data only on request. It cannot drain, so it must find no running job."""
    if not options.discard_data:
        lines = "".join(f"\n  {name}: {why}" for name, why in losses.items())
        raise ClusterError(
            f"Removing these nodes from cluster '{cluster.name}' could lose data:{lines}", hint=_DISCARD_HINT
        )
    if options.force or not options.configure:
        return
    affects_all = any(not data.movable for data in _find_held_data(cluster, context, names, options))
    busy = find_busy_nodes(cluster, context)
    if jobs := [f"{work} on {name}" for name, work in busy.items() if affects_all or name in names]:
        raise ClusterError(
            f"Removing {format_names(names)} would end {format_names(jobs)}.",
            hint=f"Retry when the jobs have finished. {FORCE_HINT}",
        )


def find_busy_nodes(cluster: ClusterRecord, context: Context) -> Mapping[str, str]:
    """Map each busy node to its jobs.

    Raises:
        SetupProviderError: the services cannot be queried.
    """
    if not may_have_services(cluster):
        return {}
    live = read_live_state(cluster, context)
    if not live.running:
        return {}
    try:
        return context.setup.busy(make_setup_job(live.cluster, context, StartOptions()), context.tell)
    except KeypairError as error:
        raise SetupProviderError(
            f"The services of cluster '{cluster.name}' cannot be asked: {error.message}", hint=FORCE_HINT
        ) from error
    except SetupProviderError as error:
        error.hint = f"{error.hint}\n{FORCE_HINT}".strip()
        raise


def refuse_essential(
    cluster: ClusterRecord, context: Context, names: Collection[str], hint: str = ""
) -> None:
    """Reject a removal that would make a valid cluster invalid for its setup provider."""
    try:
        context.setup.check(cluster)
    except ConfigurationError:
        return
    try:
        context.setup.check(cluster.without(names))
    except ConfigurationError as error:
        raise ClusterError(
            f"Cluster '{cluster.name}' cannot do without {format_names(sorted(names))}. {error.message}",
            hint=f"{hint}\nTo destroy the cluster and its data: elasticluster stop {cluster.name}".strip(),
        ) from error


def can_replace_nodes(cluster: ClusterRecord, context: Context, names: Collection[str]) -> bool:
    """Return whether the cluster is valid both with a successor for each of these nodes and without them."""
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


def format_names(names: Collection[str]) -> str:
    """Return the first few names, and the number of the others."""
    shown = ", ".join([*names][:_MOST_NAMES])
    return f"{shown} and {len(names) - _MOST_NAMES} others" if len(names) > _MOST_NAMES else shown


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
    """Map each node whose data cannot be moved to the reason; a node without an instance has none left."""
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
        job = make_setup_job(live.cluster, context, StartOptions())
    except KeypairError as error:
        return {name: error.message for name in names if describe_data(held, name)}
    return context.setup.find_refusals(replace(job, leaving=tuple(names)))
