"""The locks that allow one writer and one autoscaler per cluster."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator
from enum import Enum, auto

from elasticluster._util.forks import ThreadLock
from elasticluster._util.hints import CommandLine
from elasticluster.cluster._mirror.link import BRIEF_WAIT, Obstacle, find_link, hold_link
from elasticluster.cluster._repository import Repository, lock_threads
from elasticluster.engine.events import Listener, Notice
from elasticluster.engine.ports import ClusterStore
from elasticluster.exceptions import ClusterLocked, StateError
from elasticluster.model import ClusterRecord
from elasticluster.state.clients import lock_client, name_autoscaler_lock
from elasticluster.state.deferred import apply_deferred
from elasticluster.state.lock import acquire_with_retry

_TIMEOUT = 3600  # seconds

_guard = ThreadLock()
_autoscaled: set[str] = set()
"""UUIDs of the clusters that this process autoscales. The store's locks only exclude other processes."""
_held: set[tuple[str, str]] = set()
os.register_at_fork(after_in_child=_held.clear)
os.register_at_fork(after_in_child=_autoscaled.clear)


class ScalingError(ClusterLocked):
    """An autoscaler has locked the cluster, which can take as long as starting workers."""


class Wait(Enum):
    """Which holder of a cluster's lock to wait for. Any other causes ClusterLocked."""

    ANYONE = auto()
    """For a client that must not give up, such as a run that has results to fetch."""
    COMMAND = auto()
    """Anyone except an autoscaler, which causes :class:`ScalingError`."""
    ROUND = auto()
    """An autoscaler, until its round ends."""
    LOCAL_ROUND = auto()
    """Only a local autoscaler. The caller is about to end the one on the frontend, and does without it."""
    FORCE = auto()
    """Like LOCAL_ROUND, but also do without the frontend if another computer has locked it."""

    @classmethod
    def for_shutdown(cls, *, force: bool = False) -> Wait:
        return cls.FORCE if force else cls.LOCAL_ROUND


@contextlib.contextmanager
def lock_autoscaler(store: ClusterStore, cluster: ClusterRecord) -> Iterator[None]:
    """Hold the cluster's autoscaler lock; raise :class:`ClusterLocked` if it is taken."""
    message = f"Cluster `{cluster.name}` already has an autoscaler"
    hint = f"Stop it first. If it is a service: {CommandLine('autoscale', '--uninstall', cluster.name)}"
    with contextlib.ExitStack() as stack:
        with _guard:
            if cluster.uuid in _autoscaled:
                raise ClusterLocked(f"{message} in this process.")
            try:
                stack.enter_context(lock_client(store, name_autoscaler_lock(cluster)))
            except ClusterLocked as error:
                raise ClusterLocked(f"{message}: {error.holder}.", hint=hint) from error
            _autoscaled.add(cluster.uuid)
            stack.callback(_autoscaled.discard, cluster.uuid)
        yield


def has_autoscaler(store: ClusterStore, cluster: ClusterRecord) -> bool:
    try:
        with store.lock(name_autoscaler_lock(cluster)):
            return cluster.uuid in _autoscaled
    except StateError as error:  # read-only storage cannot be locked, and has no autoscaler
        return isinstance(error, ClusterLocked)


@contextlib.contextmanager
def acquire(repository: Repository, cluster: ClusterRecord, tell: Listener, wait: Wait) -> Iterator[None]:
    """Take the three locks behind :meth:`.Handle.lock`: against threads, processes and other computers."""
    store = repository.store
    # Readers lock a mirror to update it, and the children of a killed command hold its locks for a moment.
    insists = wait in (Wait.ANYONE, Wait.COMMAND)
    brief = BRIEF_WAIT if cluster.stored_on or insists else 0
    patient = wait in (Wait.ANYONE, Wait.ROUND)

    @contextlib.contextmanager
    def attempt() -> Iterator[None]:
        with (
            lock_threads(repository, cluster.name),
            acquire_with_retry(lambda: store.lock(cluster.name), brief),
            _apply_deferred_runs(repository, cluster),
            hold_link(store, cluster, tell, patient=patient, force=wait is Wait.FORCE),
        ):
            yield

    if wait is Wait.COMMAND and cluster.elastic and _is_scaling_here(store, cluster):
        raise ScalingError(f"The autoscaler is changing cluster `{cluster.name}`.")
    with contextlib.ExitStack() as stack:
        try:
            stack.enter_context(attempt())
        except ClusterLocked as error:
            is_scaled = cluster.elastic and cluster.uuid not in _autoscaled
            if not (insists or (is_scaled and has_autoscaler(store, cluster))):
                raise
            tell(Notice(f"Waiting for {error.holder} to finish changing the cluster …"))
            stack.enter_context(acquire_with_retry(attempt, _TIMEOUT, 0.25))
        if (
            wait is Wait.COMMAND
            and (link := find_link(store, cluster.name))
            and link.obstacle is Obstacle.BUSY
        ):
            raise ScalingError(f"The autoscaler is changing cluster `{cluster.name}`.")
        yield


def _is_scaling_here(store: ClusterStore, cluster: ClusterRecord) -> bool:
    """Return whether the cluster's lock is held by its autoscaler, in another process on this computer."""

    def find_holder(name: str) -> int | None:
        try:
            with store.lock(name):
                return None
        except ClusterLocked as error:
            return error.pid

    return bool(holder := find_holder(cluster.name)) and holder == find_holder(name_autoscaler_lock(cluster))


@contextlib.contextmanager
def _apply_deferred_runs(repository: Repository, cluster: ClusterRecord) -> Iterator[None]:
    """Bring the runs up to date before and after the outermost lock, when no operation can overwrite them."""
    key = repository.place, cluster.name
    if key in _held:
        yield
        return
    apply_deferred(repository.store, cluster)
    _held.add(key)
    try:
        yield
    finally:
        _held.discard(key)
        apply_deferred(repository.store, cluster)
