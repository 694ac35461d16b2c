"""The public :class:`Cluster` class."""

from __future__ import annotations

import contextlib
import threading
import time
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from elasticluster.cluster._arguments import (
    DEFAULT_KEY_NAME,
    DEFAULT_KEYS,
    accept_legacy_order,
    check_min_nodes,
    check_start_failure,
    parse_timeout,
    resolve_key_paths,
)
from elasticluster.cluster._instance_cache import InstanceCache
from elasticluster.cluster._node import Node
from elasticluster.cluster._setup import SetupPort, clean_up
from elasticluster.cluster._view import ClusterView, describe_provider
from elasticluster.engine import trace
from elasticluster.engine.account import without_account
from elasticluster.engine.bake import Baked, Kept, bake_images, list_baked
from elasticluster.engine.configure import StartOptions, make_setup_job
from elasticluster.engine.events import Listener, ignore
from elasticluster.engine.losses import StopImpact, read_stop_impact
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import StartPlan, StopPlan
from elasticluster.engine.removal import (
    RemovalPlan,
    can_replace_nodes,
    find_busy_nodes,
    plan_removal,
    reject_essential_removal,
)
from elasticluster.engine.resize import (
    ShrinkOptions,
    add_nodes,
    choose_nodes,
    reject_paused,
    remove_nodes,
)
from elasticluster.engine.rollback import was_requested
from elasticluster.engine.start import (
    check_start,
    create_nodes,
    read_start_plan,
    refresh_cluster,
    setup_cluster,
    start_cluster,
)
from elasticluster.engine.status import Status, read_status
from elasticluster.engine.stop import destroy_nodes, pause_cluster_nodes, read_stop_plan, stop_cluster
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterError,
    ClusterNotFound,
    ClusterSizeError,
    ElastiClusterError,
    NodeNotFound,
    StateError,
)
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    KeyPair,
    Login,
    NodeRecord,
    NodeSpec,
    NodeState,
    Page,
    Report,
    Verdict,
)
from elasticluster.naming import NodeNamingPolicy, check_cluster_name, check_kind, check_node_name, new_uuid

if TYPE_CHECKING:
    from elasticluster.engine.ports import ClusterStore, SetupJob
    from elasticluster.engine.timeline import Trace
    from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
    from elasticluster.repository import AbstractClusterRepository

_DEFAULT_INTERVAL = 10
_thread_locks: defaultdict[tuple[str, str], threading.RLock] = defaultdict(threading.RLock)
"""Per-cluster thread locks, keyed by storage location and cluster name."""


