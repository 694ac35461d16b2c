"""Submit, watch and cancel the Slurm jobs in which notebook servers run.

The hub keeps its jobs only in memory, and regularly cancels every other job that has their name. That one
rule cleans up after a crash, a pause, a failed ``scancel``, and an ``sbatch`` whose reply was lost.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
import os
import pwd
import re
import socket
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

JOB_NAME = f"jupyterhub-{socket.gethostname().partition('.')[0]}"  # also in ../passwords.py
QUERY_SECONDS = 2  # the shortest time between two queries, however many students wait
SWEEP_SECONDS = 30
QUIET_SECONDS, MAX_GATHER_SECONDS = 5, 20
COMMAND_SECONDS = 90
ACTIVE = ("PENDING", "CONFIGURING", "RUNNING", "SUSPENDED", "STOPPED")
TOKEN_VARIABLES = ("JUPYTERHUB_API_TOKEN", "JPY_API_TOKEN")  # also in elasticluster_server/job.py
_OPTIONS = ("--parsable", f"--job-name={JOB_NAME}", "--no-requeue", "--nodes=1", "--output=/dev/null")
_FIELDS = "%i|%u|%T|%B|%r"
WATCH_SECONDS = 60  # servers and the clouds' firewalls drop a connection that is idle for long
_PORTS = range(1024, 65536)

log = logging.getLogger("JupyterHub")


class SlurmError(Exception):
    """A command has failed or timed out."""


@dataclass
class Job:
    """A job's last known state. `outcome` is Slurm's final state, which can come after `has_ended`."""

    id: str
    state: str = "PENDING"
    node: str = ""
    reason: str = ""
    outcome: str = ""

    @property
    def has_ended(self) -> bool:
        return self.state not in ACTIVE

    def update(self, listed: Job) -> None:
        if not self.has_ended:
            self.state, self.node, self.reason = listed.state, listed.node, listed.reason
        if listed.reason == "TimeLimit":  # known while the job is still completing
            self.outcome = "TIMEOUT"
        elif listed.state not in (*ACTIVE, "COMPLETING", "UNKNOWN"):
            self.outcome = listed.state


async def run(program: str, *args: str, stdin: str = "", **options: Any) -> str:
    pipes: dict[str, Any] = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    try:
        process = await asyncio.create_subprocess_exec(program, *args, cwd="/", **pipes, **options)
    except OSError as error:
        raise SlurmError(f"{program}: {error.strerror}") from error
    try:
        printed, errors = await asyncio.wait_for(process.communicate(stdin.encode()), COMMAND_SECONDS)
    except asyncio.TimeoutError:  # noqa: UP041 - distinct in Python 3.10
        raise SlurmError(f"{program} did not finish in {COMMAND_SECONDS} seconds") from None
    finally:
        if process.returncode is None:
            process.kill()
    if process.returncode:
        raise SlurmError(" ".join(errors.decode(errors="replace").split()) or f"{program} failed")
    return printed.decode(errors="replace")


async def seal_token(environment: Mapping[str, str], uid: int) -> dict[str, str]:
    """Encrypt the server's token for its user, because Slurm's accounting can store a job's environment."""
    sealed = await run("munge", f"--restrict-uid={uid}", "--ttl=-1", stdin=environment[TOKEN_VARIABLES[0]])
    kept = {name: value for name, value in environment.items() if name not in TOKEN_VARIABLES}
    return {**kept, "ELASTICLUSTER_SEALED_TOKEN": sealed.strip()}


def parse_jobs(text: str) -> dict[str, tuple[str, Job]]:
    """Return each job and its user, by ID."""
    rows = (line.split("|", 4) for line in text.splitlines())
    return {row[0]: (row[1], Job(row[0], *row[2:])) for row in rows if row[4:] and row[0].isdecimal()}


async def query_port(job: Job) -> int:
    """Return the port that a server has put in its job's comment, or 0 if it does not listen yet.

    This is a query of its own, because a user could imitate other jobs' lines in their comment.
    """
    comment = await run("squeue", "--all", "--noheader", f"--jobs={job.id}", "--format=%k")
    match = re.fullmatch(r"port=([0-9]{1,5})", comment.strip())
    return int(match[1]) if match and int(match[1]) in _PORTS else 0


async def watch_server(job: Job, address: tuple[str, int]) -> None:
    """Return once a job has ended, or its server has exited.

    Slurm reports that later, or not at all while it is down, and a classmate could take the port meanwhile.
    """
    while not job.has_ended:
        try:
            reader, writer = await asyncio.open_connection(*address)
            with contextlib.closing(writer), contextlib.suppress(asyncio.TimeoutError):
                await asyncio.wait_for(reader.read(1), WATCH_SECONDS)
                break
        except ConnectionRefusedError:
            break
        except OSError:  # the network may recover
            await asyncio.sleep(QUERY_SECONDS)
    if not job.has_ended:
        job.state = "COMPLETING"  # if the job goes on, the sweep cancels it


