"""Format progress events as plain lines."""

from __future__ import annotations

import sys
from datetime import timedelta

from elasticluster.cli.streams import say
from elasticluster.engine.events import (
    Event,
    PhaseEnded,
    PhaseStarted,
    TaskStarted,
    Transferred,
    is_failure,
    message,
    title,
)
from elasticluster.naming import format_bytes, printable

_TRANSFER_EVENTS_PER_LINE = 10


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
        if isinstance(event, PhaseStarted):
            self._stages = {""}
        if isinstance(event, TaskStarted) and event.progress and format_stage(event) not in self._stages:
            self._stages.add(format_stage(event))
            say(f"  {format_stage(event)} …")
        if self._shows_failures or not is_failure(event):
            print_event(self._verbosity, event)
