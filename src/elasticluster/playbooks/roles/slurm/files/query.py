# ruff: noqa: INP001 - sent along with the scripts that import it
"""Slurm's states, and the queries that this role's scripts share."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Dict, NamedTuple  # noqa: UP035 - Python 3.8

from elasticluster.playbooks.nodelib import output

Fields = Dict[str, str]  # noqa: UP006 - Python 3.8

# Job states, from squeue(1). A job in any other state holds nodes.
QUEUED = {"PENDING", "EXPEDITING", "REQUEUED", "REQUEUE_FED", "REQUEUE_HOLD", "RESV_DEL_HOLD", "SPECIAL_EXIT"}
KILLED = {"BOOT_FAIL", "CANCELLED", "DEADLINE", "NODE_FAIL", "OUT_OF_MEMORY", "PREEMPTED", "TIMEOUT"}
ENDED = {"COMPLETED", "FAILED", "REVOKED", *KILLED}
# Reasons for which a queued job does not start until somebody intervenes.
STUCK_RE = re.compile(
    r"DependencyNeverSatisfied|Partition(Config|NodeLimit|TimeLimit)|BadConstraints|Invalid(Account|QOS)"
    r"|NotAllowed|Max\w+Per(Job|Node)|MaxMemPerLimit|JobHold|requeued held"
)
CHECK_JOB = "elasticluster-check"

# Node states and suffixes, from sinfo(1).
BUSY = ("allocated", "mixed", "planned", "blocked", "perfctrs", "npc")
OFFLINE = ("drain", "down", "fail")  # set by an administrator or by Slurm
NOT_RESPONDING = "*"
LEAVING = "elasticluster-leaving"  # the reason that we drain a node with
LOST = "elasticluster-lost"  # the same, if its instance has stopped or cannot be reached
INTERRUPTED = f"{LOST}: Spot interruption"  # the reason of a node that the cloud is about to reclaim
STORAGE = "elasticluster-storage"  # begins the reason of a node that has drained itself over a failed bucket
# Reasons that report a fault. Those from slurmd are recorded under root, like an administrator's.
FAULT_RE = re.compile(
    r"Not responding|Node unexpectedly rebooted|Low (RealMemory|TmpDisk|CPUs|socket)|gres/\S+ count"
    r"|Kill task failed|(Prolog|Epilog) error|batch job complete failure|Duplicate jobid|SlurmdSpoolDir"
    rf"|{LOST}|{STORAGE}|.*\[slurm@"
)


class Worker(NamedTuple):
    """A worker's state, as reported by sinfo.

    `partition` is one of the worker's partitions that is up, if any. `user` is the user who set `reason`.
    """

    state: str = "missing"
    partition: str = ""
    user: str = ""
    reason: str = "none"


def query(*command: str) -> str:
    """Return a Slurm command's output, with times in seconds since the epoch, or exit with its error."""
    return output("env", "SLURM_TIME_FORMAT=%s", "SLURM_BITSTR_LEN=0", *command, timeout=30)


def query_jobs(*fields: str, options: tuple[str, ...] = ()) -> list[Fields]:
    """Return the state and these ``squeue --Format`` fields of each job, including recently finished ones.

    Unset fields are empty. Only the last field may contain ``|``.
    """
    fields = ("State", *fields)
    columns = ",".join(f"{field}:0|" for field in fields)
    text = query("squeue", "--noheader", "--all", "--states=all", f"--Format={columns}", *options)
    rows = (line.rstrip()[:-1].split("|", len(fields) - 1) for line in text.splitlines())
    return [
        {field: "" if row[n] in ("(null)", "N/A") else row[n] for n, field in enumerate(fields)}
        for row in rows
        if len(row) == len(fields)  # a job's name or directory may contain line breaks
    ]


def is_active(job: Fields) -> bool:
    """Return whether a job holds nodes."""
    return job["State"] not in QUEUED and job["State"] not in ENDED


def query_running() -> list[tuple[str, str]]:
    """Return a ``(node, job)`` pair for each node of each active job."""
    jobs = filter(is_active, query_jobs("JobArrayID", "NodeList"))
    return [(node, job["JobArrayID"]) for job in jobs for node in expand(job["NodeList"])]


def query_workers() -> dict[str, Worker]:
    workers: dict[str, Worker] = {}
    for line in query("sinfo", "--noheader", "--all", "--Node", "--format=%N|%T|%a|%P|%u|%E").splitlines():
        node, state, available, partition, user, reason = line.split("|", 5)
        previous = workers.get(node, Worker()).partition
        preferred = available == "up" and (not previous or partition.endswith("*"))  # the default
        workers[node] = Worker(state, partition.rstrip("*") if preferred else previous, user, reason.strip())
    return workers


def query_partitions() -> dict[str, str]:
    """Return each partition's state: ``up``, ``down``, ``drain`` or ``inact``."""
    states: dict[str, str] = {}
    for line in query("sinfo", "--noheader", "--all", "--format=%R|%a").splitlines():
        states.setdefault(*line.split("|"))
    return states


def query_nodes() -> dict[str, Fields]:
    """Return each node's ``scontrol`` fields by node name, including placeholder (FUTURE) nodes."""
    nodes = {}
    listing = query("scontrol", "--all", "--future", "--details", "show", "node")
    for text in re.split(r"(?m)^(?=NodeName=)", listing)[1:]:
        node = dict(reversed(re.findall(r"(?<!\S)(\w+)=(\S*)", text)))  # free text comes last
        node["Reason"] = "".join(re.findall(r"(?m)^ +Reason=(.*)", text))
        nodes[node["NodeName"]] = node
    return nodes


@lru_cache(maxsize=None)  # noqa: UP033 - Python 3.8
def query_config() -> Fields:
    """Return the running controller's settings. Unset ones are empty."""
    pairs = re.findall(r"(?m)^(\S+) += (.*)", query("scontrol", "show", "config"))
    return {name: "" if value.strip() == "(null)" else value.strip() for name, value in pairs}


def query_version() -> tuple[int, ...]:
    return tuple(map(int, query_config()["SLURM_VERSION"].split(".")[:2]))


@lru_cache(maxsize=None)  # noqa: UP033 - Python 3.8
def expand(hostlist: str) -> list[str]:
    return (
        query("scontrol", "show", "hostnames", hostlist) if "[" in hostlist else hostlist.replace(",", " ")
    ).split()
