#!/usr/bin/python3
# ruff: noqa: T201 - standalone script
"""PBS-compatible ``pbsnodes`` for Slurm.

``pbsnodes [-a] [NODE …]`` shows nodes and ``pbsnodes -l`` lists unavailable ones. As root, ``pbsnodes -o [-N
REASON] NODE …`` drains nodes and ``pbsnodes -c NODE …`` (or ``-r``) resumes them.
"""

from __future__ import annotations

import getopt
import subprocess
import sys
from collections.abc import Sequence

FIELDS = "%N|%T|%c|%C|%m|%f|%E"  # the reason comes last, since it may contain "|"
STATES = {
    "idle": "free",
    "mixed": "free",
    "completing": "free",
    "planned": "free",
    "allocated": "job-exclusive",
    "reserved": "reserve",
    "drained": "offline",
    "draining": "offline",
}
FLAGS = "~#!%$@^-+"  # other sinfo state suffixes, ignored here
IN_SERVICE = ("free", "job-exclusive", "reserve")


def query_nodes() -> dict[str, dict[str, str]]:
    """Return each Slurm node's attributes under their PBS names."""
    command = ["sinfo", "--noheader", "--all", "--Node", f"--format={FIELDS}"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        sys.exit(f"pbsnodes: {result.stderr.strip()}")
    nodes = {}
    for line in result.stdout.splitlines():
        name, state, cpus, in_use, memory, features, reason = line.split("|", FIELDS.count("|"))
        nodes[name] = {
            "state": STATES.get(state.rstrip(FLAGS), "down"),  # a trailing "*" means not responding
            "np": cpus,
            "properties": features.replace("(null)", ""),
            "resources_available.mem": f"{memory}mb",
            "resources_assigned.ncpus": in_use.partition("/")[0],
            "note": "" if reason == "none" else reason,
        }
    return nodes


def update(names: Sequence[str], *settings: str) -> int:
    """Run ``scontrol update`` on the nodes; return its exit status."""
    return subprocess.run(
        ["scontrol", "update", f"nodename={','.join(names)}", *settings], check=False
    ).returncode


def show(names: Sequence[str], *, out_of_service: bool) -> None:
    """Print details of the named nodes (default: all), or one line per unavailable node."""
    nodes = query_nodes()
    for name in names:
        if name not in nodes:
            sys.exit(f"pbsnodes: Unknown node {name}")
    for name in names or nodes:
        attributes = nodes[name]
        if not out_of_service:
            print(
                name, *(f"     {key} = {value}" for key, value in attributes.items() if value), "", sep="\n"
            )
        elif attributes["state"] not in IN_SERVICE:
            print(f"{name:<20} {attributes['state']:<10} {attributes['note']}".rstrip())


def main(argv: Sequence[str]) -> int:
    try:
        pairs, names = getopt.gnu_getopt([*argv], "alocrnN:v")
    except getopt.GetoptError as exc:
        sys.exit(f"pbsnodes: {exc}")
    options = dict(pairs)
    if not options.keys() & {"-o", "-c", "-r"}:
        show(names, out_of_service="-l" in options)
        return 0
    if not names:
        sys.exit("pbsnodes: expected at least one node name")
    if "-o" in options:
        return update(names, "state=drain", f"reason={options.get('-N') or 'pbsnodes -o'}")
    return update(names, "state=resume")


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
