"""``elasticluster run``: run a job script on a cluster and fetch its results."""

from __future__ import annotations

import contextlib
import os
import signal
import sys
import threading
from collections.abc import Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, NoReturn, TextIO

from elasticluster.cli.command import Command, say
from elasticluster.cli.hosts import add_yes_option, confirm_host_changes
from elasticluster.cli.job_options import add_job_options, read_job_options
from elasticluster.cli.limits import format_forecast
from elasticluster.cli.overrides import add_override_options, read_override_options, read_set_options
from elasticluster.cli.render import format_evidence
from elasticluster.exceptions import (
    ClusterSizeError,
    ElastiClusterError,
    UsageError,
)
from elasticluster.model import Report
from elasticluster.naming import printable

if TYPE_CHECKING:
    from pathlib import Path

    from elasticluster.cluster import Cluster, Run, RunResult
    from elasticluster.engine.events import Event

_FAILED = 255  # as in ssh, the other exit codes belong to the user's program
_USAGE = """%(prog)s [options] (TEMPLATE | --on CLUSTER) -- COMMAND [ARGS]
       %(prog)s [options] (TEMPLATE | --on CLUSTER) SCRIPT [-- ARGS]
       %(prog)s [options] --attach NAME
       %(prog)s [options] --rerun NAME [-- ARGS]"""


