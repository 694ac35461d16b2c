# ruff: noqa: INP001 - sent along with the scripts that import it
"""Requeue OpenPBS jobs, and find those that the server lists as running but their worker does not know."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterable, Mapping
from typing import Any

from elasticluster.playbooks.nodelib import LostJob, map_parallel, run
from elasticluster.playbooks.roles.pbspro.files.query import is_reachable, query_nodes

AS_ROOT = ("sudo", "-n") if os.getuid() else ()
BIN = "/opt/pbs/bin"  # sudo resets PATH


def get_jobs(node: Mapping[str, Any]) -> list[str]:
    """Return the IDs of a node's jobs. pbsnodes lists a job once for each of its CPUs."""
    return list(dict.fromkeys(job.partition("/")[0] for job in node.get("jobs", ())))


def query_job(job: str) -> dict[str, str]:
    """Return a job's attributes, or none if it has ended. qstat's JSON is invalid for some environments."""
    return dict(reversed(re.findall(r"(?m)^    (\w+) = (.*)", run("qstat", "-f", "-w", job).stdout)))


def requeue_or_delete(jobs: Iterable[str], *force: str) -> None:
    """Requeue jobs, but delete those submitted with ``-r n``, which ``qrerun -W force`` would rerun too."""
    for job in jobs:
        if query_job(job).get("Rerunable") == "False" or run("qrerun", *force, job, timeout=60).error:
            run("qdel", *force, job, timeout=60)


def find_unknown(jobs: list[str]) -> list[str]:
    """Return the jobs whose first node answers that it does not know them.

    The server relays signals to that node, which rejects an invalid signal name if it knows the job. If it
    does not, the server reports an internal error. Neither affects the job.
    """
    answers = run(*AS_ROOT, f"{BIN}/qsig", "-s", "PROBE", *jobs, timeout=5).stderr
    return re.findall(r"(?m)^qsig: PBS server internal error (\S+)", answers)


def observe_lost_jobs() -> list[LostJob]:
    jobs = {name: get_jobs(node) for name, node in query_nodes().items() if is_reachable(node)}
    unknown = map_parallel(lambda name: find_unknown(jobs[name]), filter(jobs.get, jobs))
    details = {job: query_job(job) for job in set().union(*unknown.values())}
    return [
        LostJob(
            job, re.split("[./:]", found["exec_host"])[0], found["run_count"], found["Rerunable"] == "True"
        )
        for job, found in details.items()
        if found.get("job_state") == "R"
    ]


def describe_lost_job(job: LostJob) -> str:
    target = f"-W force {shlex.quote(job.id)}"
    if job.requeueable:
        return f"{job}. `setup` requeues it, as does `sudo {BIN}/qrerun {target}`"
    return f"{job}. It cannot be requeued: cancel it with `sudo {BIN}/qdel {target}`, then submit it again"


def requeue_lost_job(job: LostJob) -> str:
    """Requeue a lost job if it allows that, and return a message. The job is never cancelled."""
    if not job.requeueable:
        return describe_lost_job(job)
    if error := run("qrerun", "-W", "force", job.id, timeout=60).error:
        return f"{job}, and requeuing it failed: {error}"
    return f"requeued job {job.id}: it was listed as running, but {job.node} had no process for it"
