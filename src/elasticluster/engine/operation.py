"""One operation on one cluster: its providers and stores, and the cluster's current state."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Self

from elasticluster.engine.events import (
    Event,
    Listener,
    NodeDone,
    Notice,
    Phase,
    PhaseEnded,
    PhaseStarted,
    Warned,
    ignore,
)
from elasticluster.engine.pool import default_workers, run_all
from elasticluster.engine.ports import Clock, CloudProvider, ClusterStore, SetupProvider, SshProber
from elasticluster.engine.wait import SystemClock
from elasticluster.exceptions import CloudProviderError, ClusterConflict
from elasticluster.model import ClusterRecord, Failure, Instance, InstanceState, NodeRecord, NodeState

BAKE = "bake"
"""Marks, in what is further known of a cluster, that it is there only to make images of its instances."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """What the engine works with; see :mod:`.ports`.

    Attributes:
        interval: seconds between two looks at instances, if the provider's own is not wanted.
    """

    provider: CloudProvider
    prober: SshProber
    setup: SetupProvider
    store: ClusterStore
    clock: Clock = field(default_factory=SystemClock)
    tell: Listener = ignore
    interval: float | None = None

    @property
    def polling_interval(self) -> float:
        return self.provider.polling_interval if self.interval is None else self.interval


class Operation:
    """The cluster while it is being worked on; every change is on disk before it is believed.

    Attributes:
        cluster: the cluster as it is now.
        context: what to work with.
        accepted: whether the preflight has passed; an existing record is not changed before that.
        joined: whether this run's nodes may have joined services that were already in use.
        preparing: whether something that the cluster's instances share may have been made.
        made: names of the nodes whose instances were asked for by this run.
        fresh: whether the cluster was not stored before this run.
        baking: whether its instances are there to make images of: they begin without, each for itself.
        bases: while baking: what the cloud said, right before it made them, that they are made of, by kind.
    """

    def __init__(self, cluster: ClusterRecord, context: Context) -> None:
        self.cluster = cluster
        self.context = context
        self.accepted = False
        self.joined = False
        self.preparing = False
        self.made: set[str] = set()
        self.fresh = False
        self.baking = False
        self.bases: Mapping[str, str] = {}
        self._changing = threading.Lock()
        self._telling = threading.Lock()

    @classmethod
    def begin(cls, cluster: ClusterRecord, context: Context, names: Collection[str] | None = None) -> Self:
        """Begin to work on a cluster: it is not ready any more until its checks have passed again.

        Nodes that were down get another chance: what failed before may have been mended. Paused ones are
        paused until the cloud has accepted to start them again.
        """
        refuse_bake(cluster)
        nodes = tuple(
            _reset_failure(node) if names is None or node.name in names else node for node in cluster.nodes
        )
        return cls(replace(cluster, nodes=nodes, ready=False), context)

    def update(self, changed: Iterable[NodeRecord]) -> None:
        """Store changed nodes and then take them over; may be called from any thread."""
        with self._changing:
            now = {node.name: node for node in self.cluster.nodes}
            nodes = [node for node in changed if node != now[node.name]]
            if nodes:
                cluster = self.cluster.with_nodes(*nodes)
                self.context.store.journal(cluster, [node.name for node in nodes])
                self.cluster = cluster

    def remove(self, names: Collection[str]) -> None:
        with self._changing:
            cluster = self.cluster.without(names)
            self.context.store.save(cluster)
            self.cluster = cluster

    def save(self) -> None:
        self.context.store.save(self.cluster)

    def tell(self, event: Event) -> None:
        with self._telling:
            self.context.tell(event)

    def note(self, text: str) -> None:
        self.tell(Notice(text))

    def warn(self, text: str) -> None:
        self.tell(Warned(text))

    @contextlib.contextmanager
    def phase(self, phase: Phase, total: int) -> Iterator[None]:
        """Frame a phase with its events; one that is broken off does not end."""
        began = self.context.clock.now()
        self.tell(PhaseStarted(phase, total))
        yield
        self.tell(PhaseEnded(phase, self.context.clock.now() - began))

    def done(self, phase: Phase, node: str, message: str = "") -> None:
        self.tell(NodeDone(phase, node, message))

    def give_up(self, phase: Phase, failures: Mapping[str, Failure]) -> None:
        """Mark nodes as down, with what their consoles say as evidence."""
        self.update(run_all(lambda name: self._down(name, failures[name]), failures, default_workers()))
        for name, failure in failures.items():
            self.done(phase, name, str(failure))

    def _down(self, name: str, failure: Failure) -> NodeRecord:
        node = self.node(name)
        return node.failed(failure.layer, failure.message, failure.evidence or self._console(node))

    def node(self, name: str) -> NodeRecord:
        node = self.cluster.node(name)
        if node is None:
            raise KeyError(name)
        return node

    def _console(self, node: NodeRecord) -> str:
        if not node.instance_id:
            return ""
        try:
            return self.context.provider.console_output(node.instance_id)
        except CloudProviderError as error:
            return f"(console output cannot be had: {error.message})"


def is_bake(cluster: ClusterRecord) -> bool:
    return bool(cluster.extra.get(BAKE))


def refuse_bake(cluster: ClusterRecord) -> None:
    """Refuse to work on a cluster that is there only to make images: the next bake destroys it."""
    if is_bake(cluster):
        raise ClusterConflict(
            f"Cluster '{cluster.name}' is what a bake has left; it is of no other use.",
            hint=f"Remove it: elasticluster stop {cluster.name}\n"
            f"Or make the images: elasticluster bake {cluster.template}",
        )


def seen(node: NodeRecord, instance: Instance) -> NodeRecord:
    """Return a node with what the cloud says of its instance: id, addresses and whether it runs.

    An instance that could not be looked at this time is pending for a reason; what is known of it is kept.
    """
    if instance.state is InstanceState.PENDING and instance.reason:
        return replace(node, instance_id=instance.id)
    updated = with_address(node, instance)
    runs = instance.state is InstanceState.RUNNING
    resumed = node.state is NodeState.PAUSED and (runs or instance.state is InstanceState.PENDING)
    up_to_now = node.state is not NodeState.PLANNED and (runs or not node.usable) and not resumed
    return updated if up_to_now else replace(updated, state=NodeState.CREATING)


def with_address(node: NodeRecord, instance: Instance) -> NodeRecord:
    return replace(
        node,
        instance_id=instance.id,
        public_ip=instance.public_ip,
        private_ip=instance.private_ip,
        ssh_port=instance.ssh_port,
    )


def _reset_failure(node: NodeRecord) -> NodeRecord:
    if node.state is NodeState.PAUSED:
        return replace(node, failure=None)
    if node.state is not NodeState.DOWN:
        return node
    begun = node.batch or node.instance_id
    return replace(node, state=NodeState.CREATING if begun else NodeState.PLANNED, failure=None)