class RunJob(Command):
    name = "run"
    description = (
        "Submit a command or a script, show its output, wait for any jobs that it submits, and fetch the "
        "files that they created or changed. With TEMPLATE, a cluster is started for the run, and destroyed "
        "afterward. Ctrl-C cancels the jobs; closing the terminal detaches. The exit code is the script's, "
        f"or {_FAILED} if a job that it submitted fails, results are missing, or ElastiCluster fails.\n\n"
        "A run with a --name or with failed tasks is kept for --rerun. Give its name to `status` to see "
        "its tasks, to `logs` to read its output, to `cp` as NAME:PATH to fetch a file, and to `stop` to "
        "cancel it or, once it has ended, to delete it."
    )
    example = "elasticluster run --on lab --name sweep --upload . --each inputs.txt -- python3 sim.py {}"
    takes_rest = True
    _run: Run | None = None

    def add_arguments(self, parser: Any) -> None:
        parser.usage = _USAGE
        parser.error = partial(_reject_usage, parser)
        parser.add_argument("template", nargs="?", metavar="TEMPLATE", help="Template of the new cluster.")
        parser.add_argument("file", nargs="?", metavar="SCRIPT", help="The job script.")
        parser.add_argument(
            "--name",
            help="Name the run. With --on, its directory is kept, and used again by a run of the same name.",
        )
        parser.add_argument(
            "--upload",
            action="append",
            metavar="PATH",
            help="Copy a file, or a directory's contents, to the job's directory; can be repeated. "
            "Version control directories, environments, caches and the configuration's key files are "
            "left out; .env is sent.",
        )
        parser.add_argument(
            "--exclude",
            action="append",
            default=[],
            metavar="PATTERN",
            help="Do not upload files that match this .gitignore pattern; can be repeated.",
        )
        parser.add_argument("--results", metavar="DIR", help="Save the results here (default: results/NAME).")
        parser.add_argument(
            "--fetch",
            action="append",
            default=[],
            metavar="PATTERN",
            help="Fetch only the results that match this .gitignore pattern; can be repeated.",
        )
        parser.add_argument(
            "--allow-failed-jobs",
            action="store_true",
            help="Succeed even if submitted jobs fail, as when the script retries them.",
        )
        parser.add_argument("--keep", action="store_true", help="Keep the cluster and the job's directory.")
        parser.add_argument("--detach", action="store_true", help="Submit, print the run's name and exit.")
        parser.add_argument(
            "--all", action="store_true", help="With --rerun: also repeat the tasks that have succeeded."
        )
        parser.add_argument(
            "--cancel",
            action="store_true",
            help="With --attach: cancel the job, and fetch what it has written.",
        )
        add_job_options(parser)
        add_override_options(parser)
        add_yes_option(parser)
        mode = parser.add_mutually_exclusive_group()
        mode.add_argument("--on", dest="cluster", help="Use this running cluster, and leave it running.")
        mode.add_argument(
            "--attach",
            metavar="NAME",
            help="Wait for a detached or interrupted run, and fetch its results. Ctrl-C only detaches.",
        )
        mode.add_argument(
            "--rerun",
            metavar="NAME",
            help="Upload a kept run's changed files, and repeat its failed tasks, or all if none failed.",
        )

    def pre_run(self) -> None:
        params = self.params
        if params.results == "-":
            error = UsageError("`--results` needs a directory.", hint="For one of that name, use ./-")
        elif params.all and params.rerun is None:
            error = UsageError("`--all` has no effect without `--rerun`.")
        elif params.cancel and (params.attach is None or params.detach):
            error = UsageError("`--cancel` needs `--attach`, and cannot be combined with `--detach`.")
        elif params.name is not None and (params.attach, params.rerun) != (None, None):
            error = UsageError(
                "`--name` is for a new run, and cannot be combined with `--attach` or `--rerun`."
            )
        elif (params.set or params.nodes is not None) and (params.cluster, params.attach) != (None, None):
            error = UsageError(
                "`--set` and `--nodes` cannot be combined with `--on` or `--attach`.",
                hint="To change an existing cluster, pass them to `start`.",
            )
        else:
            return
        error.exit_code = _FAILED
        raise error

    def execute(self) -> int:
        try:
            self._run = self._open()
            self._run.reload = partial(self._reload, self._run.cluster.name)
            with self._run, self._cancel_on_sigint(self._run):
                return self._complete(self._run)
        except ElastiClusterError as error:
            error.exit_code, config = _FAILED, self.params.config
            if config and not (self._run or self.params.rest or os.path.lexists(config)):
                hint = "If `-c` is an option of your command, put the command after `--`."
                error.hint = f"{error.hint}\n{hint}".strip()
            raise
        except Exception as error:
            hint = f"Please rerun with -vvv and report the traceback.\n{self.how_to_go_on()}"
            wrapped = ElastiClusterError(f"Unexpected error: {type(error).__name__}: {error}", hint=hint)
            wrapped.exit_code = _FAILED
            raise wrapped from error

    def how_to_go_on(self) -> str:
        if not self._run:
            return "Nothing was changed."
        try:
            return self._run.describe_next_steps() or "The run has ended."
        except ElastiClusterError as error:
            return str(error)

    def _open(self) -> Run:
        params = self.params
        if params.attach is not None:
            return self._attach(params.attach)
        run = self._create() if params.rerun is None else self._rerun(params.rerun)
        with self.show_progress() as run.cluster.listener:
            changes = run.plan()
        confirm_host_changes(self, changes)
        return run

    def _create(self) -> Run:
        from elasticluster.cluster import Run
        from elasticluster.cluster._run.names import generate_name

        params = self.params
        words = [word for word in (params.cluster, params.template, params.file) if word is not None]
        if len(words) != 2 and not (len(words) == 1 and params.rest):  # noqa: PLR2004
            raise UsageError(
                "Expected a template or `--on CLUSTER`, and a script or `-- COMMAND`, "
                f"got: {' '.join(words) or 'nothing'}",
                hint="Put a command, or the script's arguments, after `--`.",
            )
        target, *script = words
        job = read_job_options(params)
        if params.cluster is None:
            if target not in self.creator.configuration.template_names() and self.stored(target):
                hint = f"To use it, write `--on {target}`."
                raise UsageError(f"'{target}' is a cluster; expected a template.", hint=hint)
            name = generate_name(target) if params.name is None else params.name
            if self.stored(name):
                hint = f"Choose another name, or see what it is doing: {self.line('status', name)}"
                raise UsageError(f"Cluster `{name}` already exists.", hint=hint)
            cluster = self.creator.create_cluster(target, name, **read_override_options(params))
        else:
            cluster = self._load(target)
        return Run.create(
            cluster,
            script[0] if script else params.rest,
            params.rest if script else (),
            upload=params.upload,
            exclude=params.exclude,
            name=params.name,
            **self._options,
            **job,
        )

    def _attach(self, name: str) -> Run:
        from elasticluster.cluster import Run
        from elasticluster.cluster._jobs.runs import find_run

        params = self.params
        if params.template or params.upload or params.exclude or params.rest:
            raise UsageError(
                "`--attach` takes no template, script, `--upload`, `--exclude` or script arguments."
            )
        if any(value is not None for value in read_job_options(params).values()):
            raise UsageError(
                "`--attach` cannot change a job that exists.", hint="Give the job's options to `--rerun`."
            )
        cluster, name = find_run(self.creator.create_repository().store, name)
        return Run.attach(self.load(cluster), name, **self._options)

    def _rerun(self, name: str) -> Run:
        from elasticluster.cluster import Run
        from elasticluster.cluster._jobs.runs import find_run

        params = self.params
        if params.template or params.upload or params.nodes is not None:
            raise UsageError(
                "`--rerun` takes no template, script, `--upload` or `--nodes`.",
                hint="It uploads the same paths again. Put the script's arguments after `--`.",
            )
        cluster, name = find_run(self.creator.create_repository().store, name, kept=True)
        options = {"overrides": read_set_options(params), "exclude": params.exclude, **self._options}
        options |= {"repeat_all": params.all, **read_job_options(params)}
        return Run.rerun(self._load(cluster), name, params.rest or None, **options)

    def _load(self, name: str) -> Cluster:
        cluster = self.load(name)
        cluster.listener = self._print_event
        return cluster

    @property
    def _options(self) -> dict[str, Any]:
        """The options that ``--attach`` and ``--rerun`` can change."""
        return {
            name: getattr(self.params, name) for name in ("results", "fetch", "allow_failed_jobs", "keep")
        }

    def _reload(self, name: str) -> Cluster:
        from elasticluster.conf import open_creator

        return open_creator(self.params.config, self.creator.storage_path, lambda _: None).load_cluster(name)

    def _complete(self, run: Run) -> int:
        if self.params.cancel:
            run.cluster.listener = self._print_event
            return self._report(run, run.cancel())
        self._start(run)
        if run.submit(scale=self.params.detach):
            is_new = (
                self.params.cluster is None and self.params.template is not None
            )  # the start named the limits
            for line in format_forecast(run.cluster.record, idle=not is_new):
                _say(line)
            if self.params.detach:
                _say(f"To see its progress: {self.line('status', run.name)}")
                _say(self.how_to_go_on())
                print(run.name)
                return 0
            if self.params.attach is None:
                _say("Ctrl-C cancels the job; closing the terminal leaves it running.")
            else:
                _say("Ctrl-C detaches, and leaves the job running.")
        return self._report(run, run.wait(partial(_write, sys.stdout), partial(_write, sys.stderr)))

    def _report(self, run: Run, result: RunResult) -> int:
        if result.directory.is_dir():
            _say(f"Results: {result.directory}")
        if result.error:
            _say(f"Error: The run did not complete: {result.error}")
        else:
            _say(f"The job exited with code {result.exit_code}.")
        if (result.exit_code or result.warnings) and (next_steps := run.describe_next_steps()):
            _say(next_steps)
        return result.exit_code

    def _start(self, run: Run) -> None:
        """Bring the cluster up, showing the same progress as ``start``."""
        from elasticluster.engine.events import is_failure, message

        cluster = run.cluster
        failures: list[str] = []

        def listen(event: Event) -> None:
            with _discard_on_error(sys.stderr):
                show(event)
            if is_failure(event):
                failures.append(printable(message(event)))

        try:
            with self.show_progress(failures=False) as show:
                cluster.listener = listen
                run.start()
        except ClusterSizeError:
            if cluster.report:  # the error lists the failed nodes
                failures.clear()
            raise
        finally:
            cluster.listener = self._print_event  # a live display would print later messages above itself
            _print_failures(failures, cluster.report, run.log_path)

    def _print_event(self, event: Event) -> None:
        from elasticluster.cli.progress import print_event

        with _discard_on_error(sys.stderr):
            print_event(self.params.verbose, event)

    @contextlib.contextmanager
    def _cancel_on_sigint(self, run: Run) -> Iterator[None]:
        """Cancel a new attempt after Ctrl-C. SIGHUP and SIGTERM also interrupt, but only detach."""
        previous: Any = signal.getsignal(signal.SIGINT)
        received = []

        def handle(*args: object) -> None:
            received.append(args)
            previous(*args)

        with contextlib.ExitStack() as stack:
            if callable(previous) and threading.current_thread() is threading.main_thread():
                stack.callback(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, handle))
            try:
                yield
            except KeyboardInterrupt:
                if received and self.params.attach is None:
                    run.cancel()
                raise


