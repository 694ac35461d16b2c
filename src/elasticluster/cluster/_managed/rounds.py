"""The main loop of a managed autoscaler, wherever it runs."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import threading
import time
import traceback
from collections.abc import Callable
from dataclasses import asdict, replace

from elasticluster.cluster._autoscaling.autoscaler import Autoscaler
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._installation.report import RoundReport, locate_report
from elasticluster.cluster._run.detached import report_finished_work
from elasticluster.engine.events import Event, Notice, Warned, message
from elasticluster.engine.inspection.summary import read_state
from elasticluster.engine.scaling.observe import QueueCheck, Round
from elasticluster.engine.scaling.planner import ScalePlan
from elasticluster.exceptions import ClusterLocked, ElastiClusterError
from elasticluster.naming import printable

_TICK = 0.1  # seconds between looks at the queue watch and at requests
_FIRST_RETRY = 0.5  # seconds after a round that another command held up; it doubles each time


def log_event(event: Event) -> None:
    """Write an event to standard output, which is the service's log. A full disk must not end the service."""
    if text := message(event):
        lines = "\n    ".join(map(printable, text.splitlines()))
        with contextlib.suppress(OSError):
            os.write(1, f"{time.strftime('%Y-%m-%d %H:%M:%S')} {lines}\n".encode())


class ManagedLoop(Autoscaler):
    """An autoscaler that nobody watches. No error ends it, and SIGUSR1 starts a round."""

    def __init__(self, cluster: Cluster, reload: Callable[[], Cluster] | None = None) -> None:
        super().__init__(cluster, reload)
        cluster.listener = log_event
        self._progress = RoundReport.initial(pid=os.getpid())
        self._requested = False
        self._retry_delay: float | None = None
        self._round: Round | None = None

    def serve(self, on_ready: Callable[[], None] = lambda: None) -> None:
        """Autoscale until SIGTERM, or until the cluster is stopped or no longer has a managed autoscaler.

        Args:
            on_ready: called once this process is the cluster's autoscaler.

        Raises:
            ClusterLocked: the cluster already has an autoscaler.
        """
        signal.signal(signal.SIGUSR1, self._request_round)
        signal.signal(signal.SIGTERM, _interrupt)
        with contextlib.suppress(KeyboardInterrupt), self:
            try:
                self._publish()
                self.cluster.listener(Notice(f"The autoscaler of cluster `{self.cluster.name}` has started"))
                on_ready()
                self.run()
            finally:
                with contextlib.suppress(OSError):
                    locate_report(self._handle).unlink()

    def step(self) -> bool:
        try:
            return super().step() and self.cluster.record.autoscaler is not None
        except Exception:  # noqa: BLE001 - exiting would leave the workers billed
            self._needs_reload = True
            self._report_error(self._progress.error, Warned(traceback.format_exc()))
            self._alerts.observe_error(self._handle, self._progress.error or "unexpected error")
            return True

    def run_once(self) -> ScalePlan:
        self._requested = False
        self._publish(started=self._progress.started + 1)
        try:
            plan = super().run_once()
        except ElastiClusterError as error:
            self._finish_round(error=error)
            raise
        except Exception as error:
            self._finish_round(error=ElastiClusterError(f"Unexpected error: {type(error).__name__}: {error}"))
            raise
        if self._round:
            report_finished_work(self.cluster.record, self._round)
        self._finish_round(plan)
        return plan

    def _plan_round(self, check: QueueCheck | None = None) -> Round:
        self._round = super()._plan_round(check)
        return self._round

    def _finish_round(self, plan: ScalePlan | None = None, error: ElastiClusterError | None = None) -> None:
        state = read_state(self.cluster.record, self._handle.store)
        held_up = isinstance(error, ClusterLocked) or bool(plan and plan.suspended and state.in_progress)
        self._retry_delay = 2 * (self._retry_delay or _FIRST_RETRY / 2) if held_up else None
        suspension = [f"Not scaling: {plan.suspended}"] if plan and plan.suspended else []
        self._publish(
            finished=self._progress.started,
            summary="\n".join(suspension or (plan.decisions if plan else ())),
            error=str(error or ""),
            exit_code=error.exit_code if error else 0,
            failures=self._progress.failures + (not held_up) if error else 0,
        )

    def _publish(self, **changes: int | str) -> None:
        self._progress = replace(self._progress, **changes)  # type: ignore[arg-type]
        path = locate_report(self._handle)
        temporary = path.with_name(f".{path.name}.new")
        with contextlib.suppress(OSError):
            temporary.write_text(json.dumps(asdict(self._progress)), encoding="utf-8")
            temporary.replace(path)

    def _request_round(self, *_frame: object) -> None:
        self._requested = True

    def _wait(self, stop: threading.Event, interval: float) -> None:
        deadline = time.monotonic() + min(interval, self._retry_delay or interval)
        while not (self._requested or self.needs_round()) and time.monotonic() < deadline:
            if stop.wait(_TICK):
                return


def _interrupt(*_frame: object) -> None:
    """Abandon the current round, which the next autoscaler completes. A second signal kills the process."""
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    raise KeyboardInterrupt
