"""The single steps that a cluster offers to programs and workflows."""

from __future__ import annotations

import contextlib
import logging
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from elasticluster.cluster import _managed
from elasticluster.cluster._draft import Draft
from elasticluster.cluster._history.losses import log_status_losses
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._mirror.client import Mirror
from elasticluster.cluster._node import Node
from elasticluster.cluster._stored import StoredCluster, without_instance
from elasticluster.cluster._usage.collect import Collector, checkpoint
from elasticluster.cluster._usage.report import Usage, read_usage
from elasticluster.cluster._workflows.hosts import find_further_changes
from elasticluster.engine import resize, start, stop
from elasticluster.engine.configure import StartOptions, make_setup_job
from elasticluster.engine.images.bake import Baked, Kept, bake_images, list_baked
from elasticluster.engine.images.cache import destroy_leftover_builders
from elasticluster.engine.inspection.live import find_running_instances
from elasticluster.engine.inspection.status import Status
from elasticluster.engine.limits.deadlines import parse_lifetime
from elasticluster.engine.limits.enforce import extend_lifetime
from elasticluster.engine.limits.ledger import Cost, as_incomplete
from elasticluster.engine.limits.observe import read_cost
from elasticluster.engine.plan import StartPlan, StopPlan
from elasticluster.engine.ports import SetupJob
from elasticluster.engine.progress.timeline import Trace, read
from elasticluster.engine.removal import checks as removal
from elasticluster.engine.removal.checks import (
    RemovalPlan,
)
from elasticluster.engine.removal.losses import StopImpact, read_stop_impact
from elasticluster.engine.resize import ShrinkOptions
from elasticluster.exceptions import (
    ClusterError,
    ClusterLocked,
    ElastiClusterError,
)
from elasticluster.model import (
    KeyPair,
    NodeRecord,
    NodeSpec,
    Page,
    Report,
)
from elasticluster.naming import NodeNamingPolicy, check_node_name
from elasticluster.providers.base import format_redacted_error
from elasticluster.providers.legacy_setup import call_cleanup
from elasticluster.providers.registry import check_storable
from elasticluster.state.memory import MemoryStore

log = logging.getLogger("elasticluster")


