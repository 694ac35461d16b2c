"""A run's request and progress, stored in its cluster's record."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterator
from dataclasses import replace

from elasticluster._util.forks import ThreadLock
from elasticluster.cluster._handle import Handle, IfChanged, Wait
from elasticluster.cluster._mirror.link import BRIEF_WAIT
from elasticluster.engine.ports import ClusterStore
from elasticluster.exceptions import ClusterLocked, ClusterNotFound, ElastiClusterError, StateError
from elasticluster.model import ClusterRecord, RunRecord
from elasticluster.state.clients import lock_client, name_run_lock

_guard = ThreadLock()
_attached: set[str] = set()  # the store's locks only exclude other processes
os.register_at_fork(after_in_child=_attached.clear)


def list_runs(cluster: ClusterRecord) -> list[RunRecord]:
    if not all(re.fullmatch(r"\w[\w.+-]*", run.name) for run in cluster.runs):
        raise StateError(f"The record of cluster '{cluster.name}' has a run with an invalid name.")
    return [*cluster.runs]


def find_run(store: ClusterStore, name: str) -> tuple[str, str]:
    """Return the cluster and the run that `name` refers to. The run is empty if it names only a cluster."""
    names, clusters = store.names(), {}
    for cluster in names:
        with contextlib.suppress(ElastiClusterError):  # one unreadable record must not hide the others
            clusters.update({run.name: cluster for run in list_runs(store.load(cluster))})
    if name not in clusters and name not in names:
        raise ClusterNotFound(
            f"There is no unfinished run named '{name}'.",
            hint=f"Unfinished runs: {', '.join(clusters) or 'none'}.",
        )
    return (clusters[name], name) if name in clusters else (name, "")


def store_run(handle: Handle, run: RunRecord, *, delete: bool = False) -> None:
    with handle.lock(Wait.ANYONE, IfChanged.RELOAD):
        others = [other for other in list_runs(handle.record) if other.name != run.name]
        handle.store.save(replace(handle.record, runs=(*others,) if delete else (*others, run)))
        handle.reload()


@contextlib.contextmanager
def lock_run(handle: Handle, name: str) -> Iterator[None]:
    """Exclude other clients of a run; raise :class:`ClusterLocked` if it has one."""
    key = name_run_lock(handle.record, name)
    with contextlib.ExitStack() as stack:
        with _guard:
            if key in _attached:
                raise ClusterLocked(f"Run `{name}` is already attached to this process.")
            try:
                stack.enter_context(lock_client(handle.repository.store, key, BRIEF_WAIT))
            except ClusterLocked as error:
                raise ClusterLocked(
                    f"Run `{name}` is already attached to {error.holder}.",
                    hint="To detach that process without cancelling the job, send it SIGTERM.",
                ) from error
            _attached.add(key)
            stack.callback(_attached.discard, key)
        yield
