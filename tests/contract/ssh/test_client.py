"""Run the generated command lines with real OpenSSH clients and servers."""

from __future__ import annotations

import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ReadinessError
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeRecord, NodeSpec, NodeState
from elasticluster.ssh.client import paramiko_client, sftp_command, ssh_command
from elasticluster.ssh.hostkeys import write_known_hosts
from elasticluster.ssh.probe import SshProber
from elasticluster.state.store import DiskStore

OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"


@pytest.fixture
def known_hosts(server: Any, tmp_path: Path) -> Path:
    path = tmp_path / "known_hosts"
    path.write_text(f"compute001 {server.host_key}\n")
    return path


def run(command: list[str], text: str = "") -> subprocess.CompletedProcess[str]:
    quiet = [command[0], "-o", "BatchMode=yes", *command[1:]]
    return subprocess.run(quiet, input=text, capture_output=True, check=False, text=True, timeout=30)


@pytest.mark.parametrize("flag", "4aCgknqTvxy")
def test_ssh_flag_does_not_consume_the_command(server: Any, known_hosts: Path, flag: str) -> None:
    assert run(ssh_command(server.target(), str(known_hosts), [f"-{flag}", "echo", "hi"])).stdout == "hi\n"


@pytest.mark.parametrize(
    ("route", "is_offered"),
    [
        ({"host": "127.0.0.1"}, False),
        ({"host": "node.invalid"}, True),
        ({"host": "127.0.0.1", "proxy_command": "false"}, True),
    ],
)
def test_slow_key_exchange_is_skipped_only_for_nodes_on_this_computer(server, known_hosts, route, is_offered):
    command = ssh_command(replace(server.target(), **route), str(known_hosts), ["-G"])  # does not connect
    assert ("sntrup761" in run(command).stdout) == is_offered


def test_ssh_runs_command_and_returns_exit_status(server: Any, known_hosts: Path) -> None:
    done = run(ssh_command(server.target(), str(known_hosts), ["echo", "a b;", "exit", "3"]))
    assert (done.stdout, done.returncode) == ("a b\n", 3)


def test_ssh_reads_commands_from_standard_input(server: Any, known_hosts: Path) -> None:
    done = run(ssh_command(server.target(), str(known_hosts), ["-T"]), "echo one\necho two\n")
    assert done.stdout == "one\ntwo\n"


def test_ssh_rejects_changed_host_key(server: Any, known_hosts: Path) -> None:
    known_hosts.write_text(f"compute001 {OTHER_KEY}\n")
    done = run(ssh_command(server.target(), str(known_hosts), ["true"]))
    assert done.returncode == 255
    assert "HOST IDENTIFICATION HAS CHANGED" in done.stderr


def test_user_ssh_options_take_precedence(server: Any, known_hosts: Path) -> None:
    known_hosts.write_text("")
    options = ["-oStrictHostKeyChecking=no", "-oUserKnownHostsFile=/dev/null", "true"]
    assert run(ssh_command(server.target(), str(known_hosts), options)).returncode == 0


def test_custom_ssh_config_file_is_read(server: Any, known_hosts: Path, user_configuration: Path) -> None:
    done = run(ssh_command(server.target(), str(known_hosts), ["-F", str(user_configuration), "true"]))
    assert done.stderr.startswith(f"{user_configuration}: line 1: Bad configuration option: nosuchsetting\n")


def test_proxy_command_needs_no_login_shell(server: Any, relay: str, tmp_path: Path) -> None:
    spec = NodeSpec(kind="compute", image_id="debian-13", image_user=server.user, flavor="small")
    node = NodeRecord(
        name="compute001",
        spec=spec,
        state=NodeState.READY,
        instance_id="m-1",
        public_ip="node.invalid",
        ssh_port=server.port,
        host_keys=(server.host_key,),
    )
    cluster = ClusterRecord(
        uuid="11111111-2222-3333-4444-555555555555",
        name="slurm",
        template="slurm",
        cloud=ComponentRef(type="docker"),
        setup=ComponentRef(type="ansible"),
        login=Login(user_key_private=str(server.key), proxy_command=relay),
        kinds=("compute",),
        nodes=(node,),
    )
    store = DiskStore(tmp_path)
    store.save(cluster)
    write_known_hosts(cluster, store.known_hosts_path("slurm"))
    command = [sys.executable, "-m", "elasticluster", "-s", str(tmp_path), "ssh", "slurm", "--", "echo hello"]
    environment = {**os.environ, "HOME": str(tmp_path), "SHELL": "/bin/false"}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False, timeout=60)
    assert (done.stdout, done.returncode) == ("hello\n", 0), done.stderr


