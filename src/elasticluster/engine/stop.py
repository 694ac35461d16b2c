"""Destroy or pause a whole cluster or individual nodes."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Protocol

from elasticluster.engine._accounting.observe import log_running, log_stops, note_gap, note_stops
from elasticluster.engine._accounting.spans import BILLED
from elasticluster.engine.account import check_account, list_cluster_instances
from elasticluster.engine.events import Phase
from elasticluster.engine.holds import interrupt_jobs, recover_jobs
from elasticluster.engine.home_server import find_server, list_servers
from elasticluster.engine.hosts.claims import reject_pause, warn_still_claimed
from elasticluster.engine.launch.connect import write_known_hosts
from elasticluster.engine.limits.enforce import relax_budget
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.managed import identity
from elasticluster.engine.operation import Context, Operation, reject_bake_cluster, update_home_server
from elasticluster.engine.plan import StopPlan, find_instance_ids, list_builders, plan_start, plan_stop
from elasticluster.engine.removal.unsaved import mark_checked, report_shutdown
from elasticluster.engine.sweep import destroy_all, pause_all
from elasticluster.engine.volumes.attach import flush_volumes
from elasticluster.engine.wait import wait_until
from elasticluster.engine.worker_images import delete_builders, delete_worker_images
from elasticluster.exceptions import CloudProviderError, CredentialsError, ElastiClusterError, InstanceError
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeRecord, NodeState

_LIST_ATTEMPTS = 3
"""Number of times `stop` polls for instances that were requested but have no recorded ID."""

_CREATED_BETWEEN_LISTINGS = 50
"""Minimum number of instances a cloud is assumed to create per poll. Larger requests get extra polls."""


class Recorder(Protocol):
    """Saves a cluster's usage before its nodes go away. Its methods raise no errors and have a deadline."""

    def observe(self, cluster: ClusterRecord, listing: Sequence[Instance] | None) -> None:
        """Take note of the cluster's instances, or of None if the cloud did not list them."""

    def log_losses(self, *, stopping: bool) -> None:
        """Log the nodes that the last observation found dead."""

    def save_jobs(self, *, ending: bool) -> None:
        """Save the jobs; `ending` means that the running ones are about to be killed."""

    def save_totals(self, end: float, *, complete: bool) -> None:
        """Save the node-hours and cost up to `end`; `complete` means that no instance can be left."""


class NoRecorder:
    def observe(self, cluster: ClusterRecord, listing: Sequence[Instance] | None) -> None: ...
    def save_jobs(self, *, ending: bool) -> None: ...
    def log_losses(self, *, stopping: bool) -> None: ...
    def save_totals(self, end: float, *, complete: bool) -> None: ...


class RemoteRecord(Protocol):
    """The connection to a record that is on the frontend."""

    @property
    def is_writable(self) -> bool:
        """Whether the last write reached the frontend, so that its autoscaler knows about it."""

    @property
    def unread_history(self) -> str:
        """Why the frontend's latest events and jobs could not be copied, or an empty string."""

    def detach(self) -> None:
        """Close the connection; later writes change only the mirror."""


def read_stop_plan(cluster: ClusterRecord, context: Context) -> StopPlan:
    return plan_stop(cluster, list_cluster_instances(cluster, context.provider, strict=True))


