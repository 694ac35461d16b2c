"""Format a trace as text or JSON for ``list-nodes --timings``."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any, TypeAlias

from elasticluster.cli.render import format_table
from elasticluster.engine.events import Phase
from elasticluster.engine.progress.timeline import Step, Trace
from elasticluster.naming import printable

_MAX_NODES = 20
"""Maximum number of rows in the node table. Larger clusters show only their slowest nodes."""

_MAX_TASKS = 15  # only the slowest get a bar
_MIN_BAR_WIDTH = 10
_TIE_SECONDS = 0.1  # no slowest node is shown if all finish within this interval

_TITLES: Mapping[str, str] = {
    Phase.CREATE: "created",
    Phase.BOOT: "booted",
    Phase.CONNECT: "reachable",
    Phase.SETUP: "set up",
    Phase.LEAVE: "drained",
    Phase.PAUSE: "paused",
    Phase.STOP: "destroyed",
}

Arrivals: TypeAlias = dict[str, dict[str, float | None]]


@dataclass(frozen=True, slots=True)
class _Bar:
    name: str
    start: float
    end: float
    slowest: str
    unfinished: bool = False


def text(trace: Trace, width: int) -> str:
    blocks = (
        _format_header(trace),
        *_format_nodes(trace),
        *_format_waterfall(trace, width),
        *_format_calls(trace),
        _format_totals(trace),
    )
    return "\n\n".join(blocks)


def data(trace: Trace) -> dict[str, Any]:
    return asdict(trace) | {
        "nodes": _get_phase_end_times(trace),
        "calls_by_verb": {
            verb: {"count": count, "failed": failed, "seconds": round(seconds, 3)}
            for verb, count, failed, seconds in _summarize_calls(trace)
        },
        "task_steps": len(trace.steps),
        "host_tasks": _count_host_tasks(trace),
    }


def _format_header(trace: Trace) -> str:
    when = datetime.fromtimestamp(trace.started).astimezone().isoformat(" ", "seconds")
    head = f"{trace.action} of {when}: {trace.seconds:.1f} s"
    if not trace.complete:
        return f"{head} so far; still running, or killed"
    return f"{head}, ended by {trace.error}" if trace.error else head


# -- nodes -----------------------------------------------------------------------------------------


def _get_phase_end_times(trace: Trace) -> Arrivals:
    """Return ``{node: {phase: end time in seconds}}``. The time is None if the node failed that phase.

    The setup phase ends for all nodes at once, so the end of each node's last task is used instead.
    """
    nodes: Arrivals = {}
    for arrival in trace.arrivals:
        nodes.setdefault(arrival.node, {})[arrival.phase] = None if arrival.failed else arrival.at
    for step in trace.steps:
        for task in step.hosts:
            if nodes.get(task.host, {}).get(Phase.SETUP) is not None:
                nodes[task.host] |= {Phase.SETUP: task.end}
    return nodes


def _format_nodes(trace: Trace) -> Iterator[str]:
    nodes = _get_phase_end_times(trace)
    phases = [phase for phase in _TITLES if any(phase in ends for ends in nodes.values())]
    if not phases:
        return
    last = {  # failed nodes count as the slowest
        name: max(float("inf") if at is None else at for at in ends.values()) for name, ends in nodes.items()
    }
    slowest = sorted(nodes, key=last.__getitem__, reverse=True)[:_MAX_NODES]
    rows = [[name, *(_format_cell(nodes[name], phase) for phase in phases)] for name in sorted(slowest)]
    yield format_table([["seconds until", *(_TITLES[phase] for phase in phases)], *rows], str.rjust)
    if len(nodes) > _MAX_NODES:
        yield f"These are the {_MAX_NODES} slowest of {len(nodes)} nodes; `--json` has all."


def _format_cell(ends: Mapping[str, float | None], phase: str) -> str:
    if phase not in ends:
        return "-"
    at = ends[phase]
    return "failed" if at is None else f"{at:.1f}"


# -- waterfall -------------------------------------------------------------------------------------


def _format_waterfall(trace: Trace, width: int) -> Iterator[str]:
    tasks = sorted(_build_step_bars(trace), key=lambda bar: (not bar.unfinished, bar.start - bar.end))
    bars = sorted([*_build_phase_bars(trace), *tasks[:_MAX_TASKS]], key=lambda bar: bar.start)
    yield _format_bars(bars, trace, width)
    if len(tasks) > _MAX_TASKS:
        yield f"These are the {_MAX_TASKS} slowest of {len(tasks)} tasks; `--json` has all."


def _format_bars(bars: list[_Bar], trace: Trace, width: int) -> str:
    slowest = max((len(bar.slowest) for bar in bars), default=0)
    longest = max((len(bar.name) for bar in bars), default=0)
    available = width - slowest - len("seconds") - 3 * len("  ")
    name = min(longest, max(available - _MIN_BAR_WIDTH, _MIN_BAR_WIDTH), width * 2 // 5)
    length = max(available - name, _MIN_BAR_WIDTH)
    scale = "0" + f"{trace.seconds:.1f} s".rjust(length - 1)
    rows = [["", scale, "seconds", "slowest" if slowest else ""]]
    for bar in bars:
        label, *continued = textwrap.wrap(bar.name, name, subsequent_indent="    ") or [""]
        seconds = f"{bar.end - bar.start:7.1f}"
        rows.append([label, _draw_bar(bar, trace.seconds, length), seconds, bar.slowest])
        rows.extend([line, "", "", ""] for line in continued)
    return format_table(rows)


def _build_phase_bars(trace: Trace) -> Iterator[_Bar]:
    for phase in trace.phases:
        done = [arrival for arrival in trace.arrivals if arrival.phase == phase.name and not arrival.failed]
        tied = not done or done[-1].at - done[0].at < _TIE_SECONDS
        slowest = "" if tied else done[-1].node
        yield _Bar(phase.name, phase.start, trace.seconds if phase.end is None else phase.end, slowest)


def _build_step_bars(trace: Trace) -> Iterator[_Bar]:
    aborted = any(phase.end is None for phase in trace.phases)
    for step in trace.steps:
        hung = aborted and step is trace.steps[-1] and not step.hosts
        end = trace.seconds if hung else step.end
        yield _Bar(f"  {printable(step.task)}", step.start, end, _slowest_host(step), unfinished=hung)


def _slowest_host(step: Step) -> str:
    if not step.hosts:
        return ""
    slowest = max(step.hosts, key=lambda host: host.seconds)
    return f"{slowest.host} {slowest.seconds:.1f}"


def _draw_bar(bar: _Bar, seconds: float, length: int) -> str:
    scale = length / seconds if seconds else 0.0
    left = min(round(bar.start * scale), length - 1)
    right = min(max(round(bar.end * scale), left + 1), length)
    return ("#" * (right - left)).rjust(right).ljust(length)


# -- sums ------------------------------------------------------------------------------------------


def _summarize_calls(trace: Trace) -> list[tuple[str, int, int, float]]:
    """Return ``(verb, calls, failures, total seconds)`` rows, slowest first."""
    sums: dict[str, tuple[int, int, float]] = {}
    for call in trace.calls:
        count, failed, seconds = sums.get(call.verb, (0, 0, 0.0))
        sums[call.verb] = count + 1, failed + call.failed, seconds + call.seconds
    return sorted(((verb, *rest) for verb, rest in sums.items()), key=lambda row: row[3], reverse=True)


def _format_calls(trace: Trace) -> Iterator[str]:
    if trace.calls:
        rows = [
            [printable(verb), str(count), str(failed), f"{seconds:.1f}"]
            for verb, count, failed, seconds in _summarize_calls(trace)
        ]
        yield format_table([["cloud call", "count", "failed", "seconds"], *rows], str.rjust)


def _format_totals(trace: Trace) -> str:
    cpu = "" if trace.cpu_seconds is None else f"; {trace.cpu_seconds:.1f} s of local CPU time"
    steps = f"{len(trace.steps)} tasks, {_count_host_tasks(trace)} task runs"
    return f"total: {trace.seconds:.1f} s; {len(trace.calls)} calls; {steps}{cpu}"


def _count_host_tasks(trace: Trace) -> int:
    return sum(len(step.hosts) for step in trace.steps)
