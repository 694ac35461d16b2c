"""Persistent Docker volumes, which are mounted on every node when its container is created."""

from __future__ import annotations

from collections.abc import Mapping

from elasticluster.engine.volumes.attach import get_volume_specs
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import ClusterRecord, NodeSpec, Volume, VolumeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.volumes import (
    FILE_SYSTEM,
    NAME,
    OWNER,
    Volumes,
    build_volume,
    build_volume_name,
)
from elasticluster.providers.docker.client import Engine, call_ignoring_not_found

_MARKER = "{}-owner"
"""Docker labels are immutable, so an empty volume with this name records the new owner after adoption."""


class DockerVolumes(Volumes):
    _cloud: Engine

    def list_all(self) -> list[Volume]:
        volumes = []
        with self._cloud.use("list volumes") as api:
            listed = api.volumes(filters={"label": OWNER})["Volumes"] or []
            labels = {entry["Name"]: entry["Labels"] or {} for entry in listed}
            for name in (name for name in labels if NAME in labels[name]):
                users = api.containers(all=True, filters={"volume": name})
                tags = labels[name] | labels.get(_MARKER.format(name), {})
                volumes.append(build_volume(tags, id=name, instance=users[0]["Id"][:12] if users else ""))
        return volumes

    def prepare(self, cluster: ClusterRecord) -> dict[str, str]:
        """Create the cluster's missing volumes; return the IDs of all its volumes by mount point."""
        mounts = {}
        for spec in get_volume_specs(cluster):
            volume = self._find(spec.name, cluster.owner)
            if volume is None:
                self.create(spec, {NAME: spec.name, OWNER: cluster.owner, FILE_SYSTEM: ""})
            mounts[spec.mount] = volume.id if volume else build_volume_name(spec.name, cluster.owner)
        return mounts

    def ensure(self, spec: VolumeSpec, owner: str, instance_id: str) -> Volume:
        volume = self._find(spec.name, owner)
        with self._cloud.use(Action.on("inspect container", instance_id)) as api:
            mounts = api.inspect_container(instance_id)["Mounts"]
        mounted = {mount["Destination"]: mount.get("Name") for mount in mounts}
        if volume is None or mounted.get(spec.mount) != volume.id:
            raise CloudProviderError(
                f"Volume '{spec.name}' cannot be added to existing containers.",
                hint="Save your files and recreate the cluster: `stop` deletes all data outside volumes.",
            )
        return volume

    def validate(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeSpec) -> None:
        """Accept everything: local volumes have no type, size limit or quota."""

    def create(self, spec: VolumeSpec, tags: Mapping[str, str], machine: Machine | None = None) -> None:
        name = build_volume_name(spec.name, tags[OWNER])
        with self._cloud.use(Action.on("create volume", spec.name)) as api:
            api.create_volume(name, labels={**tags})

    def attach(self, volume: Volume, machine: Machine) -> None:
        """Do nothing: volumes are mounted when the container is created."""

    def set_tag(self, volume: Volume, key: str, value: str) -> None:
        if key == OWNER:  # local volumes are never formatted, so they have no state
            with self._cloud.use(Action.on("adopt volume", volume.name)) as api:
                call_ignoring_not_found(api.remove_volume, _MARKER.format(volume.id))
                api.create_volume(_MARKER.format(volume.id), labels={OWNER: value})

    def resize(self, volume: Volume, size: int) -> None:
        """Do nothing: local volumes have no size limit."""

    def _delete(self, volume: Volume) -> None:
        with self._cloud.use(Action.on("delete volume", volume.name)) as api:
            call_ignoring_not_found(api.remove_volume, _MARKER.format(volume.id))
            call_ignoring_not_found(api.remove_volume, volume.id)
