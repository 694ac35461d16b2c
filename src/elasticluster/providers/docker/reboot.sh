#!/bin/sh
# Reboots a node without leaving its container, which keeps its address and its published ports.
#
# systemd ends a shutdown by replacing itself with systemd-shutdown, which exits the container. For a reboot,
# systemd-reboot.service mounts this script over that program. A power-off is not affected.
#
# usage: reboot.sh prepare   as that service
#        reboot.sh VERB...   as PID 1
PATH=/usr/sbin:/usr/bin:/sbin:/bin
umask 022
shutdown=/usr/lib/systemd/systemd-shutdown
[ -e $shutdown ] || shutdown=/lib/systemd/systemd-shutdown

[ "$1" != prepare ] || exec mount --bind "$0" $shutdown
[ $$ = 1 ] || exit 64
umount --lazy $shutdown
[ "$1" = reboot ] || exec $shutdown "$@"

for signal in TERM KILL; do
    for _ in 1 2 3 4 5; do
        kill -s $signal -- -1 2>/dev/null || break
        sleep 1
    done
done

# Keep the engine's mounts, which only the engine could restore.
tac /proc/mounts | while read -r _ target type _; do
    target=$(env printf %b "$target")
    case $type:$target in
        fuse*) stat --file-system "$target" >/dev/null 2>&1 && continue ;; # fails if its daemon is gone
        autofs:* | *:/run/user/* | *:/run/credentials/* | *:/run/systemd/*) ;;
        *) continue ;;
    esac
    umount --lazy --no-canonicalize --internal-only "$target"
done

find /sys/fs/cgroup -mindepth 1 -depth -type d -delete 2>/dev/null
find /run /run/lock /dev/shm /tmp -xdev -mindepth 1 -delete 2>/dev/null
: >/run/elasticluster-rebooted # the kernel's uptime is still that of the host
exec env -i container=docker TERM=dumb /sbin/init
