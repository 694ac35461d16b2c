"""Run Dask's scheduler, and keep as many workers as its tasks need.

Dask's own adaptive scaling waits forever for a job that was rejected or that failed to start.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import math
import os
import shlex
import sys
import time
from typing import Any

from elasticluster._node.executor.jobs import BatchSystem, Jobs, Request
from elasticluster._node.executor.worker import MODULE, disable_http, isolate_tls_errors
from elasticluster._node.limits.monitor import RUN, read_text

STATUS = "elasticluster-executor: "  # begins each line for the client
KEY_PREFIX = "call_"  # begins the key of each task that the executor submits
TICK_SECONDS = 0.1
REPORT_SECONDS = 5
IDLE_SECONDS = 30  # until a worker without work or data leaves
CANCEL_SECONDS = 3  # until a worker that is still running a cancelled call is replaced
SURPLUS_SECONDS = 5  # until a job that is no longer needed leaves the queue
DATA_SECONDS = 3600  # without any task, until the data on the workers is released
SCATTER_RETRIES = 20  # each waits 30 s for a worker that does not respond
MAX_LOSSES = 4  # of the workers that run one task
SETTINGS = {
    # One task at a time, so that a worker's death is not blamed on the calls that only waited for it.
    "distributed.scheduler.worker-saturation": 1.0,
    # A call that holds the GIL delays the heartbeat. The job's state shows whether a worker is alive.
    "distributed.scheduler.worker-ttl": None,
    "distributed.scheduler.allowed-failures": MAX_LOSSES - 1,
}
WORKER_VARIABLES = {
    "DASK_DISTRIBUTED__WORKER__MEMORY__PAUSE": "False",  # nothing would ever resume it
    "DASK_DISTRIBUTED__WORKER__PROFILE__ENABLED": "False",
    "DASK_DISTRIBUTED__ADMIN__TICK__LIMIT": "1h",
    "DASK_LOGGING__DISTRIBUTED": "warning",
}
THREAD_VARIABLES = ("OMP_NUM_THREADS", "MKL_NUM_THREADS", "OPENBLAS_NUM_THREADS")


def build_job_options(request: Request, security: Any) -> dict[str, Any]:
    """Return the options of a dask-jobqueue job that are the same for every scheduler."""
    variables = {
        **WORKER_VARIABLES,
        **dict.fromkeys(THREAD_VARIABLES, str(request.cpus)),
        "PYTHONPATH": os.pathsep.join(filter(None, [os.environ.get("PYTHONPATH"), str(request.directory)])),
    }
    limit = f"{request.memory_mb}MiB" if request.memory_mb else "auto"
    tls = security.get_tls_config_for_role("worker")
    arguments = ["--no-dashboard", "--preload", MODULE, "--memory-limit", limit, "--protocol", "tls"]
    arguments += ["--tls-ca-file", tls["ca_file"], "--tls-cert", tls["cert"], "--tls-key", tls["key"]]
    return {
        "cores": 1,
        "processes": 1,
        "nanny": False,  # a worker that dies ends its job, which is replaced
        "memory": "1GiB",  # required, but replaced by the later argument
        "python": f"exec {shlex.quote(sys.executable)} -P",  # files in the home directory hide no module
        "job_script_prologue": [f"export {name}={shlex.quote(value)}" for name, value in variables.items()],
        "worker_extra_args": [*map(shlex.quote, arguments)],
    }


class Pool:
    """Matches the jobs to the scheduler's tasks. It is also a plugin, whose methods the scheduler calls."""

    def __init__(self, scheduler: Any, jobs: Jobs, system: BatchSystem, limit: float) -> None:
        self._scheduler, self._jobs, self._system, self._limit = scheduler, jobs, system, limit
        self._last_used: dict[str, float] = {}
        self._names: dict[str, str] = {}  # by address
        self._calls: dict[Any, str] = {}  # the address of the worker that runs each
        self._cancelled: dict[str, float] = {}  # when, by address
        self._awaited: list[int] = []
        self._last_needed = self._last_task = self._counted = time.monotonic()
        self.capacity = 1

    def add_worker(self, scheduler: Any, worker: str) -> None:
        name = self._names[worker] = scheduler.workers[worker].name
        self._last_used[name] = time.monotonic()
        self._jobs.note_connected(name)

    def remove_worker(self, scheduler: Any, worker: str, **_options: Any) -> None:
        self._jobs.note_left(self._names.pop(worker, ""))

    def transition(self, key: Any, start: str, finish: str, *_args: Any, **_options: Any) -> None:
        if finish == "processing" and (worker := self._scheduler.tasks[key].processing_on):
            self._last_used[worker.name] = self._last_task = time.monotonic()
            if str(key).startswith(KEY_PREFIX):
                self._calls[key] = worker.address
        elif (address := self._calls.pop(key, "")) and finish not in ("memory", "erred"):
            self._cancelled.setdefault(address, time.monotonic())

    async def wait_for_workers(self, count: int) -> None:
        """Start workers although there may be no tasks, and wait for them."""
        self._awaited.append(count)
        try:
            while len(self._scheduler.running) < count:  # noqa: ASYNC110 - Dask has no event for it
                await asyncio.sleep(TICK_SECONDS)
        finally:
            self._awaited.remove(count)

    async def count_slots(self) -> None:
        slots = await self._jobs.call(self._system.count_slots)
        self.capacity = int(max(1, min(self._limit, self.capacity if slots is None else slots)))
        self._counted = time.monotonic()

    @property
    def is_starved(self) -> bool:
        scheduler = self._scheduler
        return not scheduler.workers and bool(scheduler.queued or scheduler.unrunnable or self._awaited)

    async def adjust(self) -> None:
        scheduler, jobs, now = self._scheduler, self._jobs, time.monotonic()
        for name in await jobs.poll():
            if address := scheduler.aliases.get(name):
                await scheduler.remove_worker(address, stimulus_id=f"job-ended-{name}")
        await self._end_cancelled_calls(now)
        await self._dismiss_idle_workers(now)
        wanted = max([scheduler.adaptive_target(target_duration=1), *self._awaited])
        if wanted > self.capacity and now - self._counted > IDLE_SECONDS:  # the cluster may have been resized
            await self.count_slots()
        missing = min(wanted, self.capacity) - len(jobs.by_worker)
        if missing >= 0:
            self._last_needed = now
            await jobs.add(missing)
        elif now - self._last_needed > SURPLUS_SECONDS:
            await jobs.cancel([n for n, job in jobs.by_worker.items() if not job.has_connected][missing:])

    async def _end_cancelled_calls(self, now: float) -> None:
        """Dask takes such a call's worker for free, and would let new calls wait behind it."""
        for address in [address for address, when in self._cancelled.items() if now - when > CANCEL_SECONDS]:
            del self._cancelled[address]
            worker = self._scheduler.workers.get(address)
            if not worker or any(task.run_spec is None for task in worker.has_what):  # scattered data
                continue
            holds_gil = time.time() - worker.last_seen > CANCEL_SECONDS
            if holds_gil or worker.metrics.get("task_counts", {}).get("cancelled"):
                await self._scheduler.remove_worker(address, stimulus_id=f"cancelled-{now}", expected=True)
                await self._jobs.cancel([worker.name])

    async def _dismiss_idle_workers(self, now: float) -> None:
        scheduler, idle = self._scheduler, []
        for worker in scheduler.workers.values():
            if worker.processing:
                self._last_used[worker.name] = self._last_task = now
            elif not worker.has_what and now - self._last_used.get(worker.name, now) > IDLE_SECONDS:
                idle.append(worker)
        if self._awaited or not any(worker.has_what for worker in scheduler.workers.values()):
            self._last_task = now
        if now - self._last_task > DATA_SECONDS:
            message = f"The executor released its data after {DATA_SECONDS} s without work."
            for name, client in [*scheduler.clients.items()]:
                keys = [task.key for task in client.wants_what]
                scheduler.stimulus_cancel(keys, name, force=True, reason="idle", msg=message)
        if idle and not self._awaited:
            for worker in idle:
                self._jobs.dismiss(worker.name)
            await scheduler.retire_workers(workers=[worker.address for worker in idle], close_workers=True)


