"""Hold the jobs that a pause interrupts, and release them on request."""

from __future__ import annotations

import logging
from collections.abc import Collection, Sequence

from elasticluster._util.remote import RemoteCommand
from elasticluster.engine.inspection.summary import was_set_up
from elasticluster.engine.interfaces.holds import HeldJob, HoldAction
from elasticluster.engine.operation import Context
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ElastiClusterError, ReadinessError
from elasticluster.model import ClusterRecord

log = logging.getLogger("elasticluster")

_TIMEOUT = 120  # seconds


def list_held_jobs(cluster: ClusterRecord, context: Context) -> Sequence[HeldJob]:
    """Return the jobs that ElastiCluster holds, which excludes those that a user has held.

    Raises:
        ReadinessError: a controller did not answer.
    """
    return _control(cluster, context, "list")


def release_jobs(cluster: ClusterRecord, context: Context, jobs: Collection[HeldJob]) -> Sequence[HeldJob]:
    """Release jobs, and return those that were still held."""
    return _control(cluster, context, "release", jobs=jobs) if jobs else ()


def interrupt_jobs(cluster: ClusterRecord, context: Context, nodes: Collection[str]) -> None:
    """Have the controllers among `nodes` hold the running jobs and stop, just before a pause."""
    _try_control(cluster, context, "pause", nodes)


def recover_jobs(cluster: ClusterRecord, context: Context, nodes: Collection[str]) -> None:
    """Have the controllers among `nodes` start, and hold the jobs that were running before they stopped."""
    _try_control(cluster, context, "recover", nodes)


def _try_control(
    cluster: ClusterRecord, context: Context, action: HoldAction, nodes: Collection[str]
) -> None:
    """A failure needs no warning, because the controller does the same when it shuts down and boots."""
    if not (nodes and was_set_up(cluster)):
        return
    try:
        _control(cluster, context, action, nodes=nodes)
    except ElastiClusterError as error:
        log.debug("Could not hold the interrupted jobs: %s", error.message)


def _control(
    cluster: ClusterRecord,
    context: Context,
    action: HoldAction,
    *,
    jobs: Collection[HeldJob] = (),
    nodes: Collection[str] | None = None,
) -> Sequence[HeldJob]:
    def ask(name: str, command: RemoteCommand | str) -> str:
        node = cluster.node(name)
        if not (node and node.address and node.host_keys) or (nodes is not None and name not in nodes):
            raise ReadinessError(f"Node {name} is not up.")
        target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
        return context.prober.output(target, command, _TIMEOUT)

    return context.setup.control_holds(cluster, ask, action, jobs)
