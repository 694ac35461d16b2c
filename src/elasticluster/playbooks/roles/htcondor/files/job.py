# ruff: noqa: INP001 - standalone script
"""Submit, query and cancel HTCondor jobs for ``run``. Runs on the master as the login user."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable
from pathlib import Path

from elasticluster.playbooks.nodelib import output, report, run
from elasticluster.playbooks.roles.htcondor.files.query import COMPLETED, HELD, IDLE, REMOVED

PROLOGUE = """export ELASTICLUSTER_TASK=$(sed -n 's/^ProcId = //p' "$_CONDOR_JOB_AD")
export ELASTICLUSTER_TASKS=$(sed -n 's/^TotalSubmitProcs = //p' "$_CONDOR_JOB_AD")"""
DEFAULTS = """getenv = true
should_transfer_files = no
output = condor-$(Cluster).$(Process).out
error = condor-$(Cluster).$(Process).err"""
WAITING = {str(IDLE), str(HELD)}
REASON = (
    'HoldReason ?: (isUndefined(LastRejMatchReason) ? "-" : '
    'strcat("no free node meets ", unparse(Requirements)))'
)


def query_jobs(*fields: str) -> list[list[str]]:
    unfinished = f"JobStatus != {COMPLETED} && ElasticlusterCheck is undefined"
    text = output("condor_q", "-allusers", "-constraint", unfinished, "-af:t", *fields, timeout=30)
    rows = (line.split("\t", len(fields) - 1) for line in text.splitlines())
    return [row for row in rows if len(row) == len(fields)]


def describe() -> None:
    report(directives=["#CONDOR"], prologue=PROLOGUE)


def submit(script: str) -> None:
    """Submit a script, whose ``#CONDOR`` lines are commands of a submit description."""
    lines = re.findall(r"(?m)^#CONDOR[ \t]+(.*)", Path(script).read_text(errors="replace"))
    queues = [line for line in lines if re.match(r"(?i)queue\b", line)] or ["queue"]
    if len(queues) > 1:
        sys.exit(f"expected one `#CONDOR queue` line, found {len(queues)}")
    settings = [line for line in lines if line not in queues]
    description = "\n".join([DEFAULTS, *settings, f"executable = {script}", *queues, ""])
    number = re.search(r"(?m)^\d+", output("condor_submit", "-terse", "-", stdin=description, timeout=120))
    if not number:
        sys.exit(f"`{queues[0]}` created no job")
    report(id=number[0])


def report_state(job: str) -> None:
    jobs = query_jobs("ClusterId", "JobStatus", "(DeferralTime ?: 0) > time()", REASON)
    tasks = sorted(row[1:] for row in jobs if row[0] == job)  # idle before held
    if not tasks:
        # With max_idle or max_materialize, more tasks may be yet to appear.
        factory = output("condor_q", "-factory", job, "-af", "ClusterId", timeout=30).split()
        report(state="stalled" if job in factory else "finished")
    elif any(task[0] not in WAITING for task in tasks):
        report(state="running")
    else:
        status, deferred, reason = tasks[0]
        waiting = deferred == "true" or any(row[1] not in WAITING for row in jobs)
        report(
            state="blocked" if int(status) == HELD else "queued" if waiting else "stalled",
            reason="" if waiting and int(status) == IDLE else reason.strip("-"),
            jobs=len(jobs),
        )


def cancel(job: str) -> None:
    error = run("condor_rm", job, timeout=60).error
    if error and [job, "true"] in query_jobs("ClusterId", f"JobStatus != {REMOVED}"):
        sys.exit(error)
    report()


def list_jobs() -> None:
    report(directories=[path for (path,) in query_jobs("Iwd")])


if __name__ == "__main__":
    VERBS: dict[str, Callable[..., None]] = {
        "describe": describe,
        "submit": submit,
        "state": report_state,
        "cancel": cancel,
        "list": list_jobs,
    }
    VERBS[sys.argv[1]](*sys.argv[2:])
