"""Find the instances that an autoscaler launched without this client's knowledge.

An autoscaler that is cut off may have a request in flight, and listings lag behind the cloud. One listing
therefore proves nothing: a sweep ends when two, a consistency window apart, need no action.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace

from elasticluster.engine.kinds import list_free_names
from elasticluster.engine.operation import update_from_instance
from elasticluster.engine.plan import plan_start
from elasticluster.engine.ports import Clock, CloudProvider
from elasticluster.exceptions import CloudProviderError, InstanceError
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeRecord, NodeState
from elasticluster.naming import NODE_NAME_RE

TIMEOUT = 600
"""Seconds after which a sweep reports the instances that remain."""

_Errors = dict[str, CloudProviderError]


def destroy_all(provider: CloudProvider, uuid: str, clock: Clock, timeout: float = TIMEOUT) -> _Errors:
    """Destroy every instance that has a cluster's UUID, and return the errors by instance ID.

    Raises:
        CloudProviderError: the instances cannot be listed.
    """
    errors: _Errors = {}
    destroyed: set[str] = set()

    def destroy(listing: Sequence[Instance]) -> list[str]:
        alive = [item.id for item in listing if item.state is not InstanceState.TERMINATED]
        if new := [instance for instance in alive if instance not in destroyed]:
            errors.update(provider.stop_instances(new))
            destroyed.update(new)
        return [instance for instance in alive if instance not in errors]

    remaining = _sweep(provider, uuid, clock, timeout, destroy)
    return errors | {instance: InstanceError(f"still listed after {timeout:g} s") for instance in remaining}


def pause_all(
    provider: CloudProvider, uuid: str, clock: Clock, timeout: float = TIMEOUT, only: Collection[str] = ()
) -> _Errors:
    """Stop a cluster's instances, or `only` some, once they are running; return the errors by instance ID."""
    errors: _Errors = {}
    paused: set[str] = set()

    def pause(listing: Sequence[Instance]) -> list[str]:
        wanted = (item for item in listing if not only or item.id in only)
        states = {item.id: item.state for item in wanted if item.id not in paused}
        if running := [instance for instance, state in states.items() if state is InstanceState.RUNNING]:
            errors.update(provider.pause_instances(running))
            paused.update(running)
        return running + [instance for instance, state in states.items() if state is InstanceState.PENDING]

    remaining = _sweep(provider, uuid, clock, timeout, pause)
    return errors | {instance: InstanceError(f"still starting after {timeout:g} s") for instance in remaining}


def _sweep(
    provider: CloudProvider,
    uuid: str,
    clock: Clock,
    timeout: float,
    handle: Callable[[Sequence[Instance]], list[str]],
) -> list[str]:
    """Pass listings to `handle` until it has nothing to wait for; return what is left at the deadline."""
    window = max(provider.listing_lag, provider.polling_interval)
    deadline, was_quiet = clock.now() + timeout, False
    while True:
        unfinished = handle(provider.list_instances(uuid))
        if (was_quiet and not unfinished) or (unfinished and clock.now() >= deadline):
            return unfinished
        was_quiet = not unfinished
        clock.sleep(window if was_quiet else provider.polling_interval)


def adopt_workers(cluster: ClusterRecord, listing: Sequence[Instance]) -> ClusterRecord:
    """Return a record with a node for each tagged elastic worker that it lacks; see :func:`.reconcile`."""
    plan = plan_start(cluster, listing)
    unknown = [
        item
        for item in plan.unmatched
        if item.tags.kind in cluster.elastic and item.tags.batch and item.state is not InstanceState.ERROR
    ]
    gone = {node.name for node in cluster.nodes if node.kind in cluster.elastic and node.staying} - {
        *plan.present
    }
    names = _name_workers(unknown, {node.name for node in cluster.nodes} - gone)
    adopted = [_build_node(cluster, names[item.id], item) for item in unknown]
    kept = (node for node in cluster.nodes if node.name not in names.values())
    return replace(cluster, nodes=(*kept, *adopted))


def _name_workers(instances: Sequence[Instance], taken: set[str]) -> Mapping[str, str]:
    names: dict[str, str] = {}
    for item in sorted(instances, key=lambda item: (not item.tags.node, item.launch_index, item.id)):
        is_free = NODE_NAME_RE.fullmatch(item.tags.node) and item.tags.node not in taken
        names[item.id] = item.tags.node if is_free else list_free_names(item.tags.kind, 1, taken)[0]
        taken.add(names[item.id])
    return names


def _build_node(cluster: ClusterRecord, name: str, instance: Instance) -> NodeRecord:
    spec = cluster.elastic[instance.tags.kind].spec
    node = update_from_instance(NodeRecord(name=name, spec=spec, batch=instance.tags.batch), instance)
    return replace(node, state=NodeState.PAUSED) if instance.state is InstanceState.STOPPED else node
