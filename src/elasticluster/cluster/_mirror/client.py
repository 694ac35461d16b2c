"""Keep a cluster's mirror current, and decide what each operation does without a usable frontend."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple, Protocol

from elasticluster._util.hints import CommandLine
from elasticluster._util.parsing import format_duration
from elasticluster.cluster._mirror import exchange
from elasticluster.cluster._mirror.exchange import as_authoritative, get_frontend
from elasticluster.cluster._mirror.history import copy_history, mark_final, read_progress
from elasticluster.cluster._mirror.link import Link, Obstacle, find_link, open_session, read_record
from elasticluster.cluster._mirror.session import BrokenError, DisconnectedError, RefusedError, Session
from elasticluster.cluster._mirror.wake import Wake
from elasticluster.cluster._repository import Repository, lock_threads
from elasticluster.engine._accounting.observe import note_gap
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import Listener, Notice, Warned, ignore
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.managed import identity
from elasticluster.engine.operation import Context, with_address
from elasticluster.engine.plan import FlavorChange, StartPlan, plan_start
from elasticluster.engine.ports import ClusterStore
from elasticluster.engine.start import check_start
from elasticluster.engine.wait import wait_until
from elasticluster.exceptions import (
    ClusterError,
    ClusterLocked,
    ClusterNotFound,
    ElastiClusterError,
    KeypairError,
    LimitError,
    StateError,
)
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeState
from elasticluster.state.history import History

_FOLLOW_INTERVAL = 2  # seconds
_RECONNECT_INTERVAL = 15  # seconds
_FIREWALL_DELAY = 20  # seconds until a new rule is in effect
_RECONCILING = ("start", "resume", "setup")
"""The operations that end by installing this release and uploading this client's settings."""
_INDEPENDENT = ("stop", "pause", "update")
"""The operations that work without the frontend."""


class _Handle(Protocol):
    """The part of :class:`.Handle`, which owns the mirror, that is needed to keep it current."""

    repository: Repository
    listener: Listener
    stored: ClusterRecord | None

    @property
    def name(self) -> str: ...
    @property
    def uuid(self) -> str: ...
    @property
    def record(self) -> ClusterRecord: ...
    @property
    def history(self) -> History: ...
    def context(self) -> Context: ...
    def read(self) -> ClusterRecord | None: ...
    def adopt(self, record: ClusterRecord) -> None: ...


class HistoryLoss(NamedTuple):
    """Why the frontend's history cannot be copied, and whether its instance still exists."""

    reason: str
    recoverable: bool


