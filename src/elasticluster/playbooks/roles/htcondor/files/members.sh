#!/bin/sh
# List, drain and resume HTCondor nodes. Runs on the master.
#   busy                            Print "busy NODE JOB" for each running job.
#   leave wait|end SECONDS NODE...  Drain the nodes (`end` also requeues their jobs), then print the jobs
#                                   still running after SECONDS.
#   tell DOMAIN NODE...             Cancel our drains on these nodes and remove all other nodes in DOMAIN
#                                   from the pool. Prints "changed" if anything changed.
set -eu
reason=elasticluster-leaving

busy() {
  jobs=$(condor_status -constraint 'JobId isnt undefined' -af Machine JobId)
  printf '%s\n' "$jobs" | while read -r machine job; do
    [ -z "$job" ] || echo "busy ${machine%%.*} $job"
  done
}

busy_among() { # NODE...
  busy | while read -r _ node job; do
    case " $* " in *" $node "*) echo "busy $node $job" ;; esac
  done
}

leave() {
  mode=$1
  deadline=$(($(date +%s) + $2))
  shift 2
  for node; do # ignore failures: unreachable or already drained nodes get no jobs anyway
    timeout 20 condor_drain -reason $reason "$node" >&2 || :
  done
  if [ "$mode" = end ]; then
    busy_among "$@" | while read -r _ _ job; do condor_vacate_job -fast "$job" >&2 || :; done
  fi
  left=$(busy_among "$@")
  while [ -n "$left" ] && [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 1
    left=$(busy_among "$@")
  done
  printf '%s\n' "$left"
}

remove_from_pool() { # MACHINE
  timeout 20 condor_off -fast -master "$1" >&2 || : # it may be gone already
  for daemon in STARTD MASTER; do
    printf 'MyType = "Query"\nTargetType = "Any"\nRequirements = Machine == "%s"\n' "$1" |
      condor_advertise INVALIDATE_${daemon}_ADS - >&2
  done
}

tell() {
  domain=$1
  shift
  known=$(condor_status -af Machine DrainReason)
  printf '%s\n' "$known" | sort -u | while read -r machine drain_reason; do
    case " $* :$machine:$drain_reason" in
      *" ${machine%%.*} "*":$reason") condor_drain -cancel "$machine" >&2 ;;
      *" ${machine%%.*} "*) continue ;;
      *".$domain:"*) remove_from_pool "$machine" ;;
      *) continue ;;
    esac
    echo changed
  done
}

verb=$1
shift
"$verb" "$@"
