# ruff: noqa: INP001 - standalone script
"""Submit, query and cancel HTCondor jobs for ``run``. Runs on the master as the login user."""

from __future__ import annotations

import sys
from collections.abc import Callable

from elasticluster.playbooks.nodelib import output, report, run
from elasticluster.playbooks.roles.htcondor.files.query import COMPLETED, HELD, IDLE, REMOVED
from elasticluster.playbooks.roles.htcondor.files.submission import describe, submit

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
