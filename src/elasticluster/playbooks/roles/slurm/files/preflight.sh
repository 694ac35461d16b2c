#!/bin/sh
# Reject a configuration that would kill jobs or prevent slurmctld from starting. Runs on the controller before any file
# is written.
# Arguments: slurmctld's clustername file, the new cluster name, and the new partition names.
# On failure, the last line of output is the error.
set -eu
file=$1 cluster=$2
shift 2
[ -e "$file" ] || exit 0 # it has never run

kept=$(cut -d"|" -f1 "$file")
case $kept in
  "$cluster" | "$(echo "$cluster" | tr "[:upper:]" "[:lower:]")") ;;
  *)
    echo "cannot rename the Slurm cluster from '$kept' to '$cluster':" \
      "set slurm_cluster_name back to '$kept'"
    exit 1
    ;;
esac

systemctl is-active --quiet slurmctld || exit 0
jobs=$(timeout 20 squeue --noheader --all --format="%P %i %T" 2>/dev/null) || exit 0 # this setup run may fix the controller
lost=$(printf '%s\n' "$jobs" | awk -v kept=" $* " '
  $3 != "COMPLETING" { # a completing job has finished, but may be waiting for a node that this run restores
    many = split($1, names, ",") # a pending job can list several partitions
    for (n = 1; n <= many; n++) {
      name = names[n]
      if (!index(kept, " " name " ") && ++count[name] <= 5) jobs[name] = jobs[name] sep[name] $2
      sep[name] = ", "
    }
  }
  END {
    for (name in jobs) {
      if (count[name] > 5) jobs[name] = jobs[name] " and " (count[name] - 5) " more"
      all = all between "partition " name " with " (count[name] > 1 ? "jobs " : "job ") jobs[name]
      between = "; "
    }
    print all
  }')
[ -n "$lost" ] || exit 0
echo "cannot remove $lost. Keep the partition, or wait for or cancel its jobs first"
exit 1