class Gathering:
    """Holds requests back until no more arrive, and then lets them all go on at once.

    The autoscaler adds one batch of workers at a time. Without this, the first student to click would get
    a batch, and the rest of the class would wait for that and for another.
    """

    def __init__(self) -> None:
        self._first = self._end = -math.inf

    async def wait(self) -> None:
        if (now := time.monotonic()) >= self._end:
            self._first = now
        self._end = min(now + QUIET_SECONDS, self._first + MAX_GATHER_SECONDS)
        while (remaining := self._end - time.monotonic()) > 0:  # noqa: ASYNC110 - later requests move the end
            await asyncio.sleep(remaining)


class Jobs:
    """The hub's jobs, of which each user has at most one.

    Attributes:
        error: why the last query failed, or an empty string. The jobs then keep their last known state.
    """

    is_replaced = False

    def __init__(self, is_admitted: Callable[[str], object]) -> None:
        self.error = ""
        self._is_admitted = is_admitted
        self._jobs: dict[str, Job] = {}
        self._submitting: set[str] = set()
        self._listed: dict[str, tuple[str, Job]] = {}
        self._queried_at = -math.inf
        self._lock, self._gathering = asyncio.Lock(), Gathering()

    async def submit(
        self, user: str, arguments: Sequence[str], script: str, environment: Mapping[str, str]
    ) -> Job:
        account = pwd.getpwnam(user)
        sealed = await seal_token(environment, account.pw_uid)
        await self._gathering.wait()
        self._submitting.add(user)
        try:
            printed = await run(
                *("sbatch", *_OPTIONS, f"--chdir={account.pw_dir}", *arguments),
                stdin=script,
                env=sealed,
                user=account.pw_uid,
                group=account.pw_gid,
                extra_groups=os.getgrouplist(user, account.pw_gid),
            )
        finally:
            self._submitting.discard(user)
        self._jobs[user] = job = Job(printed.strip().partition(";")[0])
        return job

    def get_last(self, user: str) -> Job | None:
        """Return a user's job, even if it has ended, unless they have stopped their server."""
        return self._jobs.get(user)

    async def cancel(self, user: str) -> None:
        if (job := self._jobs.pop(user, None)) and not job.has_ended:
            job.state = "CANCELLED"
            await self._cancel([job.id])

    async def refresh(self) -> None:
        async with self._lock:
            if time.monotonic() - self._queried_at < QUERY_SECONDS:
                return
            jobs = [*self._jobs.values()]  # the reply may lack those that are submitted from now on
            try:
                options = ("--all", "--noheader", "--states=all", f"--name={JOB_NAME}", f"--format={_FIELDS}")
                self._listed, self.error = parse_jobs(await run("squeue", *options)), ""
            except SlurmError as error:
                self.error = str(error)
                return
            finally:
                self._queried_at = time.monotonic()
            for job in jobs:
                _, listed = self._listed.get(job.id, ("", Job(job.id, "UNKNOWN")))
                job.update(listed)

    @classmethod
    def leave_to_successor(cls) -> None:
        """Cancel no more orphans, because they may belong to the hub that has replaced this one."""
        cls.is_replaced = True

    async def sweep(self) -> None:
        """Cancel the jobs that belong to no server, and those of users who have been removed."""
        for user in [user for user in self._jobs if not self._is_admitted(user)]:
            await self.cancel(user)
        await self.refresh()
        owned = {job.id for job in self._jobs.values() if not job.has_ended}
        orphans = [
            job.id
            for user, job in self._listed.values()
            if not (job.has_ended or job.id in owned or user in self._submitting)
        ]
        if orphans and not (self.error or self.is_replaced):
            log.warning("Cancelling jobs that belong to no server: %s", ", ".join(orphans))
            await self._cancel(orphans)

    async def sweep_until_empty(self) -> None:
        """Cancel the jobs that remain after the last profile has been removed."""
        await self.sweep()
        while self.error or not all(job.has_ended for _, job in self._listed.values()):
            await asyncio.sleep(SWEEP_SECONDS)
            await self.sweep()

    async def _cancel(self, ids: Sequence[str]) -> None:
        try:
            await run("scancel", "--quiet", f"--name={JOB_NAME}", *ids)
        except SlurmError as error:
            log.warning("Could not cancel job %s, and will try again: %s", ", ".join(ids), error)
