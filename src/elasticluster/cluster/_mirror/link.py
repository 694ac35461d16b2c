"""Hold the frontend's lock, and write to its record and to the mirror."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from enum import Enum, auto
from typing import Any

from elasticluster._util.hints import CommandLine, suggest_start
from elasticluster._util.subprocesses import track_children
from elasticluster.cluster._edits.installed import keep_installed
from elasticluster.cluster._mirror import exchange
from elasticluster.cluster._mirror.exchange import RejectedError, get_frontend
from elasticluster.cluster._mirror.session import BrokenError, DisconnectedError, RefusedError, Session, quote
from elasticluster.engine.events import Listener, Notice
from elasticluster.engine.ports import ClusterStore
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterNotFound, KeypairError, StateError
from elasticluster.model import ClusterRecord, Json, NodeState
from elasticluster.state import codec
from elasticluster.state.lock import describe_process, lock_error

BRIEF_WAIT = 2.0
"""Seconds to wait for a lock that the server of a command that has just ended may still hold."""

_ROUND_TIMEOUT = 3600  # seconds
_RETRY_INTERVAL = 0.25  # seconds

_links: dict[str, Link] = {}
os.register_at_fork(after_in_child=_links.clear)  # their sessions belong to the parent


class Obstacle(Enum):
    """Why a client cannot write to the frontend's record."""

    UNREACHABLE = auto()
    BUSY = auto()  # the client did not wait for the autoscaler's round
    BROKEN = auto()  # the frontend answers, but its software does not start
    NEWER = auto()
    DAMAGED = auto()
    MISSING = auto()


