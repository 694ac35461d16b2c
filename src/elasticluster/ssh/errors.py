"""The ways in which a command on a node can fail, and the translation of OpenSSH's messages into them."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

from elasticluster.exceptions import ReadinessError
from elasticluster.model import Layer, SshTarget
from elasticluster.naming import printable
from elasticluster.ssh.hostkeys import fingerprint

_MAX_REASON = 1000  # characters

_DROPPED_RE = re.compile(r"(kex_exchange_identification|Connection (closed|reset) by )")
_LOGIN_FAILURES = (  # the first match applies; an empty explanation keeps OpenSSH's own line
    (r"Host key verification failed", Layer.HOST_KEY, "{address} presented {presented}, but {pins}"),
    (r"^Load key .*", Layer.LOGIN, ""),
    (r"Permission denied \(", Layer.LOGIN, "{address} rejected {key} for user {user}"),
    (r"Stdio forwarding request failed", Layer.REFUSED, "{address} is unreachable from the gateway"),
    (r"^ssh: Could not resolve hostname.*", Layer.NO_ADDRESS, ""),
    (r"^ssh: .*Connection refused", Layer.REFUSED, ""),
    (r"^ssh: connect to host.*", Layer.TIMED_OUT, ""),
    (r"timed out", Layer.TIMED_OUT, "{address} did not respond in time"),
)


class RemoteError(ReadinessError):
    """A command on a node did not succeed.

    Attributes:
        node: the node's name.
        reason: what happened, as one printable line that does not name the node.
        started: whether the command may have started. If not, it is safe to repeat.
    """

    started = True

    def __init__(self, node: str, reason: str) -> None:
        self.node, self.reason = node, printable(reason[-_MAX_REASON:])
        super().__init__(f"node {node}: {self.reason}")

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.node, self.reason), vars(self)


class UnreachableError(RemoteError):
    """There is no connection to the node. `layer` is the step that failed."""

    started = False

    def __init__(self, node: str, reason: str, layer: Layer = Layer.REFUSED) -> None:
        super().__init__(node, reason)
        self.layer = layer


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


def explain_login_failure(target: SshTarget, messages: str) -> UnreachableError:
    """Translate the messages of an ``ssh`` that could not log in, including those of its proxy command."""
    lines = [line for line in messages.splitlines() if not _DROPPED_RE.match(line)] or messages.splitlines()
    layer = Layer.PROXY if target.proxy_command else Layer.REFUSED
    reason = lines[-1] if lines else "ssh failed without a message"
    for pattern, known_layer, explanation in _LOGIN_FAILURES:
        if found := re.search(pattern, messages, re.MULTILINE):
            layer, reason = known_layer, explanation.format_map(_describe(target, messages)) or found[0]
            if target.proxy_command and was_dropped(messages.splitlines()[-1]):  # a jump host's failure
                layer, reason = Layer.PROXY, lines[-1]
            break
    if layer is Layer.PROXY:
        reason = f"the proxy command failed: {reason}"
    elif layer is Layer.LOGIN and target.key_path and not Path(target.key_path).expanduser().exists():
        reason = f"cannot load the private key {target.key_path}: No such file or directory"
    through = f"through {target.via.name}: " if target.via else ""
    return UnreachableError(target.name, through + reason, layer)


def _describe(target: SshTarget, messages: str) -> dict[str, str]:
    presented = re.search(r"SHA256:[\w+/]+", messages)
    pinned = ", ".join(map(fingerprint, target.host_keys))
    return {
        "address": f"[{target.host}]:{target.port}" if ":" in target.host else f"{target.host}:{target.port}",
        "presented": f"host key {presented[0]}" if presented else "another host key",
        "pins": f"{pinned} is pinned for {target.name}: a different host may be using this address",
        "key": f"key {target.key_path}" if target.key_path else "the SSH agent's keys",
        "user": target.user,
    }
