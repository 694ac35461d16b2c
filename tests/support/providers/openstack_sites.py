"""Cluster definitions for the OpenStack provider tests."""

from __future__ import annotations

import subprocess
import time
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from tests.clouds.openstack.cloud import Project
from tests.support.fakes import QuickClock

from elasticluster.engine.events import ignore
from elasticluster.model import (
    ClusterRecord,
    Instance,
    InstanceRequest,
    InstanceState,
    KeyPair,
    Login,
    NodeRecord,
)
from elasticluster.naming import new_uuid
from elasticluster.providers.openstack import OpenStackCloudProvider


class ShortTimeoutProvider(OpenStackCloudProvider):
    """A provider with a shorter retry timeout and polling interval."""

    polling_interval = 0.2
    patience = 60


@dataclass(frozen=True)
class Site:
    """A project and a cluster to create in it.

    Attributes:
        request: the request for the cluster's nodes.
        folder: the directory that holds the SSH keys.
    """

    project: Project
    cluster: ClusterRecord
    request: InstanceRequest
    folder: Path

    @property
    def key(self) -> KeyPair:
        return self.request.key

    def provider(self, **section: Any) -> OpenStackCloudProvider:
        """Return a provider with no cached state, as in a new process."""
        defaults = {name: value for name, value in self.project.section.items() if name != "provider"}
        provider = ShortTimeoutProvider(**{**defaults, **section})
        provider._cloud.clock = QuickClock()
        return provider

    def of(self, count: int, **spec: Any) -> Site:
        """Return a copy with a different node count or node spec."""
        changed = replace(self.request.spec, **spec)
        names = tuple(f"compute{number:03d}" for number in range(1, count + 1))
        nodes = tuple(NodeRecord(name=name, spec=changed) for name in names)
        return replace(
            self,
            cluster=replace(self.cluster, nodes=nodes),
            request=replace(self.request, names=names, spec=changed, token=new_uuid()),
        )

    def with_key(self, name: str, path: Path) -> Site:
        """Return a copy that uses a named key pair."""
        login = Login(user_key_name=name, user_key_public=f"{path}.pub", user_key_private=str(path))
        key = KeyPair(name=name, public_path=f"{path}.pub", private_path=str(path))
        return replace(
            self, cluster=replace(self.cluster, login=login), request=replace(self.request, key=key)
        )

    def ready(self, provider: OpenStackCloudProvider) -> OpenStackCloudProvider:
        """Run `preflight` and `prepare`, and return the provider."""
        provider.preflight(self.cluster, [self.request], ignore)
        provider.prepare(self.cluster, self.key)
        return provider

    def wait(self, provider: OpenStackCloudProvider, *states: InstanceState) -> list[Instance]:
        """Wait for the instances to reach these states, and return them in launch order."""
        deadline = time.monotonic() + 90
        while True:
            instances = sorted(provider.list_instances(self.cluster.uuid), key=lambda item: item.launch_index)
            if [item.state for item in instances] == [*states]:
                return instances
            assert time.monotonic() < deadline, instances
            time.sleep(provider.polling_interval)


def new_key(path: Path, kind: str = "ed25519") -> Path:
    subprocess.run(["ssh-keygen", "-q", "-t", kind, "-N", "", "-f", path], check=True)
    return path
