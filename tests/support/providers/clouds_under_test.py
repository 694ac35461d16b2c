"""The clouds that the provider contract suite runs against.

- ``docker``: real containers.
- ``ec2``, ``openstack``: independent server implementations.
- ``google``: a fake validated against Google's API schema.
- ``four verbs``: a minimal third-party provider whose instances are local processes.
- ``six verbs``: the same, with pause and resume.
- ``toy``: a minimal provider built on ``providers.common``.
- ``fake``: the in-memory cloud that other tests use.
"""

from __future__ import annotations

import contextlib
import signal
import subprocess
from collections.abc import Callable, Container, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.openstack import FOLDER
from tests.clouds.ec2.server import DEBIAN, Ec2Server
from tests.clouds.google.programs import logged_in
from tests.clouds.google.server import GoogleServer
from tests.clouds.openstack.cloud import FLAVOR, OpenStackCloud, Project
from tests.support.fakes import FakeCloud, QuickClock
from tests.support.providers.toy_cloud import ToyProvider, ToyService

from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import (
    CloudProviderError,
    FlavorError,
    ImageError,
    InstanceNotFoundError,
    SecurityGroupError,
    SubnetError,
)
from elasticluster.model import InstanceState, Tags
from elasticluster.providers import AbstractCloudProvider
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.provider import CommonCloudProvider
from elasticluster.providers.common.tags import PREFIX
from elasticluster.providers.docker import DockerProvider
from elasticluster.providers.ec2_boto import BotoCloudProvider
from elasticluster.providers.google import GoogleCloudProvider
from elasticluster.providers.openstack import OpenStackCloudProvider


class ProcessProvider(AbstractCloudProvider):
    """Each instance is a sleeping process, identified by its PID."""

    polling_interval = 0.1

    def __init__(self) -> None:
        self._processes: dict[str, subprocess.Popen[bytes]] = {}

    def start_instance(self, *args: Any, **kwargs: Any) -> str:
        process = subprocess.Popen(["sleep", "600"])
        self._processes[str(process.pid)] = process
        return str(process.pid)

    def stop_instance(self, instance_id: str) -> None:
        process = self._process(instance_id)
        process.kill()
        process.wait()
        self._processes.pop(instance_id, None)  # another thread may stop it, too

    def get_ips(self, instance_id: str) -> list[str]:
        self._process(instance_id)
        return ["127.0.0.1"]

    def is_instance_running(self, instance_id: str) -> bool:
        return self._process(instance_id).poll() is None

    def _process(self, instance_id: str) -> subprocess.Popen[bytes]:
        if instance_id not in self._processes:
            raise InstanceNotFoundError(f"There is no process {instance_id}.")
        return self._processes[instance_id]


class PausableProvider(ProcessProvider):
    """Pauses and resumes instances with SIGSTOP and SIGCONT."""

    def pause_instance(self, instance_id: str) -> None:
        self._process(instance_id).send_signal(signal.SIGSTOP)

    def resume_instance(self, instance_id: str) -> None:
        self._process(instance_id).send_signal(signal.SIGCONT)

    def is_instance_running(self, instance_id: str) -> bool:
        process = self._process(instance_id)
        state = Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()[0]
        return state not in {"T", "Z"}


@dataclass(kw_only=True)
class CloudUnderTest:
    """A test cloud and its characteristics.

    Attributes:
        cpus: CPU count of `flavor`; 0 if the cloud does not report it.
        more: extra node settings that the cloud requires.
        shares: types of the shared resources created for each cluster.
        nothing: well-formed IDs of nonexistent instances.
        refusals: expected error for each invalid (key, value) node setting.
        pause: polling interval in seconds.
    """

    image: str = "debian-13"
    flavor: str = "1cpu-0.5ram"
    cpus: int = 1
    memory_mb: int = 512
    more: Mapping[str, Any] = field(default_factory=dict)
    shares: tuple[str, ...] = ()
    nothing: tuple[str, ...] = ("no-such-instance",)
    refusals: Mapping[tuple[str, str], type[CloudProviderError]] = field(default_factory=dict)
    pause: float = 0.1

    def provider(self) -> CloudProvider:
        """Return a provider with no cached state."""
        raise NotImplementedError

    def contents(self, uuids: set[str]) -> set[str]:
        """Return all resources or, on a shared cloud, only those of these clusters."""
        raise NotImplementedError

    def stranger(self) -> contextlib.AbstractContextManager[str]:
        """Temporarily create an instance that we do not own, and yield its ID."""
        raise NotImplementedError


