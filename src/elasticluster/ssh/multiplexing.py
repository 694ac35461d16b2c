"""A client for the control socket of an OpenSSH master process; see PROTOCOL.mux in OpenSSH's sources.

A second ``ssh`` could be the client, but it exits with 255 whether the command never started, lost its
connection or exited with 255 itself. The protocol tells these apart, so we know when it is safe to retry.
"""

from __future__ import annotations

import contextlib
import errno
import os
import selectors
import socket
import struct
import threading
import time
import weakref
from collections.abc import Iterator, Mapping
from pathlib import Path

_VERSION = 4  # since OpenSSH 5.4
_HELLO, _NEW_SESSION, _ALIVE_CHECK, _TERMINATE = 0x00000001, 0x10000002, 0x10000004, 0x10000005
_NEW_FORWARD, _EXIT_MESSAGE, _SESSION_OPENED = 0x10000008, 0x80000004, 0x80000006
_PLAIN_SESSION = (b"", 0, 0, 0, 0, 0xFFFFFFFF, b"")
"""A reserved field, then no terminal, X11, agent, subsystem, escape character or terminal type."""

_MASTER_TIMEOUT = 30  # seconds for requests that do not involve the network
_READ_BYTES = 2**18

_NO_ROOM = (errno.EMSGSIZE, errno.ENOBUFS)
"""The errors with which macOS reports a full buffer, where Linux would wait."""
_BUFFER_PAUSE, _BUFFER_TIMEOUT = 0.005, 30  # seconds

# Unlike the default selector, these need no file descriptor of their own.
_Selector = getattr(selectors, "PollSelector", selectors.SelectSelector)
_channels: weakref.WeakSet[Channel] = weakref.WeakSet()


class SessionRefusedError(OSError):
    """The server has refused another session on this connection."""


def is_running(path: Path) -> bool:
    """Return whether a master listens at `path`. Its connection may have been lost unnoticed."""
    try:
        with _connect(path) as control:
            _send(control, _ALIVE_CHECK, 0)
            _receive(control)
    except OSError:
        return False
    return True


def terminate(path: Path) -> None:
    """End the master at `path`, if any, with all its sessions."""
    with contextlib.suppress(OSError), _connect(path) as control:
        _send(control, _TERMINATE, 0)
        while control.recv(_READ_BYTES):
            pass


@contextlib.contextmanager
def forward(path: Path, host: str, port: int, seconds: float) -> Iterator[socket.socket]:
    """Yield a socket that the master's server has connected to an address, or raise OSError."""
    near, far = socket.socketpair()
    with near, far, _connect(path) as control:
        _send(control, _NEW_FORWARD, 0, b"", host.encode(), port)
        for _ in ("input", "output"):
            _send_socket(control, far)
        control.settimeout(seconds)
        if _receive(control)[0] != _SESSION_OPENED:
            raise SessionRefusedError("the gateway cannot connect to it")
        far.close()
        near.settimeout(seconds)
        yield near


