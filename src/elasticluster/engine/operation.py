"""The state and dependencies of an operation on a cluster."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Self

from elasticluster._util.hints import CommandLine
from elasticluster._util.pool import default_workers, run_all
from elasticluster.engine._accounting.observe import note_nodes
from elasticluster.engine._accounting.prices import PriceLookup
from elasticluster.engine.events import (
    Event,
    Listener,
    NodeDone,
    NotApplied,
    Notice,
    Phase,
    PhaseEnded,
    PhaseStarted,
    Warned,
    ignore,
)
from elasticluster.engine.evidence import record_failures
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.plan import FlavorChange
from elasticluster.engine.ports import (
    Clock,
    CloudProvider,
    ClusterStore,
    EventLog,
    SetupJob,
    SetupProvider,
    SshProber,
)
from elasticluster.engine.wait import SystemClock
from elasticluster.exceptions import CloudProviderError, ClusterConflict, ConfigurationError
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    Failure,
    Instance,
    InstanceState,
    KeyPair,
    NodeRecord,
    NodeState,
)

_UNCONFIRMED_SERVER = "{{ elasticluster_unconfirmed }}"
"""An expression that may mean any node. The former one could yield another node once the cluster changes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """The engine's dependencies; see :mod:`.ports`.

    Attributes:
        load_setup: called on demand, so that a cluster can be stopped even if its setup provider is missing.
        interval: overrides the provider's polling interval, in seconds.
        wall_time: returns the seconds since the epoch.
        before_setup: called when the nodes are reachable, just before they are configured.
        after_scaling: given the record and the nodes that an autoscaler has tried to add, returns the record
            to store.
    """

    provider: CloudProvider
    prober: SshProber
    load_setup: Callable[[], SetupProvider]
    store: ClusterStore
    clock: Clock = field(default_factory=SystemClock)
    tell: Listener = ignore
    interval: float | None = None
    wall_time: Callable[[], float] = time.time
    log: EventLog = field(default_factory=EventLog)
    before_setup: Callable[[ClusterRecord], None] | None = None
    after_scaling: Callable[[ClusterRecord, Collection[str]], ClusterRecord] = lambda cluster, _names: cluster

    @property
    def setup(self) -> SetupProvider:
        return self.load_setup()

    @property
    def polling_interval(self) -> float:
        return self.provider.polling_interval if self.interval is None else self.interval


class Operation:
    """An operation in progress. Node changes are written to storage before they are applied in memory.

    Attributes:
        accepted: whether the preflight has passed; an existing record is not changed before that.
        joined: whether this run's nodes may have joined services that were already in use.
        preparing: whether shared resources may have been created.
        requested: names of the nodes for which this run requested instances.
        fresh: whether the cluster was not stored before this run.
        starting: whether this is a `start` or `resume`, which restores minimum sizes and renews the lifetime.
        lifetime: the length of a new lifetime that the user requested, in seconds.
        flavors: the flavor changes that the user has confirmed; later, those that were made.
        baking: whether the nodes are standalone image builders, which boot from base images.
        bases: when baking, each kind's base image fingerprint, read just before creating the instances.
        not_applied: the settings of the NotApplied events so far.
    """

    def __init__(self, cluster: ClusterRecord, context: Context) -> None:
        self.cluster = cluster
        self.context = context
        self.accepted = False
        self.joined = False
        self.preparing = False
        self.requested: set[str] = set()
        self.fresh = False
        self.starting = False
        self.lifetime: float | None = None
        self.flavors: dict[str, FlavorChange] = {}
        self.prices = PriceLookup()
        self.baking = False
        self.bases: Mapping[str, str] = {}
        self.not_applied: set[str] = set()
        self._state_lock = threading.Lock()
        self._event_lock = threading.Lock()

    @classmethod
    def begin(cls, cluster: ClusterRecord, context: Context, names: Collection[str] | None = None) -> Self:
        """Start an operation, marking the cluster as not ready until its checks pass again.

        Failed nodes are reset so that they are retried. Paused nodes stay paused until the cloud accepts the
        request to resume them.
        """
        reject_bake_cluster(cluster)
        cluster = update_home_server(cluster, context)  # first: it depends on how nodes failed
        nodes = tuple(
            _reset_failure(node) if names is None or node.name in names else node for node in cluster.nodes
        )
        return cls(replace(cluster, nodes=nodes, ready=False), context)

    def update(self, changed: Iterable[NodeRecord]) -> None:
        """Store changed nodes, then apply them in memory. Thread-safe.

        New failures are logged at once, so their evidence is safe whichever command destroys the nodes.
        """
        with self._state_lock:
            nodes = [node for node in changed if node != self.node(node.name)]
            failed = [node for node in nodes if node.failure not in (None, self.node(node.name).failure)]
            if nodes:
                cluster = self.cluster.with_nodes(*nodes)
                self.context.store.journal(cluster, [node.name for node in nodes])
                self.cluster = cluster
        record_failures(self.cluster, self.context, failed)

    def remove(self, names: Collection[str]) -> None:
        with self._state_lock:
            cluster = note_nodes(self.cluster.without(names), self.context.wall_time())
            self.context.store.save(cluster)
            self.cluster = cluster

    def save(self) -> None:
        self.cluster = note_nodes(self.cluster, self.context.wall_time())
        self.context.store.save(self.cluster)

    def tell(self, event: Event) -> None:
        with self._event_lock:
            if isinstance(event, NotApplied):
                self.not_applied.add(event.setting)
            self.context.tell(event)

    def note(self, text: str) -> None:
        self.tell(Notice(text))

    def warn(self, text: str) -> None:
        self.tell(Warned(text))

    @contextlib.contextmanager
    def phase(self, phase: Phase, total: int) -> Iterator[None]:
        """Emit PhaseStarted on entry, and PhaseEnded on exit unless the block raises."""
        start = self.context.clock.now()
        self.tell(PhaseStarted(phase, total))
        yield
        self.tell(PhaseEnded(phase, self.context.clock.now() - start))

    def done(self, phase: Phase, node: str, message: str = "") -> None:
        self.tell(NodeDone(phase, node, message))

    def mark_down(self, phase: Phase, failures: Mapping[str, Failure]) -> None:
        """Mark nodes as down and attach their console output."""
        self.update(
            run_all(lambda name: self._build_failed_node(name, failures[name]), failures, default_workers())
        )
        for name, failure in failures.items():
            self.done(phase, name, str(failure))

    def _build_failed_node(self, name: str, failure: Failure) -> NodeRecord:
        node = self.node(name)
        return node.failed(failure.layer, failure.message, failure.evidence or self._read_console(node))

    def node(self, name: str) -> NodeRecord:
        node = self.cluster.node(name)
        if node is None:
            raise KeyError(name)
        return node

    def _read_console(self, node: NodeRecord) -> str:
        if not node.instance_id:
            return ""
        try:
            return self.context.provider.console_output(node.instance_id)
        except CloudProviderError as error:
            return f"(console output unavailable: {error.message})"


