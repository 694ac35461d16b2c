"""Run each role's demand script for the autoscaler. ``docs/roles.md`` describes the interface."""

from __future__ import annotations

import json
import math
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TypeVar

from elasticluster.engine.inspection.systems import Ask
from elasticluster.engine.scaling.demand import (
    Availability,
    Demand,
    JobGroup,
    NodeLoad,
    QueueFiles,
    Size,
    WaitingJobs,
)
from elasticluster.exceptions import ReadinessError
from elasticluster.model import ClusterRecord, Json
from elasticluster.naming import printable
from elasticluster.setup.inventory import group_members
from elasticluster.setup.settings import Settings
from elasticluster.setup.status import run_script

T = TypeVar("T")

DEMAND_SCRIPT = Path("files", "demand.py")


def query_demand(settings: Settings, cluster: ClusterRecord, ask: Ask) -> list[Demand]:
    return [script.run(ask, script.parse_demand) for script in _find_scripts(settings, cluster)]


def close_nodes(settings: Settings, cluster: ClusterRecord, ask: Ask, names: Collection[str]) -> list[str]:
    closed = []
    for script in _find_scripts(settings, cluster):
        if workers := [name for name in names if name in script.workers]:
            confirmed = script.run(ask, lambda output: {*output["closed"]}, "close", *workers)
            closed += [name for name in workers if name in confirmed]
    return closed


def reopen_nodes(settings: Settings, cluster: ClusterRecord, ask: Ask, names: Collection[str]) -> None:
    for script in _find_scripts(settings, cluster):
        if workers := [name for name in names if name in script.workers]:
            script.run(ask, dict, "open", *workers)


def requeue_lost_jobs(settings: Settings, cluster: ClusterRecord, ask: Ask) -> list[str]:
    return [
        line
        for script in _find_scripts(settings, cluster)
        if script.run(ask, script.parse_demand).lost  # other scripts need not know the verb
        for line in script.run(ask, lambda output: _parse_lines(output["messages"]), "requeue")
    ]


@dataclass(frozen=True, slots=True)
class _Script:
    path: Path
    master: str
    kinds: Collection[str]
    workers: Collection[str]

    def run(self, ask: Ask, parse: Callable[[Json], T], *args: str) -> T:
        output = run_script(ask, self.master, self.path, *args, root=True)
        try:
            return parse(json.loads(output))
        except (ValueError, TypeError, KeyError, AttributeError) as error:
            problem = f"missing key {error}" if isinstance(error, KeyError) else str(error)
            raise ReadinessError(
                f"{self.path} printed invalid output on {self.master}: {printable(problem)}"
            ) from error

    def parse_demand(self, output: Json) -> Demand:
        sizes = output.get("kinds", {})
        return Demand(
            master=self.master,
            kinds={kind: _parse_size(sizes[kind]) if sizes.get(kind) else None for kind in self.kinds},
            nodes={name: _parse_node(node) for name, node in output["nodes"].items()},
            jobs=[_parse_job(job) for job in output["jobs"]],
            ignored=[
                WaitingJobs(
                    id=printable(str(job["id"])),
                    count=int(_get_number(job, "count", 1)),
                    reason=printable(str(job["reason"])),
                )
                for job in output.get("ignored", ())
            ],
            lost=_parse_lines(output.get("lost", [])),
            watch=_parse_watch(output["watch"]) if output.get("watch") else None,
        )


def _find_scripts(settings: Settings, cluster: ClusterRecord) -> Iterator[_Script]:
    members = group_members([node for node in cluster.nodes if node.staying], settings)
    groups = {kind: settings.expand_groups(kind) for kind in cluster.elastic}
    for system in settings.systems:
        kinds = [kind for kind in groups if {*groups[kind]} & {*system.runs_jobs}]
        path = system.folder / DEMAND_SCRIPT
        if kinds and path.is_file():
            if not members[system.answers]:
                raise ReadinessError(f"{system.name} has no {system.answers} node")
            workers = {node.name for node in cluster.nodes if node.kind in kinds}
            yield _Script(path, members[system.answers][0], kinds, workers)


def _parse_lines(entry: Json) -> list[str]:
    if not isinstance(entry, list):
        raise TypeError(f"expected a list, not {entry!r}")
    return [printable(str(item)) for item in entry]


def _parse_watch(entry: Json) -> QueueFiles:
    return QueueFiles(patterns=tuple(_parse_lines(entry["files"])), since=float(entry["since"]))


def _parse_size(entry: Json) -> Size:
    return Size(
        cpus=_get_number(entry, "cpus", 1),
        memory_mb=_get_number(entry, "memory_mb", math.inf),
        gpus=_get_number(entry, "gpus", 0),
        threads=int(_get_number(entry, "threads", 1)) or 1,
    )


def _parse_node(entry: Json) -> NodeLoad:
    if not isinstance(entry["busy"], bool):
        raise TypeError(f"expected true or false for 'busy', not {entry['busy']!r}")
    return NodeLoad(
        state=Availability(entry["state"]),
        busy=entry["busy"],
        free=_parse_size({**entry, "cpus": entry.get("cpus", int(not entry["busy"]))}),
        idle_seconds=_get_number(entry, "idle_seconds", None),
        last_job_seconds=_get_number(entry, "last_job_seconds", None),
    )


def _parse_job(entry: Json) -> JobGroup:
    kinds = entry.get("kinds")
    if not isinstance(kinds, list | None):
        raise TypeError(f"expected a list for 'kinds', not {kinds!r}")
    return JobGroup(
        id=printable(str(entry["id"])),
        count=int(_get_number(entry, "count", 1)),
        nodes=int(_get_number(entry, "nodes", 1)) or 1,
        cpus=_get_number(entry, "cpus", 1) or 1,
        memory_mb=_get_number(entry, "memory_mb", 0),
        memory_per_cpu=bool(entry.get("memory_per_cpu")),
        threads=int(_get_number(entry, "threads", 0)),
        gpus=_get_number(entry, "gpus", 0),
        exclusive=bool(entry.get("exclusive")),
        spread=bool(entry.get("spread")),
        kinds=None if kinds is None else frozenset(kinds),
    )


def _get_number(entry: Mapping[str, Json], key: str, default: T) -> float | T:
    """Return the number in ``entry[key]``, or `default` if it is missing.

    Negative values, which an oversubscribed node can report, are treated as zero.
    """
    value = entry.get(key)
    if value is None:
        return default
    if not isinstance(value, int | float) or not math.isfinite(value):
        raise TypeError(f"expected a number for '{key}', not {value!r}")
    return max(value, 0)
