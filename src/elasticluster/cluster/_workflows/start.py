"""Start, set up and resume a cluster.

A program that cannot prompt makes one call, which raises unless the cluster is ready::

    workflow = Start.from_template(creator, "slurm", "demo", counts={"compute": 4})
    workflow.cluster.listener = show_progress
    report = workflow.run(change_hosts=False)

A command takes the same steps one at a time::

    print(workflow.report_edits().format())
    plan = workflow.plan()
    if plan.hosts:
        confirm(plan.hosts.describe())
    report = workflow.apply(plan)  # check `report.verdict`

``workflow.created`` is whether the cluster is new, and ``workflow.log_path`` is the setup log. To start a
cluster object that you already have, use ``Start(cluster)``.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Self

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._draft import Draft
from elasticluster.cluster._workflows.base import Plan, StartOptions, Workflow, build_not_ready_error
from elasticluster.cluster._workflows.edits import Scope
from elasticluster.cluster._workflows.hosts import HostChanges, claims_hosts, find_further_changes
from elasticluster.config.counts import check_node_counts
from elasticluster.config.template import override_floors
from elasticluster.engine.events import Notice
from elasticluster.engine.hosts import reject_pause
from elasticluster.engine.limits.deadlines import parse_lifetime
from elasticluster.engine.plan import StartPlan
from elasticluster.exceptions import ClusterConflict, ClusterNotFound, UsageError
from elasticluster.model import Report, Verdict
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.config.creator import Creator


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


class Start(BringUp):
    """Creates a cluster, or continues one that is stored.

    Attributes:
        created: whether the cluster was not stored before this workflow.
    """

    def __init__(
        self, cluster: Cluster, options: StartOptions | None = None, *, apply_edits: bool = True
    ) -> None:
        super().__init__(cluster, options, apply_edits=apply_edits)
        self.created = cluster._stored is None
        self._counts: Mapping[str, int] = {}

    @classmethod
    def from_template(
        cls,
        creator: Creator,
        template: str,
        name: str | None = None,
        *,
        counts: Mapping[str, int] | None = None,
        options: StartOptions | None = None,
    ) -> Self:
        """Return the workflow for the stored cluster `name`, or for a new one if there is none.

        Args:
            name: defaults to the template's name.
            counts: overrides the template's node counts. For a stored cluster, only the floors of elastic
                kinds may differ from its size.

        Raises:
            ClusterConflict: the stored cluster uses another template.
        """
        name, counts = name or template, check_node_counts(counts or {})
        try:
            cluster = creator.load_cluster(name)
        except ClusterNotFound:
            cluster = None
        if cluster is None:
            return cls(creator.create_cluster(template, name, counts=counts), options)
        if cluster.template != template:
            raise _template_conflict_error(name, template, cluster.template)
        workflow = cls(cluster, options)
        workflow._counts = counts
        return workflow

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self._override_counts(self.edits.draft)
        self._check_locally(draft)
        if not (dry_run or claims_hosts(draft)):
            return Plan(draft=draft)
        if not dry_run:
            self.cluster.listener(Notice("Inspecting the hosts …"))
        instances = draft.dry_run(self.edits.specs)
        hosts = HostChanges(claimed=instances.hosts, further=find_further_changes(self.cluster, draft))
        return Plan(draft=draft, hosts=hosts, instances=instances)

    def _override_counts(self, draft: Draft) -> Draft:
        elastic = override_floors(draft.record.elastic, self._counts)
        current = self.cluster._counts
        differing = [
            f"{current.get(kind, 0)} {kind}"
            for kind, count in self._counts.items()
            if kind not in elastic and current.get(kind) != count
        ]
        if differing:
            raise UsageError(
                f"Cluster '{self.cluster.name}' has {', '.join(differing)} nodes; `start` cannot resize it.",
                hint=f"Omit `--nodes`, and use `{CommandLine('resize')}` to add or remove nodes.",
            )
        return draft.with_record(replace(draft.record, elastic=elastic))

    def _bring_up(self) -> Report:
        return self.cluster.bring_up(replace(self.options, specs=self.edits.specs))


class Resume(BringUp):
    """Restarts a paused cluster and sets it up, which requeues the jobs that the pause ended."""

    def __init__(
        self, cluster: Cluster, options: StartOptions | None = None, *, lifetime: str | float | None = None
    ) -> None:
        super().__init__(cluster, options)
        self._lifetime = None if lifetime is None else parse_lifetime(lifetime)
        reject_pause(cluster.record)

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self.edits.draft
        self._check_agent()
        self._check_locally(draft)
        return Plan(draft=draft, instances=draft.dry_run(self.edits.specs) if dry_run else StartPlan())

    def _bring_up(self) -> Report:
        return self.cluster.bring_up(replace(self.options, specs=self.edits.specs, lifetime=self._lifetime))


class Setup(BringUp):
    """Reconfigures a running cluster."""

    scope = Scope.SETUP

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self.edits.draft
        self._check_agent()
        self._check_locally(draft)
        return Plan(draft=draft, hosts=HostChanges(further=find_further_changes(self.cluster, draft)))

    def _bring_up(self) -> Report:
        return self.cluster.configure(self.options)


def adopt_orphan(creator: Creator, template: str, name: str) -> str | None:
    """Look for a cluster without a record on its template's cloud, and adopt it if it is the local owner's.

    Return the name of the cloud if the cluster was adopted.
    """
    from elasticluster import orphans

    if name in creator.create_repository().names():
        return None
    cloud = creator.configuration.template(template).cloud.section
    survey = orphans.survey(creator, [cloud])
    for error in survey.silent.values():
        raise error
    found = orphans.ours(survey, name)
    if found is None:
        return None
    if found.orphan.tags.template != template:
        raise _template_conflict_error(name, template, printable(found.orphan.tags.template))
    orphans.adopt(creator, found)
    return cloud


def _template_conflict_error(name: str, template: str, existing: str) -> ClusterConflict:
    return ClusterConflict(
        f"Cluster '{name}' already exists and uses template '{existing}'.",
        hint=f"Choose another name: {CommandLine('start', template, '--name', 'NAME')}",
    )
