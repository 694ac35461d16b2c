"""Progress output on stderr: a live display on terminals, plain lines otherwise."""

from __future__ import annotations

import contextlib
import sys
from collections.abc import Iterator
from functools import partial

from elasticluster.cli.command import say
from elasticluster.engine.events import (
    Event,
    Listener,
    NodeDone,
    Notice,
    Phase,
    PhaseEnded,
    PhaseStarted,
    TaskDone,
    TaskStarted,
    TaskStatus,
    Warned,
)

_TITLES = {
    Phase.PREFLIGHT: "Running preflight checks",
    Phase.CREATE: "Creating {total} nodes",
    Phase.BOOT: "Waiting for {total} nodes to boot",
    Phase.CONNECT: "Connecting to {total} nodes",
    Phase.SETUP: "Configuring {total} nodes",
    Phase.CAPTURE: "Creating images of {total} nodes",
    Phase.LEAVE: "Draining {total} nodes",
    Phase.PAUSE: "Stopping {total} nodes",
    Phase.STOP: "Destroying {total} nodes",
    Phase.RELEASE: "Deleting shared resources",
}
_FAILURE_STATUSES = (TaskStatus.FAILED, TaskStatus.UNREACHABLE)


@contextlib.contextmanager
def show_progress(verbosity: int) -> Iterator[Listener]:
    """Yield a listener that displays events. Verbose mode uses plain lines, since Ansible also prints."""
    if sys.stderr.isatty() and not verbosity:
        from elasticluster.cli.live import Live

        live = Live()
        with live.progress:
            yield live.show
    else:
        yield partial(_print_event, verbosity)


def title(event: PhaseStarted) -> str:
    text = _TITLES[event.phase].format(total=event.total)
    return text.replace("1 nodes", "1 node") if event.total == 1 else text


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


def _print_event(verbosity: int, event: Event) -> None:
    match event:
        case PhaseStarted(_, total) if total:
            say(f"{title(event)} …")
        case TaskStarted(_, task) if verbosity:
            say(f"  {task}")
        case PhaseEnded(phase, seconds) if verbosity:
            say(f"  ({phase}: {seconds:.1f} s)")
        case _:
            if text := message(event):
                say(text)
