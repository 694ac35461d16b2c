#!/bin/sh
# Mounts a file system now and at each boot; says "changed" if it was not so before.
#
# usage: mount.sh WHAT /MOUNT/POINT TYPE OPTIONS, as in fstab(5)
set -eu
what=$1 place=$2 type=$3 options=$4
line="$what $place $type $options 0 0"
changed=''

let_in() { # usage: let_in HOME HOME-ON-VOLUME: whoever gets in now, in place of earlier clusters
    now=$1/.ssh/authorized_keys before=$2/.ssh/authorized_keys
    [ -f "$now" ] || return 0
    [ -d "$2/.ssh" ] || mkdir -m 0700 "$2/.ssh"
    # Clouds drop or replace the comment that identifies a cluster's key, so restore it.
    current=$(sed -E '/^(#|$)|@| elasticluster /!s/$/ elasticluster key/' "$now")
    printf '%s\n' "$current" >"$before.new"
    grep -v ' elasticluster ' "$before" 2>/dev/null | grep -vxF "$current" >>"$before.new" || :
    chmod 0600 "$before.new"
    chown --reference="$2" "$2/.ssh" "$before.new"
    mv "$before.new" "$before"
}

take_homes_over() { # the mount would hide them
    new=$(mktemp -d)
    mount "$what" "$new"
    for home in /home/*/; do
        there=$new/$(basename "$home")
        if [ ! -e "$there" ]; then
            partial=$new/.elasticluster-partial # an interrupted copy must not pass for a home directory
            rm -rf "$partial"
            cp -a "${home%/}" "$partial"
            rm -f "$partial/.ssh/authorized_keys"
            let_in "${home%/}" "$partial"
            mv "$partial" "$there"
        elif [ "$(stat -c %u "$there")" != "$(stat -c %u "$home")" ]; then
            echo "$(basename "$home") has another number on the volume than on this image:" \
                "choose an image where it is $(stat -c %u "$there"), or another volume" >&2
            umount "$new"
            exit 1
        else
            let_in "${home%/}" "$there"
        fi
    done
    umount "$new"
    rmdir "$new"
}

# Check before editing fstab, or the next boot would mount a volume that was rejected.
case $what in UUID=*)
    if ! mountpoint -q "$place"; then
        [ "$place" != /home ] || take_homes_over
    elif ! findmnt --source "$what" --mountpoint "$place" >/dev/null; then
        echo "Cannot mount $what: another file system is mounted at $place." \
            "Unmount it, or choose another mount point." >&2
        exit 1
    fi
    ;;
esac
if ! grep -qxF "$line" /etc/fstab; then
    sed -i "\\|^[^# ]* $place |d" /etc/fstab
    printf '%s\n' "$line" >>/etc/fstab
    systemctl daemon-reload
    changed=yes
fi
if ! mountpoint -q "$place"; then
    mkdir -p "$place"
    mount "$place"
    changed=yes
fi
case $what in UUID=*)
    # Open an untouched volume to all users, like /tmp.
    if [ "$place" != /home ] && [ "$(stat -c %u:%a "$place")" = 0:755 ] &&
        [ -z "$(find "$place" -mindepth 1 -maxdepth 1 ! -name lost+found)" ]; then
        chmod 1777 "$place"
    fi
    ;;
esac
case ,$options, in *,x-systemd.growfs,*) # systemd grows it only at boot
    size=$(stat -f -c %b "$place")
    resize2fs "$(findfs "$what")" >&2
    [ "$(stat -f -c %b "$place")" = "$size" ] || changed=yes
    ;;
esac
[ -z "$changed" ] || echo changed
