"""Inspect a managed autoscaler, follow its log and request rounds, wherever it runs."""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from dataclasses import replace
from typing import Protocol

from elasticluster._util.hints import CommandLine
from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._frontend import layout
from elasticluster.cluster._installation.local import LocalService
from elasticluster.cluster._installation.report import RoundReport, name_report
from elasticluster.engine.events import Warned
from elasticluster.engine.scaling.service import ServiceState, ServiceStatus, find_early_expiry, is_managed
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterNotFound, ElastiClusterError, ReadinessError
from elasticluster.model import NodeState
from elasticluster.naming import printable

_MAX_FAILURES = 3  # rounds in a row; a single one is often a passing outage
_QUERY_TIMEOUT = 30  # seconds
_ROUND_TIMEOUT = 3600  # seconds
_STARTUP_TIME = 15  # seconds until a new process handles the signal, which would otherwise end it
_OUTAGE_TIMEOUT = 120  # seconds
_MIN_POLL_INTERVAL, _MAX_POLL_INTERVAL = 0.25, 5  # seconds
_EXIT_CODES = range(1, 128)
_FOLLOW_INTERVAL = 3  # seconds
_BACKLOG = 20  # lines
_CURSOR = "-- cursor: "


class _UnreachableError(ReadinessError):
    """The autoscaler's node does not answer."""


class Service(Protocol):
    """A managed autoscaler's process. Methods raise :class:`ReadinessError` if its node does not answer."""

    @property
    def has_log(self) -> bool:
        """Whether there is a log to follow."""

    def read_report(self) -> RoundReport | None:
        """Return the process's report, or None if it is not running."""

    def trigger_round(self) -> None:
        """Make the process start a round as soon as it can."""

    def follow_log(self, write: Callable[[str], None]) -> None:
        """Pass the end of the log and each new line to `write`, until the cluster is stopped or opts out."""


class FrontendService:
    """The systemd service on a node, reached over SSH."""

    def __init__(self, handle: Handle, node: str) -> None:
        self._handle, self._node = handle, node

    @property
    def has_log(self) -> bool:
        return not self._handle.record.paused

    def read_report(self) -> RoundReport | None:
        path = f"{layout.STORAGE}/{name_report(self._handle.uuid)}"
        script = 'systemctl show --property=MainPID --value "$1" && { head -c 65536 "$2" 2>/dev/null || :; }'
        pid, _, text = self._run("sh", "-c", script, "sh", layout.UNIT, path).partition("\n")
        if pid in ("", "0"):
            return None
        report = RoundReport.parse(text)
        return (
            report if report and str(report.pid) == pid else RoundReport.initial()
        )  # a killed process left it

    def trigger_round(self) -> None:
        self._run("systemctl", "kill", "--kill-who=main", "--signal=USR1", layout.UNIT)

    def follow_log(self, write: Callable[[str], None]) -> None:
        handle, position, last_error = self._handle, f"--lines={_BACKLOG}", ""
        while is_managed(handle.record):
            try:
                options = ("--quiet", "--no-pager", "--output=cat", "--show-cursor", position)
                lines = self._run("journalctl", f"--unit={layout.UNIT}", *options).splitlines()
                if lines and lines[-1].startswith(_CURSOR):
                    position = f"--after-cursor={lines.pop().removeprefix(_CURSOR)}"
                for line in lines:
                    write(printable(line))
                last_error = ""
            except ReadinessError as error:
                if error.message != last_error:
                    handle.listener(Warned(error.message))
                last_error = error.message
            time.sleep(_FOLLOW_INTERVAL)
            try:
                handle.reload()
            except ClusterNotFound:
                return

    def _run(self, *argv: str) -> str:
        record, context = self._handle.record, self._handle.context()
        node = record.node(self._node)
        try:
            if node is None or node.state is NodeState.PAUSED or not (node.address and node.host_keys):
                raise ReadinessError("it is not running")
            target = build_ssh_target(record, node, context.store.key_pair(record))
            command = RemoteCommand(isolate(argv), root=True)
            return context.prober.output(target, command, _QUERY_TIMEOUT)
        except ElastiClusterError as error:
            raise _UnreachableError(
                f"Cannot reach the autoscaler on {self._node}: {error.message}",
                hint=f"To find out why: {CommandLine('status', record.name)}",
            ) from error


