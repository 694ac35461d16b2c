"""Gateway connections from the prober, Paramiko and OpenSSH."""

from __future__ import annotations

import resource
import socket
import subprocess
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.leftovers import nothing_left_over
from tests.support.snapshots import Snapshot

from elasticluster._util import openssh
from elasticluster._util.pool import run_all
from elasticluster._util.subprocesses import child
from elasticluster.model import Layer, ProbeResult, SshTarget
from elasticluster.ssh.client import config_block, paramiko_client, sftp_command, ssh_command
from elasticluster.ssh.hostkeys import fingerprint
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner

pytestmark = pytest.mark.integration

OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"


@pytest.fixture(scope="module")
def gateway_server(start_server: Any) -> Any:
    """A server that drops new connections while two others are authenticating."""
    return start_server(startups="2")


@pytest.fixture
def gateway(gateway_server: Any) -> SshTarget:
    target: SshTarget = gateway_server.target("frontend001", host_keys=(gateway_server.host_key,))
    return target


@pytest.fixture
def inner(server: Any, gateway: SshTarget) -> SshTarget:
    target: SshTarget = server.target(host_keys=(server.host_key,), via=gateway)
    return target


@pytest.fixture
def known_hosts(server: Any, gateway_server: Any, tmp_path: Path) -> str:
    """A known-hosts file for both servers, at a path that needs quoting."""
    folder = tmp_path / '100%h "odd" $HOME'
    folder.mkdir()
    path = folder / "it's hosts"
    path.write_text(f"frontend001 {gateway_server.host_key}\ncompute001 {server.host_key}\n")
    return str(path)


@pytest.fixture(autouse=True)
def check_for_leaks() -> Iterator[None]:
    with nothing_left_over(pipes=False):  # the servers' watchdogs have some
        yield


def failure_of(target: SshTarget) -> tuple[Layer, str]:
    failure = SshProber().probe([target])[target.name].failure
    assert failure
    return failure.layer, failure.message


# -- the prober --------------------------------------------------------------------------------------


def test_node_is_reachable_through_gateway(inner: SshTarget, server: Any) -> None:
    found = SshProber().probe([inner, replace(inner, name="compute002", host_keys=())])
    assert found == dict.fromkeys(["compute001", "compute002"], ProbeResult(host_keys=(server.host_key,)))
    assert Runner().presents_pinned_key(inner)


@pytest.fixture(scope="module")
def default_gateway(start_server: Any) -> SshTarget:
    server = start_server(startups="10")
    target: SshTarget = server.target(host_keys=(server.host_key,), timeout=60)
    return target


def test_concurrent_commands_do_not_overload_the_gateway(
    inner: SshTarget, default_gateway: SshTarget
) -> None:
    target = replace(inner, via=default_gateway, timeout=60)
    outputs = run_all(lambda _: SshProber().output(target, "echo done", 60), range(16), 16)
    assert outputs == ["done\n"] * 16


def test_many_nodes_share_one_connection_to_the_gateway(inner: SshTarget, gateway_server: Any) -> None:
    before = gateway_server.logins
    targets = [replace(inner, name=f"compute{number:03d}", timeout=30) for number in range(20)]
    found = SshProber().probe(targets)
    assert [result.failure for result in found.values()] == [None] * 20
    assert gateway_server.logins == before + 1


@pytest.mark.full
def test_hundreds_of_nodes_are_probed_through_one_gateway(inner: SshTarget) -> None:
    targets = [replace(inner, name=f"compute{number:03d}", timeout=60) for number in range(250)]
    found = SshProber().probe(targets)
    assert [result.failure for result in found.values()] == [None] * 250


def test_gateway_and_the_nodes_behind_it_are_probed_together(inner: SshTarget, gateway: SshTarget) -> None:
    found = SshProber().probe([inner, gateway])
    assert {name: result.failure for name, result in found.items()} == {
        "compute001": None,
        "frontend001": None,
    }


