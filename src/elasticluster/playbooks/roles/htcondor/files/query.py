# ruff: noqa: INP001 - runs on nodes
"""HTCondor queries and the states of jobs and nodes, shared by the role's scripts."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable
from typing import Any, Dict, List, NamedTuple  # noqa: UP035 - Python 3.8

from elasticluster.playbooks.nodelib import LostJob, map_parallel, output, run

IDLE, RUNNING, REMOVED, COMPLETED, HELD, TRANSFERRING, SUSPENDED = range(1, 8)  # values of JobStatus
OCCUPIES_NODE = f"RemoteHost isnt undefined && member(JobStatus, {{{RUNNING}, {TRANSFERRING}, {SUSPENDED}}})"
LEAVING = "elasticluster-leaving"  # the reason for our own drains
INTERRUPTED = "elasticluster-lost: Spot interruption"  # that of a node that the cloud is about to reclaim
STORAGE = "elasticluster-storage"  # begins the reason of a node that has drained itself over a failed bucket
SLOT_ATTRIBUTES = (
    "Machine,MyAddress,MyCurrentTime,MonitorSelfTime,MonitorSelfAge,State,Start,Draining,DrainReason,JobId,"
    "PartitionableSlot,NumDynamicSlots,DedicatedScheduler,Cpus,Memory,GPUs,TotalCpus,TotalMemory,TotalDisk,"
    "TotalGPUs"
)
LIST_SLOTS = ("condor_status", "-json", "-attributes", SLOT_ATTRIBUTES)

Ads = List[Dict[str, Any]]  # noqa: UP006 - Python 3.8


class Job(NamedTuple):
    """A job that the schedd considers to be running."""

    id: str
    machine: str
    started: int

    @property
    def node(self) -> str:
        return get_node(self.machine)


def ignore_user_config() -> None:
    """Make later commands skip ~/.condor/user_config, which only the configuration itself can disable."""
    os.environ["CONDOR_CONFIG"] = "/bin/sed $aUSER_CONFIG_FILE= /etc/condor/condor_config |"


def get_node(name: str) -> str:
    """Return the node name in a slot name or machine name."""
    return name.rpartition("@")[2].partition(".")[0]


def parse_ads(text: str) -> Ads:
    ads: Ads = json.loads(text.strip() or "[]")
    return ads


def group_by_node(ads: Iterable[dict[str, Any]], attribute: str = "Machine") -> dict[str, Ads]:
    nodes: dict[str, Ads] = {}
    for ad in ads:
        nodes.setdefault(get_node(ad.get(attribute, "")), []).append(ad)
    return nodes


def query_slots(timeout: float = 10) -> Ads:
    """Return the slots that the collector knows; exit if it does not respond."""
    return parse_ads(output(*LIST_SLOTS, timeout=timeout))


def query_startd(node: str, timeout: float = 10) -> Ads:
    """Ask a node for its slots, since the collector's may be stale.

    Return an empty list if the node does not respond at its latest address.
    """
    known = run(*LIST_SLOTS, "-constraint", f'split(Machine, ".")[0] == "{node}"', timeout=timeout)
    slots = [] if known.error else parse_ads(known.stdout)
    if not slots:
        return []
    address = max(slots, key=lambda slot: slot["MyCurrentTime"])["MyAddress"]
    result = run(*LIST_SLOTS, "-direct", address, timeout=timeout)
    return [] if result.error else parse_ads(result.stdout)


def query_running(timeout: float = 60) -> list[Job]:
    """Return the jobs that occupy a node.

    They are read from the schedd, because the collector learns of a job only after it has started.
    """
    fields = ("RemoteHost", "JobCurrentStartDate ?: time()")
    table = output("condor_q", "-allusers", "-constraint", OCCUPIES_NODE, "-af:j", *fields, timeout=timeout)
    rows = map(str.split, table.splitlines())
    return [Job(job, slot.rpartition("@")[2], int(started)) for job, slot, started in rows]


def get_state(slots: Ads) -> str:
    """Return a node's state: up, down, closed (by us), drained (by someone else) or owner (by START)."""
    if not slots or has_failed_bucket(slots):
        return "down"
    if any(slot.get("Draining") or slot["State"] == "Drained" for slot in slots):
        return "closed" if get_drain_reason(slots) == LEAVING else "drained"
    return "owner" if all(slot["State"] == "Owner" or slot.get("Start") is False for slot in slots) else "up"


def get_drain_reason(slots: Ads) -> str:
    return next((slot["DrainReason"] for slot in slots if slot.get("DrainReason")), "")


def has_failed_bucket(slots: Ads) -> bool:
    return any(slot.get("Draining") for slot in slots) and get_drain_reason(slots).startswith(STORAGE)


def drain_node(node: str, *options: str) -> None:
    """Drain a node for removal. Failures are ignored: an unreachable or drained node gets no jobs anyway."""
    if has_failed_bucket(query_startd(node)):  # it would resume itself, and a drain's reason cannot change
        run("condor_drain", "-cancel", node, timeout=20)
    run("condor_drain", "-reason", LEAVING, *options, node, timeout=20)


def is_claimed(slots: Ads) -> bool:
    """Return whether part of a node is assigned to a user, which begins before a job and outlasts it."""
    return any(slot["State"] in ("Matched", "Claimed", "Preempting") for slot in slots)


def get_start_time(slots: Ads) -> int:
    """Return the time at which a node's startd started, or 0 if it is unknown.

    ``DaemonStartTime`` is not available when a node is queried directly.
    """
    return max((slot.get("MonitorSelfTime", 0) - slot.get("MonitorSelfAge", 0) for slot in slots), default=0)


def has_died(job: Job, slots: Ads) -> bool:
    """Return whether a job was lost because its node restarted, given the node's own answer."""
    return job.started < get_start_time(slots) and all(slot.get("JobId") != job.id for slot in slots)


def find_lost() -> list[LostJob]:
    """Return the jobs that HTCondor would try to reconnect to until their lease expires, in vain."""
    jobs, known = query_running(10), group_by_node(query_slots())
    restarted = {job.node for job in jobs if job.started < get_start_time(known.get(job.node, []))}
    answers = map_parallel(lambda node: query_startd(node, 5), restarted)
    dead = [job for job in jobs if has_died(job, answers.get(job.node, []))]
    return [LostJob(job.id, job.node, str(job.started), requeueable=True) for job in dead]
