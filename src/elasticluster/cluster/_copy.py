"""Copy files to or from a cluster."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import TypeAlias

from elasticluster.cluster._handle import Handle
from elasticluster.exceptions import UsageError
from elasticluster.model import SshTarget

_Path: TypeAlias = str | os.PathLike[str]


def copy_files(
    handle: Handle,
    sources: _Path | Sequence[_Path],
    destination: _Path,
    *,
    host: SshTarget,
    upload: bool,
    exclude: str | Sequence[str] = (),
) -> bool:
    """Copy files and directories, creating missing directories. Progress goes to the cluster's listener.

    Args:
        sources: local paths for an upload, otherwise remote paths. Both may be shell patterns. A trailing
            slash selects a directory's contents.
        destination: a directory, or the new name of a single file that is not given as a pattern. Remote
            paths start in the home directory.
        exclude: patterns in ``.gitignore`` syntax. Uploads also apply ``.elasticlusterignore`` files.

    Returns:
        False, after a warning, if the copy may be incomplete, for example because files kept changing.

    Raises:
        UsageError: a path or pattern is invalid, or a local source does not exist.
        ReadinessError: the node cannot be reached.
        ClusterError: the copy failed. Repeating it resumes it.
    """
    from elasticluster.ssh.copy import Copier

    paths, target = list_paths(sources), os.fspath(destination)
    if not paths or "" in (paths if upload else [target]) or "\0" in "".join([*paths, target]):
        raise UsageError(
            f"Cannot copy {paths!r} to {target!r}; expected at least one source, and valid paths."
        )
    copier = Copier(handle.runner, host, handle.listener, upload=upload)
    return copier.copy(paths, target, [exclude] if isinstance(exclude, str) else exclude)


def list_paths(paths: _Path | Sequence[_Path]) -> list[str]:
    return [os.fspath(path) for path in ([paths] if isinstance(paths, str | os.PathLike) else paths)]
