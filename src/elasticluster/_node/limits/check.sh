#!/bin/sh
# Powers this node off once a deadline has passed. A systemd timer runs it every ten seconds.
state=/var/lib/elasticluster-limits run=/run/elasticluster-limits
now=$(date +%s)
mkdir -p $run
[ -s $run/booted ] || echo "$now" >$run/booted
read -r booted <$run/booted
# The clock has jumped, as when a container's host wakes up. The monitor needs time to renew its deadline.
# A jump of up to 600 seconds cannot outlast that deadline, which the monitor keeps 1,800 seconds ahead.
checked=$(date -r $run/checked +%s 2>/dev/null) || checked=$now
touch -d "@$now" $run/checked
[ $((now - checked)) -le 600 ] || touch -d "@$now" $run/jumped
jumped=$(date -r $run/jumped +%s 2>/dev/null) || jumped=0
idle=$run/idle
if [ "$now" -ge "$jumped" ] && [ "$now" -lt $((jumped + 600)) ]; then
  read -r due _ 2>/dev/null <$idle
  [ -e "$run/announced-$due-now" ] || idle=/dev/null # a shutdown that has begun goes on
fi
# Most clouds do not say when an instance stopped. A power failure cannot damage a file's time.
mkdir -p $state/boots
touch -d "@$now" "$state/boots/$booted"
read -r delay grace <$state/delays
read -r due reason <<END
$(grep -hs '^[0-9]' $state/deadlines $idle | sort -n)
END
[ -n "$due" ] || due=$((now + 86400))
# Deadlines from an earlier boot may be stale, so leave time for `resume` to replace them.
[ -e $run/current ] || [ "$due" -ge $((booted + grace)) ] || due=$((booted + grace))

announce() { # once per key
  [ ! -e "$run/announced-$1" ] || return 0
  : >"$run/announced-$1"
  echo "<5>$2"
  echo "$2" | timeout 5 wall
}

override() { # UNIT LINE...
  directory=/run/systemd/system/$1.d
  shift
  mkdir -p "$directory"
  printf '%s\n' "$@" >"$directory/limits.conf"
}

if [ "$now" -lt "$due" ]; then
  if [ -e $run/stopped ]; then # the deadline moved at the last moment
    xargs systemctl start --no-block <$run/stopped
    rm $run/stopped
  fi
  if [ "$reason" != idle ] && [ $((due - now)) -le 600 ]; then
    announce "$due" "ElastiCluster: the $reason runs out at $(date -d "@$due"). This node will then power off."
  fi
  exit 0
fi

announce "$due-now" "ElastiCluster: powering off ($reason). Running jobs will be terminated."
# A running scheduler would record the interrupted jobs as failed instead of rerunning them after `resume`.
grep -s . $state/stop-first | while read -r unit; do
  if systemctl -q is-active "$unit"; then
    echo "$unit" >>$run/stopped
    systemctl stop --no-block "$unit"
  fi
done
[ "$now" -ge $((due + delay)) ] || exit 0

echo "elasticluster-power-off $reason $now" >$run/reason
echo "$now" >$state/powered-off
# Jobs normally outlive their daemon. They would keep /home busy and delay the shutdown by 90 seconds.
grep -s . $state/kill-jobs | while read -r unit; do
  case $unit in
    *.scope) override "$unit" '[Scope]' TimeoutStopSec=5 ;;
    *) override "$unit" '[Service]' KillMode=control-group TimeoutStopSec=5 ;;
  esac
done
# Unmounting can hang if the NFS server is gone.
override poweroff.target '[Unit]' JobTimeoutSec=180 JobTimeoutAction=poweroff-force
systemctl daemon-reload
# Unlike `systemctl poweroff`, this cannot be blocked by an inhibitor lock.
systemctl start --no-block --job-mode=replace-irreversibly poweroff.target || systemctl poweroff --force
