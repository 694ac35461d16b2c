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

HERE = Path(__file__).resolve().parent
RESULTS = HERE / "results"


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
    """Return the current Git commit, or ``unknown`` if it cannot be determined."""
    git = ["git", "-C", str(HERE), "describe", "--always", "--dirty", "--abbrev=12"]
    try:
        return subprocess.run(git, capture_output=True, text=True, check=True).stdout.strip()
    except (OSError, subprocess.CalledProcessError):
        return "unknown"


def context(*, engine: bool = True) -> dict[str, object]:
    """Describe the environment in which the benchmark ran."""
    from elasticluster.setup.strategy import select_strategy

    return {
        "date": time.strftime("%Y-%m-%d"),
        "commit": commit(),
        "cores": os.cpu_count(),
        "load_before": round(os.getloadavg()[0], 2),
        "python": platform.python_version(),
        "ansible": version("ansible-core"),
        "strategy": select_strategy(),
        "engine": quiet("docker", "version", "--format", "{{.Server.Version}}").strip() if engine else None,
    }


def write(name: str, result: Mapping[str, object]) -> None:
    """Save a result and print its path."""
    RESULTS.mkdir(exist_ok=True)
    path = RESULTS / f"{name}-{result['date']}.json"
    path.write_text(json.dumps(result, indent=1) + "\n", encoding="utf-8")
    print(f"written to {path.relative_to(HERE.parent)}")


def verdict(what: str, figure: float, goal: float) -> bool:
    """Print and return whether a measurement meets its target."""
    met = figure <= goal
    print(f"{what}: {figure:.2f}, goal <= {goal:g}: {'met' if met else 'MISSED'}")
    return met
