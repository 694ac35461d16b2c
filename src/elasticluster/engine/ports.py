"""What the engine needs from the outside world.

Adapters implement these protocols. The documented abstract classes
(:class:`elasticluster.providers.AbstractCloudProvider` and its siblings) do in terms of the few verbs that a
third party has to write.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from typing import Protocol

from elasticluster.engine.events import Listener
from elasticluster.engine.systems import Ask, StoredData, SystemStatus
from elasticluster.exceptions import CloudProviderError, UnsupportedError
from elasticluster.model import (
    ClusterRecord,
    ImageRequest,
    Instance,
    InstanceRequest,
    Json,
    KeyPair,
    NodeRecord,
    NodeSpec,
    Page,
    PreparedImage,
    ProbeResult,
    Resource,
    SetupResult,
    SshTarget,
    Volume,
    VolumeSpec,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Created:
    """What a create call came to: the instances made, and what kept the others from being made.

    Attributes:
        instances: those made; their tags carry the node's name where the cloud can do that.
        failures: for each name without an instance, the error.
    """

    instances: tuple[Instance, ...] = ()
    failures: Mapping[str, CloudProviderError] = field(default_factory=dict)


class CloudProvider(Protocol):
    """A cloud, or the container engine on one's own computer.

    Every method may be called from several threads. Errors are :class:`CloudProviderError`. Methods that
    have a body here say that there is nothing of the kind; a provider that inherits them writes the others.
    """

    polling_interval: float
    """Seconds between two listings while instances start."""

    delivers_host_keys: bool = False
    """Whether :meth:`host_keys` is certain to tell the keys of every instance in the end.

    No key is believed on first contact then, and no node is logged in to before its keys are known.
    """

    host_key_patience: float = 0
    """Seconds for which host keys that may be told are waited for after SSH has first answered.

    A console shows them some seconds later than that. 0: they are never told, and never asked for.
    """

    tags_instances: bool = False
    """Whether instances carry what was written on them, so that a lost reply is found again by listing."""

    keeps_volumes: bool = False
    """Whether there are volumes that outlive clusters: whether :meth:`ensure_volume` works."""

    shares_kernel: bool = False
    """Whether instances have no kernel of their own: whether they are containers."""

    captures_instances: bool = False
    """Whether images can be made of instances: whether :meth:`capture_instances` works."""

    def account(self) -> str:
        """Return whose account or project is used, as the cloud names it; empty if it does not tell.

        Asked for often: an answer that costs a call is remembered.
        """
        return ""

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        """Check everything that can be checked before the first instance is made; make nothing.

        These are credentials, flavors, quota and what else the cloud can say no to. A dry run does it, too.

        Raises:
            CloudProviderError: it will not work; the message says how to mend it.
        """

    def provide_images(self, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        """Build or fetch the images that requests need and that are missing.

        Raises:
            CloudProviderError: an image is not available.
        """

    def prepare(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Make what the cluster's instances need and share (network, volume, security group, key pair).

        Does nothing where it exists already. Called after the cluster is safely on disk.

        Args:
            cluster: the cluster.
            key: key pair that its nodes let in.

        Raises:
            CloudProviderError: something cannot be made, or a key of that name is another one.
        """

    def create_instances(self, request: InstanceRequest) -> Created:
        """Make the instances of one request; return as soon as they are accepted, not when they run.

        Never raises for a single instance: what failed is in the result.
        """

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        """Return all instances that carry our tags; only those of the cluster of that UUID if given."""

    def stop_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Destroy instances for good; one that does not exist counts as destroyed.

        Returns:
            for each instance that may still exist, the error.
        """

    def pause_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Stop instances and keep their disks; afterwards :meth:`list_instances` says that they are stopped.

        One that is stopped already counts as stopped.

        Returns:
            for each instance that could not be stopped, the error.
        """

    def resume_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Start stopped instances again; their addresses may be others afterwards.

        Returns:
            for each instance that could not be started, the error.
        """

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        """Return what :meth:`prepare` has made: for the cluster of that UUID, or for any."""
        return []

    def release(self, cluster: str) -> None:
        """Remove what :meth:`prepare` made for the cluster of that UUID; what is gone is no error."""

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        """Return the SSH host keys of instances, had through the cloud and not over the network.

        Where they are not certain to come, and there is a call for each instance, that many are made: each
        instance is asked for twice at most in a start, when SSH has first answered and when
        :attr:`host_key_patience` is over.

        Returns:
            ``"TYPE BASE64"`` lines by instance id, without those that are not available (yet).
        """
        return {}

    def console_output(self, instance_id: str) -> str:
        """Return the last lines an instance wrote to its console; empty if there are none."""
        return ""

    def image_base(self, spec: NodeSpec) -> str:
        """Return what changes whenever the content of the image changes that such a node boots.

        Empty as long as that is not known; it is after :meth:`provide_images`.
        """
        return ""

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        """Return which system such a node boots, as os-release(5) describes it; empty if that is not known.

        What is not known before :meth:`provide_images` may be known after it.
        """
        return {}

    def capture_instances(self, requests: Sequence[ImageRequest]) -> Mapping[str, CloudProviderError]:
        """Make images of instances; return when they can be booted.

        The instances are stopped for that and need not run again. An image comes into being as a whole or
        not at all: :meth:`list_images` shows none that is not complete.

        Returns:
            for each instance, by its id, of which there is no image, the error.
        """

    def list_images(self) -> list[PreparedImage]:
        """Return all images that carry our tags, those of other owners too."""
        return []

    def remove_images(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Remove images; one that does not exist counts as removed, one that is in use stays.

        Returns:
            for each image that may still exist, the error.
        """
        return {}

    def list_volumes(self) -> list[Volume]:
        """Return all volumes that this program has made, those of other owners too."""
        return []

    def check_volumes(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeRecord) -> None:
        """Check that volumes can be created and attached, without changing anything.

        Args:
            wanted: the existing volume for each specification, or None if it has to be created.
            server: the node to attach them to.
        """

    def ensure_volume(self, spec: VolumeSpec, owner: str, instance_id: str) -> Volume:
        """Attach an owner's volume to a machine, and return it; make it first if there is none of that name.

        Safe to repeat after a command that was killed: a volume is never made twice.

        Raises:
            CloudProviderError: another machine has it, or it cannot be made or attached.
        """
        raise UnsupportedError(
            "This cloud provider has no volumes.", hint="Remove `volumes` from the template."
        )

    def mark_volume(self, volume: Volume, state: str) -> None:
        """Store the value that later listings return as :attr:`Volume.state`."""

    def resize_volume(self, volume: Volume, size: int) -> None:
        """Request that an attached volume be enlarged to `size` GB."""
        raise UnsupportedError("This cloud provider cannot enlarge volumes.")

    def adopt_volume(self, volume: Volume, owner: str) -> None:
        """Transfer a detached volume to another owner."""
        raise UnsupportedError("This cloud provider cannot transfer volumes.")

    def remove_volume(self, volume: Volume) -> None:
        """Remove a volume for good, with what is on it; one that a machine has stays, and is an error."""

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return what roles are told about a flavor.

        ``cpus`` (int) and ``memory_mb`` (int) are its size, which schedulers have to be told; ``gpus`` is
        its number of GPUs (int). ``shared_home`` is ``"volume"`` where the cloud itself shares ``/home``, and
        ``resolver`` is ``"provider"`` where its name service knows the nodes by their names. What the cloud
        cannot tell is left out: users then say it by variables.
        """
        return {}


class SshProber(Protocol):
    """Tests SSH login on nodes, and writes the known-hosts file."""

    def probe(self, targets: Sequence[SshTarget]) -> Mapping[str, ProbeResult]:
        """Try every target once, all at the same time."""

    def write_known_hosts(self, cluster: ClusterRecord, path: str) -> None:
        """Write the pinned keys of all nodes under their names and present addresses, all or nothing."""

    def output(self, target: SshTarget, command: str, seconds: float) -> str:
        """Run a shell command on a node, without a terminal and without input.

        Args:
            target: the node.
            command: what its shell is to run.
            seconds: how long that may take.

        Returns:
            its standard output.

        Raises:
            ReadinessError: the login or the command fails, or takes longer.
        """


class SetupProvider(Protocol):
    """Configures the nodes of a cluster."""

    def check(self, cluster: ClusterRecord) -> None:
        """Check groups, variables and playbooks before any instance is made.

        Raises:
            ConfigurationError: a variable, group or playbook is wrong; all problems are named.
        """

    def check_images(self, images: Mapping[str, Mapping[str, str]]) -> None:
        """Check that everything can be installed on the systems that nodes of each kind boot.

        Args:
            images: by kind of node, what :meth:`CloudProvider.os_release` tells.

        Raises:
            ConfigurationError: there are no packages for one of them.
        """

    def least_memory(self, kind: str) -> int:
        """Return how many MB of memory a node of a kind needs at least; 0 if that is not known."""

    def needs_kernel(self, kind: str) -> str:
        """Return the group for which a node of a kind needs a kernel of its own; empty if none does."""

    def make_secrets(self, cluster: ClusterRecord) -> Mapping[str, str]:
        """Return secrets that this cluster's roles need and that it does not have yet, newly made."""

    def home_server(self, job: SetupJob) -> str:
        """Return the name of the node that is to serve ``/home`` to the others; empty if none does.

        Asked at the first setup of a cluster only.
        """

    def image_key(self, kind: str) -> str:
        """Return what changes whenever other things would be installed on nodes of a kind.

        Empty where nothing can be installed ahead of time.
        """

    def bake(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Install what the usable nodes need, each for its kind, and make them fit to be made images of.

        Nothing is configured and no service is started. Afterwards nothing on them is secret, or belongs to
        one instance only; so nobody can log in any more.
        """

    def setup(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Configure the usable nodes of a cluster, then prove that they work. Safe to repeat.

        If ``job.joining`` names nodes, only these are set up, and whoever has to know of new members (the
        masters of the services) is told of them; nothing is changed on the others.
        """

    def busy(self, job: SetupJob, tell: Listener) -> Mapping[str, str]:
        """Return what nodes are at work on (``"job 17"``), by name; idle ones are left out.

        Raises:
            SetupProviderError: no service could be asked.
        """

    def status(self, cluster: ClusterRecord, ask: Ask) -> Sequence[SystemStatus]:
        """Return what the cluster's systems say of nodes and queues, as far as they can tell.

        One that does not answer is in the result, with the reason. Nothing is changed.

        Args:
            cluster: the cluster.
            ask: runs a command on one of its nodes.
        """

    def pages(self, cluster: ClusterRecord) -> Sequence[Page]:
        """Return the web pages of the cluster's systems, those of masters first."""

    def list_data(self, cluster: ClusterRecord) -> Sequence[StoredData]:
        """Return the data that the cluster's systems keep on its nodes; contacts no node."""
        return ()

    def find_refusals(self, job: SetupJob) -> Mapping[str, str]:
        """Map each node in ``job.leaving`` whose data cannot be moved to the reason; changes nothing."""
        return {}

    def leave(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Take the nodes in ``job.leaving`` out of the cluster's services, so that their instances can go.

        They get no new work. If ``job.wait_for_jobs``, what they are at work on comes to its end first,
        however long that takes; else it ends now. Nothing is changed on the other nodes but the masters.
        Safe to repeat. A node that could not be taken out is in the result's failures; `error` concerns all.
        """


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupJob:
    """What a setup provider works on.

    Attributes:
        cluster: the cluster; nodes that are not usable are not to be touched.
        key: key pair to log in with.
        known_hosts_path: file with the pinned host keys.
        node_vars: facts about each node's flavor (``cpus``, ``memory_mb``), by node name.
        joining: names of the nodes that are new to a cluster whose others are set up; empty: set up all.
        leaving: names of the nodes to take out of the services; empty but for :meth:`SetupProvider.leave`.
        wait_for_jobs: whether a node that leaves may first end what it is at work on.
        extra_args: further arguments for the configuration tool, given by the user.
        verbosity: 0 quiet … 4 everything.
        volumes: where the cluster's volumes are to be mounted, by the UUIDs of their file systems; the node
            that serves ``/home`` has them.
    """

    cluster: ClusterRecord
    key: KeyPair
    known_hosts_path: str
    node_vars: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)
    joining: tuple[str, ...] = ()
    leaving: tuple[str, ...] = ()
    wait_for_jobs: bool = True
    extra_args: tuple[str, ...] = ()
    verbosity: int = 0
    volumes: Mapping[str, str] = field(default_factory=dict)


class ClusterStore(Protocol):
    """Where clusters are remembered."""

    def names(self) -> list[str]:
        """Return the names of all stored clusters, sorted."""

    def load(self, name: str) -> ClusterRecord:
        """Return a cluster as last saved or journaled.

        Raises:
            ClusterNotFound: there is none of that name.
            StateError: what is stored cannot be read, or a newer version wrote it.
        """

    def save(self, cluster: ClusterRecord) -> None:
        """Store a cluster; when this returns it survives a power cut."""

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        """Store the nodes of these names only; cheap, and as durable as :meth:`save`."""

    def delete(self, name: str) -> None:
        """Forget a cluster and everything kept for it; one that is not there is no error."""

    def lock(self, name: str) -> AbstractContextManager[None]:
        """Keep other processes from changing the cluster of that name; ends with the process.

        Raises:
            ClusterLocked: another process holds it.
        """

    def known_hosts_path(self, name: str) -> str:
        """Return the path of the cluster's known-hosts file."""

    def trace_path(self, name: str) -> str:
        """Return the path of the trace of what was last done with the cluster; see :mod:`.trace`."""

    def key_pair(self, cluster: ClusterRecord) -> KeyPair:
        """Return the key pair of a cluster: the template's, else its own, generated on first use.

        Raises:
            KeypairError: a key file is missing, unreadable, of an unsupported type, or the two do not match.
        """

    def take_key(self, former: str, name: str) -> None:
        """Give a cluster the generated key pair that is kept under its former name, if there is one."""


class Clock(Protocol):
    """Time, so that tests need not wait for it."""

    def now(self) -> float:
        """Return seconds that only go forward."""

    def sleep(self, seconds: float) -> None: ...