def stop_cluster(
    cluster: ClusterRecord,
    context: Context,
    *,
    force: bool = False,
    wait: bool = False,
    recorder: Recorder | None = None,
    remote: RemoteRecord | None = None,
) -> dict[str, str]:
    """Destroy a cluster's instances and shared resources, then delete its record.

    Returns an error for each resource that may still exist. If there are any, the record is kept unless
    `force` is set.

    Raises:
        CloudProviderError: the instances cannot be listed and `force` is not set.
    """
    operation, recorder = Operation(cluster, context), recorder or NoRecorder()
    try:
        check_account(cluster, context.provider)
    except CredentialsError as mismatch:
        if not force:
            raise
        # With credentials of another account, every instance looks deleted.
        recorder.observe(cluster, None)
        recorder.save_jobs(ending=False)
        recorder.save_totals(context.wall_time(), complete=False)
        context.store.delete(cluster.name)
        return {"machines": mismatch.message}
    except CloudProviderError:  # with `force`, continue and report whatever cannot be destroyed
        if not force:
            raise
    warn_about_untracked_instances(operation)
    flush_volumes(operation, find_server(cluster, context))
    _report_losses(cluster, context)
    instances, errors = _find_instances_to_destroy(operation, recorder, force=force)
    _save_history(operation, recorder, remote)
    names = {node.instance_id: node.name for node in cluster.nodes if node.instance_id}
    with operation.phase(Phase.STOP, len(instances)):
        failures = _stop_instances(operation, instances, force=force)
        for instance in instances:
            error = failures.get(instance)
            operation.done(Phase.STOP, names.get(instance, instance), str(error) if error else "")
        destroyed = [instance for instance in instances if instance not in failures]
        end = context.wall_time()  # shutting down can take minutes, but is not billed
        log_stops(context.log, destroyed, end)
        timed_out: dict[str, CloudProviderError] = {**_wait_until_gone(operation, destroyed)} if wait else {}
        timed_out |= _sweep(operation, failures)
    errors |= {names.get(i, i): str(reason) for i, reason in (*failures.items(), *timed_out.items())}
    complete = not errors
    if force:
        warn_still_claimed(operation, errors)
    if not errors or force:
        errors |= _release(operation)
    if remote and not remote.is_writable:  # its autoscaler was free to launch until its identity was deleted
        errors |= {instance: str(error) for instance, error in _sweep(operation, errors).items()}
    if not errors or force:
        recorder.save_totals(end, complete=complete)
        context.store.delete(cluster.name)
    return errors


def _report_losses(cluster: ClusterRecord, context: Context) -> None:
    """Flush all nodes. Only the cloud knows whether those recorded as paused are still off."""
    listing = None
    if cluster.node_storage and cluster.paused:
        with contextlib.suppress(CloudProviderError):
            listing = list_cluster_instances(cluster, context.provider, strict=True)
            cluster = reconcile(cluster, context, listing, adopt=bool(cluster.stored_on))
    report_shutdown(Operation(cluster, context), {node.name for node in cluster.nodes}, listing)


def _save_history(operation: Operation, recorder: Recorder, remote: RemoteRecord | None) -> None:
    recorder.log_losses(stopping=True)
    recorder.save_jobs(ending=True)
    if remote and (reason := remote.unread_history):
        frontend = operation.cluster.stored_on
        operation.warn(f"Could not save the latest events, jobs and cost from {frontend}: {reason}.")


def _sweep(operation: Operation, failures: Collection[str]) -> dict[str, CloudProviderError]:
    """Destroy the workers that an autoscaler on the frontend has launched in the meantime."""
    cluster, context = operation.cluster, operation.context
    if failures or not (cluster.stored_on or (cluster.adopted and cluster.autoscaler)):
        return {}
    try:
        return destroy_all(context.provider, cluster.uuid, context.clock, cluster.start_timeout)
    except CloudProviderError as error:
        return {"unrecorded instances": error}


def _stop_instances(
    operation: Operation, instances: Sequence[str], *, force: bool
) -> Mapping[str, CloudProviderError]:
    """Destroy instances together, but release the host that serves ``/home`` last.

    Logins hang on a host whose NFS server has gone, so that host could no longer be released.
    """
    cluster, provider = operation.cluster, operation.context.provider
    names = list_servers(cluster, operation.context) if cluster.uses_existing_hosts else []
    servers = [instance for name in reversed(names) if (instance := operation.node(name).instance_id)]
    failures = dict(provider.stop_instances([item for item in instances if item not in servers]))
    for server in servers:
        if failures and not force:
            reason = "kept until the other hosts are released, because they may depend on it"
            failures[server] = InstanceError(reason)
        else:
            failures |= provider.stop_instances([server])
    return failures


