"""Persistent volumes: validate them before instances are created, then attach them to one node.

Volumes are recorded only in the cloud. They are not tagged with the cluster UUID, so they outlive clusters.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from itertools import compress

from elasticluster._util.hints import CommandLine, suggest_recreating
from elasticluster._util.pool import default_workers, run_all
from elasticluster.engine.events import NotApplied, Warned
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.operation import Context, Operation, ask_home_server
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.volumes.filesystems import FORMATTED, VolumeServer
from elasticluster.exceptions import (
    CloudProviderError,
    ClusterConflict,
    ClusterError,
    ReadinessError,
    UnsupportedError,
)
from elasticluster.model import (
    ClusterRecord,
    InstanceRequest,
    InstanceState,
    NodeRecord,
    Volume,
    VolumeSpec,
    VolumeStatus,
)
from elasticluster.naming import format_names, printable

_KEY = "volumes"


def get_volume_specs(cluster: ClusterRecord) -> list[VolumeSpec]:
    return [*cluster.volumes]


def select_volume(volumes: Iterable[Volume], name: str, owner: str) -> Volume | None:
    """Return the volume with the given name and owner, or None.

    If there are duplicates, an attached volume is preferred, then a formatted one.
    """
    matches = [volume for volume in volumes if (volume.name, volume.owner) == (name, owner)]
    return min(
        matches, key=lambda volume: (not volume.instance, volume.state != FORMATTED, volume.id), default=None
    )


def merge_volumes(
    cluster: ClusterRecord, wanted: Sequence[VolumeSpec], provider: CloudProvider
) -> tuple[list[VolumeSpec], list[str]]:
    """Apply the template's volume changes that are safe for an existing cluster.

    Returns:
        the volumes to store, and a message for each edit that was not applied.
    """
    stored = get_volume_specs(cluster)
    instances = {node.instance_id for node in cluster.nodes if node.instance_id}
    if stored == [*wanted] or not instances:
        return [*wanted], []
    attached = [volume for volume in provider.list_volumes() if volume.instance in instances]
    mounted = {volume.name: volume for volume in attached if volume.state == FORMATTED}
    edited = {spec.name: spec for spec in wanted}
    merged: list[VolumeSpec] = []
    reasons = []
    mismatches: list[str] = []
    for old in (spec for spec in stored if spec.name in mounted or provider.shares_kernel):
        new = edited.pop(old.name, None)
        unchangeable = [*_describe_mismatches(new, mounted[old.name])] if new and old.name in mounted else []
        mismatches += unchangeable
        merged.append(replace(new, mount=old.mount) if new and not unchangeable else old)
        if new is None or new.mount != old.mount:
            reasons.append(f"Volume '{old.name}' stays mounted at {old.mount}.")
    for new in edited.values():
        if provider.shares_kernel:
            reasons.append(f"Volume '{new.name}' cannot be added to existing containers.")
        elif any(spec.mount == new.mount for spec in merged) or (
            new.mount == HOME and all(spec.mount != HOME for spec in stored)
        ):
            reasons.append(f"Volume '{new.name}' cannot be added: {new.mount} is in use.")
        else:
            merged.append(new)
    name = cluster.name
    remedy = (
        f"To apply the edit, save your files (`{CommandLine('sftp', name)}`), "
        f"run `{CommandLine('stop', name)}`, which deletes all data that is not on a volume, "
        f"then `{suggest_recreating(cluster)}`."
    )
    return merged, [*mismatches, *(f"{reason} {remedy}" for reason in reasons)]


def check_volumes(
    cluster: ClusterRecord, requests: Sequence[InstanceRequest], context: Context
) -> list[InstanceRequest]:
    """Validate the cluster's volumes and return the requests, pinned to the volumes' zone.

    Raises:
        ClusterConflict: a volume is in use or belongs to another owner.
        ClusterError: the volumes are in several zones, or a new one would hide files.
        CloudProviderError: the cloud cannot create or attach a volume.
    """
    specs = get_volume_specs(cluster)
    if not specs or not cluster.nodes:
        return [*requests]
    if not context.provider.keeps_volumes:
        raise UnsupportedError(
            "This cloud provider does not support volumes.", hint="Remove `volumes` from the template."
        )
    listed = context.provider.list_volumes()
    wanted = {spec: _find_owned(spec, listed, cluster) for spec in specs}
    existing = [volume for volume in wanted.values() if volume]
    _check_available(cluster, existing, context)
    zone = _find_zone(existing)
    operation = Operation(cluster, context)
    operation.requested = {name for request in requests for name in request.names}
    _check_mount_points(operation, listed)
    context.provider.check_volumes(wanted, _predict_server(cluster, requests, context))
    for spec, volume in wanted.items():
        for message in _describe_mismatches(spec, volume, listed) if volume else ():
            context.tell(Warned(printable(message)))
    return [_place_in_zone(request, zone) for request in requests] if zone else [*requests]


def attach_volumes(operation: Operation, server: str) -> dict[str, str]:
    """Create, attach, format and enlarge the cluster's volumes; return file system UUIDs by mount point.

    Args:
        server: the node that serves ``/home``; if empty, the first node.
    """
    cluster, provider = operation.cluster, operation.context.provider
    node, specs = _find_server(cluster, server), get_volume_specs(cluster)
    if not (specs and node and node.usable):
        return {}
    host = VolumeServer(operation, node)
    listed = provider.list_volumes()
    _check_mount_points(operation, listed)  # the preflight could not reach paused nodes
    mounts = {}
    for spec in specs:
        before = _find_owned(spec, listed, cluster)
        if before is None:
            operation.note(f"Creating empty volume '{spec.name}' ({spec.size} GB) for {spec.mount}.")
        volume = provider.ensure_volume(spec, cluster.owner, node.instance_id or "")
        if not volume.devices:  # the provider has mounted it
            if spec.mount != HOME:
                host.make_writable(spec.mount)
            continue
        host.format(volume, just_created=before is None)
        if spec.size > volume.size:
            _enlarge(host, volume, spec.size)
        if spec.mount != HOME and host.has_local_files(spec.mount):
            if node in _list_edited_nodes(operation):
                raise _build_hiding_error(cluster, spec, [node.name])
            operation.warn(
                f"Volume '{spec.name}' hides existing files in {spec.mount} on {node.name}. "
                "They stay on the node's boot disk and are deleted with it."
            )
        mounts[spec.mount] = volume.uuid
    return mounts


def flush_volumes(operation: Operation, server: str) -> None:
    """Flush the write cache of the node that serves the volumes, even if its last setup failed."""
    node = _find_server(operation.cluster, server)
    if node and node.host_keys and node.address and get_volume_specs(operation.cluster):
        VolumeServer(operation, node).sync()


def _list_edited_nodes(operation: Operation) -> list[NodeRecord]:
    """Return the nodes that are older than an edit of the volumes. New ones have only their image's files."""
    cluster = operation.cluster
    nodes = cluster.nodes if _KEY in cluster.pending_edits else ()
    return [node for node in nodes if node.usable and node.name not in operation.requested]


