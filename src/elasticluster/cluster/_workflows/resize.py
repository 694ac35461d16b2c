"""Add, remove and replace the nodes of a running cluster."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Self

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._steps.hosts import HostChanges, claims_hosts, find_further_changes
from elasticluster.cluster._workflows.base import Plan, StartOptions, Workflow, build_not_ready_error
from elasticluster.cluster._workflows.edit_report import EditReport
from elasticluster.cluster._workflows.edits import Edits, Scope, plan_edits
from elasticluster.config.counts import check_node_counts
from elasticluster.config.source import select_new_specs
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.kinds import check_bounds, count_nodes, list_free_names
from elasticluster.engine.plan import StartPlan
from elasticluster.engine.removal.checks import RemovalPlan, ShrinkOptions, find_busy_nodes, plan_removal
from elasticluster.engine.resize import choose_nodes, reject_paused
from elasticluster.engine.start import read_start_plan
from elasticluster.exceptions import ClusterError, ElastiClusterError, QuotaError, SetupProviderError
from elasticluster.model import (
    ClusterRecord,
    InstanceState,
    Layer,
    NodeRecord,
    NodeSpec,
    NodeState,
    Report,
    Verdict,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ResizeRequest:
    """The nodes to add and remove.

    Attributes:
        add: how many nodes to add, by kind.
        remove: how many nodes to select for removal, by kind.
        names: further nodes to remove.
        template: the template to take the new nodes' settings from.
        force: do not wait for jobs, and remove a node even if draining fails.
        discard_data: remove a node even if it may hold the last copy of some data.
    """

    add: Mapping[str, int] = field(default_factory=dict)
    remove: Mapping[str, int] = field(default_factory=dict)
    names: Sequence[str] = ()
    template: str | None = None
    force: bool = False
    discard_data: bool = False

    def with_sizes(self, handle: Handle, counts: Mapping[str, int]) -> Self:
        """Return a request that replaces the named nodes, and ends with `counts` nodes of the given kinds."""
        counts, current = check_node_counts(counts), count_nodes(handle.record)
        # Reject unknown kinds, even if their count is 0.
        select_new_specs(
            handle.creator, handle.record, [k for k in counts if k not in handle.nodes], self.template
        )
        named = [handle.cluster.get_node_by_name(name).record for name in self.names]
        change = Counter(node.kind for node in named if node.staying)
        for kind, count in counts.items():
            change[kind] += count - current[kind]
        return replace(self, add=dict(+change), remove=dict(-change))


@dataclass(frozen=True, slots=True, kw_only=True)
class ResizePlan(Plan):
    """A resize that has passed its checks.

    Attributes:
        specs: the new nodes' settings, by kind.
        leaving: the nodes to remove, with their running jobs if those were queried.
        losses: why data would be lost, by node name.
        drains: whether the services are asked to release the nodes.
    """

    specs: Mapping[str, NodeSpec] = field(default_factory=dict)
    leaving: Mapping[str, str] = field(default_factory=dict)
    losses: Mapping[str, str] = field(default_factory=dict)
    drains: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ResizeResult:
    """The outcome of a resize.

    Attributes:
        report: the outcome of adding nodes, or None if none were to be added.
        skipped: the nodes that were not removed because adding nodes failed.
        error: why the final removal failed.
    """

    report: Report | None = None
    skipped: Sequence[str] = ()
    error: ElastiClusterError | None = None


class Resize(Workflow[ResizePlan]):
    """Adds the new nodes, then drains and removes the old ones.

    Nodes that are down are removed before adding, or the minimum node count might never be reached.

    Attributes:
        added: the names of the new nodes, as soon as :meth:`apply` has chosen them.
        removed: the names of the nodes that it has removed so far.
    """

    def __init__(self, handle: Handle, request: ResizeRequest, options: StartOptions | None = None) -> None:
        super().__init__(handle, options)
        self.request = request
        self.scope = Scope.NEW_NODES if request.add else Scope.NOTHING
        self.added: list[str] = []
        self.removed: list[str] = []
        self._removal = ShrinkOptions(
            configure=self.options.configure,
            force=request.force,
            discard_data=request.discard_data,
            verbosity=self.options.verbosity,
        )
        for name in request.names:
            if handle.record.node(name) is None:  # a node removed through the API may still be recorded
                handle.cluster.get_node_by_name(name)
        if request.add:
            reject_paused(handle.record)

    @cached_property
    def edits(self) -> Edits:
        """The cluster's differences from its template. An invalid template does not prevent a removal."""
        try:
            return plan_edits(self.handle, self._template_source, self.scope)
        except ElastiClusterError:
            if self.request.add:
                raise
            return Edits(draft=Draft(self.handle))

    def report_edits(self) -> EditReport:
        try:
            return super().report_edits()
        except ElastiClusterError:
            if self.request.add:
                raise
            return EditReport(Edits(draft=Draft(self.handle)), self.scope, full_setup=False)

    def plan(self, *, dry_run: bool = False) -> ResizePlan:
        if self.handle.settings.stored_on:
            with self.handle.lock():
                self.handle.mirror.check_resize()
        request = self.request
        draft = self.edits.draft if request.add else self._draft_for_removal()
        specs = select_new_specs(self.handle.creator, draft.record, request.add, request.template)
        leaving = dict.fromkeys(request.names, "") | self._select_nodes(draft)
        if request.add or request.remove:  # named nodes may go below the floor, which `start` restores
            check_bounds(draft.record, request.add, leaving)
        plan = ResizePlan(draft=draft, specs=specs, leaving=leaving)
        if request.add:
            return self._simulate(plan, dry_run=dry_run)
        removal = self._plan_removal(draft, leaving) if leaving else RemovalPlan()
        return replace(plan, losses=removal.losses, drains=removal.drain_from is not None)

    def with_jobs(self, plan: ResizePlan) -> ResizePlan:
        """Return the plan with the jobs that the named nodes will be waiting for.

        A failed query raises ClusterError, like a failed drain.
        """
        if not plan.drains or self.request.force:
            return plan
        self.handle.listener(Notice("Checking for running jobs …"))
        try:
            with self.handle.lock():
                jobs = find_busy_nodes(plan.draft.record, plan.draft.context(quiet=True))
        except SetupProviderError as error:
            raise ClusterError(error.message, hint=error.hint) from error
        return replace(plan, leaving={name: jobs.get(name, "") for name in plan.leaving})

    def apply(self, plan: ResizePlan) -> ResizeResult:
        """Carry out a plan. An error in the final removal is returned, so that the report is not lost."""
        leaving, report = [*plan.leaving], None
        if not (leaving or self.request.add):
            return ResizeResult()
        try:
            with plan.draft.committed():
                if self.request.add:
                    down = [node.name for node in _find_down(plan)]
                    leaving = [name for name in leaving if name not in down]
                    report = self._grow(plan, down)
                    if report.verdict is Verdict.NOT_READY:
                        return ResizeResult(report=report, skipped=leaving)
                if leaving:
                    self._shrink(leaving)
        except ElastiClusterError as error:
            if self.request.add and report is None:
                raise
            return ResizeResult(report=self._omit_removed(report, leaving), error=error)
        return ResizeResult(report=self._omit_removed(report, leaving))

    def run(self, *, change_hosts: bool = False) -> None:
        """Plan and apply, without prompting.

        Raises:
            ConfirmationRefused: existing hosts would change, and `change_hosts` is not set.
            ClusterNotReady: a new node is not usable.
        """
        with self._approved_plan(change_hosts=change_hosts) as plan:
            result = self.apply(plan)
        report = result.report
        if report:
            self.handle.report = report
        if result.error:
            raise result.error
        if report and report.verdict is Verdict.NOT_READY:
            raise build_not_ready_error(report, self.log_path)
        if report and (failed := [name for name in self.added if name in report.lost]):
            problem = f"Some new nodes of cluster '{self.handle.name}' are not usable: {', '.join(failed)}."
            raise build_not_ready_error(report, self.log_path, problem)

    def _draft_for_removal(self) -> Draft:
        """Return the stored cluster, with the template's variables if the last setup failed.

        Draining a node reconfigures the controllers, and the stored variables may have caused that failure,
        unless they are the ones that worked before a waiting edit.
        The stored groups are kept, because they show which nodes have jobs and data. Edits that need
        confirmation on existing hosts are left to `setup`.
        """
        handle, record, wanted = self.handle, self.handle.record, self.edits.draft.record
        failed = any(node.failure and node.failure.layer is Layer.SETUP for node in record.nodes)
        if record.waiting_edit or not (
            failed and record.setup != wanted.setup and record.setup.type == wanted.setup.type == "ansible"
        ):
            return Draft(handle)
        try:
            if find_further_changes(handle, self.edits.draft, check=False):
                return Draft(handle)
        except ElastiClusterError:
            return Draft(handle)
        handle.listener(
            Notice("The last setup failed, so removing nodes will apply and store the template's variables.")
        )
        args = {**record.setup.args, "environment_vars": wanted.setup.args.get("environment_vars", {})}
        setup = replace(record.setup, args=args)
        edited = replace(record, pending_edits=wanted.pending_edits, former_users=wanted.former_users)
        return Draft(handle, replace(edited, setup=setup))

    def _select_nodes(self, draft: Draft) -> dict[str, str]:
        """Choose the nodes to remove besides the named ones, and return their running jobs by name."""
        remove, record = self.request.remove, draft.record
        if not remove:
            return {}
        named = [node for node in record.nodes if node.name in self.request.names and node.staying]
        counts = {kind: count + sum(node.kind == kind for node in named) for kind, count in remove.items()}
        candidates = self._choose(draft, counts)
        chosen: dict[str, str] = {}
        for kind, count in remove.items():
            others = {node.name for node in record.of_kind(kind)} - {*self.request.names}
            chosen |= [item for item in candidates.items() if item[0] in others][:count]
        return chosen

    def _choose(self, draft: Draft, counts: Mapping[str, int]) -> dict[str, str]:
        record, context = draft.record, draft.context(quiet=True)
        with self.handle.lock():
            if self.options.configure:
                self.handle.listener(Notice("Checking for running jobs …"))
                try:
                    return choose_nodes(record, context, counts)
                except SetupProviderError as error:
                    if not self.request.force:
                        raise
                    self.handle.listener(Warned(f"{error.message} Assuming that all nodes are idle."))
            return choose_nodes(record, context, counts, ask=False)

    def _plan_removal(self, draft: Draft, names: Collection[str], *, defer: bool = False) -> RemovalPlan:
        with self.handle.lock():
            context = draft.context(quiet=True)
            return plan_removal(draft.record, context, names, self._removal, defer_refusals=defer)

    def _simulate(self, plan: ResizePlan, *, dry_run: bool) -> ResizePlan:
        """Check each step of :meth:`apply` against the record that the previous step would leave."""
        down = _find_down(plan)
        first = self._plan_removal(plan.draft, [node.name for node in down])
        record = plan.draft.record.with_nodes(*(replace(node, state=NodeState.REMOVED) for node in down))
        record = record.without([node.name for node in down if not node.requested])
        taken = {node.name for node in record.nodes}
        new = [
            NodeRecord(name=name, spec=spec)
            for kind, spec in plan.specs.items()
            for name in list_free_names(kind, self.request.add[kind], taken)
        ]
        kinds = tuple(dict.fromkeys((*record.kinds, *plan.specs)))
        grown = plan.draft.with_record(replace(record, kinds=kinds, nodes=(*record.nodes, *new)))
        self._check_agent()
        self._check_locally(grown)
        rest = [name for name in plan.leaving if name not in {node.name for node in down}]
        # Whether the data fits on the remaining nodes is only known once the new ones have joined.
        last = self._plan_removal(grown, rest, defer=True)
        plan = replace(plan, losses={**first.losses, **last.losses})
        if claims_hosts(grown):
            self.handle.listener(Notice("Inspecting the hosts …"))
            instances = grown.dry_run(only=[node.name for node in new])
            further = find_further_changes(self.handle, plan.draft)
            return replace(
                plan, instances=instances, hosts=HostChanges(claimed=instances.hosts, further=further)
            )
        if dry_run or down:  # otherwise the first step begins with this same preflight
            return replace(plan, instances=self._preflight(plan, grown, new))
        return plan

    def _preflight(self, plan: ResizePlan, grown: Draft, new: Sequence[NodeRecord]) -> StartPlan:
        try:
            return grown.dry_run(only=[node.name for node in new])
        except QuotaError as error:
            if down := _find_down(plan):
                if _frees_quota(plan.draft, down, [node.spec for node in new]):
                    return StartPlan()
                remove = CommandLine("remove-node", self.handle.name, *(node.name for node in down))
                advice = f"To destroy the nodes that are down, and their files, first: {remove}"
                error.hint = f"{error.hint}\n{advice}".strip()
            raise

    def _grow(self, plan: ResizePlan, down: Sequence[str]) -> Report:
        handle = self.handle
        if down:
            self._shrink(down)
        additions = [(spec, self.request.add[kind]) for kind, spec in plan.specs.items()]
        if plan.hosts.claimed:
            additions = [(batch.spec, 1) for batch in plan.instances.create]  # exactly the confirmed hosts
        self.added = [name for spec, count in additions for name in handle.cluster.add_specified(spec, count)]
        return self._logged(lambda: handle.cluster.grow(self.added, self.options))

    def _shrink(self, names: Sequence[str]) -> None:
        try:
            self.handle.cluster.shrink(names, self._removal)
        finally:
            record = self.handle.record
            self.removed += [name for name in names if record.node(name) is None]

    def _omit_removed(self, report: Report | None, leaving: Collection[str]) -> Report | None:
        """Return the report without the nodes that were removed after it was made."""
        if report is None:
            return None
        record = self.handle.record
        lost = {name: why for name, why in report.lost.items() if name not in leaving or record.node(name)}
        ready = report.verdict is Verdict.PARTLY_READY and not lost
        return replace(report, lost=lost, verdict=Verdict.READY if ready else report.verdict)


