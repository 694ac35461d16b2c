"""Build OpenSSH command lines and configuration for users, and Paramiko clients for the Python API."""

from __future__ import annotations

import contextlib
import getopt
import logging
import os
import socket
import subprocess
import weakref
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, TypeAlias

from elasticluster._util import openssh
from elasticluster._util.openssh import build_ssh_argv, build_ssh_options, settings
from elasticluster._util.proxy import expand_proxy_command
from elasticluster._util.subprocesses import child
from elasticluster.exceptions import UsageError
from elasticluster.model import SshTarget
from elasticluster.ssh.errors import UnreachableError
from elasticluster.ssh.hostkeys import place, read_known_hosts
from elasticluster.ssh.runner import Runner

if TYPE_CHECKING:
    import paramiko

_FindSocket: TypeAlias = Callable[[SshTarget], Path | None]

_SSH_OPTIONS = "1246AaB:b:Cc:D:E:e:F:fGgI:i:J:Kkl:L:m:MNnO:o:P:p:Q:qR:S:sTtVvW:w:XxYy"
_SFTP_OPTIONS = "1246AaB:b:Cc:D:F:fhi:J:l:No:P:pqR:rS:s:vX:"
"""getopt strings for ``ssh`` and ``sftp``, from the OpenSSH 9.9 manual pages."""

_SESSION_OPTIONS = {"ssh": {"-n", "-q", "-T", "-t"}, "sftp": {"-a", "-b", "-f", "-p", "-q", "-r"}}
"""The options that work on a connection that was opened without them."""

_MAX_SHARED_COMMAND = 4096
"""In bytes. On macOS, ``ssh`` fails on a shared connection if the command nearly fills an 8 KiB buffer."""

_EXPLICIT_DEFAULTS = {
    "ProxyCommand": "none",  # also disables ProxyJump
    "ControlPath": "none",  # a path without the port or gateway could reuse another node's connection
    "AddressFamily": "any",
    "PubkeyAuthentication": "yes",
    "PreferredAuthentications": "publickey,keyboard-interactive,password",
    "UpdateHostKeys": "no",
    "RemoteCommand": "none",
    "RequestTTY": "auto",
    "PermitLocalCommand": "no",  # local output would be mixed with the node's
}
"""Set in every block to override a later ``Host *`` in the user's configuration.

Use only options that OpenSSH 8.0 supports: one unknown option invalidates the whole file.
"""

_KEY_TYPES = ("ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521")
"""The host key types that Paramiko prefers to RSA. Negotiating one that is not pinned causes a mismatch."""

_log, _paramiko_log = logging.getLogger(__name__), logging.getLogger(f"{__name__}.paramiko")
_paramiko_log.addFilter(lambda _: _log.isEnabledFor(logging.DEBUG))  # it logs each failure's traceback


def ssh_command(
    target: SshTarget, known_hosts: str, args: Sequence[str] = (), *, reuse: _FindSocket | None = None
) -> list[str]:
    """Return the command line that opens a shell on a node, or runs a command there.

    Args:
        args: ``ssh`` options, which override the defaults, followed by an optional command.
        reuse: returns the socket of an open connection. It is called only if the options allow using one.
    """
    options, command = _split_options("ssh", args, _SSH_OPTIONS)
    if len(os.fsencode(" ".join(command))) > _MAX_SHARED_COMMAND:
        reuse = None
    argv = build_ssh_argv(target, known_hosts, given=[*options, *_share("ssh", options, target, reuse)])
    return [*argv, "--", *command] if command else argv


def sftp_command(
    target: SshTarget,
    known_hosts: str,
    args: Sequence[str] = (),
    *,
    batch: bool = False,
    reuse: _FindSocket | None = None,
) -> list[str]:
    """Return the command line that opens a file-transfer session with a node.

    Args:
        args: ``sftp`` options, followed by at most one remote path.
        batch: stop and fail at the first failed command on standard input.
        reuse: as for :func:`ssh_command`.
    """
    options, paths = _split_options("sftp", args, _SFTP_OPTIONS)
    if batch and "-b" not in options:
        options += ["-b", "-"]
    if len(paths) > 1:
        raise UsageError(
            f"sftp takes at most one remote path, got {len(paths)}: {' '.join(paths)}.",
            hint="To run several commands, pass them on standard input or with `-b FILE`.",
        )
    host = f"[{target.host}]" if ":" in target.host else target.host
    remote = f"{target.user}@{host}" + (f":{paths[0]}" if paths else "")
    return [
        *build_ssh_options(
            target, known_hosts, given=[*options, *_share("sftp", options, target, reuse)], program="sftp"
        ),
        remote,
    ]


