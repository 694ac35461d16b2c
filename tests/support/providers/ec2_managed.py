"""A cluster with a managed autoscaler, driven through the provider as the engine drives it."""

from __future__ import annotations

import json
import re
import shlex
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Self

import pytest
from tests.clouds.ec2.server import Ec2Server
from tests.support.fakes import FakeClock
from tests.support.providers.ec2_clusters import Cluster

from elasticluster.engine.events import ignore
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.model import ComponentRef, ElasticKind, InstanceRequest, ManagedAutoscaler, NodeRecord
from elasticluster.providers.ec2_boto.policy import VERSION, build_trust_policy
from elasticluster.providers.registry import make_cloud_provider

MANUAL = Path(__file__).parents[3] / "docs/ec2.md"


class CloudTime(FakeClock):
    """A fake clock that also advances the server's."""

    def __init__(self, server: Ec2Server) -> None:
        super().__init__()
        self._server = server

    def sleep(self, seconds: float) -> None:
        super().sleep(seconds)
        self._server.skip(seconds)


@dataclass
class Managed:
    """A frontend and an elastic kind without nodes.

    Attributes:
        config: ``[cloud/NAME]`` settings.
        workers: the elastic kind's settings.
        named: the configured key pair name, if any.
    """

    server: Ec2Server
    public: Path
    monkeypatch: pytest.MonkeyPatch
    config: dict[str, Any] = field(default_factory=dict)
    workers: dict[str, Any] = field(default_factory=dict)
    named: str = ""
    clock: FakeClock = field(default_factory=FakeClock)

    def __post_init__(self) -> None:
        config = {"ec2_url": "", "ssh_from": ["10.0.0.0/8"], **self.config}
        self._plain = Cluster(self.server, self.public, config, self.named, count=1, clock=self.clock)
        self._plain.with_spec(image_id="debian-13-amd64-*")
        self.provider = self._plain.provider
        self.record = replace(
            self._plain.record,
            owner="ada@laptop:1a2b",
            cloud=ComponentRef(type="ec2_boto"),
            nodes=(NodeRecord(name="frontend001", spec=replace(self._plain.spec, kind="frontend")),),
            autoscaler=ManagedAutoscaler(),
        )
        self.tags = build_cluster_tags(self.record)
        self.edit_workers(**self.workers)

    @property
    def frontend(self) -> NodeRecord:
        return self.record.nodes[0]

    def edit_workers(self, **settings: Any) -> None:
        kind = ElasticKind(spec=self._plain.with_spec(**settings).spec, floor=0, maximum=4)
        self.record = replace(self.record, elastic={"compute": kind})

    def use_identity(self, name: str) -> Self:
        self._update(given_identity=name)
        return self

    def request(self, **changes: Any) -> InstanceRequest:
        """Return a request for one worker."""
        request = self._plain.request
        request = replace(request, **changes)
        return replace(request, tags=replace(self.tags, kind=request.spec.kind, batch=request.token))

    def start(self, *, opted_in: bool = True) -> Self:
        name = self._plan() if opted_in else ""
        self.provider.prepare(self.record, self._plain.key)
        (instance,) = self.launch(
            self.provider, spec=self.frontend.spec, names=("frontend001",), identity=name
        )
        self.record = self.record.with_nodes(replace(self.frontend, instance_id=instance))
        if opted_in:
            self.ensure()
        return self

    def ensure(self) -> None:
        self._plan()
        self.access = self.provider.ensure_identity(self.record, self.frontend)
        self._update(node=self.frontend.name)

    def stop(self) -> None:
        for error in self.provider.stop_instances(
            [instance.id for instance in self.provider.list_instances()]
        ).values():
            raise error
        self.provider.release_identity(self.record.uuid)
        self.provider.release(self.record.uuid)

    def on_frontend(self) -> Any:
        """Return the autoscaler's provider, with the test server as its metadata service."""
        endpoint = f"{self.server.url}/{self.frontend.instance_id}/"
        self.monkeypatch.setenv("AWS_EC2_METADATA_SERVICE_ENDPOINT", endpoint)
        self.monkeypatch.delenv("AWS_EC2_METADATA_DISABLED", raising=False)
        stored = json.loads(json.dumps(self.access.cloud.args))
        provider: Any = make_cloud_provider(replace(self.access.cloud, args=stored))
        provider._cloud.clock = FakeClock()
        return provider

    def check_access(self, provider: Any) -> None:
        provider.check_launch_access(self.record, [self.request()])

    def launch(self, provider: Any, **changes: Any) -> list[str]:
        created = provider.create_instances(self.request(**changes))
        for error in created.failures.values():
            raise error
        return [instance.id for instance in created.instances]

    def work(self, provider: Any = None) -> None:
        """Add and remove a worker with the calls that the autoscaler makes."""
        provider, request = provider or self.on_frontend(), self.request()
        provider.adopt(self.record)
        assert provider.account()
        provider.list_instances(self.record.uuid)
        provider.list_images()
        provider.list_volumes()
        provider.preflight(self.record, [request], ignore)
        provider.prepare(self.record, request.key)
        (worker,) = self.launch(provider)
        self.check_access(provider)
        provider.console_output(worker)
        for error in provider.stop_instances([worker]).values():
            raise error

    def describe(self, instance_id: str | None) -> tuple[str, str, int]:
        """Return an instance's profile, and its metadata service's token setting and hop limit."""
        found = self.provider._cloud.api.describe_instances(InstanceIds=[instance_id])
        instance = found["Reservations"][0]["Instances"][0]
        profile, options = instance.get("IamInstanceProfile", {}).get("Arn", ""), instance["MetadataOptions"]
        return profile.rpartition("/")[2], options["HttpTokens"], options["HttpPutResponseHopLimit"]

    def describe_frontend(self) -> tuple[str, str, int]:
        return self.describe(self.frontend.instance_id)

    def read_policy(self) -> Any:
        return self.server.client("iam").get_role_policy(**self._locate_policy())["PolicyDocument"]

    def write_policy(self, policy: Any) -> None:
        self.server.client("iam").put_role_policy(**self._locate_policy(), PolicyDocument=json.dumps(policy))

    def _locate_policy(self) -> dict[str, str]:
        role = self.access.identity.name
        (name,) = self.server.client("iam").list_role_policies(RoleName=role)["PolicyNames"]
        return {"RoleName": role, "PolicyName": name}

    def _plan(self) -> str:
        identity = self.provider.plan_identity(self.record, self.frontend)
        self._update(identity=identity)
        return identity.name

    def _update(self, **changes: Any) -> None:
        self.record = replace(self.record, autoscaler=replace(self.record.autoscaler, **changes))


