# ruff: noqa: INP001, T201 - a program of its own
"""Tell the server of OpenPBS of its settings and workers.

Runs on the server's node. The argument names a JSON file, which ``templates/cluster.json.j2`` describes.
Prints a line for each thing that it has changed. Settings and queues that others have made stay.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any, Iterable, Mapping  # noqa: UP035 - Python 3.8 is enough

os.environ["PATH"] += ":/opt/pbs/bin"
LEAVING = "leaves the cluster"  # the comment by which members.py marks a node
SETTINGS = {
    "flatuid": True,  # users are the same on all nodes, and may submit jobs from each
    "job_history_enable": True,  # qstat -x
    "resources_default.place": "scatter",  # one chunk of a job on each node
}


def output(*command: str, wrong: bool = True) -> str:
    """Return what a program prints; end with its words where it fails and that is wrong."""
    done = subprocess.run(["timeout", "60", *command], capture_output=True, text=True, check=False)
    if done.returncode and wrong:
        sys.exit(f"{' '.join(command)}: {(done.stderr or done.stdout).strip()}")
    return "" if done.returncode else done.stdout


def ask(what: str, *command: str, wrong: bool = True) -> dict[str, Any]:
    """Return the objects that a command of OpenPBS tells of."""
    found: dict[str, Any] = json.loads(output(*command, wrong=wrong) or "{}").get(what, {})
    return found


def flat(settings: Mapping[str, Any]) -> dict[str, str]:
    """Return settings by the names that qmgr has for them, as ``resources_default.place``."""
    found: dict[str, str] = {}
    for name, value in settings.items():
        if isinstance(value, dict):
            found.update({f"{name}.{key}": str(part) for key, part in value.items()})
        else:
            found[name] = str(value)
    return found


def configure(thing: str, wanted: Mapping[str, Any], there: Mapping[str, Any]) -> None:
    """Make the server or a node have settings, among others that it keeps."""
    now = flat(there)
    for name, value in flat(wanted).items():
        if now.get(name) != value:
            output("qmgr", "-c", f'set {thing} {name} = "{value}"')
            print(f"{thing} {name}")


def resources(worker: Mapping[str, Any]) -> dict[str, str]:
    """Return what jobs may use of a worker; what is not known here the worker finds out itself."""
    found = {"ncpus": worker["ncpus"], "mem": worker["memory_mb"] and f"{worker['memory_mb']}mb"}
    return {f"resources_available.{name}": str(value) for name, value in found.items() if value}


def remove(name: str, node: Mapping[str, Any]) -> None:
    """Take out a node that is gone; jobs that it had begin again elsewhere, or end."""
    for job in {re.sub("/.*", "", job) for job in node.get("jobs", [])}:
        output("qrerun", "-W", "force", job, wrong=False) or output("qdel", "-W", "force", job, wrong=False)
    output("qmgr", "-c", f"delete node {name}")
    print(name)


def find_again(nodes: Mapping[str, Any], workers: Iterable[str]) -> None:
    """Restart the server where workers are down: it looks up addresses when it starts only. Jobs run on."""
    if any("down" in nodes[name]["state"].split(",") for name in workers if name in nodes):
        output("systemctl", "restart", "pbs")
        print("server")


def let_work(nodes: Mapping[str, Any], workers: Iterable[str]) -> None:
    """Let workers run jobs again that were to leave; those that somebody else has taken out stay so."""
    left = [name for name in workers if nodes.get(name, {}).get("comment") == LEAVING]
    if left:
        output("pbsnodes", "-C", "", "-r", *left)
        print("\n".join(left))


def main(file: str) -> None:
    """Do what the file says."""
    cluster = json.loads(Path(file).read_text())
    workers = cluster["workers"]
    (server,) = ask("Server", "qstat", "-B", "-f", "-F", "json").values()
    configure("server", {**SETTINGS, **cluster["conf"]}, server)
    nodes = ask("nodes", "pbsnodes", "-a", "-F", "json", wrong=False)  # it fails where there are none
    find_again(nodes, workers)
    for name in sorted(nodes.keys() - workers.keys()):
        # A member that SSH cannot reach may still be running jobs.
        if name not in cluster.get("members", ()) or "down" in nodes[name]["state"].split(","):
            remove(name, nodes[name])
    for name, worker in workers.items():
        if name not in nodes:
            output("qmgr", "-c", f"create node {name}")
        configure(f"node {name}", resources(worker), nodes.get(name, {}))
    let_work(nodes, workers)


if __name__ == "__main__":
    main(sys.argv[1])
