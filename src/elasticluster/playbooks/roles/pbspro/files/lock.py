# ruff: noqa: INP001 - runs on nodes
"""Hold the queued jobs of locked users, and cancel their running ones.

usage: lock.py USER...
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator

from elasticluster.playbooks.nodelib import Result, output, run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.pbspro.files.jobs import BIN

RUNNING, QUEUED = "RSU", "BHQTW"  # B is an array that has begun


def list_jobs() -> Iterator[Job]:
    listing = output(f"{BIN}/qstat", "-f", "-w", "-t", timeout=60)
    for text in re.split(r"(?m)^Job Id: ", listing)[1:]:
        job, fields = text.split()[0], dict(reversed(re.findall(r"(?m)^    (\w+) = (.*)", text)))
        user, state = fields.get("Job_Owner", "").partition("@")[0], fields.get("job_state", "?")
        is_subjob = re.search(r"\[\d+\]", job)  # only a whole array can be held
        if state in RUNNING:
            yield Job(job, user, is_running=True)
        elif state in QUEUED and not is_subjob and "u" not in fields.get("Hold_Types", ""):
            yield Job(job, user, is_running=False)


def hold(ids: list[str]) -> Result:
    """Hold jobs. qalter makes the server save the hold of a job that was held for another reason too."""
    result = run(f"{BIN}/qhold", "-h", "u", *ids, timeout=60)
    run(f"{BIN}/qalter", "-W", "comment=The account is locked", *ids, timeout=60)
    return result


if __name__ == "__main__":
    scheduler = Scheduler(
        list_jobs,
        hold=hold,
        cancel=lambda ids: run(f"{BIN}/qdel", *ids, timeout=60),
        release="qrls",
    )
    stop_jobs(sys.argv[1:], scheduler)
