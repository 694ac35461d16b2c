"""Stop or pause a cluster. Neither reads the template, so that no edit can keep instances running."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle, Wait
from elasticluster.cluster._mirror.client import HistoryLoss
from elasticluster.cluster._steps.final_backup import FinalBackup
from elasticluster.cluster._usage.totals import load_totals
from elasticluster.engine._accounting.spans import BILLED
from elasticluster.engine._accounting.totals import Cost
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.backups import BackupStatus, read_backup_status
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.hosts.claims import reject_pause
from elasticluster.engine.operation import reject_bake_cluster
from elasticluster.engine.plan import StopPlan
from elasticluster.engine.removal.checks import find_busy_nodes
from elasticluster.engine.removal.losses import StopImpact, read_stop_impact
from elasticluster.engine.removal.unsaved import get_unsaved, recall_unsaved
from elasticluster.engine.stop import read_stop_plan
from elasticluster.engine.storage.checks import describe_scratch_loss
from elasticluster.exceptions import ClusterError, ElastiClusterError, StateError
from elasticluster.model import NodeState


@dataclass(frozen=True, slots=True, kw_only=True)
class Shutdown:
    """What stopping or pausing a cluster would end.

    Attributes:
        jobs: the running jobs by node name, or None if they are unknown.
        impact: the data that is deleted and the resources that are kept; None if nothing is deleted.
        instances: the instances that a stop destroys; empty unless this is a dry run.
        erased: a sentence about each scratch space that a pause erases.
        history_loss: why a stop would lose the frontend's history, if it would.
        backup: the outcome of the backups so far, if a stop's cluster makes any.
        final_backup: a sentence about the changes since the last backup.
    """

    jobs: Mapping[str, str] | None = None
    impact: StopImpact | None = None
    instances: StopPlan = field(default_factory=StopPlan)
    erased: tuple[str, ...] = ()
    history_loss: HistoryLoss | None = None
    backup: BackupStatus | None = None
    final_backup: str = ""


class Stop:
    """Destroys a cluster, or releases its hosts."""

    def __init__(
        self, handle: Handle, *, force: bool = False, wait: bool = False, backup: bool | None = None
    ) -> None:
        self.handle, self._force, self._wait, self._backup = handle, force, wait, backup

    def plan(self, *, dry_run: bool = False, list_jobs: bool = False) -> Shutdown:
        handle = self.handle
        final_backup = FinalBackup(handle, backup=self._backup, force=self._force).describe()
        if list_jobs:
            _report_unsaved(handle)
        return Shutdown(
            instances=read_stop_plan(handle.record, handle.context()) if dry_run else StopPlan(),
            jobs=_find_jobs(handle) if list_jobs else None,
            impact=None
            if handle.record.uses_existing_hosts
            else read_stop_impact(handle.record, handle.context()),
            history_loss=handle.mirror.find_history_loss(),
            backup=read_backup_status(handle.record, handle.context()),
            final_backup=final_backup,
        )

    def apply(self) -> Cost:
        """Destroy everything that the cluster has now, which may be more than the plan listed.

        Returns:
            the final cost, as saved in the history if that is writable.
        """
        cost = self.handle.cluster.estimate_cost()
        self.handle.cluster.stop(force=self._force, wait=self._wait, backup=self._backup)
        with contextlib.suppress(StateError):
            if (totals := load_totals(self.handle.history)) and totals.final:
                return replace(cost, spent=totals.cost, accuracy=totals.cost_accuracy)
        return cost


class Pause:
    """Shuts down a cluster's instances and keeps their disks."""

    def __init__(self, handle: Handle, *, backup: bool = True) -> None:
        self.handle, self._backup = handle, backup

    @cached_property
    def ends_jobs(self) -> bool:
        """Whether any node may be running. After an interrupted command, even a paused one may be."""
        record = self.handle.record
        if any(node.state is not NodeState.PAUSED for node in record.nodes):
            return True
        with contextlib.suppress(ElastiClusterError):
            listing = list_cluster_instances(record, self.handle.context().provider, strict=True)
            return any(instance.state in BILLED for instance in listing)
        return True

    def plan(self, *, dry_run: bool = False, list_jobs: bool = False) -> Shutdown:
        record = self.handle.record
        reject_bake_cluster(record)
        reject_pause(record)
        if dry_run and not any(node.requested for node in record.nodes):
            raise self._no_instances_error()
        erased = [*describe_scratch_loss(record, self.handle.cloud_provider)] if record.node_storage else []
        if erased and (list_jobs or dry_run):
            _report_unsaved(self.handle)
        jobs = _find_jobs(self.handle) if list_jobs and self.ends_jobs else None
        return Shutdown(jobs=jobs, erased=tuple(erased))

    def apply(self) -> None:
        self.handle.cluster.pause(backup=self._backup)
        if not self.handle.record.paused:
            raise self._no_instances_error()

    def _no_instances_error(self) -> ClusterError:
        name = self.handle.name
        return ClusterError(
            f"Cluster '{name}' has no instances to pause.",
            hint=f"To start it again: {CommandLine('resume', name)}",
        )


def _report_unsaved(handle: Handle) -> None:
    """Show the findings of the nodes' last check before the user confirms. The shutdown checks again."""
    for node in handle.record.nodes:
        is_paused = node.state is NodeState.PAUSED and node.host_keys
        if unsaved := recall_unsaved(handle.record, node) if is_paused else get_unsaved(node):
            handle.listener(Warned(f"{node.name} may hold unsaved data: {unsaved}."))


def _find_jobs(handle: Handle) -> Mapping[str, str] | None:
    """Map each busy node to its jobs, or return None if the scheduler cannot be queried."""
    try:
        login = handle.cluster.get_ssh_to_node()
        if login.preferred_ip and handle.runner.presents_pinned_key(login.ssh_target()):
            handle.listener(Notice("Checking for running jobs …"))
            with handle.lock(Wait.for_shutdown()):
                return find_busy_nodes(handle.record, Draft(handle).context(quiet=True))
    except ElastiClusterError as error:
        handle.listener(Warned(f"Cannot list the running jobs: {error.message}"))
    return None
