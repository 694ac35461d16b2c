"""Container engine connection errors."""

from __future__ import annotations

import base64
import json
import os
import socket
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from unittest.mock import Mock
from urllib.parse import urlsplit

import pytest
from docker.errors import APIError
from requests import Response
from tests.clouds.assertions import assert_mentions

from elasticluster.engine.events import Event, Warned, ignore
from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    CredentialsError,
    FlavorError,
    ImageError,
    InstanceError,
    QuotaError,
    UnsupportedError,
)
from elasticluster.providers.docker import DockerProvider, images
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.local_client import LocalClient

pytestmark = pytest.mark.lowest_versions


class EngineHandler(BaseHTTPRequestHandler):
    """Serves canned responses by path, and disconnects on unknown paths."""

    protocol_version = "HTTP/1.1"

    def answer(self) -> None:
        server: Any = self.server
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        path = urlsplit(self.path).path.removeprefix("/v1.41")
        server.asked.append((path, self.headers))
        self.close_connection = path not in server.answers
        if path in server.answers:
            status, body = server.answers[path]
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    do_GET = do_POST = answer  # noqa: N815 - as http.server calls them

    def log_message(self, *args: Any) -> None:
        pass


class EngineServer(ThreadingHTTPServer):
    """A fake container engine on a loopback port."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), EngineHandler)
        self.asked: list[tuple[str, Any]] = []
        version = (200, json.dumps({"ApiVersion": "1.41"}).encode())
        self.answers: dict[str, tuple[int, bytes]] = {"/version": version}
        self.url = f"tcp://127.0.0.1:{self.server_port}"

    def handle_error(self, *args: Any) -> None:
        """Ignore clients that only probe the port."""


@pytest.fixture
def engine() -> Iterator[EngineServer]:
    """An engine that reports its version and disconnects on any other call."""
    with EngineServer() as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.05,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()


@pytest.fixture
def docker_config(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Path of a Docker configuration file that does not exist yet."""
    monkeypatch.setenv("DOCKER_CONFIG", str(tmp_path))
    return tmp_path / "config.json"


def failure(host: str) -> CloudProviderError:
    with pytest.raises(CloudProviderError) as caught:
        DockerProvider(docker_host=host).list_instances()
    return caught.value


def as_nobody(work: Callable[[], str]) -> str:
    """Run `work` in an unprivileged child process and return its result."""
    reader, writer = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            if os.getuid() == 0:
                os.seteuid(65534)
            os.write(writer, work().encode())
        finally:
            os._exit(0)
    os.close(writer)
    with os.fdopen(reader) as answer:
        text = answer.read()
    os.waitpid(child, 0)
    return text


def test_missing_docker_socket_is_reported(tmp_path: Path) -> None:
    error = failure(f"unix://{tmp_path}/none.sock")
    assert_mentions(str(error), tmp_path, "docker_host")
    assert isinstance(error.__cause__, FileNotFoundError)


def test_missing_socket_from_docker_host_variable_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("DOCKER_HOST", f"unix://{tmp_path}/env.sock")
    assert_mentions(failure("").message, tmp_path)


def test_refused_connection_is_reported(tmp_path: Path) -> None:
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(tmp_path / "dead.sock"))
    assert_mentions(
        str(failure(f"unix://{tmp_path}/dead.sock")), tmp_path / "dead.sock", "Connection refused"
    )


def test_socket_permission_error_is_reported(tmp_path: Path) -> None:
    """Drops privileges, because root can open any socket."""
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(tmp_path / "closed.sock"))
        server.listen()
        (tmp_path / "closed.sock").chmod(0)
        url = f"unix://{tmp_path}/closed.sock"
        assert_mentions(as_nobody(lambda: str(failure(url))), url, "permission")


def test_dropped_connection_to_the_docker_daemon_is_reported(engine: EngineServer) -> None:
    error = failure(engine.url)
    assert_mentions(error.message, engine.url)
    assert error.hint


