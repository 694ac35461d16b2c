# ruff: noqa: INP001, T201 - standalone script
"""List, drain and resume HTCondor nodes. Runs on the master.

``busy`` prints "busy NODE JOB" for each running job.

``leave wait|end SECONDS NODE...`` drains the nodes and prints the jobs still running after SECONDS. In
``end`` mode it first requeues them.

``update DOMAIN ACTIVE MEMBERS`` cancels our drains, drops deleted nodes in DOMAIN from the pool and requeues
dead jobs. The node lists are comma-separated; MEMBERS also includes nodes that SSH cannot reach. Prints one
line per change.
"""

from __future__ import annotations

import contextlib
import os
import re
import signal
import sys
import time
from collections.abc import Collection
from pathlib import Path

from elasticluster.playbooks.nodelib import LOST_GRACE, map_parallel, output, poll, report_busy, run
from elasticluster.playbooks.roles.htcondor.files.query import (
    LIST_SLOTS,
    Job,
    drain_node,
    get_node,
    get_start_time,
    get_state,
    has_died,
    query_running,
    query_slots,
    query_startd,
)

STARTUP_TIMEOUT = 150  # a restarted collector may wait a full UPDATE_INTERVAL to hear from a node


def list_busy(nodes: Collection[str] = ()) -> list[tuple[str, str]]:
    jobs = [(job.node, job.id) for job in query_running()]
    return [(node, job) for node, job in jobs if not nodes or node in nodes]


def kill_shadows(jobs: Collection[str]) -> None:
    """Kill the jobs' ``condor_shadow`` processes.

    These processes are reused between jobs, so only the shadow log shows which job each one is handling.
    """
    log = output("condor_config_val", "SHADOW_LOG").strip()
    text = "".join(
        path.read_text(errors="replace") for path in (Path(f"{log}.old"), Path(log)) if path.exists()
    )
    current = {pid: job for job, pid in re.findall(r"(?m)^[^(\n]*\((\d+\.\d+)\) \((\d+)\): ", text)}
    for pid, job in current.items():
        with contextlib.suppress(OSError):  # it has exited
            if job in jobs and Path("/proc", pid, "comm").read_text() == "condor_shadow\n":
                os.kill(int(pid), signal.SIGKILL)


def requeue(jobs: Collection[Job], grace: int) -> None:
    """Requeue jobs, killing any of their shadow processes that remain after `grace` seconds.

    A shadow process that cannot reach its node would otherwise hold the job until its lease expires.
    """

    def list_remaining() -> list[str]:
        return [job.id for job in query_running() if job in jobs]

    def force() -> bool:
        if remaining := list_remaining():
            kill_shadows(remaining)
        return not remaining

    if jobs and (ids := list_remaining()):
        run("condor_vacate_job", "-fast", *ids, timeout=60)  # some may have finished
        poll(lambda: not list_remaining(), grace)
        poll(force, 60, delay=1)


def drain(mode: str, seconds: str, *nodes: str) -> None:
    map_parallel(drain_node, nodes)
    if mode == "end":
        requeue({job for job in query_running() if job.node in nodes}, grace=10)
    report_busy(poll(lambda: list_busy(nodes), int(seconds), until=lambda jobs: not jobs, delay=1))


def list_drained() -> set[str]:
    return {slot["Machine"] for slot in query_slots(60) if get_state([slot]) == "closed"}


def invalidate(daemon: str, constraint: str) -> None:
    query = f'MyType = "Query"\nTargetType = "Any"\nRequirements = {constraint}\n'
    output("condor_advertise", f"INVALIDATE_{daemon}_ADS", "-", stdin=query, timeout=30)


def remove_from_pool(machine: str) -> None:
    run("condor_off", "-fast", "-master", machine, timeout=20)  # it may be gone already
    for daemon in ("STARTD", "MASTER"):
        invalidate(daemon, f'Machine == "{machine}"')


def confirm_dead(jobs: Collection[Job]) -> list[Job]:
    """Return the jobs that their nodes still deny after a grace period, as they may just be starting."""
    if jobs:
        time.sleep(LOST_GRACE)
    answers = map_parallel(lambda node: query_startd(node, 20), {job.node for job in jobs})
    return [job for job in jobs if has_died(job, answers[job.node])]


def update(domain: str, *node_lists: str) -> None:
    active, members = ({f"{node}.{domain}" for node in nodes.split(",")} for nodes in node_lists)
    poll(lambda: not run("condor_q", "-totals").error, STARTUP_TIMEOUT)
    jobs = query_running()
    poll(lambda: not run(*LIST_SLOTS, timeout=60).error, STARTUP_TIMEOUT)  # it may still be starting
    slots = query_slots(60)
    busy = {job.machine for job in jobs}
    known = {name for name in busy | {slot["Machine"] for slot in slots} if name.endswith(f".{domain}")}
    live = map_parallel(
        lambda machine: poll(
            lambda: query_startd(get_node(machine), 20), STARTUP_TIMEOUT if machine in active else 0
        ),
        known & members - (active - busy),
    )
    removed = known - members  # a member that does not answer may still be running its jobs
    map_parallel(remove_from_pool, removed)
    suspects = [job for job in jobs if has_died(job, live.get(job.machine, []))]
    dead = [job for job in jobs if job.machine in removed] + confirm_dead(suspects)
    for machine, current in live.items():  # drop the slots of jobs from before a restart
        started = get_start_time(current)
        if any(slot["Machine"] == machine and slot["MyCurrentTime"] < started for slot in slots):
            invalidate("STARTD", f'Machine == "{machine}" && MyCurrentTime < {started}')
    requeue(set(dead), grace=0)
    drained = list_drained() & active
    for machine in drained:
        output("condor_drain", "-cancel", machine, timeout=30)
    poll(list_drained, 10, until=drained.isdisjoint)  # the health check reads the collector next
    for change in [*removed, *drained, *(job.id for job in dead)]:
        print(change)


if __name__ == "__main__":
    if sys.argv[1] == "busy":
        report_busy(list_busy())
    elif sys.argv[1] == "leave":
        drain(*sys.argv[2:])
    else:
        update(*sys.argv[2:])
