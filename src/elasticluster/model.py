"""Shared data types: cluster and node records, cloud resources and operation results.

All are immutable; use :func:`dataclasses.replace` to get a modified copy. Fields contain only JSON-compatible
values, string enums and other types from this module.
"""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, fields, replace
from enum import StrEnum
from typing import Any, Literal, Self, TypeAlias

Json: TypeAlias = Any
"""None, bool, int, float, str, or a list or dict of these."""

_MIN_BACKOFF, _MAX_BACKOFF = 60, 600  # seconds

_VOLUME_FIELDS = (
    ("name", r"([a-z][a-z0-9-]{0,30})", "up to 31 lowercase letters, digits and '-', starting with a letter"),
    ("size", r"(?i)([1-9]\d*) ?(?:G|GB|GiB)?", "a positive integer in GB, such as 100 or 100G"),
    ("mount point", r"(/[\w./-]*)", "an absolute path of letters, digits, '.', '_' and '-'"),
    ("type", r"([\w.-]*)", "letters, digits, '.', '_' and '-'"),
)
_RESERVED_MOUNT_RE = re.compile(
    r"/(bin|boot|dev|etc|lib\w*|proc|root|run|sbin|sys|tmp|usr|var|glusterfs|pvfs2|srv/glusterfs)?/|.*/\.\.?/"
)
"""Mount points that would hide directories needed by the OS or a role."""


class NodeState(StrEnum):
    """A node's last known lifecycle state."""

    PLANNED = "planned"  # named, but not yet requested from the cloud
    CREATING = "creating"  # the create request is recorded; the instance may or may not exist
    RUNNING = "running"  # the cloud reports the instance as running
    REACHABLE = "reachable"  # SSH login works and the host key is pinned
    CONFIGURED = "configured"  # set up, but not verified by a check
    READY = "ready"  # set up, and its check passed
    DOWN = "down"  # not usable; see `failure`
    PAUSED = "paused"
    LEAVING = "leaving"  # removed from all services; its instance is due to be terminated
    REMOVED = "removed"  # removed through the Python API; its instance runs until stopped


class InstanceState(StrEnum):
    """Provider-independent instance state."""

    PENDING = "pending"
    RUNNING = "running"
    STOPPED = "stopped"  # exists, keeps its disk, can be started again
    TERMINATED = "terminated"  # terminated or shutting down
    ERROR = "error"


class Layer(StrEnum):
    """The stage at which a node failed, in startup order. Used as the prefix of failure messages."""

    CREATE = "create"
    BOOT = "boot"
    NO_ADDRESS = "no address"
    GATEWAY = "gateway"  # the cluster node used as a jump host
    PROXY = "proxy command"
    REFUSED = "connection refused"
    TIMED_OUT = "timed out"
    HOST_KEY = "host key"
    LOGIN = "login"
    SETUP = "setup"
    CHECK = "check"


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """Why a node is not usable.

    Attributes:
        message: one-line, human-readable summary.
        evidence: diagnostic output, such as the end of the console log or a task's stderr.
    """

    layer: Layer
    message: str
    evidence: str = ""

    def __str__(self) -> str:
        return f"{self.layer}: {self.message}"


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeSpec:
    """Launch settings for a node kind.

    Attributes:
        image_id: provider-specific image name or ID (``debian-13``, ``ami-…``).
        flavor: provider-specific instance type (``2cpu-4ram``, ``m1.small``).
        security_group: existing security group, or empty to use a per-cluster group.
        image_userdata: optional shell script, run once as root after boot.
        extra: additional provider-specific keys, e.g. ``boot_disk_size``.
        host: the existing host that is assigned to a node, as ``HOST`` or ``HOST:PORT``; empty on a cloud.
        volume_zone: the zone of the cluster's volumes when the node was requested, if it had any.
    """

    kind: str
    image_id: str
    image_user: str
    flavor: str
    security_group: str = ""
    image_userdata: str = ""
    extra: Mapping[str, Json] = field(default_factory=dict)
    host: str = ""
    volume_zone: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeRecord:
    """The stored state of a node.

    Attributes:
        instance_id: cloud instance ID, or None if not yet known.
        batch: idempotency token of the create request, or None if none has been recorded.
        public_ip: externally reachable address or host name, preferred for connections.
        private_ip: address inside the cluster's network.
        ssh_port: SSH port on `public_ip`, or on `private_ip` if there is no public address.
        host_keys: pinned SSH host keys, each ``"ssh-ed25519 AAAA…"``.
        failure: the reason the node is down, or None.
        market: as in :class:`Instance`.
        pending_uploads: the bucket uploads that remained, or why they are unknown, when it was last checked.
        reported_uploads: the uploads that the node itself last reported as remaining.
        uploads_checked: when a pause last checked it and stopped it, in seconds since the epoch; 0 if never.
        unsaved_paths: the paths of results in its scratch space that could not be fetched.
    """

    name: str
    spec: NodeSpec
    state: NodeState = NodeState.PLANNED
    instance_id: str | None = None
    batch: str | None = None
    public_ip: str | None = None
    private_ip: str | None = None
    ssh_port: int = 22
    host_keys: tuple[str, ...] = ()
    failure: Failure | None = None
    market: str = ""
    pending_uploads: str = ""
    reported_uploads: str = ""
    uploads_checked: float = 0.0
    unsaved_paths: tuple[str, ...] = ()

    @property
    def kind(self) -> str:
        """The node kind, such as ``compute``."""
        return self.spec.kind

    @property
    def address(self) -> str | None:
        """Address to connect to: the public one if there is one."""
        return self.public_ip or self.private_ip

    @property
    def staying(self) -> bool:
        """Whether the node is neither leaving nor removed."""
        return self.state not in (NodeState.LEAVING, NodeState.REMOVED)

    @property
    def requested(self) -> bool:
        """Whether an instance was ever requested for the node."""
        return bool(self.batch or self.instance_id)

    @property
    def untagged(self) -> bool:
        """Whether the instance was created without tags, so that tag-based listings miss it."""
        return bool(self.instance_id) and not self.batch

    @property
    def usable(self) -> bool:
        """Whether SSH login has worked and nothing has failed since."""
        return self.state in _USABLE

    def failed(self, layer: Layer, message: str, evidence: str = "") -> Self:
        """Return a copy of this node record, marked as down with the given failure."""
        failure = Failure(layer=layer, message=message, evidence=evidence)
        return replace(self, state=NodeState.DOWN, failure=failure)


