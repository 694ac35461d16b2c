"""Shared benchmark helpers for running commands and recording results."""

from __future__ import annotations

import contextlib
import json
import os
import platform
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from importlib.metadata import version
from pathlib import Path
from typing import Any

import psutil

HERE = Path(__file__).resolve().parent
RESULTS = HERE / "results"
MAX_LOAD_PER_CORE = 0.1


@dataclass(frozen=True)
class Run:
    """The result of a successful command.

    Attributes:
        output: combined stdout and stderr.
        wall_seconds: elapsed time.
        cpu_seconds: CPU time of the command and the children it waited for.
    """

    output: str
    wall_seconds: float
    cpu_seconds: float


def run(*command: str) -> Run:
    """Run and time a command; exit with its output if it fails."""
    begin = time.monotonic()
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output:
        process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT, text=True
        )
        _, status, usage = os.wait4(process.pid, 0)
        seconds = time.monotonic() - begin
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        text = output.read()
    if process.returncode:
        sys.exit(f"{' '.join(command)}: exit {process.returncode}\n{text}")
    return Run(text, seconds, usage.ru_utime + usage.ru_stime)


def quiet(*command: str) -> str:
    """Return a command's stdout; exit with its output if it fails."""
    done = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)
    if done.returncode:
        sys.exit(f"{' '.join(command)}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


@contextlib.contextmanager
def new_user() -> Iterator[Path]:
    """Run commands with an empty temporary home directory, and yield its path.

    The image cache is off unless a template sets its size. SIGTERM triggers normal cleanup.
    """
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    os.environ["ELASTICLUSTER_IMAGE_CACHE_GB"] = "0"
    before = os.environ["HOME"]
    with tempfile.TemporaryDirectory() as home:
        os.environ["HOME"] = home
        try:
            yield Path(home)
        finally:
            os.environ["HOME"] = before


def commit() -> str:
    """Return the current Git commit, or ``unknown``. Changes outside the results add ``-dirty``."""
    git = ["git", "-C", str(HERE.parent)]
    try:
        head = subprocess.check_output([*git, "rev-parse", "--short=12", "HEAD"], text=True)
        changes = subprocess.check_output([*git, "status", "--porcelain", "--", ":!benchmarks/results"])
    except (OSError, subprocess.CalledProcessError):
        return "unknown"
    return head.strip() + ("-dirty" if changes else "")


def measure_load() -> float:
    """Return the mean number of busy cores over five seconds. The load average would lag by minutes."""
    return round(sum(psutil.cpu_percent(interval=5, percpu=True)) / 100, 2)


def context(*, engine: bool = True) -> dict[str, Any]:
    """Describe the environment. Call this before measuring; it warns if the result cannot be saved."""
    from elasticluster.setup.strategy import select_strategy

    result = {
        "date": time.strftime("%Y-%m-%d"),
        "commit": commit(),
        "cores": os.cpu_count() or 1,
        "load_before": measure_load(),
        "python": platform.python_version(),
        "ansible": version("ansible-core"),
        "strategy": select_strategy(),
        "engine": quiet("docker", "version", "--format", "{{.Server.Version}}").strip() if engine else None,
    }
    if reason := reason_not_to_save(result):
        print(f"The result will not be saved: {reason}", file=sys.stderr, flush=True)
    return result


def wait_until_idle(timeout: float = 600) -> None:
    """Wait until the load is safely below the limit for saving results."""
    deadline = time.monotonic() + timeout
    while measure_load() > 0.5 * MAX_LOAD_PER_CORE * (os.cpu_count() or 1):
        if time.monotonic() > deadline:
            sys.exit(f"The host is still busy after {timeout:g} seconds. Stop its other work, and try again.")


def reason_not_to_save(result: Mapping[str, Any]) -> str | None:
    """Explain why a result could not be reproduced, or return None."""
    limit = MAX_LOAD_PER_CORE * result["cores"]
    if result["load_before"] > limit:
        return f"{result['load_before']} cores were busy. Wait until at most {limit:g} are."
    now = commit()
    if now == "unknown":
        return "the commit is unknown. Run the benchmark in a Git checkout."
    if now.endswith("-dirty"):
        return "the checkout has uncommitted changes. Commit or stash them."
    if now != result["commit"]:
        return "the checkout changed during the benchmark. Run it again."
    return None


def write(name: str, result: Mapping[str, Any]) -> None:
    """Replace the saved result of a benchmark, unless the host was loaded or the checkout modified."""
    if reason := reason_not_to_save(result):
        print(f"The result was not saved: {reason}", file=sys.stderr)
        return
    RESULTS.mkdir(exist_ok=True)
    path = RESULTS / f"{name}.json"
    path.write_text(json.dumps(result, indent=1) + "\n", encoding="utf-8")
    print(f"written to {path.relative_to(HERE.parent)}")


def verdict(what: str, figure: float, goal: float) -> bool:
    """Print and return whether a measurement meets its target."""
    met = figure <= goal
    print(f"{what}: {figure:.2f}, goal <= {goal:g}: {'met' if met else 'MISSED'}")
    return met
