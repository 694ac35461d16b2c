"""The engine's ID serves as the cloud account ID."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from uuid import uuid4

import pytest

from elasticluster.providers.docker import DockerProvider

ID = "5c1b9a3e-0c5e-4d57-93a5-6f5e0f2c9c11"


@contextmanager
def engine(info: Callable[[], dict[str, str]]) -> Iterator[str]:
    """Run a fake engine that serves only system information, and yield its address."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            told = info() if self.path.endswith("/info") else {"ApiVersion": "1.41"}
            body = json.dumps(told).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *args: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
        thread.start()
        yield f"tcp://127.0.0.1:{server.server_port}"
        server.shutdown()
        thread.join()


@pytest.fixture
def account_of() -> Iterator[Callable[[Callable[[], dict[str, str]]], str]]:
    """Yield a function that reads the account ID from a fake engine."""
    with ExitStack() as engines:
        yield lambda info: DockerProvider(docker_host=engines.enter_context(engine(info))).account()


def test_docker_daemon_id_is_used_as_the_account_id(account_of: Callable[..., str]) -> None:
    assert account_of(lambda: {"ID": ID}) == ID


def test_no_account_id_is_reported_if_the_daemon_id_is_not_stable(account_of: Callable[..., str]) -> None:
    """As Podman does: containers/podman, ``pkg/api/handlers/compat/info.go``."""
    assert account_of(lambda: {"ID": str(uuid4()), "BuildahVersion": "1.31.2"}) == ""


def test_no_account_id_is_reported_if_the_docker_daemon_has_no_id(account_of: Callable[..., str]) -> None:
    assert account_of(lambda: {"ID": ""}) == ""
    assert account_of(dict) == ""


def test_account_is_queried_only_once() -> None:
    asked = []
    with engine(lambda: asked.append(1) or {"ID": ID}) as host:
        provider = DockerProvider(docker_host=host)
        assert provider.account() == provider.account() == ID
    assert len(asked) == 1
