"""``elasticluster list``, which scripts and prompts run often. It imports as little as possible."""

from __future__ import annotations

import sys
from typing import Any

from elasticluster._api.listing import list_clusters
from elasticluster.cli.command import Command, say


class ListClusters(Command):
    name = "list"
    description = "List all clusters and their last known state, without querying any cloud."
    example = "elasticluster list --json"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("--json", action="store_true", help="Print JSON.")

    def execute(self) -> int:
        clusters = list_clusters(self.creator, lambda text: say(f"WARNING: {text}"))
        if not clusters:
            print("[]" if self.params.json else "No clusters found.")
            return 0
        from elasticluster.cli import data, render

        records, states = zip(*clusters, strict=True)
        if self.params.json:
            data.print_json([*map(data.cluster_data, records, states)])
        elif sys.stdout.isatty():
            print(render.format_cluster_table(records, states))
        else:
            print(render.format_cluster_list(records))
        return 0
