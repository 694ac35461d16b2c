# ruff: noqa: INP001 - runs on nodes
"""Report which paths lead to files in scratch space. Python 3.8, standard library only.

The arguments are the mount point and the paths, which start in the home directory and may contain wildcards.
"""

from __future__ import annotations

import glob
import os
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report

INTERNAL = {".jobs", "lost+found"}  # the first holds the jobs' temporary directories


def holds_files(path: Path, scratch: Path, visited: set[Path]) -> bool:
    """Return whether a file in scratch space is at or below `path`, following symbolic links."""
    real = Path(os.path.realpath(path))
    if real in visited or (real.parent == scratch and real.name in INTERNAL):
        return False
    visited.add(real)
    is_inside = scratch in (real, *real.parents)
    try:
        with os.scandir(real) as entries:
            children = [Path(item) for item in entries if is_inside or item.is_symlink() or item.is_dir()]
    except FileNotFoundError:
        return False
    except OSError:  # a file, or a directory that we may not read
        return is_inside
    return any(holds_files(child, scratch, visited) for child in children)


def main(mount: str, *paths: str) -> None:
    scratch = Path(os.path.realpath(mount))

    def is_in_use(path: str) -> bool:
        pattern = str(Path.home() / os.path.expanduser(os.path.expandvars(path)))  # noqa: PTH111 - never raises
        matches = [pattern, *glob.glob(pattern, recursive=True)]  # noqa: PTH207 - an absolute pattern
        return any(holds_files(Path(match), scratch, set()) for match in matches)

    report(paths=[*filter(is_in_use, paths)])


if __name__ == "__main__":
    main(*sys.argv[1:])
