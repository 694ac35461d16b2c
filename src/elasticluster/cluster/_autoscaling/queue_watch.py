"""Notice submissions between two autoscaling rounds."""

from __future__ import annotations

import contextlib
import logging
import threading
from collections.abc import Mapping
from dataclasses import replace
from typing import TypedDict

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.remote import RemoteCommand, build_script_argv, extract_output
from elasticluster._util.replies import decode_reply
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._workflows.scale import Scale
from elasticluster.engine.interfaces.demand import QueueFiles
from elasticluster.engine.scaling.observe import QueueCheck, Round
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import SshTarget
from elasticluster.ssh.runner import Runner, Session

_LEASE = 60  # seconds for which the remote command survives a connection that was lost without being closed
_MAX_REPLY = 2**20  # bytes, including whatever the login shell prints
_QUIET, _QUIET_FOR_CONTAINERS = 0.8, 0.3  # seconds; jobs that miss a round wait until its nodes have joined
_MIN_DELAY = 1  # seconds between a round or a check and the next check
_MAX_DUTY_CYCLE = 0.05  # the share of the time that needless checks may take
_MIN_COST = 5  # seconds of that budget that even a quick check uses
_CREDIT = 30  # seconds of that budget that may be used in advance

_log = logging.getLogger(__name__)


class _Watched(TypedDict):
    changed: bool


class QueueWatch:
    """Decides whether the next round should start early.

    A change to a scheduler's queue files leads to a check of the queue, and only jobs that need new nodes
    lead to a round. On a busy cluster the files change all the time, so the checks are rationed.

    Attributes:
        check: the check that has found such jobs, if any.
    """

    def __init__(self) -> None:
        self.check: QueueCheck | None = None
        self._current: tuple[Scale, Round, FileWatch] | None = None
        self._budget_spent_until = 0.0

    @property
    def active(self) -> bool:
        return self._current is not None

    def start(self, handle: Handle, planned: Round) -> None:
        """Watch for changes since a round read the queue, unless the cluster is at its maximum size."""
        record, scale = handle.record, Scale(handle)
        can_grow = any(len(record.of_kind(kind)) < limits.maximum for kind, limits in record.elastic.items())
        if planned.queues and can_grow:
            delay = max(_MIN_DELAY, self._budget_spent_until - _CREDIT - scale.now())
            quiet = _QUIET_FOR_CONTAINERS if handle.cloud_provider.shares_kernel else _QUIET
            self._current = scale, planned, FileWatch(planned.queues, delay, quiet)

    def stop(self) -> None:
        if self._current:
            self._current[-1].close()
        self._current = self.check = None

    def needs_round(self) -> bool:
        if self._current and self._current[-1].changed:
            scale, previous, _ = self._current
            self.stop()
            with contextlib.suppress(ElastiClusterError):  # the next regular round reports it
                self._check_queue(scale, previous)
        return self.check is not None

    def _check_queue(self, scale: Scale, previous: Round) -> None:
        started = scale.now()
        check = scale.check_queue(previous)
        if check.needs_nodes:
            self.check = check
        else:
            cost = max(_MIN_COST, (check.time - started) / _MAX_DUTY_CYCLE)
            self._budget_spent_until = max(self._budget_spent_until, started) + cost
            self.start(scale.handle, replace(previous, queues=check.queues))


class FileWatch:
    """Keeps a command waiting on each master until its scheduler's queue files change.

    A watch that fails never reports a change, which leaves the autoscaler with its regular rounds.

    Args:
        delay: seconds before connecting. Changes during that time are reported afterward.
        quiet: the pause in seconds that ends a burst of submissions.
    """

    def __init__(self, queues: Mapping[QueueFiles, SshTarget], delay: float, quiet: float) -> None:
        self.changed = False
        self._quiet = quiet
        self._closed = threading.Event()
        self._sessions: dict[QueueFiles, Session] = {}
        for files, target in queues.items():
            threading.Thread(target=self._watch, args=(files, target, delay), daemon=True).start()

    def close(self) -> None:
        """Disconnect, which ends the remote commands."""
        self._closed.set()
        for session in [*self._sessions.values()]:
            session.close()

    def _watch(self, files: QueueFiles, target: SshTarget, delay: float) -> None:
        if self._closed.wait(delay):
            return
        argv = build_script_argv(
            NODE_PROGRAMS / "watch.py", [files.since, _LEASE, self._quiet, *files.patterns]
        )
        command = RemoteCommand(argv, root=True)
        try:
            with Runner() as runner:  # its own, because leaving a session early closes the connection
                while not (self._closed.is_set() or self.changed):
                    with runner.open(target, command, silence=2 * _LEASE, limit=_MAX_REPLY) as session:
                        self._sessions[files] = session
                        if self._closed.is_set():
                            return
                        output = extract_output(session.stdout.read().decode(errors="replace"))
                        session.wait()
                    if decode_reply(_Watched, output, node=target.name, request="the queue watch")["changed"]:
                        self.changed = True
        except ElastiClusterError as error:
            _log.debug("Cannot watch the queue on %s: %s", target.name, error)
