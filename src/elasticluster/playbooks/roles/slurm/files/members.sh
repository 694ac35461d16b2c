#!/bin/sh
# List, drain and resume Slurm workers. Runs on the controller.
#   busy                            Print "busy NODE JOB" for each running job.
#   leave wait|end SECONDS NODE...  Drain the nodes (`end` also stops their jobs), then print the jobs
#                                   still running after SECONDS.
#   tell STATE CONF NODE...         Push configuration changes to the workers, then resume these nodes and any
#                                   that we drained. STATE and CONF are the controller's state and configuration
#                                   directories. Prints "changed" if anything changed.
set -eu
reason=elasticluster-leaving
active_states=RUNNING,COMPLETING,SUSPENDED,CONFIGURING,STOPPED,STAGE_OUT,SIGNALING,RESIZING

busy() {
  jobs=$(squeue --noheader --all --states=$active_states --format='%i %N' "$@")
  printf '%s\n' "$jobs" | while read -r job nodes; do
    case $nodes in
      *[[,]*) for node in $(scontrol show hostnames "$nodes"); do echo "busy $node $job"; done ;;
      ?*) echo "busy $nodes $job" ;;
    esac
  done
}

workers() { # prints "NODE STATE REASON" per worker; Slurm reports a missing reason as "none"
  found=$(sinfo --noheader --all --Node --format='%N %T %E')
  printf '%s\n' "$found" | sort -u
}

drain_nodes() { # prints the given nodes that exist in Slurm
  states=$(workers)
  printf '%s\n' "$states" | while read -r node state node_reason; do
    case " $* " in *" $node "*) ;; *) continue ;; esac
    echo "$node"
    case $state in drain* | down* | fail*) ;; *) node_reason=none ;; esac # ignore a stale reason
    case $state:$node_reason in
      drain*) ;; # keep an administrator's drain reason so that we never resume the node
      *:none | *:"Not responding"* | *:$reason) scontrol update NodeName="$node" State=DRAIN Reason=$reason ;;
      *) ;; # already unavailable for jobs
    esac
  done
}

end_jobs() { # requeue jobs if possible, otherwise cancel them
  busy --nodelist="$1" | cut -d' ' -f3 | sort -u | while read -r job; do
    scontrol requeue "$job" 2>/dev/null || scancel "$job" 2>/dev/null || : # the job may already have finished
  done
}

wait_for_jobs() { # prints the remaining jobs; $1: seconds, $2: comma-separated nodes
  deadline=$(($(date +%s) + $1))
  left=$(busy --nodelist="$2")
  while [ -n "$left" ] && [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 1
    left=$(busy --nodelist="$2")
  done
  printf '%s\n' "$left" | while read -r _ node job; do
    case ",$2," in *",$node,"*) echo "busy $node $job" ;; esac
  done
}

leave() {
  mode=$1
  seconds=$2
  shift 2
  found=$(drain_nodes "$@")
  nodes=$(printf '%s\n' "$found" | paste -s -d, -)
  [ -n "$nodes" ] || return 0
  if [ "$mode" = end ]; then
    end_jobs "$nodes"
    [ -z "$(wait_for_jobs "$seconds" "$nodes")" ] ||
      scontrol update NodeName="$nodes" State=DOWN Reason=$reason # ends jobs even on unresponsive nodes
  fi
  wait_for_jobs "$seconds" "$nodes"
}

resume_nodes() { # resumes nodes whose reason starts with $1, and the nodes named in the remaining arguments
  prefix=$1
  shift
  states=$(workers)
  printf '%s\n' "$states" | while read -r node state node_reason; do
    case $state in drain* | down* | fail*) ;; *) continue ;; esac
    case " $* " in *" $node "*) node_reason=$prefix ;; esac
    case $node_reason in "$prefix"*) ;; *) continue ;; esac
    scontrol update NodeName="$node" State=RESUME Reason=none || { # an empty Reason would not clear it
      sleep 1 # the node may just have resumed on its own
      case $(sinfo --noheader --all --nodes="$node" --format=%T) in drain* | down* | fail*) exit 1 ;; esac
    }
    echo changed
  done
}

tell() {
  stamp=$1/elasticluster-told # its mtime records the last reconfigure
  conf=$2
  reference=$stamp
  shift 2
  [ -e "$stamp" ] || reference=${stamp%/*}/clustername # created when the controller first starts, before any worker
  if [ -n "$(find "$conf/slurm.conf" "$conf/cgroup.conf" "$conf/gres.conf" -newer "$reference")" ]; then
    scontrol reconfigure
    # Slurm drains workers if the controller sees added GPUs first. Any that really lack them are drained again.
    resume_nodes "gres/gpu count reported lower than configured"
    touch "$stamp"
    echo changed
  fi
  resume_nodes $reason "$@"
}

verb=$1
shift
case $verb in
  busy) busy ;;
  leave) leave "$@" ;;
  tell) tell "$@" ;;
esac
