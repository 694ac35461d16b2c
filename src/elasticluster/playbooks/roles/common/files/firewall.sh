#!/bin/sh
# Makes firewalld and ufw trust the nodes and their subnet, if they are running. The subnet covers future nodes.
# Argument: the nodes' private addresses, separated by spaces.
set -eu

list_sources() {
  echo "$1"
  for address in $(ip -o -4 address show | awk '{ sub("/.*", "", $4); print $4 }'); do
    case " $1 " in *" $address "*) ip -o -4 route show proto kernel scope link src "$address" | cut -d" " -f1 ;; esac
  done
}

trust_in_firewalld() {
  sources=$(list_sources "$1") trusted=$(firewall-cmd --permanent --zone=trusted --list-sources)
  set --
  for source in $sources; do
    case " $trusted " in *" $source "*) continue ;; esac
    trusted="$trusted $source"
    set -- "$@" --add-source="$source"
  done
  [ $# -gt 0 ] || return 0
  firewall-cmd --quiet --permanent --zone=trusted "$@" # one call, because each takes a long time
  firewall-cmd --quiet --reload
  echo changed
}

trust_in_ufw() { # it takes one source per call, so skip the addresses that the subnet covers
  sources=$(list_sources "$1" | python3 -Ic '
import ipaddress, sys
networks = [*map(ipaddress.ip_network, sys.stdin.read().split())]
for version in 4, 6:
    print(*ipaddress.collapse_addresses(item for item in networks if item.version == version))')
  for source in $sources; do
    result=$(LC_ALL=C ufw prepend allow from "$source" comment ElastiCluster)
    case $result in Skipping*) ;; *) echo changed ;; esac
  done
}

if systemctl is-active --quiet firewalld; then trust_in_firewalld "$1"; fi
if LC_ALL=C ufw status 2>/dev/null | grep -qx 'Status: active'; then trust_in_ufw "$1"; fi
