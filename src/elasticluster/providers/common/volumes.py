"""Persistent volumes: found by their tags, created once, and attached to one instance at a time."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from elasticluster._util.hints import CommandLine
from elasticluster.engine.volumes.attach import select_volume
from elasticluster.engine.volumes.filesystems import BLANK
from elasticluster.exceptions import CloudProviderError, InstanceError, InstanceNotFoundError
from elasticluster.model import InstanceState, NodeRecord, NodeSpec, Volume, VolumeSpec, VolumeStatus
from elasticluster.naming import new_uuid, object_name
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.instances import InstanceTracker, Machine
from elasticluster.providers.common.ownership import check_owned
from elasticluster.providers.common.tags import PREFIX

NAME, OWNER, FILE_SYSTEM, STATE = (f"{PREFIX}volume{part}" for part in ("", "-owner", "-uuid", "-state"))
"""Volume tag keys. They differ from the cluster tag keys, so cluster cleanup never matches a volume."""

_TIMEOUT = 600  # seconds for a volume to be created, attached, or detached from a terminating instance


class Volumes(ABC):
    """Base class for managing persistent volumes on a cloud.

    Args:
        lag: eventual-consistency window of listings, in seconds.
    """

    def __init__(self, cloud: CloudClient[Any], machines: InstanceTracker, lag: float = 0) -> None:
        self._cloud = cloud
        self._machines = machines
        self._lag = lag

    @abstractmethod
    def list_all(self) -> list[Volume]:
        """Return all volumes tagged with :data:`NAME`, except those being deleted."""

    @abstractmethod
    def validate(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeSpec) -> None:
        """Check types, sizes and quotas; see :meth:`CloudProvider.check_volumes`."""

    @abstractmethod
    def create(self, spec: VolumeSpec, tags: Mapping[str, str], machine: Machine) -> None:
        """Request a volume that can be attached to an instance."""

    @abstractmethod
    def attach(self, volume: Volume, machine: Machine) -> None: ...

    @abstractmethod
    def set_tag(self, volume: Volume, key: str, value: str) -> None:
        """Set a volume's :data:`STATE` or :data:`OWNER` tag."""

    @abstractmethod
    def resize(self, volume: Volume, size: int) -> None: ...

    @abstractmethod
    def _delete(self, volume: Volume) -> None: ...

    def check(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeRecord) -> None:
        self.validate(wanted, server.spec)
        detached = [volume for volume in wanted.values() if volume and volume.zone and not volume.instance]
        machines = self._machines.look_up([server.instance_id]) if detached and server.instance_id else []
        for machine in machines:
            if machine.zone != detached[0].zone:
                raise CloudProviderError(
                    f"Volume '{detached[0].name}' is in zone {detached[0].zone}, but node {server.name} is "
                    f"in {machine.zone}.",
                    hint="Remove it from `volumes`, and use it with a new cluster instead.",
                )

    def ensure(self, spec: VolumeSpec, owner: str, instance_id: str) -> Volume:
        """Attach an owner's volume to an instance, creating it if necessary."""
        machine = next(iter(self._machines.look_up([instance_id])), None)
        if machine is None or machine.state is InstanceState.TERMINATED:
            raise InstanceNotFoundError(f"Instance '{instance_id}' for volume '{spec.name}' not found.")
        # An interrupted command may have created it a moment ago.
        if not self._cloud.wait_until(lambda: self._find(spec.name, owner) is not None, self._lag):
            self.create(spec, {NAME: spec.name, OWNER: owner, FILE_SYSTEM: new_uuid(), STATE: BLANK}, machine)
        volume = self._wait(spec.name, owner, {"", instance_id})
        if volume.instance:
            return volume
        self.attach(volume, machine)
        return self._wait(spec.name, owner, {instance_id})

    def adopt(self, volume: Volume, owner: str) -> None:
        live = self._reload_detached(volume)
        if live is None or live.owner != volume.owner:
            raise CloudProviderError(f"Volume '{volume.name}' was deleted or adopted in the meantime.")
        self.set_tag(live, OWNER, owner)

    def delete(self, volume: Volume) -> None:
        if live := self._reload_detached(volume):
            check_owned("volume", live.name, found=live.owner, expected=volume.owner)
            self._delete(live)

    def _reload_detached(self, volume: Volume) -> Volume | None:
        """Fetch a volume's current state, or return None if it no longer exists.

        Raise InstanceError if the volume is in use.
        """
        live = next((other for other in self.list_all() if other.id == volume.id), None)
        if live and (live.instance or live.status is VolumeStatus.RESERVED):
            raise InstanceError(f"Volume '{live.name}' is in use by instance '{live.instance or 'unknown'}'.")
        return live

    def _find(self, name: str, owner: str) -> Volume | None:
        return select_volume(self.list_all(), name, owner)

    def _wait(self, name: str, owner: str, instances: Collection[str]) -> Volume:
        """Wait until a volume is ready and attached to one of `instances`.

        To accept a detached volume, include an empty string in `instances`.
        """
        volume: Volume | None = None

        def is_ready() -> bool:
            nonlocal volume
            volume = self._find(name, owner)
            if volume and volume.status is VolumeStatus.ERROR:
                raise CloudProviderError(
                    f"Volume '{name}' ({volume.id}) is in an error state.",
                    hint=f"To delete it with all its data: {CommandLine('volumes', '--remove', volume.id)}",
                )
            return volume is not None and volume.status is VolumeStatus.READY and volume.instance in instances

        if self._cloud.wait_until(is_ready, _TIMEOUT) and volume:
            return volume
        state = f"{volume.status}, attached to {volume.instance or 'no instance'}" if volume else "not found"
        raise CloudProviderError(f"Timed out after {_TIMEOUT} s waiting for volume '{name}' ({state}).")


def build_volume_name(name: str, owner: str) -> str:
    """Return a volume's name in the cloud, derived from its configured name and the owner that creates it."""
    return object_name(f"elasticluster-volume-{name}", str(uuid5(NAMESPACE_URL, owner)))


def build_volume(tags: Mapping[str, str], **fields: Any) -> Volume:
    return Volume(
        name=tags.get(NAME, ""),
        owner=tags.get(OWNER, ""),
        uuid=tags.get(FILE_SYSTEM, ""),
        state=tags.get(STATE, ""),
        **fields,
    )
