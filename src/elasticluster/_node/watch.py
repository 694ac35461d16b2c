"""Wait until a scheduler has written to its queue files, without querying the scheduler.

Arguments: the Unix time of the last query, a timeout, the pause that ends a burst of submissions (both in
seconds), and the files' glob patterns.
"""

from __future__ import annotations

import contextlib
import glob
import select
import sys
import time
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path

from elasticluster.playbooks.nodelib import report

POLL_SECONDS = 0.1
MAX_BURST_SECONDS = 8


def read_last_change(patterns: Iterable[str]) -> float:
    """Return the newest modification time, ignoring those in the future, which would hide new changes."""
    times = []
    for path in (path for pattern in patterns for path in glob.glob(pattern)):  # noqa: PTH207 - absolute
        with contextlib.suppress(OSError):  # it is being replaced
            times.append(Path(path).stat().st_mtime)
    now = time.time()
    return max((changed for changed in times if changed <= now), default=0)


def wait_for_change(
    since: float, timeout: float, quiet: float, patterns: Sequence[str], sleep: Callable[[float], object]
) -> bool:
    """Wait for the end of a burst of changes after `since`, and return whether there was one."""
    deadline, changed = time.monotonic() + timeout, False
    while time.monotonic() < deadline:
        last = read_last_change(patterns)
        pause = POLL_SECONDS
        if last > since:
            pause = min(pause, last + quiet - time.time())
            if pause <= 0:
                return True
            if not changed:
                deadline, changed = time.monotonic() + MAX_BURST_SECONDS, True
        sleep(pause)
    return changed


def sleep_while_connected(seconds: float) -> None:
    """Sleep, and exit if the SSH connection has closed. Without a terminal, there is no SIGHUP."""
    poller = select.poll()
    poller.register(sys.stdout, 0)  # errors and hangups are always reported
    if poller.poll(seconds * 1000):
        sys.exit()


def main(since: str, timeout: str, quiet: str, *patterns: str) -> None:
    changed = wait_for_change(float(since), float(timeout), float(quiet), patterns, sleep_while_connected)
    report(changed=changed)


if __name__ == "__main__":
    main(*sys.argv[1:])
