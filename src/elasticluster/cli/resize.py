"""``elasticluster resize`` and ``elasticluster remove-node``: add nodes to a cluster, or remove some."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.command import Command, say
from elasticluster.cli.hosts import (
    claims_hosts,
    confirm_hosts,
    format_host_changes,
    inspect_further_changes,
    inspect_hosts,
)
from elasticluster.cli.start import (
    add_start_options,
    bring_up,
    check_locally,
    print_summary,
    print_verdict,
)
from elasticluster.cli.template_edits import Scope, apply_template, prepare_removal
from elasticluster.exceptions import (
    ClusterError,
    ElastiClusterError,
    QuotaError,
    SetupProviderError,
    UsageError,
)
from elasticluster.model import InstanceState, NodeSpec, NodeState, Report, Verdict

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.engine.plan import StartPlan
    from elasticluster.engine.removal import ShrinkOptions

_COUNTS = "N1:KIND1[,N2:KIND2,…]"


class _RemovalCommand(Command):
    changes_cluster = True
    _leaving: Mapping[str, str] = {}
    """Maps each node being removed to its running jobs."""

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument(
            "--force",
            action="store_true",
            help="Remove nodes without waiting for their jobs, even if draining fails.",
        )
        parser.add_argument(
            "--discard-data",
            action="store_true",
            help="Remove nodes even if they may hold the last copy of data, which is permanently deleted.",
        )
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask for confirmation.")
        parser.add_argument("--dry-run", action="store_true", help="Show the plan without changing anything.")

    @property
    def _options(self) -> ShrinkOptions:
        from elasticluster.engine.removal import ShrinkOptions

        params = self.params
        return ShrinkOptions(
            configure=not params.no_setup,
            force=params.force,
            discard_data=params.discard_data,
            verbosity=params.verbose,
        )

    def _confirm(self, cluster: Cluster, nodes: Mapping[str, str], losses: Mapping[str, str]) -> None:
        waited_for = not (self.params.force or self.params.no_setup)
        say(render.format_removal(cluster.record, nodes, waited_for=waited_for))
        for line in render.format_losses(losses):
            say(line)
        self.confirm("Do you want to remove them?")
        self._leaving = nodes

    def _remove(self, cluster: Cluster, names: Collection[str]) -> None:
        """Remove nodes and report each one that was removed, even if others fail."""
        try:
            with self.show_progress() as cluster.listener:
                cluster.shrink(list(names), self._options)
        finally:
            for name in names:
                if cluster.record.node(name) is None:
                    print(f"Node {name} was removed.", flush=True)

    def how_to_go_on(self) -> str:
        name = self.params.cluster
        record = self.stored(name)
        if record is None:
            return f"Cluster `{name}` has no stored record."
        if not self._leaving:
            return "Nothing was changed."
        pending = [node for node in record.nodes if node.name in self._leaving]
        if not pending:
            return f"Removed: {', '.join(self._leaving)}."
        enabled = [key for key in ("no_setup", "force", "discard_data") if getattr(self.params, key, False)]
        flags = [f"--{key.replace('_', '-')}" for key in enabled]
        hint = f"To continue: {self.line('remove-node', *flags, name, *(node.name for node in pending))}"
        if not any(node.staying for node in pending):
            return hint
        return f"{hint}\nTo return the remaining nodes to service: {self.bring_up(record)}"


class RemoveNode(_RemovalCommand):
    name = "remove-node"
    help = "Remove nodes from a cluster."
    description = "Drain nodes, wait for their jobs to finish, and destroy them."
    example = "elasticluster remove-node slurm compute002"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("node", nargs="+", help="Nodes to remove.")
        parser.add_argument(
            "--no-setup", action="store_true", help="Do not drain the nodes first: their jobs are lost."
        )
        super().add_arguments(parser)

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        for name in self.params.node:
            if cluster.record.node(name) is None:  # a node removed through the API may still be recorded
                cluster.get_node_by_name(name)
        prepare_removal(self, cluster)
        plan = cluster.preview_removal(self.params.node, self._options)
        shows_jobs = self.params.dry_run or not self.params.yes
        jobs = _query_jobs(cluster) if shows_jobs and plan.drain_from and not self.params.force else {}
        leaving = {name: jobs.get(name, "") for name in self.params.node}
        if self.params.dry_run:
            print(render.format_resize_plan(cluster.record, {}, {}, leaving, plan.losses))
            return 0
        self._confirm(cluster, leaving, plan.losses)
        self._remove(cluster, leaving)
        return 0


def _query_jobs(cluster: Cluster) -> Mapping[str, str]:
    """Map each busy node to its jobs.

    A failed query raises ClusterError, so that the exit code is the same as for a failed drain.
    """
    say("Checking for running jobs …")
    try:
        return cluster.at_work()
    except SetupProviderError as error:
        raise ClusterError(error.message, hint=error.hint) from error


class Resize(_RemovalCommand):
    name = "resize"
    help = "Add nodes to a cluster or remove them."
    description = (
        "Add or remove nodes while a cluster is in use. New nodes copy the settings of the newest node of "
        "the same kind. Idle nodes are removed first, then busy nodes once their jobs finish. Within each "
        "category, unusable nodes go first, then the newest."
    )
    example = "elasticluster resize --add 2:compute slurm"
    takes_rest = True
    _new_nodes: Collection[str] = ()
    _claims: StartPlan | None = None
    """The plan for the new nodes, if they are existing hosts."""

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("-a", "--add", metavar=_COUNTS, help="How many nodes to add, by kind.")
        parser.add_argument("-r", "--remove", metavar=_COUNTS, help="How many nodes to remove, by kind.")
        parser.add_argument(
            "-t", "--template", metavar="NAME", help="Template to take the new nodes' settings from."
        )
        add_start_options(parser)
        super().add_arguments(parser)

    def pre_run(self) -> None:
        if self.params.add is None and self.params.remove is None:
            raise UsageError(
                "`resize` needs `--add` or `--remove`, or both.", hint="Example: --add 2:compute"
            )

    def execute(self) -> int:
        """Confirm the removals, add the new nodes, then remove the old ones.

        Nodes that are down are removed before adding, or the minimum node count might never be reached.
        """
        from elasticluster.engine.elastic import check_bounds

        cluster = self.load(self.params.cluster)
        add = self._parse_counts("add")
        remove = self._parse_counts("remove", cluster.nodes)
        if add:
            cluster.check_growth()
            apply_template(self, cluster, Scope.NEW_NODES)
        else:
            prepare_removal(self, cluster)
        specs = self.creator.specs_to_grow(cluster, add, self.params.template)
        leaving = self._select_nodes(cluster, remove) if remove else {}
        check_bounds(cluster.record, add, leaving)
        losses = self._check(cluster, specs, add, leaving)
        if self.params.dry_run:
            changes = inspect_further_changes(self, cluster) + format_host_changes(
                self._claims.hosts if self._claims else ()
            )
            print(*changes, render.format_resize_plan(cluster.record, specs, add, leaving, losses), sep="\n")
            return 0
        additions = [(spec, add[kind]) for kind, spec in specs.items()]
        if self._claims:
            confirm_hosts(self, cluster, self._claims.hosts)
            additions = [(batch.spec, 1) for batch in self._claims.create]  # exactly the confirmed hosts
        if leaving:
            self._confirm(cluster, leaving, losses)
        if not add and not remove:
            say("There is nothing to add or remove.")
        report = None
        if add:
            self._remove_down_nodes(cluster)
            self._new_nodes = [
                name for spec, count in additions for name in cluster.add_specified(spec, count)
            ]
            report = bring_up(self, cluster, lambda options: cluster.grow(self._new_nodes, options))
        return self._finish(cluster, report)

    def _check(
        self,
        cluster: Cluster,
        specs: Mapping[str, NodeSpec],
        add: Mapping[str, int],
        leaving: Collection[str],
    ) -> Mapping[str, str]:
        """Simulate the whole resize on a copy of the cluster.

        Return ``{node name: reason}`` for the nodes whose removal would lose data.
        """
        if not add:
            return cluster.preview_removal(leaving, self._options).losses if leaving else {}
        trial = self.load(cluster.name)
        self.creator.update(trial)
        down = [n for n in trial.get_all_nodes() if n.name in leaving and n.record.state is NodeState.DOWN]
        first = trial.preview_removal([node.name for node in down], self._options)
        for node in down:
            trial.nodes[node.kind].remove(node)
        rest = [node.name for node in trial.get_all_nodes() if node.name in leaving]
        names = [name for kind, spec in specs.items() for name in trial.add_specified(spec, add[kind])]
        check_locally(self, trial)
        # Whether the data fits on the remaining nodes is only known once the new ones have joined.
        last = trial.preview_removal(rest, self._options, defer_refusals=True)
        if claims_hosts(trial):
            self._claims = inspect_hosts(self, trial, only=names)
        elif self.params.dry_run or down:  # otherwise the first step begins with this same preflight
            self._preflight(trial, names, cluster, [node.name for node in down])
        return {**first.losses, **last.losses}

    def _preflight(
        self, trial: Cluster, names: Collection[str], cluster: Cluster, down: Collection[str]
    ) -> None:
        try:
            with self.show_progress() as trial.listener:
                trial.dry_run(only=names)
        except QuotaError as error:
            if down and _frees_quota(cluster, down, [n.spec for n in trial.record.nodes if n.name in names]):
                return
            if down:
                remove = self.line("remove-node", cluster.name, *down)
                error.add_note(f"To destroy the nodes that are down, and their files, first: {remove}")
            raise

    def _parse_counts(self, option: str, kinds: Collection[str] | None = None) -> dict[str, int]:
        from elasticluster.config.counts import parse_node_counts

        text = getattr(self.params, option)
        counts = {} if text is None else parse_node_counts(text, kinds, option=f"--{option}")
        return {kind: count for kind, count in counts.items() if count}

    def _select_nodes(self, cluster: Cluster, counts: Mapping[str, int]) -> Mapping[str, str]:
        if self.params.no_setup:
            return cluster.choose(counts, ask=False)
        say("Checking for running jobs …")
        try:
            return cluster.choose(counts)
        except SetupProviderError as error:
            if not self.params.force:
                raise
            say(f"WARNING: {error.message} Assuming that all nodes are idle.")
            return cluster.choose(counts, ask=False)

    def _remove_down_nodes(self, cluster: Cluster) -> None:
        states = {node.name: node.state for node in cluster.record.nodes}
        down = [name for name in self._leaving if states[name] is NodeState.DOWN]
        if down:
            self._remove(cluster, down)
            self._leaving = {name: jobs for name, jobs in self._leaving.items() if name not in down}

    def _finish(self, cluster: Cluster, report: Report | None) -> int:
        """Remove the selected nodes and print the outcome of the resize.

        The removal is skipped if the new nodes could not be added.
        """
        failed = report is not None and report.verdict is Verdict.NOT_READY
        problem = None
        if self._leaving and not failed:
            try:
                self._remove(cluster, self._leaving)
            except ElastiClusterError as error:
                problem = error
        if not failed:
            print_summary(self, cluster)
        if self._leaving and failed:
            say(f"Not removed, since adding nodes failed: {', '.join(self._leaving)}.")
        removed = [name for name in self._leaving if cluster.record.node(name) is None]
        status = print_verdict(self, _omit_nodes(report, removed)) if report else 0
        broken = [
            name for name in self._new_nodes if report and name in report.lost and cluster.record.node(name)
        ]
        if broken:
            remove = self.line("remove-node", cluster.name, *broken)
            say(f"To remove only the new nodes that failed: {remove}")
        if problem:
            raise problem
        return status

    def how_to_go_on(self) -> str:
        record = self.stored(self.params.cluster)
        grown = self._new_nodes and record and all(record.node(name) for name in self._new_nodes)
        lines = [self.carry_on(self.params.cluster)] if grown else []
        if self._leaving:
            lines.append(super().how_to_go_on())
        if self._new_nodes and not grown:
            lines.append("No node was added; run the same command again.")
        return "\n".join(lines) or "Nothing was changed."


def _frees_quota(cluster: Cluster, names: Collection[str], needed: list[NodeSpec]) -> bool:
    """Return whether removing the named nodes frees enough quota for the `needed` nodes.

    Each needed node must be matched by a running instance with an identical spec.
    """
    present = cluster.preview_start().present
    running = {name for name in names if name in present and present[name].state is InstanceState.RUNNING}
    freed = [node.spec for node in cluster.record.nodes if node.name in running]
    return all(freed.count(spec) >= needed.count(spec) for spec in needed)


def _omit_nodes(report: Report, names: Collection[str]) -> Report:
    lost = {name: failure for name, failure in report.lost.items() if name not in names}
    ready = report.verdict is Verdict.PARTLY_READY and not lost
    return replace(report, lost=lost, verdict=Verdict.READY if ready else report.verdict)
