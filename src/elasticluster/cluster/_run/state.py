"""What the parts of a run share."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._core.handle import Handle, IfChanged, Wait
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._installation import hooks
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._jobs.replies import Changes
from elasticluster.cluster._jobs.runs import lock_run, read_kept_runs, read_runs, store_run
from elasticluster.cluster._run.transfer import fetch_results
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.removal.new_files import is_home_deleted, list_volume_mounts
from elasticluster.engine.storage.scratch import is_below, list_scratch_mounts
from elasticluster.exceptions import ClusterLocked
from elasticluster.model import RunRecord


class RunState:
    """A run's record, its agent, and how far this client has got.

    Attributes:
        is_attached: whether the run was stored before this client began.
        is_connected: whether the cluster is known to be up.
        is_fetching: whether fetching the results has begun and not succeeded.
        is_finished: whether the run is no longer in the cluster's record.
    """

    def __init__(self, cluster: Cluster, record: RunRecord, *, stored: bool) -> None:
        self.record = record
        self.remote = Remote(cluster, record.name, record.id)
        self.handle.block.link_checks[record.name] = self.remote.may_link_to_temporary_files
        self.is_stored = self.is_attached = stored
        self.is_connected = self.is_fetching = self.is_finished = False

    @property
    def handle(self) -> Handle:
        return Handle.of(self.remote.cluster)

    def lock(self) -> contextlib.AbstractContextManager[None]:
        """Lock the cluster, which other commands may change at any time between a run's steps."""
        return self.handle.lock(Wait.ANYONE, IfChanged.RELOAD)

    @contextlib.contextmanager
    def attach(self) -> Iterator[None]:
        """Become the run's only client."""
        with lock_run(self.handle, self.record.name):
            try:
                self.handle.store.check_upgrade(self.handle.record)
            except ClusterLocked:  # by an earlier release's background autoscaler
                with self.lock():
                    hooks.upgrade(self.handle)
            yield

    def read_runs(self) -> list[RunRecord]:
        return read_runs(self.handle.repository.store, self.handle.record)

    def is_pending(self) -> bool:
        return any(run.name == self.record.name for run in self.read_runs())

    def find_kept(self) -> RunRecord | None:
        """Return the run as it was stored when it last ended, if it can be repeated."""
        runs = read_kept_runs(self.handle.repository.store, self.handle.record)
        return next((run for run in runs if run.name == self.record.name), None)

    def save(self, **changes: Any) -> None:
        self.record = replace(self.record, **changes)
        store_run(self.handle, self.record)

    @cached_property
    def volumes(self) -> list[str] | None:
        """The volumes' mount points if ``/home`` is deleted after the run, which makes its files results."""
        handle = self.handle
        is_temporary = self.record.owns_cluster or handle.block.is_temporary
        if is_temporary and is_home_deleted(handle.record, handle.context()):
            return list_volume_mounts(handle.record)
        return None

    def fetches_from(self, directory: str) -> bool:
        """Return whether the new files in a directory other than the working directory are fetched."""
        in_scratch = any(is_below(directory, mount) for mount in list_scratch_mounts(self.handle.record))
        is_hidden = "/." in directory  # it may be among the caches that are not searched
        return is_below(directory, HOME) and not (in_scratch or is_hidden) and self.volumes is not None

    def fetch(self) -> Changes:
        self.is_fetching, handle = True, self.handle
        fetched = self.remote.retry(
            lambda: fetch_results(self.remote, self.record, handle.listener, self.volumes)
        )
        self.is_fetching = False
        handle.block.note_saved(dict.fromkeys(fetched["entries"], fetched["directory"]))
        handle.block.note_saved(dict.fromkeys(fetched["elsewhere"], "/"))
        return fetched

    def log(self, text: str, level: str = "info") -> None:
        Recorder(self.handle).record("command", f"run {self.record.name}: {text}", level=level)

    def log_jobs(self, text: str, jobs: Sequence[str]) -> None:
        """Log which jobs belong to the run, for `usage`."""
        Recorder(self.handle).record_run(f"run {self.record.name}: {text}", self.record.name, jobs)

    def tell(self, text: str) -> None:
        self.handle.listener(Notice(text))

    def warn(self, text: str) -> None:
        self.handle.listener(Warned(text))
