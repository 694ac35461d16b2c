"""Has a batch of workers configure themselves while the local Ansible run pauses."""

from __future__ import annotations

import hashlib
import json
import logging
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Annotated, Any, TypedDict

from elasticluster._util.replies import within
from elasticluster.engine.events import Listener
from elasticluster.engine.ports import SetupJob
from elasticluster.model import Failure, Json, Layer, NodeRecord
from elasticluster.naming import format_names
from elasticluster.setup.causes import CONTROLLER_FAILED
from elasticluster.setup.events import PlaybookEvents
from elasticluster.setup.inventory import get_active_nodes, group_members
from elasticluster.setup.pull.choice import Choice, report_obstacle
from elasticluster.setup.pull.payload import COMMON_FACTS, Payloads
from elasticluster.setup.pull.runtime import build_runtime
from elasticluster.setup.pull.sessions import Conversation, Sessions, open_sessions
from elasticluster.setup.pull.worker import Shared, WorkerRun
from elasticluster.setup.settings import PLAYBOOKS, Settings
from elasticluster.setup.systems import System

_log = logging.getLogger("elasticluster")


class _Serving(TypedDict):
    port: Annotated[int, within(1, 65535)]


class _Server(Conversation):
    """Serves the runtime within the cluster, so that it crosses the user's uplink only once."""

    patience = float("inf")

    def __init__(self, node: NodeRecord, runtime: bytes) -> None:
        super().__init__(node.name, "serve", runtime, address=node.private_ip)
        self.address: tuple[Json, int] | None = None

    def receive(self, event: Mapping[str, Any]) -> bytes:
        self.address = self.request["address"], self.decode(_Serving, event)["port"]
        return b""


