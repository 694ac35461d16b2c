# ruff: noqa: INP001 - runs on nodes
"""OpenPBS queries and node states, shared by the role's scripts."""

from __future__ import annotations

import json
import os
import sys
from typing import Any

from elasticluster.playbooks.nodelib import run

os.environ["PATH"] += ":/opt/pbs/bin"
UNUSABLE = {  # reasons by node state, in order of precedence
    "offline": "bring it online with sudo /opt/pbs/bin/pbsnodes -r NODE",
    "down": "not responding to the server",
    "stale": "not responding to the server",
    "state-unknown": "has not contacted the server yet",
    "unresolvable": "hostname does not resolve",
    "maintenance": "in maintenance by an administrator",
}
WITHHELD = {"offline", "maintenance"}
UNREACHABLE = UNUSABLE.keys() - WITHHELD


def query_nodes(timeout: float = 10) -> dict[str, Any]:
    """Return the server's nodes by name; exit if pbsnodes fails."""
    result = run("pbsnodes", "-a", "-F", "json", timeout=timeout)
    if result.error and "no node list" not in result.stderr:
        sys.exit(result.error)
    nodes: dict[str, Any] = {} if result.error else json.loads(result.stdout)["nodes"]
    return nodes


def get_states(node: dict[str, Any]) -> list[str]:
    return str(node.get("state", "state-unknown")).lower().split(",")


def is_reachable(node: dict[str, Any]) -> bool:
    return UNREACHABLE.isdisjoint(get_states(node))
