"""Report the new files in this node's ``/home``. Runs as root. Python 3.8, standard library only.

Standard input has the keyword arguments of `main`, as JSON.
"""

from __future__ import annotations

import json
import os
import pwd
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from elasticluster._node.files.tree import is_within, resolve
from elasticluster._node.run.home import HOMES, find_new_files, find_root, is_users_own
from elasticluster._node.run.links import RUNS, is_bookkeeping, list_network_mounts
from elasticluster.playbooks.nodelib import report


def fail(path: Path, error: OSError) -> None:
    sys.exit(f"cannot search {path}: {error.strerror}")


def list_inputs(runs: Path) -> dict[Path, int]:
    """Return when each run's upload was complete, by its directory."""
    return {path.parent: path.stat().st_mtime_ns for path in runs.glob("*/baseline")}


def search(home: Path, since: int, volumes: Sequence[str]) -> Iterator[tuple[Path, os.stat_result]]:
    runs = (HOMES if home == Path("/root") else home) / RUNS
    uploaded, lasting = list_inputs(runs), {*map(resolve, volumes)}

    def skip(path: Path) -> bool:
        return path in lasting or (path.parent.parent == runs and is_bookkeeping(path.name))

    for root in {resolve(HOMES), find_root(home)}:
        if is_within(root, *list_network_mounts()):
            continue
        for path, info in find_new_files(root, home, since, skip=skip, on_error=fail):
            run = next((parent for parent in path.parents if parent in uploaded), None) if uploaded else None
            if run is None or info.st_ctime_ns > uploaded[run]:
                yield path, info


def main(user: str, since: int, volumes: Sequence[str], *, others_only: bool) -> None:
    """Report the files that have changed since a time in nanoseconds.

    With `others_only`, the files that a run of `user` fetches are left out.
    """
    account = pwd.getpwnam(user)
    home = resolve(account.pw_dir)
    found = dict(search(home, since, volumes))
    if others_only:
        found = {
            p: info for p, info in found.items() if not is_users_own(p, info.st_uid, home, account.pw_uid)
        }
    files = [[str(path), info.st_size, info.st_mtime_ns, info.st_ctime_ns] for path, info in found.items()]
    report(files=files, now=time.time_ns())


if __name__ == "__main__":
    main(**json.load(sys.stdin))
