"""Give existing instances another flavor, and restore the old one if they cannot start on it.

No intent is stored. The ledger reads each instance's flavor back from the cloud, so the record is right after
an interruption at any step, and a repeated command finds only what is left to do.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.plan import FlavorChange, StartPlan, find_instance_ids
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.ssh_targets import login_node
from elasticluster.exceptions import CloudProviderError, InstanceNotFoundError
from elasticluster.model import (
    ClusterRecord,
    Failure,
    Instance,
    InstanceState,
    Layer,
    NodeRecord,
    NodeSpec,
    NodeState,
)


def with_flavors(cluster: ClusterRecord, changes: Mapping[str, FlavorChange]) -> ClusterRecord:
    nodes = (_with_flavor(node, changes[node.name].new) for node in cluster.nodes if node.name in changes)
    return cluster.with_nodes(*nodes) if changes else cluster


def adopt_flavors(
    cluster: ClusterRecord, provider: CloudProvider, listing: Sequence[Instance]
) -> ClusterRecord:
    """Return the record with the flavors that its instances have on the cloud."""
    if not provider.can_change_flavors():
        return cluster
    by_id = {instance.id: instance for instance in listing if instance.state is not InstanceState.TERMINATED}
    ids = find_instance_ids(cluster, {node.name for node in cluster.nodes}, listing)  # also of leaving nodes
    present = {name: by_id[key] for name, key in ids.items() if key in by_id}
    changed = [
        _with_flavor(node, actual)
        for node in cluster.nodes
        if node.spec.flavor and node.name in present  # an adopted node may have none
        if (actual := _read_flavor(provider, present[node.name], node.spec.flavor))
        if actual != node.spec.flavor
    ]
    return cluster.with_nodes(*changed) if changed else cluster


def with_actual_flavor(spec: NodeSpec, provider: CloudProvider, instance: Instance) -> NodeSpec:
    """Return a spec with the flavor that an instance has on the cloud, if that is known."""
    actual = _read_flavor(provider, instance, spec.flavor) if provider.can_change_flavors() else ""
    return replace(spec, flavor=actual or spec.flavor)


def find_changes(
    cluster: ClusterRecord, provider: CloudProvider, plan: StartPlan, specs: Mapping[str, NodeSpec]
) -> dict[str, FlavorChange]:
    """Return the changes to the flavors in `specs` that a start could make, by node name."""
    changes = {
        node.name: FlavorChange(instance=instance.id, old=node.spec.flavor, new=specs[node.kind].flavor)
        for node in cluster.nodes
        if node.kind in specs and node.spec.flavor not in ("", specs[node.kind].flavor)
        if (instance := plan.present.get(node.name))
    }
    return select_possible(cluster, provider, plan, changes)


def select_possible(
    cluster: ClusterRecord, provider: CloudProvider, plan: StartPlan, changes: Mapping[str, FlavorChange]
) -> dict[str, FlavorChange]:
    """Leave out the changes that would restart a node that is in use."""
    if not (changes and provider.can_change_flavors()):
        return {}
    possible = {}
    for name, change in changes.items():
        node, instance = cluster.node(name), plan.present.get(name)
        if not (node and instance and instance.id == change.instance):
            continue
        if (
            instance.state is InstanceState.STOPPED
            or _read_flavor(provider, instance, change.new) == change.new
        ):
            possible[name] = replace(change, restarts=False)
        elif _can_restart(cluster, node, instance):
            possible[name] = replace(change, restarts=True)
    return possible


def _can_restart(cluster: ClusterRecord, node: NodeRecord, instance: Instance) -> bool:
    """Return whether an interrupted `resume` has started a node, and this command can do without it."""
    gateway = login_node(cluster)
    serves_record = cluster.stored_on and node.name in (cluster.stored_on, gateway and gateway.name)
    is_interrupted = node.host_keys and node.state in (NodeState.PAUSED, NodeState.CREATING)
    is_needed = serves_record and instance.state is InstanceState.RUNNING
    return bool(is_interrupted and not is_needed and instance.market != "spot")


def check_changes(cluster: ClusterRecord, provider: CloudProvider, plan: StartPlan) -> None:
    """Check a plan's new flavors, which `cluster` has, together with the other instances that it resumes."""
    nodes = (node for node in cluster.nodes if node.name in plan.flavors or node.name in plan.resume)
    specs = {plan.present[node.name].id: node.spec for node in nodes if node.spec.flavor}
    provider.check_flavors(specs)


