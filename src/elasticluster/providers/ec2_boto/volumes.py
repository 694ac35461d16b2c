"""EBS volumes."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from string import ascii_lowercase
from typing import Any

from elasticluster.exceptions import UnsupportedError
from elasticluster.model import NodeSpec, Volume, VolumeSpec, VolumeStatus
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty
from elasticluster.providers.common.lookup import suggest_names
from elasticluster.providers.common.volumes import (
    FILE_SYSTEM,
    NAME,
    OWNER,
    Volumes,
    build_volume,
    build_volume_name,
)
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.client import Cloud
from elasticluster.providers.ec2_boto.instances import build_tag_spec, get_tags

log = logging.getLogger("elasticluster")

_DEFAULT_TYPE = "gp3"
_SIZE_LIMITS = {  # GiB; EC2 API reference, "CreateVolume"
    "gp2": (1, 16384),
    "gp3": (1, 65536),
    "io1": (4, 16384),
    "io2": (4, 65536),
    "sc1": (125, 16384),
    "st1": (125, 16384),
    "standard": (1, 1024),
}
_MAX_IOPS_PER_GB = {"io1": 50, "io2": 500}  # the types that require `Iops`
_IOPS = 3000  # the baseline of gp3
_DEVICE_LETTERS = ascii_lowercase[ascii_lowercase.index("f") :]  # EC2 user guide, "Device names for volumes"
_STATUSES = {"creating": VolumeStatus.PENDING, "error": VolumeStatus.ERROR}


class Ec2Volumes(Volumes):
    _cloud: Cloud
    _declines_encryption = False  # whether the node that the volumes were validated for has opted out

    def list_all(self) -> list[Volume]:
        disks = self._describe("tag-key", NAME)
        return [
            _to_volume(disk)
            for disk in disks
            if disk["State"] not in {"deleting", "deleted"} and NAME in get_tags(disk)
        ]

    def validate(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeSpec) -> None:
        self._declines_encryption = server.extra.get("boot_disk_encrypted") is False
        for spec, volume in wanted.items():
            if volume is None:
                _check_type_and_size(spec)
            elif server.extra.get("boot_disk_encrypted") and not volume.encrypted:
                log.warning(
                    "Volume '%s' is not encrypted. To encrypt its files, copy them to a new volume.",
                    spec.name,
                )

    def create(self, spec: VolumeSpec, tags: Mapping[str, str], machine: Machine) -> None:
        """Create a volume with the boot disk's key. On AWS, it is encrypted even if that disk is not."""
        disks = self._describe("attachment.instance-id", machine.id)
        encrypted = [disk for disk in disks if disk.get("Encrypted") and NAME not in get_tags(disk)]
        all_tags = {**self._cloud.tags, "Name": build_volume_name(spec.name, tags[OWNER]), **tags}
        request: dict[str, Any] = {
            "AvailabilityZone": machine.zone,
            "Size": spec.size,
            "VolumeType": spec.type or _DEFAULT_TYPE,
            "Iops": min(_IOPS, spec.size * _MAX_IOPS_PER_GB.get(spec.type, 0)),
            "Encrypted": bool(encrypted) or (self._cloud.is_aws and not self._declines_encryption),
            "KmsKeyId": encrypted[0].get("KmsKeyId") if encrypted else None,
            "ClientToken": tags[FILE_SYSTEM],
            "TagSpecifications": [build_tag_spec("volume", all_tags)],
        }
        self._cloud.call(
            Action.on("create volume", spec.name), lambda ec2: ec2.create_volume(**drop_empty(request))
        )

    def attach(self, volume: Volume, machine: Machine) -> None:
        disks = self._describe("attachment.instance-id", machine.id)
        used = {attachment["Device"][-1] for disk in disks for attachment in disk["Attachments"]}
        letter = next((letter for letter in _DEVICE_LETTERS if letter not in used), None)
        if letter is None:
            raise UnsupportedError(
                f"Instance {machine.id} has no free device name for volume '{volume.name}'."
            )
        self._cloud.call(
            Action.on("attach volume", volume.name),
            lambda ec2: ec2.attach_volume(
                VolumeId=volume.id, InstanceId=machine.id, Device=f"/dev/sd{letter}"
            ),
            repeat=False,
        )

    def set_tag(self, volume: Volume, key: str, value: str) -> None:
        self._cloud.call(
            Action.on("tag volume", volume.name),
            lambda ec2: ec2.create_tags(Resources=[volume.id], Tags=[{"Key": key, "Value": value}]),
        )

    def resize(self, volume: Volume, size: int) -> None:
        self._cloud.call(
            Action.on("enlarge volume", volume.name),
            lambda ec2: ec2.modify_volume(VolumeId=volume.id, Size=size),
            repeat=False,
        )

    def _delete(self, volume: Volume) -> None:
        with errors.ignore_missing():
            self._cloud.call(
                Action.on("delete volume", volume.name), lambda ec2: ec2.delete_volume(VolumeId=volume.id)
            )

    def _describe(self, field: str, value: str) -> list[Any]:
        return self._cloud.paginate("list volumes", "describe_volumes", "Volumes", {field: [value]})


def _check_type_and_size(spec: VolumeSpec) -> None:
    disk_type = spec.type or _DEFAULT_TYPE
    if disk_type not in _SIZE_LIMITS:
        raise UnsupportedError(
            f"Unknown type '{disk_type}' for volume '{spec.name}' in `volumes`.",
            hint=suggest_names(disk_type, _SIZE_LIMITS, "volume types"),
        )
    minimum, maximum = _SIZE_LIMITS[disk_type]
    if not minimum <= spec.size <= maximum:
        raise UnsupportedError(
            f"Invalid size {spec.size} GB for volume '{spec.name}' in `volumes`.",
            hint=f"Type {disk_type} requires {minimum} to {maximum} GB.",
        )


def _to_volume(disk: Mapping[str, Any]) -> Volume:
    """Convert an EBS volume description to a :class:`Volume`.

    Newer instance types expose a volume under its ID. Others use the requested device name, possibly with a
    different prefix (EC2 user guide, "Device names for volumes").
    """
    attachment: Mapping[str, Any] = next(
        (entry for entry in disk.get("Attachments", ()) if entry["State"] != "detached"), {}
    )
    device = str(attachment.get("Device", ""))
    by_id = f"/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_{disk['VolumeId'].replace('-', '')}"
    return build_volume(
        get_tags(disk),
        id=disk["VolumeId"],
        size=disk["Size"],
        status=_STATUSES.get(disk["State"], VolumeStatus.READY),
        type=disk.get("VolumeType", ""),
        encrypted=disk.get("Encrypted", False),
        zone=disk["AvailabilityZone"],
        instance=attachment.get("InstanceId", ""),
        devices=(by_id, device.replace("/sd", "/xvd"), device) if device else (by_id,),
    )
