"""Helpers that create EC2 clusters the way `start` does."""

from __future__ import annotations

import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from tests.clouds.ec2.server import DEBIAN, Ec2Server
from tests.support.fakes import FakeClock

from elasticluster.engine.events import ignore
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import Clock, Created
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    InstanceRequest,
    KeyPair,
    Login,
    NodeRecord,
    NodeSpec,
)
from elasticluster.naming import new_uuid, object_name
from elasticluster.providers.ec2_boto import BotoCloudProvider

NOWHERE = ComponentRef(type="")


@dataclass
class Cluster:
    """A test cluster with a single node kind.

    Attributes:
        public: path to the public key.
        config: ``[cloud/NAME]`` settings.
        named: the configured key pair name; empty for a per-cluster key pair.
        count: number of nodes.
        clock: the provider's clock; None for real time.
        begun: whether the instances have already been requested.
    """

    server: Ec2Server
    public: Path
    config: dict[str, Any] = field(default_factory=dict)
    named: str = ""
    count: int = 2
    spec: NodeSpec = field(
        default_factory=lambda: NodeSpec(
            kind="compute", image_id=DEBIAN, image_user="admin", flavor="t3.small"
        )
    )
    uuid: str = field(default_factory=new_uuid)
    clock: Clock | None = None
    begun: bool = False

    def __post_init__(self) -> None:
        self.provider = self.new_provider()

    def new_provider(self) -> BotoCloudProvider:
        """Return a provider with no cached state, as in a new process."""
        server = self.server
        given = {
            "ec2_url": server.url,
            "ec2_region": server.region,
            "ec2_access_key": server.access_key,
            "ec2_secret_key": server.secret_key,
        }
        provider = BotoCloudProvider(**{**given, **self.config})
        if self.clock:
            provider._cloud.clock = self.clock
        return provider

    def with_spec(self, **changes: Any) -> Cluster:
        """Update the node spec and return this cluster."""
        own = {name: changes.pop(name) for name in [*changes] if name in NodeSpec.__slots__}
        self.spec = replace(self.spec, **own, extra={**self.spec.extra, **changes})
        return self

    @property
    def record(self) -> ClusterRecord:
        names = [f"compute{number:03}" for number in range(1, self.count + 1)]
        return ClusterRecord(
            uuid=self.uuid,
            name="contract",
            template="t",
            cloud=NOWHERE,
            setup=NOWHERE,
            login=Login(user_key_name=self.named, user_key_public=str(self.public) if self.named else ""),
            nodes=tuple(
                NodeRecord(name=name, spec=self.spec, batch="token" if self.begun else None) for name in names
            ),
        )

    @property
    def key(self) -> KeyPair:
        name = self.named or object_name("contract", self.uuid)
        return KeyPair(name=name, public_path=str(self.public), private_path="")

    @property
    def request(self) -> InstanceRequest:
        token, record = new_uuid(), self.record
        tags = replace(build_cluster_tags(record), kind="compute", batch=token)
        names = tuple(node.name for node in record.nodes)
        return InstanceRequest(token=token, spec=self.spec, names=names, tags=tags, key=self.key)

    def check(self) -> None:
        """Run the preflight checks."""
        self.provider.preflight(self.record, [self.request], ignore)

    def prepare(self) -> None:
        self.provider.prepare(self.record, self.key)

    def create(self) -> Created:
        """Create the shared resources and the instances."""
        self.prepare()
        return self.provider.create_instances(self.request)

    def ids(self) -> list[str]:
        """Create the instances, assert that none failed, and return their IDs."""
        created = self.create()
        assert not created.failures
        return [instance.id for instance in created.instances]

    def instances(self) -> Sequence[Any]:
        """Return EC2's descriptions of the cluster's instances."""
        filters: Any = [{"Name": "tag:elasticluster.uuid", "Values": [self.uuid]}]
        reservations = self.server.client().describe_instances(Filters=filters)["Reservations"]
        return [instance for reservation in reservations for instance in reservation["Instances"]]


class Downtime(FakeClock):
    """A fake clock that clears the server's injected faults after a delay."""

    def __init__(self, server: Ec2Server, seconds: float) -> None:
        super().__init__()
        self.server, self.until = server, seconds

    def sleep(self, seconds: float) -> None:
        super().sleep(seconds)
        if self.seconds >= self.until:
            self.server.mend()


def public_key(folder: Path, kind: str = "ed25519") -> Path:
    path = folder / f"key-{kind}"
    subprocess.run(["ssh-keygen", "-q", "-t", kind, "-N", "", "-f", path], check=True)
    return path.with_suffix(".pub")
