"""Report activity while powering off this node would lose a detached run's results.

When a run's jobs have ended, its watcher lists the targets of its links. Only each node can tell whether it
has files there. The arguments are the mount point of the scratch space, which may be empty, and the
directories that a power-off erases. Python 3.8, standard library only.
"""

from __future__ import annotations

import contextlib
import json
import sys
import threading
import time
from pathlib import Path

from elasticluster._node.files.tree import is_within, resolve
from elasticluster._node.run.links import RUNS, find_home, identify
from elasticluster._node.unsaved import Disks
from elasticluster.playbooks.nodelib import report

SEARCH_SECONDS = 20  # less than the monitor allows a probe


def list_targets(directories: list[Path]) -> list[tuple[str, Path]]:
    """Return each run's name with the targets that may lead into the `directories` on this node."""
    found = []
    for watcher in (find_home() / RUNS).glob("*/watcher"):
        with contextlib.suppress(OSError, ValueError):  # the run has ended, or its jobs have not
            for name, identity in json.loads(watcher.read_text()).items():
                target = Path(name)
                overlaps = any(is_within(target, path) or is_within(path, target) for path in directories)
                if (
                    overlaps or not identity or identity != identify(target)
                ):  # else the watcher has searched it
                    found.append((watcher.parent.name, target))
    return found


def main(mount: str, *volatile: str) -> None:
    directories, disks, is_safe = [*map(resolve, volatile)], Disks(mount), threading.Event()
    targets = list_targets(directories)

    def search() -> None:
        if not any(disks.holds_results(run, target, *directories) for run, target in targets):
            is_safe.set()

    thread = threading.Thread(target=search, daemon=True)
    thread.start()
    thread.join(SEARCH_SECONDS)
    report(last_active=0 if is_safe.is_set() else time.time(), activity="unfetched results")


if __name__ == "__main__":
    main(*sys.argv[1:])
