"""Decides which nodes configure themselves. Whatever might work differently that way is pushed."""

from __future__ import annotations

import json
import logging
import os
import re
import time
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from elasticluster._util.replies import Line
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.engine.ports import SetupJob
from elasticluster.engine.ssh_targets import login_node
from elasticluster.model import Json, NodeRecord
from elasticluster.naming import format_names, printable
from elasticluster.setup.arguments import split
from elasticluster.setup.home import list_home_holders
from elasticluster.setup.inventory import get_active_nodes, get_nodes_to_notify
from elasticluster.setup.pull.runtime import list_python_versions
from elasticluster.setup.pull.sessions import Conversation, open_sessions
from elasticluster.setup.settings import Settings
from elasticluster.setup.variables import convert_variables

MIN_BATCH = 20
"""Smaller batches are pushed, because one worker takes longer to configure itself."""

_CLOCK_TOLERANCE = 30  # seconds; half of what the common role rejects
_HARMLESS_OPTION_RE = re.compile(r"--(diff|forks|timeout|verbose)\b")
_HARMLESS_SETTING_RE = re.compile(
    r"ansible_(forks|roles_path|timeout|(ssh_)?pipelining|ssh_(args|executable|retries|transfer_method))"
)
_SELECTING_TASKS = ("ANSIBLE_CONFIG", "ANSIBLE_RUN_TAGS", "ANSIBLE_SKIP_TAGS")
_JINJA_RE = re.compile(r"\{[{%#]")
_INSTALLABLE_RE = re.compile(r"3\.(1[1-9]|[2-9][0-9])")  # the versions of Python that ElastiCluster runs on

_log = logging.getLogger("elasticluster")
_explained: set[tuple[str, str]] = set()  # clusters and reasons, so that an autoscaler reports each once


@dataclass(frozen=True, slots=True)
class Choice:
    """How each node is configured.

    Attributes:
        pushed: the nodes that the local Ansible run configures.
        pulling: the others, each with its canary: a pushed worker of the same kind, size and subnet.
    """

    pushed: tuple[str, ...]
    pulling: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Traits:
    time: float
    python: Line
    missing: list[Line]
    container: bool
    memory: float
    network: Json
    cpus: int | None


