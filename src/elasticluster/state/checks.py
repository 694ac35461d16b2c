"""Validation and errors shared by the cluster stores."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import TypeVar

from elasticluster._util.files import file_errors
from elasticluster._util.hints import CommandLine
from elasticluster.exceptions import ClusterConflict, ClusterNotFound, NodeNotFound, StateError
from elasticluster.model import ClusterRecord, NodeRecord

T = TypeVar("T")


def load_readable(names: Iterable[str], load: Callable[[str], T], warn: Callable[[str], None]) -> Iterator[T]:
    for name in names:
        try:
            yield load(name)
        except StateError as error:
            warn(str(error))
        except ClusterNotFound:
            continue  # stopped by another command since it was listed


def not_found(name: str) -> ClusterNotFound:
    return ClusterNotFound(
        f"Cluster `{name}` not found.", hint=f"`{CommandLine('list')}` shows all clusters."
    )


def read_owned(path: Path) -> bytes | None:
    """Read a file after checking its owner; return None if it does not exist."""
    with file_errors("read", path):
        try:
            with path.open("rb") as file:
                check_owner(os.fstat(file.fileno()), path)
                return file.read()
        except FileNotFoundError:
            return None


def check_file(path: Path) -> None:
    """Check a file's owner if the file exists."""
    with file_errors("read", path), contextlib.suppress(FileNotFoundError):
        check_owner(path.stat(), path)


def check_owner(status: os.stat_result, path: Path) -> None:
    """Raise StateError if a file is owned by another user.

    State files must be trustworthy, because they specify which classes to import and which keys to accept.
    """
    uid = os.geteuid()
    if status.st_uid != uid:
        raise StateError(
            f"{path} is owned by {_describe_user(status.st_uid)}, not {_describe_user(uid)}. "
            "It was not loaded because it could run commands with your privileges.",
            hint=f"If you trust the file, run `chown {uid} {path}`. Otherwise move it elsewhere, "
            "or run the command as its owner.",
        )


def _describe_user(uid: int) -> str:
    import pwd

    try:
        return f"user {pwd.getpwuid(uid).pw_name} ({uid})"
    except KeyError:
        return f"user {uid}"


def check_same(stored: str | None, cluster: ClusterRecord) -> None:
    """Prevent overwriting a different cluster with the same name, which would orphan its instances.

    `stored` is the UUID currently stored under that name, or None.
    """
    if stored not in (None, cluster.uuid):
        raise ClusterConflict(
            f"A different cluster named `{cluster.name}` already exists.",
            hint="Use another name, or stop that cluster first, which deletes its nodes and their data.",
        )


def changed_nodes(cluster: ClusterRecord, names: Sequence[str]) -> list[NodeRecord]:
    """Return the named nodes; raise NodeNotFound if any is missing."""
    unknown = [name for name in names if cluster.node(name) is None]
    if unknown:
        raise NodeNotFound(f"Cluster `{cluster.name}` has no node {', '.join(unknown)}.")
    return [*filter(None, map(cluster.node, names))]