SET_UP = frozenset({NodeState.CONFIGURED, NodeState.READY})
"""States of a node that takes part in the cluster's services."""

OUT_OF_USE = frozenset({NodeState.PAUSED, NodeState.LEAVING, NodeState.REMOVED})
"""Node states in which no SSH login is attempted."""

_USABLE = frozenset({NodeState.REACHABLE, NodeState.CONFIGURED, NodeState.READY})


@dataclass(frozen=True, slots=True, kw_only=True)
class ComponentRef:
    """The information needed to recreate a provider in another process.

    Attributes:
        type: entry point name (``docker``) or import path (``package.module:Class``).
        args: constructor keyword arguments. Secrets that come from the configuration or environment are
            stored as None.
        section: configuration section name, or empty if the provider was created in Python.
    """

    type: str
    args: Mapping[str, Json] = field(default_factory=dict, repr=False)
    section: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Login:
    """Cluster-wide SSH settings. The login user is each node's ``image_user``.

    Attributes:
        user_key_public: public key path. If empty, the key is derived from the private key.
        user_key_private: private key path. If only the public key is set, an SSH agent is used.
        image_sudo: whether commands are run through sudo.
        image_user_sudo: target user for sudo.
        proxy_command: optional SSH ``ProxyCommand``; see :mod:`elasticluster._util.proxy`.
        probe_timeout: timeout for one SSH attempt, in seconds.
    """

    user_key_name: str = "elasticluster-key"
    user_key_public: str = ""
    user_key_private: str = ""
    image_sudo: bool = True
    image_user_sudo: str = "root"
    proxy_command: str = ""
    probe_timeout: float = 5

    @property
    def names_key(self) -> bool:
        """Whether the user configured a key. If not, a key pair is generated for the cluster."""
        return bool(self.user_key_public or self.user_key_private)


@dataclass(frozen=True, slots=True, kw_only=True)
class ElasticKind:
    """Settings for an elastic node kind, whose node count scales with the job queue.

    Attributes:
        spec: launch settings for new nodes.
        scale_down_after: seconds after which an idle node is removed.
        template_floor: the template's node count if ``--nodes`` overrode it, otherwise None.
    """

    spec: NodeSpec
    floor: int
    maximum: int
    scale_down_after: float = 300
    template_floor: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenPorts:
    """The ports that are open in addition to SSH, each as ``80/tcp`` or ``8000-8010/udp``.

    Attributes:
        kinds: the ports by node kind.
        sources: the networks in ``open_ports_from``, or else in ``ssh_from``. If empty, only the cloud's
            firewall limits the sources.
        closed: the rules that must be removed: ports that the template no longer lists, and entries such as
            ``80/tcp from 0.0.0.0/0`` for sources that it no longer lists.
    """

    kinds: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    sources: tuple[str, ...] = ()
    closed: tuple[str, ...] = ()

    @property
    def ports(self) -> tuple[str, ...]:
        """The ports of all kinds."""
        return tuple(sorted({port for ports in self.kinds.values() for port in ports}))


@dataclass(frozen=True, slots=True, kw_only=True)
class Bucket:
    """A mounted bucket.

    Attributes:
        path: the bucket's name, optionally followed by ``/PREFIX``.
        access: ``public`` is read-only and needs no credentials.
    """

    service: Literal["s3", "gs"]
    path: str
    mount: str
    access: Literal["rw", "ro", "public"] = "rw"

    def __str__(self) -> str:
        return f"{self.service}:{self.path}:{self.mount}:{self.access}".removesuffix(":rw")


