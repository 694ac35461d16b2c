"""Create a cluster, or continue one that is stored.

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
cluster object that you already have, use ``Start(Handle.of(cluster))``.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Protocol, Self, cast

from elasticluster._util.hints import CommandLine, suggest_start
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._steps.hosts import HostChanges, claims_hosts, find_further_changes
from elasticluster.cluster._workflows.base import Plan, StartOptions
from elasticluster.cluster._workflows.bring_up import BringUp
from elasticluster.config.assignments import Changes
from elasticluster.config.configuration import Configuration
from elasticluster.config.counts import check_node_counts
from elasticluster.config.template import override_floors
from elasticluster.engine.events import Notice
from elasticluster.exceptions import ClusterConflict, ClusterNotFound, UsageError
from elasticluster.model import Report


class ClusterSource(Protocol):
    """The subset of :class:`elasticluster.conf.Creator` that finds or creates the cluster to start."""

    @property
    def configuration(self) -> Configuration: ...
    def load_cluster(self, cluster_name: str) -> Cluster: ...
    def create_cluster(
        self, template: str, name: str, *, counts: Mapping[str, int], overrides: Changes | None
    ) -> Cluster: ...


class Start(BringUp):
    """Creates a cluster, or continues one that is stored.

    Attributes:
        created: whether the cluster was not stored before this workflow.
    """

    def __init__(
        self, handle: Handle, options: StartOptions | None = None, *, apply_edits: bool = True
    ) -> None:
        super().__init__(handle, options, apply_edits=apply_edits)
        self.created = handle.stored is None
        self._counts: Mapping[str, int] = {}

    @property
    def cluster(self) -> Cluster:
        return cast("Cluster", self.handle.cluster)

    @classmethod
    def from_template(
        cls,
        creator: ClusterSource,
        template: str,
        name: str | None = None,
        *,
        counts: Mapping[str, int] | None = None,
        overrides: Changes | None = None,
        options: StartOptions | None = None,
    ) -> Self:
        """Return the workflow for the stored cluster `name`, or for a new one if there is none.

        Args:
            template: a template's name or, without `name`, that of a stored cluster.
            name: defaults to `template`.
            counts: overrides the template's node counts. For a stored cluster, only the floors of elastic
                kinds may differ from its size.
            overrides: values that replace the template's. A stored cluster keeps its other overrides,
                except those that are empty here.

        Raises:
            ClusterConflict: the stored cluster uses another template.
        """
        name, counts = name or template, check_node_counts(counts or {})
        try:
            cluster = creator.load_cluster(name)
        except ClusterNotFound:
            cluster = None
        if cluster is None:
            cluster = creator.create_cluster(template, name, counts=counts, overrides=overrides)
            return cls(Handle.of(cluster), options)
        if template == name and template not in creator.configuration.template_names():
            template = cluster.template
        if cluster.template != template:
            creator.configuration.template(template)  # the hint assumes that it exists
            raise build_template_conflict(name, template, cluster.template)
        workflow = cls(Handle.of(cluster), options)
        workflow._counts = counts
        workflow.override(overrides or ())
        return workflow

    def plan(self, *, dry_run: bool = False) -> Plan:
        draft = self._override_counts(self.edits.draft)
        self._check_locally(draft)
        if not (dry_run or claims_hosts(draft)):
            return Plan(draft=draft)
        if not dry_run:
            self.cluster.listener(Notice("Inspecting the hosts …"))
        instances = draft.dry_run(self._complete_options())
        hosts = HostChanges(claimed=instances.hosts, further=find_further_changes(self.handle, draft))
        return Plan(draft=draft, hosts=hosts, instances=instances)

    def _override_counts(self, draft: Draft) -> Draft:
        elastic = override_floors(draft.record.elastic, self._counts)
        current = {kind: len(nodes) for kind, nodes in self.handle.nodes.items()}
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
        return self.cluster.bring_up(self._complete_options())


def build_template_conflict(name: str, template: str, existing: str, *options: str) -> ClusterConflict:
    return ClusterConflict(
        f"Cluster '{name}' already exists and uses template '{existing}'.",
        hint=f"To continue it: {suggest_start(existing, name, *options)}\n"
        f"To start a new cluster, choose another name: {suggest_start(template, 'NAME')}",
    )
