"""Test clusters for the provider contract suite."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from tests.support.providers.clouds_under_test import CloudUnderTest

from elasticluster.engine.events import ignore
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import CloudProvider
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    Instance,
    InstanceRequest,
    InstanceState,
    KeyPair,
    Login,
    NodeRecord,
    NodeSpec,
)
from elasticluster.naming import new_uuid, object_name

NAMES = ("worker001", "worker002")
TIMEOUT = 120  # seconds


@dataclass(frozen=True)
class Order:
    """A cluster and the launch request for its instances."""

    cloud: CloudUnderTest
    cluster: ClusterRecord
    request: InstanceRequest

    @property
    def uuid(self) -> str:
        return self.cluster.uuid

    def place(self, provider: CloudProvider) -> Sequence[Instance]:
        """Launch the instances as the engine does, without waiting for them to boot."""
        provider.preflight(self.cluster, [self.request], ignore)
        provider.prepare(self.cluster, self.request.key)
        created = provider.create_instances(self.request)
        assert not created.failures
        assert len(created.instances) == len(self.request.names)
        return created.instances

    def bring_up(self, provider: CloudProvider) -> list[Instance]:
        """Launch the instances and return them, sorted by node name, once they are running."""
        self.place(provider)
        return self.wait_for(provider, InstanceState.RUNNING)

    def wait_for(
        self, provider: CloudProvider, state: InstanceState, *, destroyed: int = 0
    ) -> list[Instance]:
        """Wait for all remaining instances to reach a state; return them sorted by node name."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            found = alive(provider, self.uuid)
            states = [(instance.state, instance.reason) for instance in found]
            if [current for current, _ in states] == [state] * (len(self.request.names) - destroyed):
                return found
            assert time.monotonic() < deadline, states
            time.sleep(self.cloud.pause)

    def wait_for_ids(self, provider: CloudProvider, ids: Sequence[str]) -> None:
        """Wait until the cluster has exactly these instances."""
        deadline = time.monotonic() + TIMEOUT
        while [instance.id for instance in alive(provider, self.uuid)] != [*ids]:
            assert time.monotonic() < deadline, alive(provider, self.uuid)
            time.sleep(self.cloud.pause)

    def wait_for_host_keys(self, provider: CloudProvider, ids: Sequence[str]) -> None:
        """Wait for all host keys, if the cloud provides them. This implies that the instances have booted."""
        deadline = time.monotonic() + TIMEOUT
        while provider.delivers_host_keys and provider.host_keys(ids).keys() != set(ids):
            assert time.monotonic() < deadline
            time.sleep(self.cloud.pause)


@dataclass(frozen=True)
class Standing:
    """A running cluster.

    Attributes:
        created: the instances as returned by the launch call.
        instances: the same instances after booting.
    """

    provider: CloudProvider
    order: Order
    created: Sequence[Instance]
    instances: Sequence[Instance]

    @property
    def ids(self) -> list[str]:
        """Instance IDs, sorted by node name."""
        return [instance.id for instance in self.instances]


class Orders:
    """Creates test clusters and cleans up after them. SSH keys are written to `folder`."""

    def __init__(self, cloud: CloudUnderTest, folder: Path) -> None:
        self._cloud = cloud
        self._folder = folder
        self._uuids: set[str] = set()

    def new(
        self,
        name: str = "contract",
        names: Sequence[str] = NAMES,
        key_name: str = "",
        key_type: str = "ed25519",
        **changes: Any,
    ) -> Order:
        """Define a new cluster.

        Args:
            names: node names.
            key_name: name of a user-managed key pair; if empty, the cluster gets its own.
            **changes: node settings to override, including cloud-specific ones such as ``network_ids``.
        """
        uuid, batch = new_uuid(), new_uuid()
        public = self.public_key(key_name or uuid, key_type)
        key = KeyPair(
            name=key_name or object_name(name, uuid),
            public_path=str(public),
            private_path=str(public.with_suffix("")),
        )
        login = Login(user_key_name=key_name, user_key_public=str(public)) if key_name else Login()
        spec = self._spec(changes)
        cluster = ClusterRecord(
            uuid=uuid,
            name=name,
            template="t",
            owner="test",
            cloud=ComponentRef(type="none"),
            setup=ComponentRef(type="none"),
            login=login,
            kinds=("worker",),
            nodes=tuple(NodeRecord(name=node, spec=spec) for node in names),
        )
        self._uuids.add(uuid)
        tags = replace(build_cluster_tags(cluster), kind=spec.kind, batch=batch)
        request = InstanceRequest(token=batch, spec=spec, names=tuple(names), tags=tags, key=key)
        return Order(self._cloud, cluster, request)

    def public_key(self, name: str, kind: str = "ed25519") -> Path:
        """Return the path of a public key, generating the key pair on first use."""
        path = self._folder / f"{name}.pub"
        if not path.exists():
            command = ["ssh-keygen", "-q", "-t", kind, "-N", "", "-f", path.with_suffix("")]
            subprocess.run(command, check=True)
        return path

    def watch(self, uuid: str) -> None:
        """Include a cluster created elsewhere in the cleanup."""
        self._uuids.add(uuid)

    def contents(self) -> set[str]:
        """Return the cloud's resources, including at least those of these clusters."""
        return self._cloud.contents(self._uuids)

    def new_since(self, before: set[str]) -> set[str]:
        """Return the names, without types, of the resources added since `before`."""
        return {entry.rpartition(" ")[2] for entry in self.contents() - before}

    def wait_for_only(self, names: set[str], before: set[str]) -> None:
        """Wait until `names` are the only resources added since `before`."""
        deadline = time.monotonic() + TIMEOUT
        while self.new_since(before) != names:
            assert time.monotonic() < deadline, self.new_since(before)
            time.sleep(self._cloud.pause)

    def undo(self, provider: CloudProvider) -> None:
        """Delete all instances, images and shared resources of these clusters."""
        for uuid in self._uuids:
            provider.stop_instances([instance.id for instance in provider.list_instances(uuid)])
            images = [image.id for image in provider.list_images() if image.tags.uuid == uuid]
            provider.remove_images(images)
            provider.release(uuid)

    def _spec(self, changes: dict[str, Any]) -> NodeSpec:
        given = {"image_id": self._cloud.image, "image_user": "debian", "flavor": self._cloud.flavor}
        fields = {name: changes.pop(name) for name in list(changes) if name in NodeSpec.__slots__}
        return NodeSpec(kind="worker", extra={**self._cloud.more, **changes}, **(given | fields))


def alive(provider: CloudProvider, cluster: str) -> list[Instance]:
    """Return a cluster's instances sorted by node name, except terminated ones."""
    found = [
        instance
        for instance in provider.list_instances(cluster)
        if instance.state is not InstanceState.TERMINATED
    ]
    return sorted(found, key=lambda instance: (instance.tags.node, instance.launch_index, instance.id))
