# ruff: noqa: INP001, T201 - standalone script
"""Check Ganglia's metrics and web interface. Usage: ``check.py TIMEOUT NODE...``.

Runs on the master and prints JSON: ``{group: {node: error message or ""}}``.
"""

from __future__ import annotations

import json
import os
import socket
import sys
import time
import urllib.request
import xml.etree.ElementTree as ET


def get_reporting_nodes() -> set[str]:
    """Return the nodes that have sent at least one metric."""
    with (
        socket.create_connection(("127.0.0.1", 8649), timeout=20) as response,
        response.makefile("rb") as file,
    ):
        hosts = ET.parse(file).iter("HOST")  # noqa: S314 - trusted local daemon
        return {host.get("NAME", "") for host in hosts if host.find("METRIC") is not None}


def check_web_interface() -> str:
    """Return an error message if the web interface does not load."""
    try:
        with urllib.request.urlopen("http://127.0.0.1/ganglia/", timeout=20) as response:
            is_complete = b"</html>" in response.read()
    except OSError as error:
        return f"the web interface failed to load: {error}"
    return "" if is_complete else "the web page is truncated: check the web server log"


def main(seconds: str, *nodes: str) -> None:
    deadline = time.monotonic() + int(seconds)
    while not {*nodes} <= (reporting := get_reporting_nodes()) and time.monotonic() < deadline:
        time.sleep(0.5)
    while (problem := check_web_interface()) and time.monotonic() < deadline:
        time.sleep(0.5)
    errors = {
        node: "" if node in reporting else "Ganglia received no metrics on UDP port 8649" for node in nodes
    }
    print(json.dumps({"ganglia_master": {os.uname().nodename: problem}, "ganglia_monitor": errors}))


if __name__ == "__main__":
    main(*sys.argv[1:])
