#!/bin/sh
# Reports what a node's own files show about updates, without running the slow package manager:
#   security PACKAGE   for each package that has a newer version in a security archive's list
#   stale              if the lists have not been refreshed for 30 days
#   reboot             if an update takes effect only after a reboot
lists=/var/lib/apt/lists set_up=/etc/ssh/elasticluster
[ -e $set_up ] || exit 0

if [ -d $lists ]; then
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
  find $lists /etc/ssh/ssh_host_*_key -maxdepth 1 -mtime -30 2>/dev/null | grep -q . || echo stale
fi

list_new_kernels() {
  systemd-detect-virt --quiet --container ||
    find /boot -maxdepth 1 -name 'vmlinuz-[1-9]*' ! -name "vmlinuz-$(uname -r)" \
      -newerct "@$(sed -n 's/^btime //p' /proc/stat)" 2>/dev/null
}
if [ -e /run/reboot-required ] || [ -n "$(list_new_kernels)" ]; then echo reboot; fi
