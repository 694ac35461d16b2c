# ruff: noqa: INP001 - runs on nodes
"""End all processes and user services of locked users.

usage: end_processes.py USER...
"""

from __future__ import annotations

import contextlib
import os
import pwd
import signal
import sys
from collections.abc import Container
from pathlib import Path

from elasticluster.playbooks.nodelib import poll, report, run

GRACE_SECONDS = 5  # for an editor to save its buffers
KILL_SECONDS = 20


def list_processes(uids: Container[int]) -> dict[int, int]:
    """Return the real UID of each process that has one of these."""
    processes = {}
    for directory in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # it has exited
            lines = (directory / "status").read_text(errors="replace").split("\n")
            status = {key: value.split() for key, _, value in (line.partition(":") for line in lines)}
            has_ended = status["State"][0] == "Z" and status["Threads"] == ["1"]
            if (uid := int(status["Uid"][0])) in uids and not has_ended:
                processes[int(directory.name)] = uid
    return processes


def send(number: int, uids: Container[int]) -> dict[int, int]:
    """Send a signal to the users' processes, and return those."""
    processes = list_processes(uids)
    for pid in processes:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)
    return processes


def main(*users: str) -> None:
    names = {pwd.getpwnam(user).pw_uid: user for user in users}
    names.pop(0, None)
    active = sorted({*list_processes(names).values()})
    # A slice also has the processes of rootless containers, which run under other UIDs.
    slices = [f"user-{uid}.slice" for uid in active]
    if active:
        run("systemctl", "stop", "--no-block", *slices)
        send(signal.SIGTERM, names)
        poll(lambda: not list_processes(names), GRACE_SECONDS)
        run("systemctl", "kill", "--signal=KILL", *slices)
    left = poll(lambda: send(signal.SIGKILL, names), KILL_SECONDS, until=lambda found: not found, delay=0.05)
    stuck = sorted({*left.values()})
    notices = [f"Ended the processes of {names[uid]} on {{nodes}}." for uid in active if uid not in stuck]
    warnings = [
        f"Processes of {names[uid]} were killed, but have not ended yet on {{nodes}}. "
        f"To list them, run there: ps -f -u {names[uid]}"
        for uid in stuck
    ]
    report(changed=bool(active), elasticluster_summary={"notices": notices, "warnings": warnings})


if __name__ == "__main__":
    main(*sys.argv[1:])
