"""Detection of the networks that get SSH access."""

from __future__ import annotations

import ipaddress
import socket
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from elasticluster.exceptions import CloudProviderError, ConfigurationError
from elasticluster.providers.common.access import fetch_public_address, find_local_addresses, ssh_sources

LOOPBACK = "https://127.0.0.1"


class Echo(HTTPServer):
    """An IP echo service with a configurable response."""

    answer = "203.0.113.9\n"

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_port}"


class EchoHandler(BaseHTTPRequestHandler):
    server: Echo

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.server.answer.encode())

    def log_message(self, *args: object) -> None:
        pass


@pytest.fixture
def echo() -> Iterator[Echo]:
    with Echo(("127.0.0.1", 0), EchoHandler) as server:
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
        thread.start()
        yield server
        server.shutdown()
        thread.join()


@pytest.fixture
def closed_url() -> str:
    """A loopback URL that refuses connections."""
    with HTTPServer(("127.0.0.1", 0), EchoHandler) as server:
        return f"http://127.0.0.1:{server.server_port}"


def test_configured_ssh_sources_are_normalized_to_networks(closed_url: str) -> None:
    entries = ["203.0.113.0/24", " 198.51.100.7", "198.51.100.7/32", "2001:db8::1", "0.0.0.0/0", "10.1.2.3/8"]
    assert ssh_sources(entries, LOOPBACK, closed_url) == (
        "203.0.113.0/24", "198.51.100.7/32", "2001:db8::1/128", "0.0.0.0/0", "10.0.0.0/8",
    )  # fmt: skip


@pytest.mark.parametrize("entry", ["everywhere", "10.0.0.0/33", "", "10.0.0.256"])
def test_invalid_ssh_source_is_quoted_in_the_error(entry: str) -> None:
    with pytest.raises(ConfigurationError) as caught:
        ssh_sources(["10.0.0.0/8", entry], LOOPBACK)
    assert f"'{entry}'" in caught.value.message


@pytest.mark.parametrize(
    ("endpoint", "source"),
    [
        ("http://127.0.0.1:5000/v3", "127.0.0.1/32"),
        ("https://127.0.0.1", "127.0.0.1/32"),
    ],
)
def test_ssh_source_defaults_to_the_local_host_address(endpoint: str, source: str, closed_url: str) -> None:
    assert ssh_sources([], endpoint, closed_url) == (source,)


@pytest.mark.parametrize(
    ("routes", "expected"),
    [
        pytest.param({"11.0.0.1": "192.168.1.5"}, ["203.0.113.9"], id="behind NAT"),
        pytest.param({"11.0.0.1": "11.0.0.2"}, ["11.0.0.2"], id="public address"),
        pytest.param(
            {"fd00::1": "fd00::2", "10.0.0.1": "10.0.0.2"}, ["10.0.0.2", "fd00::2"], id="dual stack"
        ),
    ],
)
def test_local_addresses_follow_the_routing_table(
    routes: dict[str, str], expected: list[str], echo: Echo
) -> None:
    table = {ipaddress.ip_address(target): ipaddress.ip_address(source) for target, source in routes.items()}
    assert [str(address) for address in find_local_addresses([*table], echo.url, route=table.get)] == expected


@pytest.mark.parametrize("answer", ["<html>Log in first</html>", ""])
def test_invalid_public_ip_lookup_response_suggests_the_ssh_from_setting(echo: Echo, answer: str) -> None:
    echo.answer = answer
    with pytest.raises(CloudProviderError) as caught:
        fetch_public_address(echo.url)
    assert echo.url in caught.value.message
    assert "ssh_from" in caught.value.hint


def test_unreachable_public_ip_lookup_service_suggests_the_ssh_from_setting(closed_url: str) -> None:
    with pytest.raises(CloudProviderError) as caught:
        fetch_public_address(closed_url)
    assert closed_url in caught.value.message
    assert "ssh_from" in caught.value.hint


def test_unresolvable_endpoint_is_reported(monkeypatch: pytest.MonkeyPatch, closed_url: str) -> None:
    def fail(*_args: object, **_kwargs: object) -> None:
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    monkeypatch.setattr(socket, "getaddrinfo", fail)
    with pytest.raises(CloudProviderError, match="no-such-host"):
        ssh_sources([], "https://no-such-host.invalid", closed_url)
