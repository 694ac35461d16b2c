"""Querying running jobs, draining nodes and removing them from their systems."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from elasticluster._util.hints import CommandLine, suggest_start
from elasticluster.engine.events import Listener, Notice, Warned, ignore
from elasticluster.engine.interfaces.systems import BATCH, HOME, StoredData
from elasticluster.engine.ports import Clock, SetupJob
from elasticluster.exceptions import SetupProviderError
from elasticluster.model import ClusterRecord, Failure, Json, Layer, NodeState, SetupResult
from elasticluster.setup.home import list_home_holders
from elasticluster.setup.inventory import get_active_nodes, get_nodes_to_notify, group_members
from elasticluster.setup.runner import PlaybookRun, play, set_up
from elasticluster.setup.settings import BUSY, LEAVE, REFUSE, SITE, Settings

_POLL_SECONDS = 45  # maximum duration of one poll, which bounds the cost of a dropped connection
_GRACE_SECONDS = 10  # time for cancelled jobs to exit
_SILENCE_TIMEOUT = 600  # seconds to keep retrying a system that has stopped responding
_RETRY_DELAY = 10  # seconds
_REMINDER_INTERVAL = 600  # seconds between identical notices
_MAX_LISTED = 5  # entries per notice


def query_jobs_by_node(settings: Settings, job: SetupJob) -> dict[str, str]:
    return _query_systems(settings, job, BUSY).working if settings.systems else {}


def list_stored_data(settings: Settings, cluster: ClusterRecord) -> list[StoredData]:
    """List the data that is stored on the cluster's nodes.

    This includes ``/home``, the files in each storage system, and the controller state of each system that
    has a single controller.
    """
    members = group_members([node for node in cluster.nodes if node.staying], settings)
    stored = []
    if cluster.home_server:
        candidates = list_home_holders(settings, cluster)
        stored += [StoredData(description=HOME, nodes=(name,)) for name in candidates]
    for system in settings.systems:
        holders = tuple(dict.fromkeys(name for group in system.holds_data for name in members[group]))
        stored.append(StoredData(description=f"the {system.name} file system", nodes=holders, movable=True))
        if system.groups[system.answers].most == 1 and system.answers not in system.holds_data:
            state = "job queue and accounting" if system.kind == BATCH else "server state"
            state = "file system metadata" if system.holds_data else state
            controller = tuple(members[system.answers])
            stored.append(StoredData(description=f"the {system.name} {state}", nodes=controller))
    return [data for data in (*stored, *_list_abandoned_data(settings, cluster)) if data.nodes]


def _list_abandoned_data(settings: Settings, cluster: ClusterRecord) -> Iterator[StoredData]:
    """Yield a :class:`StoredData` entry for data that nodes may still hold from their former groups.

    The services of those groups can no longer be queried or drained.
    """
    former, normalize = cluster.former_groups, settings.catalog.expand_aliases
    left = {
        node.name: {*normalize(former[node.instance_id])} - {*settings.expand_groups(node.kind)}
        for node in cluster.nodes
        if node.staying and node.instance_id and node.instance_id in former
    }
    for system in settings.catalog.systems:
        for group in system.groups if system.kind in (BATCH, "data") else system.holds_data:
            nodes = tuple(name for name, groups in left.items() if group in groups)
            yield StoredData(description=f"any data and jobs of the former group {group}", nodes=nodes)


def query_refusals(settings: Settings, job: SetupJob) -> Mapping[str, str]:
    """Find the leaving nodes that cannot be removed, and return the reasons by node name.

    If the query fails, every leaving node that may hold data is included.
    """
    try:
        return _query_systems(settings, job, REFUSE).refused
    except SetupProviderError as error:
        return dict.fromkeys(_find_data_nodes(settings, job), f"{error.message} {_repair_hint(job)}")


def leave_services(settings: Settings, job: SetupJob, emit: Listener, clock: Clock) -> SetupResult:
    """Drain the nodes in ``job.leaving`` and remove them from their systems.

    Remaining jobs are polled in short runs, so a dropped connection is harmless. The controllers are then
    reconfigured without the nodes.
    """
    if not settings.systems:
        return SetupResult()
    try:
        refused = _drain(settings, job, emit, clock)
        if refused:
            return _reject_removal(job, refused)
        playbook_run = PlaybookRun(
            playbooks=(str(SITE),), limit=tuple(get_nodes_to_notify(job, settings)), whole=True
        )
        result = set_up(settings, job, playbook_run, emit)
    except SetupProviderError as error:
        reason = f"{error.message} {_repair_hint(job)}"
        data_nodes = _find_data_nodes(settings, job)
        if data_nodes:
            return _reject_removal(job, dict.fromkeys(data_nodes, reason))
        return SetupResult(error=reason)
    failures = {
        name: failure for name, failure in result.failures.items() if failure.layer is not Layer.CHECK
    }
    controllers = set(_find_controllers(settings, job).values())
    for name in failures.keys() - controllers:  # a failed submit host must not block the removal
        emit(Warned(f"Could not update the node list on {name}: {failures[name]}. {_repair_hint(job)}"))
    controller_errors = [f"{name}: {failure}" for name, failure in failures.items() if name in controllers]
    errors = [result.error] if result.error else controller_errors
    reason = f"{'; '.join(errors)}. {_repair_hint(job)}" if errors else ""
    return SetupResult(changed=result.changed, error=reason)


def _find_data_nodes(settings: Settings, job: SetupJob) -> list[str]:
    """Return the leaving nodes that may still hold data."""
    members = group_members([node for node in job.cluster.nodes if node.name in job.leaving], settings)
    names = [name for system in settings.systems for group in system.holds_data for name in members[group]]
    return list(dict.fromkeys(names))


def _reject_removal(job: SetupJob, refused: Mapping[str, str]) -> SetupResult:
    others = f"kept because {', '.join(refused)} cannot be removed"
    reasons = {name: refused.get(name, others) for name in job.leaving}
    failures = {name: Failure(layer=Layer.SETUP, message=text) for name, text in reasons.items()}
    return SetupResult(failures=failures, refused=tuple(refused))


def _drain(settings: Settings, job: SetupJob, emit: Listener, clock: Clock) -> Mapping[str, str]:
    """Stop scheduling jobs on the leaving nodes, then wait for or cancel their running jobs.

    Returns:
        the nodes whose removal would lose data, each mapped to the reason.

    Raises:
        SetupProviderError: a system is not responding.
    """
    refused = _query_systems(settings, job, REFUSE).refused  # check before changing anything
    if refused:
        return refused
    reported: Mapping[str, str] = {}
    last_response = clock.now()
    next_reminder = 0.0
    seconds = 0 if job.wait_for_jobs else _GRACE_SECONDS
    dead: set[str] = set()
    while True:
        try:
            working, refused = _query_systems(settings, _mark_down(job, dead), LEAVE, seconds)
            if job.wait_for_jobs and not refused and working.keys() - dead:
                dead |= _end_dead_jobs(settings, job, working, dead, emit)
            working = {name: work for name, work in working.items() if name not in dead}
        except SetupProviderError as error:
            if not reported or clock.now() - last_response > _SILENCE_TIMEOUT:
                raise
            emit(Notice(f"{error.message} Retrying."))
            clock.sleep(_RETRY_DELAY)
            continue
        if refused or not working or not job.wait_for_jobs:
            return refused
        last_response = clock.now()
        if working != reported or last_response >= next_reminder:
            emit(Notice(_format_wait_notice(working)))
            reported, next_reminder, seconds = working, last_response + _REMINDER_INTERVAL, _POLL_SECONDS


def _end_dead_jobs(
    settings: Settings, job: SetupJob, working: Mapping[str, str], known: Collection[str], emit: Listener
) -> set[str]:
    """End the jobs on the nodes that have died, and return those nodes.

    A scheduler may take minutes to notice, or wait forever. Nodes that hold data are left to their systems,
    which may be restoring that data from other copies.
    """
    dead = {*job.find_dead()}.intersection(working).difference(known, _find_data_nodes(settings, job))
    for name in sorted(dead):
        emit(Notice(f"Not waiting for {working[name]} on {name}, whose instance is gone or stopped."))
    if dead:
        ending = replace(_mark_down(job, dead), leaving=(*sorted(dead),), wait_for_jobs=False)
        _query_systems(settings, ending, LEAVE)
    return dead


def _mark_down(job: SetupJob, names: Collection[str]) -> SetupJob:
    nodes = (replace(node, state=NodeState.DOWN) for node in job.cluster.nodes if node.name in names)
    return replace(job, cluster=job.cluster.with_nodes(*nodes))


def _format_wait_notice(working: Mapping[str, str]) -> str:
    nodes: dict[str, list[str]] = defaultdict(list)
    for name, work in working.items():
        nodes[work].append(name)
    entries = [f"{work} on {', '.join(names)}" for work, names in nodes.items()]
    rest = len(entries) - _MAX_LISTED
    more = f" and {rest} other{'s' if rest > 1 else ''}" if rest > 0 else ""
    return f"Waiting for {'; '.join(entries[:_MAX_LISTED])}{more} to finish."


class _QueryResult(NamedTuple):
    """Query results, keyed by node name.

    Attributes:
        working: description of the node's running jobs.
        refused: reason why removing the node would lose data.
    """

    working: dict[str, str]
    refused: dict[str, str]


def _find_controllers(settings: Settings, job: SetupJob) -> dict[str, str]:
    groups = group_members(get_active_nodes(job), settings)
    return {system.name: next(iter(groups[system.answers]), "") for system in settings.systems}


def _query_systems(settings: Settings, job: SetupJob, playbook: Path, seconds: int = 0) -> _QueryResult:
    """Run a query playbook on the controller of each system that supports it."""
    verb = playbook.stem
    servers = _find_controllers(settings, job)
    targets = {system.name: servers[system.name] for system in settings.systems if verb in system.verbs}
    if not targets:
        return _QueryResult({}, {})
    if not all(targets.values()):
        raise SetupProviderError(_QUERY_FAILED + "the node is unreachable.", hint=_repair_hint(job))
    lost = [node.name for node in job.cluster.nodes if node.name in job.leaving and not node.usable]
    leaving = {"nodes": [*job.leaving], "lost": lost, "wait": job.wait_for_jobs, "seconds": seconds}
    variables: dict[str, Json] = {"elasticluster_leave": leaving}
    limit = tuple(dict.fromkeys(targets.values()))
    playbook_run = PlaybookRun(playbooks=(str(playbook),), limit=limit, variables=variables, whole=True)
    events, error = play(settings, job, playbook_run, ignore)
    errors = [error] if error else [f"{name}: {failure}" for name, failure in events.failures.items()]
    silent = [name for name in targets if name not in events.busy]
    if silent and not errors:  # its tasks were skipped, so busy nodes are unknown
        errors = [f"no response from {', '.join(silent)}"]
    if errors:
        raise SetupProviderError(_QUERY_FAILED + "; ".join(errors) + ".", hint=_repair_hint(job))
    return _parse_response([line for lines in events.busy.values() for line in lines])


_QUERY_FAILED = "Could not query the controller for running jobs: "


def _repair_hint(job: SetupJob) -> str:
    cluster = job.cluster
    if not all(node.usable for node in cluster.nodes if node.staying):  # `setup` starts no instance
        return f"Run `{suggest_start(cluster.template, cluster.name)}` to restart the nodes."
    return f"Run `{CommandLine('setup', cluster.name)}` to repair the services."


def _parse_response(lines: Sequence[str]) -> _QueryResult:
    """Parse ``busy NODE JOB`` and ``refused NODE REASON`` lines, ignoring all others."""
    jobs: dict[str, list[str]] = defaultdict(list)
    refused: dict[str, str] = {}
    for line in lines:
        match line.split(maxsplit=2):
            case ["busy", node, job]:
                jobs[node].append(job)
            case ["refused", node, reason]:
                refused[node] = reason
    working = {
        node: f"{'jobs' if len(ids) > 1 else 'job'} {', '.join(ids)}" for node, ids in sorted(jobs.items())
    }
    return _QueryResult(working, refused)
