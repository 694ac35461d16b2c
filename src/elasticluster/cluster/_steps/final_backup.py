"""Decide whether a cluster with backups may be destroyed."""

from __future__ import annotations

from dataclasses import dataclass, replace

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._access.backups import find_server
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine import final_backup
from elasticluster.engine.events import Warned
from elasticluster.engine.final_backup import Server
from elasticluster.exceptions import BackupError, ElastiClusterError
from elasticluster.model import ClusterRecord, PauseBackup


@dataclass(frozen=True, slots=True, kw_only=True)
class Obstacle:
    """Why a cluster must not be destroyed.

    Attributes:
        backup: the outcome of its final backup; None if it could not make one, because it is not running.
    """

    reason: str
    backup: PauseBackup | None = None
    is_cluster_billed: bool

    def build_error(self, cluster: ClusterRecord, state: str = "It is paused.") -> BackupError:
        name = cluster.name
        effect = "release its hosts" if cluster.uses_existing_hosts else "destroy it and its data"
        hints = [f"To {effect} without a final backup: {CommandLine('stop', name, '--no-backup')}"]
        if cluster.paused or not self.backup:
            hints.insert(0, f"To back it up, resume it and stop it again: {CommandLine('resume', name)}")
        return BackupError(
            f"Cluster '{name}' was not stopped, because {self.reason}. {state}", hint="\n".join(hints)
        )


class FinalBackup:
    """The backup before the node that makes the backups is destroyed.

    Args:
        backup: False skips it. True requires it, even of a cluster that would otherwise go without.
        force: whether a failure causes only a warning.

    Raises:
        ConfigurationError: `backup` is True, but the cluster has no backups.
    """

    def __init__(self, handle: Handle, *, backup: bool | None = None, force: bool = False) -> None:
        record = handle.record
        if backup:
            find_server(handle)
        is_wanted = not final_backup.is_temporary(record) if backup is None else backup
        self._handle, self._is_explicit, self._force = handle, bool(backup), force
        self.node = None
        if is_wanted and record.backup:
            self.node = final_backup.find_server_node(record, handle.context())

    def describe(self) -> str:
        """Return a sentence for the confirmation. This changes nothing.

        Raises:
            BackupError: the cluster cannot be stopped, and there is nothing to pause either.
        """
        try:
            server = self._locate()
        except ElastiClusterError:  # `make` reports that
            return ""
        if not (server and server.is_listed):
            return "Later changes are in no backup."
        if not server.is_stopped:
            return "A final backup is made first."
        if not (obstacle := self._check_stopped(server)):
            return "Nothing has changed since then."
        if not self._is_required(server):
            return "Later changes are in no backup."
        if not obstacle.is_cluster_billed:
            raise obstacle.build_error(self._handle.record)
        return f"The cluster will be paused instead, because {obstacle.reason}."

    def make(self) -> Obstacle | None:
        """Back up the locked cluster if it is running. The caller must keep it if there is an obstacle."""
        try:
            server = self._locate()
        except ElastiClusterError as error:
            if self._is_explicit or not self._force:
                raise
            self._handle.listener(Warned(f"No final backup was made: {error.message}"))
            return None
        if server is None:
            return None
        obstacle = self._check_stopped(server) if server.is_stopped else self._back_up(server)
        if obstacle is None or self._is_required(server):
            return obstacle
        self._handle.listener(Warned(f"Continuing, although {obstacle.reason}."))
        return None

    def _is_required(self, server: Server) -> bool:
        if self._is_explicit or self._force:
            return self._is_explicit
        return server.is_listed and final_backup.may_be_in_use(server, self._handle.context())

    def _locate(self) -> Server | None:
        handle = self._handle
        return final_backup.locate_server(handle.record, handle.context(), self.node) if self.node else None

    def _check_stopped(self, server: Server) -> Obstacle | None:
        if not (changes := final_backup.describe_later_changes(server)):
            return None
        reason = f"it may have changes that are in no backup ({changes})"
        return Obstacle(reason=reason, is_cluster_billed=server.is_cluster_billed)

    def _back_up(self, server: Server) -> Obstacle | None:
        context = self._handle.context()
        backup = final_backup.back_up_before_stop(server, context, is_required=self._is_required(server))
        if backup.error:
            if not server.is_listed:
                backup = replace(backup, error=f"the instance of {server.node.name} no longer exists")
            reason = f"its final backup has failed: {backup.error}"
        elif not backup.doubt:
            return None
        elif server.cluster.uses_existing_hosts:
            context.tell(Warned(f"{backup.doubt}. Its last changes may be only on the hosts."))
            return None
        else:
            reason = f"it has changes that are in no backup ({backup.doubt})"
        return Obstacle(reason=reason, backup=backup, is_cluster_billed=server.is_cluster_billed)
