#!/bin/sh
# Adds the nodes and their subnet to the trusted firewalld zone, if firewalld is running. The subnet covers future nodes.
# Arguments: the nodes' private addresses.
set -eu
systemctl is-active --quiet firewalld || exit 0
for address; do
  set -- "$@" "$(ip -o -4 route show proto kernel scope link src "$address" | cut -d" " -f1)"
done
for source; do
  if [ -n "$source" ] && ! firewall-cmd --permanent --zone=trusted --query-source="$source" >/dev/null; then
    firewall-cmd --quiet --permanent --zone=trusted --add-source="$source"
    changed=yes
  fi
done
[ -z "${changed-}" ] || { firewall-cmd --quiet --reload && echo changed; }