class Channel:
    """A command's session. One thread at a time may use it, but any thread may close it.

    Attributes:
        output: the standard output that has arrived, and that the caller has not removed.
        errors: the same for standard error.
        ended: whether nothing more will arrive.
        status: the exit status, if the server has sent one.

    Raises:
        OSError: the master has exited.
    """

    def __init__(self, path: Path, command: bytes, environment: Mapping[str, str]) -> None:
        self.output, self.errors = bytearray(), bytearray()
        self.ended = False
        self.status: int | None = None
        self._lock = threading.Lock()
        with contextlib.ExitStack() as stack:
            self._control = stack.enter_context(_connect(path))
            pairs = []
            for _ in range(3):  # sockets, because the end of a pipe stays open in forked processes
                near, far = socket.socketpair()
                pairs.append((stack.enter_context(near), stack.enter_context(far)))
                near.setblocking(False)  # noqa: FBT003
            variables = (os.fsencode(f"{name}={value}") for name, value in environment.items())
            _send(self._control, _NEW_SESSION, 0, *_PLAIN_SESSION, command, *variables)
            # These stay open until the master has them: macOS shuts down a socket that is closed in transit.
            self._in_transit = [far for _, far in pairs]
            for far in self._in_transit:
                _send_socket(self._control, far)
            self._stdin, self._stdout, self._stderr = (near for near, _ in pairs)
            self._buffers = {self._stdout: self.output, self._stderr: self.errors}
            self._sockets = stack.pop_all()
        _channels.add(self)

    def wait_until_open(self, seconds: float) -> bool:
        """Return whether the server has opened the session. Only then does the master send the command.

        Raises:
            SessionRefusedError: the server has refused it.
            OSError: the master has exited without sending the command.
        """
        with _Selector() as selector:
            selector.register(self._control, selectors.EVENT_READ)
            if not selector.select(seconds):
                return False
        reply, _ = _receive(self._control)
        for far in self._in_transit:
            far.close()
        if reply != _SESSION_OPENED:
            raise SessionRefusedError("the server refuses to open a session")
        return True

    def exchange(self, seconds: float | None, data: bytes | memoryview = b"", *, read: bool = True) -> int:
        """Wait until anything arrives or some of `data` can be sent. Return the number of bytes sent.

        Args:
            read: whether to accept more standard output.

        Raises:
            BrokenPipeError: the command no longer reads its input.
        """
        with self._lock, _Selector() as selector:
            if self.ended:
                return 0
            for source in (self._control, *self._buffers):
                if read or source is not self._stdout:
                    selector.register(source, selectors.EVENT_READ)
            if data:
                selector.register(self._stdin, selectors.EVENT_WRITE)
            ready = {key.fileobj for key, _ in selector.select(seconds)}
            for source in [source for source in self._buffers if source in ready]:
                self._read(source)
            if self._control in ready:
                self._read_control()
            return self._write(data) if self._stdin in ready else 0

    def close_input(self) -> None:
        with contextlib.suppress(OSError):
            self._stdin.shutdown(socket.SHUT_WR)

    def close(self) -> None:
        """Leave the session. The command keeps running until it notices that its streams are closed."""
        with contextlib.suppress(OSError):
            self._control.shutdown(socket.SHUT_RDWR)  # wakes a thread that waits in `exchange`
        with self._lock:
            self.ended = True
            self._sockets.close()

    def disown(self) -> None:
        """Close a forked process's copies of the sockets, without disturbing the parent's session."""
        self._lock, self.ended = threading.Lock(), True
        self._sockets.close()

    def _read(self, source: socket.socket) -> bool:
        try:
            data = source.recv(_READ_BYTES)
        except BlockingIOError:
            return False
        except ConnectionError:
            data = b""
        if data:
            self._buffers[source] += data
        else:
            del self._buffers[source]
        return bool(data)

    def _write(self, data: bytes | memoryview) -> int:
        try:
            return self._stdin.send(data[:_READ_BYTES])
        except BlockingIOError:
            return 0
        except OSError as error:
            if error.errno not in _NO_ROOM:
                raise BrokenPipeError from error
            time.sleep(_BUFFER_PAUSE)
            return 0

    def _read_control(self) -> None:
        try:
            kind, body = _receive(self._control)
        except OSError:  # the master closes the socket once it has written all output
            self.ended = True
            for source in [*self._buffers]:
                while self._read(source):
                    pass
        else:
            if kind == _EXIT_MESSAGE:
                _session, self.status = struct.unpack(">II", body)


def _connect(path: Path) -> socket.socket:
    with contextlib.ExitStack() as stack:
        control = stack.enter_context(socket.socket(socket.AF_UNIX))
        control.settimeout(_MASTER_TIMEOUT)
        control.connect(str(path))
        _send(control, _HELLO, _VERSION)
        if _receive(control)[0] != _HELLO:
            raise ConnectionError("ssh sent an unexpected greeting")
        stack.pop_all()
    return control


def _send(control: socket.socket, *fields: int | bytes) -> None:
    control.sendall(_encode(b"".join(map(_encode, fields))))


def _send_socket(control: socket.socket, passed: socket.socket) -> None:
    """Pass a socket to the master. A long command may have filled the buffer until the master reads it."""
    deadline = time.monotonic() + _BUFFER_TIMEOUT
    while True:
        try:
            socket.send_fds(control, [b"\0"], [passed.fileno()])
        except OSError as error:
            if error.errno not in _NO_ROOM or time.monotonic() >= deadline:
                raise
            time.sleep(_BUFFER_PAUSE)
        else:
            return


def _encode(field: int | bytes) -> bytes:
    return field.to_bytes(4) if isinstance(field, int) else len(field).to_bytes(4) + field


def _receive(control: socket.socket) -> tuple[int, bytes]:
    """Return the next message's type and body."""
    message = _receive_exactly(control, int.from_bytes(_receive_exactly(control, 4)))
    return int.from_bytes(message[:4]), message[4:]


def _receive_exactly(control: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        if not (part := control.recv(size - len(data))):
            raise ConnectionError("the connection was closed")
        data += part
    return data


def _disown_channels() -> None:
    for channel in _channels:
        channel.disown()


os.register_at_fork(after_in_child=_disown_channels)
