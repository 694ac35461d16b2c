# ruff: noqa: INP001 - sent along with the scripts that import it
"""Keep Slurm from losing the jobs that it dispatches, and find those that it has lost.

slurmctld marks a job as running before it sends the job to its worker. If it restarts or reconfigures in
between, it forgets to send the job, which then stays RUNNING without a process.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
import random
import re
import socket
import tempfile
import time
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from subprocess import DEVNULL, PIPE, Popen
from typing import NamedTuple

from elasticluster.playbooks.nodelib import LostJob, confirm_lost, describe_lost, map_parallel, poll, run
from elasticluster.playbooks.roles.slurm.files.query import (
    Fields,
    query,
    query_config,
    query_jobs,
    query_nodes,
    query_partitions,
)

PROLOG_SECONDS = 600  # allowed for a prolog, during which the worker does not list the job
MAX_PAUSE = 30  # seconds to wait for dispatches in flight
LOCKED_DIRECTORY = "/etc/slurm"
LOCK_TIMEOUT = 12  # seconds
PAUSED_STATES = {"up": "down", "drain": "inactive"}  # each accepts the same submissions as the other
# Waits for the end of its input, so it runs however the script that started it ends.
RESTORE = """
read -r _
while [ $# -gt 0 ]; do
  for _ in 1 2 3; do scontrol update PartitionName="$1" State="$2" && break; sleep 1; done
  shift 2
done
"""


class Dispatch(NamedTuple):
    """A running batch job, with the number under which its worker lists it and its age in seconds."""

    job: LostJob
    number: str
    age: float


def query_dispatched() -> list[Dispatch]:
    """Return the running jobs that must have a process: batch jobs, and heterogeneous ones' first parts."""
    ids = ("JobID", "JobArrayID", "HetJobOffset")
    dispatches = []
    for job in query_jobs(*ids, "BatchFlag", "BatchHost", "StartTime", "RestartCnt", "Requeue"):
        has_script = job["BatchFlag"] != "0" and job["HetJobOffset"] in ("", "0")
        if has_script and job["State"] == "RUNNING" and job["StartTime"].isdigit():
            # The number of an array's last task would make scontrol and scancel act on the whole array.
            name = job["JobID"] if job["HetJobOffset"] else job["JobArrayID"]
            attempt = f"{job['StartTime']}/{job['RestartCnt']}"
            found = LostJob(name, job["BatchHost"], attempt, job["Requeue"] != "0")
            dispatches.append(Dispatch(found, job["JobID"], time.time() - int(job["StartTime"])))
    return dispatches


def ask_worker(node: Fields) -> set[str] | None:
    """Return the IDs of the jobs that a worker's slurmd knows, or None if it cannot be asked.

    ``scontrol show slurmd`` asks only the local node, so it gets a file that lists the worker's address for
    this host. Unlike ``sstat``, this needs no privileges and takes one request for all of a worker's jobs.
    """
    names = ("ClusterName", "AuthType", "AuthInfo", "SlurmdPort", "CommunicationParameters", "PluginDir")
    config, host = query_config(), socket.gethostname().partition(".")[0]
    lines = [f"{name}={config[name]}" for name in names if config.get(name)]
    lines += [f"SlurmctldHost={host}", f"NodeName={host} NodeAddr={node['NodeAddr']}"]
    with tempfile.NamedTemporaryFile("w") as conf:
        print(*lines, sep="\n", file=conf, flush=True)
        variables = f"SLURM_CONF={conf.name}", f"SLURMD_NODENAME={host}"  # Debian's build needs the name
        result = run("env", *variables, "scontrol", "show", "slurmd", timeout=3)
    status = dict(re.findall(r"(?m)^(Active Steps|Hostname) += (.*)", result.stdout))
    expected = {node["NodeName"], node["NodeHostName"].partition(".")[0]}
    if "Active Steps" not in status or status.get("Hostname", "").partition(".")[0] not in expected:
        return None
    return set(re.findall(r"(?<![\w.])\d+", status["Active Steps"]))


def ask_workers(names: set[str]) -> dict[str, set[str] | None]:
    nodes = query_nodes() if names else {}
    return map_parallel(lambda name: ask_worker(nodes[name]) if name in nodes else None, names)


def get_launch_timeout() -> int:
    """Return how many seconds Slurm itself allows for a job to reach its worker."""
    return int(query_config()["BatchStartTimeout"].split()[0])


def observe_lost_jobs(max_workers: int | None = None) -> list[LostJob]:
    """Return the jobs that should have started, but that their workers do not know right now.

    A caller that polls can limit its cost with `max_workers`; a random sample of workers is then asked.
    """
    dispatches = query_dispatched()
    if not dispatches:
        return []
    has_prolog = any(
        value for name, value in query_config().items() if re.fullmatch(r"Prolog(\[\d+])?", name)
    )
    min_age = get_launch_timeout() + (PROLOG_SECONDS if has_prolog else 0)
    due = [dispatch for dispatch in dispatches if dispatch.age > min_age]
    workers = sorted({dispatch.job.node for dispatch in due})
    known = ask_workers({*random.sample(workers, min(len(workers), max_workers or len(workers)))})
    unknown = {
        job for job, number, _ in due if (ids := known.get(job.node)) is not None and number not in ids
    }
    # Query again, because some of them have simply ended.
    return [job for job, _, _ in query_dispatched() if job in unknown] if unknown else []


def describe_lost_job(job: LostJob) -> str:
    return describe_lost(job, "scontrol requeue", "scancel")


def requeue_lost_jobs() -> dict[LostJob, str]:
    """Requeue the lost jobs that allow it, and return a message for each lost job. None is cancelled."""
    messages = {}
    for job in confirm_lost(observe_lost_jobs):
        if not job.requeueable:
            messages[job] = describe_lost_job(job)
        elif error := run("scontrol", "requeue", job.id, timeout=30).error:
            messages[job] = f"{job}, and requeuing it failed: {error}"
        else:
            messages[job] = (
                f"requeued job {job.id}: it was listed as running, but {job.node} had no process for it"
            )
    return messages


def has_dispatch_in_flight() -> bool:
    recent = [dispatch for dispatch in query_dispatched() if dispatch.age <= get_launch_timeout()]
    known = ask_workers({dispatch.job.node for dispatch in recent})
    return any(number not in (known[job.node] or ()) for job, number, _ in recent)


@contextlib.contextmanager
def lock_pauses(mode: int) -> Iterator[None]:
    """Keep status queries (shared mode) from seeing our pauses (exclusive mode), waiting only briefly."""

    def try_lock() -> bool:
        with contextlib.suppress(BlockingIOError):
            fcntl.flock(descriptor, mode | fcntl.LOCK_NB)
            return True
        return False

    with contextlib.ExitStack() as stack:
        with contextlib.suppress(OSError):
            descriptor = os.open(LOCKED_DIRECTORY, os.O_RDONLY)
            stack.callback(os.close, descriptor)
            poll(try_lock, LOCK_TIMEOUT, delay=0.1)
        yield


@contextlib.contextmanager
def pause_dispatch(conf: Path) -> Iterator[None]:
    """Start no jobs while the block runs, and enter it only once the workers have all dispatched jobs.

    Submissions are still accepted. A separate process reopens the partitions, even if this one is killed.
    It skips those that the new configuration file `conf` closes or removes.
    """
    states = {name: state for name, state in query_partitions().items() if state in PAUSED_STATES}
    options = dict(re.findall(r"(?m)^PartitionName=(\S+)(.*)", conf.read_text()))
    restored = [
        word
        for name, state in states.items()
        if name in options and not re.search(r"(?i) State=\W?(DOWN|DRAIN|INACTIVE)", options[name])
        for word in (name, state)
    ]
    restorer = partial(Popen, stdout=DEVNULL, stderr=DEVNULL, start_new_session=True)
    with lock_pauses(fcntl.LOCK_EX), restorer(["sh", "-c", RESTORE, "sh", *restored], stdin=PIPE):
        for name, state in states.items():
            query("scontrol", "update", f"PartitionName={name}", f"State={PAUSED_STATES[state]}")
        poll(has_dispatch_in_flight, MAX_PAUSE, until=lambda in_flight: not in_flight, delay=0.1)
        yield
