"""An open connection to an SSH port, directly, through a gateway or through a proxy command."""

from __future__ import annotations

import contextlib
import os
import signal
import socket
import subprocess
import tempfile
import time
from dataclasses import dataclass
from typing import IO, Any

from elasticluster.engine.proxy import filled_in
from elasticluster.model import Failure, Layer, SshTarget

_PROXY_GRACE = 0.5  # seconds in which a proxy command that has closed its output may end


class SshError(Exception):
    """A node cannot be reached, or does not let us log in."""

    def __init__(self, failure: Failure) -> None:
        super().__init__(str(failure))
        self.failure = failure


@dataclass(slots=True, eq=False)
class Connection:
    """A stream of bytes to a target, and the proxy command that it goes through, if there is one."""

    target: SshTarget
    socket: socket.socket
    proxy: subprocess.Popen[bytes] | None = None
    proxy_errors: IO[bytes] | None = None

    def close(self) -> None:
        """End the connection and the proxy command; may be called again."""
        self.socket.close()
        if self.proxy and self.proxy.returncode is None:
            # macOS raises PermissionError if the proxy has exited but has not been reaped.
            with contextlib.suppress(ProcessLookupError, PermissionError):
                os.killpg(self.proxy.pid, signal.SIGKILL)
            self.proxy.wait()
        if self.proxy_errors:
            self.proxy_errors.close()

    def error(self, layer: Layer, message: str) -> SshError:
        """Return the error for what failed; it ends with the last line that the proxy command wrote."""
        output = self._proxy_output()
        last = f" (proxy command: {output.splitlines()[-1]})" if output else ""
        return ssh_error(self.target, layer, f"{message}{last}", evidence=output)

    def wait_for_ssh(self, deadline: float) -> None:
        """Wait until the server begins to speak; what it says stays in the socket, for the login.

        Raises:
            SshError: it does not until the deadline, in seconds of :func:`time.monotonic`.
        """
        limit = f"within {self.target.timeout:g} s"
        self.socket.settimeout(_remaining(deadline))
        with contextlib.suppress(ConnectionError):
            try:
                if self.socket.recv(1, socket.MSG_PEEK):
                    return
            except TimeoutError as exc:
                if self.proxy:
                    raise self.error(
                        Layer.PROXY, f"did not answer through the proxy command {limit}"
                    ) from exc
                message = f"accepts connections, but SSH did not answer {limit}"
                raise self.error(Layer.TIMED_OUT, message) from exc
        if self.proxy:
            raise self._proxy_ended(self.proxy)
        raise self.error(Layer.REFUSED, "closed the connection before SSH answered")

    def _proxy_ended(self, proxy: subprocess.Popen[bytes]) -> SshError:
        end = "closed its output"
        with contextlib.suppress(subprocess.TimeoutExpired):
            end = f"ended with status {proxy.wait(_PROXY_GRACE)}"
        output = self._proxy_output()
        last = f": {output.splitlines()[-1]}" if output else ""
        message = f"was not reached: `{filled_in(self.target)}` {end}{last}"
        return ssh_error(self.target, Layer.PROXY, message, evidence=output)

    def _proxy_output(self) -> str:
        if not self.proxy_errors or self.proxy_errors.closed:
            return ""
        self.proxy_errors.seek(0)
        return self.proxy_errors.read().decode(errors="replace").strip()


def ssh_error(target: SshTarget, layer: Layer, message: str, evidence: str = "") -> SshError:
    """Return an error whose message begins with the target's gateway, address and port."""
    host = f"[{target.host}]" if ":" in target.host else target.host
    through = f"through {target.via.name}: " if target.via else ""
    message = f"{through}{host}:{target.port} {message}"
    return SshError(Failure(layer=layer, message=message, evidence=evidence))


def connect(target: SshTarget) -> Connection:
    """Connect to a target directly or through its proxy command, and wait until SSH answers.

    Raises:
        SshError: it does not within the target's `timeout`.
    """
    deadline = time.monotonic() + target.timeout
    if target.proxy_command:
        return _answering(_through_proxy(target), deadline)
    try:
        found = socket.getaddrinfo(target.host, target.port, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError) as exc:
        reason = getattr(exc, "strerror", None) or "it is not a host name"
        message = f"'{target.host}' has no address: {reason}"
        raise SshError(Failure(layer=Layer.NO_ADDRESS, message=message)) from exc
    *others, last = [address[:2] for *_, address in found]
    for address in others:
        with contextlib.suppress(SshError):
            return _answering(_directly(target, address, deadline), deadline)
    return _answering(_directly(target, last, deadline), deadline)


def _answering(connection: Connection, deadline: float) -> Connection:
    """Return a connection once SSH has answered; close any other."""
    try:
        connection.wait_for_ssh(deadline)
    except BaseException:
        connection.close()
        raise
    return connection


def _directly(target: SshTarget, address: Any, deadline: float) -> Connection:
    try:
        return Connection(target, socket.create_connection(address, _remaining(deadline)))
    except TimeoutError as exc:
        message = f"cannot be reached within {target.timeout:g} s"
        raise ssh_error(target, Layer.TIMED_OUT, message) from exc
    except ConnectionRefusedError as exc:
        raise ssh_error(target, Layer.REFUSED, "refuses connections") from exc
    except OSError as exc:
        raise ssh_error(target, Layer.TIMED_OUT, f"cannot be reached: {exc.strerror}") from exc


def _through_proxy(target: SshTarget) -> Connection:
    """Start the target's proxy command and connect to it.

    It talks to one end of a pair of sockets, so that this connection is like any other. It ends when we do,
    as its standard input is closed then.
    """
    try:
        ours, theirs = socket.socketpair()
        errors = tempfile.TemporaryFile()  # noqa: SIM115 - closed with the connection
        with theirs:
            proxy = subprocess.Popen(
                ["/bin/sh", "-c", f"exec {filled_in(target)}"],
                stdin=theirs.fileno(),
                stdout=theirs.fileno(),
                stderr=errors,
                process_group=0,
            )
    except OSError as exc:
        raise ssh_error(target, Layer.PROXY, f"cannot be tried: {exc.strerror}") from exc
    return Connection(target, ours, proxy, errors)


def _remaining(deadline: float) -> float:
    return max(0.001, deadline - time.monotonic())