@dataclass(kw_only=True)
class ThirdParty(CloudUnderTest):
    """A third-party provider, whose instances are visible only to the object that created them."""

    kind: type[ProcessProvider]
    cpus: int = 0

    def provider(self) -> CloudProvider:
        return self.kind()

    def contents(self, uuids: set[str]) -> set[str]:
        return set()


@dataclass(kw_only=True)
class Fake(CloudUnderTest):
    """The in-memory cloud. Instances boot instantly, because its clock does not advance on its own."""

    shares: tuple[str, ...] = ("network",)

    def __post_init__(self) -> None:
        self._cloud = FakeCloud(boot_seconds=0, polling_interval=0.01)

    def provider(self) -> CloudProvider:
        return self._cloud

    def contents(self, uuids: set[str]) -> set[str]:
        resources = {resource.id for resource in self._cloud.list_resources()}
        return {instance.id for instance in self._cloud.list_instances()} | resources


@dataclass(kw_only=True)
class Toy(CloudUnderTest):
    """An in-memory cloud built on ``providers.common``."""

    image: str = "any"
    flavor: str = "small"

    def __post_init__(self) -> None:
        self._service = ToyService()

    def provider(self) -> CloudProvider:
        return ToyProvider(self._service)

    def contents(self, uuids: set[str]) -> set[str]:
        machines = self._service.machines.values()
        return {machine.id for machine in machines if machine.state is not InstanceState.TERMINATED}

    @contextlib.contextmanager
    def stranger(self) -> Iterator[str]:
        tags = Tags(uuid="", name="", template="", owner="", created="")
        theirs = Machine(id="toy-theirs", state=InstanceState.RUNNING, tags=tags)
        self._service.machines[theirs.id] = theirs
        try:
            yield theirs.id
        finally:
            del self._service.machines[theirs.id]


@dataclass(kw_only=True)
class Docker(CloudUnderTest):
    """The local container engine, which may also run unrelated containers."""

    shares: tuple[str, ...] = ("network", "volume")
    nothing: tuple[str, ...] = ("no-such-instance", "0123456789ab")
    refusals: Mapping[tuple[str, str], type[CloudProviderError]] = field(
        default_factory=lambda: {("flavor", "huge"): FlavorError}
    )

    def provider(self) -> CloudProvider:
        return DockerProvider()

    def contents(self, uuids: set[str]) -> set[str]:
        found: set[str] = set()
        for uuid in uuids:
            label = f"label={PREFIX}uuid={uuid}"
            for command in (["ps", "-aq"], ["network", "ls", "-q"], ["volume", "ls", "-q"]):
                found |= set(_output("docker", *command, "--filter", label).split())
        return found

    @contextlib.contextmanager
    def stranger(self) -> Iterator[str]:
        image = _output("docker", "images", "-q").split()[0]  # any image works: it is never run
        container = _output("docker", "create", "--label", "com.example=database", image, "true").strip()
        try:
            yield container[:12]
        finally:
            _output("docker", "rm", "-f", container)


