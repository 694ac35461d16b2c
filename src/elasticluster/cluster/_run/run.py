"""The public :class:`Run` class."""

from __future__ import annotations

import contextlib
import os
import secrets
import shutil
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any, Self

from elasticluster._util.hints import CommandLine
from elasticluster._util.replies import flatten
from elasticluster.cluster import _managed
from elasticluster.cluster._autoscaler import Autoscaler
from elasticluster.cluster._cleanup import (
    Jobs,
    Losses,
    can_pause,
    find_losses,
    find_running_jobs,
    guard_against_limits,
    is_paused,
)
from elasticluster.cluster._cleanup import keep as keep_cluster
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._draft import Draft
from elasticluster.cluster._handle import Handle, IfChanged, Wait
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._managed.control import read_service_status
from elasticluster.cluster._run.follow import Follower, Writer
from elasticluster.cluster._run.inputs import (
    check_results,
    list_upload,
    read_script,
    resolve_path,
    resolve_uploads,
)
from elasticluster.cluster._run.record import list_runs, lock_run, store_run
from elasticluster.cluster._run.remote import Remote
from elasticluster.cluster._run.transfer import fetch_results, upload_input
from elasticluster.cluster._run.workers import WorkerLostError, WorkerWatch
from elasticluster.cluster._workflows.base import Plan
from elasticluster.cluster._workflows.hosts import HostChanges
from elasticluster.cluster._workflows.start import Start
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.hosts.claims import format_stop_hint
from elasticluster.engine.hosts.footprint import HostProvider
from elasticluster.engine.inspection.status import was_set_up
from elasticluster.engine.scaling.service import ServiceState, is_managed
from elasticluster.engine.storage.checks import erases_scratch
from elasticluster.engine.storage.scratch import list_scratch_mounts
from elasticluster.exceptions import (
    ClusterError,
    ClusterLocked,
    ClusterNotFound,
    ClusterSizeError,
    ElastiClusterError,
    UnsupportedError,
    UsageError,
)
from elasticluster.model import ClusterRecord, Report, RunRecord, Verdict
from elasticluster.playbooks.limits.monitor import ENCODED_COMMAND

_IDLE_SECONDS = 1800
_CANCELLED = "it was cancelled"


@dataclass(frozen=True, slots=True, kw_only=True)
class RunResult:
    """The outcome of a run.

    Attributes:
        exit_code: that of the script, or of an array's first failed task; 255 if there is none.
        error: why the job did not run to completion, or empty.
        directory: where the results are. It is created only if there are any.
        warnings: one message for each job that ran outside the working directory, each follow-on job that
            failed or cannot start, and each node whose uploads a bucket refuses. If there are any, a cluster
            that the run created is not destroyed.
    """

    exit_code: int
    error: str
    directory: Path
    warnings: tuple[str, ...] = ()


