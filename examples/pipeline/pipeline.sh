#!/bin/bash
set -eu

# The workers share /home, so the tasks find Snakemake there too.
/usr/bin/python3 -m venv ~/snakemake
# shellcheck source=/dev/null
source ~/snakemake/bin/activate
pip install --quiet snakemake==9.27.2 snakemake-executor-plugin-slurm==2.8.0

snakemake --executor slurm --jobs 50 --retries 1 \
  --slurm-no-requeue --default-resources "slurm_extra='--exclude='" \
  --quiet rules --slurm-init-seconds-before-status-checks 10 --config samples="${1:-200}"
