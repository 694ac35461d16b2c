"""``elasticluster open``, with local SSH servers as nodes."""

import contextlib
import getpass
import os
import shutil
import signal
import socket
import subprocess
import sys
import threading
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

CLOUD = Path(__file__).parents[2] / "examples/own-cloud"
CONFIGURATION = """
[cloud/here]
provider=loopback_cloud:LoopbackCloud
folder={folder}
[login/me]
image_user={user}
image_sudo=no
[setup/pages]
page_groups=page
[cluster/pages]
cloud=here
login=me
setup=pages
image_id=this-computer
flavor=as-it-is
page_nodes=1
"""
SERVICE = """
class: data
groups: {{page: }}
answers: page
pages:
  first: {{group: page, port: {port}, path: /first, loopback: true}}
"""


class Answers(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.path.encode())

    def log_message(self, *_args):
        """Suppress request logging."""


@pytest.fixture
def served():
    """Run a local web server."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Answers) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def cluster(run, home, served, monkeypatch):
    """Start a cluster that serves a page; return the directory that holds its instances."""
    monkeypatch.setenv("PYTHONPATH", f"{CLOUD}{os.pathsep}{os.environ['PYTHONPATH']}")
    monkeypatch.delenv("DISPLAY", raising=False)
    role, machines = home / ".elasticluster/roles/pages", home / "machines"
    for name, text in {
        "meta/service.yml": SERVICE.format(port=served.server_port),
        "tasks/main.yml": "[]\n",
        "../../config": CONFIGURATION.format(folder=machines, user=getpass.getuser()),
    }.items():
        (role / name).parent.mkdir(parents=True, exist_ok=True)
        (role / name).write_text(text)
    started = run("start", "--no-setup", "pages")
    assert started.returncode == 0, started.stderr
    yield machines
    run("stop", "--yes", "--force", "pages")


@contextlib.contextmanager
def opened(home, **environment):
    """Run ``elasticluster open`` for the duration of a ``with`` block."""
    with subprocess.Popen(
        [sys.executable, "-m", "elasticluster", "open", "pages"],
        env=os.environ | {"HOME": str(home)} | environment,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as command:
        try:
            yield command
        finally:
            command.send_signal(signal.SIGINT)


def content(command):
    """Fetch the URL that the command prints."""
    address = command.stdout.readline().strip()
    assert address, command.stderr.read()
    with urllib.request.urlopen(address, timeout=20) as answer:  # noqa: S310 - always an HTTP URL
        return answer.read().decode()


def test_open_command_fails_if_the_web_service_does_not_respond(home, cluster, served, snapshot: Snapshot):
    served.shutdown()
    served.server_close()
    with socket.socket() as silent:
        silent.bind(served.server_address)  # else the tunnel would lead to itself: the node is this computer
        with opened(home) as command:
            assert command.stdout.readline() == ""
            said = command.stderr.read()
    assert command.returncode == 4
    assert said.partition("Error: ")[2] == snapshot("first", "page001", "elasticluster setup pages")


def test_open_uses_current_node_address(home, cluster):
    (machine,) = cluster.glob("*page001*")
    os.kill(int((machine / "pid").read_text()), signal.SIGTERM)
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    before = (machine / "port").read_text()
    (machine / "port").write_text(f"{port}")
    config = (machine / "config").read_text().replace(f"Port {before}\n", f"Port {port}\n")
    (machine / "config").write_text(config)
    subprocess.run(
        [shutil.which("sshd", path="/usr/sbin:/usr/local/sbin"), "-f", machine / "config"], check=True
    )
    with opened(home) as command:
        assert content(command) == "/first"


def test_proxy_command_works_with_nologin_shell(home, cluster):
    """OpenSSH runs them with what SHELL says."""
    (home / "ssh").write_text(f'#!/bin/sh\n[ "$SHELL" = /bin/sh ] && exec {shutil.which("ssh")} "$@"\n')
    (home / "ssh").chmod(0o755)
    with opened(home, SHELL="/usr/sbin/nologin", PATH=f"{home}:{os.environ['PATH']}") as command:
        assert content(command) == "/first"


@pytest.mark.full
def test_open_waits_for_a_slow_login_if_the_ssh_timeout_is_raised(run, home, cluster):
    assert run("start", "--no-setup", "--set", "ssh_probe_timeout=30", "pages").returncode == 0
    delay = 'case "$*" in *"-L "*) sleep 22 ;; esac'
    (home / "ssh").write_text(f'#!/bin/sh\n{delay}\nexec {shutil.which("ssh")} "$@"\n')
    (home / "ssh").chmod(0o755)
    with opened(home, PATH=f"{home}:{os.environ['PATH']}") as command:
        assert content(command) == "/first"


def test_ctrl_c_exits_with_130(home, cluster, snapshot: Snapshot):
    with opened(home) as command:
        assert content(command) == "/first"
        command.send_signal(signal.SIGINT)
        assert command.stderr.read() == snapshot()
    assert command.returncode == 130
