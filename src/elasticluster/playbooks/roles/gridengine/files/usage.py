# ruff: noqa: INP001 - standalone script
"""Report Grid Engine's jobs for ``usage``. Runs on the master as root.

Arguments: the earliest end time of interest in seconds since the epoch, and a timeout in seconds.
"""

from __future__ import annotations

import calendar
import re
import sys
import time
from collections.abc import Iterable, Iterator
from typing import Any, Dict  # noqa: UP035 - Python 3.8
from xml.etree import ElementTree as ET

from elasticluster.playbooks.nodelib import report, run
from elasticluster.playbooks.roles.gridengine.files.query import (
    ACCOUNTING,
    LIMIT_EXCEEDED,
    SIGNALLED,
    build_qstat,
    parse_job,
)

Job = Dict[str, Any]  # noqa: UP006 - Python 3.8

# Columns of accounting(5). The last counts from the end, because the category before it is free text.
HOST, OWNER, NAME, NUMBER, SUBMITTED, STARTED, ENDED, FAILED, STATUS, WALL = 1, 3, 4, 5, *range(8, 14)
MAX_RSS, SLOTS, TASK, CPU, CATEGORY, PE_TASK = 16, 34, 35, 36, 39, -4
COLUMNS = 45
REPORTING = ACCOUNTING.with_name("reporting")
DELETION_RE = re.compile(
    r"\d+:job_log:(?P<time>\d+):deleted:(?P<number>\d+):(?P<task>-?\d+):(?:[^:]*:){6}(?P<submitted>\d+):"
    r"(?P<name>[^:]*):(?P<owner>[^:]*):.*:job deleted$"
)
STATES = {"24": "requeued", "25": "requeued", "22": "node_failure"}  # by `failed`; see sge_status(5)


def build_job(row: list[str]) -> Job:
    failed, status = row[FAILED], int(row[STATUS])
    job: Job = {
        "id": row[NUMBER] if row[TASK] == "0" else f"{row[NUMBER]}.{row[TASK]}",
        "user": row[OWNER],
        "name": row[NAME],
        "state": STATES.get(failed, "completed" if (failed, status) == ("0", 0) else "failed"),
        "nodes": row[HOST].partition(".")[0],
        "submitted": int(row[SUBMITTED]) or None,
        "started": int(row[STARTED]) or None,
        "ended": int(row[ENDED]) or None,
        "cpus": int(row[SLOTS]),
    }
    if job["started"]:
        job.update(elapsed=max(float(row[WALL]), 0), cpu_time=float(row[CPU]))
        job["peak_memory"] = int(float(row[MAX_RSS]) * 1024) or None
        is_killed = failed in (SIGNALLED, LIMIT_EXCEEDED) and status > 128  # noqa: PLR2004
        job.update({"signal": status - 128} if is_killed else {"exit_code": status})
        limit = re.search(r"\bh_rt=(\d+)", row[CATEGORY])
        if failed == LIMIT_EXCEEDED and limit and job["elapsed"] >= int(limit[1]):
            job["state"] = "timeout"
    return job


def parse_accounting(lines: Iterable[str], since: int) -> tuple[list[Job], int]:
    """Return one entry for each run of a job, and the number of damaged lines.

    The tasks of a parallel job have records of their own, which precede the job's.
    """
    jobs, damaged = [], 0
    tasks: dict[str, list[Job]] = {}
    for line in lines:
        row = line.split(":")
        if line.startswith("#") or not line.strip():
            continue
        try:
            if len(row) < COLUMNS:
                raise ValueError  # noqa: TRY301
            job = build_job(row)
        except ValueError:
            damaged += 1
            continue
        if row[PE_TASK] != "NONE":
            tasks.setdefault(job["id"], []).append(job)
            continue
        parts = [job, *tasks.pop(job["id"], ())]
        if len(parts) > 1:
            job["cpu_time"] = sum(part.get("cpu_time", 0) for part in parts)
            job["peak_memory"] = max(part.get("peak_memory") or 0 for part in parts) or None
            job["nodes"] = ",".join(sorted({part["nodes"] for part in parts}))
        if (job["ended"] or since) >= since:
            jobs.append(job)
    return jobs, damaged


def parse_deletions(lines: Iterable[str], since: int) -> Iterator[Job]:
    """Yield the jobs that users deleted, according to the job log. See reporting(5)."""
    for match in filter(None, map(DELETION_RE.match, lines)):
        if int(match["time"]) >= since:
            yield {
                "id": match["number"] + (f".{match['task']}" if int(match["task"]) > 0 else ""),
                "user": match["owner"],
                "name": match["name"],
                "state": "cancelled",
                "submitted": int(match["submitted"]),
                "ended": int(match["time"]),
            }


def parse_time(text: str | None) -> int | None:
    return calendar.timegm(time.strptime(text[:19], "%Y-%m-%dT%H:%M:%S")) if text else None


def parse_queue(text: str, now: float) -> Iterator[Job]:
    for element in ET.fromstring(text).iter("job_list"):  # noqa: S314 - trusted qmaster output
        queued, started = parse_job(element), parse_time(element.findtext("JAT_start_time"))
        job = {
            "user": element.findtext("JB_owner", ""),
            "name": queued.name,
            "state": "pending" if queued.is_pending else "running",
            "submitted": parse_time(element.findtext("JB_submission_time")),
            "cpus": int(element.findtext("slots", "1")),
        }
        if started and not queued.is_pending:
            node = element.findtext("queue_name", "").rpartition("@")[2].partition(".")[0]
            job.update(nodes=node, started=started, elapsed=max(int(now) - started, 0))
        yield from ({"id": task, **job} for task in queued.task_ids)


def main(since: int, timeout: float) -> None:
    """Read the queue first, so that a job that ends meanwhile is reported twice instead of never."""
    now, missing = time.time(), []
    queue = run("env", "TZ=UTC", *build_qstat("-xml", "-u", "*"), timeout=timeout / 2)
    if queue.error:
        missing.append(f"unfinished jobs, because {'qstat timed out' if queue.timed_out else queue.error}")
    finished: list[Job] = []
    if ACCOUNTING.exists():
        with ACCOUNTING.open(errors="replace") as file:
            finished, damaged = parse_accounting(file, since)
        missing += [f"the jobs on {damaged} damaged lines of {ACCOUNTING}"] if damaged else []
    settings = "" if queue.error else run("qconf", "-sconf", timeout=timeout / 2).stdout
    if "accounting=false" in settings.lower():
        missing.append("finished jobs, because accounting is off (see `reporting_params`)")
    if re.search("(reporting|joblog)=false", settings.lower()):
        missing.append(
            "jobs that were deleted while queued, because the job log is off (see `reporting_params`)"
        )
    ends = {job["id"]: job["ended"] or 0 for job in finished if job["state"] != "requeued"}
    queued = [] if queue.error else [*parse_queue(queue.stdout, now)]
    if REPORTING.exists():
        ran = {*ends, *(job["id"] for job in queued if "started" in job)}
        with REPORTING.open(errors="replace") as file:
            deleted = {job["id"]: job for job in parse_deletions(file, since) if job["id"] not in ran}
        finished += deleted.values()
        queued = [job for job in queued if job["id"] not in deleted]
    unfinished = [job for job in queued if ends.get(job["id"], 0) < job.get("started", int(now))]
    report(jobs=finished + unfinished, missing=missing, time=now)


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]))
