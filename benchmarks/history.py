"""Check that ``usage`` and ``logs`` grow at most linearly from 10,000 to 100,000 jobs and events.

The commands read the generated history of a stopped cluster. The figures are CPU seconds, including startup.
"""

from __future__ import annotations

import sys
import time
from pathlib import Path

import measurement

from elasticluster.cluster._history.jobs import SavedJobs, store_jobs
from elasticluster.engine.interfaces.jobs import Job, JobReport
from elasticluster.model import ClusterRecord, ComponentRef
from elasticluster.naming import new_uuid
from elasticluster.repository import JsonRepository
from elasticluster.state.history import LogEvent

SIZES = (10_000, 100_000)
COMMANDS = ("usage", "usage --jobs", "usage --jobs --csv", "logs", "logs --json")


def write_history(storage: Path, count: int) -> None:
    now, provider = int(time.time()) - count, ComponentRef(type="")
    record = ClusterRecord(uuid=new_uuid(), name="big", template="big", cloud=provider, setup=provider)
    history = JsonRepository(str(storage)).histories.of(record)
    job = Job("slurm", "", "", "align", "completed", "compute001", 0, cpus=4, elapsed=60, cpu_time=200)
    jobs = [
        job._replace(id=str(n), user=f"user{n % 20}", submitted=now + n, started=now + n, ended=now + n + 60)
        for n in range(count)
    ]
    saved = SavedJobs().merge([JobReport(system="slurm", jobs=jobs)], now + count, ending=True)
    events = (LogEvent(now + n, "scaling", f"add a node for job {n}") for n in range(count))
    if not (store_jobs(history, saved) and all(map(history.append, events))):
        sys.exit(f"Cannot write to {history.path}.")


def measure(count: int) -> dict[str, float]:
    with measurement.new_user() as home:
        write_history(home / ".elasticluster/storage", count)
        seconds = {}
        for command in COMMANDS:
            done = measurement.run(sys.executable, "-m", "elasticluster", *command.split(), "big")
            if command != "usage" and done.output.count("\n") < count:
                sys.exit(f"`{command}` printed fewer than {count} lines.")
            seconds[command] = round(done.cpu_seconds, 2)
    print(f"{count:,}: {seconds}", flush=True)
    return seconds


def main() -> int:
    context = measurement.context(engine=False)
    small, large = map(measure, SIZES)
    measurement.write("history", {**context, "cpu_seconds": dict(zip(SIZES, (small, large), strict=True))})
    goal = SIZES[1] / SIZES[0]
    met = [measurement.verdict(f"growth of {name}", large[name] / small[name], goal) for name in COMMANDS]
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
