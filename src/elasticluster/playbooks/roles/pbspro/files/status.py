# ruff: noqa: INP001 - standalone script
"""Print the status of OpenPBS workers and queues as JSON.

Runs on the server and exits with OpenPBS's error if a query fails.
"""

from __future__ import annotations

import json
import re
from typing import Any

from elasticluster.playbooks.nodelib import confirm_lost, output, report
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import list_held
from elasticluster.playbooks.roles.pbspro.files.holds import SCHEDULER
from elasticluster.playbooks.roles.pbspro.files.jobs import describe_lost_job, observe_lost_jobs
from elasticluster.playbooks.roles.pbspro.files.query import UNUSABLE, get_states, query_nodes


def worker_status(name: str, node: dict[str, Any]) -> dict[str, Any]:
    states = get_states(node)
    bad_state = next((state for state in UNUSABLE if state in states), "")
    reason = (
        str(node.get("comment") or UNUSABLE.get(bad_state, "")).replace("NODE", name) if bad_state else ""
    )
    return {
        "state": bad_state or ("busy" if node.get("jobs") else states[0].replace("free", "idle")),
        "usable": not bad_state,
        "reason": reason,
    }


def queue_status(name: str, settings: dict[str, Any]) -> dict[str, Any]:
    """Summarize a queue, counting held and waiting jobs as pending."""
    count = {state: int(jobs) for state, jobs in re.findall(r"(\w+):(\d+)", settings["state_count"])}
    up = settings.get("enabled") == settings.get("started") == "True"
    return {
        "name": name,
        "state": "up" if up else "down",
        "running": count["Running"] + count["Exiting"],
        "pending": count["Queued"] + count["Held"] + count["Waiting"],
    }


def main() -> None:
    queues = json.loads(output("qstat", "-Q", "-f", "-F", "json")).get("Queue", {})
    stopped = "state = down" in output("qmgr", "-c", "list sched")
    problems = ["the scheduler is not running: sudo systemctl reload pbs"] if stopped else []
    problems += map(describe_lost_job, confirm_lost(observe_lost_jobs))
    report(
        workers={name: worker_status(name, node) for name, node in query_nodes().items()},
        partitions=[queue_status(name, settings) for name, settings in queues.items()],
        problems=problems,
        held_jobs=list_held(SCHEDULER),
    )


if __name__ == "__main__":
    main()
