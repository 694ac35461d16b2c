"""Find the node that makes a cluster's backups, and ask it about them. Its program is in ``_node/backup``."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass
from typing import Annotated, TypeAlias

from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster._util.replies import Line, decode_reply, within
from elasticluster.engine._accounting.totals import has_run_since
from elasticluster.engine.operation import Context, ask_home_server
from elasticluster.engine.ports import SetupProvider
from elasticluster.engine.ssh_targets import build_ssh_target, login_node
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import OUT_OF_USE, ClusterRecord, Layer, NodeRecord, PauseBackup

PROGRAM = "/usr/local/sbin/elasticluster-backup"
Time: TypeAlias = Annotated[float, within(0, 2**37)]

_LAUNCHER = (
    '[ -x "$0" ] || { echo "backups have not been set up; run \\`setup\\`" >&2; exit 1; }; exec "$0" "$1"'
)
_TIMEOUT = 30  # seconds


@dataclass(frozen=True, slots=True, kw_only=True)
class BackupStatus:
    """The outcome of a cluster's backups.

    Attributes:
        last_success: when the last complete backup began, in seconds since the epoch; None if there is none.
        backup: that backup's ID, or an empty string.
        running: whether a backup is in progress.
        error: why the last backup has failed, or an empty string.
        unknown: why the node could not be asked, or an empty string. Only `error` may then be known.
    """

    location: Line
    last_success: Time | None = None
    backup: Line = ""
    running: bool = False
    error: Line = ""
    unknown: Line = ""


def has_backups(cluster: ClusterRecord) -> bool:
    return bool(cluster.backup and cluster.backup.path) and not cluster.bake


def choose_backup_node(cluster: ClusterRecord, home_server: str) -> NodeRecord | None:
    """Return the node that serves ``/home``, or the login node if none does."""
    return cluster.node(home_server) or cluster.node(cluster.home_server or "") or login_node(cluster)


def find_backup_node(cluster: ClusterRecord, setup: SetupProvider) -> NodeRecord | None:
    return choose_backup_node(cluster, ask_home_server(cluster, setup))


def build_backup_command(verb: str, stdin: bytes = b"") -> RemoteCommand:
    argv = isolate(["sh", "-c", _LAUNCHER, PROGRAM, verb])
    return RemoteCommand(argv, root=True, active=verb in ("now", "restore"), stdin=stdin)


def recall_pause_backup(cluster: ClusterRecord, node: NodeRecord) -> PauseBackup | None:
    """Return the outcome of the backup before a pause, unless a reconciled record shows a later run."""
    backup = cluster.pause_backup
    return backup if backup and not has_run_since(cluster, node.name, backup.paused) else None


def _may_answer(node: NodeRecord) -> bool:
    """A node whose last setup or check has failed still has its files, and can back them up."""
    has_failed_late = node.failure is not None and node.failure.layer in (Layer.SETUP, Layer.CHECK)
    return node.usable or (has_failed_late and node.state not in OUT_OF_USE)


def read_backup_status(
    cluster: ClusterRecord, context: Context, reachable: Container[str] | None = None
) -> BackupStatus | None:
    """Return None if the cluster makes no backups. This contacts no bucket, and raises no error.

    Args:
        reachable: the names of the nodes that accept logins, if those are known.
    """
    if not (cluster.backup and has_backups(cluster)):
        return None
    location, paused = cluster.backup.location, None
    try:
        node = find_backup_node(cluster, context.setup)
        if node and node.host_keys and (_may_answer(node) if reachable is None else node.name in reachable):
            target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
            output = context.prober.output(target, build_backup_command("status"), _TIMEOUT)
            return decode_reply(BackupStatus, output, node=node.name, request="the query for its backups")
        paused = recall_pause_backup(cluster, node) if node else None
        reason = (
            "the cluster is paused" if cluster.paused else f"{node.name if node else 'the node'} is not up"
        )
    except ElastiClusterError as error:
        reason = error.message
    if paused and not paused.error:
        return BackupStatus(location=location, last_success=paused.began, backup=paused.id)
    return BackupStatus(location=location, error=paused.error if paused else "", unknown=reason)
