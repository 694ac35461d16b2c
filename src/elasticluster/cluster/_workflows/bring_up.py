"""Set up or resume a cluster."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping
from dataclasses import replace

from elasticluster._util.setting_names import spell
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._edits.waiting import get_overrides, list_failed_overrides
from elasticluster.cluster._steps.hosts import HostChanges, find_further_changes
from elasticluster.cluster._workflows.base import Plan, StartOptions, Workflow, build_not_ready_error
from elasticluster.cluster._workflows.edits import Scope
from elasticluster.config.assignments import Assignment, Changes, list_assignments, list_stored
from elasticluster.engine.hosts.claims import reject_pause
from elasticluster.engine.limits.deadlines import parse_new_lifetime
from elasticluster.engine.plan import FlavorChange, StartPlan
from elasticluster.exceptions import UsageError
from elasticluster.model import Report, Verdict
from elasticluster.naming import format_names


class BringUp(Workflow[Plan]):
    """A workflow that ends with all of a cluster's nodes set up."""

    scope = Scope.CLUSTER

    @property
    def flavors(self) -> Mapping[str, FlavorChange]:
        """The confirmed flavor changes, by node name."""
        return self.edits.flavors if self.change_flavors else {}

    def override(self, changes: Changes) -> None:
        """Change a stored cluster's overrides, before planning. An empty value removes one."""
        record, creator = self.handle.record, self.handle.creator
        if not (given := list_assignments(changes)):
            return
        if creator is None:
            raise UsageError(
                f"Cluster '{record.name}' was not loaded with a configuration, so it has no template.",
                hint="Load it with `elasticluster.load()`.",
            )
        stored = get_overrides(record)
        known = {*stored, *list_failed_overrides(record)}
        assignments = list_stored(stored)
        for assignment in creator.configuration.translate(record.template, given):
            if assignment == Assignment(assignment.name, "") and assignment.name in known:
                assignments = [item for item in assignments if item.name != assignment.name]
            else:
                assignments.append(assignment)
        self.overrides = creator.check_overrides(record.template, assignments)

    def describe_unchanged(self, report: Report) -> str:
        """Return a line each about the confirmed flavor changes and the settings that were not applied."""
        nodes = (node for node in report.cluster.nodes if node.name in self.flavors)
        names = [node.name for node in nodes if node.spec.flavor != self.flavors[node.name].new]
        lines = [f"The flavor of {format_names(names)} was not changed."] if names else []
        if settings := ", ".join(dict.fromkeys(map(spell, report.not_applied))):
            lines.append(f"Not applied, as the warnings above explain: {settings}")
        return "\n".join(lines)

    def apply(self, plan: Plan) -> Report:
        """Carry out a plan, and report each node's outcome."""
        with plan.draft.committed():
            return self._logged(self._bring_up)

    def run(self, *, change_hosts: bool = False, change_flavors: bool = False) -> Report:
        """Plan and apply, without prompting. If the cluster is ready despite failed nodes, warn about them.

        Raises:
            ConfirmationRefused: existing hosts would change, and `change_hosts` is not set.
            ClusterNotReady: too few nodes are usable, or setup failed.
        """
        self.change_flavors = change_flavors
        with self._approved_plan(change_hosts=change_hosts) as plan:
            report = self.apply(plan)
        if report.verdict is Verdict.NOT_READY:
            raise build_not_ready_error(report, self.log_path)
        for name, failure in report.lost.items():
            self._warn(f"Node {name} is not usable: {failure}")
        if unchanged := self.describe_unchanged(report):
            self._warn(unchanged)
        return report

    def _complete_options(self) -> StartOptions:
        return replace(self.options, specs=self.edits.specs, flavors=self.flavors)

    @abstractmethod
    def _bring_up(self) -> Report: ...


class Resume(BringUp):
    """Restarts a paused cluster and sets it up. The jobs that the pause ended stay held."""

    def __init__(
        self,
        handle: Handle,
        options: StartOptions | None = None,
        *,
        lifetime: str | float | None = None,
    ) -> None:
        super().__init__(handle, options)
        self._lifetime = None if lifetime is None else parse_new_lifetime(lifetime)
        reject_pause(handle.record)

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self.edits.draft
        self._check_agent()
        self._check_locally(draft)
        instances = draft.dry_run(self._complete_options()) if dry_run else StartPlan()
        return Plan(draft=draft, instances=instances)

    def _bring_up(self) -> Report:
        return self.handle.cluster.bring_up(replace(self._complete_options(), lifetime=self._lifetime))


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
