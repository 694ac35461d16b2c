#!/bin/bash -l
#SBATCH --nodes=2
#SBATCH --ntasks-per-node=1
#SBATCH --input=samples.txt
# expect: compute002
read -r first
echo "$first"
srun hostname </dev/null | sort
shopt login_shell
