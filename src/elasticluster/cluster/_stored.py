"""Lock a cluster, and keep the object and its nodes in step with the stored record."""

from __future__ import annotations

import contextlib
import threading
from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import replace
from pkgutil import resolve_name
from typing import Any, Protocol, Self, cast

from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._locks import lock_between_rounds
from elasticluster.cluster._mirror.client import Mirror
from elasticluster.cluster._mirror.link import MirroredStore
from elasticluster.cluster._node import Node, NodeOwner
from elasticluster.cluster._view import ClusterView, Repository
from elasticluster.config.clouds import cloud_location
from elasticluster.engine.events import Event, Listener, ignore
from elasticluster.engine.operation import Context
from elasticluster.engine.ports import ClusterStore, SetupProvider
from elasticluster.engine.progress import trace
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterNotFound,
    StateError,
)
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    NodeRecord,
    NodeState,
    Report,
)
from elasticluster.providers import AbstractCloudProvider
from elasticluster.providers.legacy_setup import LegacySetupAdapter
from elasticluster.ssh.hostkeys import lacks_pinned_keys, write_known_hosts
from elasticluster.ssh.probe import ParamikoProber
from elasticluster.state.codec import plain
from elasticluster.state.history import History
from elasticluster.state.memory import MemoryStore

_DEFAULT_INTERVAL = 10
_thread_locks: defaultdict[tuple[str, str], threading.RLock] = defaultdict(threading.RLock)
"""Per-cluster thread locks, keyed by storage location and cluster name."""


class _Providers(Protocol):
    """A record and the providers that it specifies."""

    @property
    def record(self) -> ClusterRecord: ...
    @property
    def cloud_provider(self) -> AbstractCloudProvider: ...
    def _load_setup(self) -> SetupProvider: ...


