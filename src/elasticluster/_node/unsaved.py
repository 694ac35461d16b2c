"""Report which paths lead to files that only this node holds. Python 3.8, standard library only.

The arguments are the mount point of the scratch space, which may be empty, and the paths. Standard input has
the keyword arguments of `main`, as JSON.
"""

from __future__ import annotations

import contextlib
import glob
import json
import os
import sys
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from elasticluster._node.files.tree import is_within, resolve
from elasticluster._node.run.links import (
    JOB_DIRECTORIES,
    RUNS,
    find_home,
    identify,
    list_homes,
    list_network_mounts,
    reach,
)
from elasticluster.playbooks.nodelib import report

RUN_LINKS = f"~/{RUNS}/*"
"""The path that stands for whatever the unfinished runs' working directories link to."""

INTERNAL = (JOB_DIRECTORIES, "lost+found")
SOFTWARE = (Path("/etc"), Path("/opt"), Path("/usr"))  # a worker that a job waited for has just installed it
SERVICES = ("systemd-private-", "snap-private-tmp")  # unreadable directories that each boot adds to /tmp


class Disks:
    """Searches this node, whose scratch space is mounted on `mount` unless that is empty."""

    def __init__(self, mount: str) -> None:
        self._scratch = [resolve(mount)] if mount else []
        self._internal = {scratch / name for scratch in self._scratch for name in INTERNAL}
        self._runs = resolve(find_home()) / RUNS

    def leads_to_scratch(self, path: str) -> bool:
        """Check a path that starts in the home directory, and may contain wildcards."""
        pattern = str(Path.home() / os.path.expanduser(os.path.expandvars(path)))  # noqa: PTH111 - never raises
        matches = [pattern, *glob.glob(pattern, recursive=True)] if self._scratch else []  # noqa: PTH207
        return any(self._holds(Path(match), counts=self._is_in_scratch) for match in matches)

    def has_own_files(self, target: Path, identity: str, since: int) -> bool:
        """Check a link's target, which has the given `identity` on the node that sent the results."""
        if identity and (identity == identify(target) or is_within(resolve(target), *list_network_mounts())):
            return False
        return self._holds(target, since, skip=lambda path: is_within(path, self._runs))

    def has_linked_results(self, runs: Sequence[str]) -> bool:
        return any(self.holds_results(name, self._runs / name / "work", Path("/")) for name in runs)

    def holds_results(self, run: str, start: Path, *directories: Path) -> bool:
        """Check whether `start` leads to local files in `directories` that changed since a run began."""
        homes = list_homes()
        elsewhere = [mount for mount in list_network_mounts() if not is_within(self._runs, mount)]
        with contextlib.suppress(FileNotFoundError):  # not submitted yet, or ended
            return self._holds(
                start,
                (self._runs / run / "baseline").stat().st_mtime_ns,
                skip=lambda path: is_within(path, *elsewhere),
                counts=lambda path: is_within(path, *directories) and not is_within(path, *homes),
            )
        return False

    def _is_in_scratch(self, path: Path) -> bool:
        return is_within(path, *self._scratch)

    def _holds(
        self,
        start: Path,
        since: int = 0,
        *,
        skip: Callable[[Path], bool] = lambda _: False,
        counts: Callable[[Path], bool] = lambda _: True,
    ) -> bool:
        found = reach(start, lambda path: path in self._internal or skip(path), since, counts)
        files = (path for path, is_link in found if not is_link)
        return any(self._is_in_scratch(path) or not is_installed(path) for path in files)


def is_installed(path: Path) -> bool:
    with contextlib.suppress(OSError):
        return (is_within(path, *SOFTWARE) or path.name.startswith(SERVICES)) and path.stat().st_uid == 0
    return False


def main(
    mount: str,
    *paths: str,
    targets: Mapping[str, str] | None = None,
    since: int = 0,
    runs: Sequence[str] = (),
) -> None:
    """Report the `paths` that lead to scratch space, and the link `targets` that lead to local files.

    With `since`, only the targets are checked, and only for files that have changed since then.
    `runs` names the unfinished runs, as opposed to those whose directories were kept.
    """
    disks = Disks(mount)

    def is_in_use(path: str) -> bool:
        if path == RUN_LINKS:
            return disks.has_linked_results(runs)
        if targets and path in targets and disks.has_own_files(Path(path), targets[path], since):
            return True
        return not since and disks.leads_to_scratch(path)

    report(paths=[*filter(is_in_use, paths)])


if __name__ == "__main__":
    main(*sys.argv[1:], **json.load(sys.stdin))
