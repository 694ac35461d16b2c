#!/bin/bash
# Applies the OpenPBS configuration without ending jobs, unlike a restart of the service. systemd runs this script, so
# it finishes even if the setup that requested it is interrupted.
set -eu
# shellcheck source=/dev/null
. /etc/pbs.conf
PATH=$PBS_EXEC/bin:$PBS_EXEC/sbin:$PATH
mom_lock=$PBS_HOME/mom_priv/mom.lock

# Stops a daemon if it is running. Arguments: the signal, the daemon's name and its lock file.
stop() {
  pid=$(pgrep --pidfile "$3" "$2") || return 0
  kill -s "$1" "$pid"
  tail --pid="$pid" --sleep-interval=0.1 --follow /dev/null
}

# Waits until a new daemon has written its PID, which it does only after forking. Arguments: its name and its lock file.
wait_for_pid() {
  SECONDS=0
  until pgrep --pidfile "$2" "$1" >/dev/null 2>&1; do
    [ "$SECONDS" -lt 60 ] || { echo "$1 did not start" >&2 && exit 1; }
    sleep 0.1
  done
}

has_dispatch_in_flight() {
  timeout 10 sh -c 'qselect -T -s R | xargs -r qstat -f' | grep -qx ' *substate = 41'
}

if [ "$PBS_START_SERVER" = 1 ]; then
  # A restarted server kills and requeues the jobs that were still starting. Stopping the scheduler pauses dispatch
  # without storing a setting that would have to be undone.
  stop TERM pbs_sched "$PBS_HOME/sched_priv/sched.lock"
  SECONDS=0
  while [ "$SECONDS" -lt 60 ] && has_dispatch_in_flight; do sleep 0.5; done
  stop_comm=0 # it carries the messages within multi-node jobs
  [ /etc/pbs.conf -ot "$PBS_HOME/server_priv/comm.lock" ] || stop_comm=1
  PBS_START_MOM=0 PBS_START_COMM=$stop_comm "$PBS_EXEC/libexec/pbs_init.d" stop
fi

if [ "$PBS_START_MOM" = 1 ] && mom=$(pgrep --pidfile "$mom_lock" pbs_mom); then
  if [ /etc/pbs.conf -ot "$mom_lock" ]; then
    kill -s HUP "$mom" # rereads mom_priv/config, but not pbs.conf
  else
    for child in $(pgrep --parent "$mom"); do # setup warns about these jobs
      sed -zn 's/^PBS_JOBID=//p' "/proc/$child/environ" | tr '\0' '\n'
    done >>/run/pbs-adopted-jobs
    stop INT pbs_mom "$mom_lock" # SIGTERM would kill the jobs
    (
      set +eu
      # shellcheck source=/dev/null
      . "$PBS_EXEC"/lib*/init.d/limits.pbs_mom
      pbs_mom -p # adopts the running jobs
    )
    wait_for_pid pbs_mom "$mom_lock" # or the init script would start another without -p, which requeues the jobs
  fi
fi

"$PBS_EXEC/libexec/pbs_init.d" start

# After a reload, systemd reads the PID file only once, and stops the service if that process does not exist.
[ "$PBS_START_SERVER" != 1 ] || wait_for_pid pbs_server "$PBS_HOME/server_priv/server.lock"
[ "$PBS_START_MOM" != 1 ] || wait_for_pid pbs_mom "$mom_lock"
