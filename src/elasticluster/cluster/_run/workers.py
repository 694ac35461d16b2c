"""Notice when a run's job has died with its instance. A scheduler may take minutes to, or never."""

from __future__ import annotations

import contextlib

from elasticluster._util.hints import suggest_start
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.engine.events import Warned
from elasticluster.engine.inspection.live import find_dead_nodes
from elasticluster.exceptions import ElastiClusterError, ReadinessError
from elasticluster.naming import format_names

_INTERVAL = 60  # seconds between queries of the cloud
_REQUEUE_TIMEOUT = 600  # seconds for the scheduler to move the job to another worker


class WorkerLostError(ReadinessError):
    """The scheduler lists the job as running, but no node that is alive runs any job."""


class WorkerWatch:
    """Checks the workers that no autoscaler replaces."""

    def __init__(self, remote: Remote) -> None:
        self._remote, self._clock = remote, remote.clock
        self._next_check = self._clock.now() + _INTERVAL
        self._dead: set[str] = set()
        self._since = 0.0

    def check(self) -> None:
        """Call this as often as you like while a job is listed as running.

        Raises:
            WorkerLostError: waiting is pointless.
        """
        cluster, now = self._remote.cluster, self._clock.now()
        record = cluster.record
        fixed = [node for node in record.nodes if node.kind not in record.elastic and node.usable]
        if now < self._next_check or len(fixed) <= 1 or record.uses_existing_hosts:
            return
        self._next_check = now + _INTERVAL
        dead = find_dead_nodes(record, Handle.of(cluster).context()).intersection(node.name for node in fixed)
        problem = f"The instances of these nodes are gone or stopped: {format_names(sorted(dead))}."
        hint = f"To replace them and requeue their jobs: {suggest_start(record.template, record.name)}"
        if dead - self._dead:
            cluster.listener(Warned(f"{problem} {hint}"))
            self._since = now
        self._dead = dead
        has_others = record.elastic or any(node.name not in {*dead, self._remote.master} for node in fixed)
        if dead and now >= self._since + (_REQUEUE_TIMEOUT if has_others else 0) and self._is_idle():
            raise WorkerLostError(f"The job is no longer running. {problem}", hint=hint)

    def _is_idle(self) -> bool:
        self._next_check = self._clock.now() + _REQUEUE_TIMEOUT  # this query is expensive
        with contextlib.suppress(ElastiClusterError):
            return not self._remote.cluster.at_work()
        return False