def find_service(handle: Handle) -> Service:
    node = _get_node(handle)
    return FrontendService(handle, node) if node else LocalService(handle)


def read_service_status(handle: Handle, *, reachable: bool = True) -> ServiceStatus | None:
    """Query a cluster's managed autoscaler if its node is `reachable`. Return None if it has none."""
    record = handle.record
    if not (record.autoscaler and is_managed(record)):
        return None
    status = ServiceStatus(
        state=ServiceState.STOPPED,
        node=record.autoscaler.node,
        identity=record.autoscaler.identity,
        expires_in=find_early_expiry(record, handle.context().wall_time()),
    )
    if not reachable:
        return replace(
            status, state=ServiceState.UNKNOWN, error=f"Cannot reach the autoscaler on {status.node}."
        )
    try:
        report = find_service(handle).read_report()
    except ReadinessError as error:
        return replace(status, state=ServiceState.UNKNOWN, error=error.message)
    if report is None:
        return status
    state = ServiceState.RUNNING if report.pid else ServiceState.STARTING
    failing = report.error and report.failures >= _MAX_FAILURES
    error_text = report.error if report.failures else ""
    return replace(status, state=ServiceState.FAILING if failing else state, error=error_text)


def require_running(handle: Handle) -> RoundReport:
    """Return the report of a cluster's managed autoscaler; raise ReadinessError if it is not running."""
    record = handle.record
    if record.paused and _get_node(handle):
        raise ReadinessError(
            f"Cluster '{record.name}' is paused, and so is its autoscaler.",
            hint=f"To resume it: {CommandLine('resume', record.name)}",
        )
    if report := find_service(handle).read_report():
        return report
    raise ReadinessError(
        f"The managed autoscaler of cluster '{record.name}' is not running.",
        hint=f"To start it: {CommandLine('resume' if record.paused else 'setup', record.name)}",
    )


def request_round(handle: Handle) -> list[str]:
    """Have a managed autoscaler run a round, wait for it, and return its decisions.

    Raises:
        ElastiClusterError: the autoscaler is not running, or the round failed.
    """
    before, clock = require_running(handle), handle.context().clock
    began = answered = clock.now()
    due = began if before.pid else began + _STARTUP_TIME
    while clock.now() < began + _ROUND_TIMEOUT:
        try:
            if clock.now() >= due:
                find_service(handle).trigger_round()
                due = math.inf
            report, answered = require_running(handle), clock.now()
        except _UnreachableError:  # a small frontend is busy while it sets workers up
            if clock.now() - answered > _OUTAGE_TIMEOUT:
                raise
        else:
            if report.finished > (before.started if report.pid == before.pid else 0):
                return _list_decisions(report)
        clock.sleep(min(_MAX_POLL_INTERVAL, _MIN_POLL_INTERVAL + (clock.now() - began) / 4))
    raise ReadinessError(
        f"The autoscaler has not finished a round in {_ROUND_TIMEOUT} seconds.",
        hint=f"To see its log: {CommandLine('autoscale', handle.name)}",
    )


def _list_decisions(report: RoundReport) -> list[str]:
    if report.error:
        error = ElastiClusterError(report.error)
        error.exit_code = report.exit_code if report.exit_code in _EXIT_CODES else 1
        raise error
    return report.summary.splitlines()


def _get_node(handle: Handle) -> str:
    autoscaler = handle.record.autoscaler
    return autoscaler.node if autoscaler else ""
