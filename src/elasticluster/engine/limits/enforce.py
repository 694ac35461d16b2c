"""Keep the cost ledger and the nodes' power-off timers up to date during an operation.

These functions contact neither the cloud nor the nodes of a cluster that has neither limits nor prices.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from elasticluster._util.hints import CommandLine
from elasticluster._util.money import format_amount
from elasticluster._util.parsing import format_duration
from elasticluster.engine._accounting import observe
from elasticluster.engine._accounting.totals import estimate_cost
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.events import Phase
from elasticluster.engine.flavors import with_flavors
from elasticluster.engine.hosts.claims import NO_POWER_CONTROL
from elasticluster.engine.limits import checks, timers
from elasticluster.engine.limits.deadlines import (
    check_budget,
    describe_budget_gap,
    has_limits,
    plan_budget,
    plan_lifetime,
)
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Context, Operation, with_address
from elasticluster.engine.plan import StartPlan, plan_start
from elasticluster.exceptions import ConfigurationError, LimitError, UsageError
from elasticluster.model import ClusterRecord, Failure, InstanceState, Layer, NodeRecord, NodeState, Timers

_BUDGET_PRICE_TIMEOUT = 30
_DRY_RUN_PRICE_TIMEOUT = 5


def check_limits(operation: Operation, plan: StartPlan) -> ClusterRecord:
    """Check a start plan against the spending limits.

    Return the record with the costs and deadlines that would result.
    """
    if not _is_metered(operation):
        return operation.cluster
    context = operation.context
    cluster = _apply_specs(operation.cluster, plan)
    if plan.create and cluster.paused_by and not operation.starting:
        raise LimitError(
            f"Cannot add nodes: cluster '{cluster.name}' has reached a limit and paused itself.",
            hint=f"Resume it first: {CommandLine('resume', cluster.name)}",
        )
    operation.prices.start(cluster, context.provider, context.wall_time(), refresh=operation.starting)
    cluster = _project(operation, plan, _BUDGET_PRICE_TIMEOUT if cluster.limits.budget else 0)
    problem = checks.describe_unsafe_power_off(cluster, context.provider, context.setup)
    if problem := problem or checks.describe_missing_prices(cluster):
        raise ConfigurationError(f"Cannot enforce the limits of cluster '{cluster.name}': {problem}.")
    if has_limits(cluster) and (operation.starting or not operation.cluster.timers.coordinator):
        for line in checks.describe_effects(cluster, context.provider):
            operation.note(line)
    if operation.starting and (
        gap := describe_budget_gap(cluster, context.wall_time(), cluster.ledger.uncharged)
    ):
        operation.warn(gap)
    return cluster


def preview_limits(operation: Operation, plan: StartPlan) -> ClusterRecord:
    return _project(operation, plan, _DRY_RUN_PRICE_TIMEOUT) if _is_metered(operation) else operation.cluster


def commit_limits(operation: Operation, plan: StartPlan) -> None:
    """Save the cost tracking data and power-off deadlines that result from a start plan.

    If the coordinator node is running, it receives the new deadlines before any nodes are added.
    """
    if not _is_metered(operation):
        now = operation.context.wall_time()
        operation.cluster = observe.note_starts(operation.cluster, _list_starting(plan), now, priced=False)
        operation.context.store.save(operation.cluster)
        return
    context, cluster = operation.context, _project(operation, plan)
    coordinator, growing = timers.get_coordinator(operation.cluster), bool(plan.create or plan.resume)
    if coordinator and growing and has_limits(cluster):
        errors = _install(cluster, context, [coordinator])
        if errors and cluster.limits.budget:
            raise _build_delivery_error(cluster, errors, "No nodes were started.")
        cluster = replace(cluster, undelivered_limits=(*{*cluster.undelivered_limits, *errors},))
    elif coordinator and _deadlines_differ(cluster.timers, operation.cluster.timers):
        cluster = replace(cluster, undelivered_limits=(coordinator.name,))  # in case the command dies
    operation.cluster = replace(
        operation.cluster,
        paused_by="" if operation.starting else operation.cluster.paused_by,
        ledger=cluster.ledger,
        timers=cluster.timers,
        undelivered_limits=cluster.undelivered_limits,
    )
    context.store.save(operation.cluster)  # Operation.save would close the meters of the planned nodes
    cost = estimate_cost(cluster, context.wall_time())
    if growing and cost.hourly is not None:
        operation.note(f"The instances will cost about {format_amount(cost.hourly, cost.currency)} per hour.")
    if growing and (deadline := cluster.timers.budget_deadline):
        operation.note(f"At this size, the budget lasts {format_duration(deadline - context.wall_time())}.")


def _deadlines_differ(first: Timers, second: Timers) -> bool:
    shift = (first.budget_deadline or 0) - (second.budget_deadline or 0)
    return first.expires != second.expires or abs(shift) > 1


def arm_timers(operation: Operation, only: Collection[str] | None = None) -> None:
    """Send the spending limits to the reachable nodes.

    When nodes are being added, existing workers fetch the limits from the coordinator node instead.
    """
    if not _is_metered(operation):
        return
    now = operation.context.wall_time()
    cluster = observe.note_starts(operation.prices.apply(observe.note_nodes(operation.cluster, now)), (), now)
    unconfirmed, stated = cluster.unconfirmed_intervals, round(cluster.ledger.uncharged, 2)
    cluster = _confirm_intervals(cluster, operation.context)
    is_news = round(cluster.uncharged, 2) > stated and not cluster.ledger.incomplete
    if operation.starting and is_news and (gap := describe_budget_gap(cluster, now, cluster.uncharged)):
        operation.warn(gap)
    earlier = cluster.timers
    operation.cluster = cluster = plan_budget(cluster, now)
    if not has_limits(cluster):
        _disarm_timers(operation)
        return
    _deliver_limits(operation, only, is_unchanged=not _deadlines_differ(earlier, cluster.timers))
    if unconfirmed:  # if the budget was exhausted after all, the nodes now power off again
        check_budget(operation.cluster, now)


def _confirm_intervals(cluster: ClusterRecord, context: Context) -> ClusterRecord:
    """Ask the nodes that are running again when they stopped."""
    witnesses = {observe.get_witness(cluster, interval) for interval in cluster.unconfirmed_intervals}
    nodes = [
        node
        for node in cluster.nodes
        if node.usable and node.instance_id in witnesses and node.name in cluster.ledger.meters
    ]
    return observe.note_node_logs(cluster, timers.read_logs(cluster, context, nodes) if nodes else {})


def _deliver_limits(operation: Operation, only: Collection[str] | None, *, is_unchanged: bool) -> None:
    cluster, context = operation.cluster, operation.context
    leader, installed = cluster.timers.coordinator, {*cluster.timers.installed}
    nodes = [
        node
        for node in cluster.nodes
        if node.usable and (only is None or node.name == leader or node.instance_id not in installed)
    ]
    # Workers must not get a later deadline than the node that serves their files. If it already has these
    # deadlines, as when the cluster grows, new workers need not wait for it.
    is_current = is_unchanged and leader not in cluster.undelivered_limits
    at_once = only is not None and is_current and timers.get_coordinator(cluster)
    errors = _install(cluster, context, [node for node in nodes if at_once or node.name == leader])
    if leader in errors:
        operation.cluster = replace(cluster, undelivered_limits=tuple(node.name for node in nodes))
        operation.save()
        raise _build_delivery_error(cluster, errors, "The instances are still running.")
    if not at_once:
        errors = _install(cluster, context, [node for node in nodes if node.name != leader])
    reached = {node.name: str(node.instance_id) for node in nodes if node.name not in errors}
    installed.update(reached.values())
    current = tuple(str(node.instance_id) for node in cluster.nodes if node.instance_id in installed)
    missed = {leader, *cluster.undelivered_limits, *errors} - reached.keys()
    operation.cluster = replace(
        cluster, undelivered_limits=(*sorted(missed),), timers=replace(cluster.timers, installed=current)
    )
    operation.save()
    # Without a monitor, a new node would power off at the deadlines in its user data, even under a job.
    failures = {
        node.name: Failure(layer=Layer.SETUP, message=f"cannot install the limits: {errors[node.name]}")
        for node in nodes
        if node.state is NodeState.REACHABLE and node.instance_id not in installed
    }
    operation.mark_down(Phase.CONNECT, failures)
    _warn_about_missed_nodes(operation, {name: errors[name] for name in errors if name not in failures})


def relax_budget(operation: Operation) -> None:
    """Postpone the budget deadline after nodes were removed or paused."""
    coordinator, now = timers.get_coordinator(operation.cluster), operation.context.wall_time()
    if coordinator and (operation.cluster.timers.budget_deadline or 0) > now:
        cluster = plan_budget(_confirm_intervals(operation.cluster, operation.context), now)
        errors = timers.send_deadlines(cluster, operation.context, [coordinator])
        _warn_about_missed_nodes(operation, errors)
        if not errors:
            operation.cluster = cluster
            operation.save()


def extend_lifetime(
    cluster: ClusterRecord, context: Context, seconds: float
) -> tuple[ClusterRecord, dict[str, str]]:
    """Extend the cluster's lifetime by `seconds`.

    Return the updated record and ``{node name: error}`` for nodes that did not receive the new deadline.
    """
    if cluster.uses_existing_hosts:
        raise UsageError(f"Cluster '{cluster.name}' cannot have a lifetime, because {NO_POWER_CONTROL}.")
    duration = format_duration(seconds)
    resume = str(CommandLine("resume", "--lifetime", duration, cluster.name))
    if cluster.timers.expires is None:
        raise UsageError(f"Cluster '{cluster.name}' has no lifetime to extend.", hint=f"To set one: {resume}")
    if cluster.timers.expires > context.wall_time():  # `--lifetime` would replace the time that is left
        resume = f"{CommandLine('resume', cluster.name)} && {CommandLine('extend', cluster.name, duration)}"
    expires = max(cluster.timers.expires, context.wall_time()) + seconds
    listing = list_cluster_instances(cluster, context.provider, strict=True)
    cluster, instances = reconcile(cluster, context, listing), plan_start(cluster, listing).present
    running = {name: item for name, item in instances.items() if item.state is InstanceState.RUNNING}
    live = cluster.with_nodes(*(with_address(n, running[n.name]) for n in cluster.nodes if n.name in running))
    coordinator = timers.get_coordinator(live)
    if not coordinator or cluster.paused_by:
        raise LimitError(
            f"Cluster '{cluster.name}' is paused or not fully started.",
            hint=f"To start it with more time: {resume}",
        )
    live = replace(live, timers=replace(live.timers, expires=expires))
    if errors := timers.send_deadlines(live, context, [coordinator]):
        raise _build_delivery_error(cluster, errors, "The lifetime was not extended.")
    cluster = replace(cluster, timers=live.timers)
    context.store.save(cluster)
    others = [node for node in live.nodes if node.name in live.ledger.meters and node is not coordinator]
    installed = {*live.timers.installed}
    missed = {
        n.name: "it has not finished starting"
        for n in others
        if n.instance_id not in installed or not n.address
    }
    return cluster, missed | timers.send_deadlines(live, context, [n for n in others if n.name not in missed])


def _is_metered(operation: Operation) -> bool:
    cluster = operation.cluster
    limited = has_limits(cluster) or operation.lifetime or cluster.timers.coordinator
    priced = cluster.limits.hourly_costs or cluster.ledger.meters or operation.context.provider.has_prices()
    return bool(limited or priced) and not operation.baking


def _list_starting(plan: StartPlan) -> set[str]:
    return {*plan.resume, *(name for batch in plan.create for name in batch.names)}


def _apply_specs(cluster: ClusterRecord, plan: StartPlan) -> ClusterRecord:
    return with_flavors(cluster, plan.flavors).with_nodes(
        *(NodeRecord(name=name, spec=batch.spec) for batch in plan.create for name in batch.names)
    )


def _project(operation: Operation, plan: StartPlan, price_timeout: float = 0) -> ClusterRecord:
    """Return the record with the costs and deadlines that would result from `plan`.

    Raise LimitError if the budget or lifetime does not allow the plan.
    """
    cluster = operation.prices.apply(_apply_specs(operation.cluster, plan), price_timeout)
    now = operation.context.wall_time()
    starting = _list_starting(plan)
    running = {name for name, item in plan.present.items() if item.state is not InstanceState.STOPPED}
    if not cluster.ledger.meters:  # metering may begin with a growth, whose plan omits the existing nodes
        running |= {node.name for node in cluster.nodes if node.usable}
    if running - starting - cluster.ledger.meters.keys():
        cluster = observe.note_cost_gap(cluster)
    cluster = plan_budget(observe.note_starts(cluster, starting | running, now, priced=True), now)
    check_budget(cluster, now, growing=bool(starting) and not operation.starting)
    cluster = plan_lifetime(cluster, now, operation.lifetime, renew=operation.starting)
    if has_limits(cluster) and not cluster.node(cluster.timers.coordinator):
        coordinator = checks.find_home_server(cluster, operation.context.setup)
        cluster = replace(cluster, timers=replace(cluster.timers, coordinator=coordinator, installed=()))
    return cluster


def _install(cluster: ClusterRecord, context: Context, nodes: Sequence[NodeRecord]) -> dict[str, str]:
    servers = {name for data in checks.list_expected_data(cluster, context.setup) for name in data.nodes}
    errors = timers.install_timers(cluster, context, nodes, servers)
    retry = [node for node in nodes if node.name in errors]
    return timers.install_timers(cluster, context, retry, servers) if retry else {}


def _disarm_timers(operation: Operation) -> None:
    """Remove the power-off timers from a cluster that no longer has limits.

    Nodes that cannot be reached are retried by later commands.
    """
    cluster = operation.cluster
    if cluster.timers.coordinator:
        errors = timers.remove_timers(
            cluster, operation.context, [node for node in cluster.nodes if node.usable]
        )
        errors |= {
            node.name: "it is unreachable" for node in cluster.nodes if node.instance_id and not node.usable
        }
        _warn_about_missed_nodes(operation, errors)
        operation.cluster = replace(
            cluster,
            undelivered_limits=(*errors,),
            timers=Timers(coordinator=cluster.timers.coordinator if errors else ""),
        )


def _warn_about_missed_nodes(operation: Operation, errors: Mapping[str, str]) -> None:
    for name, error in errors.items():
        operation.warn(
            f"{name} keeps its previous deadline, if it has one ({error}). "
            f"To retry: {CommandLine('setup', operation.cluster.name)}"
        )


def _build_delivery_error(cluster: ClusterRecord, errors: Mapping[str, str], outcome: str) -> LimitError:
    name = cluster.timers.coordinator if cluster.timers.coordinator in errors else next(iter(errors))
    return LimitError(
        f"Cannot set the deadline on {name} ({errors[name]}). {outcome}",
        hint="Limits require SSH access, systemd and passwordless sudo. "
        f"To check the cluster: {CommandLine('status', cluster.name)}",
    )
