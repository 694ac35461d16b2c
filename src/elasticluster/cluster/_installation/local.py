"""Run a managed autoscaler as a background process on this computer.

The process has its own session, so it outlives the terminal and needs no service manager. It reads only the
stored record, so it also works for a cluster that a program created without a configuration file.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

from elasticluster._util.files import file_errors, open_private
from elasticluster._util.hints import CommandLine
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._core.locks import has_autoscaler
from elasticluster.cluster._installation.report import RoundReport, locate_report
from elasticluster.engine.events import Notice
from elasticluster.exceptions import ClusterError, ClusterLocked, ConfigurationError, ElastiClusterError
from elasticluster.naming import printable
from elasticluster.state.clients import name_autoscaler_lock

READY = "ready"

_MAIN = "elasticluster.cluster._managed.background"
_DETACH = 'exec 3<&0; "$@" <&3 3<&- &'  # the shell exits, so that the caller has no child to reap
_START_TIMEOUT = 120  # seconds
_STOP_TIMEOUT = 30  # seconds, for each signal
_POLL_INTERVAL = 0.05  # seconds
_FOLLOW_INTERVAL = 0.5  # seconds
_BACKLOG = 20  # lines


class LocalService:
    """The background process of one cluster."""

    def __init__(self, handle: Handle) -> None:
        self._handle = handle

    @property
    def log_path(self) -> Path:
        report = locate_report(self._handle)
        return report.with_name(f"{report.name}.log")

    @property
    def has_log(self) -> bool:
        return self.log_path.exists()

    def read_report(self) -> RoundReport | None:
        """Return the process's report, or None if it is not running."""
        try:
            report = RoundReport.parse(locate_report(self._handle).read_text(encoding="utf-8"))
        except (OSError, ValueError):
            return None
        return report if report and self._holds_lock(report.pid) else None

    def trigger_round(self) -> None:
        self._signal(signal.SIGUSR1)

    def follow_log(self, write: Callable[[str], None]) -> None:
        """Pass the end of the log and each new line to `write`, until the cluster is stopped or opts out."""
        offset, backlog = 0, _BACKLOG
        while True:
            with file_errors("read", self.log_path):
                try:
                    log = self.log_path.open("rb")
                except FileNotFoundError:
                    return
                with log:
                    log.seek(offset if offset <= os.fstat(log.fileno()).st_size else 0)
                    lines, offset = log.readlines(), log.tell()
            for line in lines[-backlog:]:
                write(printable(line.decode(errors="replace").rstrip("\n")))
            backlog = 0
            time.sleep(_FOLLOW_INTERVAL)

    def start(self) -> None:
        """Start the process, and wait until it is the cluster's autoscaler."""
        handle = self._handle
        request = json.dumps({**_describe_storage(handle), "cluster": handle.name})  # may have a password
        command = ["/bin/sh", "-c", _DETACH, "sh", sys.executable, "-P", "-m", _MAIN, handle.name]
        with file_errors("write", self.log_path), open_private(self.log_path, "ab") as log:
            try:
                reply = subprocess.run(
                    command,
                    input=request,
                    stdout=subprocess.PIPE,
                    stderr=log,
                    text=True,
                    cwd="/",
                    env=_build_environment(),
                    start_new_session=True,
                    timeout=_START_TIMEOUT,
                    check=False,
                ).stdout.strip()
            except subprocess.TimeoutExpired:
                reply = f"It did not respond within {_START_TIMEOUT} seconds."
        if reply != READY:
            raise ClusterError(
                f"Could not start the autoscaler of cluster '{handle.name}'. {reply}".strip(),
                hint=f"Its log: {self.log_path}\nTo try again: {CommandLine('setup', handle.name)}",
            )

    def stop(self) -> bool:
        """End the process and wait for it. Return whether it was running."""
        report = self.read_report()
        if report is None:
            return False
        for number in (signal.SIGTERM, signal.SIGKILL):
            self._signal(number)
            deadline = time.monotonic() + _STOP_TIMEOUT
            while time.monotonic() < deadline:
                if not self._holds_lock(report.pid):
                    return True
                time.sleep(_POLL_INTERVAL)
        raise ClusterError(f"The autoscaler (process {report.pid}) did not exit, even after SIGKILL.")

    def delete_files(self) -> None:
        for path in (locate_report(self._handle), self.log_path):
            with contextlib.suppress(OSError):
                path.unlink()

    def _signal(self, number: int) -> None:
        if report := self.read_report():
            with contextlib.suppress(ProcessLookupError, PermissionError):
                os.kill(report.pid, number)

    def _holds_lock(self, pid: int) -> bool:
        """Return whether a process on this computer is the autoscaler. Its ID may have been reused."""
        try:
            with self._handle.repository.store.lock(name_autoscaler_lock(self._handle.record)):
                return False
        except ElastiClusterError as error:
            return isinstance(error, ClusterLocked) and error.pid == pid


def check(handle: Handle) -> None:
    """Raise an error if :func:`ensure` could not start the process. Nothing is changed."""
    _describe_storage(handle)
    running = handle.stored and has_autoscaler(handle.repository.store, handle.record)
    if running and not LocalService(handle).read_report():
        uninstall = CommandLine("autoscale", "--uninstall", handle.name)
        raise ClusterLocked(
            f"Cluster `{handle.name}` cannot get a managed autoscaler while another autoscaler is running.",
            hint=f"Stop it first. If it is a service: {uninstall}",
        )


def ensure(handle: Handle) -> None:
    """Start the process. A running one is replaced, so that it has the current version and environment.

    The caller holds the cluster's lock, so the old process is not in the middle of a change.
    """
    service = LocalService(handle)
    action = "Restarted" if service.stop() else "Started"
    service.start()
    handle.listener(Notice(f"{action} the autoscaler in the background."))


def remove(handle: Handle) -> None:
    """End the process and delete its files, if there are any."""
    service = LocalService(handle)
    if service.stop():
        handle.listener(Notice("Stopped the managed autoscaler."))
    service.delete_files()


def _describe_storage(handle: Handle) -> dict[str, str]:
    repository: Any = handle.repository
    repositories = resolve_name("elasticluster.repository")  # which imports this package
    if isinstance(repository, repositories.SqlRepository):
        return {"directory": repository.storage_path, "url": repository.url}
    if isinstance(repository, repositories.DiskRepository):
        return {"directory": repository.storage_path, "url": ""}
    raise ConfigurationError(
        f"A managed autoscaler cannot read cluster '{handle.name}', which is stored in {repository.place}.",
        hint="Store it in a directory or a database, or run `Autoscaler` in a thread of your program.",
    )


def _build_environment() -> dict[str, str]:
    """Return this process's environment, with search paths that do not depend on the working directory."""
    environment = dict(os.environ)
    for name in filter(environment.get, ("PATH", "PYTHONPATH")):
        entries = environment[name].split(os.pathsep)
        environment[name] = os.pathsep.join(str(Path(entry).absolute()) for entry in entries)
    return environment
