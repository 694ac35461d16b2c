#!/bin/sh
# Inspects a volume, or creates its file system. Every step rejects a disk with a foreign signature.
#
# usage: format-volume UUID GIGABYTES STEP DEVICE...
#
#   check-zeros       write nothing; also reject data that has no signature
#   check-signatures  write nothing
#   format            run mkfs, overwriting the remains of an interrupted one
#
# Runs as root, on any Linux with util-linux, diffutils and e2fsprogs.
set -eu
uuid=$1 gigabytes=$2 step=$3
shift 3

refuse() {
    echo "The volume at ${device:-$1} is left alone: $2." >&2
    exit 1
}

device=''
for _ in $(seq 120); do # a link comes some seconds after the disk
    for one; do
        [ -z "$device" ] && [ -b "$one" ] && device=$(readlink -f "$one")
    done
    [ -z "$device" ] || break
    sleep 1
done
[ -n "$device" ] || refuse "$1" 'the machine does not see it'

bytes=$(blockdev --getsize64 "$device")
[ "$bytes" -ge $((gigabytes * 1000000000)) ] || refuse '' "it has $bytes bytes, less than $gigabytes GB"
[ "$(lsblk --noheadings --list --output NAME "$device" | wc -l)" = 1 ] || refuse '' 'it has partitions, or is in use'
! grep -q "^$device " /proc/mounts || refuse '' 'it is mounted'

status=0
found=$(blkid -p -o value -s UUID "$device") || status=$?
[ "$status" != 0 ] || [ "$found" != "$uuid" ] || exit 0
# 2 says that nothing is known there; it may be unreadable, or have data all the same.
[ "$status" = 2 ] || refuse '' "there is something on it ($(blkid -p -o value -s TYPE -s PTTYPE "$device" | tr '\n' ' '))"

same=0
cmp -s -n 67108864 "$device" /dev/zero || same=$?
if [ "$same" = 0 ]; then
    tail -c 1048576 "$device" | cmp -s -n 1048576 - /dev/zero || same=$?
fi
case $same in
0) ;;
1) [ "$step" != check-zeros ] || refuse '' 'there is data on it' ;;
*) refuse '' 'it cannot be read' ;;
esac

[ "$step" = format ] || exit 0
mkfs.ext4 -q -U "$uuid" -m 0 "$device" >&2
[ "$(blkid -p -o value -s UUID "$device")" = "$uuid" ] || refuse '' 'its file system cannot be read back'
