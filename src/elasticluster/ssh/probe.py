"""Probe SSH logins concurrently and run remote commands for the engine."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand
from elasticluster.model import ClusterRecord, Failure, Layer, ProbeResult, SshTarget
from elasticluster.ssh.connection import Connection, SshError
from elasticluster.ssh.hostkeys import write_known_hosts
from elasticluster.ssh.login import authenticate, host_key, load_key, run_command, session
from elasticluster.ssh.runner import Runner
from elasticluster.ssh.tunnel import open_connections

if TYPE_CHECKING:
    import paramiko

_MAX_LOGINS = 32  # threads; logins are I/O-bound

_MAX_CONNECTIONS = 200
"""Concurrent connection limit. macOS allows 256 open files, and a gateway's sshd needs one per connection."""

_MAX_PROXIES = 10  # by default, sshd starts dropping connections once ten are unauthenticated


class SshProber:
    """Checks whether nodes accept SSH logins, with Paramiko, and passes the engine's commands to a runner."""

    def __init__(self, runner: Runner | None = None) -> None:
        self._runner = runner or Runner()

    def probe(self, targets: Sequence[SshTarget]) -> Mapping[str, ProbeResult]:
        """Try to log in to each target once, concurrently.

        The target's `timeout` applies separately to connecting, key exchange, authentication and the test
        command.

        Returns:
            results by target name. A successful result contains the one host key that the server presented.
        """
        results: dict[str, ProbeResult] = {}
        for batch in _batches(targets):
            with open_connections(batch) as attempts:
                connections = [attempt for attempt in attempts.values() if isinstance(attempt, Connection)]
                results |= {
                    name: ProbeResult(failure=attempt)
                    for name, attempt in attempts.items()
                    if isinstance(attempt, Failure)
                }
                results |= _log_in_all(connections)
        return {target.name: results[target.name] for target in targets}

    def write_known_hosts(self, cluster: ClusterRecord, path: str) -> None:
        """Write the pinned keys of all nodes; see :func:`.hostkeys.write_known_hosts`."""
        write_known_hosts(cluster, path)

    def output(self, target: SshTarget, command: RemoteCommand | str, seconds: float) -> str:
        """Run a command on a node; see :meth:`Runner.output`."""
        return self._runner.output(target, command, seconds)


def _batches(targets: Sequence[SshTarget]) -> Iterator[list[SshTarget]]:
    for proxied, size in ((False, _MAX_CONNECTIONS), (True, _MAX_PROXIES)):
        group = [target for target in targets if bool(target.proxy_command) is proxied]
        yield from (group[start : start + size] for start in range(0, len(group), size))


def _log_in_all(connections: Sequence[Connection]) -> dict[str, ProbeResult]:
    """Log in on every connection. Each key file is loaded only once, because loading can take a second."""
    keys = {path: _try_load_key(path) for path in {connection.target.key_path for connection in connections}}

    def log_in(connection: Connection) -> ProbeResult:
        key = keys[connection.target.key_path]
        return ProbeResult(failure=key) if isinstance(key, Failure) else _log_in(connection, key)

    names = [connection.target.name for connection in connections]
    return dict(zip(names, run_all(log_in, connections, _MAX_LOGINS), strict=True))


def _try_load_key(path: str) -> paramiko.PKey | Failure | None:
    try:
        return load_key(path)
    except SshError as exc:
        return exc.failure


def _log_in(connection: Connection, key: paramiko.PKey | None) -> ProbeResult:
    """Log in and run a test command, to detect a disabled shell or missing home directory."""
    target = connection.target
    try:
        with session(connection) as transport:
            authenticate(transport, connection, key)
            result = run_command(transport, "true", target.timeout)
            if result is None:
                message = f"accepted user {target.user}, but `true` timed out after {target.timeout:g} s"
                raise connection.error(Layer.TIMED_OUT, message)
            if result.returncode:
                output = (result.stdout + result.stderr).decode(errors="replace").strip()
                reason = f": {output.splitlines()[0]}" if output else ""
                message = f"accepted user {target.user}, but `true` exited with {result.returncode}{reason}"
                raise connection.error(Layer.LOGIN, message)
            return ProbeResult(host_keys=(host_key(transport),))
    except SshError as exc:
        return ProbeResult(failure=exc.failure)
