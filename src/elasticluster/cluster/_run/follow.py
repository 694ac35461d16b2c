"""Stream a job's output and scale its cluster until the job ends."""

from __future__ import annotations

import base64
import contextlib
import math
import time
from collections.abc import Callable
from typing import TypeAlias

from elasticluster.cluster._autoscaler import INTERVAL, Autoscaler
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._run.remote import OUTAGE_TIMEOUT, Remote, flatten
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.removal import format_names
from elasticluster.exceptions import ClusterError, ClusterLocked, ReadinessError
from elasticluster.model import Json

Writer: TypeAlias = Callable[[bytes], object]

FAILED = 255
"""The exit code of a run whose job produced none."""

_POLL_DELAY = 0.5  # seconds; the agent also waits for output
_TIMEOUTS = {"blocked": 10, "stalled": 120, "unknown": OUTAGE_TIMEOUT}
"""Seconds that a job may stay in each state."""
_LABELS = {
    "running": "is running",
    "queued": "is queued",
    "stalled": "is queued",
    "blocked": "cannot start",
    "unknown": "cannot be queried",
    "finished": "",
}


class Follower:
    def __init__(
        self, cluster: Cluster, remote: Remote, stdout: Writer | None, stderr: Writer | None
    ) -> None:
        self._cluster, self._remote, self._clock = cluster, remote, remote.clock
        self._writers = {"out": stdout, "err": stderr}
        self._offsets: dict[str, int] = {}
        self._state, self._since = "", 0.0
        self._progress: object = None
        self._stuck_checks = 0
        self._reported: set[str] = set()
        self._cancel_deadline = math.inf

    def cancel(self, reason: str) -> None:
        self._cluster.listener(Notice("Cancelling the job …"))
        self._remote.call("cancel", reason=reason)
        self._cancel_deadline = self._clock.now() + OUTAGE_TIMEOUT

    def wait(self) -> tuple[int, str]:
        """Return the job's exit code, and the reason if it did not run to completion."""
        scaler = Autoscaler(self._cluster) if self._cluster.record.elastic else None
        next_round, controlling = 0.0, False
        with contextlib.ExitStack() as stack:
            while not (outcome := self._poll(scaler)):
                needs_nodes = (
                    self._state in ("queued", "stalled", "running") and self._cancel_deadline == math.inf
                )
                if scaler and needs_nodes and self._clock.now() >= next_round:
                    with contextlib.suppress(ClusterLocked):  # take over when the other autoscaler exits
                        controlling = controlling or bool(stack.enter_context(scaler))
                        scaler.step()
                    if not controlling and self._state == "stalled":
                        self._report_once("Waiting for the running autoscaler to add nodes.")
                    next_round = self._clock.now() + INTERVAL
                if self._state != "finished":
                    self._clock.sleep(_POLL_DELAY)
        return self._summarize(outcome["codes"], outcome["total"], flatten(outcome["error"]))

    def _poll(self, scaler: Autoscaler | None) -> Json:
        reply = self._remote.call("follow", offsets=self._offsets)
        state, reason = reply["state"]["state"], flatten(reply["state"].get("reason", ""))
        self._report_state(state, reason)
        progress = (state, reply["started"], reply["state"].get("jobs") if state == "stalled" else None)
        if progress != self._progress:  # short jobs can come and go between two polls
            self._state, self._progress, self._since = state, progress, self._clock.now()
            self._stuck_checks = 0
        for name, encoded in reply["output"].items():
            data = base64.b64decode(encoded)
            self._offsets[name] = self._offsets.get(name, 0) + len(data)
            if write := self._writers[name[-3:]]:
                write(data)
        rebooting = reply["state"].get("nodes_down") and self._clock.now() - self._since < OUTAGE_TIMEOUT
        if state != "finished" and (scaler or not rebooting):
            self._check_progress(scaler, reason)
        return reply["outcome"]

    def _report_state(self, state: str, reason: str) -> None:
        if state not in _LABELS:
            raise ClusterError(f"job.py reported the state {state!r}; expected one of {', '.join(_LABELS)}.")
        if state != "finished":
            self._report_once(f"The job {_LABELS[state]}{f': {reason}' if reason else '.'}")

    def _report_once(self, text: str) -> None:
        if text not in self._reported:
            self._reported.add(text)
            self._cluster.listener(Notice(text))

    def _check_progress(self, scaler: Autoscaler | None, reason: str) -> None:
        """Cancel a job that will never start."""
        now = self._clock.now()
        if now > self._cancel_deadline:
            raise ReadinessError(f"The job has not ended {OUTAGE_TIMEOUT} s after it was cancelled.")
        if self._cancel_deadline < math.inf or now - self._since < _TIMEOUTS.get(self._state, math.inf):
            return
        if self._state == "unknown":
            raise ReadinessError(f"The scheduler has not responded for {OUTAGE_TIMEOUT} s: {reason}")
        if scaler and self._state == "stalled":
            plan = scaler.status().plan
            stuck = plan.waiting and not (plan.expects_nodes(time.time()) or plan.discard or plan.reopen)
            # Check twice, because the scheduler may not have used a node that has just joined.
            self._stuck_checks = self._stuck_checks + 1 if stuck else 0
            if self._stuck_checks <= 1:
                self._since = now
                return
            reason = "; ".join([*(jobs.reason for jobs in plan.waiting), *plan.problems])
        self.cancel(f"it cannot start: {reason or 'no node accepts it, although the cluster is idle'}")

    def _summarize(self, codes: dict[str, int | None], total: int, error: str) -> tuple[int, str]:
        failed = {flatten(task): code for task, code in codes.items() if code}
        if failed and total > 1:
            self._cluster.listener(
                Warned(f"{len(failed)} of {total} tasks failed: {format_names([*failed])}")
            )
        lost = total - sum(code is not None for code in codes.values())
        if not codes:
            error = error or "it never started. Either it was deleted or its node cannot write to /home"
        elif lost > 0:
            subject = f"{lost} of {total} tasks were" if total > 1 else "it was"
            error = error or f"{subject} killed by a user, a resource limit or a node failure"
        return next(iter(failed.values()), FAILED if error else 0), error