def _check_mount_points(operation: Operation, listed: Sequence[Volume]) -> None:
    """Reject an added volume that would hide files on any node, since all of them mount it."""
    cluster, nodes = operation.cluster, _list_edited_nodes(operation)
    instances = {node.instance_id for node in cluster.nodes if node.instance_id}
    attached = {volume.name for volume in listed if volume.instance in instances}

    def has_files(mount: str, node: NodeRecord) -> bool:
        try:
            return VolumeServer(operation, node).has_local_files(mount)
        except ReadinessError:  # it may have a new address; setup cannot mount anything until it answers
            return False

    for spec in (spec for spec in cluster.volumes if spec.name not in attached and spec.mount != HOME):
        found = run_all(partial(has_files, spec.mount), nodes, default_workers())
        if names := [node.name for node in compress(nodes, found)]:
            raise _build_hiding_error(cluster, spec, names)


def _build_hiding_error(cluster: ClusterRecord, spec: VolumeSpec, names: Sequence[str]) -> ClusterError:
    server = _find_server(cluster, cluster.home_server or "")
    name = server.name if server and server.name in names else names[0]
    ssh, old = partial(CommandLine, "ssh", cluster.name, "-n", name, "--"), f"{spec.mount}.old"
    # On NFS, root has no special rights.
    copy = ("sudo", "cp", "-aT") if server and server.name == name else ("cp", "-rT")
    return ClusterError(
        f"Volume '{spec.name}' would hide the files in {spec.mount} on {format_names(names)}.",
        hint="Choose another mount point in `volumes`, or move the files to the volume:\n"
        f"1. Move them aside{' on each of these nodes' if names[1:] else ''}: "
        f"{ssh('sudo', 'mv', '-T', spec.mount, old)}\n"
        "2. Run this command again.\n"
        f"3. Copy them back, or `stop` will delete them: "
        f"{ssh(*copy, '--backup=numbered', old, spec.mount)}",
    )