def _output(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def quick(provider: CommonCloudProvider) -> CommonCloudProvider:
    """Shorten a provider's delays, since test clouds respond quickly."""
    provider._cloud.clock = QuickClock()
    return provider


@dataclass(kw_only=True)
class CloudOfOthers(CloudUnderTest):
    """A cloud API server dedicated to the tests."""

    shares: tuple[str, ...] = ("key pair", "security group")
    pause: float = 0.2

    def provider(self, **config: Any) -> CommonCloudProvider:
        """Return a new provider with extra cloud settings."""
        raise NotImplementedError

    def lose_reply(self) -> None:
        """Drop the response to the next launch request after executing it."""
        raise NotImplementedError

    def limit(self, machines: int) -> None:
        """Set the account's instance quota."""
        raise NotImplementedError

    def key_pairs(self) -> set[str]:
        """Return the names of all key pairs."""
        raise NotImplementedError

    def import_key(self, name: str, line: str) -> None:
        """Import a key pair that we do not own."""
        raise NotImplementedError

    def remove_key(self, name: str) -> None:
        raise NotImplementedError

    def make_group(self, name: str, port: int) -> contextlib.AbstractContextManager[str]:
        """Temporarily create a user-owned security group with one open port, and yield its ID."""
        raise NotImplementedError


@dataclass(kw_only=True)
class Ec2(CloudOfOthers):
    """The EC2 API, served by moto.

    Attributes:
        folder: URL path of the service.
    """

    server: Ec2Server
    folder: str = ""
    image: str = DEBIAN
    flavor: str = "t3.small"
    cpus: int = 2
    memory_mb: int = 2048 * 95 // 100  # usable memory
    nothing: tuple[str, ...] = ("no-such-instance", "i-0123456789abcdef0")
    refusals: Mapping[tuple[str, str], type[CloudProviderError]] = field(
        default_factory=lambda: {
            ("image_id", "ami-0123456789abcdef0"): ImageError,
            ("image_id", "debian-13-amd65"): ImageError,
            ("flavor", "t3.smal"): FlavorError,
            ("security_group", "no-such-group"): SecurityGroupError,
            ("network_ids", "subnet-0123456789abcdef0"): SubnetError,
        }
    )

    def provider(self, **config: Any) -> CommonCloudProvider:
        server = self.server
        login = (f"{server.url}{self.folder}", server.region, server.access_key, server.secret_key)
        return quick(BotoCloudProvider(*login, **config))

    def lose_reply(self) -> None:
        self.server.inject("RunInstances", drop_reply=True)

    def limit(self, machines: int) -> None:
        self.server.set(vcpu_limit=machines * self.cpus)

    def contents(self, uuids: set[str]) -> set[str]:
        found = everything(self.server)
        return {f"{what} {name}" for what, names in found.items() for name in names}

    def key_pairs(self) -> set[str]:
        return {pair["KeyName"] for pair in self.server.client().describe_key_pairs()["KeyPairs"]}

    def import_key(self, name: str, line: str) -> None:
        self.server.client().import_key_pair(KeyName=name, PublicKeyMaterial=line.encode())

    def remove_key(self, name: str) -> None:
        self.server.client().delete_key_pair(KeyName=name)

    @contextlib.contextmanager
    def make_group(self, name: str, port: int) -> Iterator[str]:
        api = self.server.client()
        network = api.describe_vpcs(Filters=[{"Name": "is-default", "Values": ["true"]}])["Vpcs"][0]["VpcId"]
        group = api.create_security_group(GroupName=name, Description="theirs", VpcId=network)["GroupId"]
        try:
            api.authorize_security_group_ingress(
                GroupId=group, IpProtocol="tcp", FromPort=port, ToPort=port, CidrIp="0.0.0.0/0"
            )
            yield group
        finally:
            api.delete_security_group(GroupId=group)

    @contextlib.contextmanager
    def stranger(self) -> Iterator[str]:
        api = self.server.client()
        response = api.run_instances(ImageId=self.image, InstanceType=self.flavor, MinCount=1, MaxCount=1)
        instance_id = response["Instances"][0]["InstanceId"]
        try:
            yield instance_id
        finally:
            api.terminate_instances(InstanceIds=[instance_id])


@dataclass(kw_only=True)
class OpenStack(CloudOfOthers):
    """A dedicated project on real OpenStack services."""

    project: Project
    flavor: str = FLAVOR
    memory_mb: int = 2048
    nothing: tuple[str, ...] = ("no-such-instance", "11111111-2222-4333-8444-555555555555")
    refusals: Mapping[tuple[str, str], type[CloudProviderError]] = field(
        default_factory=lambda: {
            ("image_id", "debian-31"): ImageError,
            ("flavor", "m1.smal"): FlavorError,
            ("security_group", "no-such-group"): SecurityGroupError,
            ("network_ids", "no-such-network"): SubnetError,
        }
    )

    def provider(self, **config: Any) -> CommonCloudProvider:
        arguments = {name: value for name, value in self.project.section.items() if name != "provider"}
        return quick(OpenStackCloudProvider(**arguments, **config))

    def lose_reply(self) -> None:
        self.project.cloud.inject("POST", "/servers$", drop_reply=True)

    def limit(self, machines: int) -> None:
        self.project.set_quota(instances=machines)

    def contents(self, uuids: set[str]) -> set[str]:
        return {f"{what} {name}" for what, names in self.project.things().items() for name in names}

    def key_pairs(self) -> set[str]:
        return {pair.name for pair in self.project.connect().compute.keypairs()}

    def import_key(self, name: str, line: str) -> None:
        self.project.connect().compute.create_keypair(name=name, public_key=line)

    def remove_key(self, name: str) -> None:
        self.project.connect().compute.delete_keypair(name)

    @contextlib.contextmanager
    def make_group(self, name: str, port: int) -> Iterator[str]:
        network = self.project.connect().network
        group = network.create_security_group(name=name, project_id=self.project.id).id
        try:
            network.create_security_group_rule(
                security_group_id=group,
                direction="ingress",
                ethertype="IPv4",
                protocol="tcp",
                port_range_min=port,
                port_range_max=port,
                remote_ip_prefix="0.0.0.0/0",
            )
            yield group
        finally:
            network.delete_security_group(group)

    @contextlib.contextmanager
    def stranger(self) -> Iterator[str]:
        api = self.project.connect()
        compute, image = api.compute, api.image.find_image(self.image)
        flavor = compute.find_flavor(self.flavor)
        server = compute.create_server(name="theirs", image_id=image.id, flavor_id=flavor.id, networks="none")
        try:
            yield server.id
        finally:
            compute.delete_server(server)
            compute.wait_for_delete(server)


@dataclass(kw_only=True)
class Google(CloudOfOthers):
    """A fake Compute Engine API, validated against Google's schema."""

    server: GoogleServer
    flavor: str = "e2-small"
    cpus: int = 2
    memory_mb: int = 2048 * 95 // 100
    shares: tuple[str, ...] = ("firewall rule",) * 3
    refusals: Mapping[tuple[str, str], type[CloudProviderError]] = field(
        default_factory=lambda: {("image_id", "debian-31"): ImageError, ("flavor", "e2-smal"): FlavorError}
    )

    def provider(self, **config: Any) -> CommonCloudProvider:
        return quick(GoogleCloudProvider(gce_url=self.server.url, **config))

    def lose_reply(self) -> None:
        self.server.drop_reply("instances.bulkInsert")

    def limit(self, machines: int) -> None:
        self.server.quotas["CPUS"] = machines * self.cpus

    def contents(self, uuids: set[str]) -> set[str]:
        return {f"{what} {name}" for what, names in self.server.things().items() for name in names}

    @contextlib.contextmanager
    def stranger(self) -> Iterator[str]:
        kind, zone = self.flavor, "us-central1-a"
        common = {
            "machineType": kind,
            "labels": {},
            "metadata": {},
            "tags": {},
            "disks": [{"autoDelete": True, "initializeParams": {"labels": {}, "description": ""}}],
            "networkInterfaces": [{}],
        }
        self.server._make(zone, "theirs", common, {})
        try:
            yield "theirs"
        finally:
            self.server.instances.pop("theirs", None)
            self.server.disks.pop("theirs", None)
            self.server._since.pop("theirs", None)


@contextlib.contextmanager
def google() -> Iterator[Google]:
    """Return Google Compute Engine, with an empty project."""
    with GoogleServer() as server, logged_in(server):
        yield Google(server=server)


@contextlib.contextmanager
def ec2() -> Iterator[Ec2]:
    """Yield an EC2 account that has only its default resources."""
    with Ec2Server() as server:
        yield Ec2(server=server)


@contextlib.contextmanager
def ec2_of_openstack() -> Iterator[Ec2]:
    """Yield an EC2 account limited to the API subset that OpenStack supports."""
    with Ec2Server() as server:
        yield Ec2(server=server, folder=FOLDER, cpus=0)


@contextlib.contextmanager
def openstack() -> Iterator[OpenStack]:
    """Return OpenStack, with a new project; the services run once for all tests."""
    with OpenStackCloud() as cloud:
        yield OpenStack(project=cloud.new_project())


CLOUDS: Mapping[str, Callable[[], contextlib.AbstractContextManager[CloudUnderTest]]] = {
    "docker": lambda: contextlib.nullcontext(Docker()),
    "ec2": ec2,
    "ec2 of openstack": ec2_of_openstack,
    "google": google,
    "openstack": openstack,
    "four verbs": lambda: contextlib.nullcontext(ThirdParty(kind=ProcessProvider)),
    "six verbs": lambda: contextlib.nullcontext(ThirdParty(kind=PausableProvider)),
    "toy": lambda: contextlib.nullcontext(Toy()),
    "fake": lambda: contextlib.nullcontext(Fake()),
}
"""A context manager factory for each cloud."""

_MARKS = {
    "docker": [pytest.mark.integration, pytest.mark.e2e],
    "ec2": [pytest.mark.integration],
    "ec2 of openstack": [pytest.mark.full],
    "google": [pytest.mark.integration],
    "openstack": [pytest.mark.integration],
}


def params(*names: str, full: Container[str] = ()) -> list[Any]:
    """Return pytest parameters for the named clouds, or for all clouds, marked with their levels."""
    marks = {name: _MARKS.get(name, []) + [pytest.mark.full] * (name in full) for name in names or CLOUDS}
    return [pytest.param(name, id=name, marks=marks[name]) for name in marks]


def on(*names: str, full: Container[str] = ()) -> pytest.MarkDecorator:
    """Restrict a test to some clouds. Those in `full` run only at the full level."""
    return pytest.mark.parametrize("cloud", params(*names, full=full), indirect=True, scope="module")
