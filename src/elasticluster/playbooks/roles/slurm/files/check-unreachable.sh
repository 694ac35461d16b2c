#!/bin/sh
# Fails if a worker that SSH cannot reach is alive and runs jobs: leaving it out of slurm.conf would end them.
# Runs on the controller. Arguments: the name of the cluster, and the unreachable workers.
set -eu
cluster=$1
shift
for node; do
  jobs=$(timeout 20 squeue --noheader --all --states=RUNNING,SUSPENDED --nodelist="$node" --format=%i 2>/dev/null | paste -sd,)
  [ -n "$jobs" ] || continue
  # Slurm takes minutes to notice a dead node, so connect to its slurmd.
  endpoint=$(sinfo --noheader --all --nodes="$node" --Format=NodeAddr:100,Port | awk '{ print $1 "/" $2; exit }')
  timeout 5 bash -c "</dev/tcp/$endpoint" 2>/dev/null || continue
  echo "$node is unreachable by SSH but still runs jobs ($jobs), which this setup would end. Restore SSH or wait for" \
    "the jobs, then rerun the command. To end them instead, use: remove-node --force $cluster $node"
  exit 1
done