def reject_down_nodes(cluster: ClusterRecord, kinds: Collection[str]) -> None:
    """Nodes that an earlier call left down count toward the size, so repeating it must fail again."""
    down = [node for node in cluster.nodes if node.kind in kinds and node.state is NodeState.DOWN]
    if lost := {node.name: node.failure for node in down if node.failure}:
        report = Report(cluster=cluster, verdict=Verdict.PARTLY_READY, lost=lost)
        problem = f"Some nodes of cluster '{cluster.name}' are not usable. Call resize(replace={[*lost]})."
        raise build_not_ready_error(report, problem=problem)


def _find_down(plan: ResizePlan) -> list[NodeRecord]:
    return [n for n in plan.draft.record.nodes if n.name in plan.leaving and n.state is NodeState.DOWN]


def _frees_quota(draft: Draft, nodes: Collection[NodeRecord], needed: list[NodeSpec]) -> bool:
    """Return whether removing `nodes` frees enough quota for the `needed` nodes.

    Each needed node must be matched by a running instance with an identical spec.
    """
    present = read_start_plan(draft.record, draft.context()).present
    running = {name for name, instance in present.items() if instance.state is InstanceState.RUNNING}
    freed = [node.spec for node in nodes if node.name in running]
    return all(freed.count(spec) >= needed.count(spec) for spec in needed)