def test_unreachable_gateway_fails_all_nodes_behind_it(
    inner: SshTarget, gateway: SshTarget, closed_port: int, snapshot: Snapshot
) -> None:
    closed = replace(gateway, port=closed_port)
    targets = [replace(inner, name=f"compute{number:03d}", via=closed) for number in range(50)]
    found = SshProber().probe(targets)
    failures = {(failure.layer, failure.message) for result in found.values() if (failure := result.failure)}
    assert list(failures) == [(Layer.GATEWAY, snapshot("frontend001", f"127.0.0.1:{closed_port}"))]
    assert not Runner().presents_pinned_key(targets[0])


def test_silent_gateway_is_not_tried_again_for_each_batch_of_nodes(
    inner: SshTarget, gateway: SshTarget
) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        silent = replace(gateway, port=listener.getsockname()[1], timeout=1)
        found = SshProber().probe([replace(inner, name=f"compute{n}", via=silent) for n in range(100)])
        assert {result.failure.layer for result in found.values()} == {Layer.GATEWAY}
        listener.settimeout(0)
        listener.accept()[0].close()
        with pytest.raises(BlockingIOError):
            listener.accept()


def test_unknown_gateway_host_key_is_not_trusted_on_first_use(
    inner: SshTarget, gateway: SshTarget, snapshot: Snapshot
) -> None:
    assert failure_of(replace(inner, via=replace(gateway, host_keys=()))) == (
        Layer.GATEWAY,
        snapshot("frontend001", f"127.0.0.1:{gateway.port}"),
    )


def test_gateway_host_key_mismatch_is_reported(
    inner: SshTarget, gateway: SshTarget, gateway_server: Any, snapshot: Snapshot
) -> None:
    assert failure_of(replace(inner, via=replace(gateway, host_keys=(OTHER_KEY,)))) == (
        Layer.GATEWAY,
        snapshot(
            "frontend001",
            f"127.0.0.1:{gateway.port}",
            fingerprint(gateway_server.host_key),
            fingerprint(OTHER_KEY),
        ),
    )


def test_unknown_gateway_user_is_reported(inner: SshTarget, gateway: SshTarget, snapshot: Snapshot) -> None:
    layer, message = failure_of(replace(inner, via=replace(gateway, user="nobody-here")))
    assert layer is Layer.GATEWAY
    assert message == snapshot("frontend001", f"127.0.0.1:{gateway.port}", "nobody-here", gateway.key_path)


def test_disabled_gateway_forwarding_is_reported(
    start_server: Any, inner: SshTarget, snapshot: Snapshot
) -> None:
    strict = start_server("AllowTcpForwarding no")
    via = strict.target("frontend001", host_keys=(strict.host_key,))
    assert failure_of(replace(inner, via=via)) == (
        Layer.GATEWAY,
        snapshot("frontend001", f"127.0.0.1:{inner.port}", "AllowTcpForwarding"),
    )


def test_node_unreachable_from_gateway_is_reported(
    inner: SshTarget, closed_port: int, snapshot: Snapshot
) -> None:
    assert failure_of(replace(inner, port=closed_port)) == (
        Layer.TIMED_OUT,
        snapshot("frontend001", f"127.0.0.1:{closed_port}"),
    )


def test_unresponsive_node_times_out(inner: SshTarget, silent: int, snapshot: Snapshot) -> None:
    layer, message = failure_of(replace(inner, port=silent, timeout=1))
    assert layer is Layer.TIMED_OUT
    assert message == snapshot("frontend001", f"127.0.0.1:{silent}", "1")