class Link:
    """A locked cluster's connection to its frontend.

    Attributes:
        obstacle: None if the record is local, or if it is remote and writable.
        reason: a clause that describes the obstacle.
        remote: the frontend's record, which is untrusted.
        optional: whether a write that cannot reach the frontend may change only the mirror. The frontend's
            record replaces such changes, so they must be ones that the cloud can confirm later.
        located: whether the cloud has been asked for the frontend's address.
        copied: whether the frontend's history has been copied.
        patient: whether to wait for the autoscaler's round to end.
    """

    def __init__(
        self, store: ClusterStore, name: str, tell: Listener, end_children: Callable[[], None]
    ) -> None:
        self.obstacle: Obstacle | None = None
        self.reason = ""
        self.remote: ClusterRecord | None = None
        self.session: Session | None = None
        self.optional = self.located = self.copied = False
        self.patient = True
        self._store, self._tell, self._end_children = store, tell, end_children
        self._mirror: ClusterRecord | None = None
        self._remote_name = name

    @property
    def is_remote(self) -> bool:
        return self._mirror is not None

    def connect(self, mirror: ClusterRecord) -> None:
        """Lock the frontend's record and update the mirror, or set :attr:`obstacle`."""
        self._mirror = mirror
        try:
            session = self._lock(mirror)
            self.remote = read_record(session)
            if self.remote is None:
                self._obstruct(Obstacle.MISSING, "it has no record of the cluster")
                return
            self._mirror = exchange.accept(mirror, self.remote)
        except NewerError as error:
            self._obstruct(Obstacle.NEWER, error.message)
        except BrokenError as error:
            self._obstruct(Obstacle.BROKEN, error.message)
        except (DisconnectedError, KeypairError) as error:
            self.disconnect(error.message)
        except (RefusedError, RejectedError) as error:
            self._obstruct(Obstacle.DAMAGED, f"its record is unusable: {error.message}")
        else:
            try:
                if self._mirror != mirror:
                    self._store.save(self._mirror)
            except StateError as error:  # a full disk must not prevent `stop`
                self._mirror = mirror
                self.disconnect(f"the local copy cannot be updated: {error.message}")

    def disconnect(self, reason: str) -> None:
        self.close()
        self._obstruct(Obstacle.UNREACHABLE, reason)

    def close(self) -> None:
        session, self.session = self.session, None
        if session:
            session.close()

    def upload(self, record: ClusterRecord) -> None:
        """Replace the frontend's record, settings included, then store `record` as the mirror."""
        with self._explain_errors(record):
            if self.session and 0 < self.session.version < codec.CURRENT_VERSION:
                # The frontend has just been upgraded. Without a record, its previous autoscaler cannot act.
                self.session.request("delete")
                self.close()
            session = self.session or self._lock(record)
            if session.version != codec.CURRENT_VERSION:
                raise RefusedError("it does not run this release of ElastiCluster")
            upload = exchange.prepare_upload(record, self._remote_name)
            if self.remote:
                upload = replace(upload, runs=exchange.merge_runs(record, record, self.remote))
            session.request("save", document=codec.encode(upload))
        self._store.save(record)
        self._mirror, self.remote, self.obstacle = record, upload, None

    def reclaim(self, record: ClusterRecord) -> None:
        """Delete the frontend's record if it is locked, then store `record` as the only one."""
        if self.session and self.session.version:
            with self._explain_errors(record):
                self.session.request("delete")
        self._store.save(record)
        self.forget()

    def forget(self) -> None:
        """Treat the record as local from now on."""
        self.close()
        self._mirror = self.remote = self.obstacle = None

    def write(self, record: ClusterRecord, changed: Sequence[str] | None = None) -> None:
        """Save a record or only its `changed` nodes, first on the frontend."""
        if mirror := self._mirror:
            record = keep_installed(record, mirror)
            try:
                self._send(record, mirror, changed)
            except StateError as error:
                if not (self.optional or exchange.differs_only_in_runs(record, mirror)):
                    raise
                if not self.obstacle:
                    self.disconnect(error.message)
            self._mirror = record
        if changed is None:
            self._store.save(record)
        else:
            self._store.journal(record, changed)

    def require_lock(self) -> None:
        """Raise an error if the lock has been lost since it was taken."""
        if self._mirror and self.session and not self.obstacle:
            with self._explain_errors(self._mirror):
                self.session.request("ping")

    def build_error(self, record: ClusterRecord) -> StateError:
        hints = {
            Obstacle.NEWER: "Upgrade ElastiCluster on this computer.",
            Obstacle.DAMAGED: f"To replace it with this computer's copy: {CommandLine('setup', record.name)}",
            Obstacle.BROKEN: f"To reinstall it: {CommandLine('setup', record.name)}",
            Obstacle.BUSY: "Run the command again.",
        }
        hint = (
            f"To see what is running: {CommandLine('status', record.name)}\n"
            f"If it has stopped, or your address has changed: {suggest_start(record.template, record.name)}"
        )
        if record.paused:
            hint = f"To resume it: {CommandLine('resume', record.name)}"
        return StateError(
            f"Cannot change cluster '{record.name}', whose record is on {record.stored_on}: {self.reason}.",
            hint=hints.get(self.obstacle or Obstacle.UNREACHABLE, hint),
        )

    def _obstruct(self, obstacle: Obstacle, reason: str) -> None:
        if self.obstacle is not Obstacle.BUSY or obstacle is Obstacle.UNREACHABLE:
            self.obstacle, self.reason = obstacle, reason.rstrip(".")

    def _lock(self, record: ClusterRecord) -> Session:
        self.close()
        self.obstacle = None
        session = self.session = open_session(self._store, record)
        session.on_loss = lambda: None if self.optional else self._end_children()
        began, announced = time.monotonic(), False
        while session.version:
            reply = session.request("lock", name=record.name, holder=describe_process())
            if "holder" not in reply:
                self._remote_name = quote(reply.get("name"))
                break
            waited, is_round = time.monotonic() - began, bool(reply.get("autoscaler"))
            if not self.patient and waited >= BRIEF_WAIT and (is_round or self.optional):
                self._obstruct(Obstacle.BUSY, "its autoscaler is changing it")
                break
            if waited >= (_ROUND_TIMEOUT if is_round else BRIEF_WAIT):
                self.close()
                raise lock_error(record.name, "its autoscaler" if is_round else quote(reply["holder"]))
            if is_round and self.patient and not announced:
                self._tell(Notice("Waiting for the autoscaler to finish changing the cluster …"))
                announced = True
            time.sleep(_RETRY_INTERVAL)
        return session

    def _send(self, record: ClusterRecord, mirror: ClusterRecord, changed: Sequence[str] | None) -> None:
        if self.obstacle or not (self.session and self.remote):
            raise self.build_error(record)
        remote, version = exchange.rebase(record, mirror, self.remote), self.session.version
        with self._explain_errors(record):
            if changed is None:
                self.session.request("save", document=codec.encode(remote, version))
            else:
                nodes = tuple(filter(None, map(remote.node, changed)))
                self.session.request("journal", document=codec.encode(replace(remote, nodes=nodes), version))
        self.remote = remote

    @contextlib.contextmanager
    def _explain_errors(self, record: ClusterRecord) -> Iterator[None]:
        subject = (
            f"Cannot write the record of cluster '{record.name}' on {record.stored_on or 'its frontend'}"
        )
        try:
            yield
        except DisconnectedError as error:
            message = f"{subject}: the connection was lost, and with it the lock ({error.message})."
            raise StateError(message, hint="Run the command again.") from error
        except RefusedError as error:
            raise StateError(f"{subject}: {error.message}.") from error