@pytest.mark.parametrize("name", ["with blank", "100%h", 'quo"te', "back\\slash", "UPPER"])
def test_ssh_accepts_special_characters_in_key_paths_and_uppercase_node_names(
    server: Any, tmp_path: Path, name: str
) -> None:
    directory = tmp_path / name
    directory.mkdir()
    (directory / "key").write_bytes(server.key.read_bytes())
    (directory / "key").chmod(0o600)
    (directory / "hosts").write_text(f"Compute-A001 {server.host_key}\n")
    target = server.target("Compute-A001", key_path=str(directory / "key"))
    done = run(ssh_command(target, str(directory / "hosts"), ["true"]))
    assert (done.stderr, done.returncode) == ("", 0)


def test_sftp_transfers_both_ways(server: Any, known_hosts: Path, tmp_path: Path) -> None:
    (tmp_path / "here").write_text("data")
    batch = f"put {tmp_path}/here {tmp_path}/there\nget {tmp_path}/there {tmp_path}/back\n"
    done = run(sftp_command(server.target(), str(known_hosts)), batch)
    assert (done.returncode, (tmp_path / "back").read_text()) == (0, "data")


def test_sftp_downloads_a_remote_file_given_as_an_argument(
    server: Any, known_hosts: Path, tmp_path: Path
) -> None:
    (tmp_path / "there").write_text("data")
    command = sftp_command(server.target(), str(known_hosts), [str(tmp_path / "there")])
    (tmp_path / "here").mkdir()
    subprocess.run(command, check=True, cwd=tmp_path / "here", capture_output=True)
    assert (tmp_path / "here" / "there").read_text() == "data"


@pytest.mark.lowest_versions
def test_paramiko_client_runs_commands(server: Any) -> None:
    client = paramiko_client(server.target(host_keys=(server.host_key,)))
    assert client
    with client:
        _, out, _ = client.exec_command("echo hello")
        assert out.read() == b"hello\n"


def test_paramiko_client_reads_known_hosts_file(server: Any, known_hosts: Path) -> None:
    client = paramiko_client(server.target(host_keys=(OTHER_KEY,)), str(known_hosts))
    assert client
    client.close()


@pytest.mark.parametrize(
    "changes",
    [{"host_keys": (OTHER_KEY,)}, {"user": "nobody-here"}, {"key_path": "/nowhere"}],
)
def test_paramiko_client_is_none_on_failure(server: Any, changes: dict[str, object]) -> None:
    assert paramiko_client(server.target(**changes)) is None


def test_paramiko_client_is_none_if_port_is_closed(server: Any, closed_port: int) -> None:
    assert paramiko_client(server.target(port=closed_port)) is None


def test_output_method_returns_only_the_stdout_of_the_remote_command(server: Any) -> None:
    command = "cat; printf 'a b\\n'; echo noise >&2"
    target = server.target(host_keys=(server.host_key,))
    assert SshProber().output(target, command, 30) == "a b\n"


@pytest.mark.parametrize(
    ("command", "seconds", "changes", "said"),
    [
        ("echo first >&2; echo last words >&2; exit 3", 30, {}, ["compute001", "words"]),
        ("exit 3", 30, {}, ["compute001", "3"]),
        ("exec sleep 600", 2.5, {}, ["compute001", "2.5"]),
        ("true", 30, {"key_path": "/nowhere"}, ["No such file or directory", "compute001", "/nowhere"]),
    ],
    ids=["words", "status", "time", "login"],
)
def test_output_method_reports_why_the_command_failed(
    server: Any, command: str, seconds: float, changes: dict[str, str], said: list[str], snapshot: Snapshot
) -> None:
    with pytest.raises(ReadinessError) as caught:
        SshProber().output(server.target(host_keys=(server.host_key,), **changes), command, seconds)
    assert caught.value.message == snapshot(*said)
