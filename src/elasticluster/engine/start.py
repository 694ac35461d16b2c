"""Start a cluster: plan, check, create, boot, connect, configure, report.

Each step continues from the cluster's current state, so a start can be rerun after a failure or crash. A node
that fails is marked as down with a reason and does not block the others.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace

from elasticluster.engine import flavors
from elasticluster.engine._accounting.observe import note_failed_starts
from elasticluster.engine.account import list_cluster_instances, record_account
from elasticluster.engine.configure import StartOptions, configure
from elasticluster.engine.events import Phase, Warned
from elasticluster.engine.evidence import record_lost_instances
from elasticluster.engine.holds import recover_jobs
from elasticluster.engine.images.cache import apply_cached_images, fill_cache
from elasticluster.engine.images.selection import check_baked_images, check_images, get_image_bases
from elasticluster.engine.images.workers import WorkerImages, preview_worker_images
from elasticluster.engine.kinds import restore_floor
from elasticluster.engine.launch.connect import (
    boot,
    connect,
    instance_state_failure,
    missing_instance_failure,
    write_known_hosts,
)
from elasticluster.engine.launch.create import create
from elasticluster.engine.launch.reboot import reboot_survivors
from elasticluster.engine.limits.enforce import arm_timers, check_limits, commit_limits, preview_limits
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.managed import identity
from elasticluster.engine.managed.placement import check_frontend
from elasticluster.engine.operation import Context, Operation, update_from_instance
from elasticluster.engine.plan import Batch, StartPlan, plan_start
from elasticluster.engine.ports import RevocationError
from elasticluster.engine.preflight import run_preflight
from elasticluster.engine.rollback import delete_record, rollback
from elasticluster.engine.setup_job import check_sizes
from elasticluster.engine.stop import finish_removal, warn_about_untracked_instances
from elasticluster.engine.storage.checks import check_storage
from elasticluster.engine.volumes.attach import check_volumes
from elasticluster.exceptions import CloudProviderError, ElastiClusterError, InstanceNotFoundError
from elasticluster.model import (
    ClusterRecord,
    Failure,
    Instance,
    InstanceState,
    KeyPair,
    Layer,
    Ledger,
    NodeSpec,
    NodeState,
    Report,
    Timers,
    Verdict,
)

_EXISTING_HOST_TIMEOUT = 30  # seconds; these hosts are not booting, so waiting longer would not help


def start_cluster(cluster: ClusterRecord, context: Context, options: StartOptions) -> Report:
    """Create a cluster's missing nodes, then configure and verify the cluster.

    Raises:
        ElastiClusterError: the operation could not start; a new cluster's record is deleted.
    """
    operation = Operation.begin(cluster, context)
    operation.starting, operation.lifetime = True, options.lifetime
    operation.flavors = {**options.flavors}
    operation.fresh = cluster.name not in context.store.names()
    if operation.fresh:  # its key pair and trace need a record, which is deleted if the preflight fails
        new = replace(operation.cluster, unconfirmed_intervals=())  # a program can restart a stopped cluster
        operation.cluster = replace(new, timers=Timers(), ledger=Ledger())
        operation.save()
    try:
        caching = options.configure and not options.extra_args  # arguments can change what is installed
        with WorkerImages(operation, options) as images:
            bring_up_nodes(
                operation,
                options.max_parallel,
                specs=options.specs,
                caching=caching,
                on_created=images.launch,
            )
            images.build()
            if operation.cluster.pending_edits and not operation.requested:
                check_baked_images(operation, operation.cluster.specs)
            report = configure(operation, options, finish=images.finish)
    except ElastiClusterError:
        has_instances = any(node.requested for node in operation.cluster.nodes)
        if has_instances and operation.accepted and options.stop_on_failure:
            rollback(operation)
        elif operation.fresh and not has_instances:
            delete_record(operation)
        raise
    failed = report.verdict is Verdict.NOT_READY
    return rollback(operation, report) if failed and options.stop_on_failure else report


def bring_up_nodes(
    operation: Operation,
    max_parallel: int,
    only: Collection[str] | None = None,
    specs: Mapping[str, NodeSpec] | None = None,
    *,
    caching: bool = False,
    on_created: Callable[[], None] = lambda: None,
) -> None:
    """Run the preflight, create, boot and connect phases.

    Args:
        caching: first build the missing cached images.
        on_created: called once the instances have been requested.
    """
    timeout = operation.cluster.start_timeout
    key = operation.context.store.key_pair(operation.cluster)
    plan = _plan_operation(operation, specs)
    for instance in plan.unmatched:
        operation.warn(
            f"Instance {instance.id} is tagged with this cluster's UUID but belongs to no node; "
            "it will be destroyed along with the cluster."
        )
    unanswered = {
        node.batch
        for node in operation.cluster.nodes
        if node.batch and not node.instance_id and node.name not in plan.present
    }
    known = {node.instance_id for node in operation.cluster.nodes if node.instance_id}
    known |= {*plan.discard, *(instance.id for instance in (*plan.present.values(), *plan.unmatched))}
    resumed = create_missing(operation, plan, key, max_parallel, only, caching=caching)
    on_created()
    if operation.cluster.uses_existing_hosts:
        timeout = min(timeout, _EXISTING_HOST_TIMEOUT)
    # Unlike `resumed`, this includes a frontend that was started to read its record.
    restarted = [n.name for n in operation.cluster.nodes if n.state is NodeState.CREATING and n.host_keys]
    boot(operation, timeout, resumed, only)
    connect(operation, key, timeout, only)
    if restored := flavors.restore_failed(operation):
        _retry_restored(operation, restored, key)
    if operation.starting:
        recover_jobs(operation.cluster, operation.context, restarted)
    arm_timers(operation, only)
    if unanswered:
        _destroy_duplicates(operation, unanswered, known)


def _retry_restored(operation: Operation, restored: Collection[str], key: KeyPair) -> None:
    """Wait for the nodes that have their old flavor again, and for those that may have failed with them."""
    down = [node for node in operation.cluster.nodes if node.state is NodeState.DOWN and node.instance_id]
    operation.update(replace(node, state=NodeState.CREATING, failure=None) for node in down)
    names, timeout = [node.name for node in down], operation.cluster.start_timeout
    boot(operation, timeout, restored, names)
    connect(operation, key, timeout, names)


def _destroy_duplicates(operation: Operation, tokens: Collection[str], known: Collection[str]) -> None:
    """Destroy the instances that an earlier command's requests created after this one had listed the cloud.

    Their nodes have been created again, so they never joined the cluster. Those in `known` may have.
    """
    try:
        unmatched = read_start_plan(operation.cluster, operation.context).unmatched
    except CloudProviderError as error:
        operation.warn(f"Could not check whether an interrupted command left duplicate instances: {error}")
        return
    ids = [
        instance.id for instance in unmatched if instance.tags.batch in tokens and instance.id not in known
    ]
    if ids:
        operation.note(f"Destroying unused duplicates from an interrupted command: {', '.join(ids)}.")
        for instance, failure in operation.context.provider.stop_instances(ids).items():
            operation.warn(f"The duplicate instance {instance} could not be destroyed: {failure}")


def _observe_instances(operation: Operation) -> Sequence[Instance]:
    """List the cluster's instances, and reconcile the in-memory record with them."""
    cluster, context = operation.cluster, operation.context
    listing = list_cluster_instances(cluster, context.provider, strict=True)
    # Only a dry run gets here without its frontend. The real command has adopted the workers by then.
    is_orphaned = bool(cluster.stored_on) and cluster.stored_on not in plan_start(cluster, listing).present
    operation.cluster = reconcile(cluster, context, listing, adopt=operation.starting and is_orphaned)
    for stored in cluster.nodes if operation.starting else ():
        actual = operation.node(stored.name).spec.flavor
        if actual != stored.spec.flavor and stored.name not in operation.flavors:
            operation.warn(
                f"Node {stored.name} has flavor {actual} on the cloud, no longer {stored.spec.flavor}."
            )
    return listing


