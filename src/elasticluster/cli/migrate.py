"""The ``migrate`` command."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import Command, say
from elasticluster.exceptions import ClusterNotFound, StateError

if TYPE_CHECKING:
    from elasticluster.state.store import Conversion


class MigrateClusters(Command):
    name = "migrate"
    description = (
        "Rewrite cluster state files, including those from ElastiCluster 1.x, in the current record version "
        "and the chosen format. Instances are not affected."
    )
    example = "elasticluster migrate --dry-run"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument(
            "clusters", metavar="CLUSTER", nargs="*", help="Clusters to migrate (default: all)."
        )
        parser.add_argument(
            "--to",
            choices=("json", "yaml", "pickle"),
            help="Target format (default: the configured `storage_type`, or json).",
        )
        parser.add_argument(
            "-n", "--dry-run", action="store_true", help="Show the plan without changing anything."
        )

    def execute(self) -> int:
        repository = self.creator.create_repository()
        status = 0
        for name in self.params.clusters or repository.names():
            try:
                conversion = repository.migrate_cluster(name, self.params.to, dry_run=self.params.dry_run)
            except (StateError, ClusterNotFound) as error:
                say(f"Error: {error}")
                status = status or error.exit_code
            else:
                print(_format_conversion(conversion, dry_run=self.params.dry_run))
        return status


def _format_conversion(result: Conversion, *, dry_run: bool) -> str:
    after = f"{result.target.name}, version {result.current}"
    if not result.needed:
        return f"Cluster `{result.name}` is up to date: {after}."
    before = f"version {result.version}" if not result.kept else "ElastiCluster 1.x format"
    verb = "would be" if dry_run else "was"
    kept = (
        f" The old file {'would be' if dry_run else 'is'} kept as {result.kept.name}." if result.kept else ""
    )
    return f"Cluster `{result.name}` {verb} converted: {result.source.name}, {before} -> {after}.{kept}"
