"""The download module, against a web server on loopback."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from tests.support.playbooks.modules import run_module

from elasticluster.setup.settings import PLAYBOOKS

CONTENT = b"a release"
SHA512 = hashlib.sha512(CONTENT).hexdigest()
CHECKSUM = f"sha512:{SHA512}"


class Server(HTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/a.tgz"
        self.files = {"/a.tgz": CONTENT}
        self.truncations = 0
        self.sends_length = True
        self.authorization: str | None = None


class Handler(BaseHTTPRequestHandler):
    server: Server

    def do_GET(self) -> None:
        content = self.server.files.get(self.path)
        if content is None or self.headers["Authorization"] != self.server.authorization:
            self.send_error(403)
            return
        self.send_response(200)
        if self.server.sends_length:
            self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content[:3] if self.server.truncations > 0 else content)
        self.server.truncations -= 1


@pytest.fixture
def server() -> Iterator[Server]:
    with Server() as web:
        Thread(target=web.serve_forever, args=[0.01], daemon=True).start()
        yield web
        web.shutdown()


@pytest.fixture
def dest(tmp_path: Path) -> Path:
    return tmp_path / "archive"


def download(dest: Path, *urls: str, checksum: str = CHECKSUM, **options: Any) -> Any:
    module = PLAYBOOKS / "library/elasticluster_download.py"
    return run_module(module, dest.parent, dest=str(dest), urls=urls, checksum=checksum, **options)


@pytest.mark.parametrize("published", ["SHA512 (a.tgz) = {}", "{}  a.tgz", "{}"])
def test_published_checksum_is_used_and_stored(dest: Path, server: Server, published: str) -> None:
    server.files["/a.tgz.sha512"] = published.format(SHA512).encode()
    assert download(dest, server.url + ".gone", server.url, checksum="")["changed"]
    assert dest.read_bytes() == CONTENT
    server.files.clear()
    assert download(dest, server.url, checksum="")["changed"] is False


def test_archive_without_any_checksum_is_rejected(dest: Path, server: Server) -> None:
    assert download(dest, server.url, checksum="", optional=True)["failed"]
    assert not dest.exists()


def test_checksum_mismatch_is_rejected(dest: Path, server: Server) -> None:
    result = download(dest, server.url, checksum="sha512:" + 128 * "0", optional=True)
    assert result["failed"]
    assert SHA512 in result["msg"]
    assert not dest.exists()


@pytest.mark.parametrize("sends_length", [True, False])
def test_truncated_download_is_retried(dest: Path, server: Server, *, sends_length: bool) -> None:
    server.truncations, server.sends_length = 1, sends_length
    assert download(dest, server.url)["changed"]
    assert dest.read_bytes() == CONTENT


def test_cached_file_with_the_wrong_content_is_downloaded_again(dest: Path, server: Server) -> None:
    dest.write_bytes(b"another release")
    assert download(dest, server.url)["changed"]
    assert dest.read_bytes() == CONTENT


@pytest.mark.parametrize("content", [CONTENT, b"another release"])
def test_legacy_cache_file_is_reused_only_if_checksum_matches(
    dest: Path, server: Server, content: bytes
) -> None:
    older = dest.with_name("a.tgz")
    older.write_bytes(content)
    download(dest, server.url + ".gone", reuse=str(older))
    assert dest.exists() == (content == CONTENT)


def test_credentials_in_a_url_are_used_but_never_shown(dest: Path, server: Server) -> None:
    url = f"http://me:hush%40@127.0.0.1:{server.server_port}/my file(1).tgz?sig=hush%2F&a=1"
    unavailable = download(dest, url, optional=True)
    assert "403" in unavailable["error"]
    assert "failed" not in unavailable
    server.files["/my%20file(1).tgz?sig=hush%2F&a=1"] = CONTENT
    server.authorization = "Basic " + base64.b64encode(b"me:hush@").decode()
    available = download(dest, url)
    assert dest.read_bytes() == CONTENT
    assert "hush" not in f"{unavailable}{available}"
