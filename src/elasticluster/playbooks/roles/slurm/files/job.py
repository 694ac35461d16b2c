# ruff: noqa: INP001 - standalone script
"""Submit, query and cancel Slurm jobs for ``run``. Runs on the master as the login user."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable

from elasticluster.playbooks.nodelib import output, report
from elasticluster.playbooks.roles.slurm.files.query import (
    CHECK_JOB,
    ENDED,
    KILLED,
    QUEUED,
    STUCK_RE,
    is_active,
    query_jobs,
)
from elasticluster.playbooks.roles.slurm.files.submission import describe, submit

PERMANENT_RE = re.compile(f"{STUCK_RE.pattern}|[Hh]eld")


def report_state(job: str) -> None:
    jobs = query_jobs("ArrayJobID", "Reason")
    tasks = [(task["State"], task["Reason"]) for task in jobs if task["ArrayJobID"] == job]
    states, reasons = {state for state, _ in tasks}, {reason for state, reason in tasks if state in QUEUED}
    if states <= ENDED:
        killed = ", ".join(sorted(states & KILLED))
        report(state="finished", reason=killed and f"Slurm reports {killed}")
    elif states - ENDED - QUEUED:
        report(state="running")
    else:
        busy = any(map(is_active, jobs))
        waiting = busy or reasons & {"BeginTime", "Reservation", "Dependency"}
        state = "blocked" if all(map(PERMANENT_RE.search, reasons)) else "queued" if waiting else "stalled"
        down = any(reason.startswith(("Nodes required", "ReqNodeNotAvail", "NodeDown")) for reason in reasons)
        report(state=state, nodes_down=down, jobs=len(jobs), reason=", ".join(sorted(reasons - {"None"})))


def cancel(job: str) -> None:
    output("scancel", "--quiet", job, timeout=60)
    report()


def list_jobs() -> None:
    jobs = [job for job in query_jobs("JobID", "WorkDir") if job["State"] not in ENDED]
    checks = {job["JobID"] for job in query_jobs("JobID", options=(f"--name={CHECK_JOB}",))}
    report(directories=[job["WorkDir"] for job in jobs if job["JobID"] not in checks])


if __name__ == "__main__":
    VERBS: dict[str, Callable[..., None]] = {
        "describe": describe,
        "submit": submit,
        "state": report_state,
        "cancel": cancel,
        "list": list_jobs,
    }
    VERBS[sys.argv[1]](*sys.argv[2:])
