# ruff: noqa: INP001, T201 - standalone script
"""Run a test job on every HTCondor node in parallel.

Arguments: the /home sharing mode, a timeout in seconds, and the node names. Prints ``{node: error or ""}`` as
JSON. Runs on the master as the login user. Standard library only.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

COMPLETED, HELD = 4, 5
AS_USER = ("runuser", "--user=nobody", "--") if os.getuid() == 0 else ()  # HTCondor rejects jobs from root
SUBMIT_TEMPLATE = """
executable = /bin/sh
transfer_executable = false
arguments = "-c 'test -e {witness}'"
initialdir = {folder}
requirements = Machine == "$(machine)"
leave_in_queue = JobStatus == 4
queue machine in ({machines})
"""

Ad = dict[str, Any]
"""The ClassAd of a slot or job."""


def run_command(*command: str, stdin: str = "") -> str:
    """Return the command's output; raise OSError on failure."""
    argv = ["timeout", "20", *AS_USER, *command]
    result = subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False)
    if result.returncode:
        lines = (result.stderr or result.stdout).strip().splitlines() or ["no response"]
        raise OSError(f"{command[0]}: {lines[-1]}")
    return result.stdout


def query_slots() -> dict[str, list[Ad]]:
    """Return slots by node name. The result is empty while the collector is starting."""
    nodes: dict[str, list[Ad]] = {}
    try:
        slots = json.loads(run_command("condor_status", "-json", "-attributes", "Machine,State") or "[]")
    except OSError:
        slots = []
    for slot in slots:
        nodes.setdefault(slot["Machine"].partition(".")[0], []).append(slot)
    return nodes


def wait_for_registration(nodes: list[str], deadline: float) -> dict[str, list[Ad]]:
    """Wait for all nodes to join the pool; return the latest slots."""
    registered = query_slots()
    while not registered.keys() >= set(nodes) and time.monotonic() < deadline:
        time.sleep(0.2)
        registered = query_slots()
    return registered


def check_slot_states(slots: list[Ad]) -> str | None:
    """Return an error message, an empty string if the node is busy, or None if it needs a test job."""
    states = {slot["State"] for slot in slots}
    if "Claimed" in states:
        return ""
    return None if states == {"Unclaimed"} else f"unexpected HTCondor slot state '{min(states)}'"


def run_jobs(machines: list[str], marker: Path, deadline: float) -> dict[str, str]:
    """Run a job that checks for ``marker`` on each machine; return error messages by node."""
    text = SUBMIT_TEMPLATE.format(witness=marker.name, folder=marker.parent, machines=", ".join(machines))
    cluster = run_command("condor_submit", "-terse", "-", stdin=text).split(".")[0]
    query = ("condor_q", cluster, "-json", "-attributes", "ProcId,JobStatus,ExitCode,HoldReason")
    try:
        jobs = json.loads(run_command(*query))
        while any(job["JobStatus"] not in (COMPLETED, HELD) for job in jobs) and time.monotonic() < deadline:
            time.sleep(0.2)
            jobs = json.loads(run_command(*query))
    finally:
        run_command("condor_rm", cluster)
    return {machines[job["ProcId"]].partition(".")[0]: get_job_error(job) for job in jobs}


def get_job_error(job: Ad) -> str:
    if job["JobStatus"] == HELD:
        return f"test job is held: {job['HoldReason']}"
    if job["JobStatus"] != COMPLETED:
        return "test job timed out"
    return "test job cannot see the master's home directory" if job["ExitCode"] else ""


def check(shared_home: str, nodes: list[str], deadline: float) -> dict[str, str]:
    """Map each node to an error message (empty on success)."""
    registered = wait_for_registration(nodes, deadline)
    results = {
        node: check_slot_states(registered[node]) if node in registered else "not registered with the master"
        for node in nodes
    }
    machines = [registered[node][0]["Machine"] for node, error in results.items() if error is None]
    home = Path.home()
    shared = shared_home != "none" and home.is_relative_to("/home")
    jobs: dict[str, str] = {}
    if machines and shared:
        with tempfile.NamedTemporaryFile(prefix=".elasticluster-", dir=home) as file:
            jobs = run_jobs(machines, Path(file.name), deadline)
    elif machines:
        jobs = run_jobs(machines, Path("/etc/passwd"), deadline)
    return {node: error or "" for node, error in results.items()} | jobs


def main(shared_home: str, seconds: str, *nodes: str) -> None:
    try:
        results = check(shared_home, [*nodes], time.monotonic() + int(seconds))
    except OSError as error:
        results = dict.fromkeys(nodes, str(error))
    print(json.dumps(results))


if __name__ == "__main__":
    main(*sys.argv[1:])
