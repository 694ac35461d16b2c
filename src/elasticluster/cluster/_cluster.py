"""A cluster, as users of the Python API see it."""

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
    existing_keys,
    in_either_order,
    least_numbers_of,
    seconds_of,
    start_failure_of,
)
from elasticluster.cluster._instance_cache import InstanceCache
from elasticluster.cluster._node import Node
from elasticluster.cluster._setup import SetupPort, clean_up
from elasticluster.cluster._view import ClusterView, component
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
    refuse_essential,
)
from elasticluster.engine.resize import (
    ShrinkOptions,
    add_nodes,
    choose_nodes,
    refuse_paused,
    remove_nodes,
)
from elasticluster.engine.rollback import begun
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
"""Held by the thread that works on a cluster, by place and name."""


class Cluster(ClusterView):
    """A cluster: add nodes, start them, configure them, use them, stop them.

    Two orders of arguments are understood: the one below, and that of 2016, ``Cluster(name,
    cloud_provider, setup_provider, user_key_name, user_key_public, user_key_private, repository=None)``.
    Either may be mixed with keywords. They are told by the second argument: a text, or not.

    Args:
        name: unique name of the cluster.
        user_key_name: name of the SSH key pair on the cloud.
        user_key_public: path of the public key. Where the default files do not exist, a key pair is
            made for the cluster.
        user_key_private: path of the private key.
        cloud_provider: access to the cloud.
        setup_provider: configures the nodes.
        availability_zone: where in the cloud; empty: the cloud decides.
        repository: where the cluster is remembered; in memory if None.
        start_timeout: seconds that all instances may take to run, and again to answer SSH. Nodes that
            take longer are marked as down; see also `start_failure`.
        ssh_probe_timeout: seconds that one SSH attempt may take.
        ssh_proxy_command: ``ssh -o ProxyCommand``.
        thread_pool_max_size: kept for old programs, without effect; see :meth:`start`.
        **extra: kept with the cluster. ``template``, ``ssh_to`` and ``start_failure`` (``keep`` or ``stop``:
            what becomes of instances made by a :meth:`start` that fails) have a meaning.

    Attributes:
        nodes: for each kind, the list of its nodes.
        report: how the last :meth:`start` or :meth:`setup` of this object ended; None before.
        listener: called with what happens meanwhile (:mod:`elasticluster.engine.events`).

    Raises:
        ConfigurationError: no cluster can be called that, `start_failure` is neither, or a number of seconds
            is none.
    """

    @in_either_order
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
        public, private = existing_keys(user_key_public, user_key_private)
        record = ClusterRecord(
            uuid=new_uuid(),
            name=check_cluster_name(name),
            template=extra.pop("template", name),
            created=time.time(),
            cloud=component(cloud_provider),
            setup=component(setup_provider),
            login=Login(
                user_key_name=user_key_name,
                user_key_public=public,
                user_key_private=private,
                proxy_command=ssh_proxy_command,
                probe_timeout=seconds_of("ssh_probe_timeout", ssh_probe_timeout),
            ),
            ssh_to=extra.pop("ssh_to", None) or "",
            start_timeout=seconds_of("start_timeout", self._chosen_timeout(start_timeout)),
            start_failure=start_failure_of(extra.pop("start_failure", "keep")),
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
        """Add a node; nothing is started.

        Args:
            kind: kind of node: letters, digits and hyphens, not ending in a digit.
            image_id: image to boot.
            image_user: user to log in as.
            flavor: size.
            security_group: firewall rules.
            image_userdata: shell script run once as root after boot.
            name: name of the node; the next free one of its kind if None.
            **extra: further provider-specific keys.

        Returns:
            the new node.

        Raises:
            ValueError: `kind` or `name` cannot be (part of) a host name, or a node is called that already.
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
        self._add(spec, name or self._naming(kind).new(kind))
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
        for name in map(str.lower, names):  # host names do not tell upper from lower case
            if name in taken:
                raise ValueError(f"cluster '{self.name}' has a node called '{name}' already")
            check_node_name(name)
            self.nodes.setdefault(spec.kind, []).append(Node.of(self, NodeRecord(name=name, spec=spec)))

    def add_specified(self, spec: NodeSpec, count: int, min_count: int | None = None) -> list[str]:
        """Add `count` nodes made of `spec`, of which `min_count` are enough; return their names."""
        if count < 0:
            raise ValueError(f"expected a number of nodes to add, not {count}")
        naming = self._naming(spec.kind)
        names = [naming.new(spec.kind).lower() for _ in range(count)]
        self._add(spec, *names)
        if min_count is not None:
            self._base = replace(self._base, min_nodes={**self._base.min_nodes, spec.kind: min_count})
        return names

    def describe(
        self, *, cloud: ComponentRef, setup: ComponentRef, login: Login, access: ComponentRef | None = None
    ) -> None:
        """Say which providers and login this cluster uses, as read from a configuration."""
        self._base = replace(self._base, cloud=cloud, setup=setup, login=login)
        self._cloud_access = access

    def _naming(self, kind: str) -> NodeNamingPolicy:
        naming = NodeNamingPolicy()
        for node in self.record.nodes:  # a node of another kind may have been given such a name
            with contextlib.suppress(ValueError):
                if naming.parse(node.name)["kind"] == kind.lower():
                    naming.use(kind, node.name)
        return naming

    def remove_node(self, node: Node, stop: bool = False) -> None:  # noqa: FBT001, FBT002 - documented
        """Remove a node from the cluster; its instance goes on running unless `stop`.

        Then :meth:`Node.stop` destroys the instance, and so does :meth:`stop` of the cluster. The name is
        free again after that. The cluster's services are not told; :meth:`shrink` does that first.

        Raises:
            NodeNotFound: it is none of this cluster's nodes (any more).
        """
        if node not in self.nodes.get(node.kind, []):
            raise NodeNotFound(f"{node.name} is no node of cluster '{self.name}'.")
        with self._locked():
            if stop and begun(node.record):
                self.shrink([node.name], ShrinkOptions(configure=False, discard_data=True))
            else:
                self.nodes[node.kind] = [one for one in self.nodes[node.kind] if one is not node]
                self._adopt(self.record.without(()))
                if self._stored:
                    self.repository.save_or_update(self)

    # -- life ------------------------------------------------------------------------------------

    polling_interval: float = _DEFAULT_INTERVAL
    """How often to ask a cloud for the state of nodes, in seconds; a provider may know better."""

    repository: AbstractClusterRepository
    listener: Listener
    report: Report | None
    _stored: ClusterRecord | None
    _instances: InstanceCache

    def start(self, min_nodes: Mapping[str, int] | None = None, max_concurrent_requests: int = 0) -> None:
        """Make all instances and wait until SSH login works on each.

        Nodes that do not come up in time are marked as down. Nothing is destroyed, unless the cluster was
        made with ``start_failure="stop"``: if there are not enough nodes in the end, what this call made is
        destroyed again.

        Args:
            min_nodes: for each kind, the number of nodes to be content with; all of them if missing.
            max_concurrent_requests: create calls at the same time; 0: four for each processor, 1 or
                less: one instance after another.

        Raises:
            ClusterSizeError: fewer nodes than `min_nodes` came up.
            ConfigurationError: `min_nodes` asks for more nodes than there are.
            ElastiClusterError: nothing could be begun.
        """
        if min_nodes is not None:
            self._base = replace(self._base, min_nodes=least_numbers_of(min_nodes, self._counts))
        options = StartOptions(
            configure=False,
            stop_on_failure=self.start_failure == "stop",
            max_parallel=max_concurrent_requests,
        )
        report = self.bring_up(options)
        if report.verdict is Verdict.NOT_READY:
            raise ClusterSizeError(
                f"Cluster '{self.name}' is not ready: {report.error}.", hint=_reasons(report)
            )

    def bring_up(self, options: StartOptions) -> Report:
        """Start and, unless `options` say otherwise, configure; return one outcome a node."""
        self._require_lasting_provider()
        paused = any(node.state is NodeState.PAUSED for node in self.record.nodes)
        with self._traced("resume" if paused else "start"):
            return self._adopt_report(start_cluster(self.record, self._context(), options))

    def setup(self, extra_args: Sequence[str] = ()) -> bool:
        """Configure the nodes and check that they work. Safe to repeat.

        Args:
            extra_args: further arguments for the configuration tool.

        Returns:
            whether enough nodes are usable now; :attr:`report` says more.
        """
        report = self.configure(StartOptions(extra_args=tuple(extra_args)))
        return report.verdict is not Verdict.NOT_READY

    def configure(self, options: StartOptions) -> Report:
        """Configure the nodes and check that they work; return one outcome a node."""
        with self._traced("setup"):
            return self._adopt_report(setup_cluster(self.record, self._context(), options))

    def grow(self, names: Collection[str], options: StartOptions) -> Report:
        """Make nodes that were added, and take them into the cluster's services; the others go on."""
        self._require_lasting_provider()
        with self._traced("resize"):
            try:
                return self._adopt_report(add_nodes(self.record, self._context(), names, options))
            except ElastiClusterError:
                self._adopt(self._stored or self.record.without(names))  # rejected nodes are not kept
                raise

    def shrink(self, names: Collection[str], options: ShrinkOptions | None = None) -> None:
        """Take nodes out of the cluster's services, destroy their instances, and forget them."""
        with self._traced("remove"):
            after = remove_nodes(self.record, self._context(), names, options or ShrinkOptions())
            self._adopt(after)

    def choose(self, counts: Mapping[str, int], *, ask: bool = True) -> dict[str, str]:
        """Choose which nodes to remove, as :func:`elasticluster.engine.resize.choose` does."""
        with self._locked():
            return choose_nodes(self.record, self._context(), counts, ask=ask)

    def check_growth(self) -> None:
        """Raise :class:`ClusterError` if the cluster cannot grow now."""
        refuse_paused(self.record)

    def check_removal(self, names: Collection[str]) -> None:
        """Raise :class:`ClusterError` if the cluster cannot do without some nodes."""
        refuse_essential(self.record, self._context(), names)

    def can_replace(self, names: Collection[str]) -> bool:
        """Return whether adding new nodes and then removing these would keep the cluster valid."""
        return can_replace_nodes(self.record, self._context(), names)

    def preview_removal(
        self, names: Collection[str], options: ShrinkOptions, *, defer_refusals: bool = False
    ) -> RemovalPlan:
        """Run the checks that :meth:`shrink` begins with; changes nothing."""
        with self._locked():
            return plan_removal(self.record, self._context(), names, options, defer_refusals=defer_refusals)

    def at_work(self) -> Mapping[str, str]:
        """Return what nodes are at work on (``"job 17"``), by name; idle ones are left out."""
        with self._locked():
            return find_busy_nodes(self.record, self._context())

    def stop(self, force: bool = False, wait: bool = False) -> None:  # noqa: FBT001, FBT002 - documented
        """Destroy all instances and what they shared, and forget the cluster.

        Args:
            force: forget it even if some instances could not be destroyed.
            wait: return only when the cloud does not list them any more.

        Raises:
            ClusterError: something may still exist; the cluster is kept unless `force`.
        """
        with self._locked():
            failures = stop_cluster(self.record, self._context(), force=force, wait=wait)
            if not failures or force:
                nodes = (_without_instance(node.record) for node in self.get_all_nodes())
                self._adopt(without_account(replace(self.record, nodes=tuple(nodes), ready=False)))
                clean_up(self)
        if failures:
            kept = "It was forgotten all the same." if force else "The cluster is kept; try `stop` again."
            lines = "\n".join(f"  {name}: {reason}" for name, reason in failures.items())
            raise ClusterError(f"Cluster '{self.name}' could not be stopped completely:\n{lines}", hint=kept)

    def pause(self) -> None:
        """Stop all instances and keep their disks, so that :meth:`resume` can start them again."""
        self.pause_nodes([node.name for node in self.get_all_nodes()])

    def pause_nodes(self, names: Collection[str]) -> None:
        """Stop the instances of some nodes and keep their disks."""
        with self._traced("pause"):
            self._adopt(pause_cluster_nodes(self.record, self._context(), names))

    def resume(self) -> None:
        """Start paused instances again and wait for SSH login; their addresses may have changed."""
        self.start()

    def bake(self, specs: Mapping[str, NodeSpec], *, force: bool = False) -> tuple[Baked, ...]:
        """Make images for the nodes of this cluster's template; see :func:`elasticluster.images.bake`."""
        with self._locked():
            try:
                return bake_images(self.record, self._context(), specs, force=force)
            finally:
                clean_up(self)

    def images(self, specs: Mapping[str, NodeSpec]) -> tuple[Kept, ...]:
        """Return the images for the nodes of this cluster's template; takes no lock."""
        record = replace(self.record, owner=self.repository.owner)
        return list_baked(record, self._context(), specs)

    def status(self) -> Status:
        """Return how the cluster is at this moment: its instances, SSH, its scheduler and queues.

        Changes and stores nothing, and takes no lock.
        """
        return read_status(self.record, self._context())

    def pages(self) -> Sequence[Page]:
        """Return the web pages of the cluster's systems."""
        return self._context().setup.pages(self.record)

    def update(self) -> None:
        """Read the addresses of all nodes again, with one call."""
        with self._locked():
            self._adopt(refresh_cluster(self.record, self._context()))

    def launch(self, names: Collection[str]) -> None:
        """Make the instances of some nodes and do not wait for them."""
        self._require_lasting_provider()
        with self._locked():
            self._adopt(create_nodes(self.record, self._context(), names))

    def destroy(self, names: Collection[str], *, wait: bool = False) -> None:
        """Destroy the instances of some nodes; the nodes stay in the cluster, unless they were removed."""
        with self._locked():
            self._adopt(destroy_nodes(self.record, self._context(), names, wait=wait))

    @property
    def seconds_between_looks(self) -> float:
        """Seconds between looks at instances: :attr:`polling_interval` if set, else as the provider likes."""
        chosen = self._chosen_interval
        return self.cloud_provider.polling_interval if chosen is None else chosen

    @property
    def _chosen_interval(self) -> float | None:
        chosen = "polling_interval" in vars(self) or self.polling_interval != _DEFAULT_INTERVAL
        return self.polling_interval if chosen else None

    def running_instances(self) -> frozenset[str]:
        """Return the ids of the running instances, as of at most one polling interval ago."""
        return self._instances.running()

    def preview_start(self, specs: Mapping[str, NodeSpec] | None = None) -> StartPlan:
        """Return what :meth:`bring_up` would do now with such `specs` in its options; changes nothing."""
        return read_start_plan(self.record, self._context(), specs)

    def dry_run(
        self, specs: Mapping[str, NodeSpec] | None = None, *, only: Collection[str] | None = None
    ) -> StartPlan:
        """Run the checks of :meth:`bring_up`, or of :meth:`grow` for the nodes `only`; return the plan."""
        from elasticluster.state.memory import MemoryStore

        begun = any(node.instance_id for node in self.record.nodes)
        store = self._store if begun else MemoryStore()  # a new key pair is not kept
        record = replace(self.record, owner=self.record.owner or self.repository.owner)
        return check_start(record, self._context(), store.key_pair(record), specs, only)

    def preview_losses(self) -> StopImpact:
        """Return the data that :meth:`stop` would delete, and what it would keep; contacts no node."""
        return read_stop_impact(self.record, self._context())

    def preview_stop(self) -> StopPlan:
        """Return what :meth:`stop` would destroy now; changes nothing."""
        return read_stop_plan(self.record, self._context())

    # names of the first release
    look_ahead = preview_start
    plan_to_stop = preview_stop
    running_machines = running_instances

    def key_pair(self) -> KeyPair:
        """Return the key pair to log in with: the one named, or the cluster's own."""
        return self._store.key_pair(self.record)

    def setup_job(self, extra_args: Sequence[str] = ()) -> SetupJob:
        """Return what a setup provider works on: the cluster with its keys, files and sizes."""
        options = StartOptions(extra_args=tuple(extra_args))
        return make_setup_job(self.record, self._context(), options)

    def update_config(self, cluster_config: Mapping[str, Any]) -> None:
        """Take over those configuration values that are safe to change on a running cluster.

        They are ``ssh_to``, ``start_timeout``, ``start_failure``, ``min_nodes``, ``ssh_probe_timeout`` and
        ``ssh_proxy_command``. Numbers may be texts, and None is as good as an empty text.

        Raises:
            ConfigurationError: a value cannot be that; nothing is taken over then.
        """
        base, value_of = self._base, cluster_config.get
        self._base = replace(
            base,
            ssh_to=value_of("ssh_to", base.ssh_to) or "",
            start_timeout=seconds_of("start_timeout", value_of("start_timeout", base.start_timeout)),
            start_failure=start_failure_of(value_of("start_failure", base.start_failure)),
            min_nodes=least_numbers_of(value_of("min_nodes", base.min_nodes), self._counts),
            login=replace(
                base.login,
                probe_timeout=seconds_of(
                    "ssh_probe_timeout", value_of("ssh_probe_timeout", base.login.probe_timeout)
                ),
                proxy_command=value_of("ssh_proxy_command", base.login.proxy_command) or "",
            ),
        )

    def update_extra(self, values: Mapping[str, Any]) -> None:
        """Set entries of the record's ``extra``; the next operation that is accepted stores them."""
        self._base = replace(self._base, extra={**self._base.extra, **values})

    @property
    def known_hosts_file(self) -> str:
        """Path of the file with the nodes' pinned host keys."""
        return self._store.known_hosts_path(self.name)

    @property
    def storage_file(self) -> str | None:
        """Path of the file that the cluster is remembered in; None if it is not in a file (yet)."""
        return self.repository.storage_file(self.name)

    @property
    def last_trace(self) -> Trace | None:
        """What took how long when the cluster was last started, set up, resized or paused; None: unknown."""
        from elasticluster.engine.timeline import read

        return read(self._store.trace_path(self.name))

    # -- inside ----------------------------------------------------------------------------------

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
            tell=trace.heard(self.listener),
            interval=self._chosen_interval,
        )

    @contextlib.contextmanager
    def _traced(self, action: str) -> Iterator[None]:
        """Keep others off the cluster, and record what takes how long."""
        with self._locked(), trace.recording(self._store.trace_path(self.name), action):
            yield

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Keep others off the cluster, and make sure that none has changed it since it was read.

        The store's lock keeps processes apart; threads of this one wait for each other.
        """
        with _thread_locks[self.repository.place, self.name], self._store.lock(self.name):
            before = self._load()
            self._refuse_if_changed(before)
            if not self._base.owner:
                self._base = replace(self._base, owner=self.repository.owner)
            if self._base.extra.get("volumes"):
                self.repository.pin_owner(self._base.owner)
            try:
                yield
            except BaseException:
                with contextlib.suppress(StateError):  # it would take the place of the error itself
                    self._stored = self._load()
                    if self._stored != before:  # otherwise the caller's unsaved edits are kept
                        self._adopt(self._stored or self.record)
                raise
            self._stored = self._load()

    def _require_lasting_provider(self) -> None:
        """Refuse a cloud provider that another process could not create again to stop the cluster."""
        from elasticluster.providers.registry import check_lasting
        from elasticluster.repository import MemRepository

        if self._cloud_provider and not isinstance(self.repository, MemRepository):
            check_lasting(self._cloud_provider)

    def _load(self) -> ClusterRecord | None:
        try:
            return self._store.load(self.name)
        except ClusterNotFound:
            return None

    def _refuse_if_changed(self, now: ClusterRecord | None) -> None:
        if now is not None and now.uuid != self.uuid:
            raise ClusterConflict(
                f"There is another cluster called '{self.name}', started by {now.owner or 'somebody'}.",
                hint="Choose another name, or load that cluster.",
            )
        if self._stored and now is None:
            raise ClusterNotFound(f"Cluster '{self.name}' was stopped by another command meanwhile.")
        if self._stored and now not in (self._stored, self.record):
            raise StateError(
                f"Cluster '{self.name}' was changed by another command meanwhile.", hint="Load it again."
            )

    def _adopt_report(self, report: Report) -> Report:
        self._adopt(report.cluster)
        self.report = report
        return report

    def saved(self) -> None:
        """Note that this object has just been stored as it is; called by its repository."""
        self._stored = self._load()

    def _adopt(self, record: ClusterRecord) -> None:
        """Make this object show `record`, keeping the objects that users may hold.

        A removed node keeps its state there, so that it can be put back into :attr:`nodes`.
        """
        known = self._known | {node.name: node for node in self.get_all_nodes()}
        self._base = record
        self._instances.forget()
        self._known = {each.name: known.get(each.name) or Node.of(self, each) for each in record.nodes}
        for name in known.keys() - self._known.keys():
            known[name].record = _without_instance(known[name].record)
        nodes: dict[str, list[Node]] = {kind: [] for kind in record.kinds}
        for each in record.nodes:
            if each.state is not NodeState.REMOVED:
                self._known[each.name].record = each
                nodes.setdefault(each.kind, []).append(self._known[each.name])
        for kind, now in nodes.items():
            if self.nodes.get(kind) != now:
                self.nodes[kind] = now


def _without_instance(node: NodeRecord) -> NodeRecord:
    return NodeRecord(name=node.name, spec=node.spec)


def _reasons(report: Report) -> str:
    return "\n".join(f"  {name}: {failure}" for name, failure in report.lost.items())
