"""Find the new files in a ``/home`` that is deleted with its cluster; see ``_node/new_files.py``."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple, TypedDict

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import decode_reply
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.operation import Context, list_home_holders
from elasticluster.engine.removal.losses import has_home_volume
from elasticluster.engine.ssh_targets import build_ssh_target, login_node
from elasticluster.engine.storage.uploads import MAX_PARALLEL
from elasticluster.exceptions import ElastiClusterError, KeypairError, ReadinessError
from elasticluster.model import ClusterRecord, NodeRecord, NodeState
from elasticluster.naming import format_names, printable

NANOSECONDS = 10**9

_SCRIPT = NODE_PROGRAMS / "new_files.py"
_TIMEOUT = 300  # seconds


class _Reply(TypedDict):
    files: list[tuple[str, int, int, int]]
    now: int


class NewFile(NamedTuple):
    """A file on a node.

    Attributes:
        mtime: its modification time in nanoseconds, which a copy keeps.
        changed: when it last changed by this computer's clock, in seconds. It is never too early.
        written: the same for its contents, since renaming or ``chmod`` counts as a change too.
    """

    path: str
    size: int
    mtime: int
    changed: float
    written: float


@dataclass(frozen=True, slots=True)
class NewFiles:
    """The files that a search has found, or why it has failed. It is false if there are none."""

    files: Sequence[NewFile] = ()
    error: str = ""

    def __bool__(self) -> bool:
        return bool(self.files or self.error)

    def __str__(self) -> str:
        if self.error:
            return f"its /home cannot be searched for new files: {self.error.rstrip('.')}"
        paths = printable(format_names(self.paths))
        return f"its /home has new files that were not downloaded ({paths})" if self.files else ""

    @property
    def paths(self) -> list[str]:
        return sorted({file.path for file in self.files})


def is_home_deleted(cluster: ClusterRecord, context: Context) -> bool:
    """Return whether destroying the cluster may delete its ``/home``."""
    try:
        return not (cluster.uses_existing_hosts or has_home_volume(cluster, context))
    except ElastiClusterError:
        return True


def list_volume_mounts(cluster: ClusterRecord) -> list[str]:
    """Return the mount points that a search of ``/home`` leaves out, because their files are kept."""
    return [volume.mount for volume in cluster.volumes if volume.mount != HOME]


def find_new_files(
    cluster: ClusterRecord, context: Context, since: int, *, for_run: bool = False
) -> NewFiles:
    """Search for the files that have changed since a time on the nodes' clocks, in nanoseconds.

    Args:
        for_run: leave out the files that a run fetches. Its nodes share ``/home``, so only the server is
            asked.
    """
    servers = _list_servers(cluster, context)
    nodes = [node for node in cluster.nodes if node.name in servers or (node.usable and not for_run)]
    request = {"since": since, "others_only": for_run, "volumes": list_volume_mounts(cluster)}

    def ask(node: NodeRecord) -> NewFiles:
        try:
            return NewFiles(_search(cluster, context, node, {**request, "user": node.spec.image_user}))
        except (KeypairError, ReadinessError) as error:
            return NewFiles(error=error.message if node.name in servers else "")

    answers = run_all(ask, nodes, MAX_PARALLEL)
    error = next((answer.error for answer in answers if answer.error), "")
    return NewFiles([file for answer in answers for file in answer.files], error)


def _list_servers(cluster: ClusterRecord, context: Context) -> list[str]:
    if cluster.home_server and (holders := list_home_holders(cluster, context.setup)):
        return [*holders]
    node = login_node(cluster)
    return [node.name] if node else []


def _search(cluster: ClusterRecord, context: Context, node: NodeRecord, request: object) -> list[NewFile]:
    if node.state is NodeState.PAUSED or not (node.address and node.host_keys):
        raise ReadinessError(f"node {node.name} is not running")
    target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
    command = RemoteCommand(build_script_argv(_SCRIPT), root=True, stdin=json.dumps(request).encode())
    output = context.prober.output(target, command, _TIMEOUT)
    now = context.wall_time()
    reply = decode_reply(_Reply, output, node=node.name, request="the search of /home")
    offset = now - reply["now"] / NANOSECONDS
    return [
        NewFile(path, size, mtime, changed / NANOSECONDS + offset, min(mtime, changed) / NANOSECONDS + offset)
        for path, size, mtime, changed in reply["files"]
    ]