@pytest.mark.parametrize(
    ("status", "body", "kind", "value"),
    [
        (200, b"<html>", UnsupportedError, "{url}"),
        (400, b"Client sent an HTTP request to an HTTPS server.\n", CredentialsError, "HTTPS"),
        (200, b'{"ApiVersion": "1.12"}', CloudProviderError, "1.24"),
    ],
)
def test_bad_version_response_is_reported(
    engine: EngineServer, status: int, body: bytes, kind: type[CloudProviderError], value: str
) -> None:
    engine.answers["/version"] = (status, body)
    error = failure(engine.url)
    assert type(error) is kind
    assert_mentions(error.message, value.format(url=engine.url))


def test_connection_to_a_local_docker_daemon_bypasses_proxies(
    engine: EngineServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("HTTP_PROXY", "http_proxy", "ALL_PROXY"):
        monkeypatch.setenv(name, "http://127.0.0.1:9")
    for name in ("NO_PROXY", "no_proxy"):
        monkeypatch.delenv(name, raising=False)
    engine.answers["/containers/json"] = (200, b"[]")
    assert DockerProvider(docker_host=engine.url).list_instances() == []


def test_image_is_pulled_anonymously_if_credential_helper_is_missing(
    engine: EngineServer, docker_config: Path
) -> None:
    docker_config.write_text('{"credsStore": "gone"}')
    engine.answers["/images/create"] = (200, b'{"error": "no space left"}')
    engine.answers["/images/public:9/json"] = (404, b'{"message": "No such image: public:9"}')
    told: list[Event] = []
    with pytest.raises(ImageError) as caught:
        images.ensure(Engine(engine.url), "public:9", told.append)
    (warning,) = told[1:]
    assert isinstance(warning, Warned)
    assert_mentions(warning.text, "docker-credential-gone", "public:9")
    (login,) = [headers["X-Registry-Auth"] for path, headers in engine.asked if path == "/images/create"]
    assert base64.b64decode(login) == b"{}"
    assert_mentions(caught.value.message, "public:9", "no space left")


def test_build_needs_no_credential_helper(engine: EngineServer, docker_config: Path) -> None:
    docker_config.write_text('{"credsStore": "gone", "auths": {"r.example": {"auth": "bWU6czNjcmV0"}}}')
    engine.answers["/build"] = (200, b'{"stream": "done"}\r\n')
    images._build(Engine(engine.url), "base", "tag", "debian-13", ignore)
    (headers,) = [headers for path, headers in engine.asked if path == "/build"]
    assert "X-Registry-Config" not in headers


@pytest.mark.parametrize("text", ['{"auths": {"r.example": {"auth": "?"}}}', '{"auths": {"r": 3}}', "[1]"])
def test_corrupt_docker_config_is_reported(engine: EngineServer, docker_config: Path, text: str) -> None:
    docker_config.write_text(text)
    error = failure(engine.url)
    assert_mentions(error.message, docker_config)
    assert_mentions(error.hint, "docker login")


def test_docker_daemon_on_a_loopback_port_is_treated_as_local() -> None:
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        host = f"tcp://127.0.0.1:{unused.getsockname()[1]}"
        assert_mentions(failure(host).message, host, "Connection refused")


@pytest.mark.parametrize(
    ("explanation", "kind"),
    [
        ("could not find an available, non-overlapping IPv4 address pool among the defaults", QuotaError),
        ("write /var/lib/docker/x: no space left on device", CapacityError),
        ("Range of CPUs is from 0.01 to 2.00, as there are only 2 CPUs available", FlavorError),
        ("something else", InstanceError),
    ],
)
def test_docker_api_errors_are_converted_to_provider_errors(
    explanation: str, kind: type[CloudProviderError]
) -> None:
    response: Any = Response()
    response.status_code = 500
    error = Engine("unix:///x").translate(
        APIError("500", response, explanation), "make a container", InstanceError
    )
    assert type(error) is kind
    assert_mentions(error.message, "make a container", explanation)


def test_delete_requests_have_a_longer_timeout_than_get_requests(monkeypatch):
    timeouts = {}

    def send(_client, request, **options):
        timeouts[request.method] = options["timeout"]
        return Mock(status_code=200)

    monkeypatch.setattr(LocalClient, "send", send)
    with LocalClient("unix:///absent.sock", version="1.41", timeout=120) as api:
        api.inspect_volume("home")
        api.remove_volume("home")
    assert timeouts["DELETE"] > timeouts["GET"] == 120
