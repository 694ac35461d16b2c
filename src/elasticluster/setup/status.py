"""System status queries, using each role's status script."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from elasticluster._util.pool import run_all
from elasticluster._util.remote import build_script_argv, encode_command, extract_output
from elasticluster.engine.inspection.systems import Ask, Partition, SystemStatus, Worker
from elasticluster.exceptions import ReadinessError
from elasticluster.model import ClusterRecord
from elasticluster.naming import printable
from elasticluster.setup.inventory import group_members
from elasticluster.setup.members import list_stored_data
from elasticluster.setup.settings import PLAYBOOKS, Settings
from elasticluster.setup.systems import System

_DISKS = "disk space"
_MAX_QUERIES = 8  # sshd on a gateway drops logins beyond ten at once
_UNKNOWN = Worker(state="missing", usable=False, reason="not registered with the controller")


def query_statuses(settings: Settings, cluster: ClusterRecord, run_remote: Ask) -> tuple[SystemStatus, ...]:
    """Return the status of the cluster's systems, and report any full disks.

    Each system that has a status script is queried by running the script on its controller.
    """
    groups = group_members([node for node in cluster.nodes if node.staying], settings)
    queries = [
        partial(_query_status, system, system.status_program, groups, run_remote)
        for system in settings.systems
        if system.status_program
    ]
    data_nodes = sorted({node for data in list_stored_data(settings, cluster) for node in data.nodes})
    queries += [partial(_query_disks, node, run_remote) for node in data_nodes]
    statuses = run_all(lambda query: query(), queries, _MAX_QUERIES)
    full = tuple(problem for status in statuses if status.name == _DISKS for problem in status.problems)
    disks = [SystemStatus(name=_DISKS, kind="storage", problems=full)] if full else []
    return (*(status for status in statuses if status.name != _DISKS), *disks)


def _query_disks(node: str, run_remote: Ask) -> SystemStatus:
    try:
        lines = run_script(run_remote, node, PLAYBOOKS / "roles/common/files/full-disks.sh").splitlines()
    except ReadinessError:  # an unreachable node is reported elsewhere
        lines = []
    problems = (printable(f"{line[5:]} on {node}") for line in lines if line.startswith("full "))
    return SystemStatus(name=_DISKS, problems=tuple(problems))


def _query_status(
    system: System, script: Path, groups: Mapping[str, Collection[str]], run_remote: Ask
) -> SystemStatus:
    workers = [name for group in system.runs_jobs for name in groups[group]]
    problem = "no controller node"
    for node in groups[system.answers]:  # fall back to the next node if one is unreachable
        try:
            return _parse_status(system, json.loads(run_script(run_remote, node, script)), workers)
        except ReadinessError as error:
            problem = error.message
        except (ValueError, TypeError, KeyError, AttributeError) as error:
            problem = f"{script} printed invalid status JSON: {error}"
            break
    return SystemStatus(name=system.name, kind=system.kind, error=problem)


def run_script(run_remote: Ask, node: str, script: Path, *args: object, root: bool = False) -> str:
    """Run a local script on a node over SSH and return its standard output.

    Scripts of custom roles keep the login environment, which they may rely on.
    """
    argv = build_script_argv(script, args, isolated=script.is_relative_to(PLAYBOOKS))
    return extract_output(run_remote(node, encode_command(argv, root=root)))


def _parse_status(system: System, output: Mapping[str, Any], workers: Collection[str]) -> SystemStatus:
    """Parse the output of a status script. See ``docs/roles.md`` for the format."""
    reported = {name: _parse_worker(worker) for name, worker in output.get("workers", {}).items()}
    return SystemStatus(
        name=system.name,
        kind=system.kind,
        workers={**dict.fromkeys(workers, _UNKNOWN), **reported},
        partitions=tuple(_parse_partition(item) for item in output.get("partitions", ())),
        problems=tuple(printable(str(item)) for item in output.get("problems", ())),
        notes=tuple(printable(str(item)) for item in output.get("notes", ())),
    )


def _parse_worker(output: Mapping[str, Any]) -> Worker:
    return Worker(
        state=printable(str(output["state"])),
        usable=bool(output["usable"]),
        reason=printable(str(output.get("reason", ""))),
    )


def _parse_partition(output: Mapping[str, Any]) -> Partition:
    return Partition(
        name=printable(str(output["name"])),
        state=printable(str(output["state"])),
        running=int(output.get("running", 0)),
        pending=int(output.get("pending", 0)),
    )
