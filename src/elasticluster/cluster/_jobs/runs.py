"""A run's request and progress, stored in its cluster's record."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterator
from dataclasses import replace

from elasticluster._node.run.links import RUNS
from elasticluster._util.forks import ThreadLock
from elasticluster._util.hints import CommandLine
from elasticluster.cluster._core.handle import Handle, IfChanged, Wait
from elasticluster.cluster._core.locks import ScalingError
from elasticluster.cluster._mirror.link import BRIEF_WAIT, open_session
from elasticluster.engine.ports import ClusterStore
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterLocked,
    ClusterNotFound,
    ElastiClusterError,
    KeypairError,
    StateError,
    UsageError,
)
from elasticluster.model import ClusterRecord, RunRecord
from elasticluster.naming import printable
from elasticluster.state.clients import lock_client, name_run_lock
from elasticluster.state.codec import CURRENT_VERSION
from elasticluster.state.deferred import defer, encode_change, load_kept_runs, load_runs, with_run

HOW_TO_KEEP = "A run can be repeated only while its directory exists. `--name` and `--keep` keep it."

_guard = ThreadLock()
_attached: set[str] = set()  # the store's locks only exclude other processes
os.register_at_fork(after_in_child=_attached.clear)


def list_runs(cluster: ClusterRecord) -> list[RunRecord]:
    if not all(re.fullmatch(r"\w[\w.+-]*", run.name) for run in cluster.runs):
        raise StateError(f"The record of cluster '{cluster.name}' has a run with an invalid name.")
    return [*cluster.runs]


def read_runs(store: ClusterStore, cluster: ClusterRecord) -> list[RunRecord]:
    """Return a cluster's stored runs without its lock, including the changes that are waiting for that."""
    return list_runs(replace(cluster, runs=load_runs(store, cluster)))


def read_kept_runs(store: ClusterStore, cluster: ClusterRecord) -> list[RunRecord]:
    """Return the runs that can be repeated, without the cluster's lock."""
    return list_runs(replace(cluster, runs=load_kept_runs(store, cluster)))


def read_all_runs(store: ClusterStore, cluster: ClusterRecord) -> list[RunRecord]:
    """Return the kept runs, oldest first, and then the unfinished ones."""
    return [*read_kept_runs(store, cluster), *read_runs(store, cluster)]


def list_runs_by_cluster(store: ClusterStore) -> Iterator[tuple[str, RunRecord]]:
    """Yield every run with the name of its cluster. One unreadable record does not hide the others."""
    for cluster in store.names():
        with contextlib.suppress(ElastiClusterError):
            yield from [(cluster, run) for run in read_all_runs(store, store.load(cluster))]


def locate_run(store: ClusterStore, name: str) -> str | None:
    """Return the cluster that has a run of this name, unless another cluster has that name itself."""
    if name not in store.names():
        return next((cluster for cluster, run in list_runs_by_cluster(store) if run.name == name), None)
    with contextlib.suppress(ElastiClusterError):
        return next((name for run in read_all_runs(store, store.load(name)) if run.name == name), None)
    return None


def reject_run_name(store: ClusterStore, name: str) -> None:
    """Raise ClusterConflict if a run on another cluster has the name that a new cluster would get."""
    if (cluster := locate_run(store, name)) not in (None, name):
        raise ClusterConflict(
            f"`{name}` is the name of a run on cluster `{cluster}`.",
            hint=f"Choose another name. To cancel that run or delete its files: {CommandLine('stop', name)}",
        )


def select_any_run(store: ClusterStore, cluster: ClusterRecord, name: str) -> RunRecord:
    runs = {run.name: run for run in read_all_runs(store, cluster)}
    if name not in runs:
        hint = f"Its runs: {', '.join(runs)}." if runs else ""
        raise UsageError(f"Cluster `{cluster.name}` has no run {name}.", hint=hint)
    return runs[name]


