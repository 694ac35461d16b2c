"""Collect a cluster's usage from its record and its batch systems, and save it in its history."""

from __future__ import annotations

import contextlib
import logging
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from contextvars import copy_context
from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

from elasticluster._util.remote import RemoteCommand
from elasticluster.cluster._history.jobs import SavedJobs, decode_jobs, read_jobs, store_jobs
from elasticluster.cluster._history.losses import log_lost_nodes
from elasticluster.cluster._usage.totals import Totals, compute_totals, load_totals, store_totals
from elasticluster.engine._accounting.observe import note_gap
from elasticluster.engine.events import Warned
from elasticluster.engine.inspection.live import may_have_services
from elasticluster.engine.interfaces.jobs import JobReport
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Context, with_address
from elasticluster.engine.plan import plan_start
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ElastiClusterError, ReadinessError
from elasticluster.model import ClusterRecord, Instance, InstanceState, Login, NodeState
from elasticluster.naming import printable
from elasticluster.state.history import History

if TYPE_CHECKING:
    from elasticluster.cluster._core.handle import Handle

T = TypeVar("T")

STOP_TIMEOUT = 10
"""Seconds that `stop` and `pause` wait for the jobs of a controller that accepts a login."""

LOGIN_TIMEOUT = 3
"""Seconds that they wait for each step of that login, unless the cluster is configured for slow logins."""

_SCRIPT_SHARE = 0.6  # of the timeout; the rest is for logging in and transferring the result

log = logging.getLogger("elasticluster")


class Collector:
    """Collects a cluster's usage. See :class:`~elasticluster.engine.stop.Recorder`.

    Attributes:
        cluster: the record, with the current addresses and without the time that nodes were powered off.
    """

    def __init__(self, history: History, cluster: ClusterRecord, context: Context) -> None:
        self.cluster, self._history, self._context = cluster, history, context
        self._off = {node.name for node in cluster.nodes if node.state is NodeState.PAUSED}
        self._listing: Sequence[Instance] | None = None

    def observe(self, cluster: ClusterRecord, listing: Sequence[Instance] | None) -> None:
        self.cluster, self._listing = note_gap(cluster), listing  # in case of an error
        with self._warn_on_error("node-hours and cost"):
            self.cluster = live = reconcile(cluster, self._context, listing, adopt=True)
            if listing is None:
                return
            present = plan_start(live, listing).present
            running = {
                name: item for name, item in present.items() if item.state is not InstanceState.STOPPED
            }
            moved = [node for node in live.nodes if node.name in running]
            self.cluster = live.with_nodes(
                *(
                    with_address(n, running[n.name])
                    for n in moved
                    if running[n.name].state is InstanceState.RUNNING
                )
            )
            self._off = {node.name for node in live.nodes if not node.untagged} - running.keys()

    def log_losses(self, *, stopping: bool) -> None:
        with self._warn_on_error("logs of the lost nodes"):
            if self._listing is not None:
                log_lost_nodes(self._history, self.cluster, self._context, self._listing, stopping=stopping)

    def save_jobs(self, *, ending: bool) -> None:
        """Save the jobs without holding up a `stop` or `pause`, and warn if some are lost."""
        with self._warn_on_error("jobs"):
            saved = self.collect_jobs(STOP_TIMEOUT, ending=ending, hurry=True)
            totals = load_totals(self._history)
            for name, query in saved.queries.items():
                if query.error and query.is_outdated(totals.last_running if totals else 0):
                    self._context.tell(Warned(f"Could not save the latest {name} jobs: {query.error}"))

    def save_totals(self, end: float, *, complete: bool) -> None:
        with self._warn_on_error("node-hours and cost"):
            if any(node.requested for node in self.cluster.nodes) or self.cluster.ledger.uptime:
                self.cluster = self.cluster if complete else note_gap(self.cluster)
                totals = compute_totals(self.cluster, end, load_totals(self._history), final=True)
                store_totals(self._history, totals)

    def compute_totals(self) -> Totals:
        return compute_totals(self.cluster, self._context.wall_time(), load_totals(self._history))

    def collect_jobs(self, timeout: float, *, ending: bool = False, hurry: bool = False) -> SavedJobs:
        """Add the batch systems' new jobs to the history, and return all of them.

        Raises:
            ElastiClusterError: the history or the setup provider is unusable, or the timeout has passed.
        """
        data = read_jobs(self._history)
        saved = decode_jobs(data)
        if self.cluster.bake or not may_have_services(self.cluster):
            return saved
        since = {name: query.cursor for name, query in saved.queries.items()}
        reports = call_with_timeout(lambda: self._query(since, timeout, hurry=hurry), timeout + 1)
        if not ending and (current := read_jobs(self._history)) != data:
            latest = decode_jobs(current)
            if latest.is_newer_than(saved):  # a concurrent `stop` may have saved the final jobs
                return latest
        saved = saved.merge(reports, self._context.wall_time(), ending=ending)
        if reports and not store_jobs(self._history, saved):
            self._context.tell(Warned(f"Could not save the jobs: cannot write to {self._history.path}."))
        return saved

    def _query(self, since: Mapping[str, int], timeout: float, *, hurry: bool) -> Sequence[JobReport]:
        cluster, context = self.cluster, self._context
        login = cluster.login
        if hurry and not login.proxy_command and login.probe_timeout == Login().probe_timeout:
            cluster = replace(cluster, login=replace(login, probe_timeout=LOGIN_TIMEOUT))

        def ask(name: str, command: RemoteCommand | str) -> str:
            node = cluster.node(name)
            if node is None or name in self._off or not (node.address and node.host_keys):
                raise ReadinessError(f"node {name} is not running")
            target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
            return call_with_timeout(lambda: context.prober.output(target, command, timeout), timeout, name)

        return context.setup.report_jobs(cluster, ask, since, timeout * _SCRIPT_SHARE)

    @contextlib.contextmanager
    def _warn_on_error(self, subject: str) -> Iterator[None]:
        try:
            yield
        except Exception as error:  # nothing here may keep instances running
            log.debug("Cannot save the usage of cluster '%s'", self.cluster.name, exc_info=True)
            self._context.tell(Warned(f"Could not save the {subject}: {describe_error(error)}"))


