#!/bin/sh
# Installs and starts NVIDIA Fabric Manager if CUDA is waiting for it, as on machines with an NVSwitch.
# Prints "changed" if it did.
#
# usage: start-fabric-manager.sh COMMAND; COMMAND calls cuInit and reports its error
set -eu
init=$1

is_waiting() {
  timeout 120 sh -c "$init" 2>&1 | grep -q 'CUDA error 802$' # CUDA_ERROR_SYSTEM_NOT_READY
}

fail() {
  printf 'CUDA needs NVIDIA Fabric Manager %s on this node, but %s. Use an image that includes it and the driver\n' \
    "$version" "$(printf %s "$1" | tr '\n' ' ')" >&2
  exit 1
}

# The version must equal the driver's. The package's name depends on the repository and the branch.
install() {
  if ! command -v apt-get >/dev/null; then
    dnf install -q -y --setopt=install_weak_deps=False "nvidia-fabricmanager-$version" ||
      dnf install -q -y --setopt=install_weak_deps=False "nvidia-fabric-manager-$version"
    return
  fi
  apt-get update -qq || :
  package=$(apt-cache madison "nvidia-fabricmanager-${version%%.*}" nvidia-fabricmanager |
    awk -v prefix="$version-" 'index($3, prefix) == 1 && $NF == "Packages" { print $1 "=" $3; exit }')
  if [ -z "$package" ]; then
    echo "no repository has this version"
    return 1
  fi
  DEBIAN_FRONTEND=noninteractive apt-get install -qq -y -o DPkg::Lock::Timeout=300 --no-install-recommends --no-remove "$package"
}

is_waiting || exit 0
version=$(nvidia-smi --query-gpu=driver_version --format=csv,noheader | head -n 1)
if ! systemctl cat nvidia-fabricmanager >/dev/null 2>&1; then
  output=$(install 2>&1 </dev/null) || fail "it could not be installed ($(printf '%s\n' "$output" | tail -n 2))"
fi
systemctl enable --quiet --now nvidia-fabricmanager ||
  fail "it did not start ($(journalctl --unit nvidia-fabricmanager --lines 6 --output cat))"
echo changed
for _ in 1 2 3 4 5 6; do
  is_waiting || exit 0
  sleep 10
done
fail "CUDA still reports error 802 after starting it"