def destroy_nodes(
    cluster: ClusterRecord, context: Context, names: Collection[str], *, wait: bool = False
) -> ClusterRecord:
    listing = list_cluster_instances(cluster, context.provider, strict=True)
    operation = Operation(reconcile(cluster, context, listing), context)
    operation.save()
    instances = {name: id_ for name, id_ in find_instance_ids(cluster, names, listing).items() if id_}
    report_shutdown(operation, instances, listing)
    failures = dict(context.provider.stop_instances(list(instances.values())))
    destroyed = [operation.node(name) for name, instance in instances.items() if instance not in failures]
    log_stops(context.log, (instances[node.name] for node in destroyed), context.wall_time())
    reset = (NodeRecord(name=node.name, spec=node.spec) for node in destroyed if node.staying)
    operation.cluster = operation.cluster.with_nodes(*reset)  # saved together with their cost
    operation.remove([node.name for node in destroyed if not node.staying])
    if wait:
        failures |= _wait_until_gone(operation, [i for i in instances.values() if i not in failures])
    relax_budget(operation)
    _raise_failures(cluster, failures, "destroyed")
    return operation.cluster


def pause_cluster_nodes(
    cluster: ClusterRecord,
    context: Context,
    names: Collection[str],
    recorder: Recorder | None = None,
    remote: RemoteRecord | None = None,
) -> ClusterRecord:
    """Pause the named nodes by stopping their instances.

    :func:`~.start.start_cluster` resumes them.
    """
    reject_bake_cluster(cluster)
    reject_pause(cluster)
    listing = list_cluster_instances(cluster, context.provider, strict=True)
    operation = Operation(replace(reconcile(cluster, context, listing), ready=False), context)
    finish_removal(operation, plan_start(cluster, listing).leaving)
    with contextlib.suppress(ElastiClusterError):  # a missing setup provider must not prevent a pause
        operation.cluster = update_home_server(operation.cluster, context)  # while the node states are known
    staying = [node.name for node in operation.cluster.nodes if node.staying and node.name in names]
    instances = _find_instances_to_pause(operation, staying)
    whole = len(staying) == sum(node.staying for node in operation.cluster.nodes)
    if recorder and whole:
        recorder.observe(operation.cluster, listing)
        recorder.log_losses(stopping=False)
        recorder.save_jobs(ending=True)
    if whole or cluster.stored_on in staying:  # no autoscaler would delete them
        delete_builders(operation, list_builders(cluster, listing), "the cluster is being paused")
    report_shutdown(operation, instances, listing, pausing=True)
    before = [operation.node(name) for name in instances]
    if whole:
        interrupt_jobs(operation.cluster, context, [node.name for node in before if node.usable])
    # Store the state first: some providers need it to distinguish stopped instances from new ones.
    operation.update(replace(node, state=NodeState.PAUSED, failure=None) for node in before)
    with operation.phase(Phase.PAUSE, len(instances)):
        if remote and cluster.stored_on in staying:
            failures = _pause_with_frontend(operation, before, instances, remote)
        else:
            failures = {**context.provider.pause_instances(list(instances.values()))}
            if (
                whole and cluster.adopted and cluster.autoscaler
            ):  # the lost record's autoscaler may be running
                failures |= pause_all(context.provider, cluster.uuid, context.clock, cluster.start_timeout)
            _record_pause(operation, before, instances, failures)
        for name, instance in instances.items():
            operation.done(Phase.PAUSE, name, str(failures.get(instance, "")))
    if len(failures) == len(instances):  # nothing was paused
        operation.cluster = replace(operation.cluster, ready=cluster.ready)
    write_known_hosts(operation)
    operation.save()
    relax_budget(operation)
    recover_jobs(operation.cluster, context, [name for name in instances if instances[name] in failures])
    _raise_failures(cluster, failures, "paused")
    return operation.cluster


