"""The ``export`` and ``import`` commands."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.command import Command, say
from elasticluster.cli.destinations import STDOUT, archive_destination
from elasticluster.cli.start import frontend_name
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.archives import Imported


class ExportCluster(Command):
    name = "export"
    description = (
        "Export a cluster to a ZIP archive so that it can be managed from another host. Keys and passwords "
        "are included only with --save-keys. The cluster is not modified."
    )
    example = "elasticluster export slurm -o /media/stick/slurm"
    changes_cluster = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("--overwrite", action="store_true", help="Replace the file if it exists.")
        parser.add_argument(
            "--save-keys",
            action="store_true",
            help="Include the SSH private key and all passwords. Asks for confirmation.",
        )
        parser.add_argument(
            "-o",
            "--output-file",
            metavar="FILE",
            default="",
            help="Output file or directory; `.zip` is appended to a file name (default: ./CLUSTER.zip).",
        )
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask for confirmation.")

    def execute(self) -> int:
        from elasticluster import archives

        name = self.params.cluster
        cluster = self.load(name)
        if self.params.save_keys:
            key = cluster.record.login.user_key_private
            key_note = f" The private key is {printable(key)}." if key else ""
            self.confirm(
                f"Anyone with this archive will be able to log in to every node of cluster `{name}` and read "
                f"its secrets.{key_note} Do you want to include keys and passwords?"
            )
        with archive_destination(self.params.output_file) as path:
            file, archive = archives.export_cluster(
                self.creator, name, path, keys=self.params.save_keys, overwrite=self.params.overwrite
            )
        if self.params.output_file != STDOUT:
            print(f"Cluster `{name}` was exported to {file}")
        if archive.left_out:
            say(f"Not included in the archive: {', '.join(archive.left_out)}.")
        if "key" in archive.left_out:
            say("To log in to the imported cluster, pass its private key to `import` with `--key`.")
        if any(name.startswith("secrets.") for name in archive.left_out):
            say("After importing, run `setup` to generate new secrets before you resize the cluster.")
        return 0

    def how_to_go_on(self) -> str:
        return "The cluster was not modified, and no partial archive was written."


class ImportCluster(Command):
    name = "import"
    description = (
        "Import a cluster from a ZIP archive written by `export`, including that of ElastiCluster 1.x. The "
        "nodes are not modified. Import only archives you trust: some settings can run local programs. You "
        "are asked to confirm such settings."
    )
    example = "elasticluster import slurm.zip --key ~/.ssh/slurm"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("file", help="Archive written by `elasticluster export`.")
        parser.add_argument(
            "--rename", metavar="NAME", default="", help="Import the cluster under a different name."
        )
        parser.add_argument(
            "--key",
            metavar="FILE",
            default="",
            help="SSH private key for the nodes. It is not copied (default: the key in the archive, if "
            "exported with --save-keys).",
        )
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask for confirmation.")

    def execute(self) -> int:
        from elasticluster import archives

        imported = archives.import_cluster(
            self.creator, self.params.file, self.params.rename, self.params.key, self._confirm_trust
        )
        cluster = imported.cluster
        print(render.format_summary(cluster.record, frontend_name(cluster)))
        print(render.format_node_list(cluster.record))
        for warning in self._collect_warnings(imported):
            say(f"WARNING: {printable(warning)}")
        print(f"Cluster `{cluster.name}` was imported.")
        return 0

    def how_to_go_on(self) -> str:
        return f"To check whether the cluster was imported: {self.line('list')}"

    def _confirm_trust(self, settings: Sequence[str]) -> None:
        say("These settings in the archive can run local programs or access your files and credentials:")
        for setting in settings:
            say(f"  {printable(setting)}")
        self.confirm("They let the archive's author act with your privileges. Do you trust it?")

    def _collect_warnings(self, imported: Imported) -> Iterator[str]:
        cluster, omitted = imported.cluster, imported.left_out
        if "key" in omitted:
            yield (
                "The SSH private key is missing. You can list and stop the cluster, but not log in or run "
                f"`setup`. Copy the key to: {imported.key_place}"
            )
        others = [name for name in omitted if name != "key"]
        if others:
            yield f"Not included in the archive: {', '.join(others)}."
        if any(name.startswith("cloud.") for name in others) and cluster.record.cloud.section:
            yield (
                f"Cloud credentials will be read from [cloud/{cluster.record.cloud.section}] once your "
                "configuration has that section with the same provider and location."
            )
        if any(name.startswith("secrets.") for name in others):
            yield f"Before you resize the cluster, generate new secrets: {self.line('setup', cluster.name)}"
        if not cluster.record.cloud.type:
            yield f"The cloud is unknown: template `{cluster.template}` is not in the configuration."
        if imported.passed_over:
            yield f"Per-node keys were not imported: {', '.join(imported.passed_over)}."
        if imported.missing:
            yield f"Files required by `setup` are missing: {', '.join(imported.missing)}."
