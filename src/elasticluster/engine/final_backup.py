"""Back up a cluster before the node that makes its backups is paused or destroyed.

A paused node cannot be asked, so a pause stores the outcome of its backup. That holds only if the node has
not run since.
"""

from __future__ import annotations

import contextlib
import logging
from collections.abc import Iterator
from dataclasses import dataclass

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.parsing import format_duration
from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand, build_script_argv, isolate
from elasticluster._util.replies import decode_reply
from elasticluster.engine._accounting.spans import BILLED
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.backups import (
    BackupStatus,
    build_backup_command,
    choose_backup_node,
    find_backup_node,
    has_backups,
    read_backup_status,
    recall_pause_backup,
)
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.limits.reconcile import bills_stopped, reconcile
from elasticluster.engine.operation import Context
from elasticluster.engine.removal.checks import find_busy_nodes
from elasticluster.engine.removal.unsaved import locate_nodes
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, InstanceState, NodeRecord, NodeState, PauseBackup
from elasticluster.naming import printable

log = logging.getLogger("elasticluster")

BRIEF_SECONDS = 1800
"""How long a backup may delay a shutdown that happens in any case."""
FULL_SECONDS = 2 * 86400
"""The node itself ends a backup within a day, but an earlier one may have to finish first."""

_PASSES = 2
_SUSPEND_TIMEOUT = 90  # seconds for each node
_WORKERS = 32
_FIND_CHANGE = 'find -H "$@" -xdev ! -type d -newerct "@$0" -print -quit 2>/dev/null; exit 0'


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """The node that makes the backups, as the cloud lists it now.

    Attributes:
        cluster: the reconciled record, with the nodes' current addresses.
        is_listed: False if the instance is gone, unless the listing lags.
        is_cluster_billed: whether a pause would lower the cluster's cost.
    """

    cluster: ClusterRecord
    node: NodeRecord
    is_listed: bool
    is_stopped: bool
    is_cluster_billed: bool


def find_server_node(cluster: ClusterRecord, context: Context) -> NodeRecord | None:
    """Return the node that makes the backups, unless there are none or nobody has ever logged in to it."""
    if not has_backups(cluster):
        return None
    try:
        node = find_backup_node(cluster, context.setup)
    except ElastiClusterError:  # a missing setup provider must not prevent a shutdown
        node = choose_backup_node(cluster, "")
    return node if node and node.requested and (node.host_keys or cluster.adopted) else None


def locate_server(cluster: ClusterRecord, context: Context, node: NodeRecord) -> Server:
    listing = list_cluster_instances(cluster, context.provider, strict=True)
    instance = next((item for item in listing if item.id == node.instance_id), None)
    state = instance.state if instance else InstanceState.TERMINATED
    is_stopping = state is InstanceState.PENDING and node.state is NodeState.PAUSED
    is_billed = any(item.state in BILLED for item in listing) or (
        bills_stopped(context.provider) and any(item.state is not NodeState.PAUSED for item in cluster.nodes)
    )
    running, _ = locate_nodes(cluster, {item.name for item in cluster.nodes}, listing)
    current = reconcile(cluster, context, listing).with_nodes(*running)
    return Server(
        cluster=current,
        node=current.node(node.name) or node,
        is_listed=state is not InstanceState.TERMINATED or node.untagged,
        is_stopped=state is InstanceState.STOPPED or is_stopping,
        is_cluster_billed=is_billed,
    )


def is_temporary(cluster: ClusterRecord) -> bool:
    """Return whether a run has created the cluster only for its job."""
    return any(run.owns_cluster and not run.keep for run in cluster.runs)


def may_be_in_use(server: Server, context: Context) -> bool:
    """Return False for a cluster whose start has failed, unless it has made backups all the same."""
    cluster = server.cluster
    if cluster.has_worked or cluster.adopted or (cluster.pause_backup and cluster.pause_backup.id):
        return True
    status = None if server.is_stopped else read_backup_status(cluster, context)
    return bool(status and status.last_success)


def describe_later_changes(server: Server) -> str:
    """Return why a stopped server may have files that are in no backup, or an empty string."""
    if backup := recall_pause_backup(server.cluster, server.node):
        return f"the backup before its pause failed: {backup.error}" if backup.error else backup.doubt
    return f"{server.node.name} was last shut down without a backup, or the outcome of that backup is unknown"


