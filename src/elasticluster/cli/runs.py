"""What ``status``, ``logs``, ``cp`` and ``stop`` do if they are given the name of a run."""

from __future__ import annotations

import codecs
import contextlib
import json
import shlex
import sys
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING, Any, NoReturn

from elasticluster.cli.command import Command, say
from elasticluster.cli.data import print_json
from elasticluster.cli.render import format_table
from elasticluster.exceptions import ClusterError, ElastiClusterError, ReadinessError, UsageError
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cluster import Output, Run, RunStatus
    from elasticluster.model import ClusterRecord

_MAX_LISTED = 20  # failed tasks or unfetched files
_MAX_COMMAND = 60  # characters


def open_run(command: Command, name: str, *, own_cluster: bool = False) -> Run | None:
    """Return the run of this name, if any. With `own_cluster`, it may share its name with its cluster."""
    from elasticluster.cluster._jobs.runs import locate_run

    cluster = locate_run(command.creator.create_repository().store, name)
    if cluster is None or (cluster == name and not own_cluster):
        return None
    from elasticluster.cluster import Run

    return Run.load(command.load(cluster), name)


def run_data(run: RunStatus) -> dict[str, Any]:
    return asdict(run) | {"failures": [task._asdict() for task in run.failures]}


def format_runs(runs: Sequence[RunStatus]) -> str:
    rows = [["run", "state", "tasks", "results", "command"]]
    for run in runs:
        line = run.command if len(run.command) <= _MAX_COMMAND else f"{run.command[: _MAX_COMMAND - 1]}…"
        rows.append([run.name, run.state, _format_tasks(run), _format_results(run), printable(line)])
    return format_table(rows)


def _format_tasks(run: RunStatus) -> str:
    return "-" if run.done is None else f"{run.done} done, {run.failed} failed, {run.left} left"


def _format_results(run: RunStatus) -> str:
    if run.is_fetched:
        return "only --fetch" if _is_selective(run) else "fetched"
    return "not fetched" if run.has_ended else "-"


def _is_selective(run: RunStatus) -> bool:
    return any(option.startswith("--fetch=") for option in run.options)


def format_run(command: Command, run: RunStatus) -> str:
    facts = {
        "Run": f"{run.name} (attempt {run.attempt})" if run.attempt > 1 else run.name,
        "Cluster": run.cluster,
        "Command": run.command,
        "Options": shlex.join(run.options),
        "State": f"{run.state}: {run.reason}" if run.reason else run.state,
        "Tasks": _format_tasks(run),
        "Results": run.results if run.is_fetched else f"{run.results} (not fetched yet)",
    }
    lines = [printable(f"{f'{label}:':10}{value}") for label, value in facts.items() if value]
    if failures := [*list_failures(command, run)]:
        lines += ["", *failures]
    return "\n".join([*lines, "", *suggest_steps(command, run)])


def list_failures(command: Command, run: RunStatus) -> Iterator[str]:
    for task in run.failures[:_MAX_LISTED]:
        subject = f"Task {task.number}" + ("" if task.line is None else f" ({task.line})")
        ending = "left no exit code" if task.exit_code is None else f"failed with exit code {task.exit_code}"
        logs = command.line("logs", run.name, "--task", str(task.number))
        yield printable(f"{subject} {ending}: {logs}")
    if len(run.failures) > _MAX_LISTED:
        yield f"For all {len(run.failures)} failed tasks: {command.line('status', run.name, '--json')}"


def suggest_steps(command: Command, run: RunStatus) -> Iterator[str]:
    from elasticluster.cluster._jobs.survey import PAUSED

    if (run.state, run.reason) == ("unknown", PAUSED):
        yield f"To power its cluster on: {command.line('resume', run.cluster)}"
    elif not run.has_ended:
        yield f"To watch its output: {command.line('logs', run.name, '--follow')}"
    if not run.is_fetched:
        action = "fetch its results" if run.has_ended else "wait for it, and fetch its results"
        yield f"To {action}: {command.line('run', '--attach', run.name)}"
    elif _is_selective(run):
        yield f"To get what `--fetch` left behind: {command.line('cp', f'{run.name}:', run.results)}"
    if run.has_ended:
        yield f"To run it again: {command.line('run', '--rerun', run.name)}"
    if run.name != run.cluster:
        action = "delete its files on the cluster" if run.has_ended else "cancel it"
        yield f"To {action}: {command.line('stop', run.name)}"


def print_run(command: Command, run: Run) -> int:
    status = run.poll()
    if command.params.json:
        print_json(run_data(status))
    else:
        print(format_run(command, status))
    return ReadinessError.exit_code if status.state in ("failed", "cancelled", "unknown") else 0