class Cluster(ClusterView):
    """A set of nodes that are started, configured and stopped together.

    The legacy signature ``Cluster(name, cloud_provider, setup_provider, user_key_name, user_key_public,
    user_key_private, repository=None)`` is used if the second positional argument is not a string. Both
    signatures accept keyword arguments.

    Args:
        name: unique cluster name.
        user_key_name: name of the SSH key pair in the cloud.
        user_key_public: path to the public key. If the default key files do not exist, a key pair is
            generated.
        user_key_private: path to the private key.
        cloud_provider: manages the instances.
        setup_provider: configures the nodes.
        availability_zone: if empty, the cloud chooses a zone.
        repository: where the cluster is stored; in memory by default.
        start_timeout: seconds to wait for instances to boot, and again for SSH. Slower nodes are marked as
            down.
        ssh_probe_timeout: timeout per SSH attempt, in seconds.
        ssh_proxy_command: ``ssh -o ProxyCommand``.
        thread_pool_max_size: ignored; see :meth:`start`.
        **extra: metadata to store with the cluster. Recognized keys are ``template``, ``ssh_to`` and
            ``start_failure`` (whether to ``keep`` or ``stop`` new instances if :meth:`start` fails).

    Attributes:
        nodes: lists of nodes, by kind.
        report: the result of this object's last :meth:`start` or :meth:`setup`, if any.
        listener: receives progress events (:mod:`elasticluster.engine.events`).

    Raises:
        ConfigurationError: the name, `start_failure` or a timeout is invalid.
    """

    @accept_legacy_order
    def __init__(
        self,
        name: str,
        user_key_name: str = DEFAULT_KEY_NAME,
        user_key_public: str = DEFAULT_KEYS[0],
        user_key_private: str = DEFAULT_KEYS[1],
        cloud_provider: AbstractCloudProvider | None = None,
        setup_provider: AbstractSetupProvider | None = None,
        availability_zone: str = "",
        repository: AbstractClusterRepository | None = None,
        start_timeout: float = 600,
        ssh_probe_timeout: float = 5,
        ssh_proxy_command: str = "",
        thread_pool_max_size: int = 10,
        **extra: Any,
    ) -> None:
        public, private = resolve_key_paths(user_key_public, user_key_private)
        record = ClusterRecord(
            uuid=new_uuid(),
            name=check_cluster_name(name),
            template=extra.pop("template", name),
            created=time.time(),
            cloud=describe_provider(cloud_provider),
            setup=describe_provider(setup_provider),
            login=Login(
                user_key_name=user_key_name,
                user_key_public=public,
                user_key_private=private,
                proxy_command=ssh_proxy_command,
                probe_timeout=parse_timeout("ssh_probe_timeout", ssh_probe_timeout),
            ),
            ssh_to=extra.pop("ssh_to", None) or "",
            start_timeout=parse_timeout("start_timeout", self._resolve_timeout(start_timeout)),
            start_failure=check_start_failure(extra.pop("start_failure", "keep")),
            extra={
                **extra,
                "availability_zone": availability_zone,
                "thread_pool_max_size": thread_pool_max_size,
            },
        )
        self._initialize(record, repository)
        self._cloud_provider = cloud_provider
        self._setup_provider = setup_provider

    @classmethod
    def from_record(cls, record: ClusterRecord, repository: AbstractClusterRepository) -> Cluster:
        cluster = cls.__new__(cls)
        cluster._initialize(record, repository)
        cluster._stored = record
        return cluster

    def _initialize(self, record: ClusterRecord, repository: AbstractClusterRepository | None) -> None:
        if repository is None:
            from elasticluster.repository import MemRepository

            repository = MemRepository()
        self.repository = repository
        self.listener = ignore
        self._instances = InstanceCache(self)
        self.report = None
        self.nodes = {}
        self._known = {}
        self._stored: ClusterRecord | None = None
        self._adopt(record)

    # -- nodes -----------------------------------------------------------------------------------

    def add_node(
        self,
        kind: str,
        image_id: str,
        image_user: str,
        flavor: str,
        security_group: str,
        image_userdata: str = "",
        name: str | None = None,
        **extra: Any,
    ) -> Node:
        """Add a node without starting it.

        Args:
            kind: kind of node: letters, digits and hyphens, not ending in a digit.
            image_id: image to boot.
            image_user: user to log in as.
            flavor: instance type.
            security_group: security group name.
            image_userdata: shell script run once as root after boot.
            name: node name; defaults to the next free name for the kind.
            **extra: provider-specific settings.

        Returns:
            the new node.

        Raises:
            ValueError: `kind` or `name` is not valid in a host name, or the name is already in use.
        """
        spec = NodeSpec(
            kind=check_kind(kind),
            image_id=image_id,
            image_user=image_user,
            flavor=flavor,
            security_group=security_group,
            image_userdata=image_userdata,
            extra=extra,
        )
        self._add(spec, name or self._naming_policy(kind).new(kind))
        return self.nodes[kind][-1]

    def add_nodes(
        self,
        kind: str,
        num: int,
        image_id: str,
        image_user: str,
        flavor: str,
        security_group: str,
        image_userdata: str = "",
        **extra: Any,
    ) -> None:
        """Add `num` nodes of a kind; see :meth:`add_node`."""
        spec = NodeSpec(
            kind=check_kind(kind),
            image_id=image_id,
            image_user=image_user,
            flavor=flavor,
            security_group=security_group,
            image_userdata=image_userdata,
            extra=extra,
        )
        self.add_specified(spec, num)

    def _add(self, spec: NodeSpec, *names: str) -> None:
        taken = {node.name for node in self.record.nodes}
        for name in map(str.lower, names):  # host names are case-insensitive
            if name in taken:
                raise ValueError(f"cluster '{self.name}' already has a node named '{name}'")
            check_node_name(name)
            self.nodes.setdefault(spec.kind, []).append(Node.of(self, NodeRecord(name=name, spec=spec)))

    def add_specified(self, spec: NodeSpec, count: int, min_count: int | None = None) -> list[str]:
        """Add `count` nodes from `spec` and return their names. `min_count` sets the kind's minimum."""
        if count < 0:
            raise ValueError(f"expected 0 or more nodes to add, not {count}")
        naming = self._naming_policy(spec.kind)
        names = [naming.new(spec.kind).lower() for _ in range(count)]
        self._add(spec, *names)
        if min_count is not None:
            self._base = replace(self._base, min_nodes={**self._base.min_nodes, spec.kind: min_count})
        return names

    def describe(
        self, *, cloud: ComponentRef, setup: ComponentRef, login: Login, access: ComponentRef | None = None
    ) -> None:
        """Set the provider and login settings. `access` is `cloud` with its secrets, and is not stored."""
        self._base = replace(self._base, cloud=cloud, setup=setup, login=login)
        self._cloud_access = access

    def _naming_policy(self, kind: str) -> NodeNamingPolicy:
        naming = NodeNamingPolicy()
        for node in self.record.nodes:  # check all kinds, since any node can have a custom name
            with contextlib.suppress(ValueError):
                if naming.parse(node.name)["kind"] == kind.lower():
                    naming.use(kind, node.name)
        return naming

    def remove_node(self, node: Node, stop: bool = False) -> None:  # noqa: FBT001, FBT002 - documented
        """Remove a node from the cluster, leaving its instance running unless `stop` is set.

        A remaining instance is destroyed by :meth:`Node.stop` or :meth:`stop`, which frees the node's name.
        The cluster's services are not reconfigured; use :meth:`shrink` for that.

        Raises:
            NodeNotFound: the node is not in this cluster.
        """
        if node not in self.nodes.get(node.kind, []):
            raise NodeNotFound(f"Node '{node.name}' not found in cluster '{self.name}'.")
        with self._locked():
            if stop and was_requested(node.record):
                self.shrink([node.name], ShrinkOptions(configure=False, discard_data=True))
            else:
                self.nodes[node.kind] = [other for other in self.nodes[node.kind] if other is not node]
                self._adopt(self.record.without(()))
                if self._stored:
                    self.repository.save_or_update(self)

    # -- lifecycle -------------------------------------------------------------------------------

    polling_interval: float = _DEFAULT_INTERVAL
    """Seconds between instance state polls. Unless this is changed, the provider's interval is used."""

    repository: AbstractClusterRepository
    listener: Listener
    report: Report | None
    _stored: ClusterRecord | None
    _instances: InstanceCache

    def start(self, min_nodes: Mapping[str, int] | None = None, max_concurrent_requests: int = 0) -> None:
        """Create all instances and wait until they accept SSH logins.

        Nodes that time out are marked as down. If too few nodes start and the cluster has
        ``start_failure="stop"``, the instances created by this call are destroyed. Otherwise they are kept.

        Args:
            min_nodes: minimum node count by kind. By default, all nodes are required.
            max_concurrent_requests: limit on parallel create requests. 0 means four per CPU; 1 or a negative
                value creates instances sequentially.

        Raises:
            ClusterSizeError: fewer than `min_nodes` nodes started.
            ConfigurationError: `min_nodes` exceeds the node count.
            ElastiClusterError: the start failed before creating any instance.
        """
        if min_nodes is not None:
            self._base = replace(self._base, min_nodes=check_min_nodes(min_nodes, self._counts))
        options = StartOptions(
            configure=False,
            stop_on_failure=self.start_failure == "stop",
            max_parallel=max_concurrent_requests,
        )
        report = self.bring_up(options)
        if report.verdict is Verdict.NOT_READY:
            raise ClusterSizeError(
                f"Cluster '{self.name}' is not ready: {report.error}.", hint=_format_failures(report)
            )

    def bring_up(self, options: StartOptions) -> Report:
        """Start the nodes, configure them if `options` requests it, and report each node's outcome."""
        self._require_restorable_provider()
        paused = any(node.state is NodeState.PAUSED for node in self.record.nodes)
        with self._traced("resume" if paused else "start"):
            return self._adopt_report(start_cluster(self.record, self._context(), options))

    def setup(self, extra_args: Sequence[str] = ()) -> bool:
        """Configure the nodes and check that they work. Safe to repeat.

        Args:
            extra_args: additional arguments for the configuration tool.

        Returns:
            whether enough nodes are usable. See :attr:`report` for details.
        """
        report = self.configure(StartOptions(extra_args=tuple(extra_args)))
        return report.verdict is not Verdict.NOT_READY

    def configure(self, options: StartOptions) -> Report:
        """Configure and verify the nodes, and report each node's outcome."""
        with self._traced("setup"):
            return self._adopt_report(setup_cluster(self.record, self._context(), options))

    def grow(self, names: Collection[str], options: StartOptions) -> Report:
        """Start newly added nodes and join them to the running cluster."""
        self._require_restorable_provider()
        with self._traced("resize"):
            try:
                return self._adopt_report(add_nodes(self.record, self._context(), names, options))
            except ElastiClusterError:
                self._adopt(self._stored or self.record.without(names))  # rejected nodes are not kept
                raise

    def shrink(self, names: Collection[str], options: ShrinkOptions | None = None) -> None:
        """Remove nodes from the cluster's services, then delete their instances and records."""
        with self._traced("remove"):
            updated = remove_nodes(self.record, self._context(), names, options or ShrinkOptions())
            self._adopt(updated)

    def choose(self, counts: Mapping[str, int], *, ask: bool = True) -> dict[str, str]:
        """Select the nodes to remove, given a count for each kind."""
        with self._locked():
            return choose_nodes(self.record, self._context(), counts, ask=ask)

    def check_growth(self) -> None:
        """Raise :class:`ClusterError` if the cluster cannot grow now."""
        reject_paused(self.record)

    def check_removal(self, names: Collection[str]) -> None:
        """Raise :class:`ClusterError` if any of the named nodes is essential to the cluster."""
        reject_essential_removal(self.record, self._context(), names)

    def can_replace(self, names: Collection[str]) -> bool:
        """Return whether adding new nodes and then removing these would keep the cluster valid."""
        return can_replace_nodes(self.record, self._context(), names)

    def preview_removal(
        self, names: Collection[str], options: ShrinkOptions, *, defer_refusals: bool = False
    ) -> RemovalPlan:
        """Run the preflight checks for :meth:`shrink` without changing anything."""
        with self._locked():
            return plan_removal(self.record, self._context(), names, options, defer_refusals=defer_refusals)

    def at_work(self) -> Mapping[str, str]:
        """Map each busy node's name to its current work, such as ``"job 17"``."""
        with self._locked():
            return find_busy_nodes(self.record, self._context())

    def stop(self, force: bool = False, wait: bool = False) -> None:  # noqa: FBT001, FBT002 - documented
        """Destroy all instances and shared resources, and delete the cluster's record.

        Args:
            force: delete the record even if some instances could not be destroyed.
            wait: block until the cloud no longer lists the instances.

        Raises:
            ClusterError: some resources may remain. The record is kept unless `force` is set.
        """
        with self._locked():
            failures = stop_cluster(self.record, self._context(), force=force, wait=wait)
            if not failures or force:
                nodes = (_without_instance(node.record) for node in self.get_all_nodes())
                self._adopt(without_account(replace(self.record, nodes=tuple(nodes), ready=False)))
                clean_up(self)
        if failures:
            hint = "Its record was deleted anyway." if force else "Its record was kept; run `stop` again."
            lines = "\n".join(f"  {name}: {reason}" for name, reason in failures.items())
            raise ClusterError(f"Cluster '{self.name}' could not be stopped completely:\n{lines}", hint=hint)

    def pause(self) -> None:
        """Stop all instances and keep their disks, so that :meth:`resume` can start them again."""
        self.pause_nodes([node.name for node in self.get_all_nodes()])

    def pause_nodes(self, names: Collection[str]) -> None:
        """Stop the named nodes' instances, keeping their disks."""
        with self._traced("pause"):
            self._adopt(pause_cluster_nodes(self.record, self._context(), names))

    def resume(self) -> None:
        """Start paused instances again and wait for SSH login; their addresses may have changed."""
        self.start()

    def bake(self, specs: Mapping[str, NodeSpec], *, force: bool = False) -> tuple[Baked, ...]:
        """Build node images with the template's software preinstalled."""
        with self._locked():
            try:
                return bake_images(self.record, self._context(), specs, force=force)
            finally:
                clean_up(self)

    def images(self, specs: Mapping[str, NodeSpec]) -> tuple[Kept, ...]:
        """List the baked images for this cluster's template, without locking the cluster."""
        record = replace(self.record, owner=self.repository.owner)
        return list_baked(record, self._context(), specs)

    def status(self) -> Status:
        """Query the live status of the instances, SSH, the scheduler and its queues.

        This is read-only and does not lock the cluster.
        """
        return read_status(self.record, self._context())

    def pages(self) -> Sequence[Page]:
        """Return the web interfaces that the cluster serves."""
        return self._context().setup.pages(self.record)

    def update(self) -> None:
        """Refresh all node addresses with a single cloud query."""
        with self._locked():
            self._adopt(refresh_cluster(self.record, self._context()))

    def launch(self, names: Collection[str]) -> None:
        """Create instances for the named nodes without waiting for them to boot."""
        self._require_restorable_provider()
        with self._locked():
            self._adopt(create_nodes(self.record, self._context(), names))

    def destroy(self, names: Collection[str], *, wait: bool = False) -> None:
        """Destroy the named nodes' instances without removing the nodes from the cluster."""
        with self._locked():
            self._adopt(destroy_nodes(self.record, self._context(), names, wait=wait))

    @property
    def seconds_between_looks(self) -> float:
        """The effective polling interval: :attr:`polling_interval` if set, otherwise the provider's."""
        override = self._interval_override
        return self.cloud_provider.polling_interval if override is None else override

    @property
    def _interval_override(self) -> float | None:
        override = "polling_interval" in vars(self) or self.polling_interval != _DEFAULT_INTERVAL
        return self.polling_interval if override else None

    def running_instances(self) -> frozenset[str]:
        """Return the IDs of running instances, cached for one polling interval."""
        return self._instances.running()

    def preview_start(self, specs: Mapping[str, NodeSpec] | None = None) -> StartPlan:
        """Return the plan that :meth:`bring_up` would follow for `specs`, without changing anything."""
        return read_start_plan(self.record, self._context(), specs)

    def dry_run(
        self, specs: Mapping[str, NodeSpec] | None = None, *, only: Collection[str] | None = None
    ) -> StartPlan:
        """Run the checks for :meth:`bring_up` (or :meth:`grow`, if `only` is set) and return the plan."""
        from elasticluster.state.memory import MemoryStore

        has_instances = any(node.instance_id for node in self.record.nodes)
        store = self._store if has_instances else MemoryStore()  # do not persist a generated key pair
        record = replace(self.record, owner=self.record.owner or self.repository.owner)
        return check_start(record, self._context(), store.key_pair(record), specs, only)

    def preview_losses(self) -> StopImpact:
        """Return the data that :meth:`stop` would delete, and what it would keep; contacts no node."""
        return read_stop_impact(self.record, self._context())

    def preview_stop(self) -> StopPlan:
        """Return what :meth:`stop` would destroy now; changes nothing."""
        return read_stop_plan(self.record, self._context())

    # Aliases for backward compatibility.
    look_ahead = preview_start
    plan_to_stop = preview_stop
    running_machines = running_instances

    def key_pair(self) -> KeyPair:
        """Return the SSH key pair: the configured one, or the one generated for this cluster."""
        return self._store.key_pair(self.record)

    def setup_job(self, extra_args: Sequence[str] = ()) -> SetupJob:
        """Return the setup provider's input: the cluster record, SSH keys, file paths and node sizes."""
        options = StartOptions(extra_args=tuple(extra_args))
        return make_setup_job(self.record, self._context(), options)

    def update_config(self, cluster_config: Mapping[str, Any]) -> None:
        """Apply the configuration values that are safe to change on a running cluster.

        They are ``ssh_to``, ``start_timeout``, ``start_failure``, ``min_nodes``, ``ssh_probe_timeout`` and
        ``ssh_proxy_command``. Numbers may be strings, and None is treated as an empty string.

        Raises:
            ConfigurationError: a value is invalid. No changes are applied.
        """
        base, get = self._base, cluster_config.get
        self._base = replace(
            base,
            ssh_to=get("ssh_to", base.ssh_to) or "",
            start_timeout=parse_timeout("start_timeout", get("start_timeout", base.start_timeout)),
            start_failure=check_start_failure(get("start_failure", base.start_failure)),
            min_nodes=check_min_nodes(get("min_nodes", base.min_nodes), self._counts),
            login=replace(
                base.login,
                probe_timeout=parse_timeout(
                    "ssh_probe_timeout", get("ssh_probe_timeout", base.login.probe_timeout)
                ),
                proxy_command=get("ssh_proxy_command", base.login.proxy_command) or "",
            ),
        )

    def update_extra(self, values: Mapping[str, Any]) -> None:
        """Update the record's ``extra``. The next operation that passes its checks saves the change."""
        self._base = replace(self._base, extra={**self._base.extra, **values})

    @property
    def known_hosts_file(self) -> str:
        """Path of the file with the nodes' pinned host keys."""
        return self._store.known_hosts_path(self.name)

    @property
    def storage_file(self) -> str | None:
        """Path to the cluster's state file, or None if it is not stored in a file."""
        return self.repository.storage_file(self.name)

    @property
    def last_trace(self) -> Trace | None:
        """Timings for the last start, setup, resize or pause, or None if none were recorded."""
        from elasticluster.engine.timeline import read

        return read(self._store.trace_path(self.name))

    # -- internals -------------------------------------------------------------------------------

    @property
    def _counts(self) -> dict[str, int]:
        return {kind: len(nodes) for kind, nodes in self.nodes.items()}

    @property
    def _store(self) -> ClusterStore:
        return self.repository.store

    def _context(self) -> Context:
        from elasticluster.ssh.probe import ParamikoProber

        self.cloud_provider.adopt(self.record)
        return Context(
            provider=self.cloud_provider,
            prober=ParamikoProber(),
            setup=SetupPort(self),
            store=self._store,
            tell=trace.wrap_listener(self.listener),
            interval=self._interval_override,
        )

    @contextlib.contextmanager
    def _traced(self, action: str) -> Iterator[None]:
        """Lock the cluster and record a timing trace for `action`."""
        with self._locked(), trace.recording(self._store.trace_path(self.name), action):
            yield

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Lock the cluster and verify that its stored record has not changed since it was loaded.

        The store's lock excludes other processes; the thread lock serializes threads within this process.
        """
        with _thread_locks[self.repository.place, self.name], self._store.lock(self.name):
            before = self._load()
            self._require_unchanged(before)
            if not self._base.owner:
                self._base = replace(self._base, owner=self.repository.owner)
            if self._base.extra.get("volumes"):
                self.repository.pin_owner(self._base.owner)
            try:
                yield
            except BaseException:
                with contextlib.suppress(StateError):  # do not mask the original error
                    self._stored = self._load()
                    if self._stored != before:  # otherwise the caller's unsaved edits are kept
                        self._adopt(self._stored or self.record)
                raise
            self._stored = self._load()

    def _require_restorable_provider(self) -> None:
        """Reject a cloud provider that another process could not recreate in order to stop the cluster."""
        from elasticluster.providers.registry import check_storable
        from elasticluster.repository import MemRepository

        if self._cloud_provider and not isinstance(self.repository, MemRepository):
            check_storable(self._cloud_provider)

    def _load(self) -> ClusterRecord | None:
        try:
            return self._store.load(self.name)
        except ClusterNotFound:
            return None

    def _require_unchanged(self, current: ClusterRecord | None) -> None:
        if current is not None and current.uuid != self.uuid:
            raise ClusterConflict(
                f"A cluster named '{self.name}' already exists (owner: {current.owner or 'unknown'}).",
                hint="Choose another name, or load that cluster.",
            )
        if self._stored and current is None:
            raise ClusterNotFound(f"Cluster '{self.name}' has been stopped by another command.")
        if self._stored and current not in (self._stored, self.record):
            raise StateError(
                f"Cluster '{self.name}' has been modified by another command.", hint="Reload the cluster."
            )

    def _adopt_report(self, report: Report) -> Report:
        self._adopt(report.cluster)
        self.report = report
        return report

    def saved(self) -> None:
        """Mark the cluster as saved. Called by the repository after storing it."""
        self._stored = self._load()

    def _adopt(self, record: ClusterRecord) -> None:
        """Update this object from `record`, reusing the Node objects that callers may hold.

        A removed Node keeps its previous state, so that it can be added back to :attr:`nodes`.
        """
        known = self._known | {node.name: node for node in self.get_all_nodes()}
        self._base = record
        self._instances.invalidate()
        self._known = {entry.name: known.get(entry.name) or Node.of(self, entry) for entry in record.nodes}
        for name in known.keys() - self._known.keys():
            known[name].record = _without_instance(known[name].record)
        nodes: dict[str, list[Node]] = {kind: [] for kind in record.kinds}
        for entry in record.nodes:
            if entry.state is not NodeState.REMOVED:
                self._known[entry.name].record = entry
                nodes.setdefault(entry.kind, []).append(self._known[entry.name])
        for kind, members in nodes.items():
            if self.nodes.get(kind) != members:
                self.nodes[kind] = members


def _without_instance(node: NodeRecord) -> NodeRecord:
    return NodeRecord(name=node.name, spec=node.spec)


def _format_failures(report: Report) -> str:
    return "\n".join(f"  {name}: {failure}" for name, failure in report.lost.items())
