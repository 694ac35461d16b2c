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

from elasticluster._util.proxy import expand_proxy_command
from elasticluster.model import Failure, Layer, SshTarget
from elasticluster.ssh.aliases import explain_alias

_PROXY_GRACE = 0.5  # seconds to wait for a proxy command to exit after it closes its output


class SshError(Exception):
    """Connecting or logging in to a node failed."""

    def __init__(self, failure: Failure) -> None:
        super().__init__(str(failure))
        self.failure = failure


@dataclass(slots=True, eq=False)
class Connection:
    """A socket connected to a target, with its proxy process if there is one."""

    target: SshTarget
    socket: socket.socket
    proxy: subprocess.Popen[bytes] | None = None
    proxy_errors: IO[bytes] | None = None

    def close(self) -> None:
        """Close the socket and kill the proxy command. Safe to call more than once."""
        self.socket.close()
        if self.proxy and self.proxy.returncode is None:
            # macOS raises PermissionError if the proxy has exited but has not been reaped.
            with contextlib.suppress(ProcessLookupError, PermissionError):
                os.killpg(self.proxy.pid, signal.SIGKILL)
            self.proxy.wait()
        if self.proxy_errors:
            self.proxy_errors.close()

    def error(self, layer: Layer, message: str) -> SshError:
        """Build an error that includes the last line of the proxy command's stderr."""
        output = self._proxy_output()
        last = f" (proxy command: {output.splitlines()[-1]})" if output else ""
        return ssh_error(self.target, layer, f"{message}{last}", evidence=output)

    def wait_for_ssh(self, deadline: float) -> None:
        """Wait for the server's first byte without consuming it.

        Raises:
            SshError: nothing arrived before `deadline`, a :func:`time.monotonic` value.
        """
        limit = f"within {self.target.timeout:g} s"
        self.socket.settimeout(_seconds_until(deadline))
        with contextlib.suppress(ConnectionError):
            try:
                if self.socket.recv(1, socket.MSG_PEEK):
                    return
            except TimeoutError as exc:
                if self.proxy:
                    raise self.error(
                        Layer.PROXY, f"did not respond through the proxy command {limit}"
                    ) from exc
                message = f"accepted the connection but sent no SSH banner {limit}"
                raise self.error(Layer.TIMED_OUT, message) from exc
        if self.proxy:
            raise self._proxy_exit_error(self.proxy)
        raise self.error(Layer.REFUSED, "closed the connection before sending an SSH banner")

    def _proxy_exit_error(self, proxy: subprocess.Popen[bytes]) -> SshError:
        end = "closed its output"
        with contextlib.suppress(subprocess.TimeoutExpired):
            end = f"exited with status {proxy.wait(_PROXY_GRACE)}"
        output = self._proxy_output()
        last = f": {output.splitlines()[-1]}" if output else ""
        message = f"is unreachable: `{expand_proxy_command(self.target)}` {end}{last}"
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
    """Connect to a target, directly or through its proxy command, and wait for the SSH banner.

    Raises:
        SshError: the connection failed or exceeded the target's `timeout`.
    """
    deadline = time.monotonic() + target.timeout
    if target.proxy_command:
        return _await_banner(_connect_via_proxy(target), deadline)
    try:
        found = socket.getaddrinfo(target.host, target.port, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError) as exc:
        reason = getattr(exc, "strerror", None) or "invalid host name"
        message = f"cannot resolve '{target.host}': {reason}{explain_alias(target.host)}"
        raise SshError(Failure(layer=Layer.NO_ADDRESS, message=message)) from exc
    *others, last = [address[:2] for *_, address in found]
    for address in others:
        with contextlib.suppress(SshError):
            return _await_banner(_connect_directly(target, address, deadline), deadline)
    return _await_banner(_connect_directly(target, last, deadline), deadline)


def _await_banner(connection: Connection, deadline: float) -> Connection:
    """Wait for the SSH banner, closing the connection on failure."""
    try:
        connection.wait_for_ssh(deadline)
    except BaseException:
        connection.close()
        raise
    return connection


def _connect_directly(target: SshTarget, address: Any, deadline: float) -> Connection:
    try:
        return Connection(target, socket.create_connection(address, _seconds_until(deadline)))
    except TimeoutError as exc:
        message = f"did not respond within {target.timeout:g} s"
        raise ssh_error(target, Layer.TIMED_OUT, message) from exc
    except ConnectionRefusedError as exc:
        raise ssh_error(target, Layer.REFUSED, "refused the connection") from exc
    except OSError as exc:
        raise ssh_error(target, Layer.TIMED_OUT, f"is unreachable: {exc.strerror}") from exc


def _connect_via_proxy(target: SshTarget) -> Connection:
    """Start the target's proxy command and connect to it.

    A socket pair lets callers treat the proxy as an ordinary socket. When this process exits, the proxy sees
    EOF on standard input and exits too.
    """
    try:
        parent_end, child_end = socket.socketpair()
        errors = tempfile.TemporaryFile()  # noqa: SIM115 - closed with the connection
        with child_end:
            proxy = subprocess.Popen(
                ["/bin/sh", "-c", f"exec {expand_proxy_command(target)}"],
                stdin=child_end.fileno(),
                stdout=child_end.fileno(),
                stderr=errors,
                process_group=0,
            )
    except OSError as exc:
        raise ssh_error(
            target, Layer.PROXY, f"is unreachable: cannot start the proxy: {exc.strerror}"
        ) from exc
    return Connection(target, parent_end, proxy, errors)


def _seconds_until(deadline: float) -> float:
    return max(0.001, deadline - time.monotonic())
