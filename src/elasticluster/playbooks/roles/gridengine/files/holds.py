# ruff: noqa: INP001 - standalone script
"""Hold and release interrupted Grid Engine jobs. The role ``elasticluster_holds`` describes the verbs."""

from __future__ import annotations

import math
import re
import time
from collections.abc import Sequence
from functools import partial
from xml.etree import ElementTree as ET

from elasticluster.playbooks.nodelib import map_parallel, run
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import ADMIN, USER, Job, Scheduler, main
from elasticluster.playbooks.roles.gridengine.files.query import (
    EXECD_PORT,
    build_qstat,
    parse_job,
    qstat,
    query_jobs,
    skip_wrappers,
)

UNIT = "gridengine-master.service"
REPORT_SECONDS = 900  # execd delays its reports after it has lost qmaster
ROUNDING = 3  # seconds
NOTICE_RE = re.compile(r"elasticluster_spot\.([^=,\s]+)=(\d+)")  # the Spot watcher adds it to a job's context


def parse_start(element: ET.Element) -> int:
    text = element.findtext("JAT_start_time")
    return int(time.mktime(time.strptime(text[:19], "%Y-%m-%dT%H:%M:%S"))) if text else 0


def list_jobs() -> list[Job]:
    listing = [(parse_job(item), item) for item in qstat("-g", "t").iter("job_list")]
    listing = [(task, item) for task, item in listing if "R" in task.state or not task.is_pending]
    has_holds = any("h" in task.state for task, _ in listing)
    ours = {key for task in (query_jobs("ho") if has_holds else ()) for key in task.task_ids}
    jobs: dict[str, Job] = {}
    for task, item in listing:  # a parallel job is listed once for each slot
        node = item.findtext("queue_name", "").rpartition("@")[2]
        for key in () if task.is_check else task.task_ids:
            hold = ADMIN if key in ours else USER if "h" in task.state else ""
            nodes = {*(jobs[key].nodes if key in jobs else ()), node} - {""}
            jobs[key] = Job(key, 0 if task.is_pending else parse_start(item), sorted(nodes), hold)
    return list(jobs.values())


def change_holds(command: str, ids: Sequence[str]) -> None:
    """Run qhold or qrls for the operator's hold, which is independent of a user's.

    qmaster does not save that for a job that has ever started. Resuming a job that is running saves it, and
    has no other effect.
    """
    run(command, "-h", "o", *ids, timeout=60)
    running = {task.id for task in query_jobs("r") if not task.is_pending and "s" not in task.state.lower()}
    if unsaved := sorted(running.intersection(ids)):
        run("qmod", "-f", "-usj", *unsaved, timeout=60)


def identify_process() -> str:
    return run("systemctl", "show", "--property=InvocationID", UNIT).stdout


def query_daemon_start(node: str) -> float:
    """Return when a node's execd started, or infinity if it does not answer."""
    answer = run("qping", "-info", node, str(EXECD_PORT), "execd", "1", timeout=5).stdout
    seconds = re.search(r"(?m)^run time \[s]: +(\d+)", answer)
    return time.time() - int(seconds[1]) if seconds else math.inf


def query_daemon_starts(jobs: Sequence[Job]) -> dict[str, float]:
    """Return the latest start of an execd on each job's nodes."""
    starts = map_parallel(query_daemon_start, {node for job in jobs for node in job.nodes})
    return {job.id: max((starts[node] for node in job.nodes), default=math.inf) for job in jobs}


def find_alive(jobs: Sequence[Job]) -> list[str]:
    """Return the jobs whose execd has not restarted, or would long since have reported their death."""
    starts, settled = query_daemon_starts(jobs), time.time() - REPORT_SECONDS
    return [job.id for job in jobs if starts[job.id] <= max(job.started + ROUNDING, settled)]


def query_notices(jobs: Sequence[Job]) -> dict[str, int]:
    """Return the time of the last Spot interruption notice that these jobs have seen on each node."""
    numbers = ",".join(sorted({job.id.partition(".")[0] for job in jobs}))
    details = run(*build_qstat("-j", numbers), timeout=60).stdout if jobs else ""
    return dict(sorted((node, int(when)) for node, when in NOTICE_RE.findall(details)))


def has_notice(job: Job, notices: dict[str, int]) -> bool:
    return any(notices.get(node, 0) >= job.started for node in job.nodes)


def find_lost(jobs: Sequence[Job]) -> list[str]:
    starts = query_daemon_starts(jobs)
    lost = [job for job in jobs if starts[job.id] > job.started + ROUNDING]
    notices = query_notices(lost)
    return [job.id for job in lost if not has_notice(job, notices)]


SCHEDULER = Scheduler(
    "gridengine",
    UNIT,
    list_jobs,
    partial(change_holds, "qhold"),
    partial(change_holds, "qrls"),
    find_alive,
    lambda _: (),  # a notice stays with the job, so `find_lost` reads it
    find_lost,
    identify_process=identify_process,
)

if __name__ == "__main__":
    skip_wrappers()
    main(SCHEDULER)
