#!/bin/sh
# Removes the fstab entries of former common_mounts, and unmounts them unless that would lose something.
# Prints "changed" if anything changed, and a "warning TEXT" line for each file system that stays mounted.
#
# usage: unmount.sh /MOUNT/POINT..., which are the ones to keep
set -eu
former=$(awk '$1 !~ /^#/ && $4 ~ /,comment=elasticluster$/ { print $2 }' /etc/fstab | sort -r)
printf '%s\n' "$former" | while read -r point; do
    for kept in '' "$@"; do [ "$point" != "$kept" ] || continue 2; done
    # Both commands can hang if the server is gone.
    case $(timeout -s KILL 30 findmnt -no FSTYPE --mountpoint "$point" || echo "status $?") in
    'status 1') ;;
    *tmpfs | *ramfs) echo "warning $point stays mounted until the next boot, which deletes its files" ;;
    *) timeout -s KILL 30 umount "$point" >&2 ||
        echo "warning $point is in use or does not respond, so it stays mounted until the next boot" ;;
    esac
    cp -a /etc/fstab /etc/.fstab.new
    point=$point awk '$1 ~ /^#/ || $2 != ENVIRON["point"] || $4 !~ /,comment=elasticluster$/' /etc/fstab >/etc/.fstab.new
    mv /etc/.fstab.new /etc/fstab
    systemctl daemon-reload
    echo changed
done
for file in /etc/elasticluster/mounts/*.credentials; do
    grep -qF "credentials=$file" /etc/fstab || rm -f "$file"
done
