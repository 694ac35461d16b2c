# ruff: noqa: INP001 - standalone script
"""Submit, query and cancel HTCondor jobs for ``run``. Runs on the master as the login user."""

from __future__ import annotations

import json
import os
import pwd
import re
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import output, report, run
from elasticluster.playbooks.roles.htcondor.files.query import COMPLETED, HELD, IDLE, REMOVED, Ads, parse_ads
from elasticluster.playbooks.roles.htcondor.files.submission import describe, submit

WAITING = {str(IDLE), str(HELD)}
REASON = (
    'HoldReason ?: (isUndefined(LastRejMatchReason) ? "-" : '
    'strcat("no free node meets ", unparse(Requirements)))'
)
TAG = "ElasticlusterRun"
ATTRIBUTES = (
    f"ClusterId,JobStatus,JobUniverse,Cmd,Iwd,{TAG},DAGManJobId,DeferralTime,ExitCode,ExitSignal,"
    "ExitBySignal,RemoveReason,EnteredCurrentStatus,JobStartDate"
)
CLOCK_SKEW = 600  # seconds
EXIT_SECONDS = 15  # a removed job that takes longer to exit is seen in the queue by the run's watcher
ON_MASTER = (7, 12)  # the scheduler and local universes
ADVICE = {  # by HoldReasonCode
    "6": "Check the script's `#CONDOR` lines",
    "7": "Check the paths of `output` and `error`",
    "8": "Check the path of `input`",
    "14": "Check the path of `initialdir`",
    "15": "Submit it without `hold`",
    "34": "Raise `request_memory`",
}


def submit_tagged(script: str) -> None:
    """Submit a script with settings that tag its job, and every job that inherits its environment."""
    attributes = f"{run('condor_config_val', 'SUBMIT_ATTRS').stdout.strip()} {TAG}".strip()
    os.environ.update({"_CONDOR_SUBMIT_ATTRS": attributes, f"_CONDOR_{TAG}": f'"{Path.cwd()}"'})
    submit(script)


def query_jobs(*fields: str) -> list[list[str]]:
    unfinished = f"JobStatus != {COMPLETED} && ElasticlusterCheck is undefined"
    text = output("condor_q", "-allusers", "-constraint", unfinished, "-af:t", *fields, timeout=30)
    rows = (line.split("\t", len(fields) - 1) for line in text.splitlines())
    return [row for row in rows if len(row) == len(fields)]


def report_state(job: str) -> None:
    jobs = query_jobs(
        "ClusterId", "JobStatus", "(DeferralTime ?: 0) > time()", "HoldReasonCode", "JobUniverse", REASON
    )
    tasks = sorted(row[1:] for row in jobs if row[0] == job)  # idle before held
    if not tasks:
        # With max_idle or max_materialize, more tasks may be yet to appear.
        factory = output("condor_q", "-factory", job, "-af", "ClusterId", timeout=30).split()
        report(state="stalled" if job in factory else "finished")
    elif any(task[0] not in WAITING for task in tasks):
        report(state="running")
    else:
        status, deferred, code, _, reason = tasks[0]
        if int(status) == HELD and code in ADVICE:
            reason = f"{reason.rstrip('.')}. {ADVICE[code]}"
        busy = any(row[1] not in WAITING and int(row[4]) not in ON_MASTER for row in jobs)
        waiting = deferred == "true" or busy
        report(
            state="blocked" if int(status) == HELD else "queued" if waiting else "stalled",
            reason="" if waiting and int(status) == IDLE else reason.strip("-"),
            jobs=len(jobs),
        )


def classify(tasks: Ads, *, busy: bool) -> str:
    statuses = {task["JobStatus"] for task in tasks}
    if not statuses <= {IDLE, HELD}:
        return "running"
    if statuses == {HELD}:
        return "blocked"
    deferred = any(
        isinstance(start := task.get("DeferralTime", 0), str) or start > time.time() for task in tasks
    )
    return "queued" if busy or deferred else "stalled"


def describe_failure(task: dict[str, Any]) -> str:
    if task["JobStatus"] == REMOVED:
        return f"it was removed: {task.get('RemoveReason', 'HTCondor gives no reason')}"
    if task.get("ExitBySignal"):
        return f"it was killed by signal {task.get('ExitSignal')}"
    return f"exit code {task['ExitCode']}" if task.get("ExitCode") else ""


