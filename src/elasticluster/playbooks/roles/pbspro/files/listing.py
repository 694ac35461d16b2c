# ruff: noqa: INP001 - runs on nodes
"""Print the running and waiting OpenPBS jobs for the dashboard."""

from __future__ import annotations

import re
import time
from typing import Any

from elasticluster.playbooks.nodelib import output, report

QSTAT = "/opt/pbs/bin/qstat"
ACTIVE = ("R", "E", "B", "S", "U")
REASONS = {"H": "Held", "W": "Waiting for its start time", "S": "Suspended", "E": "Exiting"}


def describe(job: str, attributes: dict[str, str]) -> dict[str, Any]:
    state = attributes.get("job_state", "")
    since = attributes.get("stime" if state in ACTIVE else "ctime", "")
    hosts = (re.split("[./:]", chunk)[0] for chunk in attributes.get("exec_host", "").split("+"))
    return {
        "id": job.partition(".")[0],
        "name": attributes.get("Job_Name", ""),
        "user": attributes.get("Job_Owner", "").partition("@")[0],
        "running": state in ACTIVE,
        "nodes": ",".join(dict.fromkeys(hosts)) if state in ACTIVE else "",
        "since": time.mktime(time.strptime(since)) if since else None,
        "reason": REASONS.get(state, "" if state == "R" else attributes.get("comment", "")),
    }


def list_jobs(text: str) -> list[dict[str, Any]]:
    """Parse the output of ``qstat -f -w``. Its JSON is invalid for some environments."""
    entries = (entry.partition("\n") for entry in re.split(r"(?m)^Job Id: ", text)[1:])
    return [
        describe(job, dict(reversed(re.findall(r"(?m)^    (\w+) = (.*)", rest)))) for job, _, rest in entries
    ]


if __name__ == "__main__":
    report(jobs=list_jobs(output(QSTAT, "-f", "-w", timeout=30)))
