"""System status queries, using each role's status script."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import Path
from typing import Annotated, Any, TypeAlias, TypeVar

from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import Flag, Line, decode_reply, within
from elasticluster.engine.interfaces.systems import Ask, Partition, SystemStatus, Worker
from elasticluster.exceptions import ReadinessError
from elasticluster.model import ClusterRecord
from elasticluster.naming import printable
from elasticluster.setup.holds import ReportedHold, convert_holds
from elasticluster.setup.inventory import group_members
from elasticluster.setup.members import list_stored_data
from elasticluster.setup.settings import PLAYBOOKS, Settings
from elasticluster.setup.systems import System
from elasticluster.setup.updates import describe_updates

T = TypeVar("T")

_DISKS, _UPDATES = "disk space", "pending updates"
_MAX_QUERIES = 8  # sshd on a gateway drops logins beyond ten at once
_UNKNOWN = Worker(state="missing", usable=False, reason="not registered with the controller")


def _to_integer(value: Any) -> int:
    try:
        return int(value)
    except (TypeError, ValueError, OverflowError):
        raise ValueError("expected an integer") from None


Integer: TypeAlias = Annotated[Any, _to_integer, within(-(2**63), 2**63)]
"""A script may pass on a number as the scheduler prints it, in a string."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Worker:
    state: Line
    usable: Flag
    reason: Line = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Partition:
    name: Line
    state: Line
    running: Integer = 0
    pending: Integer = 0


@dataclass(frozen=True, kw_only=True)
class _Status:
    """The output of a status script. ``docs/roles.md`` describes it."""

    workers: Mapping[Line, _Worker] = field(default_factory=dict)
    partitions: tuple[_Partition, ...] = ()
    problems: tuple[Line, ...] = ()
    notes: tuple[Line, ...] = ()
    held_jobs: tuple[ReportedHold, ...] = ()


@dataclass(frozen=True, kw_only=True)
class _SchedulerStatus(_Status):
    """A bundled scheduler always lists its workers, so an empty report does not mean that it is idle."""

    workers: Mapping[Line, _Worker] = field()


def query_statuses(settings: Settings, cluster: ClusterRecord, run_remote: Ask) -> tuple[SystemStatus, ...]:
    """Return the status of the cluster's systems, and report any full disks and pending updates.

    Each system that has a status script is queried by running the script on its controller.
    """
    groups = group_members([node for node in cluster.nodes if node.staying], settings)
    queries = [
        partial(_query_status, system, system.status_program, groups, run_remote)
        for system in settings.systems
        if system.status_program
    ]
    data_nodes = [node for data in list_stored_data(settings, cluster) for node in data.nodes]
    queries += [partial(_query_disks, node, run_remote) for node in sorted(set(data_nodes))]
    # Nodes are updated together, so the first one, which has /home or a controller, stands for all.
    queries += [partial(_query_updates, cluster, node, run_remote) for node in data_nodes[:1]]
    statuses = run_all(lambda query: query(), queries, _MAX_QUERIES)
    full = tuple(problem for status in statuses if status.name == _DISKS for problem in status.problems)
    disks = [SystemStatus(name=_DISKS, kind="storage", problems=full)] if full else []
    updates = [status for status in statuses if status.name == _UPDATES and status.notes]
    return (*(status for status in statuses if status.name not in (_DISKS, _UPDATES)), *disks, *updates)


def _query_updates(cluster: ClusterRecord, node: str, run_remote: Ask) -> SystemStatus:
    try:
        lines = run_script(run_remote, node, PLAYBOOKS / "roles/common/files/pending-updates.sh").splitlines()
    except ReadinessError:  # an unreachable node is reported elsewhere
        lines = []
    return SystemStatus(name=_UPDATES, kind="monitoring", notes=tuple(describe_updates(cluster, node, lines)))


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
    kind = _SchedulerStatus if system.runs_jobs and script.is_relative_to(PLAYBOOKS) else _Status
    problem = "no controller node"
    for node in groups[system.answers]:  # fall back to the next node if one is unreachable
        try:
            status = query_script(kind, run_remote, node, script)
        except ReadinessError as error:
            problem = error.message
            continue
        reported = {name: Worker(**asdict(worker)) for name, worker in status.workers.items()}
        return SystemStatus(
            name=system.name,
            kind=system.kind,
            workers={**dict.fromkeys(workers, _UNKNOWN), **reported},
            partitions=tuple(Partition(**asdict(partition)) for partition in status.partitions),
            problems=status.problems,
            notes=status.notes,
            held_jobs=convert_holds(system.name, status.held_jobs),
        )
    return SystemStatus(name=system.name, kind=system.kind, error=problem)


def run_script(run_remote: Ask, node: str, script: Path, *args: object, root: bool = False) -> str:
    """Run a local script on a node over SSH and return its standard output.

    Scripts of custom roles keep the login environment, which they may rely on.
    """
    argv = build_script_argv(script, args, isolated=script.is_relative_to(PLAYBOOKS))
    return run_remote(node, RemoteCommand(argv, root=root))


def query_script(kind: type[T], ask: Ask, node: str, script: Path, *args: object, root: bool = False) -> T:
    """Like :func:`run_script`, but decode the output as `kind`."""
    return decode_reply(kind, run_script(ask, node, script, *args, root=root), node=node, request=str(script))
