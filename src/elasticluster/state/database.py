"""Connections, locking and schema versioning for SQLite and PostgreSQL.

Locks are released when the holding process exits. SQLite uses a lock file next to the database
(:mod:`.lock`). PostgreSQL uses a session-level advisory lock and writes through the same session, so a
command that loses its connection cannot write without the lock.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
import sqlite3
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import sqlalchemy as sa
from sqlalchemy.exc import ArgumentError, NoSuchModuleError, SQLAlchemyError
from sqlalchemy.pool import NullPool

from elasticluster._util.files import file_errors, make_private_directory, open_private
from elasticluster._util.forks import ThreadLock
from elasticluster._util.subprocesses import inherit_fd, uninherit_fd
from elasticluster.exceptions import ConfigurationError, StateError
from elasticluster.state.checks import check_file
from elasticluster.state.lock import (
    LOCK_HANDOVER_TIMEOUT,
    acquire_with_retry,
    describe_process,
    has_died,
    lock_error,
    process_lock,
)

SCHEMA_VERSION = 1

METADATA = sa.MetaData()
_VERSION = sa.Table("elasticluster_schema", METADATA, sa.Column("version", sa.Integer, nullable=False))

_LOCK_NAMESPACE = 0x656C6173  # separates our advisory locks from other applications'
_SCHEMA_LOCK = 0
_HOLDER_RE = re.compile(r"(?P<pid>\d+)@(?P<host>\S+) (?:#(?P<kernel>\w*) )?(?P<command>.*)", re.DOTALL)
_LOOPBACK = frozenset({"127.0.0.1", "::1"})
_PORT = 5432
_SECRET_PARAMS = ("password", "passfile", "sslpassword")
_LIBPQ_DEFAULTS = {"connect_timeout": 10, "keepalives_idle": 30}  # a lock connection idles for minutes
_SERVER_KEEPALIVES = {
    "tcp_keepalives_idle": "30",
    "tcp_keepalives_interval": "10",
    "tcp_keepalives_count": "6",
}
"""Lets the server detect a dead lock holder after 90 seconds instead of two hours."""

_write_lock = ThreadLock()
"""Serializes writer threads; cluster locks only exclude other processes."""


class Database(ABC):
    """A database whose tables are created on first use. `place` is its URL without the password."""

    def __init__(self, url: sa.URL, arguments: Mapping[str, Any]) -> None:
        self.place = _redact_url(url)
        self._prepared = False
        # Disable pooling: a forked child would share its parent's connections.
        self.engine = sa.create_engine(url, poolclass=NullPool, connect_args=dict(arguments))

    @property
    @abstractmethod
    def identity(self) -> str:
        """Canonical URL that identifies the database."""

    @abstractmethod
    def lock(self, cluster: str) -> AbstractContextManager[sa.Connection | None]:
        """Lock a cluster and yield the connection to use for writes.

        If writes can use any connection, yield None.
        """

    @contextlib.contextmanager
    def begin_read(self) -> Iterator[sa.Connection | None]:
        """Yield a connection, or None if the database or its tables do not exist yet."""
        with self.translate_errors("read"):
            if not self._prepare(create=False):
                yield None
                return
            with self.engine.connect() as connection:
                yield connection

    @contextlib.contextmanager
    def begin_write(self, cluster: str, lock_timeout: float) -> Iterator[sa.Connection]:
        """Lock a cluster, waiting `lock_timeout` seconds at most, and begin a transaction."""
        with _write_lock, contextlib.ExitStack() as stack:
            lock_connection = stack.enter_context(
                acquire_with_retry(lambda: self.lock(cluster), lock_timeout)
            )
            stack.enter_context(self.translate_errors("write"))
            if lock_connection and lock_connection.invalidated:  # reconnecting would not restore the lock
                raise StateError(
                    f"Cannot write to the database {self.place}: the connection was lost, "
                    f"which released the lock on cluster `{cluster}`.",
                    hint="Run the command again.",
                )
            self._prepare()
            connection = lock_connection or stack.enter_context(self._connect_for_write())
            with connection.begin():
                yield connection

    @contextlib.contextmanager
    def translate_errors(self, verb: str) -> Iterator[None]:
        """Convert database errors to StateError without exposing the password."""
        try:
            yield
        except (SQLAlchemyError, sqlite3.Error) as exc:
            reason = str(getattr(exc, "orig", None) or exc).strip().partition("\n")[0]
            raise StateError(
                f"Cannot {verb} the database {self.place}: {reason.rstrip('.')}.",
                hint="Check that the database is reachable and that you have access, then try again.",
            ) from exc

    def _prepare(self, *, create: bool = True) -> bool:
        """Return whether the tables exist, creating them first if `create` is set.

        The schema version is checked only once.
        """
        if self._prepared:
            return True
        with self.engine.connect() as connection:
            stored = self._stored_version(connection)
        if stored is None and not create:
            return False
        if stored != SCHEMA_VERSION:
            with self._connect_for_write() as connection, connection.begin():
                self._lock_schema(connection)
                self._create_tables(connection)
        self._prepared = True
        return True

    def _connect_for_write(self) -> sa.Connection:
        return self.engine.connect().execution_options(elasticluster_writes=True)

    def _stored_version(self, connection: sa.Connection) -> int | None:
        if not sa.inspect(connection).has_table(_VERSION.name):
            return None
        version: int | None = connection.scalar(sa.select(_VERSION.c.version))
        return version

    def _create_tables(self, connection: sa.Connection) -> None:
        stored = self._stored_version(connection)  # another process may have created the tables
        if stored is None:
            METADATA.create_all(connection)
            connection.execute(sa.insert(_VERSION).values(version=SCHEMA_VERSION))
        elif stored > SCHEMA_VERSION:
            raise StateError(
                f"The database {self.place} was set up by a newer version of ElastiCluster "
                f"(schema version {stored}; the latest supported is {SCHEMA_VERSION}).",
                hint="Upgrade ElastiCluster to use this database.",
            )

    def _lock_schema(self, connection: sa.Connection) -> None:  # noqa: B027 - SQLite needs no extra lock
        """Block other processes from creating the tables until the transaction ends."""


class Sqlite(Database):
    """A single-user SQLite database, with lock files in the same directory."""

    def __init__(self, url: sa.URL) -> None:
        if not url.database or url.database == ":memory:":
            raise ConfigurationError(
                f"The database URL '{_redact_url(url)}' does not specify a file.",
                hint="Use sqlite:///PATH, or MemRepository for in-memory storage.",
            )
        if url.query:
            raise ConfigurationError(
                f"Unsupported options in database URL '{_redact_url(url)}': {', '.join(sorted(url.query))}.",
                hint="Use sqlite:///PATH without a query string.",
            )
        self.path = Path(url.database).expanduser().resolve()  # symlinks must share the same lock
        super().__init__(url.set(database=str(self.path)), {"timeout": 30})
        sa.event.listen(self.engine, "connect", self._configure)
        sa.event.listen(self.engine, "begin", _begin)

    @property
    def identity(self) -> str:
        return f"sqlite:///{self.path}"

    def lock(self, cluster: str) -> AbstractContextManager[None]:
        path = self.path.with_name(f"{self.path.name}.{cluster}.lock")
        return process_lock(path, cluster, lambda: False)

    def _prepare(self, *, create: bool = True) -> bool:
        check_file(self.path)
        if not self.path.exists():
            if not create:
                return False
            with file_errors("write", self.path):
                make_private_directory(self.path.parent)
                open_private(self.path, "ab").close()
            self._prepared = False
        return super()._prepare(create=create)

    def _configure(self, connection: sqlite3.Connection, _record: object) -> None:
        connection.isolation_level = None  # manage transactions explicitly, including for DDL
        connection.execute("PRAGMA synchronous = EXTRA")  # commits survive a power failure


def _begin(connection: sa.Connection) -> None:
    """Begin a transaction; writers take the write lock before their first read."""
    writes = connection.get_execution_options().get("elasticluster_writes")
    connection.exec_driver_sql("BEGIN IMMEDIATE" if writes else "BEGIN")


@dataclass(slots=True)
class _Session:
    """A reference-counted connection that holds an advisory lock."""

    connection: sa.Connection
    descriptor: int | None = None  # socket descriptor, if the driver exposes it
    holders: int = 0


_guard = threading.Lock()
_sessions: dict[tuple[str, str], _Session] = {}
_inherited: list[_Session] = []
"""Sessions inherited through fork, kept open because closing them would disconnect the parent."""


class Postgres(Database):
    """A PostgreSQL database, whose locks work across hosts."""

    def __init__(self, url: sa.URL) -> None:
        libpq = url.get_driver_name().startswith("psycopg")
        arguments = {
            name: value for name, value in _LIBPQ_DEFAULTS.items() if libpq and name not in url.query
        }
        super().__init__(url, arguments)

    @property
    def identity(self) -> str:
        """URL with only the host, port and database name."""
        url = self.engine.url
        host = str(url.query.get("host") or (url.host or "localhost").lower())
        host = "localhost" if host in _LOOPBACK else host
        port = url.query.get("port") or url.port or _PORT
        return f"postgresql://{host}:{port}/{url.query.get('dbname') or url.database or url.username}"

    @contextlib.contextmanager
    def lock(self, cluster: str) -> Iterator[sa.Connection]:
        """Hold an advisory lock, which the server releases if this process and its children exit."""
        key = (self.identity, cluster)
        with _guard:
            session = _sessions.get(key) or _sessions.setdefault(key, self._acquire(cluster))
            session.holders += 1
        try:
            yield session.connection
        finally:
            with _guard:
                session.holders -= 1
                if not session.holders and _sessions.get(key) is session:
                    del _sessions[key]
                    _close(session)

    def _acquire(self, cluster: str) -> _Session:
        with self.translate_errors("lock a cluster in"):
            self._prepare()
            connection = self.engine.connect()
            try:
                self._wait_for_lock(connection, cluster)
            except BaseException:
                connection.close()
                raise
        descriptor = _socket_descriptor(connection)
        if descriptor is not None:
            inherit_fd(descriptor)
        return _Session(connection, descriptor)

    def _wait_for_lock(self, connection: sa.Connection, cluster: str) -> None:
        """Acquire a cluster's advisory lock.

        If the lock is taken, wait only if its owner has died and the owner's child processes still hold it.
        """
        deadline = time.monotonic() + LOCK_HANDOVER_TIMEOUT
        keys = (_LOCK_NAMESPACE, _lock_id(cluster))
        holder_name = "{pid}@{host} #{kernel} {command}".format_map(describe_process())
        _set_parameter(connection, "application_name", holder_name)
        for name, value in _SERVER_KEEPALIVES.items():
            _set_parameter(connection, name, value)
        while not connection.scalar(sa.select(sa.func.pg_try_advisory_lock(*keys))):
            holder = _query_lock_holder(connection, keys)
            connection.rollback()
            if time.monotonic() > deadline or not has_died(holder):
                raise lock_error(cluster, holder)
            time.sleep(0.05)
        connection.commit()

    def _lock_schema(self, connection: sa.Connection) -> None:
        connection.execute(sa.select(sa.func.pg_advisory_xact_lock(_LOCK_NAMESPACE, _SCHEMA_LOCK)))


def open_database(url: str) -> Database:
    """Create a database object without connecting.

    Args:
        url: a SQLAlchemy URL, ``sqlite:///PATH`` or ``postgresql://USER@HOST/DATABASE``.
    """
    try:
        parsed = sa.make_url(url)
        backend = parsed.get_backend_name()
        if backend == "sqlite":
            return Sqlite(parsed)
        if backend in {"postgres", "postgresql"}:
            driver = parsed.drivername.partition("+")[2] or "psycopg"
            return Postgres(parsed.set(drivername=f"postgresql+{driver}"))
    except (ImportError, NoSuchModuleError) as exc:
        from elasticluster._util.installer import suggest_packages

        raise ConfigurationError(
            f"The database {_redact_url(parsed)} needs a driver that is not installed: {exc}.",
            hint=f"PostgreSQL needs psycopg. {suggest_packages(['psycopg[binary]'])}",
        ) from exc
    except (ArgumentError, ValueError) as exc:
        raise ConfigurationError(
            "Invalid database URL.", hint="Expected sqlite:///PATH or postgresql://HOST/NAME."
        ) from exc
    raise ConfigurationError(
        f"Unsupported database type '{backend}'.",
        hint="Expected sqlite:///PATH or postgresql://HOST/NAME.",
    )


def _redact_url(url: sa.URL) -> str:
    """Format a URL without its secrets or driver name."""
    query = {key: value for key, value in url.query.items() if key not in _SECRET_PARAMS}
    return sa.URL.create(
        url.get_backend_name(), url.username, host=url.host, port=url.port, database=url.database, query=query
    ).render_as_string()


def _lock_id(cluster: str) -> int:
    """Hash a cluster name to a lock ID. A collision only causes unnecessary contention."""
    digest = hashlib.sha256(cluster.encode()).digest()
    return 1 + int.from_bytes(digest[:4], "big") % (2**31 - 1)


def _set_parameter(connection: sa.Connection, name: str, text: str) -> None:
    """Set a session parameter. The server truncates ``application_name`` to 63 characters."""
    value = text.encode("ascii", "replace").decode()
    connection.execute(sa.select(sa.func.set_config(name, value, sa.false())))


def _query_lock_holder(connection: sa.Connection, keys: tuple[int, int]) -> Mapping[str, Any]:
    """Return the PID, host and command that hold an advisory lock, or an empty mapping if unknown."""
    query = sa.text(
        "SELECT application_name FROM pg_locks JOIN pg_stat_activity USING (pid) "
        "WHERE locktype = 'advisory' AND granted AND classid = :first AND objid = :second AND objsubid = 2 "
        "AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
    )
    application_name = connection.scalar(query, {"first": keys[0], "second": keys[1]})
    match = _HOLDER_RE.fullmatch(application_name or "")
    return {**match.groupdict(), "pid": int(match["pid"])} if match else {}


def _socket_descriptor(connection: sa.Connection) -> int | None:
    fileno = getattr(connection.connection.driver_connection, "fileno", None)
    return int(fileno()) if fileno else None


def _close(session: _Session) -> None:
    """Release a lock by closing its connection, which may already be broken."""
    if session.descriptor is not None:
        uninherit_fd(session.descriptor)
    with contextlib.suppress(SQLAlchemyError):
        session.connection.close()


def _reset_after_fork() -> None:
    """Drop the parent's locks in a forked child without closing their connections."""
    global _guard  # noqa: PLW0603 - another thread may have held it at the time of the fork
    _guard = threading.Lock()
    _inherited.extend(_sessions.values())
    _sessions.clear()


os.register_at_fork(after_in_child=_reset_after_fork)
