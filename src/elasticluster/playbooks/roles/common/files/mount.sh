#!/bin/sh
# Mounts a file system and adds it to fstab. Prints "changed" if anything changed.
#
# usage: mount.sh DEVICE /MOUNT/POINT TYPE OPTIONS, as in fstab(5)
# Fields that may hold secrets belong on standard input instead, because sudo logs its arguments.
set -eu
umask 022 # sudo keeps a stricter umask of the login user
if [ $# = 0 ]; then
    read -r device mount_point type options || [ -n "$options" ] # the line may have no newline
else
    device=$1 mount_point=$2 type=$3 options=$4
fi
line="$device $mount_point $type $options 0 0"
changed=''

merge_keys() { # usage: merge_keys HOME HOME-ON-VOLUME; replaces the keys of earlier clusters with the current ones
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

migrate_homes() { # copy home directories to the volume before it is mounted over them
    new=$(mktemp -d)
    mount "$device" "$new"
    for home in /home/*/; do
        target=$new/$(basename "$home")
        if [ ! -e "$target" ]; then
            partial=$new/.elasticluster-partial # an interrupted copy must not pass for a home directory
            rm -rf "$partial"
            cp -a "${home%/}" "$partial"
            rm -f "$partial/.ssh/authorized_keys"
            merge_keys "${home%/}" "$partial"
            mv "$partial" "$target"
        elif [ "$(stat -c %u "$target")" != "$(stat -c %u "$home")" ]; then
            echo "$(basename "$home") has a different UID on the volume than in this image:" \
                "use an image where the UID is $(stat -c %u "$target"), or another volume" >&2
            umount "$new"
            exit 1
        else
            merge_keys "${home%/}" "$target"
        fi
    done
    umount "$new"
    rmdir "$new"
}

case $device in UUID=*)
    if ! mountpoint -q "$mount_point"; then
        [ "$mount_point" != /home ] || migrate_homes
    elif ! findmnt --source "$device" --mountpoint "$mount_point" >/dev/null; then
        echo "Cannot mount $device: another file system is mounted at $mount_point." \
            "Unmount it, or choose another mount point." >&2
        exit 1
    fi
    ;;
esac
if ! mountpoint -q "$mount_point"; then
    if ! mkdir -p "$mount_point"; then
        echo "Cannot create the mount point $mount_point. On NFS, root has no special rights:" \
            "create the directory on the server, or choose one elsewhere." >&2
        exit 1
    fi
    trial=$(mktemp) # an entry that fails must not get into fstab, where it could block the next boot
    trap 'rm -f "$trial"' EXIT
    printf '%s\n' "$line" >"$trial"
    mount --fstab "$trial" "$mount_point"
    changed=yes
fi
if ! printf '%s\n' "$line" | grep -qxFf - /etc/fstab; then
    sed -i "\\|^[^# ]* $mount_point |d" /etc/fstab
    printf '%s\n' "$line" >>/etc/fstab
    systemctl daemon-reload
    changed=yes
fi
case $device in UUID=*)
    # A new file system has no SELinux labels, so sshd could not read authorized_keys on it.
    if selinuxenabled 2>/dev/null && stat -c %C "$mount_point" | grep -q :unlabeled_t; then
        restorecon -R "$mount_point"
    fi
    # Open an untouched volume to all users, like /tmp.
    if [ "$mount_point" != /home ] && [ "$(stat -c %u:%a "$mount_point")" = 0:755 ] &&
        [ -z "$(find "$mount_point" -mindepth 1 -maxdepth 1 ! -name lost+found)" ]; then
        chmod 1777 "$mount_point"
    fi
    ;;
esac
case ,$options, in *,x-systemd.growfs,*) # systemd grows it only at boot
    size=$(stat -f -c %b "$mount_point")
    resize2fs "$(findfs "$device")" >&2
    [ "$(stat -f -c %b "$mount_point")" = "$size" ] || changed=yes
    ;;
esac
[ -z "$changed" ] || echo changed
