"""A student who uses JupyterHub through the same requests and WebSocket messages as JupyterLab."""

from __future__ import annotations

import base64
import json
import math
import os
import socket
import ssl
import struct
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import IO, Any
from urllib.parse import urlsplit

import requests

_TEXT, _CLOSE, _PING, _PONG = 1, 8, 9, 10


class KernelDiedError(Exception):
    """The kernel ended before it had finished a cell."""


class Student:
    """One browser session. `authority` is the PEM file against which HTTPS is verified."""

    def __init__(self, url: str, user: str, authority: str = "", timeout: float = 1800) -> None:
        self.url, self.user, self.timeout, self._authority = url.rstrip("/"), user, timeout, authority
        self.session = requests.Session()
        self.session.trust_env, self.session.verify = False, authority or True
        self.kernel = ""

    def request(self, method: str, path: str, **options: Any) -> requests.Response:
        prefix = "/hub/" if path.startswith("/hub/") else f"/user/{self.user}/"
        headers = {"X-XSRFToken": self.session.cookies.get("_xsrf", "", path=prefix)}
        return self.session.request(method, self.url + path, headers=headers, timeout=self.timeout, **options)

    def log_in(self, password: str) -> int:
        """Submit the login form, and return the HTTP status, which is 302 on success."""
        self.request("GET", "/hub/login", allow_redirects=False)
        form = {"username": self.user, "password": password}
        return self.request("POST", "/hub/login", data=form, allow_redirects=False).status_code

    def start_server(self) -> None:
        deadline, reply = time.monotonic() + self.timeout, self.request("GET", "/hub/spawn")
        while not urlsplit(reply.url).path.startswith("/user/"):
            assert reply.ok, reply.text
            assert time.monotonic() < deadline
            time.sleep(10)
            reply = self.request("GET", f"/hub/spawn-pending/{self.user}")

    def start_kernel(self) -> None:
        self.start_server()
        reply = self.request("POST", f"/user/{self.user}/api/kernels", json={})
        assert reply.ok, reply.text
        self.kernel = reply.json()["id"]

    def run(self, code: str, *, wait: bool = True) -> str:
        """Run a cell, and return what it printed. Without `wait`, return once the kernel has begun."""
        header = {"msg_id": uuid.uuid4().hex, "msg_type": "execute_request", "version": "5.3", "session": "s"}
        content = {"code": code, "silent": False}
        request = {"channel": "shell", "header": header, "parent_header": {}, "metadata": {}}
        printed = ""
        with self._connect() as stream:
            _send(stream, _TEXT, json.dumps({**request, "content": content}).encode())
            for message in map(json.loads, _receive(stream)):
                content, state = message["content"], message["content"].get("execution_state")
                if state in ("restarting", "dead"):
                    break
                if message["parent_header"].get("msg_id") == header["msg_id"]:
                    printed += content.get("text", "") if message["msg_type"] == "stream" else ""
                    printed += content["ename"] if message["msg_type"] == "error" else ""
                    if state == ("idle" if wait else "busy"):
                        return printed.replace("\r", "").strip()
        raise KernelDiedError(printed)

    def reconnect(self) -> None:
        """Connect to the kernel without running anything, as an open tab does after a network outage."""
        with self._connect():
            pass

    @contextmanager
    def keep_open(self, path: str = "") -> Iterator[Callable[[], object]]:
        """Open a WebSocket, by default the kernel's. Yield a function that waits until it is closed."""
        with self._connect(path) as stream:
            yield lambda: [*_receive(stream, time.monotonic() + self.timeout)]

    def type_in_terminal(self, command: str) -> str:
        """Run a command in a new terminal, and return everything that the terminal has shown."""
        name = self.request("POST", f"/user/{self.user}/api/terminals", json={}).json()["name"]
        shown = ""
        with self._connect(f"terminals/websocket/{name}") as stream:
            _send(stream, _TEXT, json.dumps(["stdin", f"{command}; exit\r"]).encode())
            for kind, content in map(json.loads, _receive(stream)):
                if kind == "disconnect":
                    break
                shown += content if kind == "stdout" else ""
        return shown

    @contextmanager
    def _connect(self, path: str = "") -> Iterator[IO[bytes]]:
        parts = urlsplit(self.url)
        url = f"{self.url}/user/{self.user}/{path or f'api/kernels/{self.kernel}/channels'}"
        cookies = self.session.prepare_request(requests.Request("GET", url)).headers["Cookie"]
        connection = socket.create_connection((parts.hostname, parts.port), self.timeout)
        if parts.scheme == "https":
            context = ssl.create_default_context(cafile=self._authority)
            connection = context.wrap_socket(connection, server_hostname=parts.hostname)
        with connection, connection.makefile("rwb") as stream:
            stream.write(
                f"GET {urlsplit(url).path} HTTP/1.1\r\nHost: {parts.netloc}\r\nOrigin: {self.url}\r\n"
                f"Cookie: {cookies}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                "Sec-WebSocket-Version: 13\r\n"
                f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}\r\n\r\n".encode()
            )
            stream.flush()
            status = stream.readline()
            assert b" 101 " in status, status
            while stream.readline().strip():
                pass
            yield stream


def _send(stream: IO[bytes], kind: int, data: bytes) -> None:
    size = struct.pack("!BH", 0x80 | 126, len(data)) if len(data) > 125 else bytes([0x80 | len(data)])
    stream.write(bytes([0x80 | kind]) + size + bytes(4) + data)  # with a mask of zeros
    stream.flush()


def _receive(stream: IO[bytes], deadline: float = math.inf) -> Iterator[bytes]:
    while (head := stream.read(2)) and (kind := head[0] & 0xF) != _CLOSE:
        assert time.monotonic() < deadline  # the server's pings keep the socket from timing out
        size = head[1] if head[1] < 126 else int.from_bytes(stream.read(2 if head[1] == 126 else 8))
        data = stream.read(size)
        if kind == _PING:
            _send(stream, _PONG, data)
        elif kind == _TEXT:
            yield data
