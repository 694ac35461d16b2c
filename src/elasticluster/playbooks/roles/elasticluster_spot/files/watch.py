# ruff: noqa: INP001 - standalone script
"""Drain this node when the cloud announces that it will reclaim the instance. Runs as root, on Python 3.8.

Arguments: ``ec2`` or ``google``; the metadata service's URL; the scheduler; the node's name.

The node is drained again at each poll, in case the controller did not answer or a setup has resumed the node.
"""

from __future__ import annotations

import logging
import re
import subprocess
import sys
import time
from collections.abc import Callable
from http import HTTPStatus
from http.client import HTTPException
from urllib import error, request

POLL_SECONDS = 5
REASON = "elasticluster-lost: Spot interruption"  # the schedulers' roles recognize it
STORAGE = "elasticluster-storage"  # begins the reason of a drain that ends by itself

log = logging.getLogger(__name__)


class Metadata:
    """The instance's metadata service."""

    def __init__(self, url: str) -> None:
        self._url, self._token = url.rstrip("/"), ""
        self._opener = request.build_opener(request.ProxyHandler({}))

    def has_ec2_notice(self) -> bool:
        path = "latest/meta-data/spot/instance-action"
        status = self._ask(path, {"X-aws-ec2-metadata-token": self._token})[0] if self._token else 0
        if status in (0, HTTPStatus.UNAUTHORIZED):
            lifetime = {"X-aws-ec2-metadata-token-ttl-seconds": "21600"}
            self._token = self._require(*self._ask("latest/api/token", lifetime, "PUT"))
            status = self._ask(path, {"X-aws-ec2-metadata-token": self._token})[0]
        if status != HTTPStatus.NOT_FOUND:
            self._require(status, "")
        return status == HTTPStatus.OK

    def has_google_notice(self) -> bool:
        reply = self._ask("computeMetadata/v1/instance/preempted", {"Metadata-Flavor": "Google"})
        return self._require(*reply) == "TRUE"

    def _ask(self, path: str, headers: dict[str, str], method: str = "GET") -> tuple[int, str]:
        query = request.Request(f"{self._url}/{path}", headers=headers, method=method)  # noqa: S310
        try:
            with self._opener.open(query, timeout=POLL_SECONDS) as response:
                return response.status, response.read(4096).decode().strip()
        except error.HTTPError as failure:
            failure.close()
            return failure.code, ""

    @staticmethod
    def _require(status: int, body: str) -> str:
        if status != HTTPStatus.OK:
            raise OSError(f"the metadata service answered with HTTP status {status}")
        return body


def run(*command: str) -> str:
    done = subprocess.run(command, capture_output=True, errors="replace", timeout=30, check=False)
    if done.returncode:
        raise OSError(f"{command[0]} failed: {done.stderr.strip()}")
    return done.stdout


def drain_slurm(node: str, warned: set[str]) -> None:
    """Drain the node and requeue its jobs, which sends them SIGTERM, and SIGKILL after ``KillWait``.

    A job that was signaled first would exit instead of being requeued. Only those that cannot be requeued are
    signaled, once each.
    """
    status = run("sinfo", "--noheader", "--all", "--Node", f"--nodes={node}", "--format=%T %E")
    if not status.startswith(("drain", "down", "fail")) or STORAGE in status:  # keep any other reason
        run("scontrol", "update", f"NodeName={node}", "State=DRAIN", f"Reason={REASON}")
    selection = ("--all", f"--nodelist={node}", "--states=RUNNING,SUSPENDED,STOPPED")
    jobs = run("squeue", "--noheader", *selection, "--Format=JobArrayID:0|,BatchFlag:0|,Requeue:0|")
    for job, is_batch, may_requeue, _ in (line.split("|") for line in jobs.split()):
        try:
            if is_batch != "0" and may_requeue != "0":
                run("scontrol", "requeue", job.partition("+")[0])  # a heterogeneous job, as a whole
            elif job not in warned:
                run("scancel", "--full", "--signal=TERM", job)
                warned.add(job)
        except OSError as failure:
            log.warning("Job %s: %s", job, failure)


def drain_htcondor(node: str, _warned: set[str]) -> None:
    run("condor_drain", "-reason", REASON, node)  # fails if it is draining already


def drain_openpbs(node: str, _warned: set[str]) -> None:
    if "offline" not in run("/opt/pbs/bin/pbsnodes", "-v", node):
        run("/opt/pbs/bin/pbsnodes", "-C", "leaves the cluster", "-o", node)  # a setup resumes these nodes


def drain_gridengine(node: str, warned: set[str]) -> None:
    """Stop the daemon that accepts jobs, which running jobs outlive. Only the master can disable a queue.

    That looks like a crash to the master, so each job gets a note about the notice.
    """
    run("systemctl", "stop", "gridengine-exec")
    listing = run("qstat", "-u", "*", "-s", "rs", "-g", "t", "-q", f"*@{node}")
    for job in sorted(set(re.findall(r"(?m)^ *(\d+) ", listing)) - warned):
        run("qalter", "-ac", f"elasticluster_spot.{node}={int(time.time())}", job)
        warned.add(job)


DRAINS: dict[str, Callable[[str, set[str]], None]] = {
    "slurm": drain_slurm,
    "htcondor": drain_htcondor,
    "openpbs": drain_openpbs,
    "gridengine": drain_gridengine,
}


def main(cloud: str, url: str, scheduler: str, node: str) -> None:
    metadata = Metadata(url)
    warned: set[str] = set()
    has_notice = metadata.has_google_notice if cloud == "google" else metadata.has_ec2_notice
    is_interrupted, last_error = False, ""
    while True:
        try:
            if not is_interrupted and has_notice():
                is_interrupted = True
                log.warning("The cloud is reclaiming this Spot instance. Draining %s.", node)
            if is_interrupted:
                DRAINS[scheduler](node, warned)
            last_error = ""
        except (OSError, ValueError, HTTPException, subprocess.TimeoutExpired) as failure:
            if str(failure) != last_error:
                log.warning("%s", last_error := str(failure))
        time.sleep(POLL_SECONDS)


if __name__ == "__main__":
    main(*sys.argv[1:])
