"""Wait for nodes to upload what was written to their buckets."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster._util.replies import decode_lines
from elasticluster.engine.operation import Operation
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import KeypairError, ReadinessError
from elasticluster.model import ClusterRecord, NodeRecord, NodeStorage
from elasticluster.naming import format_names, printable

_FLUSH = (
    "sh",
    "-c",
    'test ! -x "$0" || exec "$0" flush "$1"',
    "/usr/local/libexec/elasticluster-storage/buckets",
)
_LINE = r"(pending|failed) (.+)"
UPLOAD_SECONDS = 1800
"""The longest wait for a node's uploads."""

BRIEF_SECONDS = 30
"""The wait if the node keeps its uploads and is asked again later."""

MAX_PARALLEL = 8
"""Logins at a time. sshd on a gateway drops those beyond ten."""

_ROUND_TIMEOUT = 600  # seconds; a node may need a while to find out why uploads fail
_RETRY_DELAY = 5
_MAX_ERRORS = 3  # consecutive failed queries
_SLOW_ERROR = 60  # seconds; a query that took this long to fail is not repeated


class Uploads(NamedTuple):
    """The state of a node's uploads.

    Attributes:
        remaining: the files that it last reported as not uploaded, and why.
        refused: whether some upload has failed, as opposed to being slow or waiting for an open file.
        error: why the last query failed, if it did.
    """

    remaining: str = ""
    refused: bool = False
    error: str = ""


def has_writable_bucket(cluster: ClusterRecord, node: NodeRecord) -> bool:
    return any(bucket.access == "rw" for bucket in cluster.node_storage.get(node.kind, NodeStorage()).buckets)


def flush_nodes(
    operation: Operation, candidates: Sequence[NodeRecord], seconds: float, *, quiet: bool = False
) -> dict[str, Uploads]:
    """Wait up to `seconds` for running nodes to upload their files. With 0, their mounts are not disturbed.

    Nodes are polled in short rounds, so that neither an idle connection nor Ctrl-C is a problem. If `quiet`,
    the wait is announced only if it takes several rounds.
    """
    cluster, clock = operation.cluster, operation.context.clock
    # A busy mount outlives the edit that removes it, so ask the nodes of every kind that has an entry.
    kinds = () if cluster.bake else cluster.node_storage
    waiting = [node for node in candidates if node.kind in kinds and node.host_keys and node.address]
    writers = [node.name for node in waiting if has_writable_bucket(cluster, node)]
    writers = writers if seconds >= UPLOAD_SECONDS else []
    deadline = clock.now() + seconds
    flushes = {node.name: _Flush(operation, node, may_restart=seconds > 0) for node in waiting}
    active = [*flushes.values()]
    while active:
        if writers and not quiet:
            operation.note(f"Waiting for pending uploads on {format_names(writers)}.")
            writers = []
        quiet = False
        run_all(_Flush.poll, active, MAX_PARALLEL)
        active = [
            flush for flush in active if flush.may_retry or (flush.may_finish and clock.now() < deadline)
        ]
        if active:
            clock.sleep(_RETRY_DELAY)
    return {name: flush.uploads for name, flush in flushes.items()}


class _Flush:
    """The polls of one node."""

    def __init__(self, operation: Operation, node: NodeRecord, *, may_restart: bool) -> None:
        self.uploads = Uploads()
        self.may_finish = self.may_retry = False
        self._cluster, self._context, self._node = operation.cluster, operation.context, node
        self._round, self._errors = "first" if may_restart else "next", 0

    def poll(self) -> None:
        cluster, context = self._cluster, self._context
        command, started = RemoteCommand(isolate([*_FLUSH, self._round]), root=True), context.clock.now()
        try:
            target = build_ssh_target(cluster, self._node, context.store.key_pair(cluster))
            output = context.prober.output(target, command, _ROUND_TIMEOUT)
            found = decode_lines(_LINE, output, node=target.name, request="the query for pending uploads")
        except (KeypairError, ReadinessError) as error:
            self._errors += 1
            self.uploads, self.may_finish = self.uploads._replace(error=printable(error.message)), False
            self.may_retry = self._errors < _MAX_ERRORS and context.clock.now() - started < _SLOW_ERROR
            return
        lines = [match.groups() for match in found]
        self.uploads = Uploads(
            "; ".join(text for _, text in lines),
            refused=any(state == "failed" and not text.endswith("open for writing") for state, text in lines),
        )
        self.may_finish, self.may_retry = any(state == "pending" for state, _ in lines), False
        self._round, self._errors = "next", 0
