#!/bin/sh
# Installs the packages of missing programs. Prints "changed", or "failed PACKAGE... (REASON)" without failing, because
# the node may be offline.
#
# usage: install-optional.sh PROGRAM=PACKAGE...; PROGRAM is a command or a glob of absolute paths
set -eu
missing=
for pair; do
  # shellcheck disable=SC2086 # expand the glob
  case $pair in
  /*) ls -d ${pair%=*} ;;
  *) command -v "${pair%=*}" ;;
  esac >/dev/null 2>&1 || missing="$missing ${pair#*=}"
done
[ -n "$missing" ] || exit 0

# apt waits for the dpkg lock, but not for the lock on the package lists.
update_lists() {
  for _ in $(seq 60); do
    reply=$(timeout 90 apt-get update -qq -o Acquire::Retries=0 -o Acquire::http::Timeout=10 -o Acquire::Languages=none 2>&1) || :
    case $reply in *"Could not get lock"*) sleep 5 ;; *) break ;; esac
  done
  printf '%s\n' "$reply"
}

install() {
  if command -v apt-get >/dev/null; then
    set -- -qq -y -o DPkg::Lock::Timeout=300 -o Acquire::http::Timeout=10 --no-install-recommends --no-remove "$@"
    update_lists
    DEBIAN_FRONTEND=noninteractive apt-get install -o Acquire::Retries=0 -o Dpkg::Options::=--force-confold "$@"
  else
    dnf install -q -y --setopt=install_weak_deps=False --setopt=timeout=10 --setopt=retries=1 "$@"
  fi
}

# shellcheck disable=SC2086
if output=$(install $missing 2>&1 </dev/null); then
  echo changed
else
  printf 'failed%s (%s)\n' "$missing" "$(printf '%s\n' "$output" | grep -m 1 -E '^(W:|E:|Error)' || echo unknown error)"
fi
