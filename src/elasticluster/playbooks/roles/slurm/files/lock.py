# ruff: noqa: INP001 - runs on nodes
"""Disable the scrontab of locked users, hold their queued jobs, and cancel their running ones.

usage: lock.py USER...
"""

from __future__ import annotations

import functools
import re
import sys
from collections.abc import Iterator

from elasticluster.playbooks.nodelib import output, run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.slurm.files.query import QUEUED, is_active, query_jobs

DISABLED = "#DISABLED: "  # as `scancel --cron` marks an entry


def list_jobs(seen: set[str]) -> Iterator[Job]:
    """Any other hold is turned into the owner's once, so that `resume --release` does not end it."""
    for job in query_jobs("UserName", "PriorityLong", "ArrayJobID", "JobArrayID", "Reason"):
        is_held = job["PriorityLong"] == "0" and (job["Reason"] == "JobHeldUser" or job["JobArrayID"] in seen)
        if job["State"] in QUEUED and not is_held:
            seen.add(job["JobArrayID"])
            yield Job(job["ArrayJobID"], job["UserName"], is_running=False)
        elif is_active(job) and job["State"] != "COMPLETING":
            yield Job(job["JobArrayID"], job["UserName"], is_running=True)


def disable_table(user: str) -> bool:
    """Turn the entries of a user's scrontab into comments, and return whether there were any."""
    listing = run("scrontab", "-u", user, "-l", timeout=30)
    table = "" if listing.error or listing.stdout.startswith("no crontab for") else listing.stdout
    disabled = re.sub(r"(?m)^(?=[ \t]*[^#\s])", DISABLED, table)
    if disabled != table:
        output("scrontab", "-u", user, "-", stdin=disabled, timeout=30)
    return disabled != table


def main(*users: str) -> None:
    owners = {job["UserName"] for job in query_jobs("UserName")}  # each entry of a table has a job
    notices = [
        f"Disabled the scrontab of {user}, whose entries are now comments."
        for user in users
        if user in owners and disable_table(user)
    ]
    scheduler = Scheduler(
        functools.partial(list_jobs, set()),
        hold=lambda ids: run("scontrol", "uhold", ",".join(ids), timeout=60),
        cancel=lambda ids: run("scancel", *ids, timeout=60),
        release="scontrol release",
    )
    stop_jobs(users, scheduler, notices)


if __name__ == "__main__":
    main(*sys.argv[1:])
