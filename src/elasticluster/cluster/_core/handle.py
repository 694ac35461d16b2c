"""The handle through which workflows read, lock and change a cluster."""

from __future__ import annotations

import contextlib
import functools
import os
import weakref
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from enum import Enum, auto
from pkgutil import resolve_name
from typing import TYPE_CHECKING, Any, Protocol

from elasticluster.cluster._core.block import Block
from elasticluster.cluster._core.locks import Wait, acquire
from elasticluster.cluster._core.node import Node, NodeOwner
from elasticluster.cluster._core.progress import log_event
from elasticluster.cluster._core.providers import Providers
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._mirror.client import Mirror
from elasticluster.cluster._mirror.link import MirroredStore
from elasticluster.cluster._repository import Repository, lock_threads
from elasticluster.engine.events import Event, Listener, ignore
from elasticluster.engine.operation import Context
from elasticluster.engine.ports import ClusterStore, SetupProvider
from elasticluster.engine.progress import trace
from elasticluster.exceptions import ClusterConflict, ClusterLocked, ClusterNotFound, StateError
from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec, NodeState, Report
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
from elasticluster.providers.legacy_setup import LegacySetupAdapter
from elasticluster.ssh.hostkeys import lacks_pinned_keys, write_known_hosts
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner
from elasticluster.state.codec import plain
from elasticluster.state.history import History
from elasticluster.state.memory import MemoryStore

if TYPE_CHECKING:
    from elasticluster.cluster._edits.store import TrialStore
    from elasticluster.config.source import TemplateSource
    from elasticluster.engine._accounting.totals import Cost
    from elasticluster.engine.configure import StartOptions
    from elasticluster.engine.resize import ShrinkOptions
    from elasticluster.engine.status import Status

__all__ = ["DEFAULT_INTERVAL", "Handle", "IfChanged", "Wait"]

DEFAULT_INTERVAL = 10
"""The value of ``Cluster.polling_interval`` that leaves the choice to the provider."""

_handles: weakref.WeakSet[Handle] = weakref.WeakSet()
_inherited: list[object] = []  # their finalizers could end the parent's sessions


class IfChanged(Enum):
    """What :meth:`Handle.lock` does if another command has changed the record since it was read."""

    CHECK = auto()
    """Raise StateError, unless an autoscaler may have changed it and this handle has no unsaved edits."""
    RELOAD = auto()
    """Reload it. Unsaved edits are discarded in any case."""
    REJECT = auto()
    """Raise ClusterLocked even after an autoscaler's change, because the caller's plan is outdated."""


class Owner(NodeOwner, Protocol):
    """The members of :class:`Cluster` that workflows use, so that a subclass can override them."""

    _handle: Handle
    polling_interval: float
    listener: Listener
    name: str
    repository: Repository
    template: str

    @property
    def cloud_access(self) -> ComponentRef: ...
    @property
    def cloud_provider(self) -> AbstractCloudProvider: ...
    @property
    def setup_provider(self) -> AbstractSetupProvider: ...
    @property
    def can_be_set_up(self) -> bool: ...
    def reload(self) -> None: ...
    def get_node_by_name(self, nodename: str) -> Node: ...
    def get_ssh_to_node(self, ssh_to: str | None = None) -> Node: ...
    def add_specified(self, spec: NodeSpec, count: int) -> list[str]: ...
    def bring_up(self, options: StartOptions) -> Report: ...
    def configure(self, options: StartOptions) -> Report: ...
    def grow(self, names: Collection[str], options: StartOptions) -> Report: ...
    def shrink(self, names: Collection[str], options: ShrinkOptions) -> None: ...
    def pause(self, *, backup: bool = True) -> None: ...
    def stop(self, *, force: bool = False, wait: bool = False, backup: bool | None = None) -> None: ...
    def status(self) -> Status: ...
    def estimate_cost(self) -> Cost: ...
    def at_work(self) -> Mapping[str, str]: ...


class ProviderSource(Protocol):
    """A record and the providers that it specifies: a handle, or a draft."""

    @property
    def record(self) -> ClusterRecord: ...
    @property
    def cloud_provider(self) -> AbstractCloudProvider: ...
    def load_setup(self) -> SetupProvider: ...