def checkpoint(handle: Handle) -> None:
    """Save the totals after an operation, in case the record is lost or a failed start has deleted it."""
    try:
        if handle.record.ledger.uptime:
            history, now = handle.history, handle.context().wall_time()
            final = history.stopped
            store_totals(history, compute_totals(handle.record, now, load_totals(history), final=final))
    except Exception:  # it must not change the operation's outcome
        log.debug("Cannot save the usage of cluster '%s'", handle.name, exc_info=True)


def save_usage(handle: Handle) -> None:
    """Save the totals and jobs of an unattended cluster, without querying the cloud or raising an error."""
    if not handle.record.paused:
        checkpoint(handle)
        with contextlib.suppress(ElastiClusterError):
            Collector(handle.history, handle.record, handle.context()).collect_jobs(STOP_TIMEOUT)


def call_with_timeout(function: Callable[[], T], seconds: float, node: str = "") -> T:
    """Call `function`, or raise ReadinessError after `seconds`. A late call does not delay the exit."""
    future: Future[T] = Future()

    def call() -> None:
        try:
            future.set_result(function())
        except BaseException as error:  # noqa: BLE001 - raised again in the caller
            future.set_exception(error)

    thread = threading.Thread(target=copy_context().run, args=[call], daemon=True)
    thread.start()
    thread.join(seconds)
    if not future.done():
        raise ReadinessError(f"no response {f'from node {node} ' if node else ''}within {seconds:g} s")
    return future.result()


def describe_error(error: Exception) -> str:
    """Describe an error in one line. The text of an unexpected one might contain secrets."""
    if isinstance(error, ElastiClusterError):
        return printable(" ".join(error.message.split()))
    return f"unexpected {type(error).__name__}"