@dataclass(frozen=True, slots=True, kw_only=True)
class BucketKey:
    """A dedicated key for buckets. `id` is an access key ID or a service account's address."""

    service: Literal["s3", "gs"]
    id: str = field(repr=False)
    secret: str = field(repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeStorage:
    """The scratch space and buckets of a node kind.

    Attributes:
        scratch: the mount point of the local disks, or empty.
        endpoint: the URL of an S3-compatible store, or empty.
        key: None to use the instance's identity.
    """

    scratch: str = ""
    buckets: tuple[Bucket, ...] = ()
    endpoint: str = ""
    region: str = ""
    key: BucketKey | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BackupTarget:
    """Where a cluster's backups go.

    Attributes:
        path: the bucket's name, optionally followed by ``/PREFIX``; empty if backups have been turned off.
        endpoint: the URL of an S3-compatible store, or empty.
        key: None if the record was exported without its secrets.
    """

    service: Literal["s3", "gs"] = "s3"
    path: str = ""
    endpoint: str = ""
    region: str = ""
    key: BucketKey | None = None

    @property
    def location(self) -> str:
        """The value of the ``backup`` key."""
        return f"{self.service}:{self.path}" if self.path else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PauseBackup:
    """The outcome of the backup before a pause. Times are in seconds since the epoch.

    Attributes:
        paused: when the pause had stopped the node that makes the backups.
        began: when the backup began; None if it has failed.
        id: the backup's ID, or an empty string.
        error: why it has failed, or an empty string.
        doubt: why it may lack the last changes, or an empty string.
    """

    paused: float = 0.0
    began: float | None = None
    id: str = ""
    error: str = ""
    doubt: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Limits:
    """Configured spending limits. Durations are in seconds, and None means unlimited.

    Attributes:
        hourly_costs: the price of one node by kind, in the same unit as `budget`.
        default_idle: whether `pause_when_idle` is the default limit, which yields to the files that a pause
            would erase. `run` sets it, and so does ``pause_when_idle=auto``.
        idle_mode: the word that the template has for ``pause_when_idle``, if that is not a duration.
    """

    lifetime: float | None = None
    pause_when_idle: float | None = None
    budget: float | None = None
    hourly_costs: Mapping[str, float] = field(default_factory=dict)
    default_idle: bool = False
    idle_mode: Literal["", "auto", "never"] = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Timers:
    """The state of the nodes' power-off timers. Times are in seconds since the epoch.

    Attributes:
        expires: the end of the current lifetime.
        term: the length of the current lifetime before any extension, in seconds.
        template_lifetime: the configured lifetime when `expires` was set, used to detect edits.
        budget_deadline: when the budget runs out at the current size.
        coordinator: the node that detects idleness and serves the deadlines to the others.
        installed: IDs of the instances that have received the limits over SSH.
    """

    expires: float | None = None
    term: float | None = None
    template_lifetime: float | None = None
    budget_deadline: float | None = None
    coordinator: str = ""
    installed: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Price:
    """The hourly price of one instance.

    Attributes:
        source: where the price comes from, for display.
        currency: currency code, or empty for a configured price.
        fetched: when it was looked up, in seconds since the epoch; 0 for a configured price.
    """

    hourly: float
    source: str
    currency: str = ""
    fetched: float = 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Meter:
    """Tracks the cost of one running node.

    `since` is the start time in seconds since the epoch. `hourly` is the hourly price, or None if unknown.
    """

    since: float
    hourly: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Uptime:
    """The running time of a cluster's nodes. Times are in seconds since the epoch.

    Attributes:
        began: when counting began, which identifies this count if a stopped cluster is started again.
        since: when each running node was created or resumed, by node name.
        seconds: the total of past running time, excluding the time tracked in `since`.
        incomplete: whether nodes ran while nothing was counted.
        upper_bound: whether `seconds` includes an interval whose exact end is unknown.
        assumed: the part of `seconds` during which the nodes may not have been running.
        settled: when counting last stopped for any node.
        ended: the time up to which each node is in `seconds`, by name. For other nodes, that is `settled`.
    """

    began: float
    since: Mapping[str, float] = field(default_factory=dict)
    seconds: float = 0.0
    incomplete: bool = False
    upper_bound: bool = False
    assumed: float = 0.0
    settled: float = 0.0
    ended: Mapping[str, float] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Ledger:
    """The data used to estimate a cluster's cost. Without prices or limits, only `uptime` is tracked.

    Attributes:
        prices: prices from the cloud, by ``KIND:FLAVOR``.
        meters: the start time and price of each running node, by node name.
        spent: the total cost of past running time, excluding the time tracked in `meters`.
        incomplete: whether `spent` omits time that had no price, or that nothing has counted.
        upper_bound: whether `spent` includes an interval whose exact end is unknown.
        uptime: the nodes' running time; None until this release first starts or changes the cluster.
        assumed: the part of `spent` for time during which the nodes may not have been running.
        uncharged: the part of `assumed` that does not count against the budget.
    """

    prices: Mapping[str, Price] = field(default_factory=dict)
    meters: Mapping[str, Meter] = field(default_factory=dict)
    spent: float = 0.0
    incomplete: bool = False
    upper_bound: bool = False
    uptime: Uptime | None = None
    assumed: float = 0.0
    uncharged: float = 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class KindHistory:
    """Autoscaler state for one node kind, stored between rounds. Times are seconds since the epoch.

    Attributes:
        timers: when a node was first seen in a condition, by ``"CONDITION INSTANCE_ID"``.
        trials: launch times of the nodes whose batch has not run a job yet, by node name.
        joined: the nodes in `trials` whose first setup has succeeded.
        leaving: IDs of the instances that the last round began to remove.
        triggers: IDs of the jobs that the last batch was launched for.
        released_for: IDs of queued jobs whose idle nodes were removed because they also need busy ones.
        failed: consecutive batches whose nodes all broke before running a job.
        unused: consecutive batches for the same jobs that were removed without running any.
        stuck: job counts by group ID, for jobs that get no more nodes because earlier batches went unused.
        contended: whether other jobs were running when the last unused batch was removed.
        lost: when established workers were recently lost, by instance ID.
        retries: consecutive launch errors, which determine `retry_at`.
        error: the last launch error.
    """

    timers: dict[str, float] = field(default_factory=dict)
    trials: dict[str, float] = field(default_factory=dict)
    joined: list[str] = field(default_factory=list)
    leaving: list[str] = field(default_factory=list)
    triggers: list[str] = field(default_factory=list)
    released_for: list[str] = field(default_factory=list)
    failed: int = 0
    unused: int = 0
    stuck: dict[str, int] = field(default_factory=dict)
    contended: bool = False
    lost: dict[str, float] = field(default_factory=dict)
    retries: int = 0
    retry_at: float = 0
    error: str = ""

    def back_off(self, error: str, now: float) -> Self:
        return replace(self.delay_launch(error, now, self.retries), retries=self.retries + 1)

    def delay_launch(self, error: str, now: float, doublings: int) -> Self:
        delay = min(_MIN_BACKOFF * 2**doublings, _MAX_BACKOFF)
        return replace(self, retry_at=now + delay, error=" ".join(error.split()))

    def is_backing_off(self, now: float) -> bool:
        return 0 < self.retry_at - now <= _MAX_BACKOFF  # the clock may have been set back


@dataclass(frozen=True, slots=True, kw_only=True)
class RunRecord:
    """A run's request and progress. Paths are local and absolute.

    Attributes:
        phase: the next step. A job may exist from ``job`` on, and its results are safe from ``clean`` on.
        extra_uploads: further directories, whose contents are merged with those of `upload`.
        fetch: patterns for the results to fetch; empty for all of them.
        allow_failed_jobs: whether follow-on jobs that fail are only listed.
        owns_cluster: whether the run created its cluster.
        fetched: digest of the list of fetched files.
        warnings: problems with follow-on jobs or unfetched files, because of which the cluster is kept.
        attempt: 1, plus the number of times that the run has been repeated in its directory.
        is_kept: whether the run has ended and left its directory on the cluster.
        is_command: whether `script` is the name of a program on the cluster.
        each: the file with a line for each task, or ``-`` if the lines are kept in the run's directory.
        env_names: the job's variables, whose values are kept in the run's directory.
        environment: the file that describes the job's Python environment, if any.
        cpus: with `memory_mb`, `gpus` and `seconds`, what each task requests instead of its directives.
        directives: lines for the scheduler that follow the script's own.
        repeats_all: whether the job that has yet to be installed also repeats the tasks that have succeeded.
        id: tells its directory from that of another run of the same name. Old runs have none.
    """

    name: str
    id: str = ""
    phase: Literal["start", "upload", "job", "clean", "stop"]
    script: str
    args: list[str] = field(default_factory=list)
    upload: str = ""
    extra_uploads: list[str] = field(default_factory=list)
    exclude: list[str] = field(default_factory=list)
    results: str
    fetch: list[str] = field(default_factory=list)
    allow_failed_jobs: bool = False
    owns_cluster: bool
    keep: bool = False
    fetched: str = ""
    exit_code: int = 255
    error: str = ""
    warnings: list[str] = field(default_factory=list)
    attempt: int = 1
    is_kept: bool = False
    is_command: bool = False
    each: str = ""
    env_names: list[str] = field(default_factory=list)
    environment: str = ""
    cpus: int | None = None
    memory_mb: int | None = None
    gpus: int | None = None
    seconds: int | None = None
    directives: list[str] = field(default_factory=list)
    repeats_all: bool = False

    @property
    def title(self) -> str:
        """The script's path, or the whole command."""
        return shlex.join([self.script, *self.args]) if self.is_command else self.script


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptFiles:
    """The files in ``/home`` that a failed ``with`` block has left behind.

    Attributes:
        since: when the block began, in seconds since the epoch.
        searched: when a block last searched ``/home``. Every file that has changed since then counts.
        mtimes: the modification times, in nanoseconds, of the earlier files that count. Unlike a path, such
            a time stays the same if the file's directory is moved.
    """

    since: float
    searched: float = 0.0
    mtimes: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Interval:
    """Time in which an instance may have run at the rate `hourly`, in seconds since the epoch.

    Attributes:
        instance: the ID of the instance, or empty if it has ended with the coordinator's power-off.
        charged: whether the time counts against the budget until it is confirmed.
    """

    start: float
    end: float
    hourly: float
    instance: str = ""
    charged: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Identity:
    """The cloud identity of a managed autoscaler. It never holds a secret.

    Attributes:
        name: the cloud's name or ID for it.
        owned: whether ElastiCluster created it, and so deletes it.
        expires: when it stops working, in seconds since the epoch; None if never or unknown.
        details: what the provider needs to remember, such as the IDs of the images that it may launch.
    """

    name: str
    owned: bool = False
    expires: float | None = None
    details: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class ManagedAutoscaler:
    """The settings and state of an autoscaler that ElastiCluster runs as a service.

    Attributes:
        enabled: False after the template has opted out, until the service and its identity are gone.
        given_identity: the template's ``autoscaler_identity``; if empty, an identity is created.
        consent: whether the user accepts an identity that cannot be confined to this cluster.
        identity: the identity in use. It is recorded before it is created.
        node: the node that runs the service; empty before it is installed, and if it runs on the local host.
        public_key: the public half of the SSH key that the service generated.
        version: the digest of the installed software.
    """

    enabled: bool = True
    given_identity: str = ""
    consent: bool = False
    identity: Identity | None = None
    node: str = ""
    public_key: str = ""
    version: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeSettings:
    """The fields of a :class:`ClusterRecord` that determine how new nodes are launched and set up."""

    setup: ComponentRef
    elastic: Mapping[str, ElasticKind] = field(default_factory=dict)
    node_storage: Mapping[str, NodeStorage] = field(default_factory=dict)
    overrides: Mapping[str, str] = field(default_factory=dict)
    backup: BackupTarget | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingEdit:
    """Settings that new nodes do not get, because no setup has succeeded with them.

    Attributes:
        failed: whether a setup with them failed or has not finished. Otherwise, none has been tried.
    """

    settings: NodeSettings
    failed: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Fallback:
    """The settings from before an edit, which return if it fails on a node kind that it has not reached yet.

    Attributes:
        kinds: the node kinds of which no node has been set up with the edit.
    """

    settings: NodeSettings
    kinds: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageBuild:
    """The latest build of an elastic kind's image. Times are in seconds since the epoch.

    Attributes:
        key: the key of the image.
        batch: the token of the request for the builder.
        since: the time up to which the totals include the builder; 0 once it is no longer billed.
        deadline: when the builder powers itself off.
        hourly: the builder's price, or None if it is unknown.
        captured: when the cloud began to create the image; 0 before that.
    """

    key: str
    batch: str = ""
    since: float = 0.0
    deadline: float = 0.0
    hourly: float | None = None
    captured: float = 0.0


class _NodeIndex:
    """Caches the position of each node in a cluster record.

    The cache is not a dataclass field, so it is never compared or stored.
    """

    __slots__ = ("_positions",)
    _positions: dict[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterRecord(_NodeIndex):
    """The stored state of a cluster, sufficient to manage it from another process.

    Attributes:
        uuid: unique ID, used to tag all of the cluster's cloud resources.
        template: the ``[cluster/NAME]`` section it was created from.
        owner: the creator's ``user@host`` and a short hash of the storage location.
        created: creation time, in seconds since the epoch.
        kinds: node kinds in template order, including kinds with no nodes.
        min_nodes: minimum node count by kind. Unlisted kinds require all their nodes.
        ssh_to: node name or kind that `ssh` and `sftp` connect to; chosen automatically if empty.
        start_timeout: seconds to wait for instances to run, and then again for SSH.
        start_failure: whether to ``keep`` or ``stop`` newly created instances if too few nodes start.
        ready: whether all checks passed in the last setup.
        secrets: generated passwords and keys by name; never displayed.
        extra: the caller's metadata and constructor arguments. The engine stores nothing here.
        elastic: the scaling settings of each kind that has a maximum.
        cloud_account: the cloud's identifier for the account, if it reports one.
        home_server: the node that exports ``/home``; empty if none does, and None before the first setup.
        adopted: whether the record was rebuilt from the tags on the cloud.
        bake: whether this is a temporary cluster used to bake images.
        pending_edits: the template keys that are stored, but not yet applied to every node.
        former_groups: the groups that template edits removed, by instance ID. Setup uninstalls nothing, so
            their data and jobs may still be there.
        former_users: the UIDs of the users that template edits removed, or None if the template gave none.
        autoscale_history: the autoscaler's state for each elastic kind.
        paused_by: ``lifetime``, ``budget``, ``idle`` or ``probably idle`` if a limit paused the cluster.
        undelivered_limits: the nodes whose limits may differ from the stored ones.
        unconfirmed_intervals: the part of the ledger's assumed time that a node can confirm when it returns.
        runs: the unfinished runs.
        kept_runs: this client's latest runs that have ended and can be repeated in their directories.
        open_ports: None if the template has never opened a port.
        node_storage: scratch space and buckets by node kind. A kind that no longer has any keeps an empty
            entry, so that its nodes are cleaned up.
        autoscaler: the managed autoscaler, or None if the user runs `autoscale`.
        stored_on: the node that holds the authoritative record, of which this one is a mirror. Otherwise
            empty, also on that node.
        notify_url: where notifications are posted; a secret. None if the template has never had one, and
            empty after its removal, so that the nodes are cleaned up.
        overrides: the values that ``--set`` has put in place of the template's, by key.
        has_worked: whether a setup has ever succeeded. Until then, there are no settings to protect.
        waiting_edit: the latest edit, if the record has the last settings that worked in its place.
        fallback: None once every node kind has been set up with the record's settings.
        backup: None if the template has never had backups.
        pause_backup: the backup before this client's last pause that tried to make one.
        bake_workers: whether the cluster builds its own image for each elastic kind.
        image_builds: an entry for each kind that has ever had a builder, and so may have an image.
        kept_files: set if the cluster exists only because the ``with`` block that created it has failed.
        config_files: the main configuration files that its template is read from; empty if they are unknown.
        template_counts: the template's node counts when it was first read, which tell an edit from a resize.
        rosters: the paths, as the template writes them, from which the guests came; None if they are unknown.
    """

    uuid: str
    name: str
    template: str
    owner: str = ""
    created: float = 0.0
    cloud: ComponentRef
    setup: ComponentRef
    login: Login = field(default_factory=Login)
    kinds: tuple[str, ...] = ()
    nodes: tuple[NodeRecord, ...] = ()
    min_nodes: Mapping[str, int] = field(default_factory=dict)
    ssh_to: str = ""
    start_timeout: float = 600
    start_failure: str = "keep"
    ready: bool = False
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)
    extra: Mapping[str, Json] = field(default_factory=dict)
    elastic: Mapping[str, ElasticKind] = field(default_factory=dict)
    limits: Limits = field(default_factory=Limits)
    timers: Timers = field(default_factory=Timers)
    ledger: Ledger = field(default_factory=Ledger)
    cloud_account: str = ""
    home_server: str | None = None
    volumes: tuple[VolumeSpec, ...] = ()
    adopted: bool = False
    bake: bool = False
    pending_edits: tuple[str, ...] = ()
    former_groups: Mapping[str, list[str]] = field(default_factory=dict)
    former_users: Mapping[str, int | None] = field(default_factory=dict)
    autoscale_history: Mapping[str, KindHistory] = field(default_factory=dict)
    paused_by: str = ""
    undelivered_limits: tuple[str, ...] = ()
    unconfirmed_intervals: tuple[Interval, ...] = ()
    runs: tuple[RunRecord, ...] = ()
    kept_runs: tuple[RunRecord, ...] = ()
    open_ports: OpenPorts | None = None
    node_storage: Mapping[str, NodeStorage] = field(default_factory=dict)
    autoscaler: ManagedAutoscaler | None = None
    stored_on: str = ""
    notify_url: str | None = field(default=None, repr=False)
    overrides: Mapping[str, str] = field(default_factory=dict)
    has_worked: bool = False
    waiting_edit: WaitingEdit | None = None
    fallback: Fallback | None = None
    backup: BackupTarget | None = None
    pause_backup: PauseBackup | None = None
    bake_workers: bool = False
    image_builds: Mapping[str, ImageBuild] = field(default_factory=dict)
    kept_files: KeptFiles | None = None
    config_files: tuple[str, ...] = ()
    template_counts: Mapping[str, int] = field(default_factory=dict)
    rosters: tuple[str, ...] | None = None

    @property
    def paused(self) -> bool:
        """Whether any node is paused."""
        return any(node.state is NodeState.PAUSED for node in self.nodes)

    @property
    def uncharged(self) -> float:
        """The possible spending that does not count against the budget."""
        intervals = (item for item in self.unconfirmed_intervals if not item.charged)
        return self.ledger.uncharged + sum(item.hourly * (item.end - item.start) / 3600 for item in intervals)

    @property
    def uses_existing_hosts(self) -> bool:
        """Whether the nodes are existing hosts, which are released instead of destroyed."""
        return any(node.spec.host for node in self.nodes)

    @property
    def specs(self) -> tuple[NodeSpec, ...]:
        """The launch settings of each node and of each elastic kind."""
        return (*(node.spec for node in self.nodes), *(kind.spec for kind in self.elastic.values()))

    @property
    def node_settings(self) -> NodeSettings:
        """The settings with which new nodes are launched and set up."""
        return NodeSettings(**{item.name: getattr(self, item.name) for item in fields(NodeSettings)})

    def with_settings(self, settings: NodeSettings) -> Self:
        """Return a copy with other :attr:`node_settings`."""
        return replace(self, **{item.name: getattr(settings, item.name) for item in fields(settings)})

    def node(self, name: str) -> NodeRecord | None:
        """Return the node called `name`, or None."""
        position = self._index_nodes().get(name)
        return None if position is None else self.nodes[position]

    def of_kind(self, kind: str) -> tuple[NodeRecord, ...]:
        """Return the nodes of `kind`, in order of creation."""
        return tuple(node for node in self.nodes if node.kind == kind)

    def without(self, names: Collection[str]) -> Self:
        """Return a copy without the named nodes, capping `min_nodes` at the remaining counts."""
        nodes = tuple(node for node in self.nodes if node.name not in names)
        remaining = Counter(node.kind for node in nodes if node.staying)
        minimums = {kind: min(count, remaining[kind]) for kind, count in self.min_nodes.items()}
        return replace(self, nodes=nodes, min_nodes=minimums)

    def with_nodes(self, *changed: NodeRecord) -> Self:
        """Return a copy with the given nodes replaced, matching them by name."""
        nodes, positions = list(self.nodes), self._index_nodes()
        for node in changed:
            if node.name in positions:
                nodes[positions[node.name]] = node
        copy = replace(self, nodes=tuple(nodes))
        object.__setattr__(copy, "_positions", positions)
        return copy

    def with_build(self, kind: str, build: ImageBuild) -> Self:
        """Return a copy with one entry of :attr:`image_builds` replaced."""
        return replace(self, image_builds={**self.image_builds, kind: build})

    def with_extra(self, key: str, value: Json) -> Self:
        """Return a copy with ``extra[key]`` set to `value`, or with `key` removed if `value` is empty."""
        others = {name: item for name, item in self.extra.items() if name != key}
        return replace(self, extra={**others, key: value} if value else others)

    def _index_nodes(self) -> dict[str, int]:
        if not hasattr(self, "_positions"):
            object.__setattr__(self, "_positions", {node.name: i for i, node in enumerate(self.nodes)})
        return self._positions


@dataclass(frozen=True, slots=True, kw_only=True)
class Tags:
    """Tags applied to every cloud resource. A cluster's resources are looked up by :attr:`uuid`.

    Each provider adds its own prefix, as in the Docker label ``elasticluster.uuid``. `node` is empty if a
    batch of instances cannot be tagged individually.
    """

    uuid: str
    name: str
    template: str
    owner: str
    created: str
    kind: str = ""
    batch: str = ""
    node: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Instance:
    """An instance as reported by the cloud.

    Attributes:
        public_ip: externally reachable address, or None.
        private_ip: internal network address, or None.
        ssh_port: SSH port on `public_ip`.
        launch_index: position in the create request, used to match unnamed instances to nodes.
        reason: the cloud's explanation for an error or termination.
        started_at: when it was last launched or started, in seconds since the epoch; 0 if unknown.
        stopped_at: when it last stopped, in seconds since the epoch; 0 if unknown.
        market: ``spot``, ``on-demand`` or ``reserved``; empty if the provider has no markets.
    """

    id: str
    state: InstanceState
    tags: Tags
    public_ip: str | None = None
    private_ip: str | None = None
    ssh_port: int = 22
    launch_index: int = 0
    reason: str = ""
    started_at: float = 0.0
    stopped_at: float = 0.0
    market: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Resource:
    """A cloud resource shared by a cluster's instances.

    Attributes:
        type: provider-specific resource type, such as ``network``, ``volume`` or ``security group``.
    """

    type: str
    id: str
    tags: Tags


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyPair:
    """The key pair for logging in.

    Attributes:
        private_path: private key path, or empty if only an SSH agent has the key.
    """

    name: str
    public_path: str
    private_path: str

    @property
    def identity(self) -> str:
        """The SSH identity file: the private key, or the public key if an agent is used."""
        return self.private_path or self.public_path


@dataclass(frozen=True, slots=True, kw_only=True)
class InstanceRequest:
    """A request to create instances that differ only in name.

    Attributes:
        token: idempotency token, which prevents a retried request from creating duplicates.
        names: node names, in launch order.
        tags: tags for each instance. The provider fills in `node` if the cloud supports it.
        key: key pair to authorize for login.
        max_parallel: maximum number of concurrent API calls, or 0 for the provider's default.
        image: optional baked image ID, which overrides the image in `spec`.
        timer_script: the part of the user data that installs the power-off timer, as a shell script.
        identity: the name of the managed autoscaler's identity, if the instance is to run that autoscaler.
        waits_for_capacity: whether to keep trying while the cloud has no capacity, if the spec asks for that.
    """

    token: str
    spec: NodeSpec
    names: tuple[str, ...]
    tags: Tags
    key: KeyPair
    max_parallel: int = 0
    image: str = ""
    timer_script: str = ""
    identity: str = ""
    waits_for_capacity: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageRequest:
    """A request to create an image from an instance.

    Attributes:
        key: lookup key, which changes whenever the image's contents would.
        tags: tags for the image; `kind` is the node kind it is built for.
        wait: whether to wait until the image is bootable, or only until the cloud has begun to create it.
    """

    instance_id: str
    key: str
    tags: Tags
    wait: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class PreparedImage:
    """A baked image as reported by the cloud.

    Attributes:
        size: size in bytes, or 0 if unknown.
        has_failed: whether it is known that this incomplete image will never be complete.
    """

    id: str
    key: str
    tags: Tags
    size: int = 0
    has_failed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    """A web interface served by a node.

    Attributes:
        loopback: whether it listens only on the node's loopback address.
        token: access token, or empty if none is required.
    """

    name: str
    node: str
    port: int
    path: str = "/"
    loopback: bool = False
    token: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeSpec:
    """A volume declared in a template.

    Attributes:
        size: size in GB.
        mount: mount point on the nodes.
        type: provider-specific volume type, or empty for the default.
    """

    name: str
    size: int
    mount: str
    type: str = ""

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse ``NAME:SIZE:MOUNT`` or ``NAME:SIZE:MOUNT:TYPE``.

        Raises:
            ValueError: the syntax is invalid, or the mount point is reserved.

        >>> VolumeSpec.parse("results:100:/data").mount
        '/data'
        """
        if text.count(":") not in (2, 3):
            raise ValueError(f"invalid volume '{text}': expected NAME:SIZE:/MOUNT/POINT, with the size in GB")
        values, parts = [], map(str.strip, f"{text}:".split(":"))
        for (label, pattern, rule), part in zip(_VOLUME_FIELDS, parts, strict=False):
            if not (match := re.fullmatch(pattern, part)):
                raise ValueError(f"invalid {label} '{part}' in volume '{text}': expected {rule}")
            values.append(match[1])
        name, size, mount, volume_type = values
        mount = mount.rstrip("/")
        if _RESERVED_MOUNT_RE.match(f"{mount}/"):
            raise ValueError(f"mount point '{mount or '/'}' is reserved for the operating system or a role")
        return cls(name=name, size=int(size), mount=mount, type=volume_type)

    def __str__(self) -> str:
        return ":".join(filter(None, (self.name, str(self.size), self.mount, self.type)))


class VolumeStatus(StrEnum):
    """A volume's status in the cloud. ``RESERVED`` volumes are held for an instance that is not running."""

    READY = "ready"
    PENDING = "pending"
    RESERVED = "reserved"
    ERROR = "error"


@dataclass(frozen=True, slots=True, kw_only=True)
class Volume:
    """A persistent volume as reported by the cloud.

    Attributes:
        owner: owner ID, as in :class:`ClusterRecord`.
        size: size in GB.
        uuid: file system UUID.
        state: ``blank``, ``verified`` (found empty) or ``formatted``; on older volumes also ``formatting``.
        zone: the zone that instances must be in to attach it, or empty for any zone.
        instance: ID of the instance it is attached to, or empty.
        devices: candidate device paths on that instance, or empty if the provider mounts the volume.
        preferred_zone: its zone, on clouds that may or may not attach volumes across zones.
    """

    id: str
    name: str
    owner: str
    size: int = 0
    uuid: str = ""
    state: str = "formatted"
    zone: str = ""
    instance: str = ""
    devices: tuple[str, ...] = ()
    status: VolumeStatus = VolumeStatus.READY
    type: str = ""
    encrypted: bool = False
    preferred_zone: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SshTarget:
    """SSH connection settings for a node.

    Attributes:
        name: node name, also used as the host key alias.
        key_path: a private key, or a public key that selects an agent key. If empty, any agent key is used.
        public_key_path: public key used to find the private key in the agent; defaults to ``KEY_PATH.pub``.
        host_keys: pinned host keys. If empty, any key is accepted and reported (trust on first use).
        proxy_command: optional ``ProxyCommand``.
        instance_id: cloud instance ID, for substitution in the proxy command.
        via: optional gateway node.
        timeout: timeout in seconds.
    """

    name: str
    host: str
    port: int
    user: str
    key_path: str
    public_key_path: str = ""
    host_keys: tuple[str, ...] = ()
    proxy_command: str = ""
    instance_id: str = ""
    via: SshTarget | None = None
    timeout: float = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class ProbeResult:
    """The result of one SSH login attempt: host keys on success, otherwise a failure."""

    host_keys: tuple[str, ...] = ()
    failure: Failure | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupResult:
    """The result of configuring a cluster or removing nodes from its services.

    Attributes:
        failures: failures by node name.
        checked: names of the nodes that passed a check.
        unverified: groups in use that have no check.
        refused: names of the nodes that cannot be removed without data loss.
        changed: number of changed tasks by node name.
        error: the error that aborted the run, such as an unreadable playbook, or empty.
        partial: whether the user's arguments excluded tasks or nodes.
        exports_home: whether each node that setup inspected exports ``/home``, or has in the past.
        hardware: what the roles measured on each image builder, by its name and then by role.
    """

    failures: Mapping[str, Failure] = field(default_factory=dict)
    checked: frozenset[str] = frozenset()
    unverified: tuple[str, ...] = ()
    refused: tuple[str, ...] = ()
    changed: Mapping[str, int] = field(default_factory=dict)
    error: str = ""
    partial: bool = False
    exports_home: Mapping[str, bool] = field(default_factory=dict)
    hardware: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)


class Verdict(StrEnum):
    """The overall outcome of `start` or `setup`."""

    READY = "ready"
    PARTLY_READY = "partly ready"  # quorum reached, but some nodes failed
    NOT_VERIFIED = "not verified"  # set up, but some groups have no check
    NOT_CONFIGURED = "not configured"  # setup was skipped
    NOT_READY = "not ready"


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The result of `start` or `setup`.

    Attributes:
        lost: failures of unusable nodes, by node name.
        unverified: groups in use that have no check.
        error: cluster-wide error message, or empty.
        changed: number of changed setup tasks by node name.
        undone: names of the new nodes that were terminated because too few nodes started.
        not_applied: the settings that are not in effect, although a later setup can apply them.
    """

    cluster: ClusterRecord
    verdict: Verdict
    lost: Mapping[str, Failure] = field(default_factory=dict)
    unverified: tuple[str, ...] = ()
    error: str = ""
    changed: Mapping[str, int] = field(default_factory=dict)
    undone: tuple[str, ...] = ()
    not_applied: tuple[str, ...] = ()
