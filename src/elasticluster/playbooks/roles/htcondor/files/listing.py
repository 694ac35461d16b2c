# ruff: noqa: INP001 - runs on nodes
"""Print the running and waiting HTCondor jobs for the dashboard."""

from __future__ import annotations

from typing import Any

from elasticluster.playbooks.nodelib import output, report
from elasticluster.playbooks.roles.htcondor.files.query import (
    HELD,
    IDLE,
    RUNNING,
    SUSPENDED,
    TRANSFERRING,
    Ads,
    get_node,
    parse_ads,
)

ATTRIBUTES = (
    "ClusterId,ProcId,Owner,JobStatus,JobBatchName,Cmd,RemoteHost,JobCurrentStartDate,QDate,HoldReason"
)
ACTIVE, WAITING = (RUNNING, TRANSFERRING, SUSPENDED), (IDLE, HELD)
REASONS = {IDLE: "Waiting for a matching slot", TRANSFERRING: "Transferring output", SUSPENDED: "Suspended"}
LIMIT = 100  # more than the dashboard shows


def query(states: tuple[int, ...]) -> Ads:
    constraint = " || ".join(f"JobStatus == {state}" for state in states)
    options = [
        "-allusers",
        "-limit",
        str(LIMIT),
        "-constraint",
        constraint,
        "-json",
        "-attributes",
        ATTRIBUTES,
    ]
    return sorted(parse_ads(output("condor_q", *options)), key=lambda ad: (ad["ClusterId"], ad["ProcId"]))


def describe(ad: dict[str, Any]) -> dict[str, Any]:
    state = ad["JobStatus"]
    return {
        "id": f"{ad['ClusterId']}.{ad['ProcId']}",
        "name": ad.get("JobBatchName") or str(ad.get("Cmd", "")).rpartition("/")[2],
        "user": ad.get("Owner", ""),
        "running": state in ACTIVE,
        "nodes": get_node(str(ad.get("RemoteHost", ""))),
        "since": ad.get("JobCurrentStartDate" if state in ACTIVE else "QDate"),
        "reason": f"Held: {ad.get('HoldReason', '')}" if state == HELD else REASONS.get(state, ""),
    }


if __name__ == "__main__":
    report(jobs=[describe(ad) for states in (ACTIVE, WAITING) for ad in query(states)])