def _plan_operation(
    operation: Operation, specs: Mapping[str, NodeSpec] | None = None, *, dry_run: bool = False
) -> StartPlan:
    listing = _observe_instances(operation)
    if operation.starting and not dry_run:
        record_lost_instances(operation.cluster, operation.context, listing)
    if operation.starting:
        operation.cluster = restore_floor(operation.cluster, listing)
    cluster, provider = operation.cluster, operation.context.provider
    plan = plan_start(cluster, listing, specs or {})
    return replace(plan, flavors=flavors.select_possible(cluster, provider, plan, operation.flavors))


def create_missing(
    operation: Operation,
    plan: StartPlan,
    key: KeyPair,
    max_parallel: int = 0,
    only: Collection[str] | None = None,
    *,
    caching: bool = False,
) -> Collection[str]:
    """Run the preflight checks, save the cluster and execute the plan.

    Return the names of the nodes that were resumed or rebooted.
    """
    provider = operation.context.provider
    full_plan = plan
    with operation.phase(Phase.PREFLIGHT, len(operation.cluster.nodes)):
        plan, requests = run_preflight(
            operation, restrict_plan(plan, only, operation.cluster), key, max_parallel
        )
        provider.provide_images(requests, operation.tell)
        check_images(requests, operation.context)
        if operation.baking:
            operation.bases = get_image_bases(requests, operation.context)
    operation.accepted = True
    if not operation.fresh or operation.cluster.autoscaler:  # `prepare` may create its identity
        operation.save()
    refresh_addresses(operation, full_plan)
    operation.update(
        update_from_instance(operation.node(name), instance) for name, instance in plan.present.items()
    )
    warn_about_untracked_instances(operation)
    record_account(operation, plan)
    if caching and requests:
        fill_cache(operation, requests, lambda builders: bring_up_nodes(builders, max_parallel))
    if caching or not operation.starting:
        requests = apply_cached_images(operation, requests)
    operation.preparing = True
    try:
        provider.prepare(operation.cluster, key)
    except RevocationError as error:
        if operation.starting:
            raise
        operation.context.tell(Warned(error.message))  # whoever adds workers has not asked for that change
    _clear_for_creation(operation, plan)
    commit_limits(operation, plan)
    rebooted = reboot_survivors(operation, plan)
    restored = flavors.apply_changes(operation, plan)
    stopped = (*restored, *(name for name in plan.resume if name not in plan.flavors))
    resumed = _resume(operation, replace(plan, resume=stopped))
    create(operation, requests)
    return {*rebooted, *operation.flavors, *resumed}


