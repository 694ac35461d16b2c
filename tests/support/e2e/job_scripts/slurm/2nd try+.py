#!/usr/bin/env python3
#SBATCH --export=NONE
#SBATCH --output=%x.log
# expect: 2nd try+.py
"""A script without the submitter's environment, whose name is its job's."""
import os

print(os.environ["SLURM_JOB_NAME"], os.environ["PATH"], os.environ.get("FROM_PROFILE"))
