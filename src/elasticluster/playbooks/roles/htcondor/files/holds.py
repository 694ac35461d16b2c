# ruff: noqa: INP001 - standalone script
"""Hold and release interrupted HTCondor jobs. The role ``elasticluster_holds`` describes the verbs.

``condor_hold`` would end a running job. Such a job gets an attribute that keeps it from matching any node
instead, and a real hold once it is idle.
"""

from __future__ import annotations

from collections.abc import Sequence

from elasticluster.playbooks.nodelib import map_parallel, output, run
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import ADMIN, USER, Job, Scheduler, main
from elasticluster.playbooks.roles.htcondor.files.query import (
    COMPLETED,
    HELD,
    IDLE,
    INTERRUPTED,
    REMOVED,
    get_drain_reason,
    get_node,
    get_start_time,
    group_by_node,
    parse_ads,
    query_slots,
    query_startd,
)

GATE = "ElasticlusterHeld"
REASON = "Held by ElastiCluster"
IS_OURS = f'regexp("^{REASON}", HoldReason ?: "")'
SCHEDULER_UNIVERSE = 7  # DAGMan continues where it stopped
CAN_RESTART = (
    f"JobCurrentStartDate isnt undefined && JobStatus != {REMOVED} && JobStatus != {COMPLETED} "
    f"&& JobUniverse != {SCHEDULER_UNIVERSE} && ElasticlusterCheck is undefined"
)
ATTRIBUTES = f"ClusterId,ProcId,JobStatus,JobCurrentStartDate,RemoteHost,HoldReason,{GATE}"


def list_jobs() -> list[Job]:
    jobs = []
    listing = output("condor_q", "-allusers", "-json", "-attributes", ATTRIBUTES, "-constraint", CAN_RESTART)
    for ad in parse_ads(listing):
        if ad["JobStatus"] == HELD:
            hold = ADMIN if str(ad.get("HoldReason")).startswith(REASON) else USER
        else:
            hold = ADMIN if ad.get(GATE) is True else ""
        started = ad["JobCurrentStartDate"] if ad["JobStatus"] not in (IDLE, HELD) else 0
        nodes = [get_node(ad["RemoteHost"])] if started and "RemoteHost" in ad else []
        jobs.append(Job(f"{ad['ClusterId']}.{ad['ProcId']}", started, nodes, hold))
    return jobs


def select(ids: Sequence[str]) -> str:
    return f'stringListMember(strcat(ClusterId, ".", ProcId), "{",".join(ids)}")'


def edit(constraint: str, attribute: str, value: str) -> None:
    run("condor_qedit", "-constraint", constraint, attribute, value, timeout=60)  # fails if no job matches


def hold(ids: Sequence[str]) -> None:
    by_requirements: dict[str, list[str]] = {}
    listing = output("condor_q", "-allusers", "-constraint", select(ids), "-af:jr", "Requirements")
    for line in listing.splitlines():
        job, _, requirements = line.strip().partition(" ")
        if requirements and GATE not in requirements:
            by_requirements.setdefault(requirements, []).append(job)
    for requirements, jobs in by_requirements.items():
        edit(select(jobs), "Requirements", f"({requirements}) && (MY.{GATE} isnt true)")
    edit(select(ids), GATE, "true")
    keeps_log = "EraseOutputAndErrorOnRestart"  # the pool's default is missing from older jobs
    edit(f"{select(ids)} && {keeps_log} is undefined", keeps_log, "false")


def settle() -> None:
    run("condor_hold", "-reason", REASON, "-constraint", f"{GATE} is true && JobStatus == {IDLE}", timeout=60)
    edit(f"{GATE} is true && JobStatus == {HELD}", GATE, "false")  # so that `condor_release` works


def release(ids: Sequence[str]) -> None:
    edit(select(ids), GATE, "false")
    run("condor_release", "-constraint", f"{select(ids)} && {IS_OURS}", timeout=60)


def find_alive(jobs: Sequence[Job]) -> list[str]:
    answers = map_parallel(lambda node: query_startd(node, 5), {node for job in jobs for node in job.nodes})
    known = {slot.get("JobId") for slots in answers.values() for slot in slots}
    return [job.id for job in jobs if job.id in known]


def find_reclaimed(jobs: Sequence[Job]) -> list[str]:
    known = group_by_node(query_slots())
    nodes = {node for node, slots in known.items() if get_drain_reason(slots) == INTERRUPTED}
    return [job.id for job in jobs if nodes.intersection(job.nodes)]


def find_lost(jobs: Sequence[Job]) -> list[str]:
    answers = map_parallel(lambda node: query_startd(node, 5), {node for job in jobs for node in job.nodes})
    return [
        job.id
        for job in jobs
        if any(not answers[node] or get_start_time(answers[node]) > job.started for node in job.nodes)
    ]


SCHEDULER = Scheduler(
    "htcondor", "condor.service", list_jobs, hold, release, find_alive, find_reclaimed, find_lost, settle
)

if __name__ == "__main__":
    main(SCHEDULER)
