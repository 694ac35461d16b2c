# ruff: noqa: INP001 - sent along with the scripts that import it
"""Keep interrupted jobs from restarting by themselves. Runs on a controller as root, on Python 3.8.

A hold leaves a running job alone, and takes effect when the job is requeued. Running jobs are therefore held
before the controller stops, and released if they turn out to have survived.

Each batch system's ``files/holds.py`` passes its :class:`Scheduler` to :func:`main`, whose verbs are:

``watch``
    The service. It counts the workers that each job loses, and holds the running jobs when it is stopped.
``pause``
    Hold the running jobs, and stop the controller, which would otherwise record them as failed.
``recover``
    Undo ``pause``, or hold the jobs that were running before this node booted.
``list``
    Print the ``jobs`` that we hold.
``release``
    Release the jobs whose IDs are on the standard input, and print them as ``jobs``.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import signal
import sys
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from elasticluster.playbooks.nodelib import output, poll, replace_file, report, run

STATE, RUN = Path("/var/lib/elasticluster-holds"), Path("/run/elasticluster-holds")
INTERRUPTED, LOST_WORKERS = "interrupted", "lost_workers"  # why we hold a job
ADMIN, USER = "admin", "user"  # kinds of holds, of which we place only the first
MAX_LOSSES = 3
INTERVAL = 10  # seconds; shorter than any cloud's Spot notice
STARTUP_SECONDS = 45
PAUSE_SECONDS = 120  # after which the controller starts again if its node is still on
BATCH = 500  # jobs per command


class Job(NamedTuple):
    """A job or array task that can be requeued, and is running or has run before.

    Attributes:
        started: when it last started, in seconds since the epoch; 0 unless it is running.
        hold: :data:`ADMIN`, :data:`USER` or an empty string.
    """

    id: str
    started: int = 0
    nodes: Sequence[str] = ()
    hold: str = ""


class Scheduler(NamedTuple):
    """A batch system's operations.

    Attributes:
        unit: the controller's systemd unit.
        list_jobs: exits if the controller does not answer.
        hold: places an administrator's hold on jobs, without ending those that are running.
        find_alive: returns the IDs of the running jobs that their workers confirm.
        find_reclaimed: returns the IDs of the jobs that have had a node with a Spot interruption notice.
        find_lost: returns the IDs of the jobs that have had a node fail since they started.
        settle: completes the holds of the jobs that have been requeued.
        identify_process: for a controller that forgets changes to holds when it restarts, returns a string
            that changes with each restart.
        forgets_failures: whether `find_lost` knows of a failure only while the node is down.
    """

    name: str
    unit: str
    list_jobs: Callable[[], list[Job]]
    hold: Callable[[Sequence[str]], object]
    release: Callable[[Sequence[str]], object]
    find_alive: Callable[[Sequence[Job]], Collection[str]]
    find_reclaimed: Callable[[Sequence[Job]], Collection[str]]
    find_lost: Callable[[Sequence[Job]], Collection[str]]
    settle: Callable[[], object] | None = None
    identify_process: Callable[[], str] = str
    forgets_failures: bool = False

    @property
    def service(self) -> str:
        return f"elasticluster-holds-{self.name}.service"


class Ledger:
    """What we know about a scheduler's jobs. Only a hold that is listed here is ever released.

    Attributes:
        holds: the cause of each of our holds, by job ID.
        placed: the IDs among those whose holds the scheduler has confirmed.
        released: the IDs of the jobs that have been released, and have not started since.
        running: the jobs that were running at the last query, by ID.
        excused: the IDs among those whose requeuing will not count as a loss.
        stranded: the IDs among those whose node was seen to be down, and has not confirmed them since.
        losses: how often each job has lost a worker.
    """

    def __init__(self, scheduler: Scheduler) -> None:
        self._scheduler, self._path = scheduler, STATE / f"{scheduler.name}.json"
        self.is_new = not self._path.exists()
        self._saved = "" if self.is_new else self._path.read_text()
        saved = json.loads(self._saved or "{}")
        self.holds: dict[str, str] = saved.get("holds", {})
        self.placed = set(saved.get("placed", ()))
        self.released = set(saved.get("released", ()))
        self._process: str = saved.get("process", "")
        self.running = {fields[0]: Job(*fields) for fields in saved.get("running", ())}
        self.excused = set(saved.get("excused", ()))
        self.stranded = set(saved.get("stranded", ()))
        self.losses: dict[str, int] = saved.get("losses", {})

    def save(self) -> None:
        fields = {
            "holds": self.holds,
            "placed": sorted(self.placed & self.holds.keys()),
            "released": sorted(self.released),
            "process": self._process,
            "running": sorted(self.running.values()),
            "excused": sorted(self.excused & self.running.keys()),
            "stranded": sorted(self.stranded & self.running.keys()),
            "losses": self.losses,
        }
        if (text := json.dumps(fields)) != self._saved:
            replace_file(self._path, text)
            self._saved = text

    def query(self) -> dict[str, Job]:
        """Return the jobs by ID, and drop those that have ended and the holds that somebody has released."""
        jobs = {job.id: job for job in self._scheduler.list_jobs()}
        if self._scheduler.identify_process() != self._process:  # a missing hold has not been released
            self.placed.clear()
        for key in list(self.holds):
            if key in jobs and jobs[key].hold == ADMIN:
                self.placed.add(key)
            elif key not in jobs or key in self.placed or jobs[key].hold == USER:
                del self.holds[key]
                self.placed.discard(key)
                self.released.add(key)
        self.released &= {job.id for job in jobs.values() if not job.started} - self.holds.keys()
        self.losses = {key: count for key, count in self.losses.items() if key in jobs}
        return jobs

    def interrupt(self, *, include_requeued: bool = False) -> None:
        """Hold the jobs that are running, or were at the last query."""
        jobs = self._query_and_repair()
        for job in jobs.values():
            if (job.started or job.id in self.running or include_requeued) and not job.hold:
                self.holds.setdefault(job.id, INTERRUPTED)
        self.running = {job.id: job for job in jobs.values() if job.started}
        self.excused.update(self.running)
        self._place_holds()

    def update(self) -> None:
        """Count the lost workers, and release the jobs that have survived an interruption."""
        jobs = self._query_and_repair()
        self._count_losses(jobs)
        if survivors := self._find_survivors(jobs):
            self.release(survivors)
            self.excused -= survivors
            self.stranded -= survivors
        self._place_holds()

    def list_held(self) -> list[dict[str, str]]:
        jobs = self.query()
        survivors = self._find_survivors(jobs)
        return [
            {"id": key, "cause": cause}
            for key, cause in self.holds.items()
            if key in self.placed and key not in survivors
        ]

    def release(self, ids: Collection[str]) -> None:
        _call_in_batches(self._scheduler.release, ids)
        for key in set(ids) - self.placed:  # it must not be tried again
            del self.holds[key]
        self.query()

    def _query_and_repair(self) -> dict[str, Job]:
        """Like :meth:`query`, but first repeat the releases that a restart of the controller has undone."""
        process, jobs = self._scheduler.identify_process(), self.query()
        if process != self._process:
            self._process = process
            if undone := [key for key in self.released if jobs[key].hold == ADMIN]:
                _call_in_batches(self._scheduler.release, undone)
                return self.query()
        return jobs

    def _count_losses(self, jobs: dict[str, Job]) -> None:
        earlier = [job for job in self.running.values() if job.id in jobs]
        if earlier:
            self.excused.update(self._scheduler.find_reclaimed(earlier))
        requeued = [job for job in earlier if job.started != jobs[job.id].started]
        suspects = [job for job in requeued if job.id not in self.excused]
        asked = earlier if self._scheduler.forgets_failures else suspects
        self.stranded.update(self._scheduler.find_lost(asked) if asked else ())
        for key in self.stranded.intersection(job.id for job in suspects):
            self.losses[key] = self.losses.get(key, 0) + 1
            if self.losses[key] >= MAX_LOSSES and not jobs[key].hold:
                self.holds[key] = LOST_WORKERS
        for ids in (self.excused, self.stranded):
            ids.difference_update(job.id for job in requeued)
        self.running = {job.id: job for job in jobs.values() if job.started}
        if doubtful := [job for job in self.running.values() if job.id in self.stranded]:
            self.stranded.difference_update(self._scheduler.find_alive(doubtful))

    def _find_survivors(self, jobs: dict[str, Job]) -> set[str]:
        held = [jobs[key] for key, cause in self.holds.items() if cause == INTERRUPTED and jobs[key].started]
        return set(self._scheduler.find_alive(held)) if held else set()

    def _place_holds(self) -> None:
        """Place the missing holds. They are saved first, so that none is left that we cannot release."""
        with contextlib.suppress(OSError):  # jobs need their holds also if the disk is full
            self.save()
        if missing := self.holds.keys() - self.placed:
            _call_in_batches(self._scheduler.hold, missing)
            self.query()
        if self.holds and self._scheduler.settle:
            self._scheduler.settle()


def _call_in_batches(function: Callable[[Sequence[str]], object], ids: Collection[str]) -> None:
    ordered = sorted(ids)
    for start in range(0, len(ordered), BATCH):
        function(ordered[start : start + BATCH])


@contextlib.contextmanager
def open_ledger(scheduler: Scheduler, *, is_resuming: bool = False) -> Iterator[Ledger]:
    """Lock the ledger. The first caller after a boot holds the jobs that were running before it.

    That catches a power failure. If the service has never run, only `is_resuming` shows that there was a
    pause, and any requeued job may have been interrupted by it.
    """
    for directory in (STATE, RUN):
        directory.mkdir(exist_ok=True)
    with (RUN / f"{scheduler.name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        ledger, recovered = Ledger(scheduler), RUN / f"{scheduler.name}.recovered"
        if not recovered.exists() and (is_resuming or not ledger.is_new):
            ledger.interrupt(include_requeued=ledger.is_new)
        recovered.touch()
        yield ledger
        ledger.save()


def list_held(scheduler: Scheduler) -> list[dict[str, str]]:
    """Return the jobs that we hold, without changing anything. This needs no privileges."""
    ledger = Ledger(scheduler)
    return ledger.list_held() if ledger.holds else []


def update(scheduler: Scheduler) -> None:
    with open_ledger(scheduler) as ledger:
        ledger.update()


def interrupt(scheduler: Scheduler) -> None:
    with open_ledger(scheduler) as ledger:
        ledger.interrupt()


def watch(scheduler: Scheduler) -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    last_error = ""
    with contextlib.suppress(KeyboardInterrupt):
        while True:
            began, error = time.monotonic(), ""
            try:
                update(scheduler)
            except (SystemExit, OSError, ValueError) as failure:
                error = str(failure)
            if error and error != last_error:
                sys.stderr.write(f"{error}\n")
            last_error = error
            if (RUN / f"{scheduler.name}.recovered").exists():
                time.sleep(max(INTERVAL, min(5 * (time.monotonic() - began), 60)))  # spare a busy controller
            else:
                time.sleep(1)  # the controller is starting, and must not get ahead of us
    interrupt(scheduler)


def pause(scheduler: Scheduler) -> None:
    start = ("systemctl", "start", "--no-block", scheduler.unit, scheduler.service)
    output("systemd-run", f"--on-active={PAUSE_SECONDS}", "--timer-property=AccuracySec=1", *start)
    run("systemctl", "stop", scheduler.service, timeout=30)  # or it would release them as survivors
    interrupt(scheduler)
    output("systemctl", "stop", scheduler.unit, timeout=30)
    report(jobs=[])


def wait_for_controller(scheduler: Scheduler) -> None:
    def answers() -> bool:
        try:
            scheduler.list_jobs()
        except SystemExit:
            return False
        return True

    poll(answers, STARTUP_SECONDS, delay=1)


def recover(scheduler: Scheduler) -> None:
    if not run("systemctl", "is-enabled", scheduler.unit).error:
        for unit in (scheduler.unit, scheduler.service):
            run("systemctl", "start", "--no-block", unit)
        wait_for_controller(scheduler)
        with open_ledger(scheduler, is_resuming=True):
            pass
    report(jobs=[])


def release(scheduler: Scheduler) -> None:
    wanted = set(sys.stdin.read().split())
    with open_ledger(scheduler) as ledger:
        ledger.update()
        jobs = [{"id": key, "cause": cause} for key, cause in ledger.holds.items() if key in wanted]
        ledger.release([job["id"] for job in jobs])
    if remaining := sorted(wanted & ledger.holds.keys()):
        sys.exit(f"{scheduler.name} did not release these jobs: {', '.join(remaining)}")
    report(jobs=jobs)


def main(scheduler: Scheduler) -> None:
    verbs: dict[str, Callable[[Scheduler], Any]] = {
        "watch": watch,
        "pause": pause,
        "recover": recover,
        "list": lambda _: report(jobs=list_held(scheduler)),
        "release": release,
    }
    verbs[sys.argv[1]](scheduler)
