# ruff: noqa: INP001 - ElastiCluster loads this file by path
"""Check the role's variables before any instance is created."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

_SUFFIX_RE = re.compile(r"-?\d+$")  # added to a guest's name if it is taken
_OTHER_WORKERS = frozenset({"condor_worker", "gridengine_worker", "pbspro_worker"})


def variable_warning(name: str, value: Any, cluster: Any) -> str:
    """Return a warning if a variable names an unknown user or node, or has no effect."""
    if name in _WARNINGS:
        return _WARNINGS[name](value, cluster)
    if not cluster.variables[cluster.kind].get("common_guests"):
        return ""  # without guests, an unknown administrator or member is an error
    if name == "common_admins":
        return check_users(value, cluster)
    if name == "common_groups":
        groups = (group for group in value.values() if isinstance(group, Mapping))
        return check_users(
            [user for group in groups for user in _list_literals(group.get("members"))], cluster
        )
    return ""


def check_users(names: Iterable[str], cluster: Any) -> str:
    """Return a warning if the cluster is known to lack some of these users."""
    if cluster.users is None:
        return ""
    entries = cluster.variables[cluster.kind].get("common_guests") or ()
    guests = {entry["user"] for entry in entries if "user" in entry}
    unknown = [
        name
        for name in dict.fromkeys(_list_literals(names))
        if name not in cluster.users and _SUFFIX_RE.sub("", name) not in guests
    ]
    if not unknown:
        return ""
    advice = cluster.suggest(unknown[0], cluster.users) or "add the user to common_users, or remove it here"
    return f"this cluster has no user {' or '.join(map(repr, unknown))}; {advice}"


def _check_nodes(names: Iterable[str], cluster: Any) -> str:
    unknown = [f"'{node}'" for node in _list_literals(names) if not cluster.find_kind(node)]
    advice = "list node names such as compute001, not kinds or groups"
    return f"this cluster has no node {' or '.join(unknown)}; {advice}" if unknown else ""


def _check_schedulers(limit: Any, cluster: Any) -> str:
    groups = sorted(_OTHER_WORKERS.intersection(cluster.groups[cluster.kind]))
    if not groups or limit in ("", "none"):
        return ""
    return (
        f"has no effect on the jobs of group '{groups[0]}', because only Slurm applies it; "
        "to limit only logins, set it without a node kind"
    )


def _list_other_home_kinds(cluster: Any) -> list[str]:
    """Return the kinds that may serve this kind's /home, if it is known not to have its own."""
    mode = str(cluster.variables[cluster.kind].get("common_shared_home"))
    is_own = cluster.kind in cluster.home_kinds or mode == "none" or "{" in mode
    return [] if is_own else [*cluster.home_kinds]


def _check_disk_limit(_limit: Any, cluster: Any) -> str:
    if not (servers := _list_other_home_kinds(cluster)):
        return ""
    return f"has no effect: only {servers[0]}, which serves /home, applies it; set it without a node kind"


def _check_homes(users: Any, cluster: Any) -> str:
    servers = _list_other_home_kinds(cluster)
    known = [cluster.variables[kind].get("common_users") or {} for kind in servers]
    if not servers or any(isinstance(names, str) for names in known):
        return ""
    missing = [name for name in _list_literals(users) if not any(name in names for names in known)]
    if not missing:
        return ""
    return (
        f"user '{missing[0]}' gets no home directory, because {servers[0]}, which serves /home, "
        "lacks the account; set common_users without a node kind"
    )


def _list_literals(names: Any) -> list[str]:
    """Return the names that are not Jinja expressions."""
    return [] if isinstance(names, str) else [str(name) for name in names or () if "{" not in str(name)]


_WARNINGS = {
    "common_home_clients": _check_nodes,
    "common_user_disk": _check_disk_limit,
    "common_user_keys": check_users,
    "common_user_processes": _check_schedulers,
    "common_users": _check_homes,
}
