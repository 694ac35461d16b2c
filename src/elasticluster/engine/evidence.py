"""Log failed and lost nodes, with the output that explains why, before their instances are destroyed."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextvars import copy_context
from functools import partial
from typing import Protocol

from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster.engine.ports import (
    CloudProvider,
    ClusterStore,
    EventLog,
    SetupProvider,
    SshProber,
)
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, Instance, InstanceState, Layer, NodeRecord, NodeState

TIMEOUT = 10
"""Seconds allowed for collecting the evidence of all nodes that fail together."""

MAX_NODES = 20
"""The most nodes that are examined at once. Larger failures nearly always have a common cause."""

WITHOUT_SUDO = (
    r"awk '!/^ / { skip = / sudo[^ ]*\[[0-9]+\]: .*"
    r"(COMMAND=|\(command continued\)|\[\.\.\.\]|\(sudo:session\))/ } !skip'"
)
"""A shell filter that drops sudo's commands from the output of ``journalctl``.

They would crowd out other lines, and their encoded arguments cannot be masked. sudo-rs marks the parts of a
long command with ``[...]``, and ``journalctl`` indents the further lines of an entry.
"""

_CONTEXT_LINES = 20  # from the end of a controller's log, besides the lines that name the node
_SYSTEM_LOGS = f"""
journalctl --no-pager --output short-iso --lines 3000 | {WITHOUT_SUDO} | tail -n 500 | cut -c -1000
[ ! -f "$1" ] || tail -v -n 200 "$1" | cut -c -1000
"""
_CLOUD_INIT_LOG = "/var/log/cloud-init-output.log"
_AFTER_LOGIN = (Layer.SETUP, Layer.CHECK)

_Task = Callable[[], str]


class _Context(Protocol):
    """The part of :class:`.operation.Context` that is needed here."""

    @property
    def provider(self) -> CloudProvider: ...
    @property
    def prober(self) -> SshProber: ...
    @property
    def setup(self) -> SetupProvider: ...
    @property
    def store(self) -> ClusterStore: ...
    @property
    def log(self) -> EventLog: ...


def record_failures(cluster: ClusterRecord, context: _Context, nodes: Sequence[NodeRecord]) -> None:
    """Log nodes that have just been marked as down."""
    _record(cluster, context, {node.name: f"failed: {node.failure}" for node in nodes})


def record_losses(cluster: ClusterRecord, context: _Context, causes: Mapping[str, str]) -> None:
    """Log the broken nodes that are about to be destroyed, unless their failure has been logged already."""
    nodes = [node for node in map(cluster.node, causes) if node and node.instance_id and node.staying]
    unknown = [node for node in nodes if not context.log.has_evidence(node)]
    messages = {n.name: f"{'failed' if n.failure else 'was lost'}: {causes[n.name]}" for n in unknown}
    _record(cluster, context, messages)


def record_lost_instances(
    cluster: ClusterRecord,
    context: _Context,
    listing: Sequence[Instance],
    only: Collection[str] | None = None,
) -> None:
    """Call :func:`record_losses` for the nodes that are down, or whose instance is no longer running."""
    instances = {item.id: item for item in listing if item.state is not InstanceState.TERMINATED}
    causes = {}
    for node in cluster.nodes:
        instance = instances.get(node.instance_id or "")
        if node.failure:
            causes[node.name] = str(node.failure)
        elif instance is None:
            if node.host_keys and not node.untagged:  # a new instance may not be listed yet
                causes[node.name] = "its instance is gone"
        elif instance.state is InstanceState.ERROR:
            causes[node.name] = f"its instance is in an error state: {instance.reason}".removesuffix(": ")
        elif instance.state is InstanceState.STOPPED and node.state is not NodeState.PAUSED:
            causes[node.name] = "its instance has stopped"
    record_losses(
        cluster, context, {name: why for name, why in causes.items() if only is None or name in only}
    )


def _record(cluster: ClusterRecord, context: _Context, messages: Mapping[str, str]) -> None:
    if not (messages and context.log.enabled):
        return
    nodes = [*filter(None, map(cluster.node, messages))]
    evidence = collect_evidence(cluster, context, [node for node in nodes if node.instance_id][:MAX_NODES])
    for node in nodes:
        context.log.record_failure(node, f"{node.name} {messages[node.name]}", evidence.get(node.name))


def collect_evidence(
    cluster: ClusterRecord, context: _Context, nodes: Sequence[NodeRecord]
) -> dict[str, dict[str, str]]:
    """Return each node's logs by title, within :data:`TIMEOUT`. A log that is unavailable says why."""
    tasks: dict[tuple[str, str], _Task] = {}
    shared: dict[str, list[tuple[str, str]]] = {node.name: [] for node in nodes}
    for node in nodes:
        tasks[node.name, "Console"] = partial(context.provider.console_output, node.instance_id or "")
        for host, title, argv in _list_commands(cluster, context, node):
            key = (host.name, title) if host is node else ("", f"{title} on {host.name}")
            tasks[key] = partial(_run, cluster, context, host, argv)
            shared[node.name] += [] if host is node else [key]
    outputs = dict(zip(tasks, _run_with_deadline([*tasks.values()]), strict=True))
    return {
        name: {title: text for (owner, title), text in outputs.items() if owner == name}
        | {key[1]: _select_lines(outputs[key], name) for key in keys}
        for name, keys in shared.items()
    }


def _list_commands(
    cluster: ClusterRecord, context: _Context, node: NodeRecord
) -> Iterator[tuple[NodeRecord, str, Sequence[str]]]:
    """Yield ``(where, title, command)`` for the logs on a node and on its controllers."""
    if not node.host_keys:  # it never accepted a login, so no service knows it
        return
    reachable = node.address and (not node.failure or node.failure.layer in _AFTER_LOGIN)
    if reachable:
        yield node, "Journal", isolate(["sh", "-c", _SYSTEM_LOGS, "sh", _CLOUD_INIT_LOG])
    with contextlib.suppress(ElastiClusterError):  # the setup provider may be missing
        for log in context.setup.list_logs(cluster, node):
            if log.node == node.name:
                yield from [(node, log.title, log.argv)] if reachable else []
            elif (host := cluster.node(log.node)) and host.address and host.host_keys:
                yield host, log.title, log.argv


def _run(cluster: ClusterRecord, context: _Context, node: NodeRecord, argv: Sequence[str]) -> str:
    target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
    return context.prober.output(target, RemoteCommand(argv, root=True), TIMEOUT)


def _select_lines(text: str, name: str) -> str:
    lines = text.splitlines()
    mentions = [line for line in lines[:-_CONTEXT_LINES] if name in line or line.startswith("==> ")]
    return "\n".join([*mentions, *lines[-_CONTEXT_LINES:]])


def _run_with_deadline(tasks: Sequence[_Task]) -> list[str]:
    """Run the tasks concurrently. Those that hang are abandoned, which a thread pool cannot do."""
    results = [f"(unavailable: no answer within {TIMEOUT} s)"] * len(tasks)

    def run(index: int) -> None:
        try:
            results[index] = tasks[index]()
        except BaseException as error:  # noqa: BLE001 - missing evidence must not keep an instance running
            reason = error.message if isinstance(error, ElastiClusterError) else type(error).__name__
            results[index] = f"(unavailable: {reason})"

    threads = [
        threading.Thread(target=copy_context().run, args=(run, index), daemon=True)
        for index in range(len(tasks))
    ]
    deadline = time.monotonic() + TIMEOUT
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0, deadline - time.monotonic()))
    return [*results]
