# ruff: noqa: INP001, T201 - standalone script
"""Print the status of OpenPBS workers and queues as JSON.

Runs on the server and exits with OpenPBS's error if a query fails. Standard library only.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from typing import Any

os.environ["PATH"] += ":/opt/pbs/bin"
REASONS = {  # by node state, in order of precedence
    "offline": "bring it online with pbsnodes -r NODE",
    "down": "not responding to the server",
    "stale": "not responding to the server",
    "state-unknown": "has not contacted the server yet",
    "unresolvable": "hostname does not resolve",
    "maintenance": "in maintenance by an administrator",
}


def run_command(*command: str, ignored_error: str = "") -> str:
    """Return the command's output; exit on failure.

    If stderr contains ``ignored_error``, return an empty node list instead.
    """
    result = subprocess.run(["timeout", "10", *command], capture_output=True, text=True, check=False)
    if ignored_error and ignored_error in result.stderr:
        return '{"nodes": {}}'
    if result.returncode:
        sys.exit((result.stderr or result.stdout).strip() or "the server is not responding")
    return result.stdout


def worker_status(name: str, node: dict[str, Any]) -> dict[str, Any]:
    states = node["state"].split(",")
    bad_state = next((state for state in REASONS if state in states), "")
    reason = str(node.get("comment") or REASONS.get(bad_state, "")).replace("NODE", name) if bad_state else ""
    return {
        "state": bad_state or ("busy" if node.get("jobs") else "idle"),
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


def query_nodes() -> dict[str, Any]:
    nodes: dict[str, Any] = json.loads(
        run_command("pbsnodes", "-a", "-F", "json", ignored_error="no node list")
    )["nodes"]
    return nodes


def main() -> None:
    queues = json.loads(run_command("qstat", "-Q", "-f", "-F", "json")).get("Queue", {})
    stopped = "state = down" in run_command("qmgr", "-c", "list sched")
    print(
        json.dumps(
            {
                "workers": {name: worker_status(name, node) for name, node in query_nodes().items()},
                "partitions": [queue_status(name, settings) for name, settings in queues.items()],
                "problems": ["the scheduler is not running: systemctl restart pbs"] if stopped else [],
            }
        )
    )


if __name__ == "__main__":
    main()
