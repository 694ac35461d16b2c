"""Fixtures that run OpenSSH servers on loopback."""

from __future__ import annotations

import contextlib
import getpass
import os
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest
from tests.support.ports import free_port

from elasticluster._util.subprocesses import child
from elasticluster.model import SshTarget

CONFIG = """
Port {port}
ListenAddress 127.0.0.1
HostKey {directory}/host
PidFile none
AuthorizedKeysFile {directory}/authorized_keys
StrictModes no
UsePAM no
PasswordAuthentication no
PermitRootLogin prohibit-password
MaxStartups {startups}
# The default post-quantum exchange takes several times as much CPU.
KexAlgorithms curve25519-sha256@libssh.org
Subsystem sftp internal-sftp
# Skip the developer's shell startup files, which can be slow.
SetEnv HOME={directory}
{more}
"""


def make_key(path: Path, kind: str = "ed25519") -> Path:
    subprocess.run(["ssh-keygen", "-q", "-t", kind, "-N", "", "-f", str(path)], check=True)
    return path


def public_line(private: Path) -> str:
    """Return the public half of a key as ``"TYPE BASE64"``."""
    return " ".join(private.with_name(f"{private.name}.pub").read_text().split()[:2])


@dataclass
class Server:
    """A running sshd.

    Attributes:
        port: listening port.
        host_key: public host key.
        key: path of a private key authorized for the current user.
        log: path of the server log.
    """

    port: int
    host_key: str
    key: Path
    log: Path
    user: str = field(default_factory=getpass.getuser)

    @property
    def logins(self) -> int:
        """Number of successful logins so far."""
        return self.log.read_text().count("Accepted publickey")

    def target(self, name: str = "compute001", **changes: object) -> SshTarget:
        """Return a target whose default timeout is long enough for a busy host."""
        target = SshTarget(
            name=name, host="127.0.0.1", port=self.port, user=self.user, key_path=str(self.key), timeout=60
        )
        return replace(target, **changes)

    def pinned(self, name: str = "compute001", **changes: object) -> SshTarget:
        return self.target(name, host_keys=(self.host_key,), **changes)


StartServer = Callable[..., Server]


@pytest.fixture(scope="module")
def start_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[StartServer]:
    """Start sshd processes that are stopped at module teardown."""
    with contextlib.ExitStack() as stack:

        def start(more: str = "", kind: str = "ed25519", startups: str = "500") -> Server:
            directory = tmp_path_factory.mktemp("sshd")
            host, key = make_key(directory / "host", kind), make_key(directory / "user")
            (directory / "authorized_keys").write_text(public_line(key) + "\n")
            log = directory / "log"
            server = Server(port=free_port(), host_key=public_line(host), key=key, log=log)
            config = directory / "config"
            values = {"port": server.port, "directory": directory, "startups": startups, "more": more}
            config.write_text(CONFIG.format(**values))
            stack.enter_context(running(config, log))
            wait_for(server.port)
            return server

        yield start


@contextlib.contextmanager
def running(config: Path, log: Path) -> Iterator[None]:
    sshd = shutil.which("sshd", path=f"{os.environ['PATH']}:/usr/sbin:/usr/local/sbin")
    assert sshd, "these tests need OpenSSH's server: install the package openssh-server"
    if os.getuid() == 0:
        Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)  # where sshd locks its unprivileged part in
    with child([sshd, "-D", "-E", str(log), "-f", str(config)], stderr=subprocess.DEVNULL):
        yield


def wait_for(port: int) -> None:
    for _ in range(3000):
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.02)
    raise AssertionError(f"nothing listens on port {port}")


@pytest.fixture(scope="module")
def server(start_server: StartServer) -> Server:
    return start_server()


@pytest.fixture(autouse=True)
def no_agent(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SSH_AUTH_SOCK", raising=False)


@pytest.fixture(scope="session")
def programs(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a directory of OpenSSH wrappers that fail if they read the user's configuration.

    OpenSSH ignores HOME, so the wrappers pass a substitute file with ``-F``, which a caller's ``-F``
    overrides.
    """
    folder = tmp_path_factory.mktemp("programs")
    (folder / "config").write_text("NoSuchSetting yes\n")
    for name, words in {
        "ssh": f"-F '{folder}/config'",
        "sftp": f"-S '{folder}/ssh'",
        "scp": f"-S '{folder}/ssh'",
    }.items():
        (folder / name).write_text(f'#!/bin/sh\nexec {shutil.which(name)} {words} "$@"\n')
        (folder / name).chmod(0o755)
    return folder


@pytest.fixture(autouse=True)
def user_configuration(programs: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Make connections fail if they read the user's SSH configuration; return its path."""
    monkeypatch.setenv("PATH", f"{programs}:{os.environ['PATH']}")
    return programs / "config"


@pytest.fixture
def relay(tmp_path: Path) -> str:
    """A proxy command that connects to the node's port on this machine."""
    path = tmp_path / "my relay"
    path.write_text(
        "import socket, sys, threading\n"
        "s = socket.create_connection((sys.argv[1], int(sys.argv[2])))\n"
        "def up():\n"
        "    while data := sys.stdin.buffer.raw.read(65536): s.sendall(data)\n"
        "threading.Thread(target=up, daemon=True).start()\n"
        "while data := s.recv(65536): sys.stdout.buffer.write(data); sys.stdout.flush()\n"
    )
    return f"{sys.executable} '{path}' 127.0.0.1 %p"


@pytest.fixture
def silent() -> Iterator[int]:
    """A port that accepts connections but never responds."""
    with socket.create_server(("127.0.0.1", 0), backlog=200) as listener:
        yield int(listener.getsockname()[1])
