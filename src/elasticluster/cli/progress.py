"""Format progress events as plain lines."""

from __future__ import annotations

import sys
from datetime import timedelta

from elasticluster.cli.streams import say
from elasticluster.engine.events import (
    Event,
    NodeDone,
    Notice,
    Phase,
    PhaseEnded,
    PhaseStarted,
    TaskDone,
    TaskStarted,
    TaskStatus,
    Transferred,
    Warned,
)
from elasticluster.engine.meter import format_bytes
from elasticluster.naming import printable

_TITLES = {
    Phase.PREFLIGHT: "Running preflight checks",
    Phase.CREATE: "Creating {total} nodes",
    Phase.BOOT: "Waiting for {total} nodes to boot",
    Phase.CONNECT: "Connecting to {total} nodes",
    Phase.SETUP: "Configuring {total} nodes",
    Phase.CAPTURE: "Creating images of {total} nodes",
    Phase.LEAVE: "Draining {total} nodes",
    Phase.PAUSE: "Stopping {total} nodes",
    Phase.STOP: "Removing {total} nodes",
    Phase.RELEASE: "Deleting shared resources",
}
_FAILURE_STATUSES = (TaskStatus.FAILED, TaskStatus.UNREACHABLE)
_TRANSFER_EVENTS_PER_LINE = 10


def title(event: PhaseStarted) -> str:
    text = _TITLES[event.phase].format(total=event.total)
    return text.replace("1 nodes", "1 node") if event.total == 1 else text


def format_stage(task: TaskStarted) -> str:
    if task.role == "common":
        return "Preparing the nodes"
    return f"{'Checking' if task.checking else 'Setting up'} {printable(task.role)}" if task.role else ""


def format_transfer(event: Transferred) -> str:
    rate = event.done / event.seconds if event.seconds else 0
    text = f"{event.done * 100 // event.total}% of {format_bytes(event.total)}, {format_bytes(rate)}/s"
    if event.ended or not rate or event.done * 100 < event.total:  # too early for an estimate
        return text
    return f"{text}, {timedelta(seconds=round((event.total - event.done) / rate))} left"


def _print_transfer(event: Transferred) -> None:
    """Keep one line up to date on a terminal; otherwise, print a line now and then."""
    if sys.stderr.isatty():
        sys.stderr.write(f"\r  {format_transfer(event)}\x1b[K" + ("\n" if event.ended else ""))
        sys.stderr.flush()
    elif event.ended or event.number % _TRANSFER_EVENTS_PER_LINE == 1:
        say(f"  {format_transfer(event)}")


def is_failure(event: Event) -> bool:
    return isinstance(event, NodeDone | TaskDone) and bool(message(event))


def message(event: Event) -> str:
    """Return the text to show for an event at any verbosity, or an empty string."""
    match event:
        case Notice(text):
            return text
        case Warned(text):
            return f"WARNING: {text}"
        case NodeDone(_, node, problem) if problem:
            return f"  {node}: {problem}"
        case TaskDone(node, task, status, problem) if status in _FAILURE_STATUSES:
            return f"  {node}: {task}: {problem or status}"
        case _:
            return ""


def print_event(verbosity: int, event: Event) -> None:
    match event:
        case PhaseStarted(_, total) if total:
            say(f"{title(event)} …")
        case TaskStarted(_, task) if verbosity:
            say(f"  {task}")
        case PhaseEnded(phase, seconds) if verbosity:
            say(f"  ({phase}: {seconds:.1f} s)")
        case Transferred():
            _print_transfer(event)
        case _:
            if text := message(event):
                say(text)


class Lines:
    """Prints a line for each phase and for each stage of the setup."""

    def __init__(self, verbosity: int, *, failures: bool = True) -> None:
        self._verbosity = verbosity
        self._shows_failures = failures
        self._stages = {""}

    def show(self, event: Event) -> None:
        if isinstance(event, TaskStarted) and event.progress and format_stage(event) not in self._stages:
            self._stages.add(format_stage(event))
            say(f"  {format_stage(event)} …")
        if self._shows_failures or not is_failure(event):
            print_event(self._verbosity, event)
