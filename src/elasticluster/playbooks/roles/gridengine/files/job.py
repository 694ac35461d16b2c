# ruff: noqa: INP001 - standalone script
"""Submit, query and cancel Grid Engine jobs for ``run``. Runs on the master as the login user."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable

from elasticluster.playbooks.nodelib import output, report, run
from elasticluster.playbooks.roles.gridengine.files.query import build_qstat, query_jobs
from elasticluster.playbooks.roles.gridengine.files.submission import describe, submit


def is_listed(job: str, states: str) -> bool:
    return any(task.number == job for task in query_jobs(states))


def report_state(job: str) -> None:
    jobs = query_jobs()
    tasks = [task for task in jobs if task.number == job]
    if not tasks:
        limit = re.search(r"(?m)^failed +37 +: *(.*)", run("qacct", "-j", job).stdout)
        report(state="finished", reason=limit[1].strip() if limit else "")
    elif not all(task.is_pending for task in tasks):
        report(state="running")
    elif all(task.has_failed for task in tasks):
        error = re.search(r"(?m)^error reason +\d*: *(.*)", run(*build_qstat("-j", job)).stdout)
        report(state="blocked", reason=error[1] if error else "it is in an error state")
    elif all("h" in task.state for task in tasks) and is_listed(job, "huhohs"):
        report(state="blocked", reason="it is held")
    elif not all(other.is_pending for other in jobs) or is_listed(job, "hahj"):
        report(state="queued")
    else:
        lines = run("qalter", "-w", "p", job).stdout.splitlines()
        report(
            state="stalled",
            jobs=len(jobs),
            reason="; ".join(lines[-3:]) if lines and "no suitable" in lines[-1] else "",
        )


def cancel(job: str) -> None:
    error = run("qdel", job, timeout=60).error
    if error and any(task.number == job and "d" not in task.state for task in query_jobs()):
        sys.exit(error)
    report()


def list_jobs() -> None:
    jobs = {job.number for job in query_jobs() if not job.is_check}
    details = output(*build_qstat("-j", "*"), timeout=60) if jobs else ""
    paths = re.findall(r"(?m)^sge_o_workdir: *(.*)", details)
    report(directories=paths + [""] * (len(jobs) - len(paths)))


if __name__ == "__main__":
    VERBS: dict[str, Callable[..., None]] = {
        "describe": describe,
        "submit": submit,
        "state": report_state,
        "cancel": cancel,
        "list": list_jobs,
    }
    VERBS[sys.argv[1]](*sys.argv[2:])
