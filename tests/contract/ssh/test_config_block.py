"""OpenSSH accepts `ssh-config` blocks and treats them like the generated command lines."""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import UsageError
from elasticluster.model import SshTarget
from elasticluster.ssh.client import config_block, ssh_command

OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"
TARGET = SshTarget(name="compute001", host="127.0.0.1", port=32768, user="debian", key_path="/k")
GATEWAY = SshTarget(
    name="frontend001", host="fe80::1%eth0", port=2222, user="me", key_path='/it\'s/100%h/a "key"'
)

FOR_ALL_HOSTS = """
Host *
    User nobody-here
    Port 1
    ProxyJump nowhere.invalid
    ControlMaster auto
    ControlPath ~/.ssh/same-for-all
    AddressFamily inet6
    PubkeyAuthentication no
    PreferredAuthentications password
    UpdateHostKeys yes
    RemoteCommand echo not the command
    RequestTTY force
    PermitLocalCommand yes
    LocalCommand echo noise
"""


def effective_settings(*argv: str) -> dict[str, list[str]]:
    """Return OpenSSH's effective settings for a command line and configuration."""
    done = subprocess.run(["ssh", "-G", *argv], capture_output=True, text=True, check=True)
    found: dict[str, list[str]] = {}
    for line in done.stdout.splitlines():
        name, _, value = line.partition(" ")
        found.setdefault(name, []).append(value)
    return found


@pytest.mark.parametrize(
    "target",
    [
        TARGET,
        SshTarget(name="a", host="2001:db8::1", port=22, user="me", key_path=""),
        SshTarget(name="a", host="fe80::1%eth0", port=22, user="me", key_path="/with blank/100%h/k"),
        SshTarget(
            name="a",
            host="10.0.0.1",
            port=22,
            user="me",
            key_path="/k",
            proxy_command="gate %h:%p %n 9%% '%s'",
        ),
        SshTarget(name="a", host="10.0.0.1", port=22, user="me", key_path="/k", via=GATEWAY),
    ],
    ids=["local", "IPv6, no key", "scope, odd path", "proxy", "gateway"],
)
@pytest.mark.parametrize("known_hosts", ["/h", '/with "quotes"/and blanks/100%n'])
@pytest.mark.parametrize("alias", ["slurm", "Slurm_13.04+x-compute001"])
def test_config_block_is_equivalent_to_ssh_command_line(
    target: SshTarget, known_hosts: str, alias: str, tmp_path: Path
) -> None:
    (tmp_path / "config").write_text(config_block(target, known_hosts, [alias, "other"]))
    by_file = effective_settings("-F", str(tmp_path / "config"), alias)
    by_line = effective_settings("-F", "none", *ssh_command(target, known_hosts)[1:])
    for found in (by_file, by_line):
        found.pop("host", None)  # the name that was given
        found.pop("preferredauthentications", None)  # not shown where it is the default
        found.pop("kexalgorithms")  # an optimization that other readers of the file may not understand
    assert by_file == by_line
    assert by_file["hostkeyalias"] == [target.name]


@pytest.fixture
def config(server: Any, tmp_path: Path) -> Path:
    """Return a configuration file for a running server, at a path that needs quoting."""
    folder = tmp_path / "100% odd"
    folder.mkdir()
    (folder / "hosts").write_text(f"compute001 {server.host_key}\n")
    path = folder / "ssh.conf"
    path.write_text(config_block(server.target(), str(folder / "hosts"), ["slurm-compute001", "compute001"]))
    return path


def run(*argv: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)


@pytest.mark.parametrize("alias", ["slurm-compute001", "compute001"])
def test_ssh_logs_in_with_each_alias(config: Path, alias: str) -> None:
    done = run("ssh", "-o", "BatchMode=yes", "-F", str(config), alias, "echo hello; exit 3")
    assert (done.stdout, done.returncode) == ("hello\n", 3)


def test_users_wildcard_host_settings_do_not_override_the_included_cluster_config(
    config: Path, tmp_path: Path
) -> None:
    outer = tmp_path / "config"
    outer.write_text(f'Include "{config}"\n\n{FOR_ALL_HOSTS}')
    assert "proxyjump" not in effective_settings("-F", str(outer), "slurm-compute001")  # else do not even try
    (tmp_path / "here").write_text("data")
    ssh, scp = ([program, "-o", "BatchMode=yes", "-F", str(outer)] for program in ("ssh", "scp"))
    done = run(*ssh, "slurm-compute001", "echo hello")
    assert (done.stdout, done.returncode) == ("hello\n", 0), done.stderr
    done = run(*scp, "-q", f"{tmp_path}/here", f"slurm-compute001:{tmp_path}/there")
    assert (done.stderr, done.returncode) == ("", 0)


def test_scp_copies_both_ways(config: Path, tmp_path: Path) -> None:
    (tmp_path / "here").write_text("data")
    remote = f"slurm-compute001:{tmp_path}/there"
    for source, target in ((f"{tmp_path}/here", remote), (remote, f"{tmp_path}/back")):
        done = run("scp", "-q", "-o", "BatchMode=yes", "-F", str(config), source, target)
        assert (done.returncode, done.stderr) == (0, "")
    assert (tmp_path / "back").read_text() == "data"


def test_changed_host_key_is_rejected(config: Path) -> None:
    config.with_name("hosts").write_text(f"compute001 {OTHER_KEY}\n")
    done = run("ssh", "-o", "BatchMode=yes", "-F", str(config), "compute001", "true")
    assert done.returncode == 255
    assert "HOST IDENTIFICATION HAS CHANGED" in done.stderr


def test_multiline_value_is_rejected(snapshot: Snapshot) -> None:
    target = SshTarget(name="a", host="h", port=22, user="me", key_path="", proxy_command="x\nHost *")
    with pytest.raises(UsageError) as caught:
        config_block(target, "/h", ["a"])
    assert caught.value.message == snapshot("ProxyCommand", "OpenSSH")
