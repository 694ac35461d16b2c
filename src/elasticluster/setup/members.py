"""Asks the services what nodes are at work on, and takes nodes out of them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from elasticluster.engine.configure import HOME_SERVER
from elasticluster.engine.events import Listener, Notice, Warned, ignore
from elasticluster.engine.losses import FORMER_GROUPS
from elasticluster.engine.ports import Clock, SetupJob
from elasticluster.engine.systems import BATCH, HOME, StoredData
from elasticluster.exceptions import SetupProviderError
from elasticluster.model import ClusterRecord, Failure, Json, Layer, SetupResult
from elasticluster.setup.home import find_home_server
from elasticluster.setup.inventory import group_members, informed, nodes_at_hand
from elasticluster.setup.runner import PlaybookRun, play, set_up
from elasticluster.setup.settings import BUSY, LEAVE, REFUSE, SITE, Settings

_ROUND_SECONDS = 45  # how long one look at busy nodes may take: a dropped connection costs no more
_END_SECONDS = 10  # seconds in which jobs that are told to end may do so by themselves
_SILENCE_TIMEOUT = 600  # seconds without an answer of a service that has answered before
_PAUSE = 10  # seconds between two tries then
_REMIND = 600  # seconds between two notices that say the same
_MOST_NAMED = 5  # nodes that a notice names


def jobs_by_node(settings: Settings, job: SetupJob) -> dict[str, str]:
    return _ask(settings, job, BUSY).working if settings.systems else {}


def list_stored_data(settings: Settings, cluster: ClusterRecord) -> list[StoredData]:
    """Return ``/home``, the files in each storage system, and the state of each system's only controller."""
    members = group_members([node for node in cluster.nodes if node.staying], settings)
    found = []
    if cluster.extra.get(HOME_SERVER):
        found.append(StoredData(description=HOME, nodes=(find_home_server(settings, cluster),)))
    for system in settings.systems:
        holders = tuple(dict.fromkeys(name for group in system.holds_data for name in members[group]))
        found.append(StoredData(description=f"the {system.name} file system", nodes=holders, movable=True))
        if system.groups[system.answers].most == 1 and system.answers not in system.holds_data:
            state = "job queue and history" if system.kind == BATCH else "server state"
            state = "file system metadata" if system.holds_data else state
            controller = tuple(members[system.answers])
            found.append(StoredData(description=f"the {system.name} {state}", nodes=controller))
    return [data for data in (*found, *_list_abandoned_data(settings, cluster)) if data.nodes]


def _list_abandoned_data(settings: Settings, cluster: ClusterRecord) -> Iterator[StoredData]:
    """Yield what nodes may still hold for groups they have left, which can be neither queried nor drained."""
    former, normalize = cluster.extra.get(FORMER_GROUPS, {}), settings.catalog.present_names
    left = {
        node.name: {*normalize(former[node.instance_id])} - {*normalize(settings.groups.get(node.kind, ()))}
        for node in cluster.nodes
        if node.staying and node.instance_id in former
    }
    for system in settings.catalog.systems:
        for group in system.groups if system.kind in (BATCH, "data") else system.holds_data:
            nodes = tuple(name for name, groups in left.items() if group in groups)
            yield StoredData(description=f"any data and jobs of the former group {group}", nodes=nodes)


def query_refusals(settings: Settings, job: SetupJob) -> Mapping[str, str]:
    """Ask the systems which leaving nodes must stay; without an answer, all that hold data must."""
    try:
        return _ask(settings, job, REFUSE).refused
    except SetupProviderError as error:
        return dict.fromkeys(_holding_data(settings, job), f"{error.message} {_repair_hint(job)}")


def leave_services(settings: Settings, job: SetupJob, tell: Listener, clock: Clock) -> SetupResult:
    """Take the nodes in ``job.leaving`` out of the services; see the port.

    Their services let them get no new work and are asked again and again for what is left, in short steps:
    a connection that breaks meanwhile does no harm. Then the masters are set up without them.
    """
    if not settings.systems:
        return SetupResult()
    try:
        refused = _drain(settings, job, tell, clock)
        if refused:
            return _refusal(job, refused)
        playbook_run = PlaybookRun(playbooks=(str(SITE),), limit=tuple(informed(job, settings)), whole=True)
        result = set_up(settings, job, playbook_run, tell)
    except SetupProviderError as error:
        why = f"{error.message} {_repair_hint(job)}"
        holding = _holding_data(settings, job)
        return _refusal(job, dict.fromkeys(holding, why)) if holding else SetupResult(error=why)
    failures = {name: why for name, why in result.failures.items() if why.layer is not Layer.CHECK}
    needed = set(_main_nodes(settings, job).values())
    for name in failures.keys() - needed:  # a submit host must not keep everybody from leaving
        tell(Warned(f"{name} does not know yet who has left: {failures[name]}. {_repair_hint(job)}"))
    lost = [f"{name}: {why}" for name, why in failures.items() if name in needed]
    wrong = [result.error] if result.error else lost
    why = f"{'; '.join(wrong)}. {_repair_hint(job)}" if wrong else ""
    return SetupResult(changed=result.changed, error=why)


