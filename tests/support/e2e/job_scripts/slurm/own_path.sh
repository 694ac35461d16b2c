#!/bin/bash
#SBATCH --time=5
# expect: own_path.sh found
self=$(scontrol show job "$SLURM_JOB_ID" | sed -n 's/^ *Command=//p')
. "$(dirname "$self")/lib/settings.sh"
echo "$(basename "$self") $SETTING"
realpath "$self"
cmp "$self" "$0" && echo "$SLURM_SUBMIT_DIR"
