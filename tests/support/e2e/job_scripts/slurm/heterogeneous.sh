#!/bin/bash
#SBATCH --ntasks=1 --cpus-per-task=2
#SBATCH hetjob
#SBATCH --ntasks=1
# expect: 2 components
echo "$SLURM_HET_SIZE components of $SLURM_JOB_NAME"
srun --het-group=1 echo second