class _Probe(Conversation):
    """Asks a node what decides whether it can configure itself."""

    def __init__(self, node: NodeRecord) -> None:
        super().__init__(node.name, "probe", address=node.private_ip or "")
        self.answered = False
        self.python, self.missing, self.container = "", "", False
        self.shape, self.memory, self.clock = "", 0, 0

    def receive(self, event: Mapping[str, Any]) -> bytes:
        traits = self.decode(_Traits, event)
        self.clock = round(traits.time - time.time())
        self.python, self.missing = traits.python, ", ".join(traits.missing)
        self.container, self.memory = traits.container, int(traits.memory // 2**20)
        self.shape, self.answered = json.dumps([traits.network, traits.cpus]), True
        return b""


class Chooser:
    """Narrows down the workers that configure themselves, and explains the result."""

    def __init__(self, settings: Settings, job: SetupJob, limit: Collection[str], emit: Listener) -> None:
        self._settings, self._job, self._emit = settings, job, emit
        selected = set(limit)
        self._nodes = [node for node in get_active_nodes(job) if not selected or node.name in selected]
        self._workers: list[NodeRecord] = []

    def has_candidates(self) -> bool:
        """Apply the rules that need no connection. If this returns True, call :meth:`probe` next."""
        if self._settings.mode == "push":
            _log.info("Setup mode: push, because setup_mode=push.")
            return False
        if obstacle := _find_obstacle(self._settings, self._job):
            report_obstacle(self._settings, self._emit, f"Setup mode: push, because {obstacle}.")
            return False
        servers = _list_servers(self._settings, self._job)
        self._workers = [node for node in self._nodes if node.name not in servers]
        by_kind = {
            kind: _find_kind_obstacle(self._settings, kind) for kind in {n.kind for n in self._workers}
        }
        existing = {name for name, facts in self._job.node_vars.items() if "existing_host" in facts}
        self._exclude(
            "existing hosts may differ in size" if node.name in existing else by_kind[node.kind]
            for node in self._workers
        )
        return self._has_enough()

    def probe(self, directory: Path) -> Choice | None:
        """Apply the rules that depend on the nodes. Return None if all of them are pushed."""
        probes = {node.name: _Probe(node) for node in self._nodes}
        with open_sessions(directory, self._settings, self._job, probes) as sessions:
            sessions.run(probes.values())
        clocks = [probe.clock for probe in probes.values() if probe.answered]
        workers = {node.name for node in self._workers}
        in_sync = all(probe.answered or name in workers for name, probe in probes.items()) and (
            max(clocks, default=0) - min(clocks, default=0) <= _CLOCK_TOLERANCE
        )
        self._exclude(self._judge(probes[node.name], clocks_agree=in_sync) for node in self._workers)
        self._exclude((_judge_python(probes[node.name]) for node in self._workers), announce=True)
        if not self._has_enough():
            return None
        pulling = _assign_canaries(self._workers, probes)
        canaries = [node.name for node in self._workers if node.name not in pulling]
        if not pulling:
            _log.info("Setup mode: push, because no two workers have the same kind, size and subnet.")
            return None
        why = (
            "setup_mode=pull" if self._settings.mode == "pull" else f"there are at least {MIN_BATCH} workers"
        )
        _log.info("Setup mode: pull for %s, because %s.", format_names(pulling), why)
        _log.info("Pushing to %s, as the first of each kind, size and subnet.", format_names(canaries))
        return Choice(tuple(node.name for node in self._nodes if node.name not in pulling), pulling)

    def _judge(self, probe: _Probe, *, clocks_agree: bool) -> str:
        if not probe.answered:
            return f"the probe failed: {probe.problem}"
        if probe.container and self._settings.mode != "pull":
            return "containers share their host's processors"
        if not (clocks_agree or abs(probe.clock) <= _CLOCK_TOLERANCE):
            return "the clock is off"  # a node cannot check its own clock
        return ""

    def _exclude(self, reasons: Iterable[str], *, announce: bool = False) -> None:
        """Push to each worker that has a reason. With `announce`, each reason is shown once in any mode."""
        pairs = [*zip(self._workers, reasons, strict=True)]
        self._workers = [node for node, reason in pairs if not reason]
        excluded = defaultdict(list)
        for node, reason in pairs:
            excluded[reason].append(node.name)
        for reason, names in excluded.items():
            if reason:
                text = printable(f"Pushing to {format_names(names)}, because {reason}.")
                key = (self._job.cluster.uuid, reason)
                if announce and self._settings.mode == "auto" and key not in _explained:
                    _explained.add(key)
                    self._emit(Notice(text))
                else:
                    report_obstacle(self._settings, self._emit, text)

    def _has_enough(self) -> bool:
        needed = 2 if self._settings.mode == "pull" else MIN_BATCH  # one of them is the canary
        if len(self._workers) < needed:
            _log.info("Setup mode: push, because fewer than %d workers could configure themselves.", needed)
        return len(self._workers) >= needed


def report_obstacle(settings: Settings, emit: Listener, text: str) -> None:
    """Explain why nodes are pushed. This is a warning only if the user chose pull mode."""
    if settings.mode == "pull":
        emit(Warned(text))
    else:
        _log.info("%s", text)


def _judge_python(probe: _Probe) -> str:
    """Return why a node's Python cannot run this installation's Ansible, and a combination that works."""
    supported = list_python_versions()
    if probe.python in supported:
        lack = f"Python lacks {probe.missing}. For the faster pull mode, use an image with all of python3"
        return lack if probe.missing else ""
    example = ", such as Debian 13" if "3.13" in supported else ""
    text = (
        f"this Ansible runs on Python {', '.join(supported)}, not {probe.python}. "
        f"For the faster pull mode, use an image with one of those{example}"
    )
    if not _INSTALLABLE_RE.fullmatch(probe.python):
        return text
    return (
        f"{text}, or reinstall ElastiCluster with Python {probe.python}. "
        "A managed autoscaler uses the frontend's Python"
    )


def _find_obstacle(settings: Settings, job: SetupJob) -> str:
    options, playbooks = split([*settings.extra_args, *job.extra_args])
    if settings.own_playbooks or playbooks:
        return "custom playbooks are always pushed"
    names = [
        *(option.partition("=")[0] for option in options if not _HARMLESS_OPTION_RE.match(option)),
        *(name for name in settings.ansible if not _HARMLESS_SETTING_RE.fullmatch(name)),
        *(name for name in _SELECTING_TASKS if os.environ.get(name)),
        *(["ansible_command"] if settings.command else []),
        *(["ansible_module_dir"] if settings.library else []),
        *(["image_user_sudo"] if settings.become and settings.become_user != "root" else []),
        *(f"role {name}" for name in _list_unprepared_roles(settings) if settings.mode == "auto"),
    ]
    return f"{names[0]} works only in push mode" if names else ""


def _list_unprepared_roles(settings: Settings) -> list[str]:
    """Return the custom roles that have not opted in. On any node, they may expect all nodes in the play."""
    custom = (system for system in settings.systems if not system.is_bundled)
    return [system.name for system in custom if not any(group.pull for group in system.groups.values())]


def _list_servers(settings: Settings, job: SetupJob) -> set[str]:
    """Return the nodes that others depend on, which must be configured first."""
    login, first = login_node(job.cluster), get_active_nodes(job)[:1]
    return {
        *get_nodes_to_notify(job, settings),
        *list_home_holders(settings, job.cluster),
        *(node.name for node in (login, *first) if node),
    }


def _find_kind_obstacle(settings: Settings, kind: str) -> str:
    for group in settings.expand_groups(kind):
        system = settings.catalog.groups.get(group)
        if not (system and system.groups[group].pull):
            return f"group {group} does not support pull mode"
    variables = convert_variables(
        settings.kind_vars.get(kind, {}), folders=settings.role_folders, without=settings.unused_software
    )
    if variables.get("common_reboot"):
        return "common_reboot would interrupt the run"
    for name, value in variables.items():
        if name.startswith("ansible_"):
            return f"{name} works only in push mode"
        for text in _list_strings(value):
            if _JINJA_RE.search(text):
                return f"{name} contains a Jinja template"
            # Unlike pathlib, os.path does not raise on unknown users or long names.
            if text.startswith(("/", "~")) and os.path.isfile(os.path.expanduser(text)):  # noqa: PTH111, PTH113
                return f"{name} names a local file"
    return ""


def _list_strings(value: Json) -> list[str]:
    if isinstance(value, Mapping):
        value = [*value.values()]
    if isinstance(value, list | tuple):
        return [text for item in value for text in _list_strings(item)]
    return [value] if isinstance(value, str) else []


def _assign_canaries(workers: Sequence[NodeRecord], probes: Mapping[str, _Probe]) -> dict[str, str]:
    """Map all but one of each set of similar workers to that one.

    Controllers assume the canary's size until the others report theirs, so it has the least memory.
    """
    similar = defaultdict(list)
    for node in workers:
        similar[node.kind, node.spec.flavor, node.spec.image_id, probes[node.name].shape].append(node.name)
    pulling: dict[str, str] = {}
    for names in similar.values():
        canary = min(names, key=lambda name: probes[name].memory)
        pulling |= {name: canary for name in names if name != canary}
    return pulling
