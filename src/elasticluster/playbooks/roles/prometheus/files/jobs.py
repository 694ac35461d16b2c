# ruff: noqa: INP001 - standalone script
"""Keep a file with the first running and waiting jobs of each scheduler, for the dashboard.

The jobs are not metrics, because Prometheus would keep a series for each of them for weeks.

Arguments: a JSON file with each system's command, and the file to write.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

MIN_INTERVAL = 10  # seconds
TIMEOUT = 60
MAX_DUTY_CYCLE = 0.05
MAX_JOBS = 50  # running, and as many waiting
MAX_LENGTH = 200
TEXT_FIELDS = ("id", "name", "user", "nodes", "reason")


def clean(job: dict[str, Any]) -> dict[str, Any]:
    """Users choose much of this text."""
    texts = {key: " ".join(str(job.get(key, "")).split()) for key in TEXT_FIELDS}
    short = {key: text if len(text) <= MAX_LENGTH else f"{text[:MAX_LENGTH]}…" for key, text in texts.items()}
    since = job.get("since")
    return {
        **short,
        "running": bool(job["running"]),
        "since": since if isinstance(since, (int, float)) else None,
    }


def collect(system: str, command: list[str]) -> dict[str, Any]:
    try:
        output = subprocess.check_output(["timeout", "--signal=KILL", str(TIMEOUT), *command])
        line = next(line for line in output.splitlines() if line.startswith(b'{"jobs"'))  # SSH adds others
        jobs = json.loads(line)["jobs"]
        groups = [[job for job in jobs if bool(job["running"]) == wanted] for wanted in (True, False)]
    except (subprocess.CalledProcessError, StopIteration, ValueError, KeyError, TypeError):
        return {"system": system, "jobs": [], "failed": True}
    return {
        "system": system,
        "jobs": [clean(job) for group in groups for job in group[:MAX_JOBS]],
        "truncated": any(len(group) > MAX_JOBS for group in groups),
    }


def main(commands: str, destination: str) -> None:
    systems = json.loads(Path(commands).read_text(encoding="utf-8"))
    path, new = Path(destination), Path(f"{destination}.new")
    path.write_text("[]")
    while True:
        started = sum(os.times()[:4])
        new.write_text(json.dumps([collect(name, command) for name, command in systems.items()]))
        new.replace(path)
        time.sleep(max(MIN_INTERVAL, (sum(os.times()[:4]) - started) / MAX_DUTY_CYCLE))


if __name__ == "__main__":
    main(*sys.argv[1:])