def _print_failures(failures: Sequence[str], report: Report | None, log: Path | None) -> None:
    """Print any failures. If the log was deleted with the cluster, their output is printed in full."""
    path = log if log and log.exists() else None
    for failure in failures:
        _say(failure)
    if report and (evidence := format_evidence(report, brief=path is not None)):
        _say(evidence)
    if path and (failures or (report and (report.lost or report.error))):
        _say(f"Full log: {path}")


def _reject_usage(parser: Any, message: str) -> NoReturn:
    parser.print_usage(sys.stderr)
    problem, *guesses = message.splitlines()  # a forgotten `--` is likelier than any guess
    say(f"{parser.prog}: error: {problem}")
    say("\n".join(["A command, or the script's own arguments, go after `--`.", *guesses]))
    raise SystemExit(_FAILED)


@contextlib.contextmanager
def _discard_on_error(stream: TextIO) -> Iterator[None]:
    """Drop further output if writing fails, so that ``run | head`` still fetches and cleans up."""
    try:
        yield
    except OSError:
        with open(os.devnull, "wb") as devnull:  # noqa: PTH123
            os.dup2(devnull.fileno(), stream.fileno())


def _write(stream: TextIO, data: bytes) -> None:
    with _discard_on_error(stream):
        stream.buffer.write(data)
        stream.buffer.flush()


def _say(text: str) -> None:
    with _discard_on_error(sys.stderr):
        say(text)
