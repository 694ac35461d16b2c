"""Set up or resume a cluster."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import replace

from elasticluster.cluster._handle import Handle
from elasticluster.cluster._workflows.base import Plan, StartOptions, Workflow, build_not_ready_error
from elasticluster.cluster._workflows.edits import Scope
from elasticluster.cluster._workflows.hosts import HostChanges, find_further_changes
from elasticluster.engine.hosts.claims import reject_pause
from elasticluster.engine.limits.deadlines import parse_lifetime
from elasticluster.engine.plan import StartPlan
from elasticluster.model import Report, Verdict


class BringUp(Workflow[Plan]):
    """A workflow that ends with all of a cluster's nodes set up."""

    scope = Scope.CLUSTER

    def apply(self, plan: Plan) -> Report:
        """Carry out a plan, and report each node's outcome."""
        with plan.draft.committed():
            return self._logged(self._bring_up)

    def run(self, *, change_hosts: bool = False) -> Report:
        """Plan and apply, without prompting. If the cluster is ready despite failed nodes, warn about them.

        Raises:
            ConfirmationRefused: existing hosts would change, and `change_hosts` is not set.
            ClusterNotReady: too few nodes are usable, or setup failed.
        """
        with self._approved_plan(change_hosts=change_hosts) as plan:
            report = self.apply(plan)
        if report.verdict is Verdict.NOT_READY:
            raise build_not_ready_error(report, self.log_path)
        for name, failure in report.lost.items():
            self._warn(f"Node {name} is not usable: {failure}")
        return report

    @abstractmethod
    def _bring_up(self) -> Report: ...


class Resume(BringUp):
    """Restarts a paused cluster and sets it up, which requeues the jobs that the pause ended."""

    def __init__(
        self,
        handle: Handle,
        options: StartOptions | None = None,
        *,
        lifetime: str | float | None = None,
    ) -> None:
        super().__init__(handle, options)
        self._lifetime = None if lifetime is None else parse_lifetime(lifetime)
        reject_pause(handle.record)

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self.edits.draft
        self._check_agent()
        self._check_locally(draft)
        return Plan(draft=draft, instances=draft.dry_run(self.edits.specs) if dry_run else StartPlan())

    def _bring_up(self) -> Report:
        return self.handle.cluster.bring_up(
            replace(self.options, specs=self.edits.specs, lifetime=self._lifetime)
        )


class Setup(BringUp):
    """Reconfigures a running cluster."""

    scope = Scope.SETUP

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self.edits.draft
        self._check_agent()
        self._check_locally(draft)
        return Plan(draft=draft, hosts=HostChanges(further=find_further_changes(self.handle, draft)))

    def _bring_up(self) -> Report:
        return self.handle.cluster.configure(self.options)