def _pause_with_frontend(
    operation: Operation, before: Sequence[NodeRecord], instances: Mapping[str, str], remote: RemoteRecord
) -> dict[str, CloudProviderError]:
    """Pause the node with the record last, or first if its autoscaler does not know about the pause."""
    cluster, context = operation.cluster, operation.context
    provider = context.provider
    frontend = [instance for name, instance in instances.items() if name == cluster.stored_on]  # unless gone
    if remote.is_writable:
        others = {name: instance for name, instance in instances.items() if instance not in frontend}
        failures = {**provider.pause_instances([*others.values()])} if others else {}
        _record_pause(operation, before, others, failures)
        # Its own record must be written while it still runs.
        operation.cluster = note_stops(operation.cluster, [cluster.stored_on], context.wall_time())
        log_running(context.log, frontend, context.wall_time())
        operation.save()
        remote.detach()
        failures |= provider.pause_instances(frontend)
    else:
        remote.detach()
        failures = {**provider.pause_instances(frontend)} if frontend else {}
        log_stops(context.log, {*frontend} - failures.keys(), context.wall_time())
        failures |= pause_all(provider, cluster.uuid, context.clock, cluster.start_timeout)
        listing = list_cluster_instances(cluster, provider)
        listing = [i if i.id in failures else _as_stopped(i) for i in listing]  # a listing can lag
        log_stops(context.log, {item.id for item in listing} - failures.keys(), context.wall_time())
        operation.cluster = note_gap(reconcile(cluster, context, listing, adopt=True))
        operation.save()
    _record_pause(operation, before, instances, failures)
    return failures


def _as_stopped(instance: Instance) -> Instance:
    return replace(instance, state=InstanceState.STOPPED) if instance.state in BILLED else instance


def _record_pause(
    operation: Operation,
    before: Sequence[NodeRecord],
    instances: Mapping[str, str],
    failures: Collection[str],
) -> None:
    paused = {name: instance for name, instance in instances.items() if instance not in failures}
    now = operation.context.wall_time()
    log_stops(operation.context.log, paused.values(), now)
    operation.update(node for node in before if instances.get(node.name) in failures)
    nodes = (mark_checked(operation.node(name), now) for name in paused)
    operation.update(replace(node, public_ip=None, private_ip=None) for node in nodes)
    operation.cluster = note_stops(operation.cluster, paused, now)


def _find_instances_to_pause(operation: Operation, names: Collection[str]) -> dict[str, str]:
    """Return instance IDs by node name, skipping terminated instances unless there are no others."""
    cluster, provider = operation.cluster, operation.context.provider
    listing = list_cluster_instances(cluster, provider, strict=True)
    existing = {item.id for item in listing if item.state is not InstanceState.TERMINATED}
    ids = {name: id_ for name, id_ in find_instance_ids(cluster, names, listing).items() if id_}
    gone = [name for name in ids if ids[name] not in existing and not operation.node(name).untagged]
    if provider.tags_instances and len(gone) < len(ids):
        for name in gone:
            operation.warn(f"Skipping {name}: its instance {ids.pop(name)} no longer exists.")
    return ids


def finish_removal(operation: Operation, instances: Mapping[str, str]) -> None:
    """Finish an interrupted removal by destroying its nodes.

    The removal has already been confirmed, and the nodes have been drained.
    """
    if instances:
        operation.note(f"Finishing an interrupted removal of {', '.join(instances)}.")
        delete_nodes(operation, instances)


def delete_nodes(operation: Operation, instances: Mapping[str, str]) -> dict[str, str]:
    """Destroy the instances of drained nodes and delete their records.

    Returns:
        errors by node name. Those nodes stay recorded, and the next `start` retries their removal.
    """
    if not instances:
        return {}
    with operation.phase(Phase.STOP, len(instances)):
        errors = destroy_instances(operation, instances)
        operation.remove([name for name in instances if name not in errors])
        for name in instances:
            operation.done(Phase.STOP, name, errors.get(name, ""))
    relax_budget(operation)
    return errors


