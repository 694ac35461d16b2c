"""Access to a cluster's web pages through `elasticluster open`."""

from __future__ import annotations

import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import urlsplit


def listening(port: int) -> list[str]:
    """Return the local addresses that are listening on a port."""
    command = ["ss", "--no-header", "--listening", "--tcp", "--numeric", f"sport = :{port}"]
    done = subprocess.run(command, capture_output=True, text=True, check=True)
    return [line.split()[3] for line in done.stdout.splitlines()]


@contextmanager
def page(user: Any, *command: str) -> Iterator[str]:
    """Run an `open` command and yield its URL, checking that the tunnel listens only on loopback."""
    opened = user.begin(*command, stdout=subprocess.PIPE)
    try:
        address = opened.stdout.readline().strip()
        assert address, f"The command printed no URL, and exited with {opened.wait()}."
        port = urlsplit(address).port
        assert listening(port) == [f"127.0.0.1:{port}"]
        yield address
    finally:
        opened.send_signal(signal.SIGINT)
        opened.communicate(timeout=30)
    assert listening(port) == []