class StoredCluster(ClusterView):
    polling_interval: float = _DEFAULT_INTERVAL
    """Seconds between instance state polls. Unless this is changed, the provider's interval is used."""

    listener: Listener
    report: Report | None
    _default_repository: Repository | None = None
    _recorder: Recorder | None = None  # of the operation in progress
    _stored: ClusterRecord | None
    _remote: ClusterRecord | None = None  # as last read from the frontend; untrusted
    _running: tuple[float, frozenset[str]] | None  # when the instances were last listed, and their IDs

    def _initialize(self, record: ClusterRecord, repository: Repository | None) -> None:
        if repository is None:
            # Repositories import this package, so the default is loaded by name, like the providers.
            repository = self._default_repository = resolve_name("elasticluster.repository:MemRepository")()
        self.repository = repository
        self.listener = ignore
        self.report = None
        self.nodes = {}
        self._known = {}
        self._stored = None
        self._adopt(record)

    def reload(self) -> None:
        """Read the stored record again, discarding unsaved changes.

        Raises:
            ClusterNotFound: the cluster has been stopped, or was never started.
        """
        self._pull()
        self._reload()

    def _pull(self, *, jobs: bool = False) -> str:
        """If the record is on the frontend, update its mirror; return a warning if that fails."""
        mirror = Mirror(self)
        warning = mirror.refresh(jobs=jobs) if self._base.stored_on else ""
        self._remote = mirror.remote
        return warning

    def _sync(self, *, jobs: bool = False) -> str:
        """Like :meth:`_pull`, but also update this object, unless it is in use or has unsaved changes."""
        warning = self._pull(jobs=jobs)
        if self._base.stored_on and self._thread_lock.acquire(blocking=False):
            try:
                if self._is_unedited(self.uuid) and self._load() not in (None, self._stored):
                    self._reload()
            finally:
                self._thread_lock.release()
        return warning

    def _following(self) -> contextlib.AbstractContextManager[None]:
        """Keep copying the events that are logged on the frontend into :attr:`history`."""
        return Mirror(self).following() if self._base.stored_on else contextlib.nullcontext()

    def _reload(self) -> None:
        with self._thread_lock:
            record = self._load()
            if record is None or record.uuid != self.uuid:
                raise ClusterNotFound(f"Cluster '{self.name}' has been stopped or was never started.")
            previous = self._stored or self._base
            if record.setup != previous.setup:
                self._setup_provider = None
            if record.cloud != previous.cloud:
                self._cloud_access = _carry_over_secrets(self.cloud_access, record.cloud)
                self._cloud_provider = None
            self._specs = {}
            self._adopt(record)._stored = record

    @property
    def known_hosts_file(self) -> str:
        """Path of the file with the nodes' pinned host keys."""
        return self._store.known_hosts_path(self.name)

    @property
    def history(self) -> History:
        """The cluster's event log and usage data, which remain after :meth:`stop`."""
        return self.repository.histories.of(self._base)

    @property
    def _interval_override(self) -> float | None:
        override = "polling_interval" in vars(self) or self.polling_interval != _DEFAULT_INTERVAL
        return self.polling_interval if override else None

    @property
    def _store(self) -> ClusterStore:
        store = self.repository.store
        return cast("ClusterStore", MirroredStore(store)) if self._base.autoscaler else store

    @property
    def _thread_lock(self) -> threading.RLock:
        return _thread_locks[self.repository.place, self.name]

    def _context(self, draft: _Providers | None = None) -> Context:
        source: _Providers = draft or self
        source.cloud_provider.adopt(source.record)
        recorder, listener = self._recorder, trace.wrap_listener(self.listener)

        def tell(event: Event) -> None:
            if recorder:
                recorder.listen(event)
            listener(event)

        return Context(
            provider=source.cloud_provider,
            prober=ParamikoProber(),
            load_setup=source._load_setup,
            store=self._store,
            tell=tell,
            log=recorder or Recorder(self),
            interval=self._interval_override,
        )

    def _load_setup(self) -> SetupProvider:
        return self._adapt_setup(self.setup_provider if self.can_be_set_up else None)

    def _adapt_setup(self, provider: Any) -> SetupProvider:
        return provider if isinstance(provider, SetupProvider) else LegacySetupAdapter(provider, self._adopt)

    @contextlib.contextmanager
    def _traced(self, action: str, nodes: Collection[str] = ()) -> Iterator[None]:
        """Like :meth:`_recorded`, but also record a timing trace."""
        with self._recorded(action, nodes), trace.recording(self._store.trace_path(self.name), action):
            self._store.check_upgrade(self._base)
            yield

    @contextlib.contextmanager
    def _recorded(self, action: str, nodes: Collection[str] = ()) -> Iterator[Recorder]:
        """Lock the cluster and log `action` in its history. The autoscaler logs only its decisions."""
        scaling = action == "autoscale"
        recorder = Recorder(self, "scaling" if scaling else "command")
        with (
            self._locked(),
            Mirror(self).admit(action) as admitted,
            contextlib.nullcontext() if scaling else recorder.command(admitted or action, nodes),
        ):
            outer, self._recorder = self._recorder, recorder
            try:
                yield recorder
            finally:
                self._recorder = outer

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Lock the cluster and verify that its stored record has not changed since it was loaded.

        The store's lock excludes other processes; the thread lock serializes threads within this process.
        """
        with self._thread_lock, lock_between_rounds(self.repository.store, self._base, self.listener):
            Mirror(self).catch_up()
            before = self._load()
            scaled = before and (before.elastic or before.stored_on)
            if before and scaled and before != self._stored and self._is_unedited(before.uuid):
                self._reload()  # an autoscaler changes the record at any time
            self._require_unchanged(before)
            if before and lacks_pinned_keys(before, self.known_hosts_file):
                with contextlib.suppress(StateError):  # a full disk must not prevent `stop`
                    write_known_hosts(before, self.known_hosts_file)
            if not self._base.owner:
                self._base = replace(self._base, owner=self.repository.owner)
            if self._base.volumes or not before:  # a laptop's host name can change with the network
                self.repository.pin_owner(self._base.owner)
            try:
                yield
            except BaseException:
                with contextlib.suppress(StateError):  # do not mask the original error
                    self._stored = self._load()
                    if self._stored != before:  # otherwise the caller's unsaved edits are kept
                        self._adopt(self._stored or self.record)
                raise
            self.saved()

    @contextlib.contextmanager
    def _seized(self, *, force: bool = False) -> Iterator[None]:
        """Lock the cluster without waiting for a round on the frontend, which the caller is about to end."""
        with self._thread_lock, contextlib.ExitStack() as stack:
            if self._base.stored_on:
                store, tell = self.repository.store, self.listener
                stack.enter_context(lock_between_rounds(store, self._base, tell, patient=False, force=force))
            with self._locked():
                yield

    def _is_unedited(self, uuid: str) -> bool:
        """Return whether this object is a copy of the given stored cluster, with no unsaved changes."""
        stored, record = self._stored, self.record
        if stored is None or stored.uuid != uuid or len(stored.nodes) != len(record.nodes):
            return False
        same_nodes = all(stored.node(node.name) == node for node in record.nodes)
        if not same_nodes or replace(record, nodes=stored.nodes) == stored:
            return same_nodes
        try:  # storing turns the tuples in a provider's arguments into lists
            return bool(plain(replace(record, nodes=())) == plain(replace(stored, nodes=())))
        except TypeError:
            return False

    def _load(self) -> ClusterRecord | None:
        try:
            return self._store.load(self.name)
        except ClusterNotFound:
            return None

    def _require_unchanged(self, current: ClusterRecord | None) -> None:
        if current is not None and current.uuid != self.uuid:
            raise ClusterConflict(
                f"A cluster named '{self.name}' already exists (owner: {current.owner or 'unknown'}).",
                hint="Choose another name, or load that cluster.",
            )
        if self._stored and current is None:
            raise ClusterNotFound(f"Cluster '{self.name}' has been stopped by another command.")
        if self._stored and current not in (self._stored, self.record):
            raise StateError(
                f"Cluster '{self.name}' has been modified by another command.", hint="Reload the cluster."
            )

    def saved(self) -> None:
        """Mark the cluster as saved. Called by the repository after storing it."""
        if isinstance(store := self.repository.store, MemoryStore):
            store.objects[self.name] = self
        self._stored = self._load()

    def _adopt(self, record: ClusterRecord) -> Self:
        """Update this object from `record`, reusing the Node objects that callers may hold.

        A removed Node keeps its previous state, so that it can be added back to :attr:`nodes`.
        """
        known = self._known | {node.name: node for node in self.get_all_nodes()}
        self._base = record
        self._running = None
        owner = cast("NodeOwner", self)  # the subclass has the operations that nodes call
        self._known = {entry.name: known.get(entry.name) or Node.of(owner, entry) for entry in record.nodes}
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
        return self


def without_instance(node: NodeRecord) -> NodeRecord:
    return NodeRecord(name=node.name, spec=node.spec)


def _carry_over_secrets(access: ComponentRef, stored: ComponentRef) -> ComponentRef:
    """Return the `stored` cloud settings with their missing secrets copied from `access`.

    Nothing is copied if the two refer to different providers or locations.
    """
    if access.type != stored.type or cloud_location(access) != cloud_location(stored):
        return stored
    secrets = {name: access.args.get(name) for name, value in stored.args.items() if value is None}
    return replace(stored, args={**stored.args, **secrets})