class Handle:
    """One cluster's record in memory, with its store, lock, mirror, providers and connections.

    Each :class:`Cluster` object owns one. A change takes this form::

        with handle.lock():
            handle.adopt(engine_step(handle.record, handle.context()))

    The engine stores each record that it produces. :meth:`amend` and :meth:`adopt` change only the one in
    memory, which the next operation stores once it has passed its preflight checks.

    Attributes:
        cluster: the public object.
        settings: the record, without the caller's edits to :attr:`nodes`. It is cheaper than :attr:`record`.
        stored: the record as last read from the store, or None if it is not there.
        nodes: the Node objects by kind. Programs edit these lists.
        specs: the node specs from ``Creator.update``, which the next start uses for kinds without instances.
        creator: the source of the cluster's template, if it was created or loaded with a configuration.
        default_repository: the one that was created because the caller supplied none.
        recorder: the log of the operation in progress.
        trial: the edits that it tries, if any.
        running: when the running instances were last listed, and their IDs.
    """

    settings: ClusterRecord
    running: tuple[float, frozenset[str]] | None

    def __init__(
        self, cluster: Owner, record: ClusterRecord, repository: Repository | None, *, stored: bool = False
    ) -> None:
        self.cluster = cluster
        self.default_repository: Repository | None = None
        if repository is None:  # repositories import this package, so it is loaded by name
            repository = self.default_repository = resolve_name("elasticluster.repository:MemRepository")()
        self.repository: Repository = repository
        self.stored = record if stored else None
        self.mirror = Mirror(self)
        self.providers = Providers()
        self.runner = Runner()
        self.creator: TemplateSource | None = None
        self.specs: Mapping[str, NodeSpec] = {}
        self.listener: Listener = ignore
        self.recorder: Recorder | None = None
        self.trial: TrialStore | None = None
        self.report: Report | None = None
        self.block = Block()
        self.nodes: dict[str, list[Node]] = {}
        self._known: dict[str, Node] = {}  # as of the last `adopt`, with removed nodes that have an instance
        self.adopt(record)
        _handles.add(self)

    @staticmethod
    def of(cluster: Owner) -> Handle:
        return cluster._handle  # noqa: SLF001 - the only way in, which keeps it out of the public API

    def __getstate__(self) -> dict[str, Any]:
        """Leave out what belongs to this process. A copy recreates the providers, as a command would."""
        return vars(self) | {
            "block": self.block.copy(),
            "listener": ignore if self.listener is ignore else log_event,
            "providers": replace(self.providers, cloud=None, setup=None),
            **dict.fromkeys(("mirror", "recorder", "report", "runner", "running", "trial")),
        }

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state, mirror=Mirror(self), runner=_share_runner(state["settings"].uuid))
        _handles.add(self)

    # The record in memory

    @property
    def name(self) -> str:
        return self.settings.name

    @property
    def uuid(self) -> str:
        return self.settings.uuid

    @property
    def record(self) -> ClusterRecord:
        """The current record, including the nodes removed from :attr:`nodes` that may have an instance."""
        nodes = [node.record for node in self._list_nodes()]
        names = {node.name for node in nodes}
        removed = (node.record for name, node in self._known.items() if name not in names)
        nodes += [replace(node, state=NodeState.REMOVED) for node in removed if node.requested]
        return replace(self.settings, kinds=tuple(self.nodes), nodes=tuple(nodes))

    def knows(self, node: Node) -> bool:
        return node in self._list_nodes() or self._known.get(node.name) is node

    def amend(self, **fields: Any) -> None:
        """Change fields of the record other than its nodes."""
        self.settings = replace(self.settings, **fields)

    def edit(self, **fields: Any) -> None:
        """Change some of the node settings, also in an edit that the next setup would try again."""
        if waiting := self.settings.waiting_edit:
            self.amend(waiting_edit=replace(waiting, settings=replace(waiting.settings, **fields)))
        self.amend(**fields)

    def adopt(self, record: ClusterRecord) -> None:
        """Replace the record, reusing the Node objects that callers may hold.

        A removed Node keeps its previous state, so that it can be added back to :attr:`nodes`.
        """
        known = self._known | {node.name: node for node in self._list_nodes()}
        self.settings = record
        self.running = None
        self._known = {
            entry.name: known.get(entry.name) or Node.of(self.cluster, entry) for entry in record.nodes
        }
        for name in known.keys() - self._known.keys():
            known[name].record = without_instance(known[name].record)
        nodes: dict[str, list[Node]] = {kind: [] for kind in record.kinds}
        for entry in record.nodes:
            if entry.state is not NodeState.REMOVED:
                self._known[entry.name].record = entry
                nodes.setdefault(entry.kind, []).append(self._known[entry.name])
        for kind, members in nodes.items():
            if self.nodes.get(kind) != members:
                self.nodes[kind] = members

    def _list_nodes(self) -> list[Node]:
        return [node for nodes in self.nodes.values() for node in nodes]

    def _is_unedited(self) -> bool:
        """Return whether the record is stored, and has no unsaved changes."""
        stored, record = self.stored, self.record
        if stored is None or stored.uuid != record.uuid or len(stored.nodes) != len(record.nodes):
            return False
        same_nodes = all(stored.node(node.name) == node for node in record.nodes)
        if not same_nodes or replace(record, nodes=stored.nodes) == stored:
            return same_nodes
        try:  # storing turns the tuples in a provider's arguments into lists
            return bool(plain(replace(record, nodes=())) == plain(replace(stored, nodes=())))
        except TypeError:
            return False

    # The stored record

    @property
    def store(self) -> ClusterStore:
        """The repository's store. If the record is on the frontend, writes go there first."""
        store: Any = self.trial or self.repository.store
        return MirroredStore(store) if self.settings.autoscaler and not self.trial else store

    @property
    def known_hosts_file(self) -> str:
        return self.store.known_hosts_path(self.name)

    @property
    def history(self) -> History:
        return self.repository.histories.of(self.settings)

    def read(self) -> ClusterRecord | None:
        """Return the record that is stored under this cluster's name, if any."""
        try:
            return self.store.load(self.name)
        except ClusterNotFound:
            return None

    def save(self, record: ClusterRecord) -> None:
        """Store and adopt a record. The caller holds the lock."""
        self.store.save(record)
        self.adopt(record)
        self.mark_saved()

    def mark_saved(self) -> None:
        """Accept what the store has now as this handle's own work."""
        if isinstance(store := self.repository.store, MemoryStore):
            store.objects[self.name] = self.cluster
        self.stored = self.read()

    def reload(self, *, keep_edits: bool = False) -> None:
        """Adopt the stored record, from the frontend if it is there and answers.

        Args:
            keep_edits: do nothing if there are unsaved changes.

        Raises:
            ClusterNotFound: the cluster has been stopped, or was never started.
        """
        if keep_edits and self.stored and not self._is_unedited():
            return
        if self.settings.stored_on:
            self.mirror.refresh()
        with lock_threads(self.repository, self.name):
            self._adopt_stored(self.read())

    def sync(self) -> str:
        """If the record is on the frontend, update its mirror; return a warning if that fails.

        Unlike :meth:`reload`, this leaves a handle as it is if another thread is using it.
        """
        if not self.settings.stored_on:
            return ""
        warning = self.mirror.refresh()
        with lock_threads(self.repository, self.name, blocking=False) as acquired:
            if acquired and self._is_unedited() and (current := self.read()) not in (None, self.stored):
                self._adopt_stored(current)
        return warning

    def _adopt_stored(self, record: ClusterRecord | None) -> None:
        if record is None or record.uuid != self.uuid:
            raise ClusterNotFound(f"Cluster '{self.name}' has been stopped or was never started.")
        self.providers.discard_outdated(self.stored or self.settings, record)
        self.specs = {}
        self.adopt(record)
        self.stored = record

    # The lock

    @contextlib.contextmanager
    def lock(self, wait: Wait = Wait.ROUND, if_changed: IfChanged = IfChanged.CHECK) -> Iterator[None]:
        """Exclude other threads, processes and computers, and make sure that the record is current.

        The lock is reentrant. Whatever the block stores counts as saved. If it fails after storing something,
        the handle adopts that; otherwise, it keeps its unsaved edits.

        Raises:
            ClusterLocked: the lock is held by a process that `wait` does not cover.
            ClusterNotFound: another command has stopped the cluster.
            StateError: see :class:`IfChanged`.
        """
        with self.block.hints(), acquire(self.repository, self.settings, self.listener, wait):
            self.mirror.catch_up()
            before = self.read()
            self._reconcile(before, if_changed)
            self._prepare_files(before)
            try:
                yield
            except BaseException:
                with contextlib.suppress(StateError):  # do not mask the original error
                    self.stored = self.read()
                    if self.stored != before:
                        self.adopt(self.stored or self.record)
                raise
            self.mark_saved()

    def _reconcile(self, current: ClusterRecord | None, if_changed: IfChanged) -> None:
        changed = current != self.stored
        scaled = current and current.uuid == self.uuid and (current.elastic or current.stored_on)
        if if_changed is IfChanged.RELOAD or (changed and scaled and self._is_unedited()):
            self._adopt_stored(current)
        if current and current.uuid != self.uuid:
            raise ClusterConflict(
                f"A cluster named '{self.name}' already exists (owner: {current.owner or 'unknown'}).",
                hint="Choose another name, or load that cluster.",
            )
        if self.stored and current is None:
            raise ClusterNotFound(f"Cluster '{self.name}' has been stopped by another command.")
        if self.stored and current not in (self.stored, self.record):
            raise StateError(
                f"Cluster '{self.name}' has been modified by another command.", hint="Reload the cluster."
            )
        if changed and if_changed is IfChanged.REJECT:
            raise ClusterLocked(f"Another command has just changed cluster `{self.name}`.")

    def _prepare_files(self, current: ClusterRecord | None) -> None:
        """Restore the pinned host keys, and give the cluster an owner."""
        if current and lacks_pinned_keys(current, self.known_hosts_file):
            with contextlib.suppress(StateError):  # a full disk must not prevent `stop`
                write_known_hosts(current, self.known_hosts_file)
        if not self.settings.owner:
            self.amend(owner=self.repository.owner)
        if self.settings.volumes or not current:  # a laptop's host name can change with the network
            self.repository.pin_owner(self.settings.owner)

    # What the engine needs

    @property
    def cloud_access(self) -> ComponentRef:
        return self.cluster.cloud_access

    @property
    def cloud_provider(self) -> AbstractCloudProvider:
        return self.cluster.cloud_provider

    @property
    def interval(self) -> float | None:
        """The polling interval that the program has set, if any."""
        seconds = self.cluster.polling_interval
        return seconds if "polling_interval" in vars(self.cluster) or seconds != DEFAULT_INTERVAL else None

    def load_setup(self, provider: Any = None) -> SetupProvider:
        """Return `provider` or the cluster's own setup provider, adapted if it has the 1.x interface."""
        if provider is None and self.cluster.can_be_set_up:
            provider = self.cluster.setup_provider

        def present(record: ClusterRecord) -> Owner:
            self.adopt(record)
            return self.cluster

        return provider if isinstance(provider, SetupProvider) else LegacySetupAdapter(provider, present)

    def context(self, draft: ProviderSource | None = None) -> Context:
        """Return the engine's ports, with the providers of `draft` if one is given."""
        source: ProviderSource = draft or self
        source.cloud_provider.adopt(source.record)
        recorder, listener = self.recorder, trace.wrap_listener(self.listener)

        def tell(event: Event) -> None:
            if recorder:
                recorder.listen(event)
            listener(event)

        return Context(
            provider=source.cloud_provider,
            prober=SshProber(self.runner),
            load_setup=source.load_setup,
            store=self.store,
            tell=tell,
            log=recorder or Recorder(self),
            interval=self.interval,
        )


@functools.cache
def _share_runner(_uuid: str) -> Runner:
    """Return the runner of a cluster's copies. A pool's worker gets a new copy with each task."""
    return Runner()


def _reset_after_fork() -> None:
    """Stop using the parent's connections to the cloud, unless the provider may not be replaceable."""
    for handle in _handles:
        providers, handle.recorder = handle.providers, None
        if not ("cloud" in providers.supplied and ":" in handle.settings.cloud.type):
            _inherited.append(providers.cloud)
            providers.cloud = None


os.register_at_fork(after_in_child=_reset_after_fork)


def without_instance(node: NodeRecord) -> NodeRecord:
    return NodeRecord(name=node.name, spec=node.spec)
