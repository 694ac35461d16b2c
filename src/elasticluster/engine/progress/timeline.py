"""Parse the trace files written by :mod:`.trace`, including truncated ones."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from elasticluster.engine.progress.trace import VERSION
from elasticluster.model import Json


@dataclass(frozen=True, slots=True)
class PhaseSpan:
    name: str
    nodes: int
    start: float
    end: float | None = None


@dataclass(frozen=True, slots=True)
class Arrival:
    """The time at which a node completed or failed a phase."""

    node: str
    phase: str
    at: float
    failed: bool


@dataclass(frozen=True, slots=True)
class Call:
    """A cloud API call. `verb` names the action without identifying the resource."""

    verb: str
    start: float
    seconds: float
    failed: bool


@dataclass(frozen=True, slots=True)
class HostTask:
    """The result of one setup task on one host. `status` is a ``TaskStatus`` value."""

    host: str
    start: float
    end: float
    status: str

    @property
    def seconds(self) -> float:
        return self.end - self.start


@dataclass(slots=True)
class Step:
    """A setup task and its results on all hosts."""

    play: str
    task: str
    start: float
    hosts: list[HostTask] = field(default_factory=list)

    @property
    def end(self) -> float:
        return max((task.end for task in self.hosts), default=self.start)


@dataclass(slots=True)
class Trace:
    """A recorded run. All times are seconds since the start of the run, except `started`.

    Attributes:
        action: the operation: ``start``, ``resume``, ``setup``, ``resize``, ``remove`` or ``pause``.
        started: the start time as a Unix timestamp.
        seconds: the duration, or the time of the last event if the run was killed.
        complete: whether the end of the run was recorded.
        error: the class name of the exception that ended the run, if any.
        cpu_seconds: CPU time used by this process and its children, or None if unknown.
        phases: phases, ordered by start time.
        arrivals: per-node phase completions, in chronological order.
        calls: cloud API calls, ordered by end time.
        steps: setup tasks, ordered by start time.
    """

    action: str
    started: float
    seconds: float = 0.0
    complete: bool = False
    error: str = ""
    cpu_seconds: float | None = None
    phases: list[PhaseSpan] = field(default_factory=list)
    arrivals: list[Arrival] = field(default_factory=list)
    calls: list[Call] = field(default_factory=list)
    steps: list[Step] = field(default_factory=list)


def read(path: str) -> Trace | None:
    try:
        lines = Path(path).read_text(encoding="utf-8").splitlines()
    except (OSError, UnicodeDecodeError):
        return None
    return _parse_trace(map(_parse_line, lines))


def _parse_line(line: str) -> Json:
    try:
        return json.loads(line)
    except ValueError:
        return None  # truncated because the process was killed


def _parse_trace(lines: Iterator[Json]) -> Trace | None:
    match next(lines, None):
        case {"version": int(version), "action": str(action), "started": float(started)}:
            trace = Trace(action, started)
        case _:
            return None
    if version != VERSION:
        return None
    steps: dict[int, Step] = {}
    for line in lines:
        _add_line(trace, steps, line)
    trace.steps = list(steps.values())
    trace.seconds = trace.seconds if trace.complete else max(_iter_timestamps(trace), default=0.0)
    return trace


def _add_line(trace: Trace, steps: dict[int, Step], line: Json) -> None:
    match line:
        case {"node": str(node), "phase": str(phase), "at": float(at), "failed": bool(failed)}:
            trace.arrivals.append(Arrival(node, phase, at, failed))
        case {"phase": str(phase), "nodes": int(nodes), "at": float(at)}:
            trace.phases.append(PhaseSpan(phase, nodes, at))
        case {"ended": str(phase), "at": float(at)} if trace.phases and trace.phases[-1].name == phase:
            trace.phases[-1] = replace(trace.phases[-1], end=at)
        case {"call": str(verb), "at": float(at), "seconds": float(seconds), "failed": bool(failed)}:
            trace.calls.append(Call(verb, at, seconds, failed))
        case {"step": int(number), "play": str(play), "task": str(task), "at": float(at)}:
            steps[number] = Step(play, task, at)
        case {"done": int(number), "hosts": list(hosts)} if number in steps:
            steps[number].hosts += _parse_host_tasks(hosts)
        case {"seconds": float(seconds), "cpu": float(cpu), "error": str(error)}:
            trace.seconds, trace.cpu_seconds, trace.error, trace.complete = seconds, cpu, error, True


def _parse_host_tasks(hosts: Iterable[Json]) -> Iterator[HostTask]:
    for entry in hosts:
        match entry:
            case [str(host), float(start), float(end), str(status)]:
                yield HostTask(host, start, end, status)


def _iter_timestamps(trace: Trace) -> Iterator[float]:
    yield from (phase.end or phase.start for phase in trace.phases)
    yield from (arrival.at for arrival in trace.arrivals)
    yield from (call.start + call.seconds for call in trace.calls)
    yield from (step.end for step in trace.steps)
