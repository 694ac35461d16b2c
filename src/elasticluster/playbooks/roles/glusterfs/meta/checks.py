# ruff: noqa: INP001 - ElastiCluster loads this file by path
"""Validate the role's settings before any instance is created."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

MINIMUMS = {"glusterfs_replicas": 1, "glusterfs_redundancy": 0, "glusterfs_disperse": 3}
ARBITER_REPLICAS = 2  # the third server in each set holds no data


def variable_problem(name: str, value: Any) -> str:
    """Validate one role variable; return an error message or an empty string."""
    if name in MINIMUMS and value < MINIMUMS[name]:
        return f"expected {MINIMUMS[name]} or more, not {value}"
    return ""


def cluster_problem(sizes: Mapping[str, int], variables: Mapping[str, Any]) -> str:
    """Validate group sizes and variables together; return an error message or an empty string."""
    if any(variable_problem(name, value) for name, value in variables.items()):
        return ""  # reported separately
    return _check_conflicts(variables) or _check_server_count(sizes.get("glusterfs_server", 0), variables)


def _check_conflicts(variables: Mapping[str, Any]) -> str:
    replicas, redundancy = variables.get("glusterfs_replicas", 1), variables.get("glusterfs_redundancy", 0)
    arbiter, disperse = variables.get("glusterfs_arbiter", False), variables.get("glusterfs_disperse")
    minimum = 2 * redundancy + 1
    if redundancy and (replicas > 1 or arbiter):
        return "glusterfs_redundancy cannot be combined with glusterfs_replicas or glusterfs_arbiter"
    if arbiter and replicas != ARBITER_REPLICAS:
        return f"glusterfs_arbiter requires glusterfs_replicas=2, not {replicas}"
    if disperse and not redundancy:
        return "glusterfs_disperse requires glusterfs_redundancy, the number of server failures to tolerate"
    if disperse and disperse < minimum:
        return f"glusterfs_redundancy={redundancy} needs glusterfs_disperse={minimum} or more, not {disperse}"
    return ""


def _check_server_count(servers: int, variables: Mapping[str, Any]) -> str:
    redundancy = variables.get("glusterfs_redundancy", 0)
    if redundancy:
        size = variables.get("glusterfs_disperse", 2 * redundancy + 1)
    else:
        size = variables.get("glusterfs_replicas", 1) + bool(variables.get("glusterfs_arbiter"))
    if servers % size == 0:
        return ""
    return (
        f"each file is stored on {size} servers, so group 'glusterfs_server' must have "
        f"{size}, {2 * size}, {3 * size} … nodes, not {servers}"
    )
