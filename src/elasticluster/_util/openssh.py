"""OpenSSH options for connecting to nodes, shared by the CLI, Ansible and generated configurations."""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from types import MappingProxyType

from elasticluster._util.proxy import translate_for_openssh
from elasticluster._util.remote import RemoteCommand
from elasticluster.exceptions import UsageError
from elasticluster.model import SshTarget

NO_FILES = ("-F", "none")
"""Options that make OpenSSH ignore the user and system configuration files.

Global settings such as ``RemoteCommand`` must not apply to nodes. The last ``-F`` takes precedence, so the
user's options must come after these.
"""

ENVIRONMENT: Mapping[str, str] = MappingProxyType({"SHELL": "/bin/sh"})
"""Environment overrides for OpenSSH and the programs that invoke it.

OpenSSH runs proxy commands with ``$SHELL``, which is ``nologin`` for many service accounts.
"""

NOTHING: Mapping[str, str] = MappingProxyType({})
UNATTENDED: Mapping[str, str] = MappingProxyType({"BatchMode": "yes", "ConnectTimeout": "10"})
"""Settings for non-interactive connections."""

CHEAP_KEY_EXCHANGE: Mapping[str, str] = MappingProxyType({"KexAlgorithms": "-sntrup761*"})
"""Turns off OpenSSH 9's default key exchange, which takes ten times the CPU time of the rest of a login.

Its post-quantum successor, ML-KEM, is cheap and stays enabled.
"""


def settings(
    target: SshTarget, known_hosts: str, gateway_settings: Mapping[str, str] = NOTHING
) -> dict[str, str]:
    """Return the ssh_config(5) settings for a node.

    The address, port and user are not included.

    Args:
        known_hosts: path of the cluster's known-hosts file.
        gateway_settings: extra settings for the connection to the node's gateway, if any.

    Raises:
        UsageError: OpenSSH cannot use a path.
    """
    result = {
        "HostKeyAlias": target.name,
        "StrictHostKeyChecking": "yes",
        "UserKnownHostsFile": quote_path(known_hosts),
        "GlobalKnownHostsFile": "/dev/null",
        "SendEnv": "LANG LC_*",  # forward the locale, as most default configurations do
    }
    if target.key_path:
        result |= {"IdentityFile": quote_path(target.key_path), "IdentitiesOnly": "yes"}
    if target.proxy_command:
        result["ProxyCommand"] = translate_for_openssh(target)
    elif target.via:
        result["ProxyCommand"] = build_proxy_command(target.via, known_hosts, gateway_settings)
    return result


def select_key_exchange(target: SshTarget) -> Mapping[str, str]:
    """Return the cheap key exchange for a direct connection to loopback, such as a container's port."""
    is_local = target.host in ("127.0.0.1", "::1") and not (target.proxy_command or target.via)
    return CHEAP_KEY_EXCHANGE if is_local else NOTHING


def has_slow_key_exchange(target: SshTarget) -> bool:
    """Return whether a login prefers ``sntrup761`` in the slow implementation of OpenSSH 9.0 to 9.8."""
    return not select_key_exchange(target) and bool(re.match(r"OpenSSH_9\.[0-8]\D", _read_version()))


@cache
def _read_version() -> str:
    try:
        return subprocess.run(["ssh", "-V"], capture_output=True, text=True, check=False).stderr
    except OSError:
        return ""


def connection_options(
    target: SshTarget,
    known_hosts: str,
    extra_settings: Mapping[str, str] = NOTHING,
    given: Sequence[str] = (),
) -> list[str]:
    """Return the OpenSSH command-line arguments for connecting to a node.

    Raises:
        UsageError: OpenSSH cannot use a path.
    """
    defaults = {"Port": str(target.port), **select_key_exchange(target)}
    generated = options({**defaults, **settings(target, known_hosts, extra_settings), **extra_settings})
    return [*NO_FILES, *given, *generated]


def build_ssh_options(
    target: SshTarget,
    known_hosts: str,
    extra_settings: Mapping[str, str] = NOTHING,
    given: Sequence[str] = (),
    program: str = "ssh",
) -> list[str]:
    """Return an ``ssh`` or ``sftp`` command line up to the destination."""
    return [program, *connection_options(target, known_hosts, extra_settings, given)]


def build_ssh_argv(
    target: SshTarget,
    known_hosts: str,
    extra_settings: Mapping[str, str] = NOTHING,
    command: RemoteCommand | None = None,
    *,
    given: Sequence[str] = (),
    gateway_settings: Mapping[str, str] | None = None,
) -> list[str]:
    """Return the command line that connects to a node.

    Args:
        given: options that take precedence over all settings.
        gateway_settings: the settings for the connection to the gateway; by default, `extra_settings`.
    """
    if target.via and gateway_settings is not None:
        proxy = build_proxy_command(target.via, known_hosts, gateway_settings)
        extra_settings = {**extra_settings, "ProxyCommand": proxy}
    argv = build_ssh_options(target, known_hosts, extra_settings, given)
    return [*argv, destination(target), *([command.encode()] if command else [])]


def share(socket: Path | str) -> dict[str, str]:
    """Return the settings that use a master's connection. If it has closed, ``ssh`` opens its own."""
    return {"ControlMaster": "no", "ControlPath": quote_path(str(socket))}


def options(values: Mapping[str, str]) -> list[str]:
    return [word for name, value in values.items() for word in ("-o", f"{name}={value}")]


def destination(target: SshTarget) -> str:
    return f"{target.user}@{target.host}"


def build_proxy_command(gateway: SshTarget, known_hosts: str, extra_settings: Mapping[str, str]) -> str:
    """Return the proxy command that goes through a gateway.

    ``ProxyJump`` cannot set the gateway's identity file, known_hosts file or host key alias.
    """
    arguments = shlex.join(connection_options(gateway, known_hosts, extra_settings))
    host = shlex.quote(destination(gateway))
    return f"ssh {escape_tokens(arguments)} -W '[%h]:%p' {escape_tokens(host)}"


def quote_path(path: str) -> str:
    """Quote a path for use in an OpenSSH setting, escaping ``%`` as ``%%``.

    Do not pass the result to ``-i``, which checks that the file exists before unescaping the path.

    Raises:
        UsageError: the path contains ``${``, which OpenSSH always expands.
    """
    if "${" in path:
        raise UsageError(
            f"OpenSSH cannot use the file {path}: it would expand `${{…}}` as a variable.",
            hint="Rename the file or directory, or choose another directory with `--storage`.",
        )
    escaped = path.replace("\\", "\\\\").replace('"', '\\"')
    return f'"{escape_tokens(escaped)}"'


def escape_tokens(path: str) -> str:
    """Escape ``%`` so that OpenSSH does not expand it as a token."""
    return path.replace("%", "%%")
