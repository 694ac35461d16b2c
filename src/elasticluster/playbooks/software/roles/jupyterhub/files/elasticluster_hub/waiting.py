"""Explain to a student why their job has not started, or why it has ended."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

HEARTBEAT = Path("/run/elasticluster-heartbeat")  # the autoscaler writes it on Slurm's controller
HEARTBEAT_SECONDS = 600
_NEEDS_NODES = ("None", "Resources", "Priority", "NodeDown", "ReqNodeNotAvail", "Nodes required")
_ENDS = {
    "TIMEOUT": "reached its time limit",
    "OUT_OF_MEMORY": "ran out of memory",
    "NODE_FAIL": "lost its worker",
    "BOOT_FAIL": "lost its worker",
    "PREEMPTED": "had to make room for another job",
    "CANCELLED": "was cancelled",
    "FAILED": "failed",
}


def explain_end(state: str) -> str:
    """Return what happened to a job in this final state, or an empty string if nothing went wrong."""
    return _ENDS.get(state, "")


def explain_wait(reason: str, job: str = "") -> str:
    """`reason` is the job's, as ``squeue`` shows it, and `job` is its ID."""
    if reason.startswith(("QOS", "Assoc")):
        return f"This job would exceed your limits ({reason}). Cancel your other jobs, or wait for them."
    if reason and not reason.startswith(_NEEDS_NODES):
        return f"Slurm is holding the job back ({reason})."
    try:
        heartbeat, age = json.loads(HEARTBEAT.read_text()), time.time() - HEARTBEAT.stat().st_mtime
    except (OSError, ValueError):
        return "Waiting for a free worker."
    if age > HEARTBEAT_SECONDS:
        return "Waiting for a free worker. None can be added, because the autoscaler is not reporting."
    return _explain_scaling(heartbeat, job)


def _explain_scaling(heartbeat: dict[str, Any], job: str) -> str:
    waiting = heartbeat.get("waiting", [])  # the autoscaler may be older than the hub
    own = [group["reason"] for group in waiting if group["job"] == job]
    # The autoscaler names at most the first job of each group, so this job may be one of the others.
    unnamed = [group for group in waiting if group["count"] > 1 or not group["job"]]
    shared = [f"{group['count']} of the waiting jobs: {group['reason']}" for group in unnamed]
    joining = sorted(name for name, state in heartbeat["transitions"].items() if state == "joining")
    if joining and not own:
        others = f" No worker can be added for {'; '.join(shared)}." if shared else ""
        return f"Waiting for a worker to boot, which can take several minutes: {', '.join(joining)}.{others}"
    if faults := heartbeat["faults"]:
        return f"The cluster cannot add a worker at the moment: {'; '.join(faults)}"
    if own:
        return f"Waiting for a worker to become free. None can be added for this job: {own[0]}."
    if shared:
        return f"Waiting for a worker to become free. None can be added for {'; '.join(shared)}."
    return "Waiting for a worker to become free or to be added."