def _share(program: str, given: Sequence[str], target: SshTarget, reuse: _FindSocket | None) -> list[str]:
    """Return the options that use an open connection, if there is one and the user's options allow it."""
    flags = {word for word in given if word.startswith("-") and word != "-"}
    socket = reuse(target) if reuse and flags <= _SESSION_OPTIONS[program] else None
    return openssh.options(openssh.share(socket)) if socket else []


def _split_options(program: str, args: Sequence[str], optstring: str) -> tuple[list[str], list[str]]:
    """Split `args` into options and positional arguments."""
    try:
        found, rest = getopt.getopt(list(args), optstring)
    except getopt.GetoptError as exc:
        raise UsageError(f"{program}: {exc.msg}.", hint=f"See `man {program}` for its options.") from exc
    return [word for option, value in found for word in (option, value) if word], rest


def config_block(target: SshTarget, known_hosts: str, aliases: Sequence[str]) -> str:
    """Return an ssh_config ``Host`` block with the settings that ElastiCluster uses for a node."""
    endpoint = {"HostName": target.host.replace("%", "%%"), "Port": str(target.port), "User": target.user}
    values = endpoint | _EXPLICIT_DEFAULTS | settings(target, known_hosts)
    for name, value in values.items():
        if "\n" in value:
            raise UsageError(
                f"The {name} setting of node {target.name} contains a newline, "
                "which is not allowed in an OpenSSH configuration file."
            )
    lines = [f"    {name} {value}" for name, value in values.items()]
    return "\n".join([f"Host {' '.join(aliases)}", *lines, ""])


def paramiko_client(target: SshTarget, known_hosts: str | None = None) -> paramiko.SSHClient | None:
    """Log in to a node. If no host key is pinned, any host key is accepted.

    Args:
        known_hosts: path of a file with additional pinned host keys.

    Returns:
        a connected client that the caller must close, or None on failure (the reason is logged).
    """
    import paramiko

    class Client(paramiko.SSHClient, paramiko.MissingHostKeyPolicy):
        def missing_host_key(self, _client: object, _hostname: str, key: paramiko.PKey) -> None:
            if pinned and f"{key.get_name()} {key.get_base64()}" not in pinned:
                raise paramiko.SSHException("it presented a host key that is not pinned")

        def close(self) -> None:
            super().close()
            stack.close()

    if known_hosts is not None:
        target = _add_host_keys(target, read_known_hosts(known_hosts))
    client, stack, pinned = Client(), contextlib.ExitStack(), target.host_keys
    weakref.finalize(client, stack.close)
    client.set_missing_host_key_policy(client)
    client.set_log_channel(_paramiko_log.name)
    try:
        client.connect(
            target.host,
            username=target.user,
            pkey=_load_key(target, stack),
            sock=_open_socket(target, stack),
            allow_agent=not target.key_path,
            look_for_keys=False,
            timeout=target.timeout,
            auth_timeout=target.timeout,
            disabled_algorithms={"keys": [kind for kind in _KEY_TYPES if pinned and kind not in str(pinned)]},
        )
    except (UnreachableError, paramiko.SSHException, EOFError, OSError) as error:
        _log.info("Cannot log in to node %s: %s", target.name, error)
        client.close()
        return None
    return client


def _open_socket(target: SshTarget, stack: contextlib.ExitStack) -> socket.socket:
    if not target.proxy_command:
        return stack.enter_context(stack.enter_context(Runner()).open_socket(target))
    near, far = map(stack.enter_context, socket.socketpair())
    with far:
        command = ["/bin/sh", "-c", f"exec {expand_proxy_command(target)}"]
        stack.enter_context(child(command, stdin=far, stdout=far, stderr=subprocess.DEVNULL))
    return near


def _load_key(target: SshTarget, stack: contextlib.ExitStack) -> paramiko.PKey | None:
    """Load the private key. If the file is encrypted or holds a public key, find the key in the SSH agent."""
    import paramiko

    with contextlib.suppress(Exception):  # the type depends on the file's format
        return paramiko.PKey.from_path(target.key_path)
    files = map(Path, (target.key_path, target.public_key_path, f"{target.key_path}.pub"))
    public_keys = b" ".join(file.read_bytes() for file in files if file.is_file())
    agent = stack.enter_context(contextlib.closing(paramiko.Agent()))
    return next((key for key in agent.get_keys() if key.get_base64().encode() in public_keys), None)


def _add_host_keys(target: SshTarget, known: Mapping[str, tuple[str, ...]]) -> SshTarget:
    """Add the matching known-hosts keys to a target and its gateway."""
    found = (*known.get(target.name, ()), *known.get(place(target.host, target.port), ()))
    via = _add_host_keys(target.via, known) if target.via else None
    return replace(target, host_keys=(*target.host_keys, *found), via=via)