def watch_run(command: Command, run: Run, interval: float) -> NoReturn:
    from elasticluster.cli.screen import open_screen

    with open_screen(fullscreen=True) as draw:
        while True:
            draw(format_run(command, run.poll()))
            time.sleep(interval)


def print_output(command: Command, run: Run) -> None:
    params = command.params
    parts = run.logs(follow=params.follow, task=params.task)
    try:
        if params.json and not params.follow:
            print_json({"name": run.name, "cluster": run.cluster.name, "output": [*_decode(parts)]})
        elif params.json:
            for part in _decode(parts):
                print(json.dumps(part), flush=True)
        elif not _write(parts, label=params.task is None):
            subject = "Run" if params.task is None else f"Task {params.task} of run"
            say(f"{subject} `{run.name}` has printed nothing{'' if params.follow else ' so far'}.")
        if params.follow:
            status = run.poll()
            say(f"The state of run `{run.name}` is now {status.state}: {_format_tasks(status)}.")
    except ElastiClusterError:
        if open_run(command, run.name, own_cluster=True):
            raise
        say(f"Run `{run.name}` has ended, and another command has removed it.")


def _write(parts: Iterable[Output], *, label: bool) -> bool:
    """Print the output, and return whether there was any. With `label`, an array's tasks get headings."""
    last = None
    for part in parts:
        if label and part.task != (last or 0):
            say(f"==> task {part.task} <==")
        stream, last = (sys.stdout if part.stream == "stdout" else sys.stderr).buffer, part.task
        stream.write(part.data)
        stream.flush()
    return last is not None


def _decode(parts: Iterable[Output]) -> Iterator[dict[str, Any]]:
    create = codecs.getincrementaldecoder("utf-8")
    decoders: dict[object, codecs.IncrementalDecoder] = defaultdict(lambda: create("replace"))
    for task, stream, data in parts:
        yield {"task": task, "stream": stream, "text": decoders[task, stream].decode(data)}


def stop_run(command: Command, run: Run) -> None:
    """Cancel a run that has not ended. Discard one that has, after asking."""
    params, status = command.params, run.poll()
    if params.backup is not None:
        raise UsageError(f"`{run.name}` is a run, so `--backup` and `--no-backup` do not apply.")
    if status.has_ended or status.state == "starting":
        _discard(command, run, status)
    elif params.dry_run:
        print(f"Would cancel run `{run.name}`, and keep its files and cluster `{status.cluster}`.")
    else:
        status = run.stop()
        print(f"Run `{run.name}` was cancelled. Its files and cluster `{status.cluster}` were kept.")
        say("\n".join(suggest_steps(command, status)))


def _discard(command: Command, run: Run, status: RunStatus) -> None:
    params, missing = command.params, run.list_unfetched()
    say(
        f"Run `{run.name}` has no job to cancel, so this deletes its directory on cluster `{status.cluster}`."
    )
    if missing:
        say(printable(f"These files are not in {status.results}, and would be lost:"))
        say("\n".join(f"  {printable(path)}" for path in missing[:_MAX_LISTED]))
        if len(missing) > _MAX_LISTED:
            say(f"  and {len(missing) - _MAX_LISTED} more")
        fetch = ("cp", f"{run.name}:", status.results) if status.is_fetched else ("run", "--attach", run.name)
        if params.dry_run or not (params.yes and params.force):
            say(f"To fetch them first: {command.line(*fetch)}")
        if params.yes and not params.force:  # the user may have meant to cancel a job that has just ended
            raise ClusterError(
                f"Run `{run.name}` was kept, because it has results that you have not fetched.",
                hint=f"To delete it with those results: {command.line('stop', run.name, '--yes', '--force')}",
            )
    else:
        say("It has no results that you have not fetched.")
    if not params.dry_run:
        command.confirm(f"Do you want to delete the files of run `{run.name}`?")
        run.discard()
        print(f"Run `{run.name}` was deleted.")


def print_unfetched_runs(command: Command, cluster: ClusterRecord, *, can_fetch: bool) -> None:
    """Name the runs whose files may be only on a cluster that is about to be stopped."""
    from elasticluster.cluster._jobs.runs import format_copy, read_all_runs

    with contextlib.suppress(ElastiClusterError):  # a damaged entry must not prevent `stop`
        for run in read_all_runs(command.creator.create_repository().store, cluster):
            if run.is_kept and not (run.fetch or run.warnings):
                continue
            fetch = format_copy(run) if run.is_kept else ("run", "--attach", run.name)
            advice = f" To get them first: {command.line(*fetch)}" if can_fetch else ""
            say(printable(f"Run `{run.name}` ({run.title}) may have files that were not fetched.{advice}"))