def read_documented_policy(*, without: str = "") -> dict[str, Any]:
    """Return the user's policy from the manual, except for the statement with the ID `without`."""
    policy = json.loads(re.findall(r"```json\n(.*?)```", MANUAL.read_text(encoding="utf-8"), re.DOTALL)[0])
    return {**policy, "Statement": [item for item in policy["Statement"] if item["Sid"] != without]}


def follow_hint(server: Ec2Server, hint: str) -> str:
    """Run the hint's ``aws iam`` commands, and return the `autoscaler_identity` that it suggests."""
    iam = server.client("iam")
    for _, _, command, *words in (
        shlex.split(line) for line in hint.splitlines() if line.startswith("  aws")
    ):
        names = (flag.title().replace("-", "") for flag in words[::2])
        getattr(iam, command.replace("-", "_"))(**dict(zip(names, words[1::2], strict=True)))
    return re.search(r"`autoscaler_identity=(.+?)`", hint)[1]


def create_profile(server: Ec2Server, name: str, action: str = "s3:GetObject") -> None:
    """Create a role that allows one action, and its instance profile."""
    iam = server.client("iam")
    policy = {"Version": VERSION, "Statement": [{"Effect": "Allow", "Action": action, "Resource": "*"}]}
    iam.create_role(RoleName=name, AssumeRolePolicyDocument=json.dumps(build_trust_policy("amazonaws.com")))
    iam.put_role_policy(RoleName=name, PolicyName=name, PolicyDocument=json.dumps(policy))
    iam.create_instance_profile(InstanceProfileName=name)
    iam.add_role_to_instance_profile(InstanceProfileName=name, RoleName=name)