async def serve(system: BatchSystem, request: Request, host: str, max_workers: int | None) -> None:
    """Run until the process is killed."""
    import dask.config
    import dask_jobqueue  # noqa: F401 - it sets a signal handler, which fails in the thread that submits
    from distributed import Scheduler, Security, versions
    from distributed.diagnostics.plugin import SchedulerPlugin

    dask.config.set(SETTINGS)
    disable_http()
    isolate_tls_errors()
    # The environment has the client's versions, but Dask would also compare Python's patch level.
    versions.error_message = lambda *_args, **_options: {"warning": "", "error": ""}
    sys.path.append(str(request.directory))
    key, certificate = str(request.directory / "key.pem"), str(request.directory / "certificate.pem")
    files = {
        f"tls_{role}_{kind}": path
        for role in ("scheduler", "worker", "client")
        for kind, path in (("key", key), ("cert", certificate))
    }
    security = Security(require_encryption=True, tls_ca_file=certificate, **files)
    scheduler = await Scheduler(host=host, port=0, protocol="tls", security=security, dashboard=False)
    jobs = Jobs(system, request, scheduler.address, build_job_options(request, security))
    pool = type("Pool", (Pool, SchedulerPlugin), {})(scheduler, jobs, system, max_workers or math.inf)
    scheduler.add_plugin(pool)
    _extend(scheduler, pool)
    await pool.count_slots()
    await asyncio.gather(_report(scheduler, jobs, pool), _keep_adjusting(pool))


