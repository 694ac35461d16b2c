"""Run engine operations while holding a cluster's lock, and keep its Node objects up to date."""

from __future__ import annotations

import contextlib
import logging
import threading
import time
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from pkgutil import resolve_name
from typing import Any, Self

from elasticluster._compat.setup_provider import LegacySetupAdapter, call_cleanup
from elasticluster.cluster._draft import Draft
from elasticluster.cluster._locks import lock_between_rounds
from elasticluster.cluster._node import Node
from elasticluster.cluster._view import ClusterView, Repository
from elasticluster.cluster._workflows.hosts import find_further_changes
from elasticluster.config.clouds import cloud_location
from elasticluster.engine import removal, resize, start, stop, trace
from elasticluster.engine.bake import Baked, Kept, bake_images, list_baked
from elasticluster.engine.configure import StartOptions, make_setup_job
from elasticluster.engine.events import Listener, ignore
from elasticluster.engine.limits.deadlines import parse_lifetime
from elasticluster.engine.limits.enforce import extend_lifetime
from elasticluster.engine.limits.ledger import Cost
from elasticluster.engine.limits.observe import read_cost
from elasticluster.engine.live import find_running_instances
from elasticluster.engine.losses import StopImpact, read_stop_impact
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import StartPlan, StopPlan
from elasticluster.engine.ports import ClusterStore, SetupJob, SetupProvider
from elasticluster.engine.removal import (
    RemovalPlan,
)
from elasticluster.engine.resize import ShrinkOptions
from elasticluster.engine.status import Status, read_status
from elasticluster.engine.timeline import Trace, read
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterError,
    ClusterLocked,
    ClusterNotFound,
    ElastiClusterError,
    StateError,
)
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    KeyPair,
    NodeRecord,
    NodeSpec,
    NodeState,
    Page,
    Report,
)
from elasticluster.providers.base import format_redacted_error
from elasticluster.providers.registry import check_storable
from elasticluster.ssh.hostkeys import lacks_pinned_keys, write_known_hosts
from elasticluster.ssh.probe import ParamikoProber
from elasticluster.state.memory import MemoryStore

log = logging.getLogger("elasticluster")

_DEFAULT_INTERVAL = 10
_thread_locks: defaultdict[tuple[str, str], threading.RLock] = defaultdict(threading.RLock)
"""Per-cluster thread locks, keyed by storage location and cluster name."""


