"""Check which nodes accept SSH logins: wait for a banner, which needs no process, and then run a command."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace

from elasticluster._util.openssh import CHEAP_KEY_EXCHANGE, has_slow_key_exchange
from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand
from elasticluster.model import ClusterRecord, Failure, Layer, ProbeResult, SshTarget
from elasticluster.ssh.errors import NoResponseError, RemoteError, UnreachableError, create_error
from elasticluster.ssh.hostkeys import write_known_hosts
from elasticluster.ssh.master import ANY_HOST_KEY, PROBE_CANCELLED
from elasticluster.ssh.runner import Runner

_MAX_CHECKS, _MAX_LOGINS = 200, 32  # at once; they take one and seven of the 256 open files that macOS allows
_MAX_SLOW_LOGINS = 8
_MAX_BANNER = 2**13  # bytes, with any lines before it


class SshProber:
    """Probes nodes and runs the engine's commands on the same connections."""

    def __init__(self, runner: Runner | None = None) -> None:
        self._runner = runner or Runner()

    def probe(self, targets: Sequence[SshTarget]) -> Mapping[str, ProbeResult]:
        """Try to log in to each target, concurrently. If none is pinned, any host key is accepted."""
        if sum(map(has_slow_key_exchange, targets)) > _MAX_SLOW_LOGINS:
            with Runner(settings=CHEAP_KEY_EXCHANGE) as runner:  # no data may use these connections
                return _probe(runner, targets)
        return _probe(self._runner, targets)

    def write_known_hosts(self, cluster: ClusterRecord, path: str) -> None:
        write_known_hosts(cluster, path)

    def output(self, target: SshTarget, command: RemoteCommand | str, seconds: float) -> str:
        return self._runner.output(target, command, seconds)


def _probe(runner: Runner, targets: Sequence[SshTarget]) -> dict[str, ProbeResult]:
    direct = [target for target in targets if not target.via]
    checks = run_all(lambda target: _check_banner(runner, target), direct, _MAX_CHECKS)
    failures = dict(zip(direct, checks, strict=True))
    failed_gateways: dict[SshTarget, Failure] = {}
    cancelled = threading.Event()

    def probe_one(target: SshTarget) -> ProbeResult:
        PROBE_CANCELLED.set(cancelled)
        failure = failures.get(target)
        if target.via:  # checked only now, because the gateway's `ssh` needs three open files for each node
            failure = failed_gateways.get(target.via) or _check_banner(runner, target)
            if failure and failure.layer is Layer.GATEWAY and not runner.is_connected(target.via):
                failed_gateways[target.via] = failure
        return ProbeResult(failure=failure) if failure else _log_in(runner, target)

    results = run_all(probe_one, targets, _MAX_LOGINS, on_interrupt=cancelled.set)
    return {target.name: result for target, result in zip(targets, results, strict=True)}


def _check_banner(runner: Runner, target: SshTarget) -> Failure | None:
    if target.proxy_command or runner.is_connected(target):  # sshd penalizes clients that never log in
        return None
    data, layer, problem = b"", Layer.REFUSED, "closed the connection before sending an SSH banner"
    try:
        with runner.open_socket(target) as connection, contextlib.suppress(ConnectionError):
            deadline = time.monotonic() + target.timeout
            while len(data) < _MAX_BANNER and (part := connection.recv(_MAX_BANNER)):
                data += part
                if b"SSH-" in data:
                    return None
                connection.settimeout(max(deadline - time.monotonic(), 0.001))
    except UnreachableError as error:
        return error.failure
    except OSError:
        layer = Layer.TIMED_OUT
        problem = f"accepted the connection but sent no SSH banner within {target.timeout:g} s"
    if data:
        problem = f"sent {data.splitlines()[0][:80].decode(errors='replace')!r} instead of an SSH banner"
    return create_error(target, layer, problem).failure


def _log_in(runner: Runner, target: SshTarget) -> ProbeResult:
    """Log in and run a command, to detect a disabled shell or a missing home directory."""
    try:
        if not target.host_keys:
            with runner.connect(replace(target, host_keys=ANY_HOST_KEY)) as master:
                target = master.target
        status, stdout, stderr = runner.run(target, RemoteCommand(["true"]), timeout=target.timeout)
        if not status:
            return ProbeResult(host_keys=target.host_keys)
        first_line = (stdout + stderr).strip().partition("\n")[0][:200]
        layer, problem = Layer.LOGIN, f"`true` exited with {status}: {first_line or 'no output'}"
    except UnreachableError as error:
        return ProbeResult(failure=error.failure)
    except NoResponseError:
        layer, problem = Layer.TIMED_OUT, f"`true` timed out after {target.timeout:g} s"
    except RemoteError as error:
        layer, problem = Layer.LOGIN, error.reason
    failure = create_error(target, layer, f"accepted user {target.user}, but {problem}").failure
    return ProbeResult(failure=failure)
