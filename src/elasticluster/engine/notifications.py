"""Give a cluster's ``notify_url`` to the nodes that send notifications.

The URL is a secret, so it travels only on the standard input of SSH commands.
"""

from __future__ import annotations

import json
import shlex

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.hints import CommandLine
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster.engine.events import NotApplied
from elasticluster.engine.limits.checks import find_home_server
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, NodeRecord

TIMEOUT = 60
"""Seconds for a command on the node."""

_SCRIPTS = NODE_PROGRAMS / "notify"


def find_notifying_node(cluster: ClusterRecord, context: Context) -> str:
    """Return the name of the coordinator, or of the node that would become it if a limit were set."""
    return cluster.timers.coordinator or find_home_server(cluster, context.setup)


def list_notifying_nodes(cluster: ClusterRecord, context: Context) -> dict[str, list[str]]:
    """Return the events that each node's service sends, the coordinator's first."""
    events = {find_notifying_node(cluster, context): ["limit_near", "limit_reached", "limit_postponed"]}
    events.setdefault(find_home_server(cluster, context.setup), [])
    if found := context.setup.find_job_script(cluster):
        events.setdefault(found[0], []).append("job_mail")
    return {name: [*names, "disk_filling"] for name, names in events.items()}


def install_notifier(operation: Operation) -> None:
    """Install, update or remove the service that sends notifications. Setup goes on if that fails."""
    cluster = operation.cluster
    if cluster.notify_url is None or cluster.bake or cluster.uses_existing_hosts:  # these have no limits
        return
    for position, name in enumerate(list_notifying_nodes(cluster, operation.context)):
        if (node := cluster.node(name)) and node.usable:
            _install(operation, node, is_coordinator=position == 0)


def _install(operation: Operation, node: NodeRecord, *, is_coordinator: bool) -> None:
    cluster, context = operation.cluster, operation.context
    service = [shlex.join(build_script_argv(_SCRIPTS / "service.py"))] if cluster.notify_url else []
    settings = {
        "url": cluster.notify_url,
        "cluster": cluster.name,
        "budget": cluster.limits.budget,
        "node": node.name,
        "is_coordinator": is_coordinator,
    }
    argv = build_script_argv(_SCRIPTS / "install.sh", service)
    try:
        target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
        command = RemoteCommand(argv, root=True, stdin=json.dumps(settings).encode())
        context.prober.output(target, command, TIMEOUT)
    except ElastiClusterError as error:
        text = (
            f"Could not update `notify_url` on {node.name}, which sends notifications ({error.message}). "
            f"To retry: {CommandLine('setup', cluster.name)}"
        )
        operation.tell(NotApplied(text, "notify_url"))
