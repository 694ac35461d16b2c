"""Assign existing hosts to nodes, check them, and back up their settings before setup."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from elasticluster._util.hints import CommandLine
from elasticluster._util.hostlist import Host, parse_hosts
from elasticluster.engine.interfaces.hosts import HostPlan, HostProvider, HostUnreachableError
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.plan import Batch, StartPlan
from elasticluster.exceptions import ConfigurationError, UnsupportedError
from elasticluster.model import ClusterRecord, Failure, InstanceRequest, Layer, NodeSpec

HOSTS = "hosts"
"""Key in ``NodeSpec.extra``: the hosts that the nodes of a kind may use."""

NO_POWER_CONTROL = "ElastiCluster cannot power existing hosts back on"
NO_AUTOSCALING = "claiming a host needs confirmation"


class HostProblem(NamedTuple):
    """A setting that is invalid for existing hosts. `kind` is empty for cluster-wide settings."""

    kind: str
    key: str
    message: str


def find_host_problems(cluster: ClusterRecord, specs: Mapping[str, NodeSpec]) -> Iterator[HostProblem]:
    """Validate a cluster of existing hosts offline, given the spec of each node kind."""
    if not cluster.login.names_key:
        yield HostProblem("", "login", "set user_key_private in the login section to a key the hosts accept")
    for key in ("lifetime", "pause_when_idle", "budget"):
        if getattr(cluster.limits, key):
            yield HostProblem("", key, f"not supported, because {NO_POWER_CONTROL}")
    if cluster.volumes:
        yield HostProblem("", "volumes", "cannot be attached to existing hosts; use common_mounts")
    for kind in cluster.elastic:
        yield HostProblem("", f"{kind}_nodes_max", f"not supported, because {NO_AUTOSCALING}; use `resize`")
    for kind, spec in specs.items():
        if spec.image_userdata:
            yield HostProblem(kind, "image_userdata", "existing hosts have no first boot; use a playbook")
    yield from _check_host_lists(specs)


def _check_host_lists(specs: Mapping[str, NodeSpec]) -> Iterator[HostProblem]:
    """Kinds either share one list, by inheriting it from the cluster section, or have distinct hosts."""
    seen: dict[Host, tuple[str, list[Host]]] = {}
    for kind, spec in specs.items():
        try:
            hosts = parse_hosts(spec.extra.get(HOSTS, ""))
        except ValueError as error:
            yield HostProblem(kind, HOSTS, str(error))
            continue
        shared = next((host for host in hosts if host in seen), None)
        if shared and seen[shared][1] != hosts:
            conflict = f"host {shared} is listed twice: also for {seen[shared][0]} nodes"
            yield HostProblem(kind, HOSTS, f"{conflict}; give kinds either the same list or distinct hosts")
        seen |= dict.fromkeys(hosts, (kind, hosts))


def find_host_shortage(cluster: ClusterRecord) -> Iterator[HostProblem]:
    """Check that a new cluster lists enough hosts."""
    batches = [Batch(spec=node.spec, names=(node.name,)) for node in cluster.nodes]
    assigned = _assign_hosts(cluster, batches)
    yield from _find_unassigned(assigned)


def assign_hosts(cluster: ClusterRecord, plan: StartPlan, context: Context) -> StartPlan:
    """Return the plan with a host for each new node, if the provider uses existing hosts.

    The host becomes part of the node's spec, so it is recorded before it is claimed.
    """
    if not isinstance(context.provider, HostProvider):
        return plan
    _raise_problems(find_host_problems(cluster, {batch.spec.kind: batch.spec for batch in plan.create}))
    batches = _assign_hosts(cluster, plan.create)
    _raise_problems(_find_unassigned(batches))
    return replace(plan, create=batches)


def _assign_hosts(cluster: ClusterRecord, batches: Sequence[Batch]) -> tuple[Batch, ...]:
    """Give each node the host it already has if possible, and otherwise the first free one."""
    names = {name for batch in batches for name in batch.names}
    taken = {node.spec.host for node in cluster.nodes if node.requested and node.name not in names}
    assigned = []
    for batch in batches:
        listed = [*map(str, parse_hosts(batch.spec.extra[HOSTS]))]
        preferred = [batch.spec.host] if batch.spec.host in listed else []
        free = (host for host in (*preferred, *listed) if host not in taken)
        for name in batch.names:
            taken.add(host := next(free, ""))
            spec = replace(batch.spec, host=host)
            assigned.append(Batch(spec=spec, names=(name,)))
    return tuple(assigned)


def _find_unassigned(batches: Sequence[Batch]) -> Iterator[HostProblem]:
    kinds = [batch.spec.kind for batch in batches if not batch.spec.host]
    for kind in dict.fromkeys(kinds):
        message = f"no free host for {kinds.count(kind)} of the {kind} nodes; list more hosts"
        yield HostProblem(kind, HOSTS, message)


def _raise_problems(problems: Iterator[HostProblem]) -> None:
    if lines := [f"{problem.key}: {problem.message}" for problem in problems]:
        raise ConfigurationError("\n".join(lines))


def inspect_hosts(
    cluster: ClusterRecord, requests: Sequence[InstanceRequest], context: Context
) -> tuple[HostPlan, ...]:
    """Check the requested hosts, and describe how they will change. Clouds have none."""
    if not (requests and isinstance(context.provider, HostProvider)):
        return ()
    plans = context.provider.inspect_hosts(cluster, requests, context.setup.list_footprints(cluster))
    kinds = {name: request.spec.kind for request in requests for name in request.names}
    for plan in plans:
        _check_requirements(plan, kinds[plan.node], context)
    return tuple(plans)


def add_host_flavors(requests: Sequence[InstanceRequest], hosts: Sequence[HostPlan]) -> list[InstanceRequest]:
    flavors = {plan.host: plan.flavor for plan in hosts}
    return [
        replace(
            request, spec=replace(request.spec, flavor=flavors.get(request.spec.host, request.spec.flavor))
        )
        for request in requests
    ]


def _check_requirements(plan: HostPlan, kind: str, context: Context) -> None:
    if plan.memory_mb < (required := context.setup.least_memory(kind)):
        raise ConfigurationError(
            f"Host {plan.host} has {plan.memory_mb} MB of memory, but {kind} nodes need {required} MB."
        )
    if plan.container and (group := context.setup.needs_kernel(kind)):
        raise ConfigurationError(f"Host {plan.host} is a container, but group '{group}' needs a kernel.")
    try:
        context.setup.check_images({kind: plan.os_release})
    except ConfigurationError as error:
        raise ConfigurationError(f"Host {plan.host}: {error.message}", hint=error.hint) from error


def back_up_hosts(cluster: ClusterRecord, context: Context, targets: Collection[str]) -> dict[str, Failure]:
    """Back up the usable hosts before a playbook runs; return failures by node name.

    A resize also reconfigures some of the other nodes, so all are included. But only the `targets` have to
    be reachable.
    """
    if not isinstance(context.provider, HostProvider):
        return {}
    footprints = context.setup.list_footprints(cluster)
    usable = {node.name: footprints[node.name] for node in cluster.nodes if node.usable}
    return {
        name: Failure(layer=Layer.SETUP, message=str(error))
        for name, error in context.provider.back_up_hosts(cluster, usable).items()
        if name in targets or not isinstance(error, HostUnreachableError)
    }


def warn_still_claimed(operation: Operation, names: Collection[str]) -> None:
    """Explain how to release the hosts of nodes whose records are about to be deleted."""
    provider = operation.context.provider
    for node in operation.cluster.nodes:
        if node.name in names and isinstance(provider, HostProvider):
            advice = provider.describe_manual_release(node.spec.host)
            operation.warn(f"Host {node.spec.host} ({node.name}) was not released. {advice}")


def format_stop_hint(cluster: ClusterRecord) -> str:
    """Return the `stop` command for a cluster, and what it does to the nodes."""
    effect = "release its hosts" if cluster.uses_existing_hosts else "destroy the cluster and its data"
    return f"To {effect}: {CommandLine('stop', cluster.name)}"


def reject_pause(cluster: ClusterRecord) -> None:
    if cluster.uses_existing_hosts:
        raise UnsupportedError(
            f"Cluster '{cluster.name}' cannot be paused or resumed, because {NO_POWER_CONTROL}.",
            hint=f"To end its jobs and release the hosts: {CommandLine('stop', cluster.name)}",
        )
