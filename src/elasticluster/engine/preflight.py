"""The checks that run before instances are created or resumed, in real and dry runs. They change nothing."""

from __future__ import annotations

from dataclasses import replace

from elasticluster.engine.create import requests_for
from elasticluster.engine.images import check_kernels, check_memory, with_images
from elasticluster.engine.losses import describe_data, find_data
from elasticluster.engine.operation import Operation, seen
from elasticluster.engine.plan import StartPlan
from elasticluster.engine.volumes import check_volumes
from elasticluster.exceptions import ClusterError
from elasticluster.model import InstanceRequest, KeyPair


def run_preflight(
    operation: Operation, plan: StartPlan, key: KeyPair, max_parallel: int = 0
) -> tuple[StartPlan, list[InstanceRequest]]:
    """Check a plan; return it with its replaced nodes, and its create calls."""
    context = operation.context
    _refuse_untagged(operation, plan)
    cluster = operation.cluster.with_nodes(
        *(seen(operation.node(name), instance) for name, instance in plan.present.items())
    )
    if not operation.baking:  # a bake lacks the nodes that a service needs
        context.setup.check(cluster)
        plan = replace(plan, replaced=_check_replacements(operation, plan))
    single = not context.provider.tags_instances  # no listing would find the instances of a lost reply
    requests = requests_for(cluster, plan.create, key, max_parallel, single=single)
    requests = check_volumes(cluster, requests, context)
    requests = with_images(operation, requests)
    check_kernels(requests, context)
    context.provider.preflight(cluster, requests, operation.tell)
    if not operation.baking:
        check_memory(requests, context)
    return plan, requests


def _check_replacements(operation: Operation, plan: StartPlan) -> dict[str, str]:
    """Describe the data lost with each replaced node; never discard an instance that holds a system's."""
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


def _refuse_untagged(operation: Operation, plan: StartPlan) -> None:
    """Make no instance a second time that may well exist."""
    names = [name for batch in plan.create for name in batch.names if operation.node(name).untagged]
    if names:
        raise ClusterError(
            f"The machines of {', '.join(names)} carry no tags of this program, so it cannot tell whether "
            "they exist, and would make them a second time.",
            hint=f"Cluster '{operation.cluster.name}' can be listed, used, set up and stopped as it is.",
        )
