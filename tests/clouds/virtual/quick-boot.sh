#!/bin/sh
# Shortens the boot of a Debian 14 image on an emulated processor.
set -eu

# An initramfs without udev, which only mounts the root file system.
kernel=$(ls /usr/lib/modules)
mkdir -p /tmp/initramfs/dev /tmp/initramfs/root
cd /tmp/initramfs
cp -L --parents /usr/lib/klibc-*.so /usr/lib/klibc/bin/sh /usr/lib/klibc/bin/insmod /usr/lib/klibc/bin/mount \
  /usr/lib/klibc/bin/run-init .
ln -s usr/lib lib
printf '#!/usr/lib/klibc/bin/sh\nPATH=/usr/lib/klibc/bin\nmount -t devtmpfs dev /dev\n' >init
modprobe --set-version "$kernel" --show-depends --all virtio_pci virtio_blk ext4 |
  awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
  zstd -qdcf "$module" >"${module##*/}" # it also reads xz
  echo "insmod /${module##*/}" >>init
done
printf 'mount -t ext4 /dev/vda /root\nmount -o move /dev /root/dev\nexec run-init /root /sbin/init\n' >>init
chmod 0755 init
find . | 3cpio --create "/boot/initrd.img-$kernel"
cd /
rm -r /tmp/initramfs

mkdir -p /etc/systemd/system/systemd-udev-trigger.service.d
printf '[Service]\nExecStart=\nExecStart=udevadm trigger --action=add -s block -s net -s virtio\n' \
  >/etc/systemd/system/systemd-udev-trigger.service.d/fewer.conf
systemctl -q mask dev-hugepages.mount dev-mqueue.mount sys-kernel-config.mount sys-kernel-debug.mount \
  sys-kernel-tracing.mount modprobe@.service getty.target getty-static.service serial-getty@.service \
  systemd-modules-load.service systemd-network-generator.service systemd-random-seed.service \
  systemd-udev-load-credentials.service
cd /usr/lib/systemd/system-generators
rm -f systemd-debug-generator systemd-factory-reset-generator systemd-getty-generator systemd-run-generator \
  systemd-system-update-generator
