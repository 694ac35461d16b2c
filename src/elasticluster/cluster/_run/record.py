"""A run's request and progress, stored in its cluster's record."""

from __future__ import annotations

import contextlib
import re
import threading
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from typing import Literal

from elasticluster.cluster._cluster import Cluster
from elasticluster.engine.events import Notice
from elasticluster.exceptions import ClusterLocked, StateError
from elasticluster.model import ClusterRecord
from elasticluster.state.lock import acquire_with_retry

RUNS = "runs"
"""Key in ``ClusterRecord.extra``: a list of the unfinished runs."""

_BRIEF_WAIT = 2  # seconds; the children of a killed command hold its locks for a moment
_LOCK_TIMEOUT = 3600  # seconds

_guard = threading.Lock()
_attached: set[str] = set()  # the store's locks only exclude other processes


@dataclass(frozen=True, slots=True, kw_only=True)
class RunRecord:
    """An unfinished run. Paths are local and absolute.

    Attributes:
        phase: the next step. A job may exist from ``job`` on, and its results are safe from ``clean`` on.
        owns_cluster: whether the run created its cluster.
        fetched: digest of the list of fetched files.
    """

    name: str
    phase: Literal["start", "upload", "job", "clean", "stop"]
    script: str
    args: list[str] = field(default_factory=list)
    upload: str = ""
    exclude: list[str] = field(default_factory=list)
    results: str
    owns_cluster: bool
    keep: bool = False
    fetched: str = ""
    exit_code: int = 255
    error: str = ""


def list_runs(cluster: ClusterRecord) -> list[RunRecord]:
    with contextlib.suppress(TypeError):
        runs = [RunRecord(**entry) for entry in cluster.extra.get(RUNS, ())]
        if all(re.fullmatch(r"\w[\w.+-]*", run.name) for run in runs):
            return runs
    raise StateError(f"The record of cluster '{cluster.name}' has an invalid `{RUNS}` entry.")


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
        others = [asdict(other) for other in list_runs(cluster.record) if other.name != run.name]
        cluster._store.save(cluster.record.with_extra(RUNS, others if delete else [*others, asdict(run)]))
        cluster.reload()


@contextlib.contextmanager
def lock_run(cluster: Cluster, name: str) -> Iterator[None]:
    """Exclude other clients of a run; raise :class:`ClusterLocked` if it has one."""
    key = f"{cluster.uuid}.{name[-10:]}"
    with contextlib.ExitStack() as stack:
        with _guard:
            if key in _attached:
                raise ClusterLocked(f"Run `{name}` is already attached to this process.")
            try:
                stack.enter_context(acquire_with_retry(lambda: cluster._store.lock(key), _BRIEF_WAIT))
            except ClusterLocked as error:
                raise ClusterLocked(
                    f"Run `{name}` is already attached to {error.holder}.",
                    hint="To detach that process without cancelling the job, send it SIGTERM.",
                ) from error
            _attached.add(key)
            stack.callback(_attached.discard, key)
        yield