def estimate_removal_time(task: dict[str, Any]) -> int:
    """Allow for HTCondor replacing the time of a running task's removal with the time of its exit."""
    changed: int = task.get("EnteredCurrentStatus", 0)
    return changed - EXIT_SECONDS if changed and "JobStartDate" in task else changed


def describe_end(ended: Ads) -> dict[str, Any]:
    """Return the error of a job's ended tasks, and when the user removed them if that is the only error."""
    failed = [task for task in ended if describe_failure(task)]
    by_user = re.compile(rf"via condor_rm \(by user {re.escape(pwd.getpwuid(os.getuid()).pw_name)}[@)]")
    if others := [task for task in failed if not by_user.match(task.get("RemoveReason", ""))]:
        return {"error": describe_failure(others[0])}
    if failed:
        return {"error": describe_failure(failed[0]), "cancelled_at": max(map(estimate_removal_time, failed))}
    return {"error": ""}


def query_ads(*command: str, constraint: str) -> dict[str, Ads]:
    options = (
        "-json",
        "-attributes",
        ATTRIBUTES,
        "-constraint",
        f"ElasticlusterCheck is undefined && {constraint}",
    )
    jobs: dict[str, Ads] = {}
    for ad in parse_ads(output(*command, *options, timeout=60)):
        jobs.setdefault(str(ad["ClusterId"]), []).append(ad)
    return jobs


def report_jobs(first: str) -> None:
    known = json.load(sys.stdin)
    finished = {*known["finished"]}
    listed = query_ads("condor_q", "-allusers", constraint="true")
    queue = {job: [ad for ad in ads if ad["JobStatus"] != COMPLETED] for job, ads in listed.items()}
    # With max_idle or max_materialize, more tasks may be yet to appear.
    factories = output("condor_q", "-factory", "-allusers", "-af", "ClusterId", timeout=30).split()
    # The history is read backwards, as far as the submission.
    since = f"EnteredCurrentStatus < {known['since'] - CLOCK_SKEW}"
    history = query_ads("condor_history", "-since", since, constraint=f"ClusterId >= {int(first)}")
    ads = [ad for tasks in queue.values() for ad in tasks]
    busy = any(ad["JobStatus"] not in (IDLE, HELD) and ad["JobUniverse"] not in ON_MASTER for ad in ads)
    jobs = []
    for job in sorted({*listed, *history} - finished, key=int):
        tasks, unfinished = [*listed.get(job, []), *history.get(job, [])], queue.get(job)
        state = (
            classify(unfinished, busy=busy) if unfinished else "queued" if job in factories else "finished"
        )
        nodes = sorted({str(ad["ClusterId"]) for ad in ads if str(ad.get("DAGManJobId")) == job})
        ended = [task for task in tasks if task["JobStatus"] in (COMPLETED, REMOVED)]
        last = max((task.get("EnteredCurrentStatus", 0) for task in ended), default=0)
        directories = {task["Iwd"] for task in tasks}
        outside = (path for path in directories if not f"{path}/".startswith(f"{known['directory']}/"))
        jobs.append(
            {
                "id": job,
                "name": Path(tasks[0]["Cmd"]).name,
                "tag": tasks[0].get(TAG, ""),
                "after": nodes,
                "state": "queued" if nodes and state == "running" else state,  # DAGMan only waits for them
                **describe_end(ended),
                "started": any("JobStartDate" in task or task["JobStatus"] == COMPLETED for task in tasks),
                "ended": last if state == "finished" else 0,
                "directory": next(outside, tasks[0]["Iwd"]),
                "parents": [str(tasks[0].get("DAGManJobId", ""))],
            }
        )
    report(jobs=jobs)


def cancel(*jobs: str) -> None:
    error = run("condor_rm", *jobs, timeout=60).error
    if error and any(
        job in jobs and active == "true" for job, active in query_jobs("ClusterId", f"JobStatus != {REMOVED}")
    ):
        sys.exit(error)
    report()


def list_jobs() -> None:
    report(directories=[path for (path,) in query_jobs("Iwd")])


if __name__ == "__main__":
    VERBS: dict[str, Callable[..., None]] = {
        "describe": describe,
        "submit": submit_tagged,
        "state": report_state,
        "cancel": cancel,
        "list": list_jobs,
        "jobs": report_jobs,
        "verbs": lambda: report(verbs=[*VERBS]),
    }
    VERBS[sys.argv[1]](*sys.argv[2:])
