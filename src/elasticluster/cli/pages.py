"""The ``open`` command: access a cluster's web interfaces through an SSH tunnel."""

from __future__ import annotations

import math
import os
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

from elasticluster._util.hints import CommandLine
from elasticluster._util.host import has_display
from elasticluster.cli.command import Command, say
from elasticluster.exceptions import ClusterNotFound, ReadinessError, UsageError
from elasticluster.model import NodeState

if TYPE_CHECKING:
    import subprocess

    from elasticluster.cluster import Cluster
    from elasticluster.model import Page

_HOST = "127.0.0.1"
_MAX_PORT = 65535
_MIN_SSH_TIMEOUT = 5  # seconds; `ssh_probe_timeout` can raise it
_RESPONSE_TIMEOUT = 20  # seconds; some services are slow on the first request
_RECONNECT_DELAY = 3  # seconds
_TUNNEL_OPTIONS = {"ExitOnForwardFailure": "yes", "ServerAliveCountMax": "3", "BatchMode": "yes"}


class OpenPage(Command):
    name = "open"
    description = (
        "Forward a cluster's web page to a local port over SSH and open it in a browser, if one is "
        "available. Press Ctrl-C to close the tunnel. If no page is given and the cluster has several, they "
        "are listed."
    )
    example = "elasticluster open hadoop hdfs"
    records = False

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("page", nargs="?", default="", help="Name of the page.")
        parser.add_argument("-n", "--node", metavar="NODE", help="Node to use if several serve the page.")
        parser.add_argument(
            "--port", type=int, default=0, help="Local port (default: the same as the remote port)."
        )
        parser.add_argument("--no-browser", action="store_true", help="Print the URL without opening it.")

    def pre_run(self) -> None:
        if not 0 <= self.params.port <= _MAX_PORT:
            raise UsageError(f"`--port` is {self.params.port}; expected a number from 1 to {_MAX_PORT}.")

    def how_to_go_on(self) -> str:
        return "Tunnel closed."

    def execute(self) -> None:
        cluster = self.load(self.params.cluster)
        if self.params.node:
            cluster.get_node_by_name(self.params.node)  # raises NodeNotFound
        pages = [entry for entry in cluster.pages() if self.params.node in (None, entry.node)]
        if not self.params.page and len(pages) != 1:
            no_pages = f"{'This node' if self.params.node else 'This cluster'} has no web pages."
            print("\n".join(f"{entry.name}: on {entry.node}" for entry in pages) or no_pages)
            if pages and self.params.port:
                say("WARNING: `--port` has no effect without a page. Add a page's name to open it.")
            return
        page = next((entry for entry in pages if self.params.page in ("", entry.name)), None)
        if page is None:
            names = ", ".join(dict.fromkeys(entry.name for entry in pages))
            where = f" on node '{self.params.node}'" if self.params.node else ""
            raise UsageError(
                f"Page '{self.params.page}' not found{where}.",
                hint=f"Available pages: {names}." if names else "",
            )
        port = _find_free_port(self.params.port, page.port)
        url = f"http://{_HOST}:{port}{page.path}" + (f"?token={page.token}" if page.token else "")
        self.entrance(cluster, _get_tunnel_node(page))  # refreshes a stale address
        with _open_tunnel(cluster, page, port) as tunnel:
            self._wait_for_page(tunnel, cluster, page, port)
            print(f"{url}\nPress Ctrl-C to close the tunnel.", flush=True)
            use_browser = has_display() and not self.params.no_browser
            with _open_browser(url, secret=bool(page.token)) if use_browser else nullcontext():
                tunnel.wait()
                self._keep_reconnecting(cluster, page, port)

    def _wait_for_page(
        self, tunnel: subprocess.Popen[bytes], cluster: Cluster, page: Page, port: int
    ) -> None:
        """Wait for any HTTP response through the tunnel."""
        import http.client

        deadline = time.monotonic() + 4 * _get_ssh_timeout(cluster)
        while time.monotonic() < deadline and tunnel.poll() is None:
            with closing(http.client.HTTPConnection(_HOST, port, timeout=_RESPONSE_TIMEOUT)) as connection:
                try:
                    connection.request("HEAD", "/")
                    connection.getresponse()
                except ConnectionRefusedError:  # there is no tunnel yet
                    time.sleep(0.1)
                    continue
                except TimeoutError:
                    say(f"Page '{page.name}' is slow to respond.")
                except (OSError, http.client.HTTPException) as exc:
                    raise ReadinessError(
                        f"Page '{page.name}' is not responding on node {page.node}.",
                        hint=f"To restart the service: {self.line('setup', cluster.name)}\n"
                        "If ssh reports 'administratively prohibited', enable forwarding in the node's sshd.",
                    ) from exc
                return
        self._reload_cluster(cluster, page)  # may raise a more specific error
        raise ReadinessError(
            "Could not connect to the cluster.",
            hint=f"Check it with `{CommandLine('status', cluster.name)}`. If logging in is slow, raise "
            "`ssh_probe_timeout`.",
        )

    def _keep_reconnecting(self, cluster: Cluster, page: Page, port: int) -> NoReturn:
        """Reopen the tunnel whenever it closes, until the page's node is paused or destroyed.

        The local port is reused, so the URL survives a network outage.
        """
        while True:
            time.sleep(_RECONNECT_DELAY)
            cluster = self._reload_cluster(cluster, page)
            say("Connection lost; reconnecting.")
            with _open_tunnel(cluster, page, port) as tunnel:
                tunnel.wait()

    def _reload_cluster(self, previous: Cluster, page: Page) -> Cluster:
        """Reload the cluster; raise an error if the page's node was paused or destroyed."""
        try:
            cluster = self.load(previous.name)
        except ClusterNotFound:
            cluster = None
        if cluster is None or cluster.uuid != previous.uuid:
            raise ClusterNotFound(f"Cluster '{previous.name}' was stopped.")
        node = cluster.record.node(page.node)
        if node is None or node.state is NodeState.PAUSED:
            state = "paused" if node else "removed"
            raise ReadinessError(
                f"Node {page.node} of cluster '{previous.name}', which serves this page, was {state}.",
                hint=f"Bring it up with: {self.bring_up(cluster.record)}" if node else "",
            )
        return cluster