class Mirror:
    """The mirror of one cluster's record."""

    def __init__(self, handle: _Handle) -> None:
        self._handle = handle
        self.remote: ClusterRecord | None = None  # as last read by `refresh`; untrusted
        self._woken: Wake | None = None  # by the operation that is being admitted
        self._flavors: Mapping[str, FlavorChange] = {}  # that it is to apply

    @property
    def _store(self) -> ClusterStore:
        return self._handle.repository.store

    @property
    def link(self) -> Link | None:
        return find_link(self._store, self._handle.name)

    def refresh(self, *, jobs: bool = False) -> str:
        """Update the mirror and the history without locking the frontend; return a warning if that fails."""
        mirror, self.remote = self._load(), None
        if mirror is None:
            return ""
        if link := self.link:
            self.catch_up(jobs=jobs)
            self.remote = link.remote
            return self._describe_age(link.reason) if link.obstacle else ""
        try:
            with contextlib.closing(self._open(mirror)) as session:
                self._pull(session, jobs=jobs)
        except (StateError, KeypairError) as error:
            return self._describe_age(error.message)
        return ""

    @contextlib.contextmanager
    def following(self) -> Iterator[None]:
        """Keep copying the frontend's events in the background."""
        done = threading.Event()

        def follow() -> None:
            while not done.is_set():
                with contextlib.suppress(ElastiClusterError):
                    if mirror := self._load():
                        with contextlib.closing(self._open(mirror)) as session:
                            while not done.wait(_FOLLOW_INTERVAL):
                                session.request("ping")
                                copy_history(session, self._handle.history)
                done.wait(_RECONNECT_INTERVAL)

        threading.Thread(target=follow, daemon=True).start()
        try:
            yield
        finally:
            done.set()

    def catch_up(self, *, jobs: bool = False) -> None:
        """With the cluster locked, find a frontend that has moved, and copy its history."""
        link = self.link
        if link and link.obstacle is Obstacle.UNREACHABLE and not link.located:
            link.located = True
            if (mirror := self._load()) and (moved := self._locate(mirror)) != mirror:
                with contextlib.suppress(StateError):  # a full disk must not prevent `stop`
                    self._store.save(moved)
                link.connect(moved)
        if link and link.session and link.session.version and (jobs or not link.copied):
            link.copied = True
            copy_history(link.session, self._handle.history, jobs=jobs)

    @contextlib.contextmanager
    def admit(self, action: str, flavors: Mapping[str, FlavorChange] | None = None) -> Iterator[str]:
        """Prepare a locked cluster for an operation, or raise an error if that needs the frontend.

        Yields the operation's name, which is ``resume`` if the frontend turns out to be paused.
        """
        link = self.link
        if not (link and link.is_remote):
            yield action
            return
        outer = self._woken, self._flavors
        self._woken, self._flavors = None, flavors or {}
        try:
            yield from self._admit(link, action)
        finally:
            self._woken, self._flavors = outer

    def _admit(self, link: Link, action: str) -> Iterator[str]:
        with self._pausing_on_failure(link, lambda: True):
            if action not in _INDEPENDENT:
                self._prepare(link, action)
            elif action != "update":
                self.catch_up(jobs=True)
        optional, link.optional = link.optional, action in _INDEPENDENT
        before = self._load() if self._woken else None
        with self._pausing_on_failure(link, lambda: self._load() == before):
            try:
                yield "resume" if self._woken else action
            except ElastiClusterError:
                if not link.optional:  # losing the lock ends Ansible, whose error would hide the cause
                    link.require_lock()
                raise
            finally:
                link.optional = optional

    @contextlib.contextmanager
    def _pausing_on_failure(self, link: Link, is_unrecorded: Callable[[], bool]) -> Iterator[None]:
        """Undo a wake-up if the block fails while the record does not show it."""
        try:
            yield
        except ClusterLocked:  # another client is resuming it
            raise
        except BaseException as error:
            if (wake := self._woken) and is_unrecorded():
                link.disconnect("it is paused")
                mirror, warning = wake.undo()
                with contextlib.suppress(StateError):
                    if self._load():
                        self._store.save(mirror)
                        if wake.has_record and not warning:
                            mark_final(self._handle.history)
                if warning and isinstance(error, ElastiClusterError):
                    error.hint = f"{error.hint}\n{warning}".lstrip()
                elif warning:
                    self._handle.listener(Warned(warning))
            raise

    @contextlib.contextmanager
    def checking_start(self) -> Iterator[None]:
        """Enclose a dry run: reject a start as :meth:`admit` would, and say what only the frontend knows."""
        record, is_stopped = self._handle.record, False
        if record.stored_on:
            listing = list_cluster_instances(record, self._handle.context().provider, strict=True)
            if frontend := plan_start(record, listing).present.get(record.stored_on):
                is_stopped = frontend.state is InstanceState.STOPPED
            else:
                self._check_promotion(listing)
        try:
            yield
        except LimitError as error:
            if is_stopped:
                error.message += (
                    " A dry run has only this computer's copy of the record. The real command first starts "
                    f"{record.stored_on} to read what was spent, and continues if that is within the budget."
                )
            raise

    def check_resize(self) -> None:
        """With the cluster locked, raise the error with which :meth:`admit` would reject a resize."""
        if (link := self.link) and link.obstacle is not Obstacle.MISSING:
            self._prepare(link, "resize")

    def require_frontend(self) -> None:
        """Make the writes of an operation that could otherwise do without the frontend depend on it."""
        if link := self.link:
            link.optional = False
            self._prepare(link, "pause")

    @property
    def is_writable(self) -> bool:
        """Whether the last write reached the authoritative record."""
        return not (self.link and self.link.obstacle)

    @property
    def unread_history(self) -> str:
        """With the cluster locked, why the frontend's history could not be copied, or an empty string."""
        link = self.link
        unread = link and link.obstacle not in (None, Obstacle.BUSY) and self._describe_age(link.reason)
        return link.reason if link and unread else ""

    def find_history_loss(self) -> HistoryLoss | None:
        """Copy the frontend's history, or return why `stop` would lose it."""
        reason = self.refresh(jobs=True)
        if not reason or (self.link and not self.unread_history):  # a round does not prevent copying
            return None
        record = self._handle.record
        with contextlib.suppress(ElastiClusterError):
            listing = list_cluster_instances(record, self._handle.context().provider)
            return HistoryLoss(reason, record.stored_on in plan_start(record, listing).present)
        return HistoryLoss(reason, recoverable=True)

    def detach(self) -> None:
        """Close the connection before the frontend is paused, which would leave it hanging."""
        if self.link:
            if self.is_writable:
                mark_final(self._handle.history)
            self.link.disconnect("it is paused")

    def _prepare(self, link: Link, action: str) -> None:
        if link.obstacle is Obstacle.UNREACHABLE and action in ("start", "resume"):
            self._recover(link)
        elif link.obstacle is Obstacle.BROKEN and action in _RECONCILING:
            self._repair(link, self._store.load(self._handle.name))
            self._rebase(self._store.load(self._handle.name))
            self.catch_up()
        replaceable = link.obstacle is Obstacle.DAMAGED and action in _RECONCILING
        if replaceable or link.obstacle is Obstacle.MISSING:
            self._take_over(link)
        if link.obstacle:
            raise link.build_error(self._handle.record)
        if link.remote and (stored := self._handle.stored):
            ours = exchange.list_differences(self._handle.record, link.remote)  # with the template's edits
            theirs = exchange.list_differences(stored, link.remote)
            self._check_settings([label for label in theirs if label in ours], action)

    def _check_settings(self, differences: Sequence[str], action: str) -> None:
        name = self._handle.name
        problem = f"The {' and '.join(differences)} of cluster '{name}' were changed from another computer."
        if differences and action not in _RECONCILING:
            raise StateError(
                f"{problem} Settings are never accepted from the frontend.",
                hint="Run this command there, or put the same settings in this computer's template "
                f"and apply them: {CommandLine('setup', name)}",
            )
        if differences:
            self._handle.listener(Warned(f"{problem} This computer's settings will replace them."))

    def _take_over(self, link: Link) -> None:
        """Make the mirror authoritative although the frontend is running."""
        handle, context = self._handle, self._handle.context()
        listing = list_cluster_instances(handle.record, context.provider, strict=True)
        text = (
            f"Taking the record back from the frontend, because {link.reason}. "
            "Its autoscaler is off until a `setup` or `start` succeeds."
        )
        handle.listener(Warned(text))
        mirror = note_gap(self._store.load(handle.name))
        stored = as_authoritative(reconcile(mirror, context, listing, adopt=True))
        link.reclaim(stored)
        self._rebase(stored)

    def _recover(self, link: Link) -> None:
        """Reach a frontend that is stopped or behind an outdated firewall, or give up one that is gone."""
        handle, context = self._handle, self._handle.context()
        record, frontend = handle.record, get_frontend(handle.record)
        listing = list_cluster_instances(record, context.provider, strict=True)
        present = plan_start(record, listing).present
        if frontend is None or frontend.name not in present:
            self._promote(link, listing)
            return
        checked: Mapping[str, FlavorChange] = {}
        with contextlib.suppress(LimitError):  # the mirror may be too old to judge the budget by
            checked = self._run_preflight().flavors
        context.provider.prepare(record, self._store.key_pair(record))  # admits this computer's address
        if record.paused or present[frontend.name].state is not InstanceState.RUNNING:
            self._wake(link, listing, checked)
        elif self._reconnect(link, self._store.load(handle.name), _FIREWALL_DELAY):
            self._rebase(self._store.load(handle.name))
            self.catch_up()

    def _repair(self, link: Link, mirror: ClusterRecord) -> None:
        """Reinstall the software that serves the frontend's record, which is more recent than the mirror."""
        from elasticluster.cluster._frontend.maintenance import reinstall

        self._handle.listener(Warned(f"Reinstalling on {mirror.stored_on}, because {link.reason}."))
        reinstall(mirror, self._store)
        link.connect(mirror)

    def _reconnect(self, link: Link, mirror: ClusterRecord, timeout: float) -> bool:
        def connect() -> bool:
            link.connect(located := self._locate(mirror))
            if link.obstacle is Obstacle.BROKEN:
                self._repair(link, located)
            return link.obstacle is not Obstacle.UNREACHABLE

        context = self._handle.context()
        return wait_until(connect, timeout=timeout, interval=context.polling_interval, clock=context.clock)

    def _check_promotion(self, listing: Sequence[Instance]) -> None:
        handle, provider = self._handle, self._handle.context().provider
        record, name = handle.record, handle.name
        if not (
            any(instance.state is not InstanceState.TERMINATED for instance in listing)
            or provider.list_resources(record.uuid)
            or any(item.tags.uuid == record.uuid for item in identity.list_all(provider))
        ):
            raise ClusterNotFound(
                f"Nothing is left of cluster '{name}' on the cloud: it has been stopped.",
                hint=f"To delete this computer's record of it: {CommandLine('stop', name)}",
            )
        if record.owner != handle.repository.owner:
            raise ClusterError(
                f"The frontend of cluster '{name}' is gone, and with it the cluster's record.",
                hint=f"Only its owner, {record.owner}, can start it again. "
                f"To destroy the rest of it and its data: {CommandLine('stop', name)}",
            )

    def _promote(self, link: Link, listing: Sequence[Instance]) -> None:
        self._check_promotion(listing)
        handle, context = self._handle, self._handle.context()
        record = handle.record
        handle.listener(
            Warned(
                "The frontend's instance is gone. Continuing from this computer's copy of the record, "
                "which lacks any scaling and spending since it was last updated."
            )
        )
        promoted = as_authoritative(reconcile(note_gap(record), context, listing, adopt=True))
        autoscaler = promoted.autoscaler and replace(promoted.autoscaler, node="", version="")
        link.forget()
        handle.adopt(replace(promoted, autoscaler=autoscaler))  # saved once the preflight has passed

    def _wake(self, link: Link, listing: Sequence[Instance], flavors: Mapping[str, FlavorChange]) -> None:
        """Start the frontend and its gateway, and continue from its record."""
        handle = self._handle
        mirror = self._store.load(handle.name)
        self._woken = wake = Wake(mirror, handle.context(), listing)
        handle.listener(Notice(f"Starting {' and '.join(wake.names)} to read the cluster's record …"))
        wake.start(flavors)
        while not self._reconnect(link, mirror, mirror.start_timeout):
            if not wake.restore_flavors(link.reason):
                raise link.build_error(mirror)
        self._store.save(located := self._locate(self._store.load(handle.name)))
        self.catch_up(jobs=True)
        record = wake.merge(located, is_current=not link.obstacle)
        if link.obstacle:  # it may be taken over
            self._store.save(located := record)
        self._rebase(record)
        handle.stored = located
        if not link.obstacle:
            self._run_preflight()

    def _run_preflight(self) -> StartPlan:
        record, context = self._handle.record, replace(self._handle.context(), tell=ignore)
        return check_start(record, context, self._store.key_pair(record), StartOptions(flavors=self._flavors))

    def _rebase(self, stored: ClusterRecord) -> None:
        """Give the cluster object a new stored state, keeping its unsaved settings and nodes."""
        handle = self._handle
        record, before = handle.record, handle.stored or handle.record
        added = [node for node in record.nodes if not (before.node(node.name) or stored.node(node.name))]
        state = {name: getattr(stored, name) for name in exchange.STATE}
        state["nodes"] = (*stored.nodes, *added)
        if record.min_nodes != before.min_nodes:
            del state["min_nodes"]
        record = replace(record, **state)
        handle.adopt(record if stored.stored_on else as_authoritative(record))
        handle.stored = stored

    def _load(self) -> ClusterRecord | None:
        """Return the stored record if it is this cluster's mirror."""
        record = self._handle.read()
        return record if record and record.uuid == self._handle.uuid and record.stored_on else None

    def _locate(self, mirror: ClusterRecord) -> ClusterRecord:
        """Return the mirror with the current addresses of the running nodes that are not elastic."""
        try:
            listing = list_cluster_instances(mirror, self._handle.context().provider)
        except ElastiClusterError:
            return mirror
        running = {item.id: item for item in listing if item.state is InstanceState.RUNNING}
        fixed = (node for node in mirror.nodes if node.kind not in mirror.elastic)
        return mirror.with_nodes(
            *(with_address(node, running[node.instance_id]) for node in fixed if node.instance_id in running)
        )

    def _open(self, mirror: ClusterRecord) -> Session:
        try:
            return open_session(self._store, mirror)
        except BrokenError:
            raise
        except DisconnectedError:
            moved = self._locate(mirror)
            if moved == mirror:
                raise
        self._replace(mirror, moved)
        return open_session(self._store, moved)

    def _pull(self, session: Session, *, jobs: bool) -> None:
        if mirror := self._load():
            try:
                remote = read_record(session)
                if remote is None:
                    raise StateError("it has no record of the cluster")
                self._replace(mirror, exchange.accept(mirror, remote))
                self.remote = remote
            except (RefusedError, exchange.RejectedError) as error:
                raise StateError(f"its record is unusable: {error.message}") from error
            copy_history(session, self._handle.history, jobs=jobs)

    def _replace(self, mirror: ClusterRecord, updated: ClusterRecord) -> None:
        """Store a newer mirror, unless a command that has locked the cluster keeps it current."""
        with lock_threads(self._handle.repository, mirror.name, blocking=False) as acquired:
            if acquired and updated != mirror:
                with contextlib.suppress(ClusterLocked), self._store.lock(mirror.name):
                    if self._load() == mirror:
                        self._store.save(updated)

    def _describe_age(self, reason: str) -> str:
        mirror, progress = self._load(), read_progress(self._handle.history)
        frontend, copied = get_frontend(mirror) if mirror else None, progress.time
        if frontend is None or (frontend.state is NodeState.PAUSED and progress.final):
            return ""
        age = f"from {format_duration(max(time.time() - copied, 0))} ago" if copied else "of unknown age"
        return f"the record on {frontend.name} cannot be read ({reason.rstrip('.')}); using a copy {age}"
