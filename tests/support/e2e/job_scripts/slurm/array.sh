#!/bin/bash

# One task per sample.
#SBATCH -J samples   # shown by squeue
#SBATCH -a 1-3%2
#SBATCH -o logs/%x-%A_%a.out
#SBATCH -e errors/%x/%a.err
# expect: gamma
sed -n "${SLURM_ARRAY_TASK_ID}p" samples.txt
#SBATCH --partition=ignored
echo "$SLURM_ARRAY_TASK_COUNT tasks" >&2