class Batch:
    """The workers that configure themselves in one setup, and what they report.

    Attributes:
        pushed: the nodes of the local Ansible run.
        environment: additions to that run's environment.
        abandoned: whether no worker was started, so that the caller must push to all nodes.
    """

    def __init__(self, directory: Path, settings: Settings, job: SetupJob, choice: Choice) -> None:
        self._directory, self._settings, self._job = directory, settings, job
        self._nodes = {node.name: node for node in get_active_nodes(job)}
        self._workers = [self._nodes[name] for name in choice.pulling]
        self._canaries = choice.pulling
        self._members = group_members([*self._nodes.values()], settings)
        self._systems = {
            kind: settings.catalog.find_systems(settings.expand_groups(kind))
            for kind in {node.kind for node in self._workers}
        }
        self._runs: list[WorkerRun] | None = None
        self._variables = directory / "variables.json"
        self._write_variables({"elasticluster_pending": choice.pulling}, {})
        shared = [name for system in settings.systems for name in system.shared_facts]
        self.pushed, self.abandoned = choice.pushed, False
        self.environment = {
            "ANSIBLE_VARS_PLUGINS": str(PLAYBOOKS / "pull" / "variables"),
            "ANSIBLE_RUN_VARS_PLUGINS": "demand",
            "ELASTICLUSTER_VARIABLES": str(self._variables),
            "ELASTICLUSTER_SHARED_FACTS": " ".join([*COMMON_FACTS, *shared]),
        }

    def run(self, events: PlaybookEvents, survivors: Collection[str], emit: Listener) -> None:
        """Configure the workers, add their outcomes to `events`, and pass their facts to the local run."""
        workers = []
        for node in self._workers:
            if controller := self._find_lost_controller(self._systems[node.kind], survivors):
                events.failures[node.name] = Failure(
                    layer=Layer.SETUP, message=CONTROLLER_FAILED.format(controller)
                )
            else:
                workers.append(node)
        if lost := self._find_lost_canaries(workers, events, survivors):
            text = f"Setup mode: push, because {format_names(lost)} failed before reporting a size."
            report_obstacle(self._settings, emit, text)
            workers, self.abandoned = [], True
        facts = {name: events.facts.get(name, {}) for name in survivors}
        self._runs = self._configure(workers, facts, emit) if workers else []
        for run in self._runs:
            events.os_releases |= run.events.os_releases
            events.failures |= {run.node: run.failure} if run.failure else {}
            for message in run.events.summary:
                events.summary.setdefault(message, []).append(run.node)
        systems = {system.name: system for systems in self._systems.values() for system in systems}
        self._write_variables(
            {
                "elasticluster_peers": [run.node for run in self._runs if not run.failure],
                "elasticluster_admitting": {name: self._list_informed(s) for name, s in systems.items()},
            },
            {run.node: run.events.facts.get(run.node, {}) for run in self._runs},
        )

    def finish(self, events: PlaybookEvents, emit: Listener) -> None:
        """Add the workers' totals and checks to those of the local run, which has exited."""
        if self._runs is None and events.ended:  # all pushed nodes failed, so Ansible never paused
            events.summary, events.left = {}, ()
            self.run(events, (), emit)
            events.emit_summary(emit)
        runs = self._runs or ()
        events.nodes = {
            **events.nodes,
            **{run.node: run.events.nodes[run.node] for run in runs if run.events.ended},
        }
        for run in runs:
            for group, results in run.events.checks.items():
                merged = events.checks.setdefault(group, {})
                merged[run.node] = merged.get(run.node) or results[run.node]  # either may have failed

    def _find_lost_controller(self, systems: Sequence[System], survivors: Collection[str]) -> str:
        needed = (system for system in systems if system.has_controller and system.kind != "monitoring")
        controllers = (name for system in needed for name in self._members[system.answers][:1])
        return next((name for name in controllers if name in self.pushed and name not in survivors), "")

    def _find_lost_canaries(
        self, workers: Sequence[NodeRecord], events: PlaybookEvents, survivors: Collection[str]
    ) -> list[str]:
        """Return the canaries that left a controller to guess. It may reject workers that are smaller."""
        lost = []
        for name in sorted({self._canaries[node.name] for node in workers}.difference(survivors)):
            systems = self._systems[self._nodes[name].kind]
            needed = {fact for system in systems if system.has_controller for fact in system.shared_facts}
            if needed - events.facts.get(name, {}).keys():
                lost.append(name)
        return lost

    def _list_informed(self, system: System) -> list[str]:
        controllers = self._members[system.answers][:1] if system.has_controller else []
        return [*controllers, *(name for group in system.informed for name in self._members[group])]

    def _configure(
        self, workers: Sequence[NodeRecord], facts: Mapping[str, Mapping[str, Json]], emit: Listener
    ) -> list[WorkerRun]:
        runtime, payloads = build_runtime(), Payloads(self._settings, self._job, facts)
        servers = [self._nodes[name] for name in facts if self._nodes[name].private_ip][:1]
        names = {node.name for node in (*servers, *workers)}
        with open_sessions(self._directory / "workers", self._settings, self._job, names) as sessions:
            source = {
                "size": len(runtime),
                "sha256": hashlib.sha256(runtime).hexdigest(),
                "server": _serve(sessions, servers[0], runtime) if servers else None,
            }
            shared = Shared(emit=emit, runtime=runtime, source=source)
            runs = [
                WorkerRun(
                    node.name,
                    self._systems[node.kind],
                    shared,
                    payloads.get_kind_data(node.kind, node.name),
                    payloads.get_node_variables(node.name),
                )
                for node in workers
            ]
            sessions.run(runs)
        return runs

    def _write_variables(self, for_all: Json, by_host: Json) -> None:
        new = self._variables.with_suffix(".new")
        new.write_text(json.dumps({"all": for_all, "hosts": by_host}), encoding="utf-8")
        new.replace(self._variables)


def _serve(sessions: Sessions, node: NodeRecord, runtime: bytes) -> Json:
    server = _Server(node, runtime)
    sessions.run([server], until=lambda: server.address)
    if not server.address:
        _log.info(
            "Uploading Ansible to each worker, because %s cannot serve it: %r", node.name, server.problem
        )
    return server.address
