"""A run's request and progress, stored in its cluster's record."""

from __future__ import annotations

import contextlib
import re
import threading
from collections.abc import Iterator
from dataclasses import replace

from elasticluster.cluster._cluster import Cluster
from elasticluster.engine.events import Notice
from elasticluster.exceptions import ClusterLocked, StateError
from elasticluster.model import ClusterRecord, RunRecord
from elasticluster.state.clients import lock_client, name_run_lock
from elasticluster.state.lock import acquire_with_retry

_BRIEF_WAIT = 2  # seconds; the children of a killed command hold its locks for a moment
_LOCK_TIMEOUT = 3600  # seconds

_guard = threading.Lock()
_attached: set[str] = set()  # the store's locks only exclude other processes


def list_runs(cluster: ClusterRecord) -> list[RunRecord]:
    if not all(re.fullmatch(r"\w[\w.+-]*", run.name) for run in cluster.runs):
        raise StateError(f"The record of cluster '{cluster.name}' has a run with an invalid name.")
    return [*cluster.runs]


@contextlib.contextmanager
def lock_cluster(cluster: Cluster) -> Iterator[None]:
    """Wait for other commands, then lock and reload the cluster."""

    @contextlib.contextmanager
    def lock() -> Iterator[None]:
        with cluster._thread_lock, cluster._store.lock(cluster.name):
            yield

    with contextlib.ExitStack() as stack:
        try:
            stack.enter_context(acquire_with_retry(lock, _BRIEF_WAIT))
        except ClusterLocked as error:
            cluster.listener(Notice(f"Waiting for {error.holder} to finish changing the cluster …"))
            stack.enter_context(acquire_with_retry(lock, _LOCK_TIMEOUT, 0.25))
        cluster.reload()
        yield


def store_run(cluster: Cluster, run: RunRecord, *, delete: bool = False) -> None:
    with lock_cluster(cluster):
        others = [other for other in list_runs(cluster.record) if other.name != run.name]
        cluster._store.save(replace(cluster.record, runs=(*others,) if delete else (*others, run)))
        cluster.reload()


@contextlib.contextmanager
def lock_run(cluster: Cluster, name: str) -> Iterator[None]:
    """Exclude other clients of a run; raise :class:`ClusterLocked` if it has one."""
    key = name_run_lock(cluster.record, name)
    with contextlib.ExitStack() as stack:
        with _guard:
            if key in _attached:
                raise ClusterLocked(f"Run `{name}` is already attached to this process.")
            try:
                stack.enter_context(lock_client(cluster._store, key, _BRIEF_WAIT))
            except ClusterLocked as error:
                raise ClusterLocked(
                    f"Run `{name}` is already attached to {error.holder}.",
                    hint="To detach that process without cancelling the job, send it SIGTERM.",
                ) from error
            _attached.add(key)
            stack.callback(_attached.discard, key)
        yield