def _clear_for_creation(operation: Operation, plan: StartPlan) -> None:
    """Destroy broken instances and finish interrupted removals before new instances are created.

    A warning is first emitted for each node that will be replaced.
    """
    for name, lost in plan.replaced.items():
        operation.warn(f"Replacing node {name}, whose instance is gone or broken. This loses: {lost}.")
    if plan.discard:
        operation.note(f"Destroying broken instances and their disks: {', '.join(plan.discard)}.")
        for instance, error in operation.context.provider.stop_instances(plan.discard).items():
            operation.warn(f"The broken instance {instance} could not be destroyed: {error}")
    finish_removal(operation, plan.leaving)


def read_start_plan(
    cluster: ClusterRecord, context: Context, specs: Mapping[str, NodeSpec] | None = None
) -> StartPlan:
    return plan_start(cluster, list_cluster_instances(cluster, context.provider, strict=True), specs or {})


def check_start(
    cluster: ClusterRecord,
    context: Context,
    key: KeyPair,
    options: StartOptions | None = None,
    only: Collection[str] | None = None,
) -> StartPlan:
    """Run the preflight checks of :func:`bring_up_nodes` without fetching images or changing anything."""
    operation, options = Operation.begin(cluster, context, only), options or StartOptions()
    operation.starting, operation.flavors = only is None, {**options.flavors}
    plan = restrict_plan(_plan_operation(operation, options.specs, dry_run=True), only, operation.cluster)
    plan, requests = run_preflight(operation, plan, key)
    check_images(requests, context)
    forecast = preview_limits(operation, plan)
    if operation.starting:
        preview_worker_images(operation, forecast, options)
    return replace(plan, forecast=forecast)


def restrict_plan(plan: StartPlan, names: Collection[str] | None, cluster: ClusterRecord) -> StartPlan:
    if names is None:
        return plan
    kept = (Batch(spec=b.spec, names=tuple(n for n in b.names if n in names)) for b in plan.create)
    recorded = {node.instance_id for node in cluster.nodes if node.name in names}
    return StartPlan(
        present={name: instance for name, instance in plan.present.items() if name in names},
        resume=tuple(name for name in plan.resume if name in names),
        create=tuple(batch for batch in kept if batch.names),
        discard=tuple(instance for instance in plan.discard if instance in recorded),
    )


