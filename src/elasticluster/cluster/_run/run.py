"""The public :class:`Run` class."""

from __future__ import annotations

import contextlib
import os
import secrets
import shutil
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Self, Unpack

from elasticluster._compat.mapping import forward
from elasticluster._util.hints import CommandLine
from elasticluster._util.replies import flatten
from elasticluster.cluster._autoscaling.autoscaler import Autoscaler
from elasticluster.cluster._cluster import Cluster, as_cluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._jobs.options import JobOptions, Program, TaskResult
from elasticluster.cluster._jobs.runs import (
    format_copy,
    get_directory,
    read_runs,
    select_any_run,
    select_run,
    store_run,
)
from elasticluster.cluster._jobs.survey import RunStatus
from elasticluster.cluster._jobs.watcher import describe_watcher
from elasticluster.cluster._run.cleanup import Cleanup
from elasticluster.cluster._run.counts import build_results, summarize_tasks
from elasticluster.cluster._run.discard import CANCELLED, Disposal
from elasticluster.cluster._run.follow import FAILED, Follower, Outcome, Writer
from elasticluster.cluster._run.holds import find_held_jobs, release_held_jobs
from elasticluster.cluster._run.inputs import (
    check_directives,
    check_fetch,
    check_results,
    list_upload,
    read_script,
    resolve_path,
    resolve_uploads,
)
from elasticluster.cluster._run.names import find_predecessor, generate_name
from elasticluster.cluster._run.output import Output, read_output
from elasticluster.cluster._run.request import apply_options, check_arguments, check_program, describe_program
from elasticluster.cluster._run.startup import Startup
from elasticluster.cluster._run.state import RunState
from elasticluster.cluster._run.tasks import format_jobs
from elasticluster.cluster._run.transfer import upload_input
from elasticluster.cluster._run.workers import WorkerLostError, WorkerWatch
from elasticluster.cluster._steps.hosts import HostChanges
from elasticluster.config.assignments import Changes
from elasticluster.engine.hosts.claims import format_stop_hint
from elasticluster.engine.scaling.service import is_managed
from elasticluster.exceptions import (
    ClusterError,
    ClusterLocked,
    ElastiClusterError,
    UnsupportedError,
    UsageError,
)
from elasticluster.model import RunRecord
from elasticluster.state.pending import Pending, discard_pending, save_pending

_UNFETCHED = "its results were not all fetched"


@dataclass(frozen=True, slots=True, kw_only=True)
class RunResult:
    """The outcome of a run.

    Attributes:
        exit_code: that of the script, or of an array's first failed task. It is 255 if there is none, or if
            the script has succeeded, but a follow-on job has failed or results were not fetched.
        error: why the work was not completed, or empty.
        directory: where the results are. It is created only if there are any.
        warnings: one message for each job that ran outside the working directory, each follow-on job that
            failed or cannot start, each reason to keep unfetched files, and each node whose uploads a bucket
            refuses. If there are any, a cluster that the run created is not destroyed.
        tasks: the tasks of an array or of ``each``, including those that succeeded in an earlier attempt. It
            is empty for a single job, and if another client has already fetched the results.
    """

    exit_code: int
    error: str
    directory: Path
    warnings: tuple[str, ...] = ()
    tasks: tuple[TaskResult, ...] = field(default=(), repr=False)