def back_up_before_pause(server: Server, context: Context) -> PauseBackup:
    """Make a backup, and return its outcome. The caller fills in the time of the pause."""
    try:
        has_jobs = find_busy_nodes(server.cluster, context)
        doubt = "jobs were running when it was paused" if has_jobs else ""
    except ElastiClusterError:
        doubt = "its jobs could not be queried when it was paused"
    try:
        status, changed = _back_up(server, context, BRIEF_SECONDS)
    except ElastiClusterError as error:
        return PauseBackup(error=_describe_error(error))
    doubt = f"{changed} was changed during the backup before its pause" if changed else doubt
    return PauseBackup(began=status.last_success, id=status.backup, doubt=doubt)


def back_up_before_stop(server: Server, context: Context, *, is_required: bool) -> PauseBackup:
    """Make a backup of a server that may be running, and return its outcome.

    If files keep changing, a required backup is repeated while the users' processes are suspended. It then
    has all that they would have saved if the stop had ended them at that moment.
    """
    try:
        status, changed = _back_up(server, context, FULL_SECONDS if is_required else BRIEF_SECONDS)
        if changed and is_required and not server.cluster.uses_existing_hosts:
            context.tell(Notice(f"Suspending jobs and users' programs, because {changed} keeps changing."))
            with _suspend_users(server.cluster, context):
                status, changed = _back_up(server, context, BRIEF_SECONDS)
    except ElastiClusterError as error:
        return PauseBackup(error=_describe_error(error))
    doubt = f"{changed} kept changing during the final backup" if changed else ""
    return PauseBackup(began=status.last_success, id=status.backup, doubt=doubt)


@contextlib.contextmanager
def _suspend_users(cluster: ClusterRecord, context: Context) -> Iterator[None]:
    """A node that does not answer is skipped. If it still writes, the backup's own check notices."""
    key = context.store.key_pair(cluster)
    nodes = [node for node in cluster.nodes if node.usable and node.address and node.host_keys]

    def suspend(node: NodeRecord, seconds: int) -> None:
        command = RemoteCommand(build_script_argv(NODE_PROGRAMS / "suspend.py", [seconds]), root=True)
        try:
            context.prober.output(build_ssh_target(cluster, node, key), command, _SUSPEND_TIMEOUT)
        except ElastiClusterError as error:
            log.debug("Could not signal the users' processes on %s: %s", node.name, error.message)

    try:
        run_all(lambda node: suspend(node, BRIEF_SECONDS), nodes, _WORKERS)
        yield
    finally:  # the nodes may outlive this command
        run_all(lambda node: suspend(node, 0), nodes, _WORKERS)


def _describe_error(error: ElastiClusterError) -> str:
    return error.message.rstrip(".")


def _back_up(server: Server, context: Context, seconds: float) -> tuple[BackupStatus, str]:
    """Return the backup, and a file that has changed since it began, if any.

    A backup can take hours, in which jobs finish and users save their work. A second one is much quicker.
    """
    cluster, node = server.cluster, server.node
    if not (node.address and node.host_keys):
        raise ElastiClusterError(f"the address or host key of {node.name} is unknown")
    target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
    roots = sorted({HOME, *(volume.mount for volume in cluster.volumes)})
    deadline = context.clock.now() + seconds

    def ask(command: RemoteCommand) -> str:
        try:
            return context.prober.output(target, command, max(deadline - context.clock.now(), 1))
        except ElastiClusterError as error:
            if context.clock.now() < deadline:
                raise
            raise ElastiClusterError(f"it did not finish within {format_duration(seconds)}") from error

    context.tell(Notice("Backing up …"))
    for _ in range(_PASSES):
        reply = ask(build_backup_command("now"))
        status = decode_reply(BackupStatus, reply, node=node.name, request="the request for a backup")
        argv = isolate(["sh", "-c", _FIND_CHANGE, f"{status.last_success or 0:.3f}", *roots])
        changed = printable(ask(RemoteCommand(argv, root=True, active=True)).strip()[:500])
        if not changed:
            break
    context.tell(Notice(f"Saved backup {status.backup} in {status.location}."))
    if status.error:
        context.tell(Warned(f"{status.error[0].upper()}{status.error[1:]}"))
    return status, changed