class ClusterOperations(StoredCluster):
    @contextlib.contextmanager
    def _traced(self, action: str, nodes: Collection[str] = ()) -> Iterator[None]:
        with super()._traced(action, nodes):
            yield
            checkpoint(self)

    @contextlib.contextmanager
    def _recorded(self, action: str, nodes: Collection[str] = ()) -> Iterator[Recorder]:
        with super()._recorded(action, nodes) as recorder:
            if action != "stop":
                _managed.upgrade(self)
            yield recorder

    def _add(self, spec: NodeSpec, *names: str) -> None:
        taken = {node.name for node in self.record.nodes}
        self._specs = {kind: own for kind, own in self._specs.items() if kind != spec.kind or own == spec}
        for name in map(str.lower, names):  # host names are case-insensitive
            if name in taken:
                raise ValueError(f"cluster '{self.name}' already has a node named '{name}'")
            check_node_name(name)
            self.nodes.setdefault(spec.kind, []).append(Node.of(self, NodeRecord(name=name, spec=spec)))

    def add_specified(self, spec: NodeSpec, count: int, min_count: int | None = None) -> list[str]:
        """Add `count` nodes with the given spec and return their names.

        If `min_count` is given, it becomes the minimum node count for that kind.
        """
        if count < 0:
            raise ValueError(f"expected 0 or more nodes to add, not {count}")
        naming = self._naming_policy(spec.kind)
        names = [naming.new(spec.kind).lower() for _ in range(count)]
        self._add(spec, *names)
        if min_count is not None:
            self._base = replace(self._base, min_nodes={**self._base.min_nodes, spec.kind: min_count})
        return names

    def _naming_policy(self, kind: str) -> NodeNamingPolicy:
        naming = NodeNamingPolicy()
        for node in self.record.nodes:  # check all kinds, since any node can have a custom name
            with contextlib.suppress(ValueError):
                if naming.parse(node.name)["kind"] == kind.lower():
                    naming.use(kind, node.name)
        return naming

    def bring_up(self, options: StartOptions) -> Report:
        """Start the nodes, configure them if `options` requests it, and report each node's outcome."""
        self._require_restorable_provider()
        self._check_setup(options)
        options = replace(self._with_defaults(options), specs=options.specs or self._specs)
        with self._traced("resume" if self.record.paused else "start"):
            context = _managed.guard(self._context())
            report = self._adopt_report(start.start_cluster(self.record, context, options))
            report = _managed.finish(self, report, options)
        Recorder(self).prune()
        return report

    def configure(self, options: StartOptions) -> Report:
        """Configure and verify the nodes, and report each node's outcome."""
        self._check_setup(options)
        with self._traced("setup"):
            context = _managed.guard(self._context())
            report = self._adopt_report(start.setup_cluster(self.record, context, options))
            return _managed.finish(self, report, options)

    def grow(self, names: Collection[str], options: StartOptions) -> Report:
        """Start newly added nodes and join them to the running cluster."""
        self._require_restorable_provider()
        with self._traced("resize", names):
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
            _managed.renew(self)  # the template may have a longer lifetime
            self._amend(volumes=volumes)
            return report

    def shrink(self, names: Collection[str], options: ShrinkOptions | None = None) -> None:
        """Remove nodes from the cluster's services, then delete their instances and records."""
        with self._traced("remove", names):
            updated = resize.remove_nodes(self.record, self._context(), names, options or ShrinkOptions())
            self._adopt(updated)

    def choose(self, counts: Mapping[str, int], *, ask: bool = True) -> dict[str, str]:
        """Select the nodes to remove, given a count for each kind; return ``{node name: running jobs}``."""
        with self._locked():
            return resize.choose_nodes(self.record, self._context(), counts, ask=ask)

    def _check_frontend(self) -> None:
        """If the record is on the frontend, raise the error with which a resize would be refused."""
        if self._base.stored_on:
            with self._locked():
                Mirror(self).check_resize()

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
        with self._seized(force=force), self._recorded("stop") as recorder:
            recorder.enabled &= self._stored is not None  # otherwise it was stopped already, or never started
            recorder.save_snapshot(self.record)
            context = self._context()
            record = as_incomplete(self.record) if self._pull() else self.record
            collector = Collector(self.history, record, context)
            failures = stop.stop_cluster(
                record, context, force=force, wait=wait, recorder=collector, remote=Mirror(self)
            )
            destroy_leftover_builders(record, context)
            if not failures or force:
                nodes = (without_instance(node.record) for node in self.get_all_nodes())
                self._adopt(replace(self.record, nodes=tuple(nodes), ready=False, cloud_account=""))
                self._forget_autoscaler()
                self._clean_up()
            if failures:
                raise self._build_stop_error(failures, force=force)
        recorder.prune()

    def _forget_autoscaler(self) -> None:
        """End a local autoscaler. Its settings stay, so that a program can start the cluster again."""
        if managed := self._base.autoscaler:
            from elasticluster.cluster._managed import local

            local.remove(self)
            settings = replace(managed, identity=None, node="", public_key="", version="")
            self._amend(autoscaler=settings, stored_on="")

    def _build_stop_error(self, failures: Mapping[str, str], *, force: bool) -> ClusterError:
        hint = "Its record was deleted anyway." if force else "Its record was kept; run `stop` again."
        if self.record.uses_existing_hosts and not force:
            hint += " If a host will not return at this address, add `--force` and release it manually."
        lines = "\n".join(f"  {name}: {reason}" for name, reason in failures.items())
        return ClusterError(f"Cluster '{self.name}' could not be stopped completely:\n{lines}", hint=hint)

    def pause_nodes(self, names: Collection[str]) -> None:
        """Stop the named nodes' instances, keeping their disks."""
        with self._traced("pause"):
            if self._base.stored_on not in ("", *names):  # its autoscaler keeps running, and must be told
                Mirror(self).require_frontend()
            context = self._context()
            collector = Collector(self.history, self.record, context)
            self._adopt(stop.pause_cluster_nodes(self.record, context, names, collector, Mirror(self)))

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
        from elasticluster.cluster._status import check_cluster

        status = check_cluster(self)
        log_status_losses(self, status)
        return status

    def estimate_cost(self) -> Cost:
        """Estimate the hourly and total cost of the instances, without locking the cluster."""
        stale = self._sync()
        return read_cost(as_incomplete(self.record) if stale else self.record, self._context())

    def usage(self) -> Usage:
        """Return the cluster's :class:`~elasticluster.Usage`, also after :meth:`stop`."""
        return read_usage(self)

    def extend(self, duration: str | float) -> Mapping[str, str]:
        """Extend the lifetime by a duration such as ``"4h"``, or by a number of seconds.

        Returns:
            an error for each node that could not be reached.

        Raises:
            UsageError: the duration is invalid, or the cluster has no lifetime.
            LimitError: the cluster is paused or its coordinator is unreachable; nothing was changed.
        """
        seconds = parse_lifetime(duration)
        with self._recorded("extend"):
            record, missed = extend_lifetime(self.record, self._context(), seconds)
            self._adopt(record).saved()
            _managed.renew(self)
        return missed

    def pages(self) -> Sequence[Page]:
        """Return the web interfaces that the cluster serves."""
        return self._context().setup.pages(self.record)

    def update(self) -> None:
        """Refresh all node addresses with a single cloud query."""
        with self._locked(), Mirror(self).admit("update"):
            _managed.upgrade(self)
            self._adopt(start.refresh_cluster(self.record, self._context()))

    def launch(self, names: Collection[str]) -> None:
        """Create instances for the named nodes without waiting for them to boot."""
        self._require_restorable_provider()
        with self._recorded("launch", names):
            self._adopt(start.create_nodes(self.record, self._context(), names))

    def destroy(self, names: Collection[str], *, wait: bool = False) -> None:
        """Destroy the named nodes' instances without removing the nodes from the cluster."""
        with self._recorded("destroy", names):
            self._adopt(stop.destroy_nodes(self.record, self._context(), names, wait=wait))

    @property
    def seconds_between_looks(self) -> float:
        """The effective polling interval: :attr:`polling_interval` if set, otherwise the provider's."""
        override = self._interval_override
        return self.cloud_provider.polling_interval if override is None else override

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
    def storage_file(self) -> str | None:
        """Path to the cluster's state file, or None if it is not stored in a file."""
        return self.repository.storage_file(self.name)

    @property
    def last_trace(self) -> Trace | None:
        """Timings for the last start, setup, resize or pause, or None if none were recorded."""
        return read(self._store.trace_path(self.name))

    def _clean_up(self) -> None:
        try:
            if self.can_be_set_up:
                call_cleanup(self.setup_provider, self)
        except Exception as error:  # noqa: BLE001 - a broken or missing provider must not fail `stop`
            reason = format_redacted_error(error, self._setup_provider)
            log.warning("Setup provider cleanup failed for cluster '%s': %s", self.name, reason)

    def _require_restorable_provider(self) -> None:
        """Raise an error if another process could not recreate the cloud provider.

        That process would be unable to stop the cluster.
        """
        if self._cloud_provider and not isinstance(self.repository.store, MemoryStore):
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

    def _adopt_report(self, report: Report) -> Report:
        self._adopt(report.cluster)
        self.report = report
        if self._recorder:
            self._recorder.report = report
        return report
