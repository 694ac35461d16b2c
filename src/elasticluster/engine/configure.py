"""Configure a cluster's nodes, verify them and decide whether the cluster is ready."""

from __future__ import annotations

import fnmatch
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from functools import partial

from elasticluster.engine.events import Phase
from elasticluster.engine.home_server import find_server, identify_server, record_server
from elasticluster.engine.hosts.claims import back_up_hosts
from elasticluster.engine.limits.timers import resume_idle_detection
from elasticluster.engine.notifications import install_notifier
from elasticluster.engine.operation import Operation, require_provider
from elasticluster.engine.plan import FlavorChange
from elasticluster.engine.removal.unsaved import refresh_findings
from elasticluster.engine.setup_job import make_setup_job
from elasticluster.engine.volumes.attach import attach_volumes
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import (
    SET_UP,
    ClusterRecord,
    Failure,
    Layer,
    NodeRecord,
    NodeSpec,
    NodeState,
    Report,
    SetupResult,
    Verdict,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class StartOptions:
    """Options for starting and configuring nodes.

    Attributes:
        configure: whether to run the setup provider.
        stop_on_failure: whether to destroy the new resources if too few nodes are usable; None follows the
            cluster's ``start_failure``.
        max_parallel: maximum number of concurrent create calls; 0 uses the default.
        extra_args: extra arguments for the setup tool.
        verbosity: from 0 (quiet) to 4.
        optional_kinds: node kinds whose minimum node count is not enforced.
        specs: node specifications by kind. They override the stored ones for kinds that have no instances.
        lifetime: starts a new lifetime of this many seconds.
        flavors: the flavor changes that the user has confirmed, by node name.
    """

    configure: bool = True
    stop_on_failure: bool | None = None
    max_parallel: int = 0
    extra_args: tuple[str, ...] = ()
    verbosity: int = 0
    optional_kinds: Collection[str] = ()
    specs: Mapping[str, NodeSpec] = field(default_factory=dict)
    lifetime: float | None = None
    flavors: Mapping[str, FlavorChange] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class DryRunResult(SetupResult):
    """The result of a run that set nothing up, and so is no evidence of any node's state."""


def configure(
    operation: Operation,
    options: StartOptions,
    joining: Collection[str] = (),
    recovered: Collection[NodeRecord] = (),
    finish: Callable[[Report], Report] = lambda report: report,
) -> Report:
    """Configure the reachable nodes and report the outcome for each node.

    Setup is skipped if too few nodes are usable. `recovered` lists nodes that are recorded as down but must
    remain in the cluster's services while the `joining` nodes are added. `finish` is called while
    idle detection is still suspended.
    """
    try:
        install_notifier(operation)
        if not joining:
            refresh_findings(operation)
        report = finish(_run_setup(operation, options, joining, recovered))
    except ElastiClusterError:
        resume_idle_detection(operation)
        raise
    resume_idle_detection(operation)
    return report


def _run_setup(
    operation: Operation, options: StartOptions, joining: Collection[str], recovered: Collection[NodeRecord]
) -> Report:
    if options.configure:
        names = joining or {node.name for node in operation.cluster.nodes}
        current = operation.cluster.with_nodes(*recovered)
        failures = back_up_hosts(current, operation.context, names)
        operation.mark_down(Phase.SETUP, failures)
        recovered = [node for node in recovered if node.name not in failures]
    shortage = describe_shortage(operation.cluster, options.optional_kinds)
    if shortage or not options.configure:
        verdict = Verdict.NOT_READY if shortage else Verdict.NOT_CONFIGURED
        operation.save()
        return Report(
            cluster=operation.cluster,
            verdict=verdict,
            lost=collect_failures(operation.cluster),
            error=shortage,
            not_applied=_list_not_applied(operation),
        )
    require_provider(operation.cluster, operation.cluster.setup, "setup provider")
    in_use = operation.cluster.home_server is not None
    make_job = partial(
        make_setup_job, context=operation.context, extra_args=options.extra_args, verbosity=options.verbosity
    )
    # First, because existing secrets indicate an earlier setup.
    record_server(operation, make_job(operation.cluster))
    _generate_secrets(operation)
    if operation.context.before_setup:
        operation.context.before_setup(operation.cluster)
    volumes = attach_volumes(operation, find_server(operation.cluster, operation.context))
    job = make_job(operation.cluster.with_nodes(*recovered))
    job = replace(job, joining=tuple(joining), volumes=volumes)
    targets = [node.name for node in operation.cluster.nodes if node.usable and _is_targeted(node, joining)]
    operation.joined = in_use
    with operation.phase(Phase.SETUP, len(targets)):
        result = operation.context.setup.setup(job, operation.tell)
        if isinstance(result, DryRunResult):
            return _report_dry_run(operation, result, options)
        identify_server(operation, result.exports_home, is_first_setup=not in_use)
        _store_results(operation, result, joining)
    not_applied = () if joining else _list_not_applied(operation)
    is_complete = not (joining or result.partial or result.error or result.failures)
    pending = dict.fromkeys((*(() if is_complete else operation.cluster.pending_edits), *not_applied))
    report = _build_report(replace(operation.cluster, pending_edits=(*pending,)), result, options)
    operation.cluster = report.cluster
    operation.save()
    return replace(report, not_applied=not_applied)


def _list_not_applied(operation: Operation) -> tuple[str, ...]:
    names: set[str] = set()
    for setting in operation.not_applied:
        names.update(
            fnmatch.filter(operation.cluster.pending_edits, setting) if "*" in setting else [setting]
        )
    return tuple(sorted(names))


def _report_dry_run(operation: Operation, result: DryRunResult, options: StartOptions) -> Report:
    """Report the run's failures, if any, and otherwise the state that earlier runs recorded."""
    operation.save()
    operation.note("With these options nothing was set up, so the nodes keep their previous state.")
    cluster = operation.cluster
    report = replace(_build_report(cluster, SetupResult(), options), cluster=cluster, changed=result.changed)
    if result.error or result.failures:
        lost, error = {**report.lost, **result.failures}, result.error or "the dry run failed"
        return replace(report, verdict=Verdict.NOT_READY, lost=lost, error=error)
    if any(node.usable and node.state not in SET_UP for node in cluster.nodes):
        return replace(report, verdict=Verdict.NOT_CONFIGURED, unverified=())
    return report


def _generate_secrets(operation: Operation) -> None:
    """Generate any missing secrets and save them before setup uses them."""
    new = operation.context.setup.make_secrets(operation.cluster)
    if new:
        operation.cluster = replace(operation.cluster, secrets={**operation.cluster.secrets, **new})
        operation.save()


def _is_targeted(node: NodeRecord, joining: Collection[str]) -> bool:
    return not joining or node.name in joining


def _store_results(operation: Operation, result: SetupResult, joining: Collection[str]) -> None:
    operation.update(_apply_result(node, result, joining) for node in operation.cluster.nodes)
    for node in operation.cluster.nodes:
        if node.state in SET_UP and _is_targeted(node, joining):
            operation.done(Phase.SETUP, node.name)


def _apply_result(node: NodeRecord, result: SetupResult, joining: Collection[str]) -> NodeRecord:
    failure = result.failures.get(node.name)
    if failure:
        return node.failed(failure.layer, failure.message, failure.evidence)
    if not node.usable or not _is_targeted(node, joining):
        return node
    if result.error or (result.partial and node.name not in result.changed):
        return node  # no per-node result, so keep the previous state
    return replace(node, state=NodeState.READY if node.name in result.checked else NodeState.CONFIGURED)


def _build_report(cluster: ClusterRecord, result: SetupResult, options: StartOptions) -> Report:
    missing = collect_failures(cluster)
    error = result.error or describe_shortage(cluster, options.optional_kinds)
    unchecked = tuple(node.name for node in cluster.nodes if node.state is NodeState.CONFIGURED)
    unverified = () if error else result.unverified or unchecked
    if error:
        verdict = Verdict.NOT_READY
    elif unverified:
        verdict = Verdict.NOT_VERIFIED
    else:
        verdict = Verdict.PARTLY_READY if missing else Verdict.READY
    return Report(
        cluster=replace(
            cluster,
            ready=verdict in (Verdict.READY, Verdict.PARTLY_READY),
            has_worked=cluster.has_worked or not (error or result.partial),
        ),
        verdict=verdict,
        lost=missing,
        unverified=unverified,
        error=error,
        changed=result.changed,
    )


def collect_failures(cluster: ClusterRecord) -> dict[str, Failure]:
    """Map each unusable node to its failure."""
    unknown = Failure(layer=Layer.BOOT, message="it has not come up")
    paused = Failure(layer=Layer.BOOT, message="it is paused")
    return {
        node.name: node.failure or (paused if node.state is NodeState.PAUSED else unknown)
        for node in cluster.nodes
        if node.staying and not node.usable
    }


def describe_shortage(cluster: ClusterRecord, optional_kinds: Collection[str] = ()) -> str:
    """Describe the node kinds that have too few usable nodes; return an empty string if there are none."""
    shortage = []
    for kind in cluster.kinds:
        nodes = [node for node in cluster.of_kind(kind) if node.staying]
        usable = sum(node.usable for node in nodes)
        needed = min(cluster.min_nodes.get(kind, len(nodes)), len(nodes))  # others may have left since
        if usable < needed and kind not in optional_kinds:
            shortage.append(f"{usable} of {len(nodes)} {kind} nodes are usable, at least {needed} are needed")
    return "; ".join(shortage)