def start_on_new_flavor(
    context: Context, name: str, change: FlavorChange, store: Callable[[str], None] = lambda _: None
) -> bool:
    """Change an instance's flavor and start it. If either fails, restore the old one and return False.

    Args:
        store: is given the new flavor once the instance has it, and the old one before it is restored. A
            record that has the template's flavor too early would hide the edit from the next command.

    Raises:
        CloudProviderError: the old flavor could not be restored.
    """
    context.tell(Notice(f"Changing the flavor of {name} from {change.old} to {change.new} …"))
    try:
        context.provider.change_flavor(change.instance, change.new)
        store(change.new)
        resume_instance(context, change.instance)
    except CloudProviderError as error:
        store(change.old)
        if not isinstance(error, InstanceNotFoundError):  # resuming it reports that it is gone
            restore_flavor(context, name, change, error.message)
        return False
    return True


def restore_flavor(context: Context, name: str, change: FlavorChange, reason: str) -> None:
    context.tell(Warned(f"Restoring flavor {change.old}, because {name} failed on {change.new}: {reason}"))
    context.provider.change_flavor(change.instance, change.old)


def resume_instance(context: Context, instance_id: str) -> None:
    for error in context.provider.resume_instances([instance_id]).values():
        raise error


def apply_changes(operation: Operation, plan: StartPlan) -> list[str]:
    """Start nodes on their new flavors, which remain in ``operation.flavors``.

    Return the names of the nodes that have their old flavor again, and have yet to be resumed.
    """
    operation.flavors, restored = {}, []
    for name, change in plan.flavors.items():
        if name == operation.cluster.stored_on:  # it was changed and started in order to read its record
            continue

        def store(flavor: str, name: str = name) -> None:
            operation.update([_with_flavor(operation.node(name), flavor)])

        try:
            if start_on_new_flavor(operation.context, name, change, store):
                operation.flavors[name] = change
                operation.update([replace(operation.node(name), state=NodeState.CREATING)])
            else:
                restored.append(name)
        except CloudProviderError as error:  # its price is unknown, so it is not started
            failure = Failure(layer=Layer.BOOT, message=f"its flavor could not be restored: {error}")
            operation.update([replace(operation.node(name), state=NodeState.PAUSED, failure=failure)])
    return restored


def restore_failed(operation: Operation) -> list[str]:
    """Restart the nodes that did not come up on a new flavor with their old one, and return their names."""
    restarted = []
    for name, change in operation.flavors.items():
        failure = operation.node(name).failure
        if not failure or failure.layer in (Layer.GATEWAY, Layer.PROXY, Layer.HOST_KEY):
            continue
        try:
            operation.update([_with_flavor(operation.node(name), change.old)])
            restore_flavor(operation.context, name, change, str(failure))
            resume_instance(operation.context, change.instance)
        except CloudProviderError as error:
            operation.warn(f"Node {name} could not be restarted on flavor {change.old}: {error}")
        else:
            restarted.append(name)
    return restarted


def _read_flavor(provider: CloudProvider, instance: Instance, expected: str) -> str:
    with contextlib.suppress(CloudProviderError):  # such as an unknown flavor, which the preflight reports
        return provider.read_flavor(instance, expected)
    return ""


def _with_flavor(node: NodeRecord, flavor: str) -> NodeRecord:
    return replace(node, spec=replace(node.spec, flavor=flavor))
