# ruff: noqa: INP001, T201 - standalone script
"""Check that Prometheus can scrape the nodes. Usage: ``check.py TIMEOUT NODE...``.

Runs on the server and prints JSON: ``{group: {node: error message or ""}}``.
"""

from __future__ import annotations

import json
import os
import sys
import time
import urllib.request


def get_reporting_nodes() -> set[str] | None:
    """Return the nodes that are up, or None if Prometheus is unavailable (as during WAL replay)."""
    address = "http://127.0.0.1:9090/api/v1/query?query=up==1"
    try:
        with urllib.request.urlopen(address, timeout=20) as response:
            return {row["metric"].get("node", "") for row in json.loads(response.read())["data"]["result"]}
    except OSError:
        return None


def main(seconds: str, *nodes: str) -> None:
    deadline = time.monotonic() + int(seconds)
    while (
        (reporting := get_reporting_nodes()) is None or not {*nodes} <= reporting
    ) and time.monotonic() < deadline:
        time.sleep(0.5)
    server_error = "Prometheus is not responding on port 9090" if reporting is None else ""
    node_error = server_error or "Prometheus cannot scrape this node on port 9100"
    errors = {node: "" if node in (reporting or ()) else node_error for node in nodes}
    print(json.dumps({"prometheus_server": {os.uname().nodename: server_error}, "prometheus_node": errors}))


if __name__ == "__main__":
    main(*sys.argv[1:])