def get_directory(name: str) -> str:
    """Return a run's working directory on its cluster."""
    return f"~/{RUNS}/{name}/work"


def format_copy(run: RunRecord) -> tuple[str, ...]:
    """Return the command that copies all of a run's files. With its own cluster, ``NAME:`` is the home."""
    return "cp", f"{run.name}:{get_directory(run.name)}/" if run.owns_cluster else f"{run.name}:", run.results


def find_run(store: ClusterStore, name: str, *, kept: bool = False) -> tuple[str, str]:
    """Return the cluster and the run that `name` refers to. The run is empty if it names only a cluster.

    `kept` says which runs the error lists: those that can be repeated, or the unfinished ones.
    """
    names, runs = store.names(), [*list_runs_by_cluster(store)]
    clusters = {run.name: cluster for cluster, run in runs}
    choices = [run.name for _, run in runs if run.is_kept == kept]
    if name not in clusters and name not in names:
        adjective = "kept" if kept else "unfinished"
        raise ClusterNotFound(
            f"There is no {adjective} run named '{name}'.",
            hint=f"{adjective.capitalize()} runs: {', '.join(choices) or 'none'}."
            + f"\n{HOW_TO_KEEP}" * kept,
        )
    return (clusters[name], name) if name in clusters else (name, "")


def select_run(store: ClusterStore, cluster: ClusterRecord, name: str, *, kept: bool = False) -> RunRecord:
    """Return the unfinished or `kept` run of that name. Without a name, it must be the only one."""
    runs = [*read_runs(store, cluster), *read_kept_runs(store, cluster)]
    matches = [run for run in runs if name in ("", run.name) and run.is_kept == kept]
    if len(matches) == 1:
        return matches[0]
    adjective = "kept" if kept else "unfinished"
    problem = f"several {adjective} runs" if matches else f"no {adjective} run {name}".strip()
    listed = matches or [run for run in runs if run.name == name] or runs
    hints = [
        f"To {'repeat' if run.is_kept else 'attach to'} the run of {printable(run.title)}: "
        f"{CommandLine('run', '--rerun' if run.is_kept else '--attach', run.name)}"
        for run in listed
    ]
    if ended := next((run for run in listed if run.name == name and run.is_kept), None):
        hints[:0] = [f"It has ended. To get all its files: {CommandLine(*format_copy(ended))}"]
    raise UsageError(f"Cluster `{cluster.name}` has {problem}.", hint="\n".join(hints) or HOW_TO_KEEP * kept)


@contextlib.contextmanager
def lock_unless_scaling(handle: Handle) -> Iterator[bool]:
    """Lock and reload the cluster. If its autoscaler has the lock, only reload it, and yield False."""
    with contextlib.ExitStack() as stack:
        try:
            stack.enter_context(handle.lock(Wait.COMMAND, IfChanged.RELOAD))
            is_locked = True
        except ScalingError:
            handle.reload()
            is_locked = False
        yield is_locked


def store_run(handle: Handle, run: RunRecord, *, delete: bool = False) -> None:
    """Store or delete a run, without waiting for the cluster's autoscaler if that can be avoided."""
    with lock_unless_scaling(handle) as is_locked:
        if is_locked or not _defer(handle, run, delete=delete):
            with handle.lock(Wait.ANYONE, IfChanged.RELOAD):
                handle.store.save(with_run(handle.record, run, delete=delete))
                handle.reload()


def _defer(handle: Handle, run: RunRecord, *, delete: bool) -> bool:
    """Leave a change for the lock's holder. Return False if a frontend has the record and cannot take it."""
    store, record = handle.repository.store, handle.record
    change = encode_change(record, run, delete=delete)
    if record.stored_on:
        try:
            with contextlib.closing(open_session(store, record)) as session:
                if session.version != CURRENT_VERSION:
                    return False
                session.request("defer", change=change)
        except (StateError, KeypairError):
            return False
    defer(store, record, change)
    return True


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
