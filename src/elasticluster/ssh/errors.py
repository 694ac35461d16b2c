"""The ways in which a command on a node can fail, and the translation of OpenSSH's messages into them."""

from __future__ import annotations

import re
import socket
from typing import Any

from elasticluster._util.proxy import expand_proxy_command
from elasticluster.exceptions import ReadinessError
from elasticluster.model import Failure, Layer, SshTarget
from elasticluster.naming import printable
from elasticluster.ssh.aliases import explain_alias
from elasticluster.ssh.hostkeys import fingerprint

_MAX_REASON = 1000  # characters

_DROPPED_RE = re.compile(
    r"kex_exchange_identification|Connection (closed|reset) by |.*Connection to .*: Broken pipe"
)
_TIMED_OUT = r"^Connection .*timed out"
_REJECTED = "rejected {key} for user {user}: the user does not exist or the key is not authorized"
_LOGIN_FAILURES = (  # the first match applies; {0} is the pattern's group
    (r"Host key verification failed", Layer.HOST_KEY, "{mismatch}"),
    (
        r"^(?:Load key|no such identity).*: (.*)",
        Layer.LOGIN,
        "login failed: cannot load the private {key}: {0}",
    ),
    (r"Permission denied \(.*publickey", Layer.LOGIN, _REJECTED),
    (r"Permission denied \((.*)\)", Layer.LOGIN, "requires {0} authentication for user {user}"),
    (r"(Too many authentication failures)", Layer.LOGIN, "disconnected while authenticating {user}: {0}"),
    (r"^Unable to negotiate with .*?\d: (.*)", Layer.REFUSED, "runs an incompatible SSH server: {0}"),
    (r"Stdio forwarding request failed", Layer.REFUSED, "is unreachable from the gateway"),
    (r"^ssh: Could not resolve hostname .*: (.*)", Layer.NO_ADDRESS, "cannot be resolved: {0}"),
    (r"^ssh: .*Connection refused", Layer.REFUSED, "refused the connection"),
    (_TIMED_OUT, Layer.TIMED_OUT, "did not respond in time"),
    (r"^ssh: connect to host .*: (.*)", Layer.TIMED_OUT, "is unreachable: {0}"),
    (r"^(?!kex_|Warning: Perm)(.+)\n+Connection closed by (?!UNKNOWN)", Layer.LOGIN, "ended the login: {0}"),
)


class RemoteError(ReadinessError):
    """A command on a node did not succeed.

    Attributes:
        node: the node's name.
        reason: what happened, as one printable line that does not name the node.
    """

    def __init__(self, node: str, reason: str) -> None:
        self.node, self.reason = node, printable(reason[-_MAX_REASON:])
        super().__init__(f"node {node}: {self.reason}")

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.node, self.reason), vars(self)


class UnreachableError(RemoteError):
    """There is no connection to the node, so the command has not started. `layer` is the step that failed."""

    def __init__(self, node: str, reason: str, layer: Layer = Layer.REFUSED, evidence: str = "") -> None:
        super().__init__(node, reason)
        self.layer = layer
        self.failure = Failure(layer=layer, message=self.reason, evidence=evidence)


class ConnectionLostError(RemoteError):
    """The command's session ended without an exit status."""


class NoResponseError(RemoteError):
    """The command exceeded its deadline, or was silent for too long."""


class ReplyTooLargeError(RemoteError):
    """The command's output exceeded its limit."""


class CommandFailedError(RemoteError):
    """The command exited with `status`, which is not 0."""

    def __init__(self, node: str, reason: str, status: int = 1) -> None:
        super().__init__(node, reason)
        self.status = status


def was_dropped(messages: str) -> bool:
    """Return whether the server only closed the connection, as it does when too many logins are pending."""
    return bool(messages) and all(map(_DROPPED_RE.match, messages.splitlines()))


def create_error(target: SshTarget, layer: Layer, problem: str, evidence: str = "") -> UnreachableError:
    """Return an error whose reason begins with the target's gateway, address and port."""
    host = f"[{target.host}]" if ":" in target.host else target.host
    through = f"through {target.via.name}: " if target.via else ""
    return UnreachableError(target.name, f"{through}{host}:{target.port} {problem}", layer, evidence)


def explain_connection_failure(target: SshTarget, error: Exception, gateway_log: str) -> UnreachableError:
    """Translate a failure to open a connection to the SSH port."""
    layer, reason = Layer.TIMED_OUT, getattr(error, "strerror", None)
    if isinstance(error, TimeoutError):
        problem = f"did not respond within {target.timeout:g} s"
    elif "administratively prohibited" in gateway_log.rpartition("\n")[2]:
        layer, problem = Layer.GATEWAY, "is blocked by the gateway's sshd (AllowTcpForwarding)"
    elif target.via:
        problem = "is unreachable from the gateway"
    elif isinstance(error, ConnectionRefusedError):
        layer, problem = Layer.REFUSED, "refused the connection"
    elif isinstance(error, socket.gaierror | UnicodeError):
        problem = (
            f"cannot resolve '{target.host}': {reason or 'invalid host name'}{explain_alias(target.host)}"
        )
        return UnreachableError(target.name, problem, Layer.NO_ADDRESS)
    else:
        problem = f"is unreachable: {reason}"
    return create_error(target, layer, problem)


def explain_silence(target: SshTarget, messages: str) -> UnreachableError | None:
    """Return an error if ``ssh`` got no connection or no banner within the target's timeout."""
    if "timed out during banner exchange" in messages and not target.via:
        return create_error(target, Layer.TIMED_OUT, describe_missing_banner(target))
    if re.search(r"(?m)timed out during banner exchange|^ssh: connect to host .*timed out", messages):
        return explain_connection_failure(target, TimeoutError(), "")
    return None


def describe_missing_banner(target: SshTarget) -> str:
    return f"accepted the connection but sent no SSH banner within {target.timeout:g} s"


def explain_login_failure(target: SshTarget, messages: str) -> UnreachableError:
    """Translate the messages of an ``ssh`` that could not log in, including those of its proxy command."""
    lines = messages.splitlines() or ["ssh failed without a message"]
    causes = [line for line in lines if not (_DROPPED_RE.match(line) or re.match(_TIMED_OUT, line))]
    outcome = "connection closed" if was_dropped(messages) else "no response in time"
    last = causes[-1] if causes else outcome
    layer, problem = Layer.REFUSED, f"did not complete the SSH connection: {last}"
    for pattern, known_layer, explanation in _LOGIN_FAILURES:
        if found := re.search(pattern, messages, re.MULTILINE):
            layer, problem = known_layer, explanation.format(*found.groups(), **_describe(target, messages))
            break
    if target.proxy_command and (was_dropped(lines[-1]) or layer is Layer.TIMED_OUT or not found):
        # Any match describes a jump host.
        problem = f"is unreachable through `{expand_proxy_command(target)}`: {last}"
        return create_error(target, Layer.PROXY, problem, messages)
    return create_error(target, layer, problem)


def _describe(target: SshTarget, messages: str) -> dict[str, str]:
    presented = re.search(r"SHA256:[\w+/]+", messages)
    pinned = ", ".join(map(fingerprint, target.host_keys))
    return {
        "mismatch": f"presented host key {presented[0] if presented else '(unknown)'}, but {pinned} "
        f"is pinned for {target.name}: a different host may be using this address",
        "key": f"key {target.key_path}" if target.key_path else "the SSH agent's keys",
        "user": target.user,
    }
