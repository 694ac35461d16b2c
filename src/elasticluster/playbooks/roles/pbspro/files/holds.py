# ruff: noqa: INP001 - standalone script
"""Hold and release interrupted OpenPBS jobs. The role ``elasticluster_holds`` describes the verbs.

OpenPBS cannot hold a subjob, so an array counts as one job.
"""

from __future__ import annotations

import re
import time
from collections.abc import Sequence

from elasticluster.playbooks.nodelib import map_parallel, output, run
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import ADMIN, USER, Job, Scheduler, main
from elasticluster.playbooks.roles.pbspro.files.jobs import find_unknown, get_jobs
from elasticluster.playbooks.roles.pbspro.files.query import get_states, is_reachable, query_nodes

STARTED = ("R", "S", "U")


def get_array(job: str) -> str:
    return re.sub(r"\[\d+]", "[]", job)


def query_attributes() -> dict[str, dict[str, str]]:
    """Return the attributes of each job, array and subjob. qstat's JSON is invalid for some environments."""
    parts = re.split(r"(?m)^Job Id: (\S+)$", output("qstat", "-f", "-w", "-t", timeout=60))
    return {
        parts[index]: dict(reversed(re.findall(r"(?m)^    (\w+) = (.*)", parts[index + 1])))
        for index in range(1, len(parts), 2)
    }


def list_jobs() -> list[Job]:
    listing = query_attributes()
    jobs: dict[str, Job] = {}
    for name, found in listing.items():
        key, is_running = get_array(name), found.get("job_state") in STARTED and "stime" in found
        has_run = "stime" in found or found.get("run_count", "0") != "0"
        if found.get("Rerunable") != "True" or not has_run:
            continue
        holds = listing.get(key, found).get("Hold_Types", "n")
        job = jobs.get(key) or Job(key, hold=ADMIN if "o" in holds else "" if holds == "n" else USER)
        if is_running:
            started = int(time.mktime(time.strptime(found["stime"])))
            nodes = {re.split("[./:]", host)[0] for host in found.get("exec_host", "").split("+")} - {""}
            job = Job(key, min(job.started or started, started), sorted({*job.nodes, *nodes}), job.hold)
        jobs[key] = job
    return list(jobs.values())


def find_alive(jobs: Sequence[Job]) -> list[str]:
    """Return the jobs whose nodes are all up, and know them."""
    nodes = {name: get_jobs(node) for name, node in query_nodes().items() if is_reachable(node)}
    candidates = [job for job in jobs if job.nodes and nodes.keys() >= set(job.nodes)]
    asked = {name for job in candidates for name in job.nodes if nodes[name]}
    answers = map_parallel(lambda name: find_unknown(nodes[name]), asked)
    unknown = {get_array(job) for ids in answers.values() for job in ids}
    return [job.id for job in candidates if job.id not in unknown]


def find_reclaimed(jobs: Sequence[Job]) -> list[str]:
    """Return the jobs on nodes that went offline while they still worked, as the Spot watcher makes them."""
    working = {name: node for name, node in query_nodes().items() if is_reachable(node)}
    nodes = {name for name, node in working.items() if "offline" in get_states(node)}
    return [job.id for job in jobs if nodes.intersection(job.nodes)]


def find_lost(jobs: Sequence[Job]) -> list[str]:
    working = {name for name, node in query_nodes().items() if is_reachable(node)}
    return [job.id for job in jobs if not working.issuperset(job.nodes)]


def change_holds(command: str, ids: Sequence[str]) -> None:
    """Place or release the operator's hold, which is independent of a user's hold.

    The server saves a hold only if it changes the job's state, so a restart would undo the others. Any qalter
    saves the job, and these jobs are all rerunnable already.
    """
    run(command, "-h", "o", *ids, timeout=60)
    run("qalter", "-r", "y", *ids, timeout=60)


SCHEDULER = Scheduler(
    "pbspro",
    "pbs.service",
    list_jobs,
    lambda ids: change_holds("qhold", ids),
    lambda ids: change_holds("qrls", ids),
    find_alive,
    find_reclaimed,
    find_lost,
    forgets_failures=True,
)

if __name__ == "__main__":
    main(SCHEDULER)
