"""Process states, on Linux and macOS."""

import subprocess
import sys
from pathlib import Path


def read_state(pid: int) -> str:
    """Return the state letter that `ps` shows; a process that is gone counts as a zombie, ``Z``."""
    if sys.platform != "linux":
        done = subprocess.run(["ps", "-o", "state=", "-p", str(pid)], capture_output=True, check=False)
        return done.stdout.decode().strip()[:1] or "Z"
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0]
    except (FileNotFoundError, ProcessLookupError):
        return "Z"