def _get_ssh_timeout(cluster: Cluster) -> int:
    return max(_MIN_SSH_TIMEOUT, math.ceil(cluster.ssh_probe_timeout))


def _get_tunnel_node(page: Page) -> str | None:
    """Return the name of the node at which the tunnel ends, or None for the frontend."""
    return page.node if page.loopback else None


def _open_tunnel(cluster: Cluster, page: Page, port: int) -> AbstractContextManager[subprocess.Popen[bytes]]:
    """Return a context manager that forwards a local port to a page."""
    import subprocess

    from elasticluster._util.openssh import ENVIRONMENT, options
    from elasticluster._util.subprocesses import child
    from elasticluster.ssh.client import ssh_command

    node = cluster.record.node(page.node)
    host = _HOST if page.loopback else (node.private_ip if node else None) or page.node
    forward = f"{_HOST}:{port}:{f'[{host}]' if ':' in host else host}:{page.port}"
    target = cluster.get_ssh_to_node(_get_tunnel_node(page)).ssh_target()
    keepalive = {"ServerAliveInterval": str(_get_ssh_timeout(cluster))}
    arguments = ["-N", "-T", "-L", forward, *options(_TUNNEL_OPTIONS | keepalive)]
    command = ssh_command(target, cluster.known_hosts_file, arguments)
    return child(command, stdin=subprocess.DEVNULL, env={**os.environ, **ENVIRONMENT})


@contextmanager
def _open_browser(url: str, *, secret: bool) -> Iterator[None]:
    """Open a URL in the browser.

    Other local users can read the browser's command line, so a secret URL is passed through a redirect file.
    The file goes in Jupyter's runtime directory, the only hidden directory that snap browsers can read.
    """
    import html
    import tempfile
    import webbrowser

    if not secret:
        webbrowser.open(url)
        yield
        return
    directory = Path.home() / ".local/share/jupyter/runtime"
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    with tempfile.NamedTemporaryFile("w", prefix="elasticluster-", suffix=".html", dir=directory) as file:
        file.write(f'<meta http-equiv="refresh" content="0; url={html.escape(url)}">\n')
        file.flush()
        webbrowser.open(Path(file.name).as_uri())
        yield


def _find_free_port(requested: int, default: int) -> int:
    """Return an available local port.

    If a port was requested, only that port is tried. Otherwise, `default` is tried first, then any free port.
    """
    import socket

    for port in (requested,) if requested else (default, 0):
        with closing(socket.socket()) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind((_HOST, port))
            except OSError:
                continue
            return int(probe.getsockname()[1])
    raise UsageError(
        f"Local port {requested} is not available.", hint="Choose another port or omit `--port`."
    )
