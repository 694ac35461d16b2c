"""Cancel a run's jobs, or delete a run that has ended, without fetching its results."""

from __future__ import annotations

import contextlib
import stat
from dataclasses import replace
from pathlib import Path

from elasticluster._node.files.tree import Entry
from elasticluster._node.files.work import INTERNAL
from elasticluster._util.hints import CommandLine
from elasticluster._util.replies import flatten
from elasticluster.cluster._jobs.replies import Changes, Cleaned
from elasticluster.cluster._jobs.runs import select_any_run, store_run
from elasticluster.cluster._jobs.survey import RunStatus, survey_runs
from elasticluster.cluster._run.state import RunState
from elasticluster.cluster._run.transfer import describe_fetch
from elasticluster.exceptions import ClusterError, ReadinessError, UsageError
from elasticluster.state.pending import discard_pending

CANCELLED = "it was cancelled"

_CANCEL_TIMEOUT = 120  # seconds; a scheduler first lets the jobs handle its signal


class Disposal:
    """Ends a run that this client need not be attached to."""

    def __init__(self, state: RunState) -> None:
        self._state = state
        self._listed = ""  # the digest of the files that the caller has been told about

    def poll(self) -> RunStatus:
        """Return the run's current status, also if another client has advanced or repeated it."""
        state, handle = self._state, self._state.handle
        record = select_any_run(handle.repository.store, handle.record, state.record.name)
        return survey_runs(state.remote.cluster, [record])[0]

    def stop(self) -> RunStatus:
        """Cancel the jobs, and wait until the scheduler has ended them."""
        state, remote = self._state, self._state.remote
        status = self._poll_known()
        if status.state == "starting":
            raise ReadinessError(f"Run `{status.name}` has not submitted its job yet.")
        if not status.has_ended:
            with contextlib.closing(remote):
                remote.request("cancel", {"reason": CANCELLED, "follow_on": True})
            state.log(CANCELLED)
        deadline = remote.clock.now() + _CANCEL_TIMEOUT
        while not status.has_ended:
            if remote.clock.now() > deadline:
                raise ReadinessError(
                    f"The jobs of run `{status.name}` were cancelled, but have not ended yet."
                )
            remote.clock.sleep(0.5)
            try:
                status = self.poll()
            except UsageError:  # the client that was attached has fetched the results, and cleaned up
                return replace(status, state="cancelled", is_fetched=True)
        return status

    def list_unfetched(self) -> list[str]:
        """Return the results that are not in the local directory for them."""
        run, remote = self._state.record, self._state.remote
        if self._poll_known().done is None and not (run.attempt > 1 and run.phase == "upload"):
            return []  # it has no directory, or only the uploaded files
        with contextlib.closing(remote):
            changes: Changes = remote.request("list_changes", describe_fetch(replace(run, fetch=[])))
        self._listed = changes["digest"]
        is_unchanged = self._listed == run.fetched
        files = [entry for entry in changes["entries"] if stat.S_ISREG(entry.mode)]
        missing = [
            entry.path for entry in files if not _has_copy(entry, run.results, is_unchanged=is_unchanged)
        ]
        left_out = changes.get("left_out", {})
        omitted = [
            path for path in left_out if left_out[path] != INTERNAL and Path(path).name != "__pycache__"
        ]
        return [*missing, *changes["unreadable"], *omitted]

    def discard(self) -> None:
        """Delete the run's directory, unless it has changed since :meth:`list_unfetched`, and its record."""
        state, handle = self._state, self._state.handle
        name = state.record.name
        with state.attach(), contextlib.closing(state.remote):
            run = select_any_run(handle.repository.store, handle.record, name)
            if run.owns_cluster:
                stop = CommandLine("stop", name)
                raise UsageError(f"Run `{name}` has its own cluster.", hint=f"To destroy both: {stop}")
            status = self._poll_known()
            if not (status.has_ended or status.state == "starting"):
                raise ClusterError(f"Run `{name}` is still {status.state}.", hint="Cancel it first.")
            selection = describe_fetch(replace(run, fetch=[]))
            reply: Cleaned = state.remote.request(
                "clean", {"keep": False, "fetched": self._listed, **selection}
            )
            if reply["kept"]:
                reason = "its files have changed meanwhile" if reply["changed"] else "a job is still using it"
                raise ClusterError(f"The directory of run `{name}` was not deleted, because {reason}.")
            if reply["error"]:
                raise ClusterError(
                    f"Could not delete the directory of run `{name}`: {flatten(reply['error'])}"
                )
            store_run(handle, replace(run, is_kept=False), delete=True)
            discard_pending(handle.repository.store, handle.name, name)
        state.is_finished = True
        state.log("its directory was deleted")

    def _poll_known(self) -> RunStatus:
        handle = self._state.handle
        if handle.record.paused:
            resume = CommandLine("resume", handle.name)
            raise ReadinessError(f"Cluster `{handle.name}` is paused.", hint=f"To resume it: {resume}")
        status = self.poll()
        if status.state == "unknown":
            raise ReadinessError(f"Cannot query run `{status.name}`: {status.reason}")
        return status


def _has_copy(entry: Entry, results: str, *, is_unchanged: bool) -> bool:
    """A fetch keeps the modification time, unless an identical file was there already."""
    try:
        local = Path(results, entry.path).stat()
    except OSError:
        return False
    return local.st_size == entry.size and (is_unchanged or local.st_mtime_ns == entry.mtime)
