"""TCP ports on loopback."""

from __future__ import annotations

import contextlib
import secrets
import socket

PORTS = range(20000, 32768)
"""Below the ports of outgoing connections, which could take one before a server listens on it."""


def free_port() -> int:
    return free_ports(1)[0]


def free_ports(count: int) -> list[int]:
    ports: set[int] = set()
    while len(ports) < count:
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", secrets.choice(PORTS)))
            ports.add(probe.getsockname()[1])
    return [*ports]
