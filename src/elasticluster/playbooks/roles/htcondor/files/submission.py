# ruff: noqa: INP001 - runs on nodes
"""Submit the script of a run to HTCondor, for ``job.py``."""

from __future__ import annotations

import re
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import output, report

PROLOGUE = """export ELASTICLUSTER_TASK=$(sed -n 's/^ProcId = //p' "$_CONDOR_JOB_AD")
export ELASTICLUSTER_TASKS=$(sed -n 's/^TotalSubmitProcs = //p' "$_CONDOR_JOB_AD")"""
DEFAULTS = """getenv = true
should_transfer_files = no
output = condor-$(Cluster).$(Process).out
error = condor-$(Cluster).$(Process).err"""


def describe() -> None:
    report(directives=["#CONDOR"], prologue=PROLOGUE)


def submit(script: str) -> None:
    """Submit a script, whose ``#CONDOR`` lines are commands of a submit description."""
    lines = re.findall(r"(?m)^#CONDOR[ \t]+(.*)", Path(script).read_text(errors="replace"))
    queues = [line for line in lines if re.match(r"(?i)queue\b", line)] or ["queue"]
    if len(queues) > 1:
        sys.exit(f"expected one `#CONDOR queue` line, found {len(queues)}")
    settings = [line for line in lines if line not in queues]
    description = "\n".join([DEFAULTS, *settings, f"executable = {script}", *queues, ""])
    number = re.search(r"(?m)^\d+", output("condor_submit", "-terse", "-", stdin=description, timeout=120))
    if not number:
        sys.exit(f"`{queues[0]}` created no job")
    report(id=number[0])