def _holding_data(settings: Settings, job: SetupJob) -> list[str]:
    """Return which of the nodes that are to leave may have data that nobody has moved."""
    members = group_members([node for node in job.cluster.nodes if node.name in job.leaving], settings)
    found = [name for system in settings.systems for group in system.holds_data for name in members[group]]
    return list(dict.fromkeys(found))


def _refusal(job: SetupJob, refused: Mapping[str, str]) -> SetupResult:
    others = f"not removed, as {', '.join(refused)} cannot go"
    why = {name: refused.get(name, others) for name in job.leaving}
    failures = {name: Failure(layer=Layer.SETUP, message=text) for name, text in why.items()}
    return SetupResult(failures=failures, refused=tuple(refused))


def _drain(settings: Settings, job: SetupJob, tell: Listener, clock: Clock) -> Mapping[str, str]:
    """Let nodes get no new work, and wait for what they are at work on, or end it.

    Returns:
        why nodes cannot go without a loss of data, by name; empty if all can.

    Raises:
        SetupProviderError: the services do not answer, or do not any more.
    """
    refused = _ask(settings, job, REFUSE).refused  # before any system has changed something
    if refused:
        return refused
    told: Mapping[str, str] = {}
    answered = clock.now()
    remind = 0.0
    seconds = 0 if job.wait_for_jobs else _END_SECONDS
    while True:
        try:
            working, refused = _ask(settings, job, LEAVE, seconds)
        except SetupProviderError as error:
            if not told or clock.now() - answered > _SILENCE_TIMEOUT:
                raise
            tell(Notice(f"{error.message} Trying again."))
            clock.sleep(_PAUSE)
            continue
        if refused or not working or not job.wait_for_jobs:
            return refused
        answered = clock.now()
        if working != told or answered >= remind:
            tell(Notice(_waiting_text(working)))
            told, remind, seconds = working, answered + _REMIND, _ROUND_SECONDS


def _waiting_text(working: Mapping[str, str]) -> str:
    nodes: dict[str, list[str]] = defaultdict(list)
    for name, work in working.items():
        nodes[work].append(name)
    each = [f"{work} on {', '.join(names)}" for work, names in nodes.items()]
    more = f" and {len(each) - _MOST_NAMED} others" if len(each) > _MOST_NAMED else ""
    return f"Waiting for {'; '.join(each[:_MOST_NAMED])}{more} to end."


class _Answer(NamedTuple):
    """What the systems say of nodes, by name.

    Attributes:
        working: what nodes are at work on.
        refused: why nodes cannot go without a loss of data.
    """

    working: dict[str, str]
    refused: dict[str, str]


def _main_nodes(settings: Settings, job: SetupJob) -> dict[str, str]:
    groups = group_members(nodes_at_hand(job), settings)
    return {system.name: next(iter(groups[system.answers]), "") for system in settings.systems}


def _ask(settings: Settings, job: SetupJob, playbook: Path, seconds: int = 0) -> _Answer:
    """Ask the systems about nodes."""
    verb = playbook.stem
    servers = _main_nodes(settings, job)
    asked = {system.name: servers[system.name] for system in settings.systems if verb in system.verbs}
    if not asked:
        return _Answer({}, {})
    if not all(asked.values()):
        raise SetupProviderError(_NO_ANSWER + "its node cannot be logged in to.", hint=_repair_hint(job))
    leaving = {"nodes": [*job.leaving], "wait": job.wait_for_jobs, "seconds": seconds}
    variables: dict[str, Json] = {"elasticluster_leave": leaving}
    limit = tuple(dict.fromkeys(asked.values()))
    playbook_run = PlaybookRun(playbooks=(str(playbook),), limit=limit, variables=variables, whole=True)
    seen, error = play(settings, job, playbook_run, ignore)
    wrong = [error] if error else [f"{name}: {failure}" for name, failure in seen.failures.items()]
    silent = [name for name in asked if name not in seen.busy]
    if silent and not wrong:  # its tasks were skipped, so busy nodes are unknown
        wrong = [f"there is no answer of {', '.join(silent)}"]
    if wrong:
        raise SetupProviderError(_NO_ANSWER + "; ".join(wrong) + ".", hint=_repair_hint(job))
    return _answer([line for lines in seen.busy.values() for line in lines])


_NO_ANSWER = "The master of a service cannot be asked which nodes are at work: "


def _repair_hint(job: SetupJob) -> str:
    cluster = job.cluster
    if not all(node.usable for node in cluster.nodes if node.staying):  # `setup` starts no instance
        return f"`elasticluster start {cluster.template} --name {cluster.name}` brings the nodes back up."
    return f"`elasticluster setup {cluster.name}` mends the services."


def _answer(lines: Sequence[str]) -> _Answer:
    """Read the lines ``busy NODE JOB`` and ``refused NODE WHY``; whatever else was said is left out."""
    jobs: dict[str, list[str]] = defaultdict(list)
    refused: dict[str, str] = {}
    for line in lines:
        match line.split(maxsplit=2):
            case ["busy", node, job]:
                jobs[node].append(job)
            case ["refused", node, why]:
                refused[node] = why
    working = {
        node: f"{'jobs' if len(ids) > 1 else 'job'} {', '.join(ids)}" for node, ids in sorted(jobs.items())
    }
    return _Answer(working, refused)
