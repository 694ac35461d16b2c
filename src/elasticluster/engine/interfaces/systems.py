"""Status types for a cluster's services: workers, partitions and stored data."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from typing import TypeAlias

from elasticluster._util.remote import RemoteCommand
from elasticluster.engine.interfaces.holds import HeldJob
from elasticluster.model import Json

SizeLookup: TypeAlias = Callable[[str], Mapping[str, Json] | None]
"""A function that returns what is known of a node kind's flavor, or None if the cluster lacks that kind."""

Ask: TypeAlias = Callable[[str, RemoteCommand | str], str]
"""A function ``(node_name, command)`` that runs a command on a node and returns its stdout.

A string goes to the login shell. The function raises :class:`~elasticluster.exceptions.ReadinessError` if the
node does not answer in time, or the command fails.
"""

BATCH = "batch"
"""The service class of batch schedulers."""

HOME = "/home"

UP = "up"
"""State of a partition that accepts and starts jobs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Partition:
    """A scheduler partition (queue).

    Attributes:
        state: :data:`UP` or a scheduler-specific state.
        running: the number of running jobs.
        pending: the number of queued jobs.
    """

    name: str
    state: str
    running: int = 0
    pending: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Worker:
    """A node that executes jobs, as the scheduler sees it.

    Attributes:
        state: the scheduler-specific state, such as ``idle``, ``allocated`` or ``drained``.
        usable: whether the node can run jobs, even if it is currently busy.
        reason: the scheduler's explanation if the node is unusable; may be empty.
    """

    state: str
    usable: bool
    reason: str = ""

    def __str__(self) -> str:
        return f"{self.state}: {self.reason}" if self.reason else self.state


@dataclass(frozen=True, slots=True, kw_only=True)
class SystemStatus:
    """The status of a scheduler, file system or other service.

    Attributes:
        name: the service name, such as ``slurm``.
        kind: the service class, such as ``batch`` or ``storage``.
        workers: the nodes that should execute jobs, by name.
        partitions: the partitions, in the order reported.
        problems: other problems, one line each.
        notes: informational lines, such as disk usage.
        error: why the status query failed; empty on success.
        held_jobs: the jobs that ElastiCluster keeps from restarting.
    """

    name: str
    kind: str = BATCH
    workers: Mapping[str, Worker] = field(default_factory=dict)
    partitions: tuple[Partition, ...] = ()
    problems: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    error: str = ""
    held_jobs: tuple[HeldJob, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredData:
    """Describes data that a service stores on the nodes' local disks.

    Attributes:
        description: a noun phrase for users, or :data:`HOME`.
        nodes: names of the nodes that hold it.
        movable: whether draining one of these nodes can move its share to the others.
    """

    description: str
    nodes: tuple[str, ...]
    movable: bool = False


def describe_data(found: Collection[StoredData], name: str) -> str:
    """Describe the data stored on the named node, or return an empty string if there is none."""
    return ", ".join(
        f"its share of {data.description}" if len(data.nodes) > 1 else data.description
        for data in found
        if name in data.nodes
    )
