# ruff: noqa: INP001 - Ansible loads this file by path
"""Filters that derive Slurm settings from the node capabilities reported by slurm_facts."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

Facts = Mapping[str, Any]
"""A node's slurm_facts result."""

_RELEASES = [(20, 11), (21, 8), (22, 5), (23, 2), (23, 11)]
_RELEASES += [(year, month) for year in range(24, 40) for month in (5, 11)]
_MIN_VERSION = (21, 8)
_MINUTES = {"d": 24 * 60, "h": 60, "m": 1}
_SETTINGS = {
    "cgroup": {"ProctrackType": "proctrack/cgroup", "TaskPlugin": "task/cgroup,task/affinity"},
    "polling": {
        "ProctrackType": "proctrack/linuxproc",
        "TaskPlugin": "task/affinity",
        "JobAcctGatherParams": "OverMemoryKill",
    },
    "none": {"ProctrackType": "proctrack/linuxproc", "TaskPlugin": "task/none"},
}


def rules(nodes: Sequence[Facts], overrides: Mapping[str, Any], saved: Facts | None = None) -> dict[str, Any]:
    """Return the Slurm settings that depend on node capabilities. Callers omit empty values.

    Args:
        nodes: facts for the controller, followed by the reachable workers.
        overrides: the user's slurm.conf settings, which take precedence.
        saved: facts about ``workers`` and elastic ``kinds`` from earlier runs, and ``limits``, the
            enforcement mode chosen at first setup, which must not change while jobs run.

    Returns:
        slurm.conf and cgroup.conf settings, plus ``limits`` (``cgroup``, ``polling`` or ``none``).
    """
    saved = saved or {}
    limits = saved.get("limits") or _detect_enforcement(nodes)
    known = [*nodes, *saved.get("workers", {}).values(), *saved.get("kinds", {}).values()]
    version = tuple(nodes[0]["version"])
    user_settings = {name.lower(): str(value) for name, value in overrides.items() if value}
    settings = {"JobAcctGatherParams": "", **_SETTINGS[limits]}
    if version >= (23, 11) and limits == "none":
        settings["TaskPlugin"] = ""  # no plugin is the default
    effective = {**{name.lower(): value for name, value in settings.items()}, **user_settings}
    uses_cgroups = any("/cgroup" in value for value in effective.values())
    has_pmix = all(
        node["pmix"] and any(plugin.startswith("mpi_pmix") for plugin in node["plugins"]) for node in nodes
    )
    return {
        **settings,
        "limits": limits,
        # Before 23.11, slurmd would report the end of a step to the former address of a reused name.
        "CommunicationParameters": "NoAddrCache" if version < (23, 11) else "",
        "MpiDefault": "pmix" if has_pmix else "",
        # Slurm detects the cgroup version. Older releases need a plugin even if cgroups are unused.
        "CgroupPlugin": "" if uses_cgroups else "disabled" if version >= (24, 5) else "cgroup/v1",
        "ConstrainCores": "yes" if uses_cgroups else "",
        "ConstrainDevices": "yes" if uses_cgroups and any(node.get("gpus") for node in known) else "",
        # Slurm fails to start if both OverMemoryKill and cgroups enforce memory limits.
        "constrains_memory": "overmemorykill" not in effective["jobacctgatherparams"].lower()
        or not uses_cgroups,
    }


def _detect_enforcement(nodes: Sequence[Facts]) -> str:
    """Return the strongest resource enforcement mode that all nodes support."""
    if not all(node["cgroups"] for node in nodes):
        return "none"  # containers have no cgroups of their own
    return "cgroup" if all(node["cgroups"] in node["plugins"] for node in nodes) else "polling"


def version_problem(version: Sequence[int], controller: Sequence[int]) -> str:
    """Return an error message if a node's Slurm version is unsupported, otherwise an empty string.

    Args:
        version: the node's version, such as ``[24, 11]``.
        controller: the controller's version; empty if unknown.
    """
    release, master = tuple(version), tuple(controller or version)
    if release < _MIN_VERSION:
        return (
            f"Slurm {_format_version(release)} is too old: "
            f"use an image with {_format_version(_MIN_VERSION)} or newer"
        )
    max_lag = 3 if master >= (24, 11) else 2
    if (
        release <= master
        and _RELEASES.index((master[0], master[1])) - _RELEASES.index((release[0], release[1])) <= max_lag
    ):
        return ""
    return (
        f"Slurm {_format_version(release)} is incompatible with the controller's {_format_version(master)}: "
        f"nodes can be up to {max_lag} releases older, but never newer; "
        "use an image with the controller's release"
    )


def _format_version(version: Sequence[int]) -> str:
    return "{}.{:02}".format(*version)


def limit_arguments(limits: Mapping[str, Any]) -> list[int]:
    """Return the CPUs, GPUs and minutes in ``slurm_user_limits`` for sacctmgr, or nothing without limits.

    >>> limit_arguments({"cpu": 4, "time": "1h30m"})
    [4, -1, 90]
    """
    parts = re.findall(r"(\d+)([dhm])", str(limits.get("time", "")))
    minutes = sum(int(number) * _MINUTES[unit] for number, unit in parts)
    return [int(limits.get("cpu", -1)), int(limits.get("gpu", -1)), minutes or -1] if limits else []


class FilterModule:
    """Ansible filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {
            "slurm_limit_arguments": limit_arguments,
            "slurm_rules": rules,
            "slurm_version_problem": version_problem,
        }
