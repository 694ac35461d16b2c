from __future__ import annotations

import shlex
from collections.abc import Callable, Sequence

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import UsageError
from elasticluster.model import SshTarget
from elasticluster.ssh.client import sftp_command, ssh_command

Command = Callable[[SshTarget, str, Sequence[str]], list[str]]

TARGET = SshTarget(name="compute001", host="127.0.0.1", port=32768, user="debian", key_path="/k")
OURS = (
    "-o Port=32768 -o 'KexAlgorithms=-sntrup761*' -o HostKeyAlias=compute001 "
    "-o StrictHostKeyChecking=yes -o 'UserKnownHostsFile=\"/h\"' "
    "-o GlobalKnownHostsFile=/dev/null -o 'SendEnv=LANG LC_*' -o 'IdentityFile=\"/k\"' -o IdentitiesOnly=yes"
)


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ("", f"ssh -F none {OURS} debian@127.0.0.1"),
        ("hostname -f", f"ssh -F none {OURS} debian@127.0.0.1 -- hostname -f"),
        ("-v -A", f"ssh -F none -v -A {OURS} debian@127.0.0.1"),
        ("-vA hostname", f"ssh -F none -v -A {OURS} debian@127.0.0.1 -- hostname"),
        ("-L 8080:localhost:80 -N", f"ssh -F none -L 8080:localhost:80 -N {OURS} debian@127.0.0.1"),
        (
            "-oBatchMode=yes -l root id -u",
            f"ssh -F none -o BatchMode=yes -l root {OURS} debian@127.0.0.1 -- id -u",
        ),
        ("-t -- -odd", f"ssh -F none -t {OURS} debian@127.0.0.1 -- -odd"),
        ("ls -l '*.txt'", f"ssh -F none {OURS} debian@127.0.0.1 -- ls -l '*.txt'"),
    ],
)
def test_ssh_options_come_first_and_the_command_last(given: str, expected: str) -> None:
    assert ssh_command(TARGET, "/h", shlex.split(given)) == shlex.split(expected)


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ("", f"sftp -F none {OURS} debian@127.0.0.1"),
        ("-b batch", f"sftp -F none -b batch {OURS} debian@127.0.0.1"),
        ("-r data/in", f"sftp -F none -r {OURS} debian@127.0.0.1:data/in"),
        ("'/my data'", f"sftp -F none {OURS} 'debian@127.0.0.1:/my data'"),
    ],
)
def test_sftp_options_come_first_and_path_is_appended_to_destination(given: str, expected: str) -> None:
    assert sftp_command(TARGET, "/h", shlex.split(given)) == shlex.split(expected)


def test_ipv6_address_is_bracketed_for_sftp_only() -> None:
    target = SshTarget(name="a", host="2001:db8::1", port=22, user="me", key_path="")
    assert ssh_command(target, "/h")[-1] == "me@2001:db8::1"
    assert sftp_command(target, "/h", ["x"])[-1] == "me@[2001:db8::1]:x"


def test_identity_options_are_omitted_without_a_key() -> None:
    target = SshTarget(name="a", host="10.0.0.1", port=22, user="me", key_path="")
    assert not [word for word in ssh_command(target, "/h") if word.startswith("Identit")]


def test_proxy_command_is_passed_to_openssh() -> None:
    target = SshTarget(
        name="a", host="10.0.0.1", port=22, user="me", key_path="", proxy_command="gate %h:%p %r %n 9%% %s"
    )
    assert "ProxyCommand=gate %h:%p %r a 9%% %%s" in sftp_command(target, "/h")


@pytest.mark.parametrize(
    ("command", "given", "message"),
    [
        (ssh_command, ["-Z"], ["-Z"]),
        (ssh_command, ["-p"], ["-p"]),
        (sftp_command, ["-t"], ["-t"]),
        (sftp_command, ["a", "b"], ["2", "b"]),
    ],
)
def test_invalid_openssh_arguments_are_rejected(
    command: Command, given: list[str], message: list[str], snapshot: Snapshot
) -> None:
    with pytest.raises(UsageError) as caught:
        command(TARGET, "/h", given)
    assert caught.value.message == snapshot(*message)