class Run:
    """Runs a script or a command on a cluster and fetches its results. Use :meth:`create` or :meth:`attach`.

    A run that has ended and kept its directory can be repeated there with :meth:`rerun`.

    Each step is stored with the cluster, so another process can continue after a crash or
    ``KeyboardInterrupt``. Progress goes to the cluster's ``listener``. Only one client can work on a run at a
    time; ``with run:`` also excludes others between calls.

    Attributes:
        reload: optional function that loads the cluster again, so that a long run picks up renewed
            credentials. Its result replaces :attr:`cluster`.
    """

    log_path: Path | None = forward(
        "_startup.log_path", "The log of this object's last attempt to start or resume the cluster, if any."
    )

    def __init__(self, cluster: Cluster, record: RunRecord, *, stored: bool) -> None:
        self.reload: Callable[[], Cluster] | None = None
        self._state = RunState(cluster, record, stored=stored)
        self._cleanup = Cleanup(self._state)
        self._startup = Startup(self._state, self._cleanup)
        self._disposal = Disposal(self._state)
        self._follower: Follower | None = None
        self._pending: Pending | None = None
        self._tasks: tuple[TaskResult, ...] = ()
        self._submitted = self._has_cancelled = False
        self._depth = 0
        self._stack = contextlib.ExitStack()

    @classmethod
    def create(
        cls,
        cluster: Cluster,
        script: Program,
        args: Sequence[str] = (),
        *,
        upload: str | os.PathLike[str] | Sequence[str | os.PathLike[str]] | None = None,
        exclude: Sequence[str] = (),
        results: str | Path | None = None,
        fetch: str | Sequence[str] = (),
        allow_failed_jobs: bool = False,
        keep: bool = False,
        name: str | None = None,
        **job: Unpack[JobOptions],
    ) -> Self:
        """Validate a new run, without starting anything.

        If a detached run of the same name has ended, its results are fetched first.

        Args:
            cluster: a new cluster, which the run starts and destroys, or a running one, which it leaves.
            script: path of the job script, or a list with a command and its arguments.
            args: the script's arguments.
            upload: one or more directories whose contents are copied to the job's working directory.
            exclude: patterns in ``.gitignore`` syntax for the files that are not uploaded.
            results: directory for the files that the job creates or changes; ``results/NAME`` by default.
            fetch: patterns in ``.gitignore`` syntax for the results to fetch; all of them by default.
            allow_failed_jobs: succeed even if follow-on jobs fail, as when the script retries them.
            keep: keep the cluster and the job's working directory.
            name: the run's name, which implies `keep` on a running cluster. If a run of that name has ended
                there, the job runs in its directory. A new cluster gives its own name to the run.
            job: the job's resources, variables and list of tasks; see :class:`JobOptions`.

        Raises:
            UsageError: a path or argument is invalid.
            ConfigurationError: the cluster has no supported batch system, or no shared ``/home``.
        """
        program = describe_program(script, args)
        if results == "":
            raise UsageError("The results directory cannot be an empty string.")
        uploads = resolve_uploads(upload)
        if not shutil.which("ssh"):
            raise UnsupportedError("Cannot find `ssh`.", hint="Install the OpenSSH client.")
        is_new = Handle.of(cluster).stored is None
        if is_new and name not in (None, cluster.name):
            raise UsageError(
                f"A run shares the name of the cluster that it starts, which is `{cluster.name}`."
            )
        last = None
        if name is not None and not is_new:
            last, keep = find_predecessor(Handle.of(cluster), name), True
        name = cluster.name if is_new else name or generate_name(cluster.name)
        record = RunRecord(
            name=name,
            id=last.id if last else secrets.token_hex(8),
            attempt=last.attempt + 1 if last else 1,
            repeats_all=last is not None,
            phase="start" if is_new else "upload",
            **program,
            upload=uploads[0] if uploads else "",
            extra_uploads=uploads[1:],
            exclude=[exclude] if isinstance(exclude, str) else [*exclude],
            results=resolve_path(results or Path("results", name)),
            fetch=check_fetch(fetch),
            allow_failed_jobs=allow_failed_jobs,
            owns_cluster=is_new,
            keep=keep,
        )
        run = cls(cluster, record, stored=False)
        run._apply(job)
        run._state.remote.require_shared_home()
        if last:
            run._conclude(last)
        return run

    @classmethod
    def attach(
        cls,
        cluster: Cluster,
        name: str = "",
        *,
        results: str | Path | None = None,
        fetch: str | Sequence[str] = (),
        allow_failed_jobs: bool = False,
        keep: bool = False,
    ) -> Self:
        """Load an unfinished run, optionally changing its options. A cluster's only run needs no `name`.

        Raises:
            UsageError: there is no such run, or `name` is needed.
        """
        record = select_run(cluster.repository.store, cluster.record, name)
        record = replace(record, keep=keep or record.keep)
        if record.phase not in ("clean", "stop"):  # otherwise, the results have been fetched
            record = replace(
                record,
                fetch=check_fetch(fetch) or record.fetch,
                allow_failed_jobs=allow_failed_jobs or record.allow_failed_jobs,
            )
            if results and str(results) != record.results:  # a stored path is not expanded again
                record = replace(record, results=resolve_path(results))
            check_results(record.results)
        return cls(cluster, record, stored=True)

    @classmethod
    def rerun(
        cls,
        cluster: Cluster,
        name: str = "",
        args: Sequence[str] | None = None,
        *,
        overrides: Changes | None = None,
        exclude: str | Sequence[str] = (),
        results: str | Path | None = None,
        fetch: str | Sequence[str] = (),
        allow_failed_jobs: bool = False,
        keep: bool = False,
        repeat_all: bool = False,
        **job: Unpack[JobOptions],
    ) -> Self:
        """Validate another attempt of a run that has kept its directory, without starting anything.

        The script is submitted there again, after the local files that have changed have been uploaded. A
        cluster that the run created is resumed with its template's edits, and destroyed if the run succeeds.
        Of several tasks, only those that have not succeeded are repeated, or all of them if there are none.
        If the last attempt has ended while no client was attached, this fetches its results first.

        Args:
            cluster: the run's cluster.
            name: the run's name, which the cluster's only kept run does not need.
            args: replaces the script's arguments, or the whole command.
            overrides: values that replace the template's for the whole cluster, as for ``--set``.
            exclude: further patterns for the files that are not uploaded.
            results: replaces the directory for the results.
            fetch: replaces the patterns for the results to fetch.
            allow_failed_jobs: succeed even if follow-on jobs fail, whatever the earlier attempt did.
            keep: keep the cluster and the directory, even if the earlier attempt did not ask for that.
            repeat_all: also repeat the tasks that have succeeded.
            job: replaces the earlier attempt's :class:`JobOptions`, except that `env` adds to its variables.

        Raises:
            UsageError: there is no such run, `name` is needed, or a path or argument is invalid.
            ConfigurationError: an override is invalid.
        """
        unfinished = {run.name: run for run in read_runs(cluster.repository.store, cluster.record)}
        last = unfinished.get(name) or select_run(cluster.repository.store, cluster.record, name, kept=True)
        record = replace(
            last,
            phase="upload",
            attempt=last.attempt + 1,
            repeats_all=repeat_all or last.repeats_all,  # that attempt has not been installed
            exclude=[*last.exclude, *([exclude] if isinstance(exclude, str) else exclude)],
            results=resolve_path(results) if results else last.results,
            fetch=check_fetch(fetch) or last.fetch,
            allow_failed_jobs=allow_failed_jobs or last.allow_failed_jobs,
            keep=keep or last.keep,
            is_kept=False,
            fetched="",
            exit_code=FAILED,
            error="",
            warnings=[],
        )
        if args is not None and last.is_command:
            record = replace(record, **describe_program(check_arguments(args), ()))
        elif args is not None:
            record = replace(record, args=check_arguments(args))
        run = cls(cluster, record, stored=False)
        run._apply(job)
        run._startup.override(overrides or ())
        run._conclude(last)
        return run

    @classmethod
    def load(cls, cluster: Cluster, name: str) -> Self:
        """Load an unfinished or a kept run, to look at it or to end it.

        :meth:`poll`, :meth:`logs` and :meth:`stop` also work while another client is attached to the run.

        Raises:
            UsageError: there is no such run.
        """
        return cls(cluster, select_any_run(cluster.repository.store, cluster.record, name), stored=True)

    @property
    def cluster(self) -> Cluster:
        """The cluster that the job runs on."""
        return as_cluster(self._state.remote.cluster)

    @cluster.setter
    def cluster(self, cluster: Cluster) -> None:
        self._state.remote.cluster = cluster

    @property
    def name(self) -> str:
        """The name to attach to, or to rerun."""
        return self._state.record.name

    @property
    def directory(self) -> str:
        """The job's working directory on the cluster, for :meth:`Cluster.download`."""
        return get_directory(self.name)

    def poll(self) -> RunStatus:
        """Return how far the run has got, without waiting for it."""
        return self._disposal.poll()

    def logs(self, *, follow: bool = False, task: int | None = None) -> Iterator[Output]:
        """Yield what the job, or one `task` of it, has printed. With `follow`, go on until the job ends."""
        return read_output(self._state.remote, follow=follow, task=task)

    def stop(self) -> RunStatus:
        """Cancel the run's jobs, and wait until they have ended. This fetches nothing and deletes nothing."""
        return self._disposal.stop()

    def list_unfetched(self) -> list[str]:
        """Return the results that :meth:`discard` would lose, relative to :attr:`directory`."""
        return self._disposal.list_unfetched()

    def discard(self) -> None:
        """Delete the directory of a run that has ended, with any unfetched results, and forget the run.

        Raises:
            ClusterError: a job is using the directory, or it has changed since :meth:`list_unfetched`.
            UsageError: the run has its own cluster. Stop that instead.
        """
        self._disposal.discard()

    def __enter__(self) -> Self:
        state = self._state
        if not self._depth:
            with contextlib.ExitStack() as stack:
                stack.enter_context(state.attach())
                if state.is_stored and not state.is_finished:  # another client may have advanced it
                    self.cluster.reload()
                    options = state.record
                    current: Run = self.attach(
                        self.cluster,
                        self.name,
                        results=options.results,
                        fetch=options.fetch,
                        allow_failed_jobs=options.allow_failed_jobs,
                        keep=options.keep,
                    )
                    state.record = current._state.record
                    state.is_connected = False
                    if state.record not in state.read_runs():
                        state.save()
                self._stack = stack.pop_all()
        self._depth += 1
        return self

    def __exit__(self, *_exc: object) -> None:
        self._depth -= 1
        if not self._depth:
            self._state.remote.close()
            self._stack.close()

    def plan(self) -> HostChanges:
        """Check a new cluster's configuration, and return how it would change existing hosts."""
        return self._startup.plan()

    def start(self) -> None:
        """Start or resume the cluster if necessary. :meth:`submit` begins with this step."""
        with self, self._add_hints(), self._hold_pending():
            self._startup.prepare()

    def submit(self, *, scale: bool = True) -> bool:
        """Start the cluster, upload the files and submit the job, skipping whatever is already done.

        Args:
            scale: on an elastic cluster, scale once, so that the job starts without :meth:`wait`. A managed
                autoscaler keeps scaling in any case.

        Returns:
            whether the scheduler has accepted the job. If not, :meth:`wait` cleans up and gives the reason.
        """
        state = self._state
        with self, self._add_hints(), self._hold_pending():
            if not self._startup.prepare():
                return False
            if state.record.phase == "upload":
                self._upload()
            if state.record.phase == "job" and not self._submitted:
                with Follower(state.remote, reload=self._reload).keep_scaling():
                    job = state.remote.call("submit", **describe_watcher(self.cluster.record, state.record))
                if job["id"]:
                    self._submitted = True
                    ids = [job["id"], *job.get("more", [])]
                    if job["is_new"]:
                        state.log_jobs(flatten(f"submitted {state.record.script} as {format_jobs(ids)}"), ids)
                    action = "Submitted" if job["is_new"] else "Found"
                    state.tell(
                        flatten(f"{action} {format_jobs(ids)} in {self.cluster.name}:{job['directory']}")
                    )
                    if job.get("note"):
                        state.warn(job["note"])
                    if not job["is_new"]:
                        release_held_jobs(state.remote, find_held_jobs(state.remote, *ids))
            if scale and self._submitted and is_managed(self.cluster.record):
                self._describe_detached_cluster()
            elif scale and self._submitted and self.cluster.record.elastic:
                with contextlib.suppress(ClusterLocked):  # it already has an autoscaler
                    Autoscaler(self.cluster).step()
                    state.tell(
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
                self._state.remote, stdout, stderr, self._reload, WorkerWatch(self._state.remote).check
            )
            with self._add_hints():
                return self._finish(self._follower)

    def cancel(self) -> RunResult:
        """Cancel the job and its follow-on jobs, fetch what they have produced and clean up.

        If the job has ended and fetching was interrupted, that counts as a failure to fetch.
        """
        state = self._state
        with self, self._add_hints(), self._hold_pending():
            follower = self._follower or Follower(state.remote)
            if state.is_fetching:
                self._cleanup.protect()
                raise ClusterError("The results have not been fetched completely.")
            if state.record.phase in ("start", "upload"):
                self._cleanup.abandon(CANCELLED)
            elif state.record.phase == "job":
                self._startup.connect()
                self._has_cancelled = True
                follower.cancel(CANCELLED)
            return self._finish(follower)

    def _conclude(self, last: RunRecord) -> None:
        """Fetch the results of the last attempt if nobody has, because the next one may overwrite them."""
        if last.is_kept:
            return
        attach = f"To wait for it, and fetch its results: {CommandLine('run', '--attach', last.name)}"
        if last.owns_cluster:
            raise UsageError(f"Run `{last.name}` is unfinished.", hint=attach)
        if not (status := self.poll()).has_ended:
            problem = f"is still {status.state}" if status.state in ("queued", "running") else "is unfinished"
            hint = f"{attach}\nTo cancel it: {CommandLine('stop', last.name)}"
            raise UsageError(f"Run `{last.name}` {problem}.", hint=hint)
        state = RunState(self.cluster, last, stored=True)
        with state.attach():
            state.tell("The results of the last attempt have not been fetched yet.")
            exit_code = 0 if status.state == "succeeded" else FAILED
            record = replace(state.record, exit_code=exit_code, error=status.reason, is_kept=True)
            store_run(state.handle, replace(record, fetched=state.fetch()["digest"]), delete=True)

    def _apply(self, job: JobOptions) -> None:
        """Add the job's options to a new attempt, and validate it."""
        record, self._pending = apply_options(self._state.record, job)
        self._state.record = record
        check_program(record)
        list_upload(record)
        check_results(record.results)
        if not record.is_command and (accepted := self._state.remote.list_directives()):
            check_directives(record.script, read_script(record.script), accepted)

    @contextlib.contextmanager
    def _hold_pending(self) -> Iterator[None]:
        """Keep the values that stay out of the record in a local file, for as long as they may be needed."""
        state, store, cluster = self._state, self.cluster.repository.store, self.cluster.name
        if self._pending:
            save_pending(store, cluster, self.name, self._pending)
            self._pending = None
        try:
            yield
        finally:
            is_sent = state.record.phase not in ("start", "upload")
            is_gone = state.record.attempt == 1 and (state.is_finished or not state.is_stored)
            if is_sent or is_gone:
                discard_pending(store, cluster, self.name)

    def _describe_detached_cluster(self) -> None:
        powers_off = self._state.record.owns_cluster and self.cluster.record.limits.pause_when_idle
        ending = ", and then powers off with the results on its disk" if powers_off else ""
        self._state.tell(f"The cluster scales until the work is done{ending}.")

    def _reload(self) -> Cluster:
        """Return the cluster with its current credentials. A broken configuration does not end the run."""
        if self.reload:
            try:
                loaded = self.reload()
            except ElastiClusterError as error:
                self._state.warn(f"Could not reload the configuration: {error.message}")
            else:
                if loaded.uuid == self.cluster.uuid:
                    loaded.listener = self.cluster.listener
                    self.cluster = loaded
        return self.cluster

    def _upload(self) -> None:
        state = self._state
        try:
            state.remote.retry(lambda: upload_input(state.remote, state.record, self.cluster.listener))
        except ElastiClusterError:
            self._cleanup.abandon_after_error()
            raise
        state.save(phase="job", repeats_all=False)

    def _finish(self, follower: Follower) -> RunResult:
        state = self._state
        if state.record.phase == "job":
            with self._cleanup.protect_on(WorkerLostError):
                outcome = follower.wait(
                    allow_failed_jobs=state.record.allow_failed_jobs, is_fetched=state.fetches_from
                )
            if follower.follow_on:
                state.log_jobs(f"the job submitted {format_jobs(follower.follow_on)}", follower.follow_on)
            level = "error" if outcome.error or outcome.exit_code else "info"
            state.log(outcome.error or f"the job exited with {outcome.exit_code}", level)
            self._cleanup.outside = follower.outside
            self._reload()
            ending = "failed" if outcome.exit_code or outcome.error else ""
            with self._cleanup.protect_on(ElastiClusterError):
                digest, doubts = self._cleanup.fetch("was cancelled" if follower.was_cancelled else ending)
            is_stopped = outcome.error == CANCELLED and not (self._has_cancelled or state.record.owns_cluster)
            is_stranded = state.record.owns_cluster and any(follower.outside or ())
            is_worth_keeping = self._report_tasks(follower, outcome) or is_stopped
            if (doubts or is_stranded) and not (ending or follower.was_cancelled):
                outcome = replace(outcome, exit_code=FAILED, error=_UNFETCHED)
            elif is_worth_keeping and not doubts:
                doubts = ["The run has not succeeded, so its directory is kept for another attempt."]
            outcome = replace(outcome, warnings=[*outcome.warnings, *doubts])
            state.save(phase="clean", **asdict(outcome), fetched=digest)
        record = state.record
        if record.warnings:
            state.handle.block.note_missed_results()
        for warning in () if state.is_finished else record.warnings:
            state.warn(warning)
        self._cleanup.finish()
        record = state.record  # late results may have added warnings
        return RunResult(
            exit_code=record.exit_code,
            error=record.error,
            directory=Path(record.results),
            warnings=(*record.warnings, *self._cleanup.refusals),
            tasks=self._tasks,
        )

    def _report_tasks(self, follower: Follower, outcome: Outcome) -> bool:
        """List the failed tasks, and return whether the run is worth keeping for another attempt."""
        record = self._state.record
        has_failed = bool(outcome.exit_code or outcome.error)
        if record.each or follower.total > 1:
            self._tasks = build_results(follower.tasks, record)
            for event in summarize_tasks(follower.tasks, follower.total, record):
                self.cluster.listener(event)
        if record.attempt > 1:
            return has_failed or follower.was_cancelled
        if record.owns_cluster and not record.id:  # an earlier release has promised to destroy its cluster
            return False
        has_started = any(task.exit_code is not None or task.log for task in self._tasks)
        return has_failed and has_started and not (follower.was_cancelled and record.owns_cluster)

    def describe_next_steps(self) -> str:
        """Return how to continue or repeat the run, or an empty string if nothing is left to do."""
        if not self._state.is_pending():
            kept = self._state.find_kept()
            return "\n".join(self._suggest_for_kept(kept)) if kept else ""
        record = self.cluster.record
        lines = [f"To continue: {CommandLine('run', '--attach', self.name)}"]
        if self._state.record.owns_cluster:
            lines.insert(0, f"Cluster `{record.name}` is {'paused' if record.paused else 'still running'}.")
            lines.append(format_stop_hint(record))
        return "\n".join(lines)

    def _suggest_for_kept(self, run: RunRecord) -> Iterator[str]:
        if run.fetch and run.error == _UNFETCHED:  # a rerun would repeat the patterns
            resume = [CommandLine("resume", self.cluster.name)] * self.cluster.record.paused
            commands = [*resume, CommandLine(*format_copy(run))]
            yield f"To get all its files: {' && '.join(map(str, commands))}"
        yield f"To run it again in the same directory: {CommandLine('run', '--rerun', run.name)}"

    @contextlib.contextmanager
    def _add_hints(self) -> Iterator[None]:
        try:
            yield
        except ElastiClusterError as error:
            with contextlib.suppress(ElastiClusterError):
                error.hint = f"{error.hint}\n{self.describe_next_steps()}".strip()
            raise
