"""Progress events emitted by the engine and its adapters.

Listeners may be called from worker threads, but never concurrently.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TypeAlias


class Phase(StrEnum):
    """A stage of a cluster operation. `start` runs PREFLIGHT through SETUP, in order."""

    PREFLIGHT = "preflight"
    CREATE = "create"
    BOOT = "boot"
    CONNECT = "connect"
    SETUP = "setup"
    CAPTURE = "capture"
    LEAVE = "leave"
    PAUSE = "pause"
    STOP = "stop"
    RELEASE = "release"


@dataclass(frozen=True, slots=True)
class PhaseStarted:
    phase: Phase
    total: int


@dataclass(frozen=True, slots=True)
class NodeDone:
    """A node finished a phase. `message` holds the error and is empty on success."""

    phase: Phase
    node: str
    message: str = ""


@dataclass(frozen=True, slots=True)
class PhaseEnded:
    phase: Phase
    seconds: float


@dataclass(frozen=True, slots=True)
class TaskStarted:
    """The setup tool started a task.

    Attributes:
        play: the name of the enclosing play.
        task: the task name.
        step: an optional ID that distinguishes tasks with the same name.
        at: the start time from :func:`time.monotonic`; None means now.
        role: the outermost role that the task runs under, usually a system's name; empty outside roles.
        checking: whether the task is part of that role's health check.
        progress: the estimated fraction of the setup that is complete, or None if unknown.
    """

    play: str
    task: str
    step: str = field(default="", compare=False)
    at: float | None = field(default=None, compare=False)
    role: str = field(default="", compare=False)
    checking: bool = field(default=False, compare=False)
    progress: float | None = field(default=None, compare=False)


class TaskStatus(StrEnum):
    """The outcome of a task on one node."""

    OK = "ok"
    CHANGED = "changed"
    SKIPPED = "skipped"
    FAILED = "failed"
    UNREACHABLE = "unreachable"


@dataclass(frozen=True, slots=True)
class TaskDone:
    """A task finished on one node.

    Attributes:
        node: name of the node.
        task: the task's name.
        status: the outcome.
        message: the error message, if the task failed.
        step: as in :class:`TaskStarted`.
        began: the monotonic start time on this node; None means :attr:`TaskStarted.at`.
        ended: the monotonic end time; None means now.
        output: the task's output, if it failed.
    """

    node: str
    task: str
    status: TaskStatus
    message: str = ""
    step: str = field(default="", compare=False)
    began: float | None = field(default=None, compare=False)
    ended: float | None = field(default=None, compare=False)
    output: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class Notice:
    """An informational message, for example that a slow step is starting or a default was applied."""

    text: str


@dataclass(frozen=True, slots=True)
class Warned:
    """A warning that does not stop the operation."""

    text: str


@dataclass(frozen=True, slots=True)
class NotApplied(Warned):
    """A warning that a setting is not in effect, although a later setup can apply it.

    Attributes:
        setting: its name. A pattern such as ``*_var_spark_*`` stands for the matching keys that were edited,
            so that there is only the warning if the user has edited none.
    """

    setting: str


@dataclass(frozen=True, slots=True)
class Transferred:
    """The progress of a file transfer, emitted about once a second. Short transfers emit none.

    Attributes:
        done: the bytes transferred so far.
        total: the bytes to transfer.
        seconds: the time since the transfer began.
        number: counts the transfer's events, from 1.
        ended: whether this is the last event. If `done` is less than `total`, the transfer failed.
    """

    done: int
    total: int
    seconds: float
    number: int
    ended: bool = False


Event: TypeAlias = (
    PhaseStarted | NodeDone | PhaseEnded | TaskStarted | TaskDone | Notice | Warned | Transferred
)

Listener: TypeAlias = Callable[[Event], None]


def ignore(_event: Event) -> None: ...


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
    Phase.RELEASE: "Deleting the cluster's remaining resources",
}
_FAILURE_STATUSES = (TaskStatus.FAILED, TaskStatus.UNREACHABLE)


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
