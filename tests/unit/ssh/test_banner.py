"""Connection failures on ports without an SSH server. The contract tests cover real servers."""

from __future__ import annotations

import contextlib
import logging
import socket
import threading
from collections.abc import Callable, Iterator

import pytest
from tests.support.leftovers import nothing_left_over
from tests.support.snapshots import Snapshot

from elasticluster.model import Failure, Layer, SshTarget
from elasticluster.ssh import master
from elasticluster.ssh.client import paramiko_client
from elasticluster.ssh.probe import SshProber

Speak = Callable[[bytes | None], int]


def target(**changes: object) -> SshTarget:
    values = {"host": "127.0.0.1", "port": 22, "user": "me", "key_path": "", "timeout": 30}
    return SshTarget(name="compute001", **(values | changes))  # type: ignore[arg-type]


def failure(**changes: object) -> Failure:
    found = SshProber().probe([target(**changes)])["compute001"].failure
    assert found
    return found


def failure_of(**changes: object) -> tuple[Layer, str]:
    found = failure(**changes)
    return found.layer, found.message


@pytest.fixture
def fake_server() -> Iterator[Callable[[bytes | None], int]]:
    """Open ports that send the given bytes and disconnect, or stay silent if given None."""
    with contextlib.ExitStack() as stack:

        def listen(words: bytes | None) -> int:
            listener = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
            if words is not None:
                thread = threading.Thread(target=_hang_up, args=(listener, words), daemon=True)
                stack.callback(thread.join)
                stack.callback(listener.shutdown, socket.SHUT_RDWR)
                thread.start()
            return int(listener.getsockname()[1])

        yield listen


def _hang_up(listener: socket.socket, words: bytes) -> None:
    with contextlib.suppress(OSError):
        while True:
            connection, _ = listener.accept()
            with connection:
                connection.sendall(words)


@pytest.fixture(autouse=True)
def check_for_leaks(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setattr(master, "_RETRY_DELAYS", ())
    with nothing_left_over():
        yield


def test_closed_port_is_reported_as_refused(closed_port: int, snapshot: Snapshot) -> None:
    assert failure_of(port=closed_port) == (Layer.REFUSED, snapshot(f"127.0.0.1:{closed_port}"))


def test_ipv6_address_is_written_with_brackets(snapshot: Snapshot) -> None:
    assert failure_of(host="::1", proxy_command="true") == (Layer.PROXY, snapshot("[::1]:22", "true"))


def test_immediately_closed_connection_is_reported_as_refused(fake_server: Speak, snapshot: Snapshot) -> None:
    port = fake_server(b"")
    assert failure_of(port=port) == (Layer.REFUSED, snapshot(f"127.0.0.1:{port}"))


def test_silent_server_is_reported_as_timed_out(fake_server: Speak, snapshot: Snapshot) -> None:
    port = fake_server(None)
    assert failure_of(port=port, timeout=0.3) == (Layer.TIMED_OUT, snapshot(f"127.0.0.1:{port}", "0.3"))


def test_disconnect_after_the_banner_is_reported_as_refused(fake_server: Speak, snapshot: Snapshot) -> None:
    port = fake_server(b"SSH-2.0-Odd\r\n")
    assert failure_of(port=port) == (Layer.REFUSED, snapshot(f"127.0.0.1:{port}"))


def test_non_ssh_server_is_reported_as_refused(fake_server: Speak, snapshot: Snapshot) -> None:
    port = fake_server(b"Exceeded MaxStartups\r\n")
    assert failure_of(port=port) == (Layer.REFUSED, snapshot(f"127.0.0.1:{port}", "Exceeded MaxStartups"))


@pytest.mark.parametrize(
    ("host", "reason"),
    [("fe80::1%nowhere", []), ("no..name", [])],
)
def test_unresolvable_hostname_is_reported(host: str, reason: list[str], snapshot: Snapshot) -> None:
    assert failure_of(host=host) == (Layer.NO_ADDRESS, snapshot(host, *reason))


def test_failed_proxy_command_is_reported_with_its_output(snapshot: Snapshot) -> None:
    found = failure(proxy_command="sh -c '(echo one; echo no route to %h) >&2; exit 1'")
    assert found == Failure(
        layer=Layer.PROXY,
        message=snapshot(
            "127.0.0.1:22", "sh -c '(echo one; echo no route to 127.0.0.1) >&2; exit 1'", "127.0.0.1"
        ),
        evidence=found.evidence,
    )
    assert found.evidence.startswith("one\nno route to 127.0.0.1")


def test_proxy_command_that_closes_stdout_is_reported(snapshot: Snapshot) -> None:
    command = "sh -c 'echo no route >&2; exec >&- <&-; exec sleep 60'"
    assert failure_of(proxy_command=command) == (Layer.PROXY, snapshot("127.0.0.1:22", command))


def test_silent_proxy_command_times_out(snapshot: Snapshot) -> None:
    assert failure_of(proxy_command="sleep 60", timeout=0.5) == (
        Layer.PROXY,
        snapshot("127.0.0.1:22"),
    )


def test_paramiko_logs_only_when_debugging(fake_server: Speak, caplog: pytest.LogCaptureFixture) -> None:
    port = fake_server(b"nonsense\r\n")
    assert paramiko_client(target(port=port)) is None
    assert [record for record in caplog.records if record.levelno > logging.INFO] == []
    caplog.set_level(logging.DEBUG, "elasticluster")
    assert paramiko_client(target(port=port)) is None
    assert "elasticluster.ssh.client.paramiko" in {record.name for record in caplog.records}
