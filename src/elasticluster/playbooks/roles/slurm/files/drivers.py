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


def place_driver(script: str, partition: str) -> list[str]:
    """Return the options of ``sbatch`` that make a script a driver, given the partition that it names.

    There are none if the cluster has no place for drivers, or if the script requests more than that has.
    """
    option = f"--partition={PARTITION}"
    nodes = run("sinfo", "--noheader", option, "--format=%N", timeout=30).stdout.split()
    if not nodes or partition not in ("", PARTITION):
        return []
    is_reserved = nodes == [query_config().get("SlurmctldHost[0]", "").partition("(")[0]]
    if not is_reserved or run("sbatch", "--test-only", "--ignore-pbs", option, script, timeout=120).error:
        return []
    os.environ[PARENT] = "self"
    return [option]
