# ruff: noqa: INP001 - standalone script
"""Report Slurm's free resources and pending jobs to the autoscaler. Runs on the master as root.

``close NODE...`` disables scheduling on each listed node that is idle. ``open NODE...`` re-enables it.
``requeue`` requeues the running jobs that their workers do not know.
"""

from __future__ import annotations

import glob
import math
import re
import sys
import time
from collections import Counter
from collections.abc import Collection
from typing import Any

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.slurm.files.dispatch import observe_lost_jobs, requeue_lost_jobs
from elasticluster.playbooks.roles.slurm.files.limits import Allowances
from elasticluster.playbooks.roles.slurm.files.query import (
    CHECK_JOB,
    ENDED,
    FAULT_RE,
    INTERRUPTED,
    LEAVING,
    Fields,
    expand,
    is_active,
    query,
    query_config,
    query_jobs,
    query_nodes,
    query_running,
    query_version,
)

MAX_WORKERS_ASKED = 100  # per poll, about lost jobs
LOOKAHEAD = 180  # seconds; covers the delay after a requeue
NEEDS_NODES = (
    "None",
    "Resources",
    "Priority",
    "BeginTime",
    "NodeDown",
    "ReqNodeNotAvail",
    "Nodes required",
    "JobArrayTaskLimit",
)
JOB_FIELDS = (
    *("ArrayJobID", "ArrayTaskID", "JobID", "Reason", "Dependency", "EligibleTime", "EndTime", "NodeList"),
    *("NumNodes", "NumCPUs", "MinCpus", "MinMemory", "Partition", "ReqNodes", "Reservation", "Threads"),
    *("QOS", "UserID"),
    *("NTPerCore", "NumTasks", "tres-alloc", "tres-per-node", "tres-per-job", "tres-per-task", "Feature"),
)


def query_queue() -> list[Fields]:
    """Return jobs by descending priority. ``Exclusive`` and ``MemoryPerCPU`` are empty if they are false."""
    # Before 26.05, OverSubscribe=NO meant an exclusive job. Since then, every ordinary job has that value.
    field, exclusive = (
        ("Exclusive", ("NODE", "TOPO")) if query_version() >= (26, 5) else ("OverSubscribe", ("NO", "TOPO"))
    )
    jobs = query_jobs(field, *JOB_FIELDS, options=("--sort=-p,i",))
    # Unlike squeue, scontrol shows whether the memory is per CPU or per node.
    details = (
        query("scontrol", "--all", "--oneliner", "show", "job")
        if any(job["State"] == "PENDING" for job in jobs)
        else ""
    )
    per_cpu = set(re.findall(r"(?m)^JobId=(\d+) .* MinMemoryCPU=", details))
    excluded = dict(re.findall(r"(?m)^JobId=(\d+) .*? ExcNodeList=(?!\(null\))(\S+)", details))
    for job in jobs:
        job["ExcNodes"] = excluded.get(job["JobID"], "")
        job["Exclusive"] = "yes" if job[field] in exclusive else ""
        job["MemoryPerCPU"] = "yes" if job["JobID"] in per_cpu else ""
    return jobs


def get_kind(node: Fields) -> str:
    features = node["AvailableFeatures"].split(",")
    return next(
        (kind for kind in features if re.fullmatch(re.escape(kind) + r"\d{3,}", node["NodeName"])), ""
    )


def parse_megabytes(text: str) -> int:
    match = re.match(r"([\d.]+)([MGTP]?)", text)
    return math.ceil(float(match[1]) * (1 << 10 * "MGTP".index(match[2]))) if match else 0


def parse_gpus(text: str) -> tuple[str, int]:
    """Return the type and count in a string such as ``gres/gpu:a100:2``."""
    match = re.search(r"\bgpu(?::(\(null\)|\d*[a-zA-Z][\w.-]*))?(?:[:=](\d+))?", text)
    return (match[1] or "", int(match[2] or 1)) if match else ("", 0)


def get_state(node: Fields) -> str:
    state = node["State"]
    if re.search("DRAIN|FAIL|^DOWN", state):
        if node["Reason"].startswith(LEAVING):
            return "closed"
        if "REBOOT_ISSUED" in state:  # Slurm clears this if the node is not back within ResumeTimeout
            return "drained"
        return "down" if FAULT_RE.match(node["Reason"]) else "drained"
    if re.search("MAINT|RESERVED|REBOOT|POWER", state):
        return "drained"
    return "down" if re.search(r"NOT_RESPONDING|UNKNOWN|INVAL|\*", state) else "up"


