"""What the systems of a cluster say of themselves: their nodes, partitions and queues."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import TypeAlias

Ask: TypeAlias = Callable[[str, str], str]
"""Runs a shell command (2nd argument) on a node of that name (1st); returns its standard output.

It raises :class:`~elasticluster.exceptions.ReadinessError` if the node does not answer in time, or the
command fails.
"""

BATCH = "batch"
"""Class of the systems that run jobs."""

HOME = "/home"

UP = "up"
"""State of a partition that takes and starts jobs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Partition:
    """A part of the cluster with a queue of its own.

    Attributes:
        name: as the scheduler calls it.
        state: :data:`UP`, else as the scheduler names it.
        running: how many jobs run.
        pending: how many jobs wait.
    """

    name: str
    state: str
    running: int = 0
    pending: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Worker:
    """A node that executes jobs, as the scheduler sees it.

    Attributes:
        state: as the scheduler names it: ``idle``, ``allocated``, ``drained`` …
        usable: whether jobs are started there, now or as soon as it is free.
        reason: why not; empty if nothing is said.
    """

    state: str
    usable: bool
    reason: str = ""

    def __str__(self) -> str:
        return f"{self.state}: {self.reason}" if self.reason else self.state


@dataclass(frozen=True, slots=True, kw_only=True)
class SystemStatus:
    """How a system is: a batch system, a file system or another service.

    Attributes:
        name: which one it is: ``slurm``.
        kind: its class: ``batch``, ``storage`` …
        workers: the nodes that should execute jobs, by name.
        partitions: in its own order.
        problems: what else is wrong with it, one line each.
        notes: what else users want to know, as how full it is, one line each.
        error: why it does not answer; empty if it does.
    """

    name: str
    kind: str = BATCH
    workers: Mapping[str, Worker] = field(default_factory=dict)
    partitions: tuple[Partition, ...] = ()
    problems: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredData:
    """Data that a system keeps on the disks of nodes.

    Attributes:
        description: a noun phrase for users, or :data:`HOME`.
        nodes: names of the nodes that hold it.
        movable: whether draining one of these nodes can move its share to the others.
    """

    description: str
    nodes: tuple[str, ...]
    movable: bool = False
