# ruff: noqa: INP001, T201 - standalone script
"""Print the status of MATLAB worker nodes as JSON."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path


def main() -> None:
    match = re.search(r"^\. (.*)/mjs_def.sh$", Path("/etc/matlab/mjs_def.sh").read_text(), re.MULTILINE)
    command = ["timeout", "20", f"{shlex.split(match[1])[0] if match else ''}/resize", "status"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        sys.exit((result.stderr or result.stdout).strip() or "the job manager is not responding")
    managers = json.loads(result.stdout)["jobManagers"]
    if not managers:
        sys.exit("no job manager is running")
    nodes: dict[str, list[int]] = {}
    for worker in managers[0]["workers"]:
        nodes.setdefault(worker["host"], []).append(worker["secondsIdle"])
    workers = {
        node: {"state": "idle" if min(idle) > 0 else "busy", "usable": True} for node, idle in nodes.items()
    }
    print(json.dumps({"workers": workers}))


if __name__ == "__main__":
    main()
