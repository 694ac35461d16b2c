# ruff: noqa: INP001 - standalone script
"""Report HTCondor's jobs for ``usage``. Runs on the master as root.

Arguments: the earliest end time of interest in seconds since the epoch, and a timeout in seconds.
"""

from __future__ import annotations

import contextlib
import json
import sys
import time
from collections.abc import Iterator
from pathlib import Path, PurePosixPath
from typing import Any, Dict  # noqa: UP035 - Python 3.8

from elasticluster.playbooks.nodelib import report, run
from elasticluster.playbooks.roles.htcondor.files.query import (
    COMPLETED,
    HELD,
    IDLE,
    REMOVED,
    get_node,
    ignore_user_config,
)

Ad = Dict[str, Any]  # noqa: UP006 - Python 3.8

ATTRIBUTES = (
    "ClusterId,ProcId,Owner,JobBatchName,Cmd,JobStatus,QDate,JobStartDate,JobCurrentStartDate,CompletionDate,"
    "EnteredCurrentStatus,ExitBySignal,ExitCode,ExitSignal,RequestCpus,CpusProvisioned,MaxHosts,RemoteHost,"
    "LastRemoteHost,RemoteWallClockTime,RemoteUserCpu,RemoteSysCpu,CumulativeRemoteUserCpu,"
    "CumulativeRemoteSysCpu,ResidentSetSize,ResidentSetSize_RAW,JobMaterializeDigestFile"
)
OPTIONS = ("-json", "-attributes", ATTRIBUTES)


def parse_ads(text: str) -> Iterator[Ad]:
    """Yield the ads in a JSON list, which a timeout may have cut short."""
    decoder, end = json.JSONDecoder(strict=False), 0
    with contextlib.suppress(ValueError):
        while True:
            ad, end = decoder.raw_decode(text, text.index("{", end))
            yield ad


def get_number(ad: Ad, *names: str) -> float:
    """Return the first positive value. Users can set any of these attributes to an expression."""
    return next((ad[name] for name in names if isinstance(ad.get(name), (int, float)) and ad[name] > 0), 0)


def build_job(ad: Ad, now: float) -> dict[str, Any]:
    """Describe a job. HTCondor keeps one record for all of its runs."""
    status, elapsed = ad.get("JobStatus"), get_number(ad, "RemoteWallClockTime")
    job: dict[str, Any] = {
        "id": f"{ad.get('ClusterId')}.{ad.get('ProcId')}",
        "user": str(ad.get("Owner", "")),
        "name": str(ad.get("JobBatchName") or PurePosixPath(str(ad.get("Cmd", ""))).name),
        "nodes": get_node(str(ad.get("RemoteHost") or ad.get("LastRemoteHost") or "")),
        "submitted": get_number(ad, "QDate") or None,
        "started": get_number(ad, "JobStartDate") or None,
        "cpus": (get_number(ad, "CpusProvisioned", "RequestCpus") or 1) * (get_number(ad, "MaxHosts") or 1),
        "peak_memory": get_number(ad, "ResidentSetSize_RAW", "ResidentSetSize") * 1024 or None,
    }
    completed = get_number(ad, "CompletionDate")
    if status == COMPLETED or (status == REMOVED and completed):  # it may be left in the queue, then removed
        result = (
            {"signal": ad.get("ExitSignal")} if ad.get("ExitBySignal") else {"exit_code": ad.get("ExitCode")}
        )
        job.update(
            result, state="completed" if result == {"exit_code": 0} else "failed", ended=completed or None
        )
    elif status == REMOVED:
        job.update(state="cancelled", ended=get_number(ad, "EnteredCurrentStatus") or None)
    elif status in (IDLE, HELD):
        job["state"] = "pending"
    else:
        job["state"] = "running"
        elapsed += max(int(now - (get_number(ad, "JobCurrentStartDate") or now)), 0)
    if job["started"] and "ended" in job:
        names = ("RemoteUserCpu", "RemoteSysCpu")
        job["cpu_time"] = sum(get_number(ad, f"Cumulative{name}", name) for name in names)
    return {**job, "elapsed": elapsed}


def find_gaps(since: int, timeout: float) -> list[str]:
    """Return a message if the history is off, or may have lost jobs that ended after `since`."""
    path = run("condor_config_val", "HISTORY", timeout=timeout).stdout.strip()
    if not path.startswith("/"):
        return ["finished jobs, because the history is off (see `HISTORY`)"]
    rotated = [file.stat().st_mtime for file in Path(path).parent.glob(f"{Path(path).name}.2*")]
    limit = run("condor_config_val", "MAX_HISTORY_ROTATIONS", timeout=timeout).stdout.strip()
    if rotated and len(rotated) >= (int(limit) if limit.isdigit() else 2) and min(rotated) > since:
        return ["any jobs that were rotated out of the history (see `MAX_HISTORY_ROTATIONS`)"]
    return []


def main(since: int, timeout: float) -> None:
    """Read the queue first, so that a job that ends meanwhile is in the history."""
    ignore_user_config()
    now, deadline = time.time(), time.monotonic() + timeout
    missing = find_gaps(since, timeout / 4)
    queue = run("condor_q", "-allusers", *OPTIONS, timeout=timeout / 3)
    constraint = ("-constraint", f"EnteredCurrentStatus >= {since}")
    history = run("condor_history", *constraint, *OPTIONS, timeout=deadline - time.monotonic())
    if queue.error and history.error and not history.timed_out:
        sys.exit(queue.error)
    missing += [f"unfinished jobs, because {queue.error}"] if queue.error else []
    missing += [f"some finished jobs, because {history.error}"] if history.error else []
    ads = [ad for result in (queue, history) for ad in parse_ads(result.stdout)]
    if any(ad.get("JobStatus") == REMOVED and ad.get("JobMaterializeDigestFile") for ad in ads):
        missing.append("any tasks that `max_idle` or `max_materialize` held back until their job was removed")
    jobs = (build_job(ad, now) for ad in ads)
    latest = {(job["id"], job["submitted"]): job for job in jobs}
    report(jobs=[*latest.values()], missing=missing, time=None if missing else now)


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]))
