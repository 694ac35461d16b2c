# ruff: noqa: INP001 - standalone script
"""Submit, query and cancel Slurm jobs for ``run``. Runs on the master as the login user."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable
from pathlib import Path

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

PROLOGUE = (
    "export ELASTICLUSTER_TASK=${SLURM_ARRAY_TASK_ID:-0} ELASTICLUSTER_TASKS=${SLURM_ARRAY_TASK_COUNT:-1}"
)
PERMANENT_RE = re.compile(f"{STUCK_RE.pattern}|[Hh]eld")
BLOCKING_RE = re.compile(rb"(?m)^(#SBATCH\b.*)[ \t](?:--wait|-W)(?!\S)|^(#PBS\b.*)[ \t]-W ?block=true(?!\S)")


def describe() -> None:
    report(directives=["#SBATCH", "#PBS"], prologue=PROLOGUE)


def submit(script: str) -> None:
    text = BLOCKING_RE.sub(rb"\1\2", Path(script).read_bytes())
    Path(script).write_bytes(text)
    if b"\n#SBATCH" in text or b"\n#PBS" not in text:
        printed = output("sbatch", "--parsable", "--ignore-pbs", script, timeout=120)
    elif Path("/usr/local/libexec/pbs-job").exists():
        printed = output("/usr/local/bin/qsub", script, timeout=120)
    else:
        sys.exit("#PBS directives need the group slurm_pbs on all nodes, as in the `pbs` template")
    number = re.search(r"(?m)^\d+", printed)
    if not number:
        sys.exit("no job ID was printed; remove directives such as --test-only and -z")
    report(id=number[0])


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
