#!/usr/bin/python3
# ruff: noqa: T201 - standalone script
"""PBS-compatible ``qdel``, ``qhold``, ``qrls`` and ``qrerun``, selected by program name.

Each argument is a job (``7``), an array task (``7[1]``) or a whole array (``7`` or ``7[]``), optionally
followed by ``.SERVER``. Exits with status 153 if a job is unknown or has finished.
"""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

EXIT_UNKNOWN_JOB = 153
COMMANDS = {
    "qdel": ["scancel"],
    "qhold": ["scontrol", "hold"],
    "qrls": ["scontrol", "release"],
    "qrerun": ["scontrol", "requeue"],
}
JOB_RE = re.compile(r"([0-9]+)(?:\[([0-9,-]*)\])?(?:\..*)?")


def main(name: str, *jobs: str) -> int:
    """Apply the command to each job; return the exit status."""
    matches = [JOB_RE.fullmatch(job) for job in jobs]
    if not jobs or None in matches:
        sys.exit(f"usage: {name} JOB …  where JOB is a job ID such as 7, or an array task such as 7[1]")
    status = 0
    for number, index in (match.groups() for match in matches if match):
        job = number if not index else f"{number}_{index}" if index.isdigit() else f"{number}_[{index}]"
        # Slurm silently ignores finished jobs, so check first.
        query = ["squeue", "--noheader", "--format=%i", f"--jobs={number}"]
        result = subprocess.run(query, capture_output=True, text=True, check=False)
        if result.returncode and "Invalid job id" not in result.stderr:
            sys.exit(f"{name}: {result.stderr.strip()}")
        if result.stdout:
            status = max(status, subprocess.run([*COMMANDS[name], job], check=False).returncode)
        else:
            print(f"{name}: Unknown Job Id {number}", file=sys.stderr)
            status = EXIT_UNKNOWN_JOB
    return status


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[0]).stem, *sys.argv[1:]))
