#!/bin/sh
# Limits the memory of each user's slice, which holds their logins and notebooks. Running sessions follow at once.
# Arguments: the limit in systemd's syntax, or "none"; the login user, who is exempt like root.
set -eu
limit=$1 login=$2 name=elasticluster.conf
cd /etc/systemd/system
show() { grep -sr '' user-*.slice.d/$name || :; }
before=$(show)
rm -f user-*.slice.d/$name
if [ "$limit" != none ]; then
  mkdir -p user-.slice.d
  # Setting the default weight shares the processors by user instead of by process.
  printf '%s\n' '# Written by ElastiCluster: do not edit here.' '[Slice]' "MemoryMax=$limit" MemorySwapMax=0 CPUWeight=100 \
    >user-.slice.d/$name
  for uid in 0 "$(id -u "$login")"; do
    mkdir -p "user-$uid.slice.d"
    echo "# Written by ElastiCluster: this file hides user-.slice.d/$name." >"user-$uid.slice.d/$name"
  done
  grep -qsw memory /sys/fs/cgroup/cgroup.controllers || echo unenforced
fi
marker=/run/elasticluster-memory-reload # an interrupted run must not lose the reload
[ "$(show)" = "$before" ] || : >$marker
if [ -e $marker ]; then
  systemctl daemon-reload
  rm $marker
  echo changed
fi