def get_size(node: Fields) -> dict[str, int]:
    return {
        "cpus": int(node.get("CPUEfctv", node["CPUTot"])),
        "memory_mb": int(node["RealMemory"]) - int(node.get("MemSpecLimit", 0)),
        "gpus": parse_gpus(node["Gres"])[1],
        "threads": 1 if "CR_CPU" in query_config()["SelectTypeParameters"] else int(node["ThreadsPerCore"]),
    }


def describe_nodes(nodes: dict[str, Fields], jobs: list[Fields]) -> dict[str, Any]:
    busy = {node for job in jobs if is_active(job) for node in expand(job["NodeList"])}
    now = int(time.time())
    described: dict[str, Any] = {}
    for name, node in nodes.items():
        if "FUTURE" not in node["State"]:
            free = get_size(node)
            free["cpus"] -= int(node["CPUAlloc"])
            free["memory_mb"] -= int(node["AllocMem"])
            free["gpus"] -= parse_gpus(node.get("GresUsed", ""))[1]
            described[name] = {"state": get_state(node), "busy": name in busy, **free}
            if node["Reason"].startswith(INTERRUPTED):
                described[name]["interrupted"] = True
            if node.get("LastBusyTime", "").isdigit():
                described[name]["idle_seconds"] = (
                    0 if name in busy else max(0, now - int(node["LastBusyTime"]))
                )
    checks = {job["ArrayJobID"] for job in query_jobs("ArrayJobID", options=(f"--name={CHECK_JOB}",))}
    for job in sorted(jobs, key=lambda job: job["EndTime"]):
        if job["State"] in ENDED and job["ArrayJobID"] not in checks and job["EndTime"].isdigit():
            for name in described.keys() & expand(job["NodeList"]):
                described[name]["last_job_seconds"] = max(0, now - int(job["EndTime"]))
    return described


def satisfies(constraint: str, features: Collection[str]) -> bool:
    """Return whether `features` satisfy a ``--constraint`` expression, evaluated from left to right."""
    tokens = iter(re.findall(r"[][()&|,]|[^][()&|,*]+", constraint))

    def evaluate() -> bool:
        result, operator = True, "&"
        for item in tokens:
            if item in ")]":
                break
            if item in "&|,":
                operator = item
            else:
                value = evaluate() if item in "([" else item in features
                result = (result or value) if operator == "|" else (result and value)
        return result

    return evaluate()


def count_usable_threads(job: Fields) -> int:
    """Return how many of a core's threads a job may use, or 0 for all."""
    if job["Threads"].isdigit():  # also set by --hint=nomultithread
        return int(job["Threads"])
    return int(job["NTPerCore"]) * int(job["MinCpus"] or 1) if job["NTPerCore"].isdigit() else 0


def get_shape(job: Fields, variants: Collection[tuple[str, ...]]) -> dict[str, Any]:
    """Return a job's resource requirements and the node kinds that can run it.

    `variants` holds the distinct ``(kind, partitions, features, GRES)`` combinations among the nodes.
    """
    count, total_cpus = (int(job[field].partition("-")[0]) for field in ("NumNodes", "NumCPUs"))
    cpus = max(math.ceil(total_cpus / count), int(job["MinCpus"] or 1))
    memory, total_memory = (
        parse_megabytes(job["MinMemory"]),
        parse_megabytes(job["tres-alloc"].partition("mem=")[2]),
    )
    if job["MemoryPerCPU"]:
        memory *= cpus
    gpus, gpu_type = 0, ""
    for field, factor in (("node", count), ("job", 1), ("task", int(job["NumTasks"] or 1))):
        name, number = parse_gpus(job[f"tres-per-{field}"])
        gpus, gpu_type = max(gpus, math.ceil(number * factor / count)), gpu_type or name
    kinds = {
        kind
        for kind, partitions, features, gres in variants
        if set(job["Partition"].split(",")).intersection(partitions.split(","))
        and satisfies(job["Feature"], features.split(","))
        and gpu_type in ("", parse_gpus(gres)[0])
    }
    exclusive = bool(job["Exclusive"]) or (not memory and total_memory > 0)  # --mem=0 takes it all
    # Without --nodes, NumNodes is only an estimate, and the tasks may be distributed unevenly.
    spread = (
        count > 1 and "node=1" in job["tres-alloc"].split(",") and not (gpus or exclusive or job["ReqNodes"])
    )
    if spread:
        chunk = int(job["MinCpus"] or 1)
        count, cpus, memory = math.ceil(total_cpus / chunk), chunk, memory * chunk // cpus
    return {
        "spread": spread,
        "nodes": count,
        "cpus": cpus,
        "memory_mb": memory,
        "memory_per_cpu": bool(job["MemoryPerCPU"]),
        "threads": count_usable_threads(job),
        "gpus": gpus,
        "exclusive": exclusive,
        "kinds": sorted(kinds - {""}),
        **({"hosts": expand(job["ReqNodes"])} if job["ReqNodes"] else {}),
        **({"excluded": expand(job["ExcNodes"])} if job["ExcNodes"] else {}),
    }


