"""Follows the Ansible run on one worker. Its events are untrusted, and count only for that worker."""

from __future__ import annotations

import sys
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any, NotRequired, TypeAlias, TypedDict, cast

from elasticluster._util.replies import Line
from elasticluster.engine.events import Listener, TaskDone, TaskStarted, TaskStatus, Warned
from elasticluster.model import Failure, Json, Layer
from elasticluster.naming import printable
from elasticluster.setup.events import PlaybookEvents, explain_exit
from elasticluster.setup.pull.sessions import Conversation
from elasticluster.setup.systems import System

_MAX_NAME = 300  # characters of a task's name
_CANNOT_START = "Ansible did not start on the node ({}); set setup_mode=push to configure it from here"

_Name: TypeAlias = Annotated[Line, lambda text: text[:_MAX_NAME]]


class _Started(TypedDict):
    step: Line
    play: NotRequired[_Name]
    task: NotRequired[_Name]
    role: NotRequired[_Name]


class _Done(TypedDict):
    step: Line
    task: _Name
    status: TaskStatus
    began: NotRequired[float]
    ended: float


class _Release(TypedDict):
    release: dict[Line, Line]


class _Facts(TypedDict):
    facts: dict[str, Json]


class _Warning(TypedDict):
    text: Line


class _Summary(TypedDict):
    messages: dict[str, Json]


class _Totals(TypedDict):
    changed: int
    failures: int
    unreachable: int


class _End(TypedDict):
    nodes: dict[str, _Totals]
    checks: dict[str, dict[str, Json]]
    warnings: dict[Line, Line]


class _Exit(TypedDict):
    status: int
    errors: bytes
    output: bytes


_PASSED_ON: dict[str, Json] = {"play": dict[str, Json], "warning": _Warning, "summary": _Summary}


@dataclass(frozen=True, kw_only=True)
class Shared:
    """What the runs of one batch have in common.

    Attributes:
        runtime: the archive, for workers that cannot download it.
        source: its size and checksum, and the address of the node that serves it.
        steps: the tasks that any worker has started. Each is announced once, as in a pushed run.
    """

    emit: Listener
    runtime: bytes
    source: Mapping[str, Json]
    steps: set[str] = field(default_factory=set)


class WorkerRun(Conversation):
    """Turns a worker's events into those that a pushed run would have reported.

    Attributes:
        events: what the worker has reported about itself.
        failure: why the worker has failed, once the run has ended.
    """

    patience = 1800 + 300  # the playbook's limit for one task, and a margin

    def __init__(
        self, node: str, systems: Sequence[System], shared: Shared, data: bytes, variables: Json
    ) -> None:
        super().__init__(node, "run", data, node=node, variables=variables, runtime=shared.source)
        self.events = PlaybookEvents()
        self.failure: Failure | None = None
        self._shared, self._systems = shared, systems
        self._steps: dict[str, str] = {}  # by the worker's own task ID
        self._counts: Counter[str] = Counter()
        self._task, self._step = "Start Ansible on the node", ""
        self._exit_reason = ""
        self._uploaded = False

    def receive(self, event: Mapping[str, Any]) -> bytes:
        if event.get("node", self.node) != self.node:
            raise self.reject("it describes another node")
        match event["event"]:
            case "upload" if not self._uploaded:
                self._uploaded = True
                return self._shared.runtime
            case "task":
                self._start_task(self.decode(_Started, event))
            case "done":
                self._finish_task(event)
            case "os":
                self.events.os_releases[self.node] = self.decode(_Release, event)["release"]
            case "facts":
                self._store_facts(self.decode(_Facts, event)["facts"])
            case "play" | "warning" | "summary" as name:
                fields = self.decode(_PASSED_ON[name], event)
                self.events.handle({**fields, "event": name, "node": self.node}, self._shared.emit)
            case "end":
                self._store_results(self.decode(_End, event))
            case "exit":
                self._handle_exit(self.decode(_Exit, event))
        return b""

    def close(self, problem: str) -> None:
        super().close(problem)
        if self.events.ended and not self.events.has_failed(self.node):
            return
        self.failure = self.events.failures.get(self.node)
        if self.events.ended:
            return
        if not self._exit_reason:
            status, message = TaskStatus.UNREACHABLE, f"the SSH session ended early: {problem}"
        elif self.events.playing:
            status, message = TaskStatus.FAILED, f"Ansible exited early: {self._exit_reason}"
        else:
            status, message = TaskStatus.FAILED, _CANNOT_START.format(self._exit_reason)
        self.failure = Failure(layer=Layer.SETUP, message=printable(f"task '{self._task}': {message}"))
        self._shared.emit(TaskDone(self.node, self._task, status, printable(message), self._step))

    def _start_task(self, event: _Started) -> None:
        play, self._task, role = event.get("play", ""), event.get("task", ""), event.get("role", "")
        self._counts[self._task] += 1
        self._step = self._steps[event["step"]] = f"pull {self._counts[self._task]} {self._task}"
        if self._step not in self._shared.steps:
            self._shared.steps.add(self._step)
            # The controllers' checks come later, so these must not advance the progress to them.
            self._shared.emit(TaskStarted(play, self._task, step=self._step, role=role))

    def _finish_task(self, event: Mapping[str, Any]) -> None:
        done = self.decode(_Done, event)
        now, seconds = time.monotonic(), done["ended"] - (done.get("began") or done["ended"])
        local = {  # the worker's monotonic clock has another origin
            "node": self.node,
            "task": done["task"],
            "step": self._steps.get(done["step"], ""),
            "began": now - seconds if 0 <= seconds <= self.patience else None,
            "ended": now,
        }
        self.events.handle({**event, **local}, self._shared.emit)

    def _store_facts(self, facts: Mapping[str, Json]) -> None:
        names = (name for system in self._systems for name in system.shared_facts if name in facts)
        self.events.facts.setdefault(self.node, {}).update({name: facts[name] for name in names})

    def _store_results(self, event: _End) -> None:
        if not (totals := event["nodes"].get(self.node)):
            raise self.reject("it has no totals for the node")
        if (totals["failures"] or totals["unreachable"]) and self.node not in self.events.failures:
            raise self.reject("it counts a failure without naming the task")
        # Only a controller can tell whether a worker runs jobs.
        groups = {group for system in self._systems for group in system.groups.keys() - {*system.runs_jobs}}
        checks = {
            group: {self.node: str(results[self.node] or "")}
            for group, results in event["checks"].items()
            if group in groups and self.node in results
        }
        for subject, text in event["warnings"].items():
            if subject.partition(":")[0] == self.node:
                self._shared.emit(Warned(f"{subject}: {text}"))
        self.events.nodes = {self.node: cast("dict[str, int]", totals)}
        self.events.checks, self.events.ended = checks, True

    def _handle_exit(self, event: _Exit) -> None:
        self._exit_reason = explain_exit(event["errors"].decode(), event["status"])
        lines = event["output"].decode().expandtabs().splitlines()  # only with -v, as in a pushed run
        sys.stderr.writelines(f"{printable(line)}\n" for line in lines)
