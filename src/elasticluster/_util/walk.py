"""List a directory tree that may contain symbolic links."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

_IGNORED = frozenset({"__pycache__", ".git"})


def list_files(directory: Path) -> Iterator[Path]:
    """Yield the regular files below a directory in sorted order, without bytecode caches and Git's data.

    Symbolic links are followed, unless they lead back to or above a directory that is being listed.
    """
    ancestors = {os.fspath(directory): [Path(os.path.realpath(directory))]}
    for parent, names, files in os.walk(directory, followlinks=True):
        visited = ancestors.pop(parent)
        real = {name: Path(os.path.realpath(visited[-1] / name)) for name in sorted({*names} - _IGNORED)}
        names[:] = [name for name in real if not any(path.is_relative_to(real[name]) for path in visited)]
        ancestors |= {os.path.join(parent, name): [*visited, real[name]] for name in names}  # noqa: PTH118 - as os.walk
        yield from (path for name in sorted(files) if (path := Path(parent, name)).is_file())
