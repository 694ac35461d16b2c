#!/bin/sh
# Keeps an update from replacing an NVIDIA driver that is loaded, because new libraries do not work with the loaded module.
# Also keeps the kernel, unless DKMS can build the module for a new one. The cuda role does the same for automatic updates.
#
# Prints JSON with the packages to exclude. For apt, which has no option for that, writes a file to name in APT_CONFIG.
#
# usage: keep-driver.sh APT_CONFIG
set -euf
if [ ! -e /sys/module/nvidia ]; then
  echo '{"packages": []}'
  exit
fi

packages='*nvidia* cuda-drivers* libcuda* libnvcuvid*' kept='NVIDIA driver'
if ! dkms status 2>/dev/null | grep -q '^nvidia' || grep -qs '"linux-"' /etc/apt/apt.conf.d/90elasticluster-nvidia; then
  packages="$packages linux-* kernel*" kept="$kept and the kernel"
fi

{
  for package in $packages; do printf 'Package: %s:any\nPin: release a=now\nPin-Priority: 1001\n\n' "$package"; done
  cat /etc/apt/preferences 2>/dev/null || :
} >"$1.preferences"
printf 'Dir::Etc::Preferences "%s";\n' "$1.preferences" >"$1"

notice="The update skipped the $kept on {nodes}, because a new version would break GPU jobs."
printf '{"packages": ["%s"], "elasticluster_summary": {"notices": ["%s"]}}\n' "$(echo "$packages" | sed 's/ /", "/g')" "$notice"