def require_provider(cluster: ClusterRecord, provider: ComponentRef, label: str) -> None:
    if not provider.type:
        raise ConfigurationError(
            f"Cluster '{cluster.name}' has no {label}.",
            hint=f"Pass `{label.replace(' ', '_')}` when creating the cluster, or add the template "
            f"`[cluster/{cluster.template}]` to the configuration.",
        )


def is_bake(cluster: ClusterRecord) -> bool:
    return cluster.bake


def ask_home_server(cluster: ClusterRecord, setup: SetupProvider) -> str:
    """Return the ``/home`` server according to the setup provider, or an empty string."""
    no_key = KeyPair(name="", public_path="", private_path="")
    return setup.home_server(SetupJob(cluster=cluster, key=no_key, known_hosts_path=""))


def list_home_holders(cluster: ClusterRecord, setup: SetupProvider) -> list[str]:
    """Return the nodes that may hold the files in ``/home``."""
    return [name for data in setup.list_data(cluster) if data.description == HOME for name in data.nodes]


def update_home_server(cluster: ClusterRecord, context: Context) -> ClusterRecord:
    """Use the configured server if the stored one names no node, and no other node can hold the files.

    This must precede the start of new nodes, which could reuse the name or change an expression's value.
    """
    if not cluster.home_server or cluster.node(cluster.home_server):
        return cluster
    existing = cluster.without([node.name for node in cluster.nodes if not node.requested])
    server = ask_home_server(existing, context.setup)
    if not existing.node(server):
        return cluster
    is_certain = {*list_home_holders(existing, context.setup)} <= {server}
    return replace(cluster, home_server=server if is_certain else _UNCONFIRMED_SERVER)


def reject_bake_cluster(cluster: ClusterRecord) -> None:
    """Reject operations on a temporary bake cluster, which the next bake would destroy."""
    if is_bake(cluster):
        retry = f"\nTo retry the bake: {CommandLine('bake', cluster.template)}"
        raise ClusterConflict(
            f"Cluster '{cluster.name}' is left over from an image build and cannot be used.",
            hint=f"To destroy it: {CommandLine('stop', cluster.name)}"
            + (retry if cluster.name.startswith("bake-") else ""),  # the image cache retries by itself
        )


def update_from_instance(node: NodeRecord, instance: Instance) -> NodeRecord:
    """Return the node updated with its instance's ID, addresses and state.

    If the provider could not inspect the instance (it is pending and has a `reason`), keep the node's stored
    addresses and state.
    """
    if instance.state is InstanceState.PENDING and instance.reason:
        return replace(node, instance_id=instance.id)
    updated = with_address(node, instance)
    running = instance.state is InstanceState.RUNNING
    resumed = node.state is NodeState.PAUSED and (running or instance.state is InstanceState.PENDING)
    keep_state = node.state is not NodeState.PLANNED and (running or not node.usable) and not resumed
    return updated if keep_state else replace(updated, state=NodeState.CREATING)


def with_address(node: NodeRecord, instance: Instance) -> NodeRecord:
    return replace(
        node,
        instance_id=instance.id,
        public_ip=instance.public_ip,
        private_ip=instance.private_ip,
        ssh_port=instance.ssh_port,
        market=instance.market,
    )


def _reset_failure(node: NodeRecord) -> NodeRecord:
    if node.state is NodeState.PAUSED:
        return replace(node, failure=None)
    if node.state is not NodeState.DOWN:
        return node
    return replace(node, state=NodeState.CREATING if node.requested else NodeState.PLANNED, failure=None)
