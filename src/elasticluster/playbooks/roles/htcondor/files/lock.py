# ruff: noqa: INP001 - runs on nodes
"""Hold the queued jobs of locked users, and cancel their running ones.

usage: lock.py USER...
"""

from __future__ import annotations

import sys
from collections.abc import Iterator

from elasticluster.playbooks.nodelib import output, run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.htcondor.files.holds import IS_OURS
from elasticluster.playbooks.roles.htcondor.files.query import COMPLETED, HELD, IDLE, REMOVED, parse_ads

REASON = "The owner's account was locked"


def list_jobs() -> Iterator[Job]:
    attributes = "ClusterId,ProcId,Owner,JobStatus"
    for ad in parse_ads(output("condor_q", "-allusers", "-json", "-attributes", attributes, timeout=60)):
        if ad["JobStatus"] not in (REMOVED, COMPLETED, HELD):
            yield Job(f"{ad['ClusterId']}.{ad['ProcId']}", ad["Owner"], is_running=ad["JobStatus"] != IDLE)


def take_over_holds(users: list[str]) -> None:
    """Change the reason of the holds that `resume --release` would end."""
    owners = f'stringListMember(Owner, "{",".join(users)}")'
    constraint = f"{owners} && JobStatus == {HELD} && {IS_OURS}"
    run("condor_qedit", "-constraint", constraint, "HoldReason", f'"{REASON}"', timeout=60)  # or none matches


if __name__ == "__main__":
    take_over_holds(sys.argv[1:])
    scheduler = Scheduler(
        list_jobs,
        hold=lambda ids: run("condor_hold", "-reason", REASON, *ids, timeout=60),
        cancel=lambda ids: run("condor_rm", "-reason", REASON, *ids, timeout=60),
        release="condor_release",
    )
    stop_jobs(sys.argv[1:], scheduler)
