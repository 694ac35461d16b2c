#!/bin/bash
#SBATCH --time=00:03:00
#SBATCH --signal=B:USR1@140
# expect: saving state
trap 'echo "saving state"; kill $!; exit 85' USR1
sleep 170 &
wait
