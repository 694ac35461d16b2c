"""Cinder volumes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster.engine.launch.quotas import sum_demand
from elasticluster.model import NodeSpec, Volume, VolumeSpec, VolumeStatus
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty
from elasticluster.providers.common.lookup import check_quotas
from elasticluster.providers.common.volumes import NAME, OWNER, Volumes, build_volume, build_volume_name
from elasticluster.providers.openstack.client import Cloud
from elasticluster.providers.openstack.quotas import measure_volumes
from elasticluster.providers.openstack.servers import get_server

_SERIAL = 20  # length of the volume ID's prefix that an instance sees
_EXTEND_ATTACHED = "3.42"  # the Cinder microversion that extends attached volumes
_TRANSITIONS = {"creating", "downloading", "attaching", "detaching"}


class CinderVolumes(Volumes):
    _cloud: Cloud

    def list_all(self) -> list[Volume]:
        listed = self._cloud.call("list volumes", lambda api: [*api.block_storage.volumes(details=True)])
        disks = [disk for disk in listed if disk.status != "deleting" and NAME in disk.metadata]
        holders = {}
        if any(disk.status == "reserved" for disk in disks):  # only Nova lists a shelved server's volumes
            servers = self._cloud.call("list servers", lambda api: [*api.compute.servers()])
            holders = {disk["id"]: server.id for server in servers for disk in server.attached_volumes or ()}
        return [_to_volume(disk, holders.get(disk.id, "")) for disk in disks]

    def validate(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeSpec) -> None:
        new = [(spec.type, spec.size, 1) for spec, volume in wanted.items() if volume is None]
        if new:
            check_new_volumes(self._cloud, new)

    def create(self, spec: VolumeSpec, tags: Mapping[str, str], machine: Machine) -> None:
        """Create a volume, in the server's zone if Cinder has a zone of that name."""
        zone = getattr(get_server(self._cloud, machine.id), "availability_zone", "")
        available = self._cloud.call("list volume zones", _list_zones)
        options = drop_empty(
            {"volume_type": spec.type, "availability_zone": zone if zone in available else ""}
        )
        self._cloud.call(
            Action.on("create volume", spec.name),
            lambda api: api.block_storage.create_volume(
                name=build_volume_name(spec.name, tags[OWNER]), size=spec.size, metadata={**tags}, **options
            ),
            repeat=False,  # Cinder has no idempotency token
        )

    def attach(self, volume: Volume, machine: Machine) -> None:
        self._cloud.call(
            Action.on("attach volume", volume.name),
            lambda api: api.compute.create_volume_attachment(machine.id, volume_id=volume.id),
            repeat=False,
        )

    def set_tag(self, volume: Volume, key: str, value: str) -> None:
        self._cloud.call(
            Action.on("tag volume", volume.name),
            lambda api: api.block_storage.set_volume_metadata(volume.id, **{key: value}),
        )

    def resize(self, volume: Volume, size: int) -> None:
        from openstack.exceptions import raise_from_response

        def extend(api: Any) -> None:
            path, body = f"/volumes/{volume.id}/action", {"os-extend": {"new_size": size}}
            raise_from_response(api.block_storage.post(path, json=body, microversion=_EXTEND_ATTACHED))

        self._cloud.call(Action.on("enlarge volume", volume.name), extend, repeat=False)

    def _delete(self, volume: Volume) -> None:
        self._cloud.call(
            Action.on("delete volume", volume.name), lambda api: api.block_storage.delete_volume(volume.id)
        )


def check_new_volumes(cloud: Cloud, volumes: Sequence[tuple[str, int, int]]) -> None:
    """Check the types and quotas for new volumes, given as (type, size in GB, count)."""
    demands = measure_volumes(cloud, [(disk_type, size) for disk_type, size, _ in volumes])
    check_quotas(sum_demand(demands, (count for *_, count in volumes)))


def _list_zones(api: Any) -> set[str]:
    return {zone.name for zone in api.block_storage.availability_zones() if zone.state["available"]}


def _translate_status(disk: Any) -> VolumeStatus:
    if disk.status == "reserved":
        return VolumeStatus.RESERVED
    # An attached volume stays usable during a backup, or after a failed extension.
    if disk.status == "available" or (disk.attachments and disk.status not in {"error", *_TRANSITIONS}):
        return VolumeStatus.READY
    return VolumeStatus.ERROR if disk.status.startswith("error") else VolumeStatus.PENDING


def _to_volume(disk: Any, reserved_for: str) -> Volume:
    """Convert a Cinder volume to a :class:`Volume`.

    The device path depends on the hypervisor's disk bus, so every possible path is listed.
    """
    attachment: Mapping[str, Any] = next(iter(disk.attachments or ()), {})
    serial = str(disk.id)[:_SERIAL]
    names = [f"virtio-{serial}", f"scsi-0QEMU_QEMU_HARDDISK_{serial}", f"scsi-0QEMU_QEMU_HARDDISK_{disk.id}"]
    names.append(f"wwn-0x{str(disk.id).replace('-', '')}")
    return build_volume(
        disk.metadata,
        id=str(disk.id),
        size=disk.size,
        instance=str(attachment.get("server_id") or reserved_for),
        status=_translate_status(disk),
        type=disk.volume_type or "",
        encrypted=bool(disk.is_encrypted),
        preferred_zone=disk.availability_zone or "",
        devices=tuple(f"/dev/disk/by-id/{name}" for name in names),
    )
