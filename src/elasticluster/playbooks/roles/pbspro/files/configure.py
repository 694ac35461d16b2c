# ruff: noqa: INP001, T201 - standalone script
"""Configure the OpenPBS server's settings and nodes.

Runs on the server. The argument is a JSON file rendered from ``templates/cluster.json.j2``. Prints one line
per change, and a warning on standard error for each lost job. User-created settings and queues are preserved.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import confirm_lost, output, poll, run
from elasticluster.playbooks.roles.pbspro.files.jobs import (
    get_jobs,
    observe_lost_jobs,
    requeue_lost_job,
    requeue_or_delete,
)
from elasticluster.playbooks.roles.pbspro.files.query import get_states, is_reachable, query_nodes

RECONNECT_SECONDS = 45  # allowed for workers to find a restarted server
LEAVING = "leaves the cluster"  # node comment set by members.py when draining
SETTINGS = {
    "flatuid": True,  # users are the same on all nodes, and may submit jobs from each
    "job_history_enable": True,  # qstat -x
    "resources_default.place": "scatter",  # one chunk of a job on each node
}
# A worker that reconnects triggers no scheduling cycle, so it stays idle until the next periodic one.
CYCLE_SECONDS, UPSTREAM_CYCLE_SECONDS = 30, 600


def run_qmgr(directive: str) -> None:
    result = run("qmgr", "-c", directive, timeout=60)
    if result.error:
        sys.exit(f"{directive}: {' '.join(result.stderr.split()) or result.error}")


def flatten(settings: Mapping[str, Any]) -> dict[str, str]:
    """Flatten nested settings to qmgr names such as ``resources_default.place``."""
    flattened: dict[str, str] = {}
    for name, value in settings.items():
        if isinstance(value, dict):
            flattened.update({f"{name}.{key}": str(part) for key, part in value.items()})
        else:
            flattened[name] = str(value)
    return flattened


def configure(target: str, wanted: Mapping[str, Any], current: Mapping[str, Any]) -> None:
    """Apply settings to the server or a node, preserving its other settings."""
    current_values = flatten(current)
    for name, value in flatten(wanted).items():
        if current_values.get(name) != value:
            run_qmgr(f'set {target} {name} = "{value}"')
            print(f"{target} {name}")


def resources(worker: Mapping[str, Any]) -> dict[str, str]:
    """Return a worker's resource limits. Unknown values are left for OpenPBS to detect."""
    sizes = {"ncpus": worker["ncpus"], "mem": worker["memory_mb"] and f"{worker['memory_mb']}mb"}
    return {f"resources_available.{name}": str(value) for name, value in sizes.items() if value}


def remove_node(name: str, node: Mapping[str, Any]) -> None:
    """Requeue or delete a node's jobs, then delete the node."""
    requeue_or_delete(get_jobs(node), "-W", "force")
    run_qmgr(f"delete node {name}")
    print(name)


def refresh_addresses(nodes: Mapping[str, Any], workers: Iterable[str]) -> None:
    """Restart the PBS server if any worker is down, in case the worker's address has changed.

    The server resolves addresses only at startup. Running jobs are not affected.
    """
    if any("down" in get_states(nodes[name]) for name in workers if name in nodes):
        output("systemctl", "reload", "pbs", timeout=300)
        print("server")


def query_settled_nodes(members: Collection[str]) -> dict[str, Any]:
    """Return the nodes, giving busy members time to reconnect. All nodes are down after a server restart."""

    def is_settled(nodes: Mapping[str, Any]) -> bool:
        return all(is_reachable(node) for name, node in nodes.items() if name in members and get_jobs(node))

    return poll(lambda: query_nodes(timeout=60), RECONNECT_SECONDS, until=is_settled, delay=1)


def resume_workers(nodes: Mapping[str, Any], workers: Iterable[str]) -> None:
    """Bring workers that we drained back online. Nodes taken offline by an administrator stay offline."""
    drained = [name for name in workers if nodes.get(name, {}).get("comment") == LEAVING]
    if drained:
        output("pbsnodes", "-C", "", "-r", *drained, timeout=60)
        print("\n".join(drained))


def main(file: str) -> None:
    cluster = json.loads(Path(file).read_text())
    workers = cluster["workers"]
    (server,) = json.loads(output("qstat", "-B", "-f", "-F", "json", timeout=60))["Server"].values()
    settings = {**SETTINGS, **cluster["conf"]}
    if int(server.get("scheduler_iteration", 0)) == UPSTREAM_CYCLE_SECONDS:  # keep an administrator's value
        settings.setdefault("scheduler_iteration", CYCLE_SECONDS)
    configure("server", settings, server)
    members = {*workers, *cluster.get("members", ())}
    refresh_addresses(query_nodes(timeout=60), workers)
    nodes = query_settled_nodes(members)
    for name in sorted(nodes.keys() - workers.keys()):
        # A member that SSH cannot reach may still be running jobs.
        if name not in members or "down" in get_states(nodes[name]):
            remove_node(name, nodes[name])
    for name, worker in workers.items():
        if name not in nodes:
            run_qmgr(f"create node {name}")
        configure(f"node {name}", resources(worker), nodes.get(name, {}))
    resume_workers(nodes, workers)
    for job in confirm_lost(observe_lost_jobs):
        print(requeue_lost_job(job), file=sys.stderr)
        if job.requeueable:
            print(job.id)


if __name__ == "__main__":
    main(sys.argv[1])