class Run:
    """Runs a job script on a cluster and fetches its results. Use :meth:`create` or :meth:`attach`.

    Each step is stored with the cluster, so another process can continue after a crash or
    ``KeyboardInterrupt``. Progress goes to the cluster's ``listener``. Only one client can work on a run at a
    time; ``with run:`` also excludes others between calls.

    Attributes:
        reload: optional function that loads the cluster again, so that a long run picks up renewed
            credentials. Its result replaces :attr:`cluster`.
        log_path: the log of this object's last attempt to start or resume the cluster, if any.
    """

    def __init__(self, cluster: Cluster, record: RunRecord, *, stored: bool) -> None:
        self.reload: Callable[[], Cluster] | None = None
        self.log_path: Path | None = None
        self._plan: Plan | None = None
        self._record = record
        self._remote = Remote(cluster, record.name)
        self._follower: Follower | None = None
        self._stored, self._is_attached = stored, stored
        self._outside: list[str] | None = None
        self._refusals: list[str] = []
        self._connected = self._submitted = self._fetching = self._finished = False
        self._depth = 0
        self._stack = contextlib.ExitStack()

    @classmethod
    def create(
        cls,
        cluster: Cluster,
        script: str | Path,
        args: Sequence[str] = (),
        *,
        upload: str | os.PathLike[str] | Sequence[str | os.PathLike[str]] | None = None,
        exclude: Sequence[str] = (),
        results: str | Path | None = None,
        keep: bool = False,
    ) -> Self:
        """Validate a new run, without starting anything.

        Args:
            cluster: a new cluster, which the run starts and destroys, or a running one, which it leaves.
            script: path of the job script.
            args: the script's arguments.
            upload: one or more directories whose contents are copied to the job's working directory.
            exclude: patterns in ``.gitignore`` syntax for the files that are not uploaded.
            results: directory for the files that the job creates or changes; ``results/NAME`` by default.
            keep: keep the cluster and the job's working directory.

        Raises:
            UsageError: a path or argument is invalid.
            ConfigurationError: the cluster has no supported batch system, or no shared ``/home``.
        """
        if isinstance(args, str) or any("\0" in str(arg) for arg in args):
            raise UsageError(f"Invalid script arguments {args!r}; expected a list of strings.")
        if results == "":
            raise UsageError("The results directory cannot be an empty string.")
        uploads = resolve_uploads(upload)
        if not shutil.which("ssh"):
            raise UnsupportedError("Cannot find `ssh`.", hint="Install the OpenSSH client.")
        is_new = Handle.of(cluster).stored is None
        name = cluster.name if is_new else generate_name(cluster.name)
        record = RunRecord(
            name=name,
            phase="start" if is_new else "upload",
            script=str(Path(resolve_path(Path(script).parent), Path(script).name)),
            args=[*map(str, args)],
            upload=uploads[0] if uploads else "",
            extra_uploads=uploads[1:],
            exclude=[exclude] if isinstance(exclude, str) else [*exclude],
            results=resolve_path(results or Path("results", name)),
            owns_cluster=is_new,
            keep=keep,
        )
        read_script(record.script)
        list_upload(record)
        check_results(record.results)
        run = cls(cluster, record, stored=False)
        run._remote.require_shared_home()
        return run

    @classmethod
    def attach(
        cls, cluster: Cluster, name: str = "", *, results: str | Path | None = None, keep: bool = False
    ) -> Self:
        """Load an unfinished run, optionally changing its options. A cluster's only run needs no `name`.

        Raises:
            UsageError: there is no such run, or `name` is needed.
        """
        runs = list_runs(cluster.record)
        matches = [run for run in runs if name in ("", run.name)]
        if len(matches) != 1:
            problem = "several unfinished runs" if matches else f"no unfinished run {name}".strip()
            hints = (f"For {run.script}: {CommandLine('run', '--attach', run.name)}" for run in runs)
            raise UsageError(f"Cluster `{cluster.name}` has {problem}.", hint="\n".join(hints))
        record = replace(matches[0], keep=keep or matches[0].keep)
        if record.phase not in ("clean", "stop"):  # otherwise, the results have been fetched
            if results and str(results) != record.results:  # a stored path is not expanded again
                record = replace(record, results=resolve_path(results))
            check_results(record.results)
        return cls(cluster, record, stored=True)

    @property
    def cluster(self) -> Cluster:
        """The cluster that the job runs on."""
        return self._remote.cluster

    @cluster.setter
    def cluster(self, cluster: Cluster) -> None:
        self._remote.cluster = cluster

    @property
    def _handle(self) -> Handle:
        return Handle.of(self.cluster)

    @property
    def name(self) -> str:
        """The name to attach to."""
        return self._record.name

    def __enter__(self) -> Self:
        if not self._depth:
            with contextlib.ExitStack() as stack:
                stack.enter_context(lock_run(self._handle, self.name))
                if self._stored and not self._finished:  # another client may have advanced it
                    self.cluster.reload()
                    options = self._record
                    current: Run = self.attach(
                        self.cluster, self.name, results=options.results, keep=options.keep
                    )
                    self._record = current._record
                    self._connected = False
                    if self._record not in list_runs(self.cluster.record):
                        self._save()
                self._stack = stack.pop_all()
        self._depth += 1
        return self

    def __exit__(self, *_exc: object) -> None:
        self._depth -= 1
        if not self._depth:
            self._stack.close()

    def plan(self) -> HostChanges:
        """Check a new cluster's configuration, and return how it would change existing hosts."""
        if self._stored or not self._record.owns_cluster:
            return HostChanges()
        self._plan = self._plan or Start(self._handle).plan()
        return self._plan.hosts

    def start(self) -> None:
        """Start or resume the cluster if necessary. :meth:`submit` begins with this step."""
        with self, self._add_hints():
            self._prepare_cluster()

    def submit(self, *, scale: bool = True) -> bool:
        """Start the cluster, upload the files and submit the job, skipping whatever is already done.

        Args:
            scale: on an elastic cluster, scale once, so that the job starts without :meth:`wait`. A managed
                autoscaler keeps scaling in any case.

        Returns:
            whether the scheduler has accepted the job. If not, :meth:`wait` cleans up and gives the reason.
        """
        with self, self._add_hints():
            if not self._prepare_cluster():
                return False
            if self._record.phase == "upload":
                self._upload()
            if self._record.phase == "job" and not self._submitted:
                job = self._remote.call(
                    "submit", watcher_label=ENCODED_COMMAND, scratch=self._list_fragile_mounts()
                )
                if job["id"]:
                    self._submitted = True
                    if job["is_new"]:
                        self._log(flatten(f"submitted {self._record.script} as job {job['id']}"))
                    action = "Submitted" if job["is_new"] else "Found"
                    self._tell(flatten(f"{action} job {job['id']} in {self.cluster.name}:{job['directory']}"))
            if scale and self._submitted and is_managed(self.cluster.record):
                self._describe_detached_cluster()
            elif scale and self._submitted and self.cluster.record.elastic:
                with contextlib.suppress(ClusterLocked):  # it already has an autoscaler
                    Autoscaler(self.cluster).step()
                    self._tell(
                        f"To keep scaling while detached: {CommandLine('autoscale', self.cluster.name)}"
                    )
            return self._submitted

    def wait(self, stdout: Writer | None = None, stderr: Writer | None = None) -> RunResult:
        """Submit the job if necessary, wait for it while autoscaling, fetch its results and clean up.

        The wait includes any follow-on jobs that the script submits.

        Args:
            stdout: called with each chunk of the job's standard output, as bytes.
            stderr: the same for its standard error.

        Raises:
            ElastiClusterError: a step failed, or the run's own cluster has pending uploads or unknown jobs.
                A cluster that may hold results is never destroyed.
        """
        with self:
            self.submit(scale=False)
            self._follower = Follower(
                self._remote, stdout, stderr, self._reload, WorkerWatch(self._remote).check
            )
            with self._add_hints():
                return self._finish(self._follower)

    def cancel(self) -> RunResult:
        """Cancel the job and its follow-on jobs, fetch what they have produced and clean up.

        If the job has ended and fetching was interrupted, that counts as a failure to fetch.
        """
        with self, self._add_hints():
            follower = self._follower or Follower(self._remote)
            if self._fetching:
                self._protect()
                raise ClusterError("The results have not been fetched completely.")
            if self._record.phase in ("start", "upload"):
                self._abandon(_CANCELLED)
            elif self._record.phase == "job":
                self._connect()
                follower.cancel(_CANCELLED)
            return self._finish(follower)

    def _list_fragile_mounts(self) -> list[str]:
        """Return the scratch space that the default idle limit would erase while no client is attached."""
        record = self.cluster.record
        is_ours = record.limits.default_idle and record.timers.coordinator == self._remote.master
        return list_scratch_mounts(record) if is_ours and erases_scratch(self.cluster.cloud_provider) else []

    def _describe_detached_cluster(self) -> None:
        powers_off = self._record.owns_cluster and self.cluster.record.limits.pause_when_idle
        ending = ", and then powers off with the results on its disk" if powers_off else ""
        self._tell(f"The cluster scales until the work is done{ending}.")

    def _prepare_cluster(self) -> bool:
        """Make sure that the cluster is up. Return False instead if the run no longer needs it."""
        if self._finished or self._record.phase == "stop":
            return False
        if self._record.phase == "start":
            self._start()
        self._connect()
        return True

    def _start(self) -> None:
        cluster = self.cluster
        try:
            if self._stored:
                with self._handle.lock(Wait.ANYONE, IfChanged.RELOAD):
                    report = self._bring_up(Plan(draft=Draft(self._handle)))
            else:
                report = self._create_cluster()
        except ElastiClusterError:
            self._abandon_after_error()
            raise
        if report.verdict is Verdict.NOT_READY:
            self._abandon_after_error()
            failures = "".join(f"\n  {name}: {failure}" for name, failure in report.lost.items())
            raise ClusterSizeError(f"Cluster `{cluster.name}` did not start: {report.error}.{failures}")
        self._connected = True
        self._save(phase="upload")

    def _create_cluster(self) -> Report:
        """Start a new cluster, whose first record already includes this run and an idle limit."""
        plan = self._plan or Start(self._handle).plan()
        record = replace(plan.draft.record, runs=(self._record,))
        if can_pause(self._handle):
            record = _with_idle_limit(record)
        elif not isinstance(self.cluster.cloud_provider, HostProvider):
            self._warn("This cluster cannot pause when idle, so it is billed until it is destroyed.")
        self._announce()
        try:
            return self._bring_up(replace(plan, draft=plan.draft.with_record(record)))
        finally:
            self._stored = self._is_pending()

    def _bring_up(self, plan: Plan) -> Report:
        workflow = Start(self._handle, apply_edits=False)
        try:
            return workflow.apply(plan)
        finally:
            self.log_path = workflow.log_path

    def _reload(self) -> Cluster:
        """Return the cluster with its current credentials. A broken configuration does not end the run."""
        if self.reload:
            try:
                loaded = self.reload()
            except ElastiClusterError as error:
                self._warn(f"Could not reload the configuration: {error.message}")
            else:
                if loaded.uuid == self.cluster.uuid:
                    loaded.listener = self.cluster.listener
                    self.cluster = loaded
        return self.cluster

    def _connect(self) -> None:
        """Make sure that the cluster is up, resuming it if the run created it, and store a new run."""
        cluster = self.cluster
        if self._connected:
            return
        with self._handle.lock(Wait.ANYONE, IfChanged.RELOAD):
            if any(run.phase == "stop" for run in list_runs(cluster.record)):
                raise ClusterError(f"Cluster `{cluster.name}` is being destroyed by the run that created it.")
            cluster.update()
            record = cluster.record
            is_up = cluster.get_node_by_name(self._remote.master).record.usable and was_set_up(record)
            if self._record.owns_cluster and (record.paused or not is_up or not record.ready):
                self._tell(f"Resuming cluster `{cluster.name}` …")
                if error := self._bring_up(
                    Plan(draft=Draft(self._handle))
                ).error:  # fetching needs only the master
                    self._warn(error)
            elif not is_up:
                state, command = ("paused", "resume") if record.paused else ("not ready", "setup")
                raise ClusterError(
                    f"Cluster `{cluster.name}` is {state}.",
                    hint=f"Run this first: elasticluster {command} {cluster.name}",
                )
            elif self._record.phase in ("upload", "job"):
                self._revive_autoscaler()
            if not self._stored:
                self._save()
                self._stored = True
                self._announce()
        self._connected = True

    def _revive_autoscaler(self) -> None:
        """Restart a managed autoscaler that has died. Fetching finished results does not depend on it."""
        service = read_service_status(self._handle)
        if service and service.state is ServiceState.STOPPED:
            try:
                _managed.reconcile(self._handle)
            except ElastiClusterError as error:
                self._warn(f"Could not restart the autoscaler: {error.message}")

    def _upload(self) -> None:
        try:
            self._remote.retry(lambda: upload_input(self._remote, self._record, self.cluster.listener))
        except ElastiClusterError:
            self._abandon_after_error()
            raise
        self._save(phase="job")

    def _finish(self, follower: Follower) -> RunResult:
        if self._record.phase == "job":
            with self._protect_on(WorkerLostError):
                outcome = follower.wait()
            level = "error" if outcome.error or outcome.exit_code else "info"
            self._log(outcome.error or f"the job exited with {outcome.exit_code}", level)
            self._outside = follower.outside
            self._reload()
            with self._protect_on(ElastiClusterError):
                fetched = self._fetch()
            self._save(phase="clean", **asdict(outcome), fetched=fetched)
        record = self._record
        if record.warnings:
            self._handle.block.note_missed_results()
        for warning in () if self._finished else record.warnings:
            self._warn(warning)
        self._clean_up()
        return RunResult(
            exit_code=record.exit_code,
            error=record.error,
            directory=Path(record.results),
            warnings=(*record.warnings, *self._refusals),
        )

    def _abandon_after_error(self) -> None:
        if not self._record.keep:
            try:
                self._abandon("its cluster did not start, or the upload failed")
            except ElastiClusterError as error:  # do not mask the cause
                self._warn(str(error))

    def _abandon(self, reason: str) -> None:
        """Clean up a run that has not submitted its job."""
        self._record = replace(self._record, error=reason)
        if not self._is_pending():
            self._finished = True
        else:
            jobs = self._query_jobs(keep=self._record.keep)[0] if self._record.phase == "upload" else Jobs()
            # Nobody has used a cluster that is still starting, or that this process has just started.
            is_unused = self._record.phase == "start" or not self._is_attached
            self._release(Jobs() if is_unused and not jobs.is_known else jobs, is_unused=is_unused)
        self._clean_up()

    def _fetch(self) -> str:
        self._fetching = True
        digest = self._remote.retry(lambda: fetch_results(self._remote, self._record, self.cluster.listener))
        self._fetching = False
        return digest

    def _delete_directory(self) -> int:
        """Delete the job's directory if that is safe, and return the number of other jobs."""
        keep = self._record.keep or (self._record.owns_cluster and bool(self._record.warnings))
        reply = self._remote.call("clean", keep=keep, fetched=self._record.fetched)
        if reply["changed"]:  # by a follow-up job that has since ended
            self._save(phase="job")
            self._save(phase="clean", fetched=self._fetch())
            reply = self._remote.call("clean", keep=keep, fetched=self._record.fetched)
        location = flatten(f"{self.cluster.name}:{reply['directory']}")
        if reply["error"]:
            self._warn(f"Could not delete the job's directory: {flatten(reply['error'])}")
        elif reply["kept"] and not keep:
            self._warn(
                f"The job's directory is still in use. To fetch it later: {CommandLine('cp', location, '.')}"
            )
        else:
            self._tell(f"{'Kept' if keep else 'Deleted'} the job's directory {location}")
        return int(reply["others"] or reply["changed"])

    def _clean_up(self) -> None:
        cluster = self.cluster
        if self._record.phase == "clean" and not self._finished:
            with self._protect_on(ElastiClusterError):
                others = self._delete_directory()
            self._release(_count_jobs(others))
        if self._record.phase == "stop" and not self._finished:
            with contextlib.suppress(ClusterNotFound), self._handle.lock(Wait.ANYONE, IfChanged.RELOAD):
                cluster.stop()
            self._finished = True
            outcome = "stopped" if cluster.record.uses_existing_hosts else "destroyed"
            self._tell(f"Cluster `{cluster.name}` was {outcome}.")

    def _release(self, jobs: Jobs, *, is_unused: bool = False) -> None:
        """Mark the cluster for destruction, or remove the run from a cluster that stays.

        Raises:
            ClusterError: the cluster was kept for a reason that can pass, so the run is not finished.
        """
        cluster, record = self.cluster, self._record
        ends = record.owns_cluster and not record.keep
        with self._handle.lock(Wait.ANYONE, IfChanged.RELOAD):
            results = "you may want to check the jobs and their files" if record.warnings else ""
            losses = self._find_losses(jobs, results, ends=ends, is_unused=is_unused)
            if ends and not losses:
                self._save(phase="stop")
                return
            lines = self._keep(losses) if ends else guard_against_limits(self._handle, losses)
            if ends and (losses.uploads or not losses.jobs.is_known):
                raise ClusterError(" ".join(lines))
            store_run(self._handle, record, delete=True)
        self._finished = True
        self._refusals = [f"{name}: {uploads}" for name, uploads in losses.uploads.items()]
        for line in filter(None, [*(() if ends else self._refusals), " ".join(lines)]):
            self._warn(line)
        if cluster.record.paused:
            self._tell(f"The cluster is paused. To resume it: {CommandLine('resume', cluster.name)}")
            self._tell(format_stop_hint(cluster.record))
            return
        if record.owns_cluster:
            self._tell(f"The cluster is still running. {format_stop_hint(cluster.record)}")
        if cluster.record.elastic and not (is_managed(cluster.record) or Autoscaler(cluster).running):
            self._tell(f"To remove idle workers: {CommandLine('autoscale', cluster.name)}")

    def _find_losses(
        self, jobs: Jobs, results: str, *, ends: bool, is_unused: bool = False, paths: Sequence[str] = ()
    ) -> Losses:
        """Run the check for a shutdown, given the other jobs that the run's own scheduler has."""
        cluster = self.cluster
        if not jobs.description and len(list_runs(cluster.record)) > 1:
            jobs = Jobs("it has other unfinished runs")
        if is_unused:
            return Losses(jobs=jobs)
        if ends and not jobs.description:
            jobs = find_running_jobs(self._handle)
        outside = self._outside if self._outside is not None else [""] * bool(results)  # after attaching
        paths = [
            *paths,
            *filter(None, outside),
            *(list_scratch_mounts(cluster.record) if "" in outside else ()),
        ]
        return find_losses(self._handle, jobs, results=results, paths=paths, wait=ends)

    def _keep(self, losses: Losses) -> list[str]:
        self._connected = False  # it may be paused
        details = keep_cluster(self._handle, losses)
        return [f"Cluster `{self.cluster.name}` was not destroyed, because {losses}.", *details]

    @contextlib.contextmanager
    def _protect_on(self, error: type[Exception]) -> Iterator[None]:
        try:
            yield
        except error:
            self._protect()
            raise

    def _protect(self) -> None:
        """Keep the results of a run that cannot finish. Its own cluster is paused if that loses nothing."""
        cluster, self._fetching = self.cluster, False
        try:
            with self._handle.lock(Wait.ANYONE, IfChanged.RELOAD):
                if is_paused(cluster.record):
                    return
                ends = self._record.owns_cluster
                jobs, directories = self._query_jobs(keep=True) if ends else (Jobs(), [])
                losses = self._find_losses(jobs, "the run has not finished", ends=ends, paths=directories)
                if lines := self._keep(losses) if ends else guard_against_limits(self._handle, losses):
                    self._warn(" ".join(lines))
        except ElastiClusterError as error:
            self._warn(f"Could not protect the results on the cluster: {error.message}")

    def _query_jobs(self, *, keep: bool) -> tuple[Jobs, list[str]]:
        """Return the other jobs, and the run's directory if the master answers."""
        try:
            reply = self._remote.request("clean", {"keep": keep})
        except ElastiClusterError as error:
            return Jobs.unknown(error.message), []
        return _count_jobs(reply["others"]), [reply["directory"]]

    def describe_next_steps(self) -> str:
        """Return instructions for continuing the run, or an empty string if nothing is left to do."""
        if not self._is_pending():
            return ""
        record = self.cluster.record
        lines = [f"To continue: {CommandLine('run', '--attach', self.name)}"]
        if self._record.owns_cluster:
            lines.insert(0, f"Cluster `{record.name}` is {'paused' if record.paused else 'still running'}.")
            lines.append(format_stop_hint(record))
        return "\n".join(lines)

    @contextlib.contextmanager
    def _add_hints(self) -> Iterator[None]:
        try:
            yield
        except ElastiClusterError as error:
            with contextlib.suppress(ElastiClusterError):
                error.hint = f"{error.hint}\n{self.describe_next_steps()}".strip()
            raise

    def _is_pending(self) -> bool:
        try:
            stored = self.cluster.repository.store.load(self.cluster.name)
        except ClusterNotFound:
            return False
        return stored.uuid == self.cluster.uuid and any(run.name == self.name for run in list_runs(stored))

    def _announce(self) -> None:
        if self._record.owns_cluster and not self._record.keep:
            self._tell(f"Starting cluster `{self.name}`. It will be removed once the results are fetched.")
        self._tell(f"To reconnect later: {CommandLine('run', '--attach', self.name)}")

    def _save(self, **changes: Any) -> None:
        self._record = replace(self._record, **changes)
        store_run(self._handle, self._record)

    def _log(self, text: str, level: str = "info") -> None:
        Recorder(self._handle).record("command", f"run {self.name}: {text}", level=level)

    def _tell(self, text: str) -> None:
        self.cluster.listener(Notice(text))

    def _warn(self, text: str) -> None:
        self.cluster.listener(Warned(text))


def generate_name(prefix: str) -> str:
    return f"{prefix[:80]}-run-{secrets.token_hex(3)}"


def _with_idle_limit(cluster: ClusterRecord) -> ClusterRecord:
    if cluster.limits.pause_when_idle:
        return cluster
    return replace(cluster, limits=replace(cluster.limits, pause_when_idle=_IDLE_SECONDS, default_idle=True))


def _count_jobs(others: int) -> Jobs:
    return Jobs("other jobs are still using it" if others else "")
