"""Find out whether results are in a node's scratch space."""

from __future__ import annotations

import posixpath
from collections.abc import Sequence
from pathlib import Path, PurePosixPath
from typing import TypedDict

from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import decode_reply
from elasticluster.engine.operation import Context
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.model import ClusterRecord, NodeRecord, NodeStorage

_SCRIPT = Path(__file__).parents[2] / "playbooks" / "unsaved.py"
_TIMEOUT = 120  # seconds


class _Found(TypedDict):
    paths: list[str]


def get_scratch(cluster: ClusterRecord, node: NodeRecord) -> str:
    return cluster.node_storage.get(node.kind, NodeStorage()).scratch


def list_scratch_mounts(cluster: ClusterRecord) -> list[str]:
    return sorted({storage.scratch for storage in cluster.node_storage.values()} - {""})


def is_below(path: str, mount: str) -> bool:
    return PurePosixPath(posixpath.normpath(path)).is_relative_to(mount)


def find_in_scratch(
    cluster: ClusterRecord, context: Context, node: NodeRecord, paths: Sequence[str]
) -> tuple[str, ...]:
    """Return those of `paths` that lead to files in the node's scratch space.

    Raises:
        KeypairError, ReadinessError: the node cannot be asked, or its reply is invalid.
    """
    mount = get_scratch(cluster, node)
    target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
    command = RemoteCommand(build_script_argv(_SCRIPT, [mount, *paths]))
    output = context.prober.output(target, command, _TIMEOUT)
    found = decode_reply(_Found, output, node=node.name, request="the search of its scratch space")["paths"]
    return tuple(path for path in paths if path in found)
