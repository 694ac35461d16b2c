"""The ``backup`` and ``restore`` commands."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING, Any

from elasticluster._util.parsing import format_time
from elasticluster.cli.command import Command, say
from elasticluster.cli.render import format_table
from elasticluster.exceptions import ClusterNotFound

if TYPE_CHECKING:
    from elasticluster.cluster import BackupStatus, Cluster, RestoreResult


class _BackupCommand(Command):
    records = needs_current_record = False

    def connect(self) -> Cluster:
        from elasticluster.cluster._access.backups import find_server
        from elasticluster.cluster._core.handle import Handle

        cluster = self.load(self.params.cluster)
        self.entrance(cluster, find_server(Handle.of(cluster)))
        return cluster


class BackUp(_BackupCommand):
    name = "backup"
    description = "Back up /home and the volumes to the cluster's `backup` location now, and wait for that."
    example = "elasticluster backup slurm"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster. With --list, a template's name will do.")
        parser.add_argument(
            "--list", action="store_true", help="List the backups instead, including those of other clusters."
        )

    def execute(self) -> int:
        from elasticluster.cluster._access.backups import describe_origin, find_failure, flag_incomplete
        from elasticluster.cluster._core.handle import Handle

        cluster = self._load_for_list() if self.params.list else self.connect()
        handle = Handle.of(cluster)
        with handle.runner:
            if not self.params.list:
                say("Backing up …")
                _print_backup(cluster.back_up())
                return 0
            backups = cluster.list_backups()
            failure = find_failure(handle)
        rows = [
            [
                backup.id,
                format_time(backup.time),
                describe_origin(backup),
                ", ".join(backup.paths) + flag_incomplete(backup),
            ]
            for backup in backups
        ]
        print(format_table([["id", "time", "made by", "contents"], *rows]) if rows else "No backups yet.")
        if failure:
            say(f"WARNING: {failure}")
        return 0

    def _load_for_list(self) -> Cluster:
        """Return the stored cluster, or else an unstarted one from the template of that name."""
        from elasticluster.cluster._core.handle import Handle
        from elasticluster.ssh.runner import Runner

        name = self.params.cluster
        try:
            cluster = self.load(name)
        except ClusterNotFound as error:
            templates = self.creator.configuration.template_names()
            if name in templates:
                return self.creator.create_cluster(name)
            hint = f"For a stopped cluster, give its template. Templates: {', '.join(templates) or 'none'}."
            raise ClusterNotFound(f"There is no cluster or template '{name}'.", hint=hint) from error
        Handle.of(cluster).runner = Runner(interactive=True)
        return cluster

    def how_to_go_on(self) -> str:
        if self.params.list:
            return "Nothing was changed."
        status = self.line("status", self.params.cluster)
        return f"A backup that has begun continues on the cluster. To see its outcome: {status}"


class Restore(_BackupCommand):
    name = "restore"
    description = (
        "Restore files from a backup, with their owners and permissions. Existing files are kept, unless you "
        "pass --overwrite. Nothing is deleted."
    )
    example = "elasticluster restore slurm /home/alice/thesis.tex"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument(
            "paths",
            nargs="*",
            metavar="PATH",
            help="File or directory, absolute or relative to the login user's home (default: everything).",
        )
        parser.add_argument(
            "--from",
            dest="backup",
            metavar="ID",
            help="Backup to restore from (default: the latest that has the paths).",
        )
        place = parser.add_mutually_exclusive_group()
        place.add_argument(
            "--to", metavar="DIRECTORY", help="Restore into this new directory on the cluster."
        )
        place.add_argument(
            "--overwrite", action="store_true", help="Replace existing files with those in the backup."
        )

    def execute(self) -> int:
        from elasticluster.cli.progress import print_event
        from elasticluster.cluster._core.handle import Handle

        params, cluster = self.params, self.connect()
        cluster.listener = partial(print_event, params.verbose)
        prefix = f"{params.cluster}:"  # as in `cp`
        paths = ["~" if path == prefix else path.removeprefix(prefix) for path in params.paths]
        say("Restoring …")
        with Handle.of(cluster).runner:
            result = cluster.restore(*paths, backup=params.backup, to=params.to, overwrite=params.overwrite)
        print("\n".join(self._describe(result)))
        return 0

    def _describe(self, result: RestoreResult) -> Iterator[str]:
        from elasticluster.cluster._access.backups import suggest_other_backup

        files = f"{result.restored} file{'' if result.restored == 1 else 's'}"
        yield f"Restored {files} from backup {result.backup}."
        if result.unchanged:
            yield f"Already as in the backup: {result.unchanged}."
        yield from (f"{old} was restored as {new}." for old, new in result.moved.items())
        if result.output_at_risk:
            yield (
                f"New jobs can get the IDs in the names of restored output, such as {result.output_at_risk}. "
                f"Each such file therefore has a copy, whose name ends in `.restored-{result.backup}`."
            )
        if result.kept:
            yield f"Kept, although they differ from the backup: {result.kept}."
            yield from (f"  {path}" for path in result.kept_paths)
            yield from ["  …"] if result.kept > len(result.kept_paths) else []
            yield (
                "A file never replaces a directory, or the reverse. Move these away, and repeat the command."
                if self.params.overwrite
                else "To replace them, add `--overwrite`. To get both versions, add `--to DIRECTORY`."
            )
        if not result.is_complete:
            yield "That backup is incomplete, so it may lack some files."
        if not (result.restored and result.is_complete):
            yield suggest_other_backup(self.params.cluster)
        if result.unclaimed:
            yield f"These owners have no account on this cluster: {', '.join(result.unclaimed)}."
            yield (
                "To give them their files, add them with these IDs to `common_users` or `common_groups`, and "
                "run `setup`. Add a guest to the roster instead, run `setup`, and repeat the restore."
            )

    def how_to_go_on(self) -> str:
        return "A restore that has begun continues on the cluster. Repeating it afterwards is safe."


def _print_backup(status: BackupStatus) -> None:
    print(f"Saved backup {status.backup} in {status.location}.")
    if status.error:
        say(f"WARNING: {status.error[0].upper()}{status.error[1:]}")


def describe_last_backup(status: BackupStatus) -> str:
    if status.unknown:
        return f"unknown ({status.unknown})"
    last = format_time(status.last_success) if status.last_success else "none yet"
    return f"{last}, in {status.location}{'; a backup is running' if status.running else ''}"