def _enlarge(host: VolumeServer, volume: Volume, size: int) -> None:
    """Enlarge a volume. A failure does not end the setup, since the volume is still usable."""
    operation = host.operation
    operation.note(f"Enlarging volume '{volume.name}' from {volume.size} GB to {size} GB.")
    try:
        operation.context.provider.resize_volume(volume, size)
        host.wait_for_size(volume, size)
    except (CloudProviderError, ReadinessError) as error:
        text = (
            f"Volume '{volume.name}' was not enlarged: {error}\n"
            f"To retry: {CommandLine('setup', operation.cluster.name)}\n"
            f"To do without, set its size in `volumes` back to {volume.size}."
        )
        operation.tell(NotApplied(text, _KEY))


def _find_server(cluster: ClusterRecord, name: str) -> NodeRecord | None:
    return cluster.node(name) if name else next(iter(cluster.nodes), None)


def _predict_server(
    cluster: ClusterRecord, requests: Sequence[InstanceRequest], context: Context
) -> NodeRecord:
    """Return the record that the node serving the volumes will have once the instances are created."""
    node = cluster.node(ask_home_server(cluster, context.setup)) or cluster.nodes[0]
    request = next((request for request in requests if node.name in request.names), None)
    return NodeRecord(name=node.name, spec=request.spec) if request else node


def _find_owned(spec: VolumeSpec, listed: Sequence[Volume], cluster: ClusterRecord) -> Volume | None:
    """Return the cluster owner's volume for `spec`, or None if no volume has that name."""
    owned = select_volume(listed, spec.name, cluster.owner)
    foreign = [volume for volume in listed if volume.name == spec.name]
    if owned or not foreign:
        return owned
    owners = ", ".join(f"{volume.owner} (ID {volume.id})" for volume in foreign)
    command = ["elasticluster", "volumes", "--adopt", foreign[0].id]
    if any(node.instance_id or node.batch for node in cluster.nodes):  # it may have been imported
        command += ["--for", cluster.name]
    raise ClusterConflict(
        printable(f"Volume '{spec.name}' already exists and belongs to another owner: {owners}."),
        hint=f"If it is yours, adopt it: {printable(shlex.join(command))}\n"
        "Otherwise, choose another name in `volumes`.",
    )


def _check_available(cluster: ClusterRecord, volumes: Sequence[Volume], context: Context) -> None:
    own = {node.instance_id for node in cluster.nodes if node.instance_id}
    for volume in (volume for volume in volumes if volume.instance not in own):
        if volume.instance:
            _reject_if_in_use(volume, cluster, context)
        elif volume.status in (VolumeStatus.ERROR, VolumeStatus.RESERVED):
            raise CloudProviderError(
                f"Volume '{volume.name}' ({volume.id}) cannot be attached: its status is '{volume.status}'.",
                hint="Ask the cloud's operator to reset its status, or choose another name in `volumes`.",
            )


def _reject_if_in_use(volume: Volume, cluster: ClusterRecord, context: Context) -> None:
    instances = {instance.id: instance for instance in context.provider.list_instances()}
    instance = instances.get(volume.instance)
    if instance and (instance.state is InstanceState.TERMINATED or instance.tags.uuid == cluster.uuid):
        return
    user = f"cluster '{printable(instance.tags.name)}'" if instance else f"instance '{volume.instance}'"
    raise ClusterConflict(
        f"Volume '{volume.name}' is in use by {user}.",
        hint=f"Choose another name in `volumes`, or destroy {user} first, which deletes its other data.",
    )


def _find_zone(volumes: Sequence[Volume]) -> str:
    zones = sorted({volume.zone for volume in volumes} - {""})
    if len(zones) > 1:
        names = ", ".join(volume.name for volume in volumes)
        raise ClusterError(
            f"The volumes {names} are in different zones: {', '.join(zones)}.",
            hint="All volumes are attached to one node: list only volumes from one zone in `volumes`.",
        )
    return next(filter(None, (volume.zone or volume.preferred_zone for volume in volumes)), "")


def _describe_mismatches(spec: VolumeSpec, volume: Volume, listed: Sequence[Volume] = ()) -> Iterable[str]:
    remedy = "To change that, add a new volume to `volumes` and copy the files to it."
    if spec.size < volume.size:
        yield f"Volume '{spec.name}' keeps its size of {volume.size} GB instead of {spec.size} GB. {remedy}"
    if spec.type and volume.type and spec.type != volume.type:
        yield f"Volume '{spec.name}' keeps its type {volume.type} instead of {spec.type}. {remedy}"
    others = [other.id for other in listed if other.name == spec.name and other.id != volume.id]
    if others:
        yield (
            f"Several volumes are named '{spec.name}'; using {volume.id}, not {', '.join(others)}. "
            f"To list them: {CommandLine('volumes')}"
        )


def _place_in_zone(request: InstanceRequest, zone: str) -> InstanceRequest:
    return replace(request, spec=replace(request.spec, volume_zone=zone))