def destroy_instances(operation: Operation, instances: Mapping[str, str]) -> dict[str, str]:
    """Destroy instances, given their IDs by node name; return the errors by node name."""
    failed = operation.context.provider.stop_instances([*filter(None, instances.values())])
    log_stops(operation.context.log, {*instances.values()} - failed.keys(), operation.context.wall_time())
    return {name: str(failed[instance]) for name, instance in instances.items() if instance in failed}


def warn_about_untracked_instances(operation: Operation) -> None:
    """Warn that an interrupted command may have leaked instances, if the provider cannot list them."""
    names = [node.name for node in operation.cluster.nodes if node.batch and not node.instance_id]
    if names and not operation.context.provider.tags_instances:
        operation.warn(
            f"An earlier command was interrupted while creating {', '.join(names)}. This provider cannot "
            "detect whether the instances exist, so check your cloud account for orphaned instances."
        )


def _find_instances_to_destroy(
    operation: Operation, recorder: Recorder, *, force: bool
) -> tuple[Sequence[str], dict[str, str]]:
    try:
        ids, listing = _list_all_instances(operation)
    except CloudProviderError as error:
        if not force:
            raise
        recorder.observe(operation.cluster, None)
        return plan_stop(operation.cluster, []).instances, {"unrecorded instances": str(error)}
    recorder.observe(operation.cluster, listing)
    return ids, {}


def _list_all_instances(operation: Operation) -> tuple[Sequence[str], Sequence[Instance]]:
    """Return all instance IDs and the last listing, polling while an interrupted request creates more."""
    cluster, context = operation.cluster, operation.context
    found: dict[str, None] = {}
    unknown = [node for node in cluster.nodes if not node.instance_id]
    pending = [node.name for node in unknown if node.state is NodeState.CREATING and node.batch]
    building = {kind for kind, build in cluster.image_builds.items() if build.since}
    for attempt in range(_LIST_ATTEMPTS + len(unknown) // _CREATED_BETWEEN_LISTINGS):
        if attempt:
            context.clock.sleep(context.polling_interval)
        instances = list_cluster_instances(cluster, context.provider, strict=True)
        found |= dict.fromkeys(plan_stop(cluster, instances).instances)
        resolved = all(find_instance_ids(cluster, pending, instances).values())
        resolved &= building <= {builder.tags.kind for builder in list_builders(cluster, instances)}
        if resolved or not context.provider.tags_instances:  # without tags, only recorded IDs are listed
            break
    return tuple(found), instances


def _wait_until_gone(operation: Operation, ids: Collection[str]) -> dict[str, InstanceError]:
    context, timeout = operation.context, operation.cluster.start_timeout
    remaining: list[str] = []

    def all_gone() -> bool:
        instances = list_cluster_instances(operation.cluster, context.provider)
        remaining[:] = [i.id for i in instances if i.id in ids and i.state is not InstanceState.TERMINATED]
        return not remaining

    wait_until(all_gone, timeout=timeout, interval=context.polling_interval, clock=context.clock)
    return {instance: InstanceError(f"still listed after {timeout:g} s") for instance in remaining}


def _release(operation: Operation) -> dict[str, str]:
    if operation.cluster.uses_existing_hosts:  # they have no shared resources
        return {}
    with operation.phase(Phase.RELEASE, 1):
        errors = identity.delete(operation.cluster, operation.context.provider)
        try:
            operation.context.provider.release(operation.cluster.uuid)
        except CloudProviderError as error:
            errors["shared resources"] = str(error)
        cluster, context = operation.cluster, operation.context
        # Always ask the cloud: an adopted record lacks the builds, and an imported one lacks later ones.
        errors |= delete_worker_images(
            context.provider,
            cluster.uuid,
            context.clock,
            operation.tell,
            has_built=bool(cluster.image_builds),
        )
    return errors


def _raise_failures(cluster: ClusterRecord, failures: Mapping[str, CloudProviderError], action: str) -> None:
    if failures:
        reasons = "; ".join(f"{instance}: {error}" for instance, error in failures.items())
        raise InstanceError(f"Some instances of cluster '{cluster.name}' could not be {action}: {reasons}")
