# ruff: noqa: INP001, T201 - a program of its own
"""Print how MATLAB's job manager is, as JSON: the nodes of its workers."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path


def main() -> None:
    """Ask the job manager, and print what it says."""
    match = re.search(r"^\. (.*)/mjs_def.sh$", Path("/etc/matlab/mjs_def.sh").read_text(), re.MULTILINE)
    command = ["timeout", "20", f"{shlex.split(match[1])[0] if match else ''}/resize", "status"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit((done.stderr or done.stdout).strip() or "the job manager does not answer")
    managers = json.loads(done.stdout)["jobManagers"]
    if not managers:
        sys.exit("there is no job manager")
    nodes: dict[str, list[int]] = {}
    for worker in managers[0]["workers"]:
        nodes.setdefault(worker["host"], []).append(worker["secondsIdle"])
    workers = {
        node: {"state": "idle" if min(idle) > 0 else "busy", "usable": True} for node, idle in nodes.items()
    }
    print(json.dumps({"workers": workers}))


if __name__ == "__main__":
    main()
