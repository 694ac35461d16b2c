"""The text of progress events, for displays and logs."""

from __future__ import annotations

from elasticluster.engine.events import (
    Event,
    NodeDone,
    Notice,
    Phase,
    PhaseStarted,
    TaskDone,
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
    Phase.STOP: "Removing {total} nodes",
    Phase.RELEASE: "Deleting shared resources",
}
_FAILURE_STATUSES = (TaskStatus.FAILED, TaskStatus.UNREACHABLE)
_TRANSFER_EVENTS_PER_LINE = 10


def title(event: PhaseStarted) -> str:
    text = _TITLES[event.phase].format(total=event.total)
    return text.replace("1 nodes", "1 node") if event.total == 1 else text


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
