"""``elasticluster list-nodes`` and ``list-templates``."""

from __future__ import annotations

import shutil
import sys
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.command import Command, say
from elasticluster.cli.data import cluster_data, node_data, print_json, template_data
from elasticluster.cli.start import frontend_name

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.model import ClusterRecord


class ListNodes(Command):
    name = "list-nodes"
    description = "Show the last known state of a cluster's nodes."
    example = "elasticluster list-nodes slurm"
    needs_current_record = False  # `read_nodes` reads the frontend's record

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument(
            "-u", "--update", action="store_true", help="Refresh node addresses from the cloud."
        )
        parser.add_argument(
            "--timings",
            action="store_true",
            help="Show the timings of the last start, setup, resize or pause instead.",
        )
        parser.add_argument("--json", "--pretty-json", action="store_true", help="Print JSON.")

    def execute(self) -> int:
        from elasticluster.cluster._core.handle import Handle
        from elasticluster.cluster._workflows.status import read_nodes

        cluster = self.load(self.params.cluster)
        if self.params.update:
            cluster.update()
        view = read_nodes(Handle.of(cluster))
        if view.stale:
            say(f"WARNING: {view.stale[0].upper()}{view.stale[1:]}.")
        for text in view.warnings:
            say(f"WARNING: {text}")
        if self.params.json:
            print_json(self._to_json(cluster, view.record))
        elif self.params.timings:
            print(_format_timings(cluster))
        else:
            print(render.format_summary(view.record, frontend_name(cluster), self.line))
            print(render.format_node_list(view.record))
        return 0

    def _to_json(self, cluster: Cluster, record: ClusterRecord) -> dict[str, Any]:
        data = cluster_data(record, self.read_state(record)) | {
            "nodes": [node_data(node) for node in record.nodes]
        }
        if self.params.timings:
            from elasticluster.cli import timings

            trace = cluster.last_trace
            data["timings"] = timings.data(trace) if trace else None
        return data


def _format_timings(cluster: Cluster) -> str:
    from elasticluster.cli import timings

    if trace := cluster.last_trace:
        return timings.text(trace, shutil.get_terminal_size((80, 24)).columns)
    return f"No timings have been recorded for cluster `{cluster.name}` yet."


class ListTemplates(Command):
    name = "list-templates"
    description = (
        "List the cluster templates in the configuration file, optionally only those that match any of the "
        "given patterns."
    )
    example = "elasticluster list-templates '*slurm*'"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("clusters", nargs="*", metavar="pattern", help="Glob pattern, such as `*gpu*`.")
        parser.add_argument("--json", action="store_true", help="Print JSON.")

    def execute(self) -> int:
        patterns = self.params.clusters
        templates = self.creator.list_templates(patterns)
        configuration = self.creator.configuration
        for problem in (*configuration.general_problems, *configuration.unmatched):
            say(f"WARNING: {problem}")
        for summary in templates:
            for problem in summary.problems:
                say(f"WARNING: {problem}")
        for pattern in patterns if templates else ():
            if not self.creator.list_templates([pattern]):
                say(f"WARNING: No template matches {pattern!r}.")
        if self.params.json:
            print_json([template_data(summary) for summary in templates])
        elif templates and sys.stdout.isatty():
            print(render.format_template_table(templates))
        else:
            print(render.format_template_list(templates, patterns))
        return 0