class NewerError(StateError):
    """The frontend writes records that this release cannot read. The message is a clause that says so."""


class MirroredStore:
    """A store whose writes go through the cluster's :class:`Link`."""

    def __init__(self, store: ClusterStore) -> None:
        self._store = store

    def __getattr__(self, name: str) -> Any:
        return getattr(self._store, name)

    def save(self, cluster: ClusterRecord) -> None:
        if link := self._find_link(cluster):
            link.write(cluster)
        else:
            self._store.save(cluster)

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None:
        if link := self._find_link(cluster):
            link.write(cluster, changed)
        else:
            self._store.journal(cluster, changed)

    def _find_link(self, cluster: ClusterRecord) -> Link | None:
        link = find_link(self._store, cluster.name)
        if link is None and cluster.stored_on:
            raise StateError(f"Cluster '{cluster.name}' must be locked to change its record on the frontend.")
        return link


def find_link(store: ClusterStore, name: str) -> Link | None:
    """Return the link of a managed cluster that this process has locked."""
    return _links.get(store.known_hosts_path(name))


@contextlib.contextmanager
def hold_link(
    store: ClusterStore, cluster: ClusterRecord, tell: Listener, *, patient: bool = True, force: bool = False
) -> Iterator[None]:
    """Extend the lock on a cluster's mirror to its frontend. Reentrant; an obstacle is not an error yet.

    Args:
        patient: whether to wait for the autoscaler's round to end.
        force: if not `patient`, do not wait for another client either.

    Raises:
        ClusterLocked: another client has locked the frontend's record.
    """
    key = store.known_hosts_path(cluster.name)
    stored = None if key in _links or not (cluster.autoscaler or cluster.elastic) else _load(store, cluster)
    if key in _links or not (cluster.autoscaler or (stored and stored.stored_on)):
        yield
        return
    with (
        track_children() as end_children,
        contextlib.closing(Link(store, cluster.name, tell, end_children)) as link,
    ):
        link.patient, link.optional = patient, force
        if stored and stored.stored_on:
            link.connect(stored)
        link.optional, _links[key] = False, link
        try:
            yield
        finally:
            _links.pop(key, None)


def open_session(store: ClusterStore, record: ClusterRecord) -> Session:
    node = get_frontend(record)
    if node is None or not node.address:
        raise DisconnectedError(
            "it is paused" if node and node.state is NodeState.PAUSED else "it has no address"
        )
    return Session(build_ssh_target(record, node, store.key_pair(record)))


def read_record(session: Session) -> ClusterRecord | None:
    if session.version > codec.CURRENT_VERSION:
        raise NewerError("it runs a later release of ElastiCluster")
    document: Json = session.request("read").get("document") if session.version else None
    return None if document is None else exchange.decode(document)


def _load(store: ClusterStore, cluster: ClusterRecord) -> ClusterRecord | None:
    with contextlib.suppress(ClusterNotFound):
        stored = store.load(cluster.name)
        return stored if stored.uuid == cluster.uuid else None
    return None
