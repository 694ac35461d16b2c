"""Destroy instances, of a whole cluster or of some nodes, and stop them for a while."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from elasticluster.engine.account import check_account, list_cluster_instances
from elasticluster.engine.configure import HOME_SERVER
from elasticluster.engine.connect import write_known_hosts
from elasticluster.engine.events import Phase
from elasticluster.engine.operation import Context, Operation, refuse_bake
from elasticluster.engine.plan import StopPlan, instances_of, plan_start, plan_stop
from elasticluster.engine.volumes import flush_volumes
from elasticluster.engine.wait import wait_until
from elasticluster.exceptions import CloudProviderError, CredentialsError, InstanceError
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeRecord, NodeState

_LISTINGS = 3
"""How often `stop` looks for instances of which it knows only that they were asked for."""

_CREATED_BETWEEN_LISTINGS = 50
"""Instances that a cloud makes meanwhile at least: of a larger call it may be at work on the rest."""


def read_stop_plan(cluster: ClusterRecord, context: Context) -> StopPlan:
    return plan_stop(cluster, list_cluster_instances(cluster, context.provider, strict=True))


def stop_cluster(
    cluster: ClusterRecord, context: Context, *, force: bool = False, wait: bool = False
) -> dict[str, str]:
    """Destroy all instances of a cluster and what they shared, then forget it.

    Returns what may still exist, and why. If there is anything, the cluster is kept unless `force`.

    Raises:
        CloudProviderError: the cloud cannot be asked which instances there are, and `force` is not set.
    """
    operation = Operation(cluster, context)
    try:
        check_account(cluster, context.provider)
    except CredentialsError as unsure:
        if not force:
            raise
        # With credentials of another account, every instance looks deleted.
        context.store.delete(cluster.name)
        return {"machines": unsure.message}
    except CloudProviderError:  # it is asked again, and what it does not destroy is named
        if not force:
            raise
    warn_of_untraceable(operation)
    flush_volumes(operation, str(cluster.extra.get(HOME_SERVER) or ""))
    instances, left = _instances(operation, force=force)
    names = {node.instance_id: node.name for node in cluster.nodes if node.instance_id}
    with operation.phase(Phase.STOP, len(instances)):
        failures = context.provider.stop_instances(instances)
        for instance in instances:
            error = failures.get(instance)
            operation.done(Phase.STOP, names.get(instance, instance), str(error) if error else "")
        gone = [instance for instance in instances if instance not in failures]
        slow = _wait_until_gone(operation, gone) if wait else {}
    left |= {names.get(i, i): str(reason) for i, reason in (*failures.items(), *slow.items())}
    if not left or force:
        left |= _release(operation)
    if not left or force:
        context.store.delete(cluster.name)
    return left


def destroy_nodes(
    cluster: ClusterRecord, context: Context, names: Collection[str], *, wait: bool = False
) -> ClusterRecord:
    operation = Operation(cluster, context)
    operation.save()
    instances = _ids(cluster, context, names)
    failures = dict(context.provider.stop_instances(list(instances.values())))
    gone = [operation.node(name) for name, instance in instances.items() if instance not in failures]
    operation.update(NodeRecord(name=node.name, spec=node.spec) for node in gone if node.staying)
    operation.remove([node.name for node in gone if not node.staying])
    if wait:
        failures |= _wait_until_gone(operation, [i for i in instances.values() if i not in failures])
    _raise_failures(cluster, failures, "destroyed")
    return operation.cluster


def pause_cluster_nodes(cluster: ClusterRecord, context: Context, names: Collection[str]) -> ClusterRecord:
    """Stop the instances of some nodes; :func:`~.start.start_cluster` starts them again."""
    refuse_bake(cluster)
    operation = Operation(replace(cluster, ready=False), context)
    finish_removal(
        operation, plan_start(cluster, list_cluster_instances(cluster, context.provider, strict=True)).leaving
    )
    staying = [node.name for node in operation.cluster.nodes if node.staying and node.name in names]
    instances = _ids(operation.cluster, context, staying)
    before = [operation.node(name) for name in instances]
    # A cloud that cannot tell a stopped instance from a new one is told from this record which are stopped.
    operation.update(replace(node, state=NodeState.PAUSED, failure=None) for node in before)
    with operation.phase(Phase.PAUSE, len(instances)):
        failures = context.provider.pause_instances(list(instances.values()))
        operation.update(node for node in before if instances[node.name] in failures)
        operation.update(
            replace(operation.node(name), public_ip=None, private_ip=None)
            for name, instance in instances.items()
            if instance not in failures
        )
        for name, instance in instances.items():
            operation.done(Phase.PAUSE, name, str(failures.get(instance, "")))
    if len(failures) == len(instances):  # nothing was paused
        operation.cluster = replace(operation.cluster, ready=cluster.ready)
    write_known_hosts(operation)
    operation.save()
    _raise_failures(cluster, failures, "paused")
    return operation.cluster


def finish_removal(operation: Operation, instances: Mapping[str, str]) -> None:
    """Destroy the nodes that an interrupted removal has already confirmed and drained."""
    if instances:
        operation.note(f"Finishing an interrupted removal: destroying {', '.join(instances)}.")
        delete_nodes(operation, instances)


def delete_nodes(operation: Operation, instances: Mapping[str, str]) -> dict[str, str]:
    """Destroy the instances of nodes that no service counts on any more, and forget these nodes.

    Returns:
        why a node's instance may still exist, by name; such a node stays in the cluster as it is, and is
        dismissed by the next `start`.
    """
    if not instances:
        return {}
    with operation.phase(Phase.STOP, len(instances)):
        failed = operation.context.provider.stop_instances(
            [instance for instance in instances.values() if instance]
        )
        errors = {name: str(failed[instance]) for name, instance in instances.items() if instance in failed}
        operation.remove([name for name in instances if name not in errors])
        for name in instances:
            operation.done(Phase.STOP, name, errors.get(name, ""))
    return errors


def warn_of_untraceable(operation: Operation) -> None:
    """Tell of instances that may have been made when a command was killed, where no listing shows them."""
    names = [node.name for node in operation.cluster.nodes if node.batch and not node.instance_id]
    if names and not operation.context.provider.tags_instances:
        operation.warn(
            f"A command was ended while it made {', '.join(names)}. This cloud's provider cannot tell "
            "whether machines were made: look there for some that belong to nobody."
        )


def _instances(operation: Operation, *, force: bool) -> tuple[Sequence[str], dict[str, str]]:
    try:
        return _all_instances(operation), {}
    except CloudProviderError as error:
        if not force:
            raise
        return plan_stop(operation.cluster, []).instances, {"machines in no record": str(error)}


def _all_instances(operation: Operation) -> Sequence[str]:
    """Return the ids of all instances, also of a create call that a crash has cut short.

    The cloud may be at work on that call still, or list what came of it only after some seconds.
    """
    found: dict[str, None] = {}
    announced = sum(not node.instance_id for node in operation.cluster.nodes)
    for attempt in range(_LISTINGS + announced // _CREATED_BETWEEN_LISTINGS):
        if attempt:
            operation.context.clock.sleep(operation.context.polling_interval)
        instances = list_cluster_instances(operation.cluster, operation.context.provider, strict=True)
        found |= dict.fromkeys(plan_stop(operation.cluster, instances).instances)
        if not _unanswered(operation, instances):
            break
    return tuple(found)


def _unanswered(operation: Operation, instances: Sequence[Instance]) -> list[str]:
    """Return the names of the nodes whose instances were asked for, and are neither known nor listed."""
    announced = [
        node.name
        for node in operation.cluster.nodes
        if node.state is NodeState.CREATING and node.batch and not node.instance_id
    ]
    if not operation.context.provider.tags_instances:  # what is not known is not listed either
        return []
    return [
        name
        for name, instance in instances_of(operation.cluster, announced, instances).items()
        if not instance
    ]


def _ids(cluster: ClusterRecord, context: Context, names: Collection[str]) -> dict[str, str]:
    instances = instances_of(cluster, names, list_cluster_instances(cluster, context.provider, strict=True))
    return {name: instance for name, instance in instances.items() if instance}


def _wait_until_gone(operation: Operation, instances: Collection[str]) -> dict[str, InstanceError]:
    timeout = operation.cluster.start_timeout
    left: set[str] = set()

    def all_gone() -> bool:
        there = list_cluster_instances(operation.cluster, operation.context.provider)
        left.clear()
        left.update(m.id for m in there if m.id in instances and m.state is not InstanceState.TERMINATED)
        return not left

    wait_until(
        all_gone, timeout=timeout, interval=operation.context.polling_interval, clock=operation.context.clock
    )
    return {instance: InstanceError(f"still listed after {timeout:g} s") for instance in left}


def _release(operation: Operation) -> dict[str, str]:
    with operation.phase(Phase.RELEASE, 1):
        try:
            operation.context.provider.release(operation.cluster.uuid)
        except CloudProviderError as error:
            return {"shared resources": str(error)}
    return {}


def _raise_failures(cluster: ClusterRecord, failures: Mapping[str, CloudProviderError], what: str) -> None:
    if failures:
        reasons = "; ".join(f"{instance}: {error}" for instance, error in failures.items())
        raise InstanceError(f"Some instances of cluster '{cluster.name}' could not be {what}: {reasons}")
