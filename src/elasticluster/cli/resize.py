"""``elasticluster resize`` and ``elasticluster remove-node``: add nodes to a cluster, or remove some."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.command import Command, say
from elasticluster.cli.hosts import confirm_host_changes
from elasticluster.cli.start import (
    add_start_options,
    build_options,
    print_summary,
    print_verdict,
    show_applying,
    show_planning,
)
from elasticluster.exceptions import UsageError
from elasticluster.model import Verdict

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.cluster._workflows import resize

_COUNTS = "N1:KIND1[,N2:KIND2,…]"


class _RemovalCommand(Command):
    changes_cluster = True
    _leaving: Mapping[str, str] = {}
    """Maps each node being removed to its running jobs."""
    _new_nodes: Collection[str] = ()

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

    def _create_workflow(self, cluster: Cluster, **nodes: Any) -> resize.Resize:
        from elasticluster.cluster._core.handle import Handle
        from elasticluster.cluster._workflows import resize

        params = self.params
        request = resize.ResizeRequest(force=params.force, discard_data=params.discard_data, **nodes)
        return resize.Resize(Handle.of(cluster), request, build_options(params))

    def _print_plan(self, workflow: resize.Resize, plan: resize.ResizePlan) -> None:
        record, add = plan.draft.record, workflow.request.add
        changes = render.format_resize_plan(record, plan.specs, add, plan.leaving, plan.losses)
        print(*plan.hosts.describe(), changes, sep="\n")

    def _confirm(self, plan: resize.ResizePlan) -> None:
        waited_for = not (self.params.force or self.params.no_setup)
        say(render.format_removal(plan.draft.record, plan.leaving, waited_for=waited_for))
        for line in render.format_losses(plan.losses):
            say(line)
        self.confirm("Do you want to remove them?")
        self._leaving = plan.leaving

    def _apply(self, workflow: resize.Resize, plan: resize.ResizePlan) -> resize.ResizeResult:
        """Apply the plan and report each node that was removed, even if others fail."""
        try:
            if workflow.request.add:
                return show_applying(
                    self, workflow, lambda: workflow.apply(plan), creates_nodes=lambda: bool(workflow.added)
                )
            with self.show_progress() as workflow.handle.listener:
                return workflow.apply(plan)
        finally:
            self._new_nodes = workflow.added
            for name in workflow.removed:
                print(f"Node {name} was removed.", flush=True)
            if workflow.added:  # they may have the names of the nodes that were removed first
                self._leaving = {
                    name: jobs for name, jobs in self._leaving.items() if name not in workflow.removed
                }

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
        workflow = self._create_workflow(self.load(self.params.cluster), names=self.params.node)
        plan = show_planning(self, workflow)
        if self.params.dry_run or not self.params.yes:
            with self.show_progress() as workflow.handle.listener:
                plan = workflow.with_jobs(plan)
        if self.params.dry_run:
            self._print_plan(workflow, plan)
            return 0
        self._confirm(plan)
        if error := self._apply(workflow, plan).error:
            raise error
        return 0


class Resize(_RemovalCommand):
    name = "resize"
    description = (
        "Add or remove nodes while a cluster is in use. New nodes copy the settings of the newest node of "
        "the same kind. Idle nodes are removed first, then busy nodes once their jobs finish. Within each "
        "category, unusable nodes go first, then the newest."
    )
    example = "elasticluster resize --add 2:compute slurm"
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("-a", "--add", metavar=_COUNTS, help="How many nodes to add, by kind.")
        parser.add_argument("-r", "--remove", metavar=_COUNTS, help="How many nodes to remove, by kind.")
        parser.add_argument(
            "-t", "--template", metavar="NAME", help="Template to take the new nodes' settings from."
        )
        add_start_options(parser, "Do not configure new nodes or drain removed ones, whose jobs may be lost.")
        super().add_arguments(parser)

    def pre_run(self) -> None:
        if self.params.add is None and self.params.remove is None:
            raise UsageError(
                "`resize` needs `--add` or `--remove`, or both.", hint="Example: --add 2:compute"
            )

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        add, remove = self._parse_counts("add"), self._parse_counts("remove", cluster.nodes)
        workflow = self._create_workflow(cluster, add=add, remove=remove, template=self.params.template)
        plan = show_planning(self, workflow)
        if self.params.dry_run:
            self._print_plan(workflow, plan)
            return 0
        confirm_host_changes(self, plan.hosts)
        if plan.leaving:
            self._confirm(plan)
        if not add and not remove:
            say("There is nothing to add or remove.")
        return self._print_result(cluster, self._apply(workflow, plan))

    def _parse_counts(self, option: str, kinds: Collection[str] | None = None) -> dict[str, int]:
        from elasticluster.config.counts import parse_node_counts

        text = getattr(self.params, option)
        counts = {} if text is None else parse_node_counts(text, kinds, option=f"--{option}")
        return {kind: count for kind, count in counts.items() if count}

    def _print_result(self, cluster: Cluster, result: resize.ResizeResult) -> int:
        report = result.report
        if report is None or report.verdict is not Verdict.NOT_READY:
            print_summary(self, cluster)
        if result.skipped:
            say(f"Not removed, since adding nodes failed: {', '.join(result.skipped)}.")
        status = print_verdict(self, report) if report else 0
        broken = [
            name for name in self._new_nodes if report and name in report.lost and cluster.record.node(name)
        ]
        if broken:
            remove = self.line("remove-node", cluster.name, *broken)
            say(f"To remove only the new nodes that failed: {remove}")
        if result.error:
            raise result.error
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
