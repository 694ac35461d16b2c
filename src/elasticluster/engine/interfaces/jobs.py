"""Types for the jobs that batch systems report. ``docs/roles.md`` describes the interface."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from elasticluster.model import Json

UNFINISHED = ("pending", "running", "interrupted", "unknown")
"""The states that a later report can still change."""

STATES = (
    *UNFINISHED,
    *("completed", "failed", "cancelled", "timeout", "out_of_memory", "node_failure", "requeued"),
)

_MAX_TEXT = 1024  # characters
_MAX_TIME = 2**37  # within the range of `datetime`
_MAX_NUMBER = 2**63


class Job(NamedTuple):
    """One run of a job or array task. Unknown values are None, and text is untrusted.

    Attributes:
        system: the batch system's role.
        state: one of :data:`STATES`. A job is ``interrupted`` if `stop` or `pause` ended it.
        nodes: the nodes that it ran on, in the scheduler's notation.
        signal: the number of the signal that killed it.
        submitted: like `started` and `ended`, in seconds since the epoch.
        cpus: the number of allocated CPUs.
        elapsed: the wall time so far, in seconds.
        cpu_time: the CPU time that its processes used, in seconds.
        peak_memory: the largest resident set size, in bytes.
    """

    system: str
    id: str
    user: str
    name: str
    state: str
    nodes: str = ""
    exit_code: int | None = None
    signal: int | None = None
    submitted: int | None = None
    started: int | None = None
    ended: int | None = None
    cpus: int = 0
    elapsed: float = 0
    cpu_time: float | None = None
    peak_memory: int | None = None

    @property
    def cpu_hours(self) -> float:
        """The allocated CPUs multiplied by the wall time."""
        return self.cpus * self.elapsed / 3600

    @property
    def efficiency(self) -> float | None:
        """The fraction of the allocated CPU time that was used."""
        allocated = self.cpus * self.elapsed
        return self.cpu_time / allocated if allocated and self.cpu_time is not None else None


@dataclass(frozen=True, slots=True, kw_only=True)
class JobReport:
    """A batch system's unfinished jobs, and those that ended after a given time.

    Attributes:
        cursor: the time from which the next query can continue, by the controller's clock; None if the
            report is incomplete.
        missing: what the report lacks and why, one line each.
        error: why there is no report at all.
    """

    system: str
    jobs: Sequence[Job] = ()
    cursor: int | None = None
    missing: tuple[str, ...] = ()
    error: str = ""


def parse_job(system: str, fields: Mapping[str, Json]) -> Job:
    """Validate a job from a node or a file, or raise ValueError."""
    if not isinstance(fields, dict):
        raise ValueError("expected an object")  # noqa: TRY004 - invalid data, not an invalid argument
    if fields.get("state") not in STATES:
        raise ValueError(f"expected one of {', '.join(STATES)} for 'state'")
    values: dict[str, Any] = {"system": system, "state": fields["state"]}
    for key, default in (("id", None), ("user", None), ("name", ""), ("nodes", "")):
        if not isinstance(text := fields.get(key, default), str):
            raise ValueError(f"expected a string for '{key}'")  # noqa: TRY004
        values[key] = text[:_MAX_TEXT]
    for key, convert, limit in _NUMBERS:
        if (number := fields.get(key)) is not None:
            if type(number) not in (int, float) or not 0 <= number < limit:
                raise ValueError(f"expected a number from 0 to {limit} for '{key}'")
            values[key] = convert(number)
    return Job(**values)


def _to_seconds(number: float) -> float:
    return round(number, 3)


_NUMBERS: tuple[tuple[str, Callable[[float], float], float], ...] = (
    *((key, int, _MAX_NUMBER) for key in ("exit_code", "signal", "cpus", "peak_memory")),
    *((key, int, _MAX_TIME) for key in ("submitted", "started", "ended")),
    *((key, _to_seconds, _MAX_TIME) for key in ("elapsed", "cpu_time")),
)
