# ruff: noqa: INP001 - runs on nodes
"""Submit the script of a run to Grid Engine, for ``job.py``."""

from __future__ import annotations

import re
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import output, report

PROLOGUE = """export ELASTICLUSTER_TASK=0 ELASTICLUSTER_TASKS=1
[ "$SGE_TASK_ID" = undefined ] || ELASTICLUSTER_TASK=$SGE_TASK_ID \
  ELASTICLUSTER_TASKS=$(((SGE_TASK_LAST - SGE_TASK_FIRST) / SGE_TASK_STEPSIZE + 1))"""


def describe() -> None:
    report(directives=["#$"], prologue=PROLOGUE)


def submit(script: str) -> None:
    directory = [] if re.search(rb"(?m)^#\$.*[ \t]-wd\s", Path(script).read_bytes()) else ["-cwd"]
    printed = output("qsub", "-terse", "-sync", "n", *directory, script, timeout=120)
    number = re.search(r"(?m)^\d+", printed)
    if not number:
        sys.exit(f"qsub printed no job ID: {printed}")
    report(id=number[0])
