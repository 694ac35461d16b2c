"""Explain to a student why their job has not started."""

from __future__ import annotations

import json
import time
from pathlib import Path

HEARTBEAT = Path("/run/elasticluster-heartbeat")  # the autoscaler writes it on Slurm's controller
HEARTBEAT_SECONDS = 600
_NEEDS_NODES = ("None", "Resources", "Priority", "NodeDown", "ReqNodeNotAvail", "Nodes required")


def explain_wait(reason: str) -> str:
    """`reason` is the job's, as ``squeue`` shows it."""
    if reason.startswith(("QOS", "Assoc")):
        return f"This job would exceed your limits ({reason}). Cancel your other jobs, or wait for them."
    if reason and not reason.startswith(_NEEDS_NODES):
        return f"Slurm is holding the job back ({reason})."
    return _explain_scaling()


def _explain_scaling() -> str:
    try:
        heartbeat, age = json.loads(HEARTBEAT.read_text()), time.time() - HEARTBEAT.stat().st_mtime
    except (OSError, ValueError):
        return "Waiting for a free worker."
    if age > HEARTBEAT_SECONDS:
        return "Waiting for a free worker. None can be added, because the autoscaler is not reporting."
    if joining := sorted(name for name, state in heartbeat["transitions"].items() if state == "joining"):
        return f"Waiting for a worker to boot, which can take several minutes: {', '.join(joining)}."
    if faults := heartbeat["faults"]:
        return f"The cluster cannot add a worker at the moment: {'; '.join(faults)}"
    return "Waiting for a worker to become free or to be added."
