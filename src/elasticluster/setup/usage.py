"""Run each batch system's usage script. ``docs/roles.md`` describes the interface."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path

from elasticluster._util.pool import run_all
from elasticluster.engine.inspection.jobs import JobReport, parse_job
from elasticluster.engine.inspection.systems import BATCH, Ask
from elasticluster.exceptions import ReadinessError
from elasticluster.model import ClusterRecord, Json
from elasticluster.naming import printable
from elasticluster.setup.inventory import group_members
from elasticluster.setup.settings import Settings
from elasticluster.setup.status import run_script
from elasticluster.setup.systems import System

USAGE_SCRIPT = Path("files", "usage.py")

_OVERLAP = 3600  # seconds; accounting records can arrive late


def report_jobs(
    settings: Settings, cluster: ClusterRecord, ask: Ask, since: Mapping[str, int], seconds: float
) -> list[JobReport]:
    members = group_members([node for node in cluster.nodes if node.staying], settings)

    def query(system: System) -> JobReport:
        name, script, node = system.name, system.folder / USAGE_SCRIPT, members[system.answers][0]
        if not script.is_file():
            return JobReport(system=name, missing=(f"all jobs, because its role has no {USAGE_SCRIPT}",))
        try:
            output = run_script(ask, node, script, since.get(name, 0), seconds, root=True)
            return _parse_report(name, json.loads(output))
        except ReadinessError as error:
            return JobReport(system=name, error=printable(error.message))
        except (ValueError, TypeError, KeyError, OverflowError, RecursionError) as error:
            problem = f"missing key {error}" if isinstance(error, KeyError) else printable(str(error))
            return JobReport(system=name, error=f"{script} printed invalid output on {node}: {problem}")

    systems = [system for system in settings.systems if system.kind == BATCH and members[system.answers]]
    return run_all(query, systems, len(systems) or 1)


def _parse_report(system: str, output: Json) -> JobReport:
    """Parse a script's output. An invalid job does not hide the others."""
    entries = output["jobs"]
    if not isinstance(entries, list) or not isinstance(output.get("missing", []), list):
        raise TypeError("expected lists for 'jobs' and 'missing'")
    jobs, problems = [], []
    for entry in entries:
        try:
            jobs.append(parse_job(system, entry))
        except ValueError as error:
            problems.append(str(error))
    missing = [printable(str(line)) for line in output.get("missing", ())]
    missing += [f"invalid jobs ({len(problems)}): {problems[0]}"] if problems else []
    cursor = max(int(output["time"]) - _OVERLAP, 0) if output.get("time") and not problems else None
    return JobReport(system=system, jobs=jobs, cursor=cursor, missing=tuple(missing))
