"""The tokens in a proxy command mean the same to us and to OpenSSH."""

from __future__ import annotations

import subprocess

import pytest

from elasticluster._util.proxy import expand_proxy_command, translate_for_openssh
from elasticluster.model import SshTarget

COMMANDS = {
    "%h %p %r %n %i": "10.0.0.7 2222 me node1 i-1",
    "%%": "%",
    "%%h %%%h": "%h %10.0.0.7",
    "date +%s": "date +%s",
    "100%": "100%",
}


def target(command: str) -> SshTarget:
    return SshTarget(
        name="node1",
        host="10.0.0.7",
        port=2222,
        user="me",
        key_path="",
        proxy_command=command,
        instance_id="i-1",
    )


@pytest.mark.parametrize(("command", "expected"), list(COMMANDS.items()))
def test_proxy_command_tokens_are_expanded(command: str, expected: str) -> None:
    assert expand_proxy_command(target(command)) == expected


@pytest.mark.parametrize(("command", "expected"), list(COMMANDS.items()))
def test_token_expansion_matches_openssh(command: str, expected: str) -> None:
    """The proxy command prints its expanded arguments to stderr before the connection fails."""
    telling = translate_for_openssh(target(f"sh -c 'printf %%s \"$1\" >&2' output '{command}'"))
    options = ["-F", "none", "-o", f"ProxyCommand={telling}", "-p", "2222", "-l", "me"]
    ssh = ["ssh", "-T", *options, "10.0.0.7"]
    ran = subprocess.run(ssh, capture_output=True, text=True, check=False, timeout=30)
    assert ran.stderr.startswith((f"{expected}kex_exchange", f"{expected}banner exchange"))
