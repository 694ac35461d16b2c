# ruff: noqa: INP001 - sent along with the scripts that import it
"""What each user's limits still allow. Slurm compares a job with them only once it has found nodes for it."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from typing import Any

from elasticluster.playbooks.roles.slurm.files.query import Fields, query, query_config

REASONS = {"cpu": "QOSMaxCpuPerUserLimit", "gres/gpu": "QOSMaxGRESPerUser"}  # as squeue shows them
_USER_RE = re.compile(r"(?m)^ +(?:\S+\()?(\d+)\)?\n +MaxJobsPU=.*\n +MaxTRESPU=(.*)")


def query_allowances() -> dict[tuple[str, str], dict[str, int]]:
    """Return the limited resources that running jobs leave unused, by QOS and UID."""
    if "limits" not in query_config().get("AccountingStorageEnforce", ""):
        return {}
    allowances = {}
    # Unlike sacctmgr, this needs no database.
    for text in re.split(r"(?m)^QOS=", query("scontrol", "show", "assoc_mgr", "flags=qos"))[1:]:
        for uid, resources in _USER_RE.findall(text):
            limits = re.findall(r"([\w/:]+)=(\d+)\((\d+)\)", resources)
            allowances[text.partition("(")[0], uid] = {
                name: max(0, int(limit) - int(used)) for name, limit, used in limits if name in REASONS
            }
    return allowances


def measure(shape: Mapping[str, Any], size: Mapping[str, int]) -> dict[str, int]:
    """Return the resources that Slurm counts for one job on nodes of this size."""
    if shape["exclusive"]:
        return {"cpu": shape["nodes"] * size["cpus"], "gres/gpu": shape["nodes"] * size["gpus"]}
    nodes, cpus = (1, shape["nodes"] * shape["cpus"]) if shape["spread"] else (shape["nodes"], shape["cpus"])
    cores = math.ceil(cpus / min(size["threads"], shape["threads"] or size["threads"]))
    return {"cpu": nodes * cores * size["threads"], "gres/gpu": nodes * shape["gpus"]}


class Allowances:
    """Hands out the users' allowances to pending jobs, which must come in the order of their priority."""

    def __init__(self, sizes: Mapping[str, Mapping[str, int]]) -> None:
        self._sizes = sizes
        self._left = query_allowances()

    def admit(self, job: Fields, shape: dict[str, Any], count: int) -> tuple[int, str]:
        """Return how many of `count` such jobs can start, and why the others cannot.

        Removes the kinds from `shape` on which a single job would exceed a limit.
        """
        left = self._left.get((job["QOS"], job["UserID"]))
        if not left or not shape["kinds"]:
            return count, ""
        needs = {kind: measure(shape, self._sizes[kind]) for kind in shape["kinds"]}
        shape["kinds"] = [kind for kind in needs if all(needs[kind][name] <= left[name] for name in left)]
        need = max((needs[kind] for kind in shape["kinds"] or needs), key=lambda need: need["cpu"])
        fitting = [(left[name] // need[name], REASONS[name]) for name in left if need[name]]
        admitted, reason = min([(count, ""), *fitting])
        for name in left:
            left[name] -= admitted * need[name]
        return admitted, reason
