# ruff: noqa: INP001 - standalone script
"""Add elastic workers to a running slurmctld and withdraw them, without a restart. Runs as root.

slurm.conf lists every possible elastic worker, and the absent ones have ``State=FUTURE``. If nothing else
differs from the installed files, this script changes the controller's state and rewrites slurm.conf, so that
a later restart agrees. The file keeps its modification time, which marks the changes that need a restart.

Arguments: the controller's state directory, its configuration directory, and the services that it needs.
Reads a JSON object with the new ``files`` by name, the ``facts`` to save and the workers' ``addresses``.
Reports whether the membership ``changed``, and whether the controller is now ``current``.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Collection, Mapping
from pathlib import Path

from elasticluster.playbooks.nodelib import report, run, update_file
from elasticluster.playbooks.roles.slurm.files.conf import has_unpushed_changes, list_absent
from elasticluster.playbooks.roles.slurm.files.query import (
    FAULT_RE,
    LEAVING,
    LOST,
    Fields,
    query,
    query_nodes,
    query_running,
)


def differs_beyond_membership(path: Path, text: str) -> bool:
    def strip(conf: str) -> str:
        return re.sub(r"(?m)^#.*\n?| State=(FUTURE|UNKNOWN)$", "", conf).strip()

    return not path.exists() or strip(path.read_text(errors="replace")) != strip(text)


def replace_quietly(path: Path, text: str) -> bool:
    """Replace a file atomically, keeping its modification time. Return whether it differed."""
    return update_file(path, text.rstrip("\n") + "\n", 0o644, keep_time=True)


def update_nodes(names: Collection[str], *settings: str) -> None:
    if names:
        query("scontrol", "update", f"NodeName={','.join(names)}", *settings)


def admit(nodes: Mapping[str, Fields], addresses: Mapping[str, str]) -> bool:
    """Set the workers' addresses and reveal the new ones, which get jobs as soon as their slurmd registers.

    slurmctld caches addresses, so it would send a reused name's jobs to the former instance.
    """
    moved = [name for name, address in addresses.items() if nodes[name]["NodeAddr"] != address]
    update_nodes(moved, f"NodeAddr={','.join(addresses[name] for name in moved)}")
    new = [name for name in addresses if "FUTURE" in nodes[name]["State"]]
    update_nodes(new, "State=RESUME")
    return bool(new)


def withdraw(nodes: Mapping[str, Fields], absent: Collection[str]) -> bool:
    """Hide the absent workers. Slurm requeues any jobs that it still lists on them."""
    busy = dict(query_running())  # a worker whose name did not resolve at a restart is hidden, but has jobs
    gone = [name for name in absent if "FUTURE" not in nodes[name]["State"] or name in busy]
    lost = [name for name in gone if not nodes[name]["Reason"] or FAULT_RE.match(nodes[name]["Reason"])]
    for reason, names in ((LOST, lost), (LEAVING, [name for name in gone if name not in lost])):
        # FUTURE clears DRAIN. Without it, a slurmd that registers once more would get jobs.
        for state in ("DOWN", "FUTURE", "DRAIN"):
            update_nodes(names, f"State={state}", f"Reason={reason}")
    return bool(gone)


def is_running(*services: str) -> bool:
    return run("systemctl", "is-active", *services).stdout.split() == ["active"] * len(services)


def main(state: Path, conf: Path, services: Collection[str]) -> None:
    wanted = json.load(sys.stdin)
    files = wanted["files"]
    if any(differs_beyond_membership(conf / n, files[n]) for n in files) or not is_running("slurmctld"):
        report(changed=False, current=False)
        return
    changes = [
        replace_quietly(state / "elasticluster.json", wanted["facts"]),
        replace_quietly(conf / "slurm.conf", files["slurm.conf"]),
    ]
    try:
        nodes = query_nodes()
        changes += [withdraw(nodes, list_absent(conf)), admit(nodes, wanted["addresses"])]
    except (SystemExit, KeyError):  # the controller does not answer, or has not loaded these files
        (conf / "slurm.conf").touch()  # restart it; the role then completes the change
        report(changed=True, current=False)
        return
    report(changed=any(changes), current=is_running(*services) and not has_unpushed_changes(state, conf))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:])
