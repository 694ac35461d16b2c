# shellcheck shell=bash disable=SC2034,SC2154
# Container helpers shared by the baseline scripts. Set `workers` before sourcing this file.

here=$(dirname "$0")
id=floor-$$
names=(front)
for ((i = 1; i <= workers; i++)); do names+=("n$i"); done

# shellcheck disable=SC2329 # called by the trap
clean() {
  docker rm --force --volumes "${names[@]/#/$id-}" >/dev/null 2>&1 || true
  docker network rm "$id" >/dev/null 2>&1 || true
  docker volume rm "$id-home" >/dev/null 2>&1 || true
}
trap clean EXIT

on() { docker exec -i "$id-$1" "${@:2}"; }

all() { # all COMMAND...: run in parallel, once per worker name
  local pids=() name pid
  for name in "${names[@]:1}"; do
    "$@" "$name" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid"; done
}

boot() { # boot NODE IMAGE: start a container with its own cgroup tree and systemd as PID 1
  docker run --detach --name "$id-$1" --hostname "$1" --network "$id" --network-alias "$1" --volume "$id-home:/home" \
    --cap-add SYS_ADMIN --cap-add NET_ADMIN --cap-add SYS_PTRACE --cap-add SYS_NICE \
    --security-opt seccomp=unconfined --security-opt apparmor=unconfined --cgroupns private --env container=docker \
    --tmpfs /run --tmpfs /run/lock --tmpfs /tmp:exec "$2" \
    /bin/sh -c 'umount -R /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec /sbin/init' >/dev/null
}

booted() { on "$1" sh -c 'until systemctl list-units >/dev/null 2>&1; do sleep 0.05; done' </dev/null; }

trust() { # trust NODE: install the shared authentication key
  on "$1" sh -c 'umask 077 && base64 -d >/etc/munge/munge.key && chown munge: /etc/munge/munge.key' <<<"$key"
}

tell_packages() { # tell_packages NODE
  # shellcheck disable=SC2016 # dpkg expands these variables
  on "$1" dpkg-query --show --showformat='${Package} ${Version}\n' </dev/null >"$report/$1"
}

begin() {
  key=$(head -c 128 /dev/urandom | base64 --wrap 0)
  start=$(date +%s.%N)
  docker network create "$id" >/dev/null
}

finish() { # print the elapsed seconds and, if requested, save the package lists
  local end name
  end=$(date +%s.%N)
  if [ -n "$report" ]; then
    for name in "${names[@]}"; do tell_packages "$name"; done
  fi
  awk -v start="$start" -v end="$end" 'BEGIN { printf "%.2f\n", end - start }'
}
