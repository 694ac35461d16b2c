"""Find out how far a cluster's runs have got. This changes nothing, and needs no lock."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple, TypeAlias

from elasticluster._util.parsing import format_duration
from elasticluster.cluster._core.handle import Owner
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._jobs.replies import Surveyed
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import RunRecord

State: TypeAlias = Literal["starting", "queued", "running", "succeeded", "failed", "cancelled", "unknown"]

PAUSED = "the cluster is paused"
_TIMEOUT = 20  # seconds


class FailedTask(NamedTuple):
    """A task that has failed.

    Attributes:
        number: its index in the array, or its line number with `each`.
        line: the text of that line, or None.
        exit_code: None if it left none.
        log: its log, relative to the run's directory if it is there. It is empty if it is unknown.
    """

    number: int
    line: str | None
    exit_code: int | None
    log: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RunStatus:
    """How far a run has got. A job that is not an array counts as one task.

    Attributes:
        command: the script, or the command line.
        options: the job's options, as on the command line. Variables have only their names.
        attempt: 1, plus the number of times that it has been repeated.
        state: ``starting``, ``queued``, ``running``, ``succeeded``, ``failed``, ``cancelled`` or ``unknown``.
        reason: why it is waiting, why it did not complete, or why its state is unknown. It may be empty.
        done: the number of tasks that have succeeded. Like `failed` and `left`, it is None if it is unknown.
        is_fetched: whether the run has ended and its results, or those that `fetch` selects, are fetched.
        results: the local directory for the results.
    """

    name: str
    cluster: str
    command: str
    options: tuple[str, ...]
    attempt: int
    state: State
    reason: str = ""
    done: int | None = None
    failed: int | None = None
    left: int | None = None
    failures: tuple[FailedTask, ...] = ()
    is_fetched: bool
    results: str

    @property
    def has_ended(self) -> bool:
        """Whether none of the run's jobs is queued or running any more."""
        return self.state in ("succeeded", "failed", "cancelled")


def survey_runs(cluster: Owner, runs: Sequence[RunRecord], *, obstacle: str = "") -> list[RunStatus]:
    """Return the status of each run, with one request. With an `obstacle`, the master is not asked."""
    submitted = {run.name: run.id for run in runs if run.phase not in ("start", "upload")}
    obstacle = PAUSED if cluster.record.paused else obstacle
    found: dict[str, Surveyed] = {}
    if submitted and not obstacle:
        try:
            with contextlib.closing(Remote(cluster, "", timeout=_TIMEOUT)) as remote:
                found = remote.request("survey", {"runs": submitted})["runs"]
        except ElastiClusterError as error:
            obstacle = error.message
    return [_describe(cluster.name, run, found.get(run.name), obstacle) for run in runs]


def _describe(cluster: str, run: RunRecord, seen: Surveyed | None, obstacle: str) -> RunStatus:
    state, reason = _classify(run, seen, obstacle)
    counts = seen["counts"] if seen else None
    return RunStatus(
        name=run.name,
        cluster=cluster,
        command=run.title,
        options=(*_list_options(run),),
        attempt=run.attempt,
        state=state,
        reason=reason,
        done=counts["succeeded"] if counts else None,
        failed=counts["failed"] if counts else None,
        left=counts["left"] if counts else None,
        failures=tuple(FailedTask(**task) for task in counts["failures"]) if counts else (),
        is_fetched=run.is_kept or run.phase in ("clean", "stop"),
        results=run.results,
    )


def _list_options(run: RunRecord) -> Iterator[str]:
    memory, seconds = run.memory_mb, run.seconds
    values = {"each": run.each, "environment": run.environment, "cpus": run.cpus, "gpus": run.gpus}
    values |= {"memory": memory and f"{memory}M", "time": seconds and format_duration(seconds)}
    yield from (f"--{name}={value}" for name, value in values.items() if value not in (None, ""))
    yield from (f"--fetch={pattern}" for pattern in run.fetch)
    yield from (f"--env={name}" for name in run.env_names)
    yield from (f"--directive={line}" for line in run.directives)


def _classify(run: RunRecord, seen: Surveyed | None, obstacle: str) -> tuple[State, str]:
    if seen and seen["state"] == "finished" and seen["cancelled"]:
        return "cancelled", ""
    if run.is_kept or run.phase in ("clean", "stop"):
        return "failed" if run.exit_code else "succeeded", run.error
    if run.phase != "job":
        return "starting", ""
    if not seen:
        return ("unknown", obstacle) if obstacle else ("failed", "its directory no longer exists")
    if seen["state"] == "finished":
        return "failed" if seen["reason"] or seen["counts"]["failed"] else "succeeded", seen["reason"]
    states: dict[str, State] = {"starting": "starting", "running": "running", "unknown": "unknown"}
    return states.get(seen["state"], "queued"), seen["reason"]
