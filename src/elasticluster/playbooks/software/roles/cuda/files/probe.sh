#!/bin/sh
# Prints JSON: whether the node has an NVIDIA device, whether its driver works, the kernel release, and the header
# metapackages that match the installed kernel metapackages.
gpu=false works=false
if grep -qsx 0x10de /sys/bus/pci/devices/*/vendor; then gpu=true; fi
if timeout 120 nvidia-smi -L >/dev/null 2>&1; then works=true; fi
metapackages=$(dpkg-query --show --showformat='${db:Status-Status} ${Package}\n' 'linux-image-*' 2>/dev/null |
  sed -En '/linux-image-([0-9]|unsigned-|extra-)|-dbg/d; s/^installed linux-image-(.*)/"linux-headers-\1"/p' | paste -sd,)
printf '{"gpu": %s, "works": %s, "kernel": "%s", "metapackages": [%s]}\n' "$gpu" "$works" "$(uname -r)" "$metapackages"
