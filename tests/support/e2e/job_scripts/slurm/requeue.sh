#!/bin/bash
#SBATCH --requeue
#SBATCH --open-mode=append
# expect: restart 1
echo "restart ${SLURM_RESTART_COUNT:-0}"
[ -n "$SLURM_RESTART_COUNT" ] && exit 3
scontrol requeue "$SLURM_JOB_ID"
exec sleep 100
