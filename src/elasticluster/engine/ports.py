"""Protocols for the engine's external dependencies.

Adapters implement these directly. The public base classes, such as
:class:`elasticluster.providers.AbstractCloudProvider`, implement them on top of the few methods that a
third-party subclass must define.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field
from pathlib import Path
from typing import Protocol, runtime_checkable

from elasticluster._util.remote import RemoteCommand
from elasticluster.engine.events import Listener
from elasticluster.engine.interfaces.demand import Demand
from elasticluster.engine.interfaces.holds import HeldJob, HoldAction
from elasticluster.engine.interfaces.hosts import Footprint
from elasticluster.engine.interfaces.jobs import JobReport
from elasticluster.engine.interfaces.limits import PowerOffEffect, PowerOffRules, Probe
from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.engine.interfaces.storage import IdentityKey, LocalDisks
from elasticluster.engine.interfaces.systems import Ask, SizeLookup, StoredData, SystemStatus
from elasticluster.exceptions import CloudProviderError, SecurityGroupError, UnsupportedError
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    Identity,
    ImageRequest,
    Instance,
    InstanceRequest,
    Json,
    KeyPair,
    NodeRecord,
    NodeSpec,
    Page,
    PreparedImage,
    Price,
    ProbeResult,
    Resource,
    SetupResult,
    SshTarget,
    Volume,
    VolumeSpec,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Created:
    """The result of a create request, which may have partly failed.

    Attributes:
        instances: the new instances, tagged with their node names if the cloud supports it.
        failures: errors by node name.
    """

    instances: tuple[Instance, ...] = ()
    failures: Mapping[str, CloudProviderError] = field(default_factory=dict)


class ComputeProvider(Protocol):
    """Manages instances and the resources they share."""

    polling_interval: float
    """Seconds between polls while instances boot."""

    delivers_host_keys: bool = False
    """Whether :meth:`host_keys` is guaranteed to return every instance's keys eventually.

    If so, the engine waits for a node's keys before logging in and never trusts a key on first use.
    """

    host_key_patience: float = 0
    """Seconds to wait for best-effort host keys after SSH first responds.

    Keys reach the console log a few seconds after sshd starts. 0 disables the lookup.
    """

    tags_instances: bool = False
    """Whether instances are tagged, so that they can be found even if a create response is lost."""

    shares_kernel: bool = False
    """Whether instances are containers that share the host's kernel."""

    listing_lag: float = 0.0
    """Eventual-consistency window of listings, in seconds."""

    account_hint: str = ""
    """A sentence on what :meth:`account` identifies and what selects it, for an error about the wrong one."""

    def account(self) -> str:
        """Return the ID of the current account or project, or an empty string if it is unknown.

        This is called often, so cache the result if it requires an API call.
        """
        return ""

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        """Validate credentials, flavors, quotas and other prerequisites without creating anything.

        Also called in dry runs.

        Raises:
            CloudProviderError: a check failed; the message explains how to fix it.
        """
        return

    def prepare(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Create the cluster's shared resources (network, volume, security group, key pair).

        Idempotent. Called after the cluster record has been stored.

        Raises:
            CloudProviderError: creation failed, or a different key with the same name exists.
        """
        return

    def create_instances(self, request: InstanceRequest) -> Created:
        """Request instances and return without waiting for them to boot.

        Per-instance failures are returned in the result, not raised.
        """

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        """Return all instances with ElastiCluster tags, optionally filtered by cluster UUID."""

    def stop_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Destroy instances permanently, ignoring those that do not exist.

        Returns:
            errors by ID for the instances that may still exist.
        """

    def pause_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Stop instances and keep their disks; :meth:`list_instances` then reports them as stopped.

        Instances that are already stopped are ignored.

        Returns:
            errors by instance ID; ``InstanceNotFoundError`` for an instance that has been destroyed.
        """

    def resume_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Restart stopped instances. Their addresses may change.

        Returns:
            errors by instance ID; ``InstanceNotFoundError`` for an instance that has been destroyed.
        """

    def reboot_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Reboot instances without their cooperation, keeping their disks; return errors by instance ID.

        By default, they are paused and resumed.
        """
        try:
            errors = self.pause_instances(ids)
        except UnsupportedError as error:
            return dict.fromkeys(ids, error)
        stopped = [instance for instance in ids if instance not in errors]
        return {**errors, **(self.resume_instances(stopped) if stopped else {})}

    def measure_quotas(self, specs: Sequence[NodeSpec]) -> Sequence[Mapping[Quota, int]]:
        """Return for each spec how much one new node takes from each quota that can be read."""
        return [{} for _ in specs]

    def has_cloud_firewall(self, spec: NodeSpec) -> bool:
        """Return whether a firewall stands between a node and the other hosts in its subnet.

        If not, the nodes admit each other by address, so adding or removing one updates all others.
        """
        return True

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        """Return the resources created by :meth:`prepare`, optionally filtered by cluster UUID."""
        return []

    def release(self, cluster: str) -> None:
        """Delete the resources that :meth:`prepare` created for a cluster UUID. Idempotent."""
        return

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        """Fetch SSH host keys through the cloud API, without connecting to the instances.

        A best-effort provider may make one API call per instance. An instance is queried when SSH first
        responds, and then for up to :attr:`host_key_patience` seconds, at ten instances a second in all.

        Returns:
            ``"TYPE BASE64"`` lines by instance ID, omitting instances whose keys are not available.
        """
        return {}

    def console_output(self, instance_id: str) -> str:
        """Return the last lines an instance wrote to its console; empty if there are none."""
        return ""

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return the flavor's properties that are passed to Ansible roles.

        ``cpus``, ``threads_per_core``, ``memory_mb`` and ``gpus`` are integers used to configure schedulers.
        ``shared_home`` is ``"volume"`` if the provider shares ``/home`` itself. ``resolver`` is
        ``"provider"`` if its DNS resolves node names. Omit unknown values; users can supply them as
        variables.
        """
        return {}


class FlavorChanger(Protocol):
    """Changes the flavor of existing instances. A flavor may be a list of fallbacks."""

    def can_change_flavors(self) -> bool:
        """Return whether :meth:`change_flavor` is supported."""
        return False

    def read_flavor(self, instance: Instance, expected: str) -> str:
        """Return `expected` if it names an instance's flavor, otherwise the flavor; empty if unknown."""
        return ""

    def check_flavors(self, specs: Mapping[str, NodeSpec]) -> None:
        """Check that instances, given by ID, can all start with the flavors of these specs."""
        return

    def change_flavor(self, instance_id: str, flavor: str) -> None:
        """Give an instance a flavor unless it has it, keeping its disks. It may end up running or stopped."""
        raise UnsupportedError("This cloud provider cannot change an instance's flavor.")


class CostProvider(Protocol):
    """Describes what nodes cost, and what happens when they power off at a spending limit."""

    def has_prices(self) -> bool:
        """Return whether :meth:`get_price` may succeed, without calling the cloud."""
        return False

    def get_price(self, spec: NodeSpec) -> Price | None:
        """Return the highest possible hourly price for a node with this spec, or None if it is unknown."""
        return None

    def is_price_too_low(self, spec: NodeSpec, price: Price) -> bool:
        """Return whether a stored price omits charges that lookups now include. Makes no API calls."""
        return False

    def describe_power_off(self, spec: NodeSpec) -> PowerOffEffect:
        """Describe what happens when a node with this spec powers itself off. Makes no API calls."""
        return PowerOffEffect()


class StorageProvider(Protocol):
    """Describes the nodes' ephemeral disks, and their access to buckets."""

    local_disks: LocalDisks = LocalDisks()
    """How a node recognizes the disks that it may use for scratch space."""

    def has_local_disks(self, spec: NodeSpec) -> bool:
        """Return whether a node's flavor includes disks that are erased at power-off."""
        return False

    def explain_missing_disks(self, spec: NodeSpec) -> str:
        """Return why a node may have no usable local disk and what to change, or an empty string."""
        return "this provider cannot tell which disks are ephemeral, so none is ever formatted"

    def find_identity_key(self, spec: NodeSpec, service: str) -> IdentityKey | None:
        """Return None if this cloud's identities are not valid for the service, ``s3`` or ``gs``."""
        return None

    def is_own_key(self, key_id: str) -> bool:
        """Return whether the provider authenticates with this access key ID or service account."""
        return False


class ImageProvider(Protocol):
    """Manages base images and baked images."""

    captures_instances: bool = False
    """Whether creating images from instances (:meth:`capture_instances`) is supported."""

    def provide_images(self, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        """Build or download any missing images that the requests need.

        Raises:
            CloudProviderError: an image is not available.
        """
        return

    def image_base(self, spec: NodeSpec) -> str:
        """Return a fingerprint that changes whenever the content of the node's base image changes.

        May be empty until :meth:`provide_images` has run.
        """
        return ""

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        """Return the os-release(5) fields of the node's image, or an empty mapping if they are unknown.

        They may become available only after :meth:`provide_images` has run.
        """
        return {}

    def check_boot(self, spec: NodeSpec) -> None:
        """Raise :class:`FlavorError` or :class:`ImageError` if a node cannot boot its image."""
        return

    def check_capture(self, spec: NodeSpec) -> None:
        """Raise :class:`UnsupportedError` if a node with this spec cannot be captured as an image."""
        return

    def capture_instances(self, requests: Sequence[ImageRequest]) -> Mapping[str, CloudProviderError]:
        """Create images from instances and wait until the images are bootable, unless a request says not to.

        The instances are stopped and need not be restarted. :meth:`list_images` must never return an
        incomplete image.

        Returns:
            errors by instance ID.
        """

    def list_images(self) -> list[PreparedImage]:
        """Return all images with ElastiCluster tags, regardless of owner."""
        return []

    def list_all_images(self) -> list[PreparedImage]:
        """Return all baked and cached images, including incomplete ones, whose key is empty."""
        return self.list_images()

    def get_cache_limit(self) -> int:
        """Return the size limit of the image cache in bytes, which is 0 if there is no cache."""
        return 0

    def list_cached_images(self) -> list[PreparedImage]:
        """Return the cached images of all owners. :meth:`list_images` omits them."""
        return []

    def is_image_in_use(self, image_id: str) -> bool:
        """Return whether an instance that was created from a cached image may still exist."""
        return True

    def get_builder_flavor(self, flavor: str) -> str:
        """Return the flavor on which to build the cached image for nodes of the given flavor."""
        return flavor

    def remove_images(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Delete images. Missing images are ignored, and images in use are kept.

        Returns:
            errors by ID for the images that may still exist.
        """
        return {}


class VolumeProvider(Protocol):
    """Manages persistent volumes."""

    keeps_volumes: bool = False
    """Whether persistent volumes (:meth:`ensure_volume`) are supported."""

    def list_volumes(self) -> list[Volume]:
        """Return all volumes created by ElastiCluster, regardless of owner."""
        return []

    def check_volumes(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeRecord) -> None:
        """Check that volumes can be created and attached, without changing anything.

        Args:
            wanted: the existing volume for each specification, or None if it has to be created.
            server: the node to attach them to.
        """
        return

    def ensure_volume(self, spec: VolumeSpec, owner: str, instance_id: str) -> Volume:
        """Attach the owner's volume to an instance and return it, creating it first if necessary.

        Idempotent: retrying after a crash never creates a duplicate.

        Raises:
            CloudProviderError: the volume is attached elsewhere, or cannot be created or attached.
        """
        raise UnsupportedError(
            "This cloud provider does not support volumes.", hint="Remove `volumes` from the template."
        )

    def mark_volume(self, volume: Volume, state: str) -> None:
        """Record a volume's state, so that later listings return it as :attr:`Volume.state`."""
        return

    def resize_volume(self, volume: Volume, size: int) -> None:
        """Request that an attached volume be enlarged to `size` GB."""
        raise UnsupportedError("This cloud provider cannot enlarge volumes.")

    def adopt_volume(self, volume: Volume, owner: str) -> None:
        """Transfer a detached volume to another owner."""
        raise UnsupportedError("This cloud provider cannot transfer volumes.")

    def remove_volume(self, volume: Volume) -> None:
        """Permanently delete a volume and its data; raise an error if it is attached."""
        return


@dataclass(frozen=True, slots=True, kw_only=True)
class AutoscalerAccess:
    """How the frontend reaches the cloud. It contains none of the user's credentials.

    Attributes:
        identity: the identity, to be stored in the record.
        cloud: a provider that uses only this identity, and only launches and deletes workers. It changes no
            firewall, key pair or other shared resource. Its arguments hold no secret.
        files: the identity's secrets by file name, for a directory that only the autoscaler can read. If
            empty, the files that are already there stay.
        environment: variables for the service, without secrets. ``{directory}`` stands for that directory.
    """

    identity: Identity
    cloud: ComponentRef
    files: Mapping[str, str] = field(default_factory=dict, repr=False)
    environment: Mapping[str, str] = field(default_factory=dict)


class IdentityProvider(Protocol):
    """Gives a managed autoscaler an identity that can only launch and delete a cluster's elastic workers.

    In every method, ``cluster.autoscaler`` is set, and `frontend` is the node that runs the autoscaler.
    """

    grants_identities: bool = False
    """Whether an autoscaler can run on the frontend."""

    def plan_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> Identity:
        """Check the settings and the user's rights without changing anything, and name the identity.

        This is part of preflight, so `frontend` may have no instance yet.

        Raises:
            ElastiClusterError: there can be no identity. The hint includes the policy or the commands for
                an administrator, if they would help.
        """
        raise UnsupportedError("This cloud provider cannot give an autoscaler an identity.")

    def describe_identity(self, cluster: ClusterRecord) -> str:
        """Return a sentence on what the identity can do."""
        return ""

    def ensure_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> AutoscalerAccess:
        """Create, update or renew the identity, and attach it to the running frontend.

        Idempotent. Called once the shared resources exist and the planned identity is stored. If the cloud
        can attach an identity only at launch, :meth:`ComputeProvider.create_instances` does that, as
        :attr:`InstanceRequest.identity` asks.
        """
        raise UnsupportedError("This cloud provider cannot give an autoscaler an identity.")

    def retire_secrets(self, cluster: ClusterRecord) -> None:
        """Revoke the secrets that :meth:`ensure_identity` has replaced, now that the new ones are in use."""
        return

    def check_launch_access(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
        """Check that this provider could launch the workers, without launching any. Runs on the frontend.

        Raises:
            CloudProviderError: access is denied; the message names the missing right.
        """
        return

    def describe_grants(self, cluster: ClusterRecord) -> str:
        """Return how an administrator grants the identity its rights, or an empty string.

        Runs on the user's computer, because commands that came from a node could not be trusted.
        """
        return ""

    def detach_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> str:
        """Take the recorded identity away from the frontend, whoever created it. Idempotent.

        Returns:
            why the frontend still has it and what to do, or an empty string.
        """
        return ""

    def list_identities(self) -> list[Resource]:
        """Return the identities that ElastiCluster created, or nothing if the user may not list them."""
        return []

    def release_identity(self, cluster: str) -> None:
        """Detach and delete the identities that ElastiCluster created for a cluster UUID. Idempotent."""
        return


class RevocationError(SecurityGroupError):
    """`CloudProvider.prepare` has done everything, except to delete rules that allow too much."""


class CloudProvider(
    ComputeProvider,
    FlavorChanger,
    CostProvider,
    StorageProvider,
    ImageProvider,
    VolumeProvider,
    IdentityProvider,
    Protocol,
):
    """A cloud or a local container engine.

    Methods must be thread-safe and raise :class:`CloudProviderError` on failure. The default implementations
    treat optional features as unsupported; subclasses must implement the other methods.
    """


class SshProber(Protocol):
    """Tests SSH login on nodes, and writes the known-hosts file."""

    def probe(self, targets: Sequence[SshTarget]) -> Mapping[str, ProbeResult]:
        """Attempt one login to each target, concurrently."""

    def write_known_hosts(self, cluster: ClusterRecord, path: str) -> None:
        """Atomically write all pinned host keys, listed under each node's name and current address."""

    def output(self, target: SshTarget, command: RemoteCommand | str, seconds: float) -> str:
        """Run a command on a node, with a timeout of `seconds`, and return its standard output.

        A string is a line for the login shell, and its output includes whatever that shell prints.

        Raises:
            ReadinessError: the login or the command failed or timed out.
        """


@runtime_checkable
class SetupProvider(Protocol):
    """Configures the nodes of a cluster. Only :meth:`setup` has no default implementation."""

    def check(self, cluster: ClusterRecord) -> None:
        """Check groups, variables and playbooks before any instance is created.

        Raises:
            ConfigurationError: a variable, group or playbook is invalid; the message lists all problems.
        """
        return

    def check_images(self, images: Mapping[str, Mapping[str, str]]) -> None:
        """Check that each node kind's software is available for its operating system.

        Args:
            images: the result of :meth:`CloudProvider.os_release` for each node kind.

        Raises:
            ConfigurationError: required packages are not available.
        """
        return

    def check_sizes(self, cluster: ClusterRecord, get_size: SizeLookup) -> None:
        """Check the settings that depend on the flavors. `get_size` may query the cloud.

        Raises:
            ConfigurationError: no node is large enough for a setting.
        """
        return

    def least_memory(self, kind: str) -> int:
        """Return the minimum memory for a node kind in MB, or 0 if it is unknown."""
        return 0

    def needs_kernel(self, kind: str) -> str:
        """Return the name of a group that prevents this node kind from running in a container.

        If there is no such group, return an empty string.
        """
        return ""

    def make_secrets(self, cluster: ClusterRecord) -> Mapping[str, str]:
        """Generate the secrets that the cluster's roles need and that are not stored yet."""
        return {}

    def home_server(self, job: SetupJob) -> str:
        """Return the name of the node that should export ``/home``, or an empty string.

        The choice is stored during the cluster's first setup.
        """
        return ""

    def image_key(self, kind: str) -> str:
        """Return a fingerprint of the software to install on a node kind.

        An empty string means that nothing can be preinstalled.
        """
        return ""

    def list_packages(self, kind: str) -> Collection[str]:
        """Return identifiers for the packages that a node kind needs beyond what its image key covers."""
        return ()

    def has_before_playbook(self) -> bool:
        """Return whether a playbook of the user's runs before the software is installed."""
        return False

    def restrict_to_cacheable(self) -> SetupProvider | None:
        """Return a provider that installs only the software that may be cached, or None if there is none."""
        return None

    def announce_hardware(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Update only the controllers. ``job.kind_vars`` has what was ``measured`` on some kinds."""
        return SetupResult()

    def list_footprints(self, cluster: ClusterRecord) -> Mapping[str, Footprint]:
        """Return what setup changes on each node, by node name."""
        unknown = Footprint(changes=("whatever the setup provider changes, which is not undone",))
        return {node.name: unknown for node in cluster.nodes}

    def stand_by(self, cluster: ClusterRecord) -> AbstractContextManager[None]:
        """Start the setup tool in the background, for a setup of `cluster` inside the ``with`` block."""
        return nullcontext()

    def bake(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Install software on the usable nodes and prepare them for image capture.

        No services are configured or started. Secrets and instance-specific data are removed, so logging in
        is no longer possible afterwards.
        """
        return SetupResult()

    def setup(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Configure and verify the usable nodes. Idempotent.

        If ``job.joining`` is set, only those nodes are configured and registered with the controllers. Other
        nodes are not changed.
        """

    def busy(self, job: SetupJob, tell: Listener) -> Mapping[str, str]:
        """Map each busy node's name to a description of its jobs, such as ``"job 17"``.

        Raises:
            SetupProviderError: no service could be queried.
        """
        return {}

    def status(self, cluster: ClusterRecord, ask: Ask) -> Sequence[SystemStatus]:
        """Query the cluster's services for node and queue states, without changing anything.

        A service that does not respond is included with its `error` set.
        """
        return ()

    def query_demand(self, cluster: ClusterRecord, ask: Ask) -> Sequence[Demand]:
        """Query each scheduler that has elastic workers for its queue and free capacity.

        Raises:
            ReadinessError: a scheduler did not answer, or its answer is invalid.
        """
        return ()

    def close_nodes(self, cluster: ClusterRecord, ask: Ask, names: Collection[str]) -> Collection[str]:
        """Disable scheduling on each named node that is idle, and return the names of those nodes."""
        return ()

    def reopen_nodes(self, cluster: ClusterRecord, ask: Ask, names: Collection[str]) -> None:
        """Re-enable scheduling on nodes that :meth:`close_nodes` disabled."""
        return

    def requeue_lost_jobs(self, cluster: ClusterRecord, ask: Ask) -> list[str]:
        """Requeue the running jobs that their workers still do not know after a grace period.

        Returns:
            one line for each lost job, saying what was done.
        """
        return []

    def report_jobs(
        self, cluster: ClusterRecord, ask: Ask, since: Mapping[str, int], seconds: float
    ) -> Sequence[JobReport]:
        """Query each batch system for up to `seconds`. `since` has a cursor by system name."""
        return ()

    def control_holds(
        self, cluster: ClusterRecord, ask: Ask, action: HoldAction, jobs: Collection[HeldJob]
    ) -> Sequence[HeldJob]:
        """Hold, list or release interrupted jobs on each controller; return those listed or released."""
        return ()

    def find_job_script(self, cluster: ClusterRecord) -> tuple[str, Path] | None:
        """Return the node that accepts jobs and its role's ``files/job.py``, if there is one."""
        return None

    def list_directives(self, job_script: Path) -> Sequence[str]:
        """Return the prefixes of the directives that the role with this ``files/job.py`` declares."""
        return ()

    def list_activity_probes(self, cluster: ClusterRecord) -> Sequence[Probe]:
        """Return the commands that nodes run to check for jobs before pausing an idle cluster."""
        return ()

    def list_power_off_rules(self, cluster: ClusterRecord) -> Mapping[str, PowerOffRules]:
        """Return how the schedulers on each node kind are shut down at a spending limit."""
        return {}

    def list_logs(self, cluster: ClusterRecord, node: NodeRecord) -> Sequence[LogCommand]:
        """Return the commands for the logs about a node, on the node itself and on its controllers."""
        return ()

    def pages(self, cluster: ClusterRecord) -> Sequence[Page]:
        """Return the cluster's web interfaces, listing those on controllers first."""
        return ()

    def list_data(self, cluster: ClusterRecord) -> Sequence[StoredData]:
        """List the data that the cluster's services store on its nodes, without contacting any node."""
        return ()

    def find_refusals(self, job: SetupJob) -> Mapping[str, str]:
        """Find the nodes in ``job.leaving`` whose data cannot be moved, without changing anything.

        Return the reasons, keyed by node name.
        """
        return {}

    def leave(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Drain the nodes in ``job.leaving`` and remove them from the cluster's services. Idempotent.

        With ``job.wait_for_jobs``, this waits indefinitely for running jobs; otherwise it terminates them. Of
        the remaining nodes, only controllers are changed. The result holds per-node errors in `failures` and
        a cluster-wide error in `error`.
        """
        return SetupResult()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupJob:
    """The input for a setup provider run.

    Attributes:
        cluster: the cluster; unusable nodes must be skipped.
        key: key pair to log in with.
        known_hosts_path: file with the pinned host keys.
        node_vars: facts about each node's flavor (``cpus``, ``memory_mb``), by node name.
        kind_vars: the same facts for each elastic kind, which may have no nodes.
        joining: names of the nodes being added to a configured cluster; if empty, all nodes are set up.
        leaving: names of the nodes to drain; set only when removing nodes.
        wait_for_jobs: whether to let jobs on the leaving nodes finish.
        extra_args: the user's extra arguments for the setup tool.
        verbosity: from 0 (quiet) to 4.
        volumes: file system UUIDs by mount point. The volumes are attached to the ``/home`` server.
        local_disks: how the nodes recognize the disks for scratch space.
        find_dead: asks the cloud which leaving nodes are gone or stopped. Do not wait for their jobs.
    """

    cluster: ClusterRecord
    key: KeyPair
    known_hosts_path: str
    node_vars: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)
    kind_vars: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)
    joining: tuple[str, ...] = ()
    leaving: tuple[str, ...] = ()
    wait_for_jobs: bool = True
    extra_args: tuple[str, ...] = ()
    verbosity: int = 0
    volumes: Mapping[str, str] = field(default_factory=dict)
    local_disks: LocalDisks = field(default_factory=LocalDisks)
    find_dead: Callable[[], Collection[str]] = field(default=tuple, compare=False, repr=False)


class ClusterStore(Protocol):
    """Persistent storage for cluster records."""

    def names(self) -> list[str]:
        """Return the names of all stored clusters, sorted."""

    def load(self, name: str) -> ClusterRecord:
        """Load a cluster's record, including any changes stored with :meth:`journal`.

        Raises:
            ClusterNotFound: no cluster has that name.
            StateError: the record is unreadable or was written by a newer version.
        """

    def save(self, cluster: ClusterRecord) -> None:
        """Store a cluster durably, so that it survives a power failure."""

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        """Store only the named nodes. Cheaper than :meth:`save` and equally durable."""

    def delete(self, name: str) -> None:
        """Delete a cluster's record and associated files, if they exist."""

    def lock(self, name: str) -> AbstractContextManager[None]:
        """Lock a cluster against changes by other processes. The lock is released if the process dies.

        Raises:
            ClusterLocked: another process holds it.
        """

    def check_upgrade(self, cluster: ClusterRecord) -> None:
        """Check that saving the cluster would not upgrade a record that an earlier release is using.

        Raises:
            ClusterLocked: it would.
        """

    def known_hosts_path(self, name: str) -> str:
        """Return the path of the cluster's known-hosts file."""

    def trace_path(self, name: str) -> str:
        """Return the path of the trace file for the cluster's last operation; see ``progress.trace``."""

    def key_pair(self, cluster: ClusterRecord) -> KeyPair:
        """Return the template's key pair or, if it has none, a per-cluster pair generated on first use.

        Raises:
            KeypairError: a key file is missing, unreadable, of an unsupported type, or the two do not match.
        """

    def take_key(self, former: str, name: str) -> None:
        """Transfer the generated key pair, if any, from a cluster's former name to its new name."""


class Clock(Protocol):
    """A time source that tests can replace."""

    def now(self) -> float:
        """Return monotonic time in seconds."""

    def sleep(self, seconds: float) -> None: ...


@dataclass(frozen=True, slots=True)
class LogCommand:
    """A command that prints a service's logs on a node, when run as root."""

    node: str
    title: str
    argv: tuple[str, ...]


class EventLog:
    """A cluster's stored event log. Its methods never raise. This base class discards everything."""

    enabled = False

    def record(
        self, kind: str, message: str, *, level: str = "info", nodes: Collection[str] = (), once: str = ""
    ) -> None:
        """Log an event; see :class:`elasticluster.LogEvent`.

        Args:
            once: identifies a fact that may be observed repeatedly, but is logged only the first time.
        """

    def record_failure(self, node: NodeRecord, message: str, logs: Mapping[str, str] | None) -> None:
        """Log a failed or lost node. If `logs` is given, save them by title, with the node's setup output."""

    def save_snapshot(self, cluster: ClusterRecord) -> None:
        """Keep what a bug report needs from the files that are deleted with the cluster."""

    def has_evidence(self, node: NodeRecord) -> bool:
        """Return whether the node's current failure has been logged."""
        return False

    def record_pause(self, message: str, paused_at: float, key: str) -> None:
        """Log that a limit paused the cluster at `paused_at` (0 if unknown), once for each `key`."""

    def read_file(self, name: str) -> bytes:
        """Return a file that is kept with the log, or nothing if it is missing or unreadable."""
        return b""

    def write_file(self, name: str, data: bytes) -> None:
        """Replace a file that is kept with the log."""
