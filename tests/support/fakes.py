"""In-memory fakes for the cloud, SSH, the setup provider and the clock.

As on a real cloud, instances take time to boot, can fail individually and exist until they are destroyed.
"""

from __future__ import annotations

import itertools
import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from elasticluster.engine.events import Listener, NodeDone, Phase
from elasticluster.engine.interfaces.systems import Ask, StoredData, SystemStatus, Worker
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import AutoscalerAccess, CloudProvider, Created, SetupJob, SetupProvider
from elasticluster.exceptions import (
    CloudProviderError,
    ConfigurationError,
    ElastiClusterError,
    InstanceNotFoundError,
    ReadinessError,
)
from elasticluster.model import (
    ClusterRecord,
    Failure,
    Identity,
    ImageRequest,
    Instance,
    InstanceRequest,
    InstanceState,
    Json,
    KeyPair,
    Layer,
    NodeRecord,
    NodeSpec,
    PreparedImage,
    ProbeResult,
    Resource,
    SetupResult,
    SshTarget,
    Tags,
)


class FakeClock:
    """A clock that advances only when `sleep` is called."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def now(self) -> float:
        return self.seconds

    def sleep(self, seconds: float) -> None:
        self.seconds += seconds


class QuickClock:
    """An accelerated real-time clock, for test clouds that respond faster than production ones."""

    def __init__(self, speed: float = 5) -> None:
        self._speed = speed

    def now(self) -> float:
        return time.monotonic() * self._speed

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds / self._speed)


@dataclass(slots=True)
class _Machine:
    instance: Instance
    runs_at: float


@dataclass(kw_only=True)
class FakeIdentities:
    """In-memory autoscaler identities, to mix into a cloud provider.

    Attributes:
        grants_identities: whether an autoscaler can run on the frontend.
        identities: the tags of the identities that ElastiCluster created, by name.
        attached: the name of each frontend's identity, by instance ID.
        identity_term: seconds until a new or renewed identity expires; None if it never does.
        identity_errors: errors to inject, by method name.
    """

    grants_identities: bool = False
    identities: dict[str, Tags] = field(default_factory=dict)
    attached: dict[str, str] = field(default_factory=dict)
    identity_term: float | None = None
    identity_errors: dict[str, BaseException] = field(default_factory=dict)

    def plan_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> Identity:
        self._raise_injected("plan_identity")
        given = cluster.autoscaler.given_identity if cluster.autoscaler else ""
        return Identity(name=given or f"identity-{cluster.uuid}", owned=not given)

    def describe_identity(self, cluster: ClusterRecord) -> str:
        return "The autoscaler can launch and delete this cluster's elastic workers."

    def ensure_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> AutoscalerAccess:
        """Raise an injected error only after the creation, as if the response was lost."""
        assert cluster.autoscaler
        assert cluster.autoscaler.identity
        identity = cluster.autoscaler.identity
        if identity.owned:
            self.identities[identity.name] = build_cluster_tags(cluster)
            identity = replace(identity, expires=self.identity_term and time.time() + self.identity_term)
        self.attached[str(frontend.instance_id)] = identity.name
        self._raise_injected("ensure_identity")
        return AutoscalerAccess(identity=identity, cloud=cluster.cloud)

    def check_launch_access(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
        self._raise_injected("check_launch_access")

    def retire_secrets(self, cluster: ClusterRecord) -> None:
        pass

    def describe_grants(self, cluster: ClusterRecord) -> str:
        return "Have an administrator grant the rights."

    def detach_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> str:
        if error := self.identity_errors.get("detach_identity"):
            return str(error)
        self.attached.pop(str(frontend.instance_id), None)
        return ""

    def list_identities(self) -> list[Resource]:
        return [Resource(type="role", id=name, tags=tags) for name, tags in self.identities.items()]

    def release_identity(self, cluster: str) -> None:
        self._raise_injected("release_identity")
        for name in [name for name, tags in self.identities.items() if tags.uuid == cluster]:
            del self.identities[name]

    def _raise_injected(self, method: str) -> None:
        if method in self.identity_errors:
            raise self.identity_errors[method]


@dataclass
class FakeCloud(FakeIdentities, CloudProvider):
    """An in-memory cloud provider.

    Attributes:
        clock: the clock that drives booting.
        boot_seconds: how long an instance takes to boot.
        tags_each: whether instances from a bulk request get a node name tag.
        broken: creation errors to inject, by node name.
        ill: the state that an instance enters instead of running, by node name.
        delivers_host_keys: whether host keys are guaranteed to be available.
        host_key_patience: seconds to wait for best-effort host keys; 0 disables them.
        consoles: best-effort host keys by node name.
        inner_kinds: node kinds that get no public address.
        tags_instances: whether instances are tagged.
        owner: the account ID; empty if unknown.
        calls: call counts by method name.
        shared: UUIDs of the clusters that have shared resources.
        prepared: the tags on shared resources, by cluster UUID.
        outage: if set, raised by every call.
        refused: if set, raised by `preflight`.
        images: captured images by ID.
        booted: the baked image that each instance booted from, if any, by instance ID.
        blurred: image capture errors to inject, by node kind.
        memory_mb: the memory of every flavor.
    """

    clock: FakeClock = field(default_factory=FakeClock)
    boot_seconds: float = 5
    tags_each: bool = True
    broken: dict[str, CloudProviderError] = field(default_factory=dict)
    ill: dict[str, InstanceState] = field(default_factory=dict)
    delivers_host_keys: bool = True
    host_key_patience: float = 0
    consoles: dict[str, tuple[str, ...]] = field(default_factory=dict)
    inner_kinds: frozenset[str] = frozenset()
    tags_instances: bool = True
    owner: str = ""
    polling_interval: float = 1.0
    calls: Counter[str] = field(default_factory=Counter)
    shared: set[str] = field(default_factory=set)
    prepared: dict[str, Tags] = field(default_factory=dict)
    outage: CloudProviderError | None = None
    refused: ElastiClusterError | None = None
    shares_kernel: bool = False
    captures_instances: bool = True
    images: dict[str, PreparedImage] = field(default_factory=dict)
    booted: dict[str, str] = field(default_factory=dict)
    blurred: dict[str, CloudProviderError] = field(default_factory=dict)
    memory_mb: int = 512

    keeps_volumes = False
    list_volumes = CloudProvider.list_volumes
    ensure_volume = CloudProvider.ensure_volume
    check_volumes = CloudProvider.check_volumes
    resize_volume = CloudProvider.resize_volume
    adopt_volume = CloudProvider.adopt_volume
    mark_volume = CloudProvider.mark_volume
    remove_volume = CloudProvider.remove_volume

    def __post_init__(self) -> None:
        self.machines: dict[str, _Machine] = {}
        self._numbers = itertools.count(1)

    account_hint = "FAKE_PROFILE selects the profile."

    def account(self) -> str:
        return self.owner

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        self._record_call("preflight")
        if self.refused:
            raise self.refused

    def provide_images(self, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        """Do nothing: every image is available."""

    def prepare(self, cluster: ClusterRecord, key: KeyPair) -> None:
        self._record_call("prepare")
        self.shared.add(cluster.uuid)
        self.prepared[cluster.uuid] = build_cluster_tags(cluster)

    def create_instances(self, request: InstanceRequest) -> Created:
        self._record_call("create_instances")
        created = [
            self._create_instance(request, i, n) for i, n in enumerate(request.names) if n not in self.broken
        ]
        failures = {name: self.broken[name] for name in request.names if name in self.broken}
        return Created(instances=tuple(created), failures=failures)

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        self._record_call("list_instances")
        return [
            self._refresh(machine)
            for machine in self.machines.values()
            if cluster in (None, machine.instance.tags.uuid)
        ]

    def stop_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        self._record_call("stop_instances")
        for instance_id in ids:
            self.machines.pop(instance_id, None)
        return {}

    def pause_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        self._record_call("pause_instances")
        known = self.machines.keys() & set(ids)
        for instance_id in known:
            self.halt(instance_id)
        return {i: InstanceNotFoundError(f"No instance {i}.") for i in ids if i not in known}

    def resume_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Restart instances on new SSH ports to simulate an address change."""
        self._record_call("resume_instances")
        missing = {i: InstanceNotFoundError(f"No instance {i}.") for i in ids if i not in self.machines}
        for instance_id in set(ids) - set(missing):
            machine = self.machines[instance_id]
            port = machine.instance.ssh_port + 1000
            machine.instance = replace(machine.instance, state=InstanceState.PENDING, ssh_port=port)
            machine.runs_at = self.clock.now() + self.boot_seconds
        return missing

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        """Return a network for each cluster that has shared resources."""
        self._record_call("list_resources")
        empty_tags = Tags(uuid="", name="", template="", owner="", created="")
        return [
            Resource(
                type="network", id=f"net-{uuid}", tags=self.prepared.get(uuid, replace(empty_tags, uuid=uuid))
            )
            for uuid in sorted(self.shared)
            if cluster in (None, uuid)
        ]

    def release(self, cluster: str) -> None:
        self._record_call("release")
        self.shared.discard(cluster)

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        self._record_call("host_keys")
        existing = {i: self.machines[i].instance.tags.node for i in ids if i in self.machines}
        if self.delivers_host_keys:
            return {i: (host_key(i),) for i in existing}
        return {i: self.consoles[name] for i, name in existing.items() if name in self.consoles}

    def console_output(self, instance_id: str) -> str:
        return f"console of {instance_id}" if instance_id in self.machines else ""

    def image_base(self, spec: NodeSpec) -> str:
        """Return the image ID, since fake images are immutable."""
        return spec.image_id

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        return {"ID": spec.image_id}

    def capture_instances(self, requests: Sequence[ImageRequest]) -> Mapping[str, CloudProviderError]:
        self._record_call("capture_instances")
        outcomes = {request.instance_id: self._capture(request) for request in requests}
        return {machine: error for machine, error in outcomes.items() if error}

    def list_images(self) -> list[PreparedImage]:
        self._record_call("list_images")
        return [*self.images.values()]

    def remove_images(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        self._record_call("remove_images")
        for image in ids:
            self.images.pop(image, None)
        return {}

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return the same size for every flavor."""
        return {"cpus": 1, "memory_mb": self.memory_mb} if node_flavor else {}

    def halt(self, instance_id: str, state: InstanceState = InstanceState.STOPPED) -> None:
        """Simulate an instance being stopped outside ElastiCluster."""
        machine = self.machines[instance_id]
        machine.instance = replace(machine.instance, state=state)

    def _record_call(self, verb: str) -> None:
        self.calls[verb] += 1
        if self.outage:
            raise self.outage

    def _create_instance(self, request: InstanceRequest, index: int, name: str) -> Instance:
        number = next(self._numbers)
        tags = replace(request.tags, node=name if self.tags_each else "")
        instance = Instance(
            id=f"i-{number:04d}",
            state=InstanceState.PENDING,
            tags=tags,
            private_ip=f"127.10.0.{number}",
            ssh_port=20000 + number,
            launch_index=index,
        )
        if name in self.ill:
            instance = replace(instance, state=self.ill[name], reason="ill on purpose")
        self.machines[instance.id] = _Machine(instance, self.clock.now() + self.boot_seconds)
        self.booted[instance.id] = request.image
        return instance

    def _capture(self, request: ImageRequest) -> CloudProviderError | None:
        if request.instance_id not in self.machines:
            return InstanceNotFoundError(f"No instance {request.instance_id}.")
        self.halt(request.instance_id)
        if request.tags.kind in self.blurred:
            return self.blurred[request.tags.kind]
        name = f"image-{next(self._numbers)}"
        self.images[name] = PreparedImage(id=name, key=request.key, tags=request.tags)
        return None

    def _refresh(self, machine: _Machine) -> Instance:
        pending = machine.instance.state is InstanceState.PENDING
        if pending and self.clock.now() >= machine.runs_at:
            inner = machine.instance.tags.kind in self.inner_kinds
            public = None if inner else f"127.20.0.{len(self.machines)}"
            machine.instance = replace(machine.instance, state=InstanceState.RUNNING, public_ip=public)
        return machine.instance


def host_key(instance_id: str) -> str:
    return f"ssh-ed25519 KEY-OF-{instance_id}"


@dataclass
class FakeNetwork:
    """A fake SSH prober.

    Attributes:
        deaf: login failures to inject, by node name.
        known_hosts: contents of the known-hosts files written, by path.
        outputs: the output of any command, by node name.
    """

    deaf: dict[str, Failure] = field(default_factory=dict)
    known_hosts: dict[str, list[str]] = field(default_factory=dict)
    outputs: dict[str, str] = field(default_factory=dict)

    def probe(self, targets: Sequence[SshTarget]) -> Mapping[str, ProbeResult]:
        return {target.name: self._probe_target(target) for target in targets}

    def write_known_hosts(self, cluster: ClusterRecord, path: str) -> None:
        self.known_hosts[path] = [f"{node.name} {key}" for node in cluster.nodes for key in node.host_keys]

    def output(self, target: SshTarget, command: str, seconds: float) -> str:
        if target.name not in self.outputs:
            raise ReadinessError(f"node {target.name}: {command}: not found")
        return self.outputs[target.name]

    def _probe_target(self, target: SshTarget) -> ProbeResult:
        if target.name in self.deaf:
            return ProbeResult(failure=self.deaf[target.name])
        if target.via and (target.via.name in self.deaf or not target.via.host_keys):
            failure = Failure(layer=Layer.GATEWAY, message=f"through {target.via.name}: it is deaf")
            return ProbeResult(failure=failure)
        return ProbeResult(host_keys=target.host_keys or (f"ssh-ed25519 SEEN-AT-{target.name}",))


@dataclass
class FakeSetup(SetupProvider):
    """A setup provider that records jobs and reports per-node results without configuring anything.

    Attributes:
        failing: setup errors to inject, by node name.
        working: running jobs by node name; they never finish.
        stubborn: drain errors to inject, by node name.
        unverified: groups that have no readiness check.
        broken: a cluster-wide setup error to inject.
        jobs: the jobs received so far.
        refused: if set, raised by `check`.
        keys: image keys by node kind.
        master: the node to query for scheduler status, if any.
        without_packages: operating systems that `check_images` rejects.
        memory: the minimum memory per node, in MB.
        data: the result of `list_data`.
        immovable: the reason that a node's data cannot be moved, by node name.
    """

    failing: dict[str, str] = field(default_factory=dict)
    working: dict[str, str] = field(default_factory=dict)
    stubborn: dict[str, str] = field(default_factory=dict)
    unverified: tuple[str, ...] = ()
    broken: str = ""
    jobs: list[SetupJob] = field(default_factory=list)
    refused: ElastiClusterError | None = None
    meanwhile: Callable[[], None] = lambda: None
    keys: dict[str, str] = field(default_factory=dict)
    master: str = ""
    without_packages: Sequence[Mapping[str, str]] = ()
    memory: int = 0
    kernel_group: str = ""
    data: Sequence[StoredData] = ()
    immovable: dict[str, str] = field(default_factory=dict)

    def check(self, cluster: ClusterRecord) -> None:
        if self.refused:
            raise self.refused

    def check_images(self, images: Mapping[str, Mapping[str, str]]) -> None:
        if any(image in self.without_packages for image in images.values()):
            raise ConfigurationError("There are no packages.")

    def check_sizes(self, cluster: ClusterRecord, get_size: object) -> None:
        pass

    def least_memory(self, kind: str) -> int:
        return self.memory

    def needs_kernel(self, kind: str) -> str:
        return self.kernel_group

    def make_secrets(self, cluster: ClusterRecord) -> Mapping[str, str]:
        return {} if "munge_key" in cluster.secrets else {"munge_key": f"secret of {cluster.uuid}"}

    def home_server(self, job: SetupJob) -> str:
        return ""

    def image_key(self, kind: str) -> str:
        return self.keys.get(kind, "")

    def bake(self, job: SetupJob, tell: Listener) -> SetupResult:
        return replace(self.setup(job, tell), checked=frozenset())

    def setup(self, job: SetupJob, tell: Listener) -> SetupResult:
        self.jobs.append(job)
        self.meanwhile()
        usable = [
            node.name
            for node in job.cluster.nodes
            if node.usable and (not job.joining or node.name in job.joining)
        ]
        for name in usable:
            tell(NodeDone(Phase.SETUP, name, self.failing.get(name, "")))
        return SetupResult(
            failures={
                n: Failure(layer=Layer.SETUP, message=m) for n, m in self.failing.items() if n in usable
            },
            checked=frozenset(usable) - frozenset(self.failing),
            unverified=self.unverified,
            error=self.broken,
        )

    def busy(self, job: SetupJob, tell: Listener) -> Mapping[str, str]:
        names = {node.name for node in job.cluster.nodes if node.usable}
        return {name: work for name, work in self.working.items() if name in names}

    def status(self, cluster: ClusterRecord, ask: Ask) -> Sequence[SystemStatus]:
        """Parse the master's output, which has one ``NODE STATE`` line per worker."""
        if not self.master:
            return ()
        try:
            lines = ask(self.master, "workers").splitlines()
        except ReadinessError as error:
            return (SystemStatus(name="fake", error=error.message),)
        states = dict(line.split() for line in lines)
        workers = {name: Worker(state=state, usable=state == "idle") for name, state in states.items()}
        return (SystemStatus(name="fake", workers=workers),)

    def list_data(self, cluster: ClusterRecord) -> Sequence[StoredData]:
        return self.data

    def find_refusals(self, job: SetupJob) -> Mapping[str, str]:
        return {name: reason for name, reason in self.immovable.items() if name in job.leaving}

    def leave(self, job: SetupJob, tell: Listener) -> SetupResult:
        self.jobs.append(job)
        self.meanwhile()
        failures = {
            name: Failure(layer=Layer.SETUP, message=reason)
            for name, reason in (self.stubborn | self.immovable).items()
            if name in job.leaving
        }
        return SetupResult(failures=failures, refused=tuple(self.find_refusals(job)))
