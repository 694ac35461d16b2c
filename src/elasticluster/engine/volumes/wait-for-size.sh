#!/bin/sh
# Waits until the kernel sees the new size of an enlarged volume.
#
# usage: wait-for-size GIBIBYTES DEVICE...
set -eu
size=$1
shift

for _ in $(seq 300); do
    for path; do
        [ -b "$path" ] || continue
        rescan=/sys/class/block/$(basename "$(readlink -f "$path")")/device/rescan # SCSI disks only
        [ ! -w "$rescan" ] || echo 1 >"$rescan"
        [ "$(blockdev --getsize64 "$path")" -lt $((size * 1073741824)) ] || exit 0
        break
    done
    sleep 1
done
echo "Timed out waiting for $1 to grow to $size GB." >&2
exit 1
