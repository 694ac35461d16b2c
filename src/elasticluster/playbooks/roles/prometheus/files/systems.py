# ruff: noqa: INP001 - standalone script
"""Export worker states, job counts, scaling health and the power-off deadline to the node exporter.

Arguments: a JSON file with each system's status and demand commands, the metrics file, and the login user.
"""

from __future__ import annotations

import contextlib
import json
import math
import os
import pwd
import subprocess
import sys
import threading
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

MIN_INTERVAL = 10  # seconds
DEADLINE_INTERVAL = 2
STATUS_TIMEOUT = 60
MAX_DUTY_CYCLE = 0.05
DEADLINES = Path("/var/lib/elasticluster-limits/deadlines")
HEARTBEAT = Path("/run/elasticluster-heartbeat")
REPORT_SECONDS = 180  # how long the contents of a heartbeat count as current
HEARTBEAT_TIMEOUT = 600  # this and the message must match engine/scaling/health.py
UNATTENDED = "queued jobs need new workers, but no autoscaler has reached the cluster recently"
ESCAPES = str.maketrans({"\\": r"\\", '"': r"\"", "\n": r"\n"})  # any other escape invalidates the file


def format_sample(name: str, value: int, **labels: str) -> str:
    pairs = ",".join(f'{label}="{str(text).translate(ESCAPES)}"' for label, text in labels.items())
    return f"{name}{{{pairs}}} {value}\n"


def collect(system: str, command: list[str]) -> Iterator[str]:
    """Run a system's status command and yield Prometheus metric lines."""
    try:
        status = json.loads(subprocess.check_output(command))
    except (subprocess.CalledProcessError, ValueError):
        yield format_sample("system_up", 0, system=system)
        return
    yield format_sample("system_up", 1, system=system)
    for problem in set(status.get("problems", ())):
        yield format_sample("system_problem", 1, system=system, problem=problem)
    for name, worker in status.get("workers", {}).items():
        yield format_sample("system_worker", 1, system=system, worker=name, state=worker["state"])
        if not worker.get("usable", True):
            reason = worker.get("reason") or ""
            yield format_sample("system_worker_unusable", 1, system=system, worker=name, reason=reason)
    for queue in status.get("partitions", ()):
        for state in ("running", "pending"):
            count = queue.get(state, 0)
            yield format_sample("system_jobs", count, system=system, queue=queue["name"], state=state)


def collect_scaling(path: Path, now: float, demand_commands: Iterable[list[str]]) -> Iterator[str]:
    """Yield the health that the autoscaler reports in its heartbeat, or a problem if jobs wait for one."""
    try:
        age, report = now - path.stat().st_mtime, json.loads(path.read_bytes())
    except (OSError, ValueError):
        age, report = math.inf, {}
    if age < REPORT_SECONDS:
        for fault in set(report["faults"]):
            yield format_sample("system_problem", 1, system="autoscaler", problem=fault)
        for name, state in report["transitions"].items():
            yield format_sample("system_worker_transition", 1, worker=name, state=state)
    elif age > HEARTBEAT_TIMEOUT and any(map(lacks_workers, demand_commands)):
        yield format_sample("system_problem", 1, system="autoscaler", problem=UNATTENDED)


def lacks_workers(command: list[str]) -> bool:
    """Run a demand command, and return whether no job is running and a queued job has too few workers."""
    try:
        demand = json.loads(subprocess.check_output(command))
    except (subprocess.CalledProcessError, ValueError):  # `system_up` reports an unresponsive scheduler
        return False
    nodes = demand["nodes"].values()
    needed = max((1 if job.get("spread") else job.get("nodes") or 1 for job in demand["jobs"]), default=0)
    return not any(node["busy"] for node in nodes) and needed > sum(node["state"] == "up" for node in nodes)


def collect_deadline(path: Path) -> str:
    """Return a metric line with the Unix time of the earliest deadline, or 0 if there is none."""
    try:
        entries = [line.split() for line in path.read_text().splitlines() if line[:1].isdigit()]
    except FileNotFoundError:
        entries = []
    deadline, limit = min(((int(due), name) for due, name in entries), default=(0, ""))
    return format_sample("cluster_deadline_seconds", deadline, limit=limit)


def write_metrics(path: Path, lines: Iterable[str]) -> None:
    new = path.with_suffix(".new")
    new.write_bytes("".join(sorted(lines)).encode(errors="replace"))  # a metric's samples must be adjacent
    new.replace(path)


def export_deadline(path: Path) -> None:
    while True:
        with contextlib.suppress(OSError):  # such as a full disk
            write_metrics(path, [collect_deadline(DEADLINES)])
        time.sleep(DEADLINE_INTERVAL)


def get_cpu_seconds() -> float:
    """Return the CPU time used by this process and its children."""
    return sum(os.times()[:4])


def main(commands: str, metrics: str, user: str) -> None:
    systems = json.loads(Path(commands).read_text(encoding="utf-8"))
    path = Path(metrics)
    timeout = ["timeout", "--signal=KILL", str(STATUS_TIMEOUT)]
    as_user = ["setpriv", f"--reuid={user}", f"--regid={pwd.getpwnam(user).pw_gid}", "--init-groups"]
    statuses = {name: timeout + as_user + system["status"] for name, system in systems.items()}
    demands = [timeout + system["demand"] for system in systems.values() if "demand" in system]
    # A separate thread, so that a slow scheduler does not delay the deadline.
    threading.Thread(target=export_deadline, args=[path.with_name("deadline.prom")], daemon=True).start()
    while True:
        started = get_cpu_seconds()
        lines = [line for name, argv in statuses.items() for line in collect(name, argv)]
        write_metrics(path, [*lines, *collect_scaling(HEARTBEAT, time.time(), demands)])
        time.sleep(max(MIN_INTERVAL, (get_cpu_seconds() - started) / MAX_DUTY_CYCLE))


if __name__ == "__main__":
    main(*sys.argv[1:])
