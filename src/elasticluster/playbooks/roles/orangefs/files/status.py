# ruff: noqa: INP001, T201 - standalone script
"""Print OrangeFS status as JSON: unreachable servers or disk usage.

Runs on the first reachable server. Standard library only.
"""

from __future__ import annotations

import json
import os
import re
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

CONFIGURATION = Path("/etc/orangefs/elasticluster.conf")
BIN_DIRS = ("/opt/orangefs/bin", "/usr/local/bin", "/usr/bin")
TIMEOUT = 5  # seconds
GB = 1e9


def probe_server(server: tuple[str, str, str]) -> str:
    """Return the server's name if it is unreachable, otherwise an empty string."""
    name, host, port = server
    try:
        socket.create_connection((host, int(port)), TIMEOUT).close()
    except OSError:
        return name
    return ""


def find_unreachable_servers(configuration: str) -> list[str]:
    """Probe all configured servers in parallel."""
    servers = re.findall(r"^\s*Alias (\S+) tcp://(\S+):(\d+)$", configuration, re.MULTILINE)
    with ThreadPoolExecutor(max_workers=50) as pool:
        return list(filter(None, pool.map(probe_server, servers)))


def query_disk_usage() -> dict[str, list[str]]:
    """Return a disk usage note, or a problem if pvfs2-statfs fails."""
    path = ":".join((*BIN_DIRS, os.environ.get("PATH", "")))
    command = ["timeout", "20", "pvfs2-statfs", "-m", "/pvfs2"]
    result = subprocess.run(command, capture_output=True, text=True, check=False, env={"PATH": path})
    numbers = dict(re.findall(r"bytes (available|total):\s+(\d+)", result.stdout.partition("NOTE:")[0]))
    if result.returncode or len(numbers) != len(("available", "total")):
        lines = (result.stderr or result.stdout).strip().splitlines()
        return {"problems": [f"the file system is not responding{f': {lines[-1]}' if lines else ''}"]}
    free, total = int(numbers["available"]) / GB, int(numbers["total"]) / GB
    return {"notes": [f"OrangeFS has used {total - free:.1f} of {total:.1f} GB"]}


def main() -> None:
    unreachable = find_unreachable_servers(CONFIGURATION.read_text())
    problems = [f"server {name} is down: files cannot be read or written" for name in unreachable]
    print(json.dumps({"problems": problems} if unreachable else query_disk_usage()))


if __name__ == "__main__":
    main()
