#!/bin/sh
# Adds the components that hold the NVIDIA driver to Debian's own package sources, keeping their mirror and signing key.
set -eu
for file in /etc/apt/sources.list /etc/apt/sources.list.d/debian.sources; do
  [ -s "$file" ] || continue
  before=$(cat "$file")
  for component in non-free-firmware non-free contrib; do
    sed -i -E "/^(deb|Components:)\\s/{/\\s$component(\\s|\$)/!s/(\\smain)(\\s|\$)/\\1 $component\\2/}" "$file"
  done
  [ "$(cat "$file")" = "$before" ] || echo changed
done
if apt-cache pkgnames nvidia-smi | grep -qx nvidia-smi; then exit; fi
for _ in $(seq 60); do # apt does not wait for the lock on the package lists
  if reply=$(apt-get update -qq 2>&1); then exit; fi
  case $reply in *"Could not get lock"*) sleep 5 ;; *) break ;; esac
done
printf '%s\n' "$reply" >&2
exit 1
