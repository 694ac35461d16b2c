#!/bin/sh
# Limits each user's slice, which holds their logins and notebooks. Running sessions follow at once.
# Prints "changed" if anything changed, and "unenforced" if the memory limit cannot work.
#
# usage: limit-sessions.sh MEMORY PROCESSES LOGIN
# A limit is in systemd's syntax, or "none". The user LOGIN is exempt, like root.
set -eu
umask 022 # sudo keeps a stricter umask of the login user
memory=$1 processes=$2 login=$(id -u "$3") name=elasticluster.conf
header='# Written by ElastiCluster: do not edit here.'
rlimits=/etc/security/limits.d/$name
cd /etc/systemd/system
show() { grep -sr '' user-*.slice.d/$name jupyter-*.service.d/$name $rlimits || :; }

write_drop_in() { # usage: write_drop_in PREFIX TYPE LINE...; applies to the units PREFIX-UID.TYPE
  prefix=$1 type=$2
  shift 2
  mkdir -p "$prefix-.$type.d"
  printf '%s\n' "$header" "$@" >"$prefix-.$type.d/$name"
  for uid in 0 "$login"; do
    mkdir -p "$prefix-$uid.$type.d"
    echo "# Written by ElastiCluster: this file hides $prefix-.$type.d/$name." >"$prefix-$uid.$type.d/$name"
  done
}

before=$(show)
rm -f user-*.slice.d/$name jupyter-*.service.d/$name $rlimits
if [ "$memory" != none ] || [ "$processes" != none ]; then
  # Setting the default weight shares the processors by user instead of by process.
  write_drop_in user slice '[Slice]' CPUWeight=100
fi
if [ "$memory" != none ]; then
  printf '%s\n' "MemoryMax=$memory" MemorySwapMax=0 >>user-.slice.d/$name
  grep -qsw memory /sys/fs/cgroup/cgroup.controllers || echo unenforced
fi
if [ "$processes" != none ]; then
  echo "TasksMax=$processes" >>user-.slice.d/$name
  # Some containers cannot count a slice's processes, so the notebook servers need a limit of their own.
  grep -qsw pids /sys/fs/cgroup/cgroup.controllers || write_drop_in jupyter service '[Service]' "LimitNPROC=$processes"
  # For sessions outside the slice: those of cron, and logins on a node without pam_systemd.
  mkdir -p ${rlimits%/*}
  first=1000 last=60000 # some services, such as Slurm, have higher UIDs
  {
    echo "$header"
    [ "$login" -le $first ] || echo "$first:$((login > last ? last : login - 1)) - nproc $processes"
    [ "$login" -ge $last ] || echo "$((login < first ? first : login + 1)):$last - nproc $processes"
  } >$rlimits
fi
marker=/run/elasticluster-memory-reload # an interrupted run must not lose the reload
[ "$(show)" = "$before" ] || : >$marker
if [ -e $marker ]; then
  systemctl daemon-reload
  rm $marker
  echo changed
fi