def find_obstacle(job: Fields) -> str:
    """Return the reason a job could not start even with more nodes, or an empty string.

    The job's ``Reason`` field is not enough, because it may mention only the lack of nodes.
    """
    if not job["Reason"].startswith(NEEDS_NODES):
        return job["Reason"]
    if job["EligibleTime"].isdigit() and int(job["EligibleTime"]) > time.time() + LOOKAHEAD:
        return "BeginTime"
    if "*" in job["Feature"]:
        return f"constraints with node counts are not supported: {job['Feature']}"
    if 0 < len(expand(job["ReqNodes"])) < int(job["NumNodes"].partition("-")[0]):
        return f"names only some of the nodes that it needs: {job['ReqNodes']}"
    return next((field for field in ("Dependency", "Reservation") if job[field]), "")


def count_tasks(indexes: str) -> int:
    ranges = re.findall(r"(\d+)(?:-(\d+))?(?::(\d+))?", indexes)
    return sum(len(range(int(low), int(high or low) + 1, int(step or 1))) for low, high, step in ranges) or 1


def list_queue_files() -> list[str]:
    """Return the directories that receive each batch script at once, and the file that lists all jobs.

    Only the latter shows ``srun`` and released jobs, but it is saved at most every five seconds.
    """
    state = glob.escape(query_config()["StateSaveLocation"])
    return [f"{state}/hash.?", f"{state}/job_state"]


def report_demand() -> None:
    started_at = time.time()
    jobs, nodes = query_queue(), query_nodes()
    variants = {
        (get_kind(n), n.get("Partitions", ""), n["AvailableFeatures"], n["Gres"]) for n in nodes.values()
    }
    placeholders_last = sorted(nodes.values(), key=lambda node: "FUTURE" in node["State"])
    sizes = {get_kind(node): get_size(node) for node in placeholders_last if get_kind(node)}
    allowances = Allowances(sizes)
    started = Counter(job["ArrayJobID"] for job in jobs if is_active(job))
    groups: dict[str, dict[str, Any]] = {}
    for job in (job for job in jobs if job["State"] == "PENDING"):
        job_id, obstacle = job["ArrayJobID"], find_obstacle(job)
        indexes, _, limit = job["ArrayTaskID"].partition("%")
        total = count_tasks(indexes)
        allowed = max(0, int(limit) - started[job_id]) if limit else total
        eligible = 0 if obstacle else min(total, allowed)
        shape = get_shape(job, variants) if eligible else {}
        admitted, user_limit = allowances.admit(job, shape, eligible) if eligible else (0, "")
        started[job_id] += admitted
        for count, fields in (
            (admitted, shape),
            (eligible - admitted, {"reason": user_limit}),
            (total - eligible, {"reason": obstacle or "JobArrayTaskLimit"}),
        ):
            if count:
                groups.setdefault(repr(fields), {"id": job_id, "count": 0, **fields})["count"] += count
    report(
        kinds=sizes,
        nodes=describe_nodes(nodes, jobs),
        jobs=[group for group in groups.values() if "reason" not in group],
        ignored=[group for group in groups.values() if "reason" in group],
        lost=[job.id for job in observe_lost_jobs(MAX_WORKERS_ASKED) if job.requeueable],
        watch={"files": list_queue_files(), "since": started_at},
    )


def update_nodes(names: Collection[str], states: Collection[str], *settings: str) -> set[str]:
    """Apply settings to the named nodes that are in one of `states`, and return those nodes."""
    real = {name: node for name, node in query_nodes().items() if "FUTURE" not in node["State"]}
    selected = {name for name in real.keys() & names if get_state(real[name]) in states}
    if selected:
        query("scontrol", "update", f"NodeName={','.join(sorted(selected))}", *settings)
    return selected


def close_nodes(names: Collection[str]) -> None:
    empty = set(names) - dict(query_running()).keys()  # reopening a busy node would erase its fault
    closed = update_nodes(empty, ("up", "down", "closed"), "State=DRAIN", f"Reason={LEAVING}")
    busy = dict(query_running()).keys() & names
    update_nodes(busy, ("closed",), "State=UNDRAIN")
    report(closed=sorted(closed - busy))


def reopen_nodes(names: Collection[str]) -> None:
    update_nodes(names, ("closed",), "State=RESUME", "Reason=none")
    report()


if __name__ == "__main__":
    if sys.argv[1:] == ["requeue"]:
        report(messages=list(requeue_lost_jobs().values()))
    elif sys.argv[1:]:
        {"close": close_nodes, "open": reopen_nodes}[sys.argv[1]](sys.argv[2:])
    else:
        report_demand()
