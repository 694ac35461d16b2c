"""``elasticluster usage``: node-hours, cost and jobs of running and stopped clusters."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING, Any

from elasticluster._util.money import format_amount
from elasticluster._util.parsing import format_duration, format_time
from elasticluster.cli.command import Command, say
from elasticluster.cli.data import print_json
from elasticluster.cli.render import format_table
from elasticluster.cli.spreadsheet import format_text
from elasticluster.exceptions import StateError
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cluster._usage.report import Job, Usage, UserUsage

_UNKNOWN = "-"
_MAX_CELL = 40  # characters of an ID or user name, which would otherwise widen every row
_TIMES = ("submitted", "started", "ended")
_SUMMARY_COLUMNS = (
    *("cluster", "state", "node_hours", "node_hours_accuracy", "cost", "cost_accuracy", "currency"),
    *("user", "jobs", "cpu_hours", "efficiency"),
)


class ShowUsage(Command):
    name = "usage"
    description = (
        "Show the node-hours and estimated cost of running, paused and stopped clusters, and each user's "
        "jobs and CPU-hours. Anything that is not known is listed as missing."
    )
    example = "elasticluster usage slurm --jobs"
    records = False

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument(
            "cluster",
            nargs="?",
            help="Name of a cluster or a run, or NAME@ID for an earlier cluster (default: all clusters).",
        )
        parser.add_argument(
            "--jobs", action="store_true", help="List the jobs, with their state, peak memory and efficiency."
        )
        output = parser.add_mutually_exclusive_group()
        output.add_argument("--json", action="store_true", help="Print JSON.")
        output.add_argument("--csv", action="store_true", help="Print CSV.")

    def execute(self) -> int:
        from elasticluster._api.usage import find_usage, list_usage

        params, unreadable = self.params, list[str]()
        single = params.cluster is not None
        found = (
            [find_usage(self.creator, params.cluster)]
            if single
            else list_usage(self.creator, unreadable.append)
        )
        if params.json:
            print_json([usage_data(usage, jobs=params.jobs) for usage in found])
        elif params.csv:
            _print_csv(found, jobs=params.jobs)
        elif not found:
            print("No clusters or histories found.")
        elif single or params.jobs:
            print("\n\n".join(_format_cluster(usage, jobs=params.jobs) for usage in found))
        else:
            print(_format_overview(found))
        sys.stdout.flush()
        if params.csv or not (params.json or single or params.jobs):
            for usage in found:
                for line in usage.missing:
                    say(printable(f"Missing from {usage.selector}: {line}"))
        for message in unreadable:
            say(f"WARNING: {message}")
        return StateError.exit_code if unreadable else 0

    def how_to_go_on(self) -> str:
        return "Nothing was changed."


def usage_data(usage: Usage, *, jobs: bool) -> dict[str, Any]:
    return {key: getattr(usage, key) for key in usage.__dataclass_fields__ if key != "runs"} | {
        "currency": usage.currency or None,
        "users": [*map(asdict, usage.users)],
        "jobs": [*_list_job_rows(usage)] if jobs else None,
        "missing": [*usage.missing],
    }


def _list_job_rows(usage: Usage) -> Iterator[dict[str, Any]]:
    for job in usage.jobs:
        figures = {"cpu_hours": job.cpu_hours, "efficiency": job.efficiency}
        yield job._asdict() | figures | {"run": usage.runs.get(job.id)}


def _print_csv(found: Iterable[Usage], *, jobs: bool) -> None:
    import csv

    from elasticluster.cluster._usage.report import Job

    columns = ("cluster", *Job._fields, "cpu_hours", "efficiency", "run") if jobs else _SUMMARY_COLUMNS
    writer = csv.writer(sys.stdout, lineterminator="\n")
    writer.writerow(columns)
    for usage in found:
        for row in _list_job_rows(usage) if jobs else _list_summary_rows(usage):
            row["cluster"] = usage.selector
            writer.writerow([_format_cell(key, row.get(key)) for key in columns])


def _list_summary_rows(usage: Usage) -> Iterator[dict[str, Any]]:
    """Yield a row for the cluster and one for each user, so that every column can be summed."""
    yield usage_data(usage, jobs=False)
    yield from map(asdict, usage.users)


def _format_cell(key: str, value: object) -> object:
    """Return a CSV value that a spreadsheet does not evaluate and a terminal does not interpret."""
    if isinstance(value, str):
        return format_text(value)
    if isinstance(value, int) and key in _TIMES:
        return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(value))
    return f"{value:.6f}".rstrip("0").rstrip(".") if isinstance(value, float) else value


def _format_cluster(usage: Usage, *, jobs: bool) -> str:
    facts = [
        ("Cluster", f"{usage.selector} ({usage.state})"),
        ("Created", usage.created and format_time(usage.created)),
        ("Stopped", usage.stopped and format_time(usage.stopped)),
        ("Node-hours", _format_node_hours(usage)),
        ("Cost", usage.cost is not None and f"{_format_cost(usage)} (instances only)"),
    ]
    sections = [
        "\n".join(printable(f"{f'{label}:':18}{value}") for label, value in facts if value),
        usage.users and _format_users(usage.users),
        jobs and usage.jobs and _format_jobs(usage.jobs, usage.runs),
        usage.missing and "\n".join(["Missing:", *(printable(f"  {line}") for line in usage.missing)]),
    ]
    return "\n\n".join(str(section) for section in sections if section)


def _format_overview(found: Sequence[Usage]) -> str:
    from elasticluster.cluster._usage.report import sum_by_user

    rows = [("CLUSTER", "STATE", "CREATED", "NODE-HOURS", "COST", "JOBS", "CPU-HOURS")]
    rows += [
        (
            usage.selector,
            usage.state,
            _format_date(usage.created, "%Y-%m-%d %H:%M"),
            _format_node_hours(usage).removeprefix("about "),
            _UNKNOWN if usage.cost is None else _format_cost(usage).removeprefix("about "),
            str(sum(user.jobs for user in usage.users)),
            format_amount(sum(user.cpu_hours for user in usage.users)),
        )
        for usage in found
    ]
    users = sum_by_user(
        job._replace(system=f"{usage.uuid}/{job.system}") for usage in found for job in usage.jobs
    )
    return "\n\n".join([format_table(rows, str.rjust), *([_format_users(users)] if users else [])])


def _format_users(users: Sequence[UserUsage]) -> str:
    total = sum(user.cpu_hours for user in users)
    rows = [("USER", "JOBS", "CPU-HOURS", "SHARE", "EFFICIENCY")]
    rows += [
        (
            user.user[:_MAX_CELL],
            str(user.jobs),
            format_amount(user.cpu_hours),
            _format_percent(user.cpu_hours / total if total else None),
            _format_percent(user.efficiency),
        )
        for user in users
    ]
    return format_table(rows, str.rjust)


def _format_jobs(jobs: Iterable[Job], runs: Mapping[str, str]) -> str:
    """Format a table. Names come last and are not padded, because they can have any width."""
    rows, names = (
        [("JOB", "USER", "STATE", "EXIT", "STARTED", "ELAPSED", "CPUS", "MEMORY", "EFFICIENCY")],
        ["NAME"],
    )
    for job in jobs:
        status = f"signal {job.signal}" if job.signal else job.exit_code
        names.append(printable(f"{job.name} (run {runs[job.id]})" if job.id in runs else job.name))
        rows.append(
            (
                job.id[:_MAX_CELL],
                job.user[:_MAX_CELL],
                job.state.replace("_", " "),
                _UNKNOWN if status is None else str(status),
                _format_date(job.started, "%Y-%m-%d %H:%M:%S"),
                format_duration(job.elapsed) if job.started else _UNKNOWN,
                str(job.cpus),
                f"{job.peak_memory / 2**20:,.0f} MiB" if job.peak_memory else _UNKNOWN,
                _format_percent(job.efficiency),
            )
        )
    lines = format_table(rows, str.rjust).split("\n")
    return "\n".join(f"{line}  {name}" for line, name in zip(lines, names, strict=True))


def _format_node_hours(usage: Usage) -> str:
    hours = format_amount(usage.node_hours)
    return hours if usage.node_hours is None else f"{usage.node_hours_accuracy} {hours}"


def _format_cost(usage: Usage) -> str:
    return f"{usage.cost_accuracy} {format_amount(usage.cost, usage.currency)}"


def _format_date(seconds: float | None, pattern: str) -> str:
    return time.strftime(pattern, time.localtime(seconds)) if seconds else _UNKNOWN


def _format_percent(fraction: float | None) -> str:
    return _UNKNOWN if fraction is None else f"{fraction:.0%}"
