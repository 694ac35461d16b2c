"""Find the node for a command or a copy. The cloud is queried only if its stored address does not respond."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar
from weakref import WeakKeyDictionary

from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._core.node import Node
from elasticluster.exceptions import NodeNotFound, ReadinessError
from elasticluster.model import Layer, NodeState, SshTarget
from elasticluster.ssh.errors import UnreachableError

T = TypeVar("T")

_loaded: WeakKeyDictionary[Handle, object] = WeakKeyDictionary()
"""The version of the state file that each handle has last loaded here."""


def use_node(handle: Handle, wanted: str | None, action: Callable[[SshTarget], T]) -> T:
    """Call `action`, which is repeated only if it could not connect and the node has moved.

    Raises:
        ReadinessError: the node is paused or unreachable.
    """
    trace = _read_version(handle.store.trace_path(handle.name))  # any process's operation rewrites it
    handle.runner.close_if_changed(trace)  # a login keeps the groups that the user had before a setup
    failure = None
    if target := _get_target(_find_node(handle, wanted)):
        try:
            return action(target)
        except UnreachableError as error:
            if error.layer is Layer.LOGIN:
                raise
            failure = error
    handle.reload(keep_edits=True)
    node = handle.cluster.get_ssh_to_node(wanted)
    if _get_target(node) in (target, None):
        handle.cluster.update()
    if node.record.state is NodeState.PAUSED:
        raise ReadinessError(f"Cluster '{handle.name}' is paused.", hint="Call resume(setup=True) first.")
    if not node.preferred_ip:
        reason = f": {node.record.failure}" if node.record.failure else ""
        raise ReadinessError(f"Node {node.name} has no address{reason}.")
    if failure and node.ssh_target() == target:
        raise failure
    return action(node.ssh_target())


def _find_node(handle: Handle, wanted: str | None) -> Node:
    """Reload the record only if its file has changed, because that can take far longer than a command.

    If a journal or the frontend has a newer entry for the node, the login fails, and the caller reloads.
    """
    version = _read_version(handle.repository.storage_file(handle.name))
    if version and _loaded.get(handle) == version:
        with contextlib.suppress(NodeNotFound):
            return handle.cluster.get_ssh_to_node(wanted)
    handle.reload(keep_edits=True)
    _loaded[handle] = version
    return handle.cluster.get_ssh_to_node(wanted)


def _get_target(node: Node) -> SshTarget | None:
    return node.ssh_target() if node.preferred_ip and node.record.state is not NodeState.PAUSED else None


def _read_version(path: str | None) -> tuple[int, ...]:
    """Return a value that changes with a file, and that is empty if there is no such file."""
    if path:
        with contextlib.suppress(OSError):
            status = Path(path).stat()
            return status.st_ino, status.st_mtime_ns, status.st_size
    return ()