def _resume(operation: Operation, plan: StartPlan) -> Collection[str]:
    ids = {name: plan.present[name].id for name in plan.resume}
    failures = operation.context.provider.resume_instances(list(ids.values())) if ids else {}
    accepted = {name for name, instance in ids.items() if instance not in failures}
    operation.update(replace(operation.node(name), state=NodeState.CREATING) for name in accepted)
    for name, instance in ids.items():
        node, error = operation.node(name), failures.get(instance)
        if isinstance(error, InstanceNotFoundError):  # Google lists an instance being deleted as stopping
            operation.cluster = note_failed_starts(operation.cluster, [name])
            operation.update([replace(node, state=NodeState.DOWN, failure=missing_instance_failure(node))])
        elif error:
            failure = Failure(
                layer=Layer.BOOT, message=f"its instance {instance} could not be resumed: {error}"
            )
            operation.update([replace(node, state=NodeState.PAUSED, failure=failure)])
            operation.warn(f"Instance {instance} could not be resumed: {error}")
    return accepted


def setup_cluster(cluster: ClusterRecord, context: Context, options: StartOptions) -> Report:
    """Reconfigure and verify a running cluster.

    Addresses are refreshed and failed nodes are retried. Nodes that remain unreachable after a few attempts
    are reported and skipped.
    """
    with context.setup.stand_by(cluster) if options.configure else nullcontext():
        return _set_up(cluster, context, options)


def _set_up(cluster: ClusterRecord, context: Context, options: StartOptions) -> Report:
    operation = Operation.begin(cluster, context)
    context.setup.check(operation.cluster)
    check_sizes(operation.cluster, context)
    check_volumes(operation.cluster, (), context)
    check_storage(operation.cluster, context.provider)
    check_frontend(operation.cluster, context)
    identity.check(operation)
    key = context.store.key_pair(operation.cluster)
    listing = _observe_instances(operation)
    plan = StartPlan(present=plan_start(operation.cluster, listing).present)
    check_limits(operation, plan)
    commit_limits(operation, plan)
    refresh_all_nodes(operation, listing)
    connect(operation, key, 3 * cluster.login.probe_timeout)
    with WorkerImages(operation, options) as images:
        images.launch()
        arm_timers(operation)
        images.build()
        report = configure(operation, options, finish=images.finish)
    check_baked_images(operation, operation.cluster.specs)
    return report


def create_nodes(cluster: ClusterRecord, context: Context, names: Collection[str]) -> ClusterRecord:
    operation = Operation.begin(cluster, context, names)
    if cluster.name not in context.store.names():
        operation.save()
    key = context.store.key_pair(operation.cluster)
    create_missing(operation, _plan_operation(operation), key, only=names)
    operation.save()
    return operation.cluster


def refresh_cluster(cluster: ClusterRecord, context: Context) -> ClusterRecord:
    operation = Operation(cluster, context)
    refresh_all_nodes(operation, _observe_instances(operation))
    write_known_hosts(operation)
    operation.save()
    return operation.cluster


def refresh_addresses(operation: Operation, plan: StartPlan) -> None:
    running = {name: item for name, item in plan.present.items() if item.state is InstanceState.RUNNING}
    before = operation.cluster
    operation.update(
        update_from_instance(node, running[node.name])
        for node in before.nodes
        if node.usable and node.name in running
    )
    if operation.cluster != before:
        write_known_hosts(operation)


def refresh_all_nodes(operation: Operation, listing: Sequence[Instance]) -> None:
    """Refresh all nodes from the cloud, marking those with a missing or stopped instance as down.

    Untagged instances are never listed, so their absence is not treated as a failure.
    """
    instances = plan_start(operation.cluster, listing).present
    broken = {instance.id: instance for instance in listing if instance.state is InstanceState.ERROR}
    operation.update(
        update_from_instance(operation.node(name), instance) for name, instance in instances.items()
    )
    failures = {}
    for node in operation.cluster.nodes:
        instance = instances.get(node.name)
        if instance is None and node.staying and node.batch:
            failed = broken.get(node.instance_id or "")
            failures[node.name] = instance_state_failure(failed) if failed else missing_instance_failure(node)
        elif instance and instance.state is InstanceState.STOPPED and node.state is not NodeState.PAUSED:
            failures[node.name] = instance_state_failure(instance)
    # Clear stale addresses, which may have been reassigned to other instances.
    unlisted = (name for name in failures if name not in instances)
    operation.update(replace(operation.node(name), public_ip=None, private_ip=None) for name in unlisted)
    operation.mark_down(Phase.BOOT, failures)