def test_nodes_that_drop_packets_do_not_use_up_the_open_files_of_the_gateway(
    inner: SshTarget, default_gateway: SshTarget, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`ssh` keeps a forwarded connection's files until the gateway gives up, which takes minutes."""
    monkeypatch.setattr(openssh, "_read_version", lambda: "OpenSSH_10.0p2")
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    with (
        socket.create_server(("127.0.0.1", 0), backlog=0) as listener,
        socket.create_connection(listener.getsockname()),  # fills the backlog
        Runner() as runner,
    ):
        dead = replace(inner, via=default_gateway, port=listener.getsockname()[1], timeout=0.3)
        resource.setrlimit(resource.RLIMIT_NOFILE, (256, limits[1]))  # as on macOS
        try:
            SshProber(runner).probe([replace(dead, name=f"compute{n}") for n in range(96)])
            found = SshProber(runner).probe([replace(inner, via=default_gateway, timeout=10)])
        finally:
            resource.setrlimit(resource.RLIMIT_NOFILE, limits)
    assert found["compute001"].failure is None


def test_node_host_key_mismatch_is_reported(inner: SshTarget, server: Any, snapshot: Snapshot) -> None:
    assert failure_of(replace(inner, host_keys=(OTHER_KEY,))) == (
        Layer.HOST_KEY,
        snapshot(
            "frontend001",
            f"127.0.0.1:{inner.port}",
            fingerprint(server.host_key),
            fingerprint(OTHER_KEY),
            "compute001",
        ),
    )
    assert not Runner().presents_pinned_key(replace(inner, host_keys=(OTHER_KEY,)))


# -- programs ----------------------------------------------------------------------------------------


def test_client_runs_commands_through_gateway(inner: SshTarget) -> None:
    client = paramiko_client(inner)
    assert client
    with client:
        _, out, _ = client.exec_command("echo hello")
        assert out.read() == b"hello\n"


def test_client_reads_gateway_key_from_known_hosts(inner: SshTarget, known_hosts: str) -> None:
    assert inner.via
    unknown = replace(inner, host_keys=(), via=replace(inner.via, host_keys=()))
    assert paramiko_client(unknown) is None
    client = paramiko_client(unknown, known_hosts)
    assert client
    client.close()


def run(argv: list[str], **changes: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False, **changes)


def test_ssh_goes_through_the_gateway(inner: SshTarget, known_hosts: str) -> None:
    done = run(ssh_command(inner, known_hosts, ["-o", "BatchMode=yes", "echo", "hello;", "exit", "3"]))
    assert (done.stdout, done.returncode) == ("hello\n", 3)


def test_ssh_verifies_gateway_host_key(inner: SshTarget, server: Any, tmp_path: Path) -> None:
    hosts = tmp_path / "hosts"
    hosts.write_text(f"frontend001 {OTHER_KEY}\ncompute001 {server.host_key}\n")
    done = run(ssh_command(inner, str(hosts), ["-o", "BatchMode=yes", "true"]))
    assert done.returncode == 255
    assert "HOST IDENTIFICATION HAS CHANGED" in done.stderr


def test_sftp_goes_through_the_gateway(inner: SshTarget, known_hosts: str, tmp_path: Path) -> None:
    (tmp_path / "here").write_text("data")
    argv = sftp_command(inner, known_hosts, ["-b", "-"])
    done = run(argv, input=f"put {tmp_path}/here {tmp_path}/there\n")
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "there").read_text() == "data"


def test_ssh_config_block_connects_through_gateway(
    inner: SshTarget, known_hosts: str, tmp_path: Path
) -> None:
    config = tmp_path / "ssh.conf"
    config.write_text(config_block(inner, known_hosts, ["slurm-compute001"]))
    (tmp_path / "here").write_text("data")
    done = run(
        ["scp", "-q", "-B", "-F", str(config), f"{tmp_path}/here", f"slurm-compute001:{tmp_path}/copy"]
    )
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "copy").read_text() == "data"


def test_command_output_is_returned_through_gateway(inner: SshTarget) -> None:
    assert SshProber().output(inner, "echo hello", 20) == "hello\n"


def test_ssh_agent_is_also_used_to_log_in_to_the_gateway(
    inner: SshTarget, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert inner.via
    public = replace(
        inner, key_path=f"{inner.key_path}.pub", via=replace(inner.via, key_path=f"{inner.via.key_path}.pub")
    )
    with child(["ssh-agent", "-D", "-a", str(tmp_path / "agent")], stdout=subprocess.PIPE) as process:
        assert process.stdout
        process.stdout.readline()
        monkeypatch.setenv("SSH_AUTH_SOCK", str(tmp_path / "agent"))
        subprocess.run(["ssh-add", "-q", inner.key_path, inner.via.key_path], check=True)
        assert SshProber().probe([public])["compute001"].failure is None
        assert SshProber().output(public, "echo hello", 20) == "hello\n"
