# ruff: noqa: INP001 - runs on nodes
"""Report the busy kernels of all users as running jobs. Runs as root, to read the servers' tokens."""

from __future__ import annotations

import contextlib
import json
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from urllib.parse import urlsplit

from elasticluster.playbooks.nodelib import map_parallel, report

MAX_REPLY = 2**20


def list_servers() -> dict[str, str]:
    """Return the token of each notebook server by its URL."""
    servers = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, KeyError):  # it has exited, or the hub has not started it
            if b"/jupyterhub-singleuser\0" in (process / "cmdline").read_bytes():
                entries = (process / "environ").read_text(errors="replace").split("\0")
                variables = dict(entry.split("=", 1) for entry in entries if "=" in entry)
                servers[variables["JUPYTERHUB_SERVICE_URL"]] = variables["JUPYTERHUB_API_TOKEN"]
    return servers


def count_busy_kernels(url: str, token: str) -> int:
    try:
        parts = urlsplit(url)
        with contextlib.closing(HTTPConnection("127.0.0.1", parts.port, timeout=10)) as connection:
            headers = {"Authorization": f"token {token}"}
            connection.request("GET", f"{parts.path}api/kernels?no_track_activity=1", headers=headers)
            kernels = json.loads(connection.getresponse().read(MAX_REPLY))
            return sum(kernel["execution_state"] == "busy" for kernel in kernels)
    except (OSError, HTTPException, ValueError, KeyError, TypeError):  # it is starting or stopping
        return 0


if __name__ == "__main__":
    tokens = list_servers()
    counts = map_parallel(lambda url: count_busy_kernels(url, tokens[url]), tokens)
    report(partitions=[{"running": sum(counts.values())}])