class ClusterOperations(ClusterView):
    polling_interval: float = _DEFAULT_INTERVAL
    """Seconds between instance state polls. Unless this is changed, the provider's interval is used."""

    listener: Listener
    report: Report | None
    _default_repository: Repository | None = None
    _stored: ClusterRecord | None
    _running: tuple[float, frozenset[str]] | None  # when the instances were last listed, and their IDs

    def _initialize(self, record: ClusterRecord, repository: Repository | None) -> None:
        if repository is None:
            # Repositories import this package, so the default is loaded by name, like the providers.
            repository = self._default_repository = resolve_name("elasticluster.repository:MemRepository")()
        self.repository = repository
        self.listener = ignore
        self.report = None
        self.nodes = {}
        self._known = {}
        self._stored = None
        self._adopt(record)

    def bring_up(self, options: StartOptions) -> Report:
        """Start the nodes, configure them if `options` requests it, and report each node's outcome."""
        self._require_restorable_provider()
        self._check_setup(options)
        options = replace(self._with_defaults(options), specs=options.specs or self._specs)
        with self._traced("resume" if self.record.paused else "start"):
            return self._adopt_report(start.start_cluster(self.record, self._context(), options))

    def configure(self, options: StartOptions) -> Report:
        """Configure and verify the nodes, and report each node's outcome."""
        self._check_setup(options)
        with self._traced("setup"):
            return self._adopt_report(start.setup_cluster(self.record, self._context(), options))

    def grow(self, names: Collection[str], options: StartOptions) -> Report:
        """Start newly added nodes and join them to the running cluster."""
        self._require_restorable_provider()
        with self._traced("resize"):
            volumes = self._base.volumes
            try:
                self._check_setup(options)
                if self._stored:  # the existing workers would not mount new volumes, so those await a setup
                    self._amend(volumes=self._stored.volumes)
                report = resize.add_nodes(self.record, self._context(), names, self._with_defaults(options))
            except ElastiClusterError:
                self._adopt(self._stored or self.record.without(names))  # rejected nodes are not kept
                raise
            self._adopt_report(report)
            self._amend(volumes=volumes)
            return report

    def shrink(self, names: Collection[str], options: ShrinkOptions | None = None) -> None:
        """Remove nodes from the cluster's services, then delete their instances and records."""
        with self._traced("remove"):
            updated = resize.remove_nodes(self.record, self._context(), names, options or ShrinkOptions())
            self._adopt(updated)

    def choose(self, counts: Mapping[str, int], *, ask: bool = True) -> dict[str, str]:
        """Select the nodes to remove, given a count for each kind; return ``{node name: running jobs}``."""
        with self._locked():
            return resize.choose_nodes(self.record, self._context(), counts, ask=ask)

    def check_growth(self) -> None:
        """Raise :class:`ClusterError` if the cluster cannot grow now."""
        resize.reject_paused(self.record)

    def check_removal(self, names: Collection[str]) -> None:
        """Raise :class:`ClusterError` if any of the named nodes is essential to the cluster."""
        removal.reject_essential_removal(self.record, self._context(), names)

    def can_replace(self, names: Collection[str]) -> bool:
        """Return whether the named nodes can be replaced by adding new nodes, then removing the old.

        The cluster's setup configuration must be valid after each step.
        """
        return removal.can_replace_nodes(self.record, self._context(), names)

    def preview_removal(
        self, names: Collection[str], options: ShrinkOptions, *, defer_refusals: bool = False
    ) -> RemovalPlan:
        """Run the preflight checks for :meth:`shrink` without changing anything."""
        with self._locked():
            return removal.plan_removal(
                self.record, self._context(), names, options, defer_refusals=defer_refusals
            )

    def at_work(self) -> Mapping[str, str]:
        """Map each busy node's name to its current work, such as ``"job 17"``."""
        with self._locked():
            return removal.find_busy_nodes(self.record, self._context())

    def stop(self, force: bool = False, wait: bool = False) -> None:  # noqa: FBT001, FBT002 - documented
        """Destroy all instances and shared resources, and delete the cluster's record.

        Args:
            force: delete the record even if some instances could not be destroyed.
            wait: block until the cloud no longer lists the instances.

        Raises:
            ClusterError: some resources may remain. The record is kept unless `force` is set.
        """
        with self._locked():
            failures = stop.stop_cluster(self.record, self._context(), force=force, wait=wait)
            if not failures or force:
                nodes = (_without_instance(node.record) for node in self.get_all_nodes())
                self._adopt(replace(self.record, nodes=tuple(nodes), ready=False, cloud_account=""))
                self._clean_up()
        if failures:
            hint = "Its record was deleted anyway." if force else "Its record was kept; run `stop` again."
            if self.record.uses_existing_hosts and not force:
                hint += " If a host will not return at this address, add `--force` and release it manually."
            lines = "\n".join(f"  {name}: {reason}" for name, reason in failures.items())
            raise ClusterError(f"Cluster '{self.name}' could not be stopped completely:\n{lines}", hint=hint)

    def pause_nodes(self, names: Collection[str]) -> None:
        """Stop the named nodes' instances, keeping their disks."""
        with self._traced("pause"):
            self._adopt(stop.pause_cluster_nodes(self.record, self._context(), names))

    def bake(self, specs: Mapping[str, NodeSpec], *, force: bool = False) -> tuple[Baked, ...]:
        """Build node images with the template's software preinstalled."""
        with self._locked():
            try:
                return bake_images(self.record, self._context(), specs, force=force)
            finally:
                self._clean_up()

    def images(self, specs: Mapping[str, NodeSpec]) -> tuple[Kept, ...]:
        """List the baked images for this cluster's template, without locking the cluster."""
        record = replace(self.record, owner=self.repository.owner)
        return list_baked(record, self._context(), specs)

    def status(self) -> Status:
        """Query the live status of the instances, SSH, the scheduler and its queues.

        This is read-only and does not lock the cluster.
        """
        return read_status(self.record, self._context())

    def estimate_cost(self) -> Cost:
        """Estimate the hourly and total cost of the instances, without locking the cluster."""
        return read_cost(self.record, self._context())

    def extend(self, duration: str | float) -> Mapping[str, str]:
        """Extend the lifetime by a duration such as ``"4h"``, or by a number of seconds.

        Returns:
            an error for each node that could not be reached.

        Raises:
            UsageError: the duration is invalid, or the cluster has no lifetime.
            LimitError: the cluster is paused or its coordinator is unreachable; nothing was changed.
        """
        seconds = parse_lifetime(duration)
        with self._locked():
            record, missed = extend_lifetime(self.record, self._context(), seconds)
            self._adopt(record)
        return missed

    def pages(self) -> Sequence[Page]:
        """Return the web interfaces that the cluster serves."""
        return self._context().setup.pages(self.record)

    def update(self) -> None:
        """Refresh all node addresses with a single cloud query."""
        with self._locked():
            self._adopt(start.refresh_cluster(self.record, self._context()))

    def reload(self) -> None:
        """Read the stored record again, discarding unsaved changes.

        Raises:
            ClusterNotFound: the cluster has been stopped, or was never started.
        """
        with self._thread_lock:
            record = self._load()
            if record is None or record.uuid != self.uuid:
                raise ClusterNotFound(f"Cluster '{self.name}' has been stopped or was never started.")
            previous = self._stored or self._base
            if record.setup != previous.setup:
                self._setup_provider = None
            if record.cloud != previous.cloud:
                self._cloud_access = _carry_over_secrets(self.cloud_access, record.cloud)
                self._cloud_provider = None
            self._specs = {}
            self._adopt(record)._stored = record

    def launch(self, names: Collection[str]) -> None:
        """Create instances for the named nodes without waiting for them to boot."""
        self._require_restorable_provider()
        with self._locked():
            self._adopt(start.create_nodes(self.record, self._context(), names))

    def destroy(self, names: Collection[str], *, wait: bool = False) -> None:
        """Destroy the named nodes' instances without removing the nodes from the cluster."""
        with self._locked():
            self._adopt(stop.destroy_nodes(self.record, self._context(), names, wait=wait))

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
        now = time.monotonic()
        if self._running is None or now - self._running[0] >= self.seconds_between_looks:
            provider = self.cloud_provider
            provider.adopt(self.record)
            running, moved = find_running_instances(self.record, provider, provider.is_instance_running)
            if moved:
                with contextlib.suppress(ClusterLocked):  # the lock holder will update the addresses
                    self.update()
            self._running = now, running
        return self._running[1]

    def preview_start(self, specs: Mapping[str, NodeSpec] | None = None) -> StartPlan:
        """Return the plan that :meth:`bring_up` would follow for `specs`, without changing anything."""
        return start.read_start_plan(self.record, self._context(), specs or self._specs)

    def dry_run(
        self, specs: Mapping[str, NodeSpec] | None = None, *, only: Collection[str] | None = None
    ) -> StartPlan:
        """Run the preflight checks for :meth:`bring_up` and return the plan.

        If `only` is set, run the checks for :meth:`grow` instead.
        """
        return Draft(self).dry_run(specs or (self._specs if only is None else None), only=only)

    def preview_losses(self) -> StopImpact:
        """Describe the data that :meth:`stop` would delete and the resources it would keep.

        No nodes are contacted.
        """
        return read_stop_impact(self.record, self._context())

    def preview_stop(self) -> StopPlan:
        """Return the plan that :meth:`stop` would follow, without changing anything."""
        return stop.read_stop_plan(self.record, self._context())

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
        return read(self._store.trace_path(self.name))

    @property
    def _store(self) -> ClusterStore:
        return self.repository.store

    @property
    def _thread_lock(self) -> threading.RLock:
        return _thread_locks[self.repository.place, self.name]

    def _context(self, draft: Draft | None = None) -> Context:
        source = draft or self
        source.cloud_provider.adopt(source.record)
        return Context(
            provider=source.cloud_provider,
            prober=ParamikoProber(),
            load_setup=source._load_setup,
            store=self._store,
            tell=trace.wrap_listener(self.listener),
            interval=self._interval_override,
        )

    def _load_setup(self) -> SetupProvider:
        return self._adapt_setup(self.setup_provider if self.can_be_set_up else None)

    def _adapt_setup(self, provider: Any) -> SetupProvider:
        return provider if isinstance(provider, SetupProvider) else LegacySetupAdapter(provider, self._adopt)

    def _clean_up(self) -> None:
        try:
            if self.can_be_set_up:
                call_cleanup(self.setup_provider, self)
        except Exception as error:  # noqa: BLE001 - a broken or missing provider must not fail `stop`
            reason = format_redacted_error(error, self._setup_provider)
            log.warning("Setup provider cleanup failed for cluster '%s': %s", self.name, reason)

    @contextlib.contextmanager
    def _traced(self, action: str) -> Iterator[None]:
        """Lock the cluster and record a timing trace for `action`."""
        with self._locked(), trace.recording(self._store.trace_path(self.name), action):
            self._store.check_upgrade(self._base)
            yield

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Lock the cluster and verify that its stored record has not changed since it was loaded.

        The store's lock excludes other processes; the thread lock serializes threads within this process.
        """
        with self._thread_lock, lock_between_rounds(self._store, self._base, self.listener):
            before = self._load()
            if before and before.elastic and before != self._stored and self._is_unedited(before.uuid):
                self.reload()  # an autoscaler changes the record at any time
            self._require_unchanged(before)
            if before and lacks_pinned_keys(before, self.known_hosts_file):
                with contextlib.suppress(StateError):  # a full disk must not prevent `stop`
                    write_known_hosts(before, self.known_hosts_file)
            if not self._base.owner:
                self._base = replace(self._base, owner=self.repository.owner)
            if self._base.volumes:
                self.repository.pin_owner(self._base.owner)
            try:
                yield
            except BaseException:
                with contextlib.suppress(StateError):  # do not mask the original error
                    self._stored = self._load()
                    if self._stored != before:  # otherwise the caller's unsaved edits are kept
                        self._adopt(self._stored or self.record)
                raise
            self.saved()

    def _is_unedited(self, uuid: str) -> bool:
        """Return whether this object is a copy of the given stored cluster, with no unsaved changes."""
        stored, record = self._stored, self.record
        if stored is None or stored.uuid != uuid or len(stored.nodes) != len(record.nodes):
            return False
        same_nodes = all(stored.node(node.name) == node for node in record.nodes)
        return same_nodes and replace(record, nodes=stored.nodes) == stored

    def _require_restorable_provider(self) -> None:
        """Raise an error if another process could not recreate the cloud provider.

        That process would be unable to stop the cluster.
        """
        if self._cloud_provider and not isinstance(self._store, MemoryStore):
            check_storable(self._cloud_provider)

    def _check_setup(self, options: StartOptions) -> None:
        """Reject a setup that cannot work, before any node is created or the record is saved."""
        from elasticluster.setup.arguments import require_usable_mode

        if options.configure:
            require_usable_mode(self.record.setup, options.extra_args)
        if self._stored and self._stored.setup != self._base.setup:
            find_further_changes(self, Draft(self))  # raises if the edits conflict with an existing host

    def _with_defaults(self, options: StartOptions) -> StartOptions:
        if options.stop_on_failure is not None:
            return options
        return replace(options, stop_on_failure=self.start_failure == "stop")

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
        if isinstance(self._store, MemoryStore):
            self._store.objects[self.name] = self
        self._stored = self._load()

    def _adopt(self, record: ClusterRecord) -> Self:
        """Update this object from `record`, reusing the Node objects that callers may hold.

        A removed Node keeps its previous state, so that it can be added back to :attr:`nodes`.
        """
        known = self._known | {node.name: node for node in self.get_all_nodes()}
        self._base = record
        self._running = None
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
        return self


def _without_instance(node: NodeRecord) -> NodeRecord:
    return NodeRecord(name=node.name, spec=node.spec)


def _carry_over_secrets(access: ComponentRef, stored: ComponentRef) -> ComponentRef:
    """Return the `stored` cloud settings with their missing secrets copied from `access`.

    Nothing is copied if the two refer to different providers or locations.
    """
    if access.type != stored.type or cloud_location(access) != cloud_location(stored):
        return stored
    secrets = {name: access.args.get(name) for name, value in stored.args.items() if value is None}
    return replace(stored, args={**stored.args, **secrets})
