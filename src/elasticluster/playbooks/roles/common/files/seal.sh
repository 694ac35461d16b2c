#!/bin/sh
# Removes secrets and node-specific state before imaging.
set -eu
if command -v apt-get >/dev/null; then
  apt-get clean # keep the package lists, without which `apt-get install` finds nothing
else
  dnf -q clean all
fi

rm -rf /var/cache/elasticluster/archives # already unpacked

if command -v cloud-init >/dev/null; then cloud-init clean --logs --seed; fi
rm -rf /etc/elasticluster /var/lib/elasticluster # first-boot data from the Docker provider
rm -f /etc/ssh/ssh_host_* /var/lib/systemd/random-seed /var/lib/systemd/credential.secret
getent passwd | cut -d : -f 6 | sort -u | while read -r home; do
  rm -rf "$home/.ssh/authorized_keys" "$home/.ansible" "$home/.bash_history"
done

journalctl --relinquish-var # otherwise the next log message recreates the journal
: >/etc/machine-id
[ -L /var/lib/dbus/machine-id ] || rm -f /var/lib/dbus/machine-id
rm -rf /var/log/journal/*
find /var/log -type f -delete
find /tmp /var/tmp -mindepth 1 -maxdepth 1 ! -name 'systemd-private-*' -exec rm -rf {} +
# Stop new nodes from rebuilding up-to-date caches on first boot.
touch /etc/.updated /var/.updated
sync
