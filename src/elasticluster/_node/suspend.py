"""Suspend the users' processes for at most ``SECONDS``, or let them continue if that is 0. Runs as root.

This works alike for the jobs of any scheduler, notebooks and programs that were started by hand. A suspended
job keeps its CPUs, so no queued job takes its place.
"""

from __future__ import annotations

import contextlib
import os
import signal
import sys
from collections.abc import Iterator
from pathlib import Path

from elasticluster.playbooks.nodelib import output, run

SUSPENDED = Path("/run/elasticluster-suspended")
_CONTINUE = f"kill -CONT $(cat {SUSPENDED}) 2>/dev/null; rm -f {SUSPENDED}"
_TIMER = "elasticluster-continue"  # in case the client dies
_FIRST_UID = 1000
_SYSTEM_UIDS = range(60001, 65536)  # systemd's dynamic users, and nobody
_SESSION_PROGRAMS = frozenset({"sshd", "sshd-session", "systemd", "(sd-pam)"})  # our commands need them
_ROUNDS = 10  # a process may start another before it gets the signal


def read_status(pid: int) -> dict[str, str]:
    lines = Path(f"/proc/{pid}/status").read_text(errors="replace").splitlines()
    return {key: value.strip() for key, _, value in (line.partition(":") for line in lines)}


def list_ancestors(pid: int) -> Iterator[int]:
    while pid:
        yield pid
        pid = int(read_status(pid)["PPid"])


def list_running() -> Iterator[int]:
    """Yield the users' processes, except those that are stopped already, and must stay so."""
    for pid in {int(path.name) for path in Path("/proc").glob("[0-9]*")} - {*list_ancestors(os.getpid())}:
        with contextlib.suppress(OSError):
            status = read_status(pid)
            uid = int(status["Uid"].split()[1])
            is_users = uid >= _FIRST_UID and uid not in _SYSTEM_UIDS
            if is_users and status["Name"] not in _SESSION_PROGRAMS and status["State"][0] not in "Tt":
                yield pid


def list_affected(pid: int) -> Iterator[int]:
    """Yield a process and its running ancestors, because `sudo` stops itself when its command stops."""
    with contextlib.suppress(OSError):
        for other in list_ancestors(pid):
            if other != 1 and read_status(other)["State"][0] not in "Tt":
                yield other


def suspend(seconds: int) -> None:
    run("systemctl", "stop", f"{_TIMER}.timer")
    output("systemd-run", f"--unit={_TIMER}", f"--on-active={seconds}", "--collect", "sh", "-c", _CONTINUE)
    seen: set[int] = set()
    for _ in range(_ROUNDS):
        if not (new := {*list_running()} - seen):
            break
        seen |= new
        with SUSPENDED.open("a") as stream:
            stream.writelines(f"{pid}\n" for pid in {other for pid in new for other in list_affected(pid)})
        for pid in new:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGSTOP)
    run("sync", timeout=60)  # an NFS client may still have their last writes


def resume() -> None:
    output("sh", "-c", _CONTINUE)
    run("systemctl", "stop", f"{_TIMER}.timer")


if __name__ == "__main__":
    if seconds := int(sys.argv[1]):
        suspend(seconds)
    else:
        resume()
