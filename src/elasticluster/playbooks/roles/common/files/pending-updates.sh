#!/bin/sh
# Reports what a node's own files show about updates, without contacting a mirror:
#   security PACKAGE   for each package that has a security update
#   stale              if the lists have not been refreshed for 30 days
#   reboot             if an update takes effect only after a reboot
lists=/var/lib/apt/lists cache=/var/cache/dnf set_up=/etc/ssh/elasticluster
[ -e $set_up ] || exit 0

report_if_stale() { # DIRECTORY PATTERN
  { find "$1" -maxdepth 3 -path "$2" -mtime -30; find /etc/ssh/ssh_host_*_key -mtime -30; } 2>/dev/null | grep -q . || echo stale
}

if [ -e /etc/redhat-release ]; then # plugins may contact a subscription server
  timeout 10 dnf --cacheonly --noplugins --quiet --setopt='*.skip_if_unavailable=1' \
    repoquery --upgrades --security --queryformat='security %{name}' 2>/dev/null
  report_if_stale $cache '*/repodata/*'
elif [ -d $lists ]; then # apt itself would take seconds
  {
    dpkg-query --show --showformat='Installed: ${Package} ${Architecture} ${Version} ${db:Status-Status}\n'
    find $lists -maxdepth 1 -name '*_dists_*-security_*_Packages*' -exec /usr/lib/apt/apt-helper cat-file {} + |
      grep -E '^(Package|Architecture|Version): '
  } | awk '
    $1 == "Installed:" { if ($5 == "installed") installed[$2, $3] = $4; next }
    { field[$1] = $2 }
    ++count % 3 { next } # each package has the three fields, in any order
    { key = field["Package:"] SUBSEP field["Architecture:"] }
    key in installed && installed[key] "" != field["Version:"] { print field["Package:"], installed[key], field["Version:"] }
  ' | while read -r package installed available; do
    if dpkg --compare-versions "$installed" lt "$available"; then echo "security $package"; fi
  done | sort -u
  report_if_stale $lists '*'
fi

list_new_kernels() {
  systemd-detect-virt --quiet --container ||
    find /boot -maxdepth 1 -name 'vmlinuz-[1-9]*' ! -name "vmlinuz-$(uname -r)" \
      -newerct "@$(sed -n 's/^btime //p' /proc/stat)" 2>/dev/null
}
if [ -e /run/reboot-required ] || [ -n "$(list_new_kernels)" ]; then echo reboot; fi
