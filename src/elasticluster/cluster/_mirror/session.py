"""One SSH connection to the frontend's store; see :mod:`elasticluster.state.server`."""

from __future__ import annotations

import contextlib
import json
import threading
from collections.abc import Callable, Iterator
from typing import Annotated, NotRequired, Protocol, TypedDict

from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster._util.replies import Line, ReplyError, convert_reply, decode_reply
from elasticluster.exceptions import StateError
from elasticluster.model import Json, SshTarget
from elasticluster.naming import printable
from elasticluster.ssh.errors import NoResponseError, RemoteError
from elasticluster.ssh.runner import Runner
from elasticluster.ssh.runner import Session as SshSession
from elasticluster.state.server import GREETING, LEASE

PING_INTERVAL = LEASE / 6

_TIMEOUT = 30  # seconds for each reply
_LOSS_INTERVAL = 0.2  # seconds
_MAX_REPLY = 2**27  # bytes
_MAX_BANNER = 1000  # lines that the login scripts may print
_MAX_MESSAGE = 500  # characters
_FAILED = f"{GREETING} failed"
_START = f"""if [ -d "$1" ] && [ -x "$0" ] || ls "$1"/*.json >/dev/null 2>&1
then shift; "$@" || echo {_FAILED}
else echo; echo {GREETING} 0
fi"""


class DisconnectedError(StateError):
    """The connection failed or was lost. The message is a clause that says why."""


class BrokenError(DisconnectedError):
    """The frontend answers, but its store has exited with an error."""


class RefusedError(StateError):
    """The frontend's store could not carry out a request. The message is a clause that says why."""


class _Done(TypedDict):
    pass


class _Locked(TypedDict):
    """The locked cluster's `name`, or the lock's `holder`."""

    name: NotRequired[Line]
    holder: NotRequired[Line]
    autoscaler: NotRequired[bool]


class _Record(TypedDict):
    document: Json


class _Events(TypedDict):
    events: bytes
    position: tuple[int, int, int]
    unwritable: NotRequired[Line]


class _File(TypedDict):
    text: bytes


def _require_outcome(reply: _Locked) -> _Locked:
    if not reply.keys() & {"name", "holder"}:
        raise ValueError("missing: name")
    return reply


_REPLIES: dict[str, Json] = {
    "lock": Annotated[_Locked, _require_outcome],
    "holder": _Locked,
    "read": _Record,
    "events": _Events,
    "file": _File,
}


class Channel(Protocol):
    """The server's standard input and output."""

    def send(self, line: bytes) -> None: ...

    def receive(self) -> bytes:
        """Return the next line, or raise :class:`DisconnectedError`."""


class Session:
    """Sends requests from any thread, and renews the lease in between.

    Attributes:
        version: the record version that the frontend reads and writes; 0 if nothing is installed there.
        on_loss: called from the loss of the connection until the session is closed, several times a second.
    """

    def __init__(self, target: SshTarget) -> None:
        self.on_loss: Callable[[], None] = lambda: None
        self._turn = threading.Lock()
        self._closed = threading.Event()
        self._node, self._loss = target.name, ""
        with contextlib.ExitStack() as stack:
            self._channel = stack.enter_context(open_channel(target))
            self.version = self._read_greeting()
            self._stack = stack.pop_all()
        if self.version:
            threading.Thread(target=self._renew_lease, daemon=True).start()

    def close(self) -> None:
        self._closed.set()
        self._stack.close()

    def request(self, action: str, **arguments: Json) -> dict[str, Json]:
        """Return the reply, which has the fields that `_REPLIES` declares for the action."""
        with self._turn:
            if self._loss:
                raise DisconnectedError(self._loss)
            self._loss = "an earlier request was interrupted"  # its reply would be taken for the next one
            try:
                self._channel.send(f"{json.dumps({'do': action, **arguments})}\n".encode())
                reply = self._decode(action, self._channel.receive())
            except DisconnectedError as error:
                self._loss = error.message
                if not self._closed.is_set():
                    self.on_loss()
                raise DisconnectedError(self._loss) from error  # only a failed start calls for a repair
            self._loss = ""
        if "error" in reply:
            raise RefusedError(quote(reply["error"]))
        return reply

    def _decode(self, action: str, line: bytes) -> dict[str, Json]:
        request = f"the store's `{action}` request"
        try:
            reply = decode_reply(dict[str, Json], line, node=self._node, request=request)
            kind = dict[str, Line] if "error" in reply else _REPLIES.get(action, _Done)
            return convert_reply(kind, reply, node=self._node, request=request)
        except ReplyError as error:
            raise DisconnectedError(error.message) from error

    def _read_greeting(self) -> int:
        for _ in range(_MAX_BANNER):
            match self._channel.receive().split():
                case [greeting, version] if greeting == GREETING.encode() and version[:9].isdigit():
                    return int(version[:9])
        raise DisconnectedError("its store sent no greeting")

    def _renew_lease(self) -> None:
        with contextlib.suppress(StateError):
            while not self._closed.wait(PING_INTERVAL):
                self.request("ping")
        while not self._closed.wait(_LOSS_INTERVAL):  # a command that was suspended may yet start Ansible
            self.on_loss()


def quote(text: object) -> str:
    """Make the frontend's text safe to include in a message."""
    return printable(" ".join(str(text)[:_MAX_MESSAGE].split())).rstrip(".")


def build_server_argv() -> list[str]:
    """Return the command with which root starts the server on the frontend."""
    from elasticluster.cluster._frontend import layout

    server = layout.as_service([layout.PYTHON, "-I", "-m", "elasticluster.state.server", layout.STORAGE])
    return ["/bin/sh", "-c", _START, layout.PYTHON, layout.STORAGE, *server]


@contextlib.contextmanager
def open_channel(target: SshTarget) -> Iterator[Channel]:
    """Start the server on a connection of its own, since the lock must outlast the cluster's connections."""
    command = RemoteCommand(isolate(build_server_argv()), root=True)
    with Runner() as runner, contextlib.ExitStack() as stack:
        try:
            session = stack.enter_context(runner.open(target, command, silence=_TIMEOUT, limit=None))
        except RemoteError as error:
            raise DisconnectedError(quote(error.reason)) from error
        yield _SshChannel(session)


class _SshChannel:
    def __init__(self, session: SshSession) -> None:
        self._session = session

    def send(self, line: bytes) -> None:
        with self._translate_errors():
            self._session.stdin.write(line)
            self._session.stdin.flush()

    def receive(self) -> bytes:
        with self._translate_errors():
            line = self._session.stdout.readline(_MAX_REPLY)
            if len(line) == _MAX_REPLY:
                raise DisconnectedError(f"its store sent more than {_MAX_REPLY} bytes")
            if line == f"{_FAILED}\n".encode():
                raise BrokenError(
                    f"the autoscaler's software fails: {self._read_last_error() or 'no output'}"
                )
            if not line.endswith(b"\n"):
                raise ConnectionError
            return line

    @contextlib.contextmanager
    def _translate_errors(self) -> Iterator[None]:
        try:
            yield
        except NoResponseError as error:
            raise DisconnectedError(f"no response within {_TIMEOUT} s") from error
        except (OSError, ValueError) as error:  # ValueError: another thread has closed the channel
            raise DisconnectedError(self._read_last_error() or "the connection was closed") from error

    def _read_last_error(self) -> str:
        with contextlib.suppress(RemoteError):
            self._session.wait()  # the error may arrive after the end of the output
        return quote(self._session.stderr.strip().rpartition("\n")[2][-_MAX_MESSAGE:])