def _extend(scheduler: Any, pool: Pool) -> None:
    is_rootish, scatter = scheduler.is_rootish, scheduler.handlers["scatter"]

    async def scatter_to_new_worker(**request: Any) -> Any:
        for _ in range(SCATTER_RETRIES):
            await pool.wait_for_workers(1)
            with contextlib.suppress(OSError):  # the worker was lost, or is busy with a slow import
                return await scatter(**request)
        return await scatter(**request)

    # Such tasks stay in the scheduler's queue until any worker is free, also one that has yet to start.
    scheduler.is_rootish = lambda task: str(task.key).startswith(KEY_PREFIX) or is_rootish(task)
    scheduler.handlers["scatter"] = scatter_to_new_worker
    scheduler.handlers["start_workers"] = pool.wait_for_workers


async def _keep_adjusting(pool: Pool) -> None:
    while True:
        await pool.adjust()
        await asyncio.sleep(TICK_SECONDS)


def _describe_power_off() -> str:
    """Return why a limit is powering this node off. The client could not find that out for a while."""
    words = read_text(RUN / "reason").split()
    if len(words) < 2:  # noqa: PLR2004 - a marker, the limit and the time
        return ""
    cause = "it was idle" if words[1] == "idle" else f"its {words[1]} has run out"
    return f"The cluster was paused, because {cause}. Resume it, and create a new executor."


async def _report(scheduler: Any, jobs: Jobs, pool: Pool) -> None:
    previous, reported = None, 0.0
    while True:
        state, reason = jobs.waiting if pool.is_starved else ("", "")
        status = {
            "port": scheduler.port,
            "capacity": pool.capacity,
            "workers": len(scheduler.workers),
            "state": state,
            "reason": reason,
            "failure": (_describe_power_off() or jobs.failure).splitlines(),
            "last_loss": jobs.last_loss.splitlines(),
        }
        if status != previous or time.monotonic() - reported > REPORT_SECONDS:
            previous, reported = status, time.monotonic()
            sys.stdout.write(f"\n{STATUS}{json.dumps(status)}\n")
            sys.stdout.flush()
        await asyncio.sleep(TICK_SECONDS)
