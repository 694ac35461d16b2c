"""Types that describe how nodes are powered off at a limit."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class PowerOffEffect:
    """What happens when an instance powers itself off.

    Attributes:
        billing: a sentence about what is still billed, or empty.
        loss: what is destroyed, as a clause such as "Spot Instances are terminated", or empty.
        remedy: the setting that avoids the loss.
    """

    billing: str = "This cloud may keep billing for instances that are powered off."
    loss: str = ""
    remedy: str = ""
    resumable: bool = True


@dataclass(frozen=True, slots=True)
class Probe:
    """A command that a node runs to check for running and recent jobs.

    It runs a role's status script as the login user or, if `demand` is set, its demand script as root.
    With `root`, it is a role's activity script, which runs as root too.
    """

    node: str
    argv: tuple[str, ...]
    demand: bool = False
    root: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class PowerOffRules:
    """How a node's schedulers are shut down at a limit, and how their jobs are recognized until then.

    Attributes:
        stop_first: systemd units that stop on all nodes before any node powers off, so that interrupted jobs
            are rerun instead of being recorded as failed.
        kill_jobs: systemd units whose jobs would delay the shutdown, and are killed after five seconds.
        job_processes: process names, or beginnings of command lines, that exist only while a job runs.
    """

    stop_first: tuple[str, ...] = ()
    kill_jobs: tuple[str, ...] = ()
    job_processes: tuple[str, ...] = ()

    def __or__(self, other: PowerOffRules) -> PowerOffRules:
        return PowerOffRules(
            stop_first=tuple(dict.fromkeys(self.stop_first + other.stop_first)),
            kill_jobs=tuple(dict.fromkeys(self.kill_jobs + other.kill_jobs)),
            job_processes=tuple(dict.fromkeys(self.job_processes + other.job_processes)),
        )
