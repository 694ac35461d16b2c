"""Run our scripts on an existing host, verifying its key against the user's known hosts."""

from __future__ import annotations

import contextlib
import json
import shutil
import subprocess
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import TypeVar

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.hostlist import parse_host
from elasticluster._util.openssh import quote_path
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import ReplyError, decode_reply
from elasticluster.engine.interfaces.hosts import HostUnreachableError
from elasticluster.exceptions import InstanceError
from elasticluster.model import Json, Layer, Login, NodeSpec, SshTarget
from elasticluster.naming import printable
from elasticluster.ssh.errors import NoResponseError, RemoteError, ReplyTooLargeError
from elasticluster.ssh.hostkeys import fingerprint, place
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Reply, Runner

T = TypeVar("T")

FACTS_SCRIPT = NODE_PROGRAMS / "hosts" / "facts.py"
CLAIM_SCRIPT = NODE_PROGRAMS / "hosts" / "claim.py"
WORKERS = 32  # hosts contacted at a time

_KNOWN_HOSTS = ("~/.ssh/known_hosts", "/etc/ssh/ssh_known_hosts")
_COMMAND_NOT_FOUND = 127


class HostClient:
    """Logs in to one host. Its known host keys, or else the first one that it presents, stay pinned.

    Attributes:
        host: the host as written in messages.
        is_new: whether its key is in no known-hosts file, and so is trusted on first use.
    """

    def __init__(self, spec: NodeSpec, login: Login, host_keys: tuple[str, ...] = ()) -> None:
        self.host = spec.host
        self.is_new = False
        name, port = parse_host(spec.host)
        self.target = SshTarget(
            name=spec.host,
            host=name,
            port=port,
            user=spec.image_user,
            key_path=_expand(login.user_key_private or login.user_key_public),
            public_key_path=_expand(login.user_key_public),
            host_keys=host_keys,
            proxy_command=login.proxy_command,
            timeout=login.probe_timeout,
        )

    def call(self, kind: type[T], script: Path, request: Json = None, *, timeout: float = 120) -> T:
        """Run a script and decode its output as `kind`. With a `request`, it runs as root.

        Raises:
            InstanceError: the message gives the cause, without naming the host.
        """
        argv = build_script_argv(script, [] if request is None else [json.dumps(request)])
        result = self._run(RemoteCommand(argv, root=request is not None), timeout)
        if result.status:
            raise InstanceError(self._explain(result))
        try:
            return decode_reply(kind, result.stdout, node=self.host, request=script.name)
        except ReplyError as error:
            raise InstanceError(error.message.removeprefix(f"{self.host} ")) from error

    def _run(self, command: RemoteCommand, timeout: float) -> Reply:
        try:
            with Runner() as runner:
                if not self.target.host_keys:
                    self._pin_host_keys(runner)
                return runner.run(self.target, command, timeout=timeout)
        except (NoResponseError, ReplyTooLargeError) as error:
            raise InstanceError(error.reason) from error
        except RemoteError as error:
            raise HostUnreachableError(f"is unreachable: {error.reason}") from error

    def _pin_host_keys(self, runner: Runner) -> None:
        known, revoked = look_up_host_keys(self.target.host, self.target.port)
        valid = tuple(key for key in known if key not in revoked)
        target = replace(self.target, host_keys=valid or known)  # without a pin, any key would be accepted
        with contextlib.ExitStack() as stack:
            if revoked:  # so that `ssh` hangs up before it logs in
                file = stack.enter_context(tempfile.NamedTemporaryFile("w", encoding="utf-8"))
                file.writelines(f"{key}\n" for key in revoked)
                file.flush()
                runner = stack.enter_context(Runner(settings={"RevokedHostKeys": quote_path(file.name)}))
            result = SshProber(runner).probe([target])[target.name]
        failure = result.failure
        message = failure.message if failure else ""
        if any(f"host key {fingerprint(key)}" in message for key in revoked):
            raise InstanceError("presented a host key that known_hosts marks as revoked")
        if failure and failure.layer is Layer.HOST_KEY:
            remove = f"ssh-keygen -R '{place(target.host, target.port)}'"
            raise InstanceError(
                f"does not match known_hosts: {failure.message}. If it was reinstalled: {remove}"
            )
        if failure:
            raise HostUnreachableError(f"is unreachable: {failure.message}")
        self.target, self.is_new = replace(target, host_keys=result.host_keys), not known

    def _explain(self, result: Reply) -> str:
        lines = [line for line in result.stderr.strip().splitlines() if "unable to resolve host" not in line]
        last = printable(lines[-1] if lines else f"exit status {result.status}")
        if "sudo" in last:
            return f"has no passwordless sudo for user {self.target.user} ({last})"
        if result.status == _COMMAND_NOT_FOUND or "SyntaxError" in last or "'ip'" in last:
            return f"needs Python 3.9 or later and iproute2 ({last})"
        return f"failed: {last}"


def look_up_host_keys(host: str, port: int) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return a host's known keys and its revoked keys. OpenSSH resolves hashed names and patterns."""
    known, revoked = [], []
    for path in filter(Path.is_file, (Path(name).expanduser() for name in _KNOWN_HOSTS)):
        if not shutil.which("ssh-keygen"):
            raise InstanceError(f"cannot be looked up in {path}: install the OpenSSH client")
        command = ["ssh-keygen", "-F", place(host, port), "-f", str(path)]
        found = subprocess.run(command, capture_output=True, errors="replace", check=False).stdout
        for line in found.splitlines():
            match line.split():
                case ["@revoked", _, kind, key, *_]:
                    revoked.append(f"{kind} {key}")
                case [names, kind, key, *_] if names[0] not in "#@":
                    known.append(f"{kind} {key}")
    return tuple(known), tuple(revoked)


def _expand(path: str) -> str:
    return str(Path(path).expanduser()) if path else ""
