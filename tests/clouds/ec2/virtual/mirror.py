"""The virtual cloud's only link to the outside: a relay for package archives, which keeps what it fetches."""

from __future__ import annotations

import contextlib
import hashlib
import threading
import urllib.error
import urllib.request
from collections.abc import Iterator, Mapping
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from tests.clouds.ec2.virtual.addresses import MIRROR_PORT, SERVICES
from tests.clouds.ec2.virtual.network import Network, enter
from tests.clouds.virtual.image import CACHE

_PACKAGES = CACHE / "packages"


@contextlib.contextmanager
def package_mirror(network: Network, archives: Mapping[str, str]) -> Iterator[None]:
    """Offer each archive's URL at ``/NAME`` in the cloud. The calling thread must be able to reach them."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            name, _, path = self.path.lstrip("/").partition("/")
            status, kind, body = _fetch(f"{archives[name]}/{path}") if name in archives else (404, "", b"")
            self.send_response(status)
            self.send_header("Content-Type", kind or "application/octet-stream")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_args: object) -> None:
            """Suppress request logging."""

    _PACKAGES.mkdir(parents=True, exist_ok=True)
    with enter(network.cloud):  # only the listening socket is in the cloud
        server = ThreadingHTTPServer((SERVICES, MIRROR_PORT), Handler)
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


def _fetch(url: str) -> tuple[int, str, bytes]:
    """Return the status, content type and body."""
    cached = _PACKAGES / hashlib.sha256(url.encode()).hexdigest()
    if cached.exists():
        return 200, "", cached.read_bytes()
    try:
        with urllib.request.urlopen(url, timeout=120) as answer:  # noqa: S310 - of a known archive
            kind, body = answer.headers["Content-Type"], answer.read()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, "", b""
    if url.endswith(".deb") or "/by-hash/" in url:  # these never change
        new = cached.with_suffix(f".{threading.get_native_id()}")
        new.write_bytes(body)
        new.replace(cached)
    return 200, kind, body
