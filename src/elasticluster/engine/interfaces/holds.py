"""Types for the jobs that ElastiCluster keeps from restarting."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Literal, TypeAlias

from elasticluster.naming import format_names

HoldAction: TypeAlias = Literal["pause", "recover", "list", "release"]
HoldCause: TypeAlias = Literal["interrupted", "lost_workers"]

CAUSES: dict[HoldCause, str] = {
    "interrupted": "interrupted when the cluster shut down",
    "lost_workers": "requeued at least 3 times because a worker failed",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldJob:
    """A job that does not start again until it is released.

    Attributes:
        system: the batch system's role.
        id: the ID of the job or array task, in the scheduler's notation.
        cause: ``interrupted`` by a pause or a limit, or ``lost_workers`` if its workers keep failing.
    """

    system: str
    id: str
    cause: HoldCause

    @property
    def number(self) -> str:
        """The ID without an array task's index."""
        return re.split(r"\D", self.id)[0]


def format_job_ids(jobs: Collection[HeldJob]) -> str:
    return f"job{'s' if len(jobs) > 1 else ''} {format_names([job.id for job in jobs])}"


def describe_held_jobs(jobs: Collection[HeldJob]) -> Iterator[str]:
    """Yield a sentence for each cause."""
    for cause, text in CAUSES.items():
        if selected := [job for job in jobs if job.cause == cause]:
            verb = "were" if len(selected) > 1 else "was"
            yield f"Holding {format_job_ids(selected)}, which {verb} {text}."
