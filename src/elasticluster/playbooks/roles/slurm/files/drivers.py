# ruff: noqa: INP001 - runs on nodes
"""Run a pipeline's driver on the controller, in the partition that ``slurm_drivers`` creates."""

from __future__ import annotations

import os

from elasticluster.playbooks.nodelib import run
from elasticluster.playbooks.roles.slurm.files.query import query_config

PARTITION = "drivers"
PARENT = "SLURM_DRIVER_JOB_ID"  # with this prefix, it reaches even the jobs that export nothing

# As in a login shell, `srun` then submits a job, and no job inherits the driver's resource requests.
DRIVER_PROLOGUE = f"""
if [ "${PARENT}" = self ]; then
  for name in "${{!SLURM@}}"; do [[ $name = SLURM_SUBMIT_* ]] || unset "$name"; done
  export {PARENT}=$ELASTICLUSTER_JOB
fi"""


def place_driver(script: str, partition: str) -> tuple[list[str], str]:
    """Return the options of ``sbatch`` that make a script a driver, or a note if it asks for too much.

    There is neither if the script names another `partition`, or the cluster has no place for drivers.
    """
    option = f"--partition={PARTITION}"
    nodes = run("sinfo", "--noheader", option, "--format=%N", timeout=30).stdout.split()
    if not nodes or partition not in ("", PARTITION):
        return [], ""
    if nodes != [query_config().get("SlurmctldHost[0]", "").partition("(")[0]]:
        return [], ""
    if error := run("sbatch", "--test-only", "--ignore-pbs", option, script, timeout=120).error:
        return [], f"The script occupies a worker, because {nodes[0]} cannot run it: {error}"
    os.environ[PARENT] = "self"
    return [option], ""
