# ruff: noqa: INP001 - runs on nodes
"""Submit the script of a run to Slurm, for ``job.py``."""

from __future__ import annotations

import re
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import output, report

PROLOGUE = (
    "export ELASTICLUSTER_TASK=${SLURM_ARRAY_TASK_ID:-0} ELASTICLUSTER_TASKS=${SLURM_ARRAY_TASK_COUNT:-1}"
)
BLOCKING_RE = re.compile(rb"(?m)^(#SBATCH\b.*)[ \t](?:--wait|-W)(?!\S)|^(#PBS\b.*)[ \t]-W ?block=true(?!\S)")


def describe() -> None:
    report(directives=["#SBATCH", "#PBS"], prologue=PROLOGUE)


def submit(script: str) -> None:
    text = BLOCKING_RE.sub(rb"\1\2", Path(script).read_bytes())
    Path(script).write_bytes(text)
    if b"\n#SBATCH" in text or b"\n#PBS" not in text:
        printed = output("sbatch", "--parsable", "--ignore-pbs", script, timeout=120)
    elif Path("/usr/local/libexec/pbs-job").exists():
        printed = output("/usr/local/bin/qsub", script, timeout=120)
    else:
        sys.exit("#PBS directives need the group slurm_pbs on all nodes, as in the `pbs` template")
    number = re.search(r"(?m)^\d+", printed)
    if not number:
        sys.exit("no job ID was printed; remove directives such as --test-only and -z")
    report(id=number[0])
