# ruff: noqa: INP001, T201 - a program of its own
"""Start and stop the workers of MATLAB's job manager. Runs as root on the master.

start JOB_MANAGER HOST NODE=NUMBER…
    starts the job manager, and the workers that nodes lack; prints "changed" where it did something
check SECONDS NODE=NUMBER…
    waits until the job manager knows them; prints as JSON what is wrong with each node, or nothing
busy
    prints "busy NODE TASKS" for each node at work
leave wait|end SECONDS NODE…
    lets workers end after their task, or at once; prints the same for those that are left after SECONDS
"""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

DEFINITION = Path("/etc/matlab/mjs_def.sh")  # its first setting includes the one beside the commands
FAILURES = Path("/run/elasticluster-matlab.json")  # why nodes got no workers, which the check tells
RESTART = 30  # seconds in which the workers of a service that has just begun again are listed


def run(command: str, *arguments: str) -> str:
    """Run one of MATLAB's commands; return what it prints."""
    match = re.search(r"^\. (.*)/mjs_def.sh$", DEFINITION.read_text(), re.MULTILINE)
    folder = shlex.split(match[1])[0] if match else ""
    limited = ["timeout", "120", f"{folder}/{command}", *arguments]
    done = subprocess.run(limited, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"{command}: {(done.stderr or done.stdout).strip() or 'no answer in 120 seconds'}")
    return done.stdout


def workers() -> tuple[bool, dict[str, list[int]]]:
    """Return whether there is a job manager, and by node since when its workers are idle, in seconds."""
    managers = json.loads(run("resize", "status"))["jobManagers"]
    found: dict[str, list[int]] = {}
    for worker in managers[0]["workers"] if managers else ():
        found.setdefault(worker["host"], []).append(worker["secondsIdle"])
    return bool(managers), found


def numbers(wanted: Sequence[str]) -> dict[str, int]:
    """Return how many workers each node is to have, from texts as ``compute001=4``."""
    pairs = (text.split("=") for text in wanted)
    return {node: int(number) for node, number in pairs}


def missing(wanted: Mapping[str, int], seconds: int) -> dict[str, int]:
    """Return how many workers each node lacks, once none lacks any or the time is over."""
    deadline = time.monotonic() + seconds
    while True:
        known = workers()[1]
        found = {node: max(0, number - len(known.get(node, ()))) for node, number in wanted.items()}
        if not any(found.values()) or time.monotonic() > deadline:
            return found
        time.sleep(1)


def start(manager: str, host: str, *wanted: str) -> None:
    """Start what is missing; a node where that fails does not stop the others."""
    is_there, known = workers()
    if not is_there:
        run("startjobmanager", "-name", manager)
        print("changed")
    asked = numbers(wanted)
    failures: dict[str, str] = {}
    old = {node: number for node, number in asked.items() if node in known}
    more = missing(old, RESTART) if old else {}
    for node, number in {**asked, **more}.items():
        name = f"{node}_{int(time.time())}" if node in known else node  # a node has each name once
        where = ("-jobmanagerhost", host, "-jobmanager", manager, "-remotehost", node)
        try:
            if number:
                run("startworker", *where, "-name", name, "-num", str(number))
                print("changed")
        except SystemExit as error:
            failures[node] = str(error)
    if failures.keys() == asked.keys():
        sys.exit(failures.popitem()[1])
    FAILURES.write_text(json.dumps(failures))


def check(seconds: str, *wanted: str) -> None:
    """Wait for the workers, and print which nodes lack some."""
    found = missing(numbers(wanted), int(seconds))
    failures = json.loads(FAILURES.read_text()) if FAILURES.exists() else {}
    why = {node: f": {text}" for node, text in failures.items()}
    print(
        json.dumps(
            {
                node: f"{few} of its workers are missing{why.get(node, '')}" if few else ""
                for node, few in found.items()
            }
        )
    )


def busy(*nodes: str) -> None:
    """Print the nodes at work, or those of these that have workers left."""
    for node, idle in workers()[1].items():
        at_work = len(idle) if node in nodes else 0 if nodes else Counter(idle)[0]
        if at_work:
            print(f"busy {node} {at_work} task{'s' if at_work > 1 else ''}")


def leave(how: str, seconds: str, *nodes: str) -> None:
    """Stop the workers of nodes."""
    deadline = time.monotonic() + int(seconds)
    for node in workers()[1].keys() & {*nodes}:
        run("stopworker", "-all", "-remotehost", node, *(["-onidle"] if how == "wait" else []))
    while workers()[1].keys() & {*nodes} and time.monotonic() < deadline:
        time.sleep(1)
    busy(*nodes)


if __name__ == "__main__":
    verbs: dict[str, Callable[..., None]] = {"start": start, "check": check, "busy": busy, "leave": leave}
    verbs[sys.argv[1]](*sys.argv[2:])
