#!/bin/bash
#SBATCH --job-name=chain
#SBATCH --output=chain.log --open-mode=append
# expect: round 1
round=${1:-1}
echo "round $round of $SLURM_JOB_NAME"
case $round in
1) scontrol write batch_script "$SLURM_JOB_ID" - | sbatch -Q -d singleton /dev/stdin 2 ;;
2) sbatch -Q -d singleton "$0" 3 ;;
esac
exit $((round + 10))
