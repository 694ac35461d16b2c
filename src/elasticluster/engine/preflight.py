"""Read-only checks that run before instances are created or resumed, including in dry runs."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable, Sequence
from dataclasses import replace

from elasticluster.engine.events import Event, Listener, Warned
from elasticluster.engine.flavors import check_changes, with_flavors
from elasticluster.engine.hosts.claims import add_host_flavors, assign_hosts, inspect_hosts
from elasticluster.engine.images.selection import (
    apply_baked_images,
    check_images,
    check_kernels,
    check_memory,
)
from elasticluster.engine.interfaces.systems import describe_data
from elasticluster.engine.kinds import list_free_names
from elasticluster.engine.launch.create import add_boot_commands, build_requests
from elasticluster.engine.launch.quotas import describe_quota_limits
from elasticluster.engine.launch.reboot import find_survivors
from elasticluster.engine.limits.enforce import check_limits
from elasticluster.engine.managed import identity
from elasticluster.engine.managed.placement import check_frontend
from elasticluster.engine.operation import Context, Operation, update_from_instance
from elasticluster.engine.plan import Batch, StartPlan
from elasticluster.engine.removal.losses import find_data
from elasticluster.engine.setup_job import check_sizes
from elasticluster.engine.storage.checks import check_storage
from elasticluster.engine.volumes.attach import check_volumes
from elasticluster.exceptions import CapacityError, CloudProviderError, ClusterError, QuotaError
from elasticluster.model import ClusterRecord, InstanceRequest, KeyPair


def run_preflight(
    operation: Operation, plan: StartPlan, key: KeyPair, max_parallel: int = 0
) -> tuple[StartPlan, list[InstanceRequest]]:
    """Validate a plan. Return it with `replaced`, `reboot` and `hosts` filled in, and the create requests."""
    context = operation.context
    _reject_untagged(operation, plan)
    plan = assign_hosts(operation.cluster, plan, context)
    cluster = operation.cluster.with_nodes(
        *(update_from_instance(operation.node(name), instance) for name, instance in plan.present.items())
    )
    if plan.flavors:
        cluster = with_flavors(cluster, plan.flavors)
        _check_flavors(cluster, context, plan, key)
    if not operation.baking:  # a bake lacks the nodes that a service needs
        context.setup.check(cluster)
        plan = replace(plan, replaced=_check_replacements(operation, plan))
        plan = replace(plan, reboot=find_survivors(operation, plan))
    limited = with_flavors(check_limits(operation, plan), plan.flavors)
    single = not context.provider.tags_instances  # untagged instances leak if a response is lost
    requests = build_requests(cluster, plan.create, key, max_parallel, single=single)
    requests = identity.check(operation, requests)
    requests = check_volumes(cluster, requests, context)
    requests = apply_baked_images(operation, requests)
    check_kernels(requests, context)
    with_timers = [add_boot_commands(request, limited, context.wall_time()) for request in requests]
    told: list[Event] = []

    def tell(event: Event) -> None:
        if event not in told:  # the check of empty kinds repeats the warnings about the whole cluster
            told.append(event)
            operation.tell(event)

    context.provider.preflight(cluster, with_timers, tell)
    if not operation.baking:
        check_memory(requests, context)
        check_storage(cluster, context.provider)
    if operation.starting:
        _check_elastic_kinds(
            context, limited, key, tell, _list_quota_limits(context, limited, plan, requests)
        )
        check_frontend(limited, context)
        if not (operation.baking or plan.resume):  # a removed kind must not keep a cluster paused
            check_sizes(cluster, context)
    hosts = inspect_hosts(cluster, requests, context)
    return replace(plan, hosts=hosts), add_host_flavors(requests, hosts)


def _check_flavors(cluster: ClusterRecord, context: Context, plan: StartPlan, key: KeyPair) -> None:
    check_changes(cluster, context.provider, plan)
    batches = [
        Batch(spec=node.spec, names=(node.name,)) for node in cluster.nodes if node.name in plan.flavors
    ]
    check_memory(build_requests(cluster, batches, key), context)
    check_storage(cluster, context.provider)
    check_frontend(cluster, context)


def build_trial_requests(
    cluster: ClusterRecord, context: Context, key: KeyPair, kinds: Iterable[str]
) -> list[InstanceRequest]:
    """Return a request for one node of each of these elastic kinds, to be checked but not sent."""
    batches = [
        Batch(spec=cluster.elastic[kind].spec, names=(*list_free_names(kind, 1, ()),)) for kind in kinds
    ]
    requests = build_requests(cluster, batches, key)
    return [add_boot_commands(request, cluster, context.wall_time()) for request in requests]


def _list_quota_limits(
    context: Context, cluster: ClusterRecord, plan: StartPlan, requests: Sequence[InstanceRequest]
) -> list[str]:
    """Return nothing if the plan resumes or destroys instances, whose share of the quotas is unknown."""
    is_known = not (plan.resume or plan.discard or plan.leaving)
    if cluster.elastic and is_known:
        with contextlib.suppress(CloudProviderError):  # the other checks report what prevents a start
            return [*describe_quota_limits(cluster, requests, context.provider)]
    return []


def _check_elastic_kinds(
    context: Context, cluster: ClusterRecord, key: KeyPair, tell: Listener, quota_limits: Sequence[str]
) -> None:
    """Report the quota limits, and run the preflight checks for elastic kinds that have no nodes yet.

    Otherwise, an invalid image or flavor would go unnoticed until a job needed one of these nodes.
    """
    for text in quota_limits:
        tell(Warned(text))
    kinds = [kind for kind in cluster.elastic if not cluster.of_kind(kind)]
    if not kinds:
        return
    requests = build_trial_requests(cluster, context, key, kinds)
    check_kernels(requests, context)
    try:
        context.provider.preflight(cluster, requests, tell)
    except (CapacityError, QuotaError) as error:  # there may be room when a job needs it
        if not (quota_limits and isinstance(error, QuotaError)):
            tell(Warned(f"The autoscaler may be unable to add workers. {error.message}"))
    check_memory(requests, context)
    check_images(requests, context)


def _check_replacements(operation: Operation, plan: StartPlan) -> dict[str, str]:
    """Describe the data that replacing each node would lose, keyed by node name.

    Raise ClusterError if the plan would destroy a broken instance that still holds a service's data.
    """
    names = {name for batch in plan.create for name in batch.names}
    nodes = [node for node in operation.cluster.nodes if node.name in names and node.host_keys]
    data = find_data(operation.cluster, operation.context) if nodes else []
    replaced = {}
    for node in nodes:
        held = describe_data(data, node.name)
        if held and node.instance_id in plan.discard:
            raise ClusterError(
                f"Instance {node.instance_id} of node {node.name} is in an error state. "
                f"Replacing it would delete {held}.",
                hint="Use the cloud's tools to repair the instance, or to delete it along with that data. "
                "Then rerun this command.",
            )
        replaced[node.name] = ", ".join(filter(None, [held, "its local files and any jobs it was running"]))
    return replaced


def _reject_untagged(operation: Operation, plan: StartPlan) -> None:
    """Refuse to recreate untagged instances, which may still exist."""
    names = [name for batch in plan.create for name in batch.names if operation.node(name).untagged]
    if names:
        raise ClusterError(
            f"The instances of {', '.join(names)} have no ElastiCluster tags, so their existence cannot be "
            "checked. Starting them could create duplicates.",
            hint=f"You can still list, use, set up and stop cluster '{operation.cluster.name}'.",
        )
