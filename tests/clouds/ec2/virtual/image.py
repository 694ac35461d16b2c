"""A disk image like Debian 13's official AMI: the same packages, all of cloud-init, and nothing of ours."""

from __future__ import annotations

import shlex
import struct
import subprocess
from collections.abc import Mapping
from pathlib import Path

from docker import APIClient
from tests.clouds.ec2.virtual.addresses import API_URL, MIRROR_URL, SERVICES, TIME_SERVER
from tests.clouds.virtual.image import SIZE, build_disk
from tests.support.e2e.images import bare_image

ROOT_LABEL = "root"
PACKAGES = """
    linux-image-cloud-amd64 initramfs-tools cloud-initramfs-growroot dosfstools e2fsprogs udev zstd
    amazon-ec2-utils awscli cloud-guest-utils cloud-init ssh-import-id
    apparmor apt-utils init libnss-myhostname libnss-resolve libpam-systemd linux-sysctl-defaults netbase
    netplan.io polkitd sudo systemd-resolved systemd-timesyncd unattended-upgrades
    apt-listchanges bash-completion bind9-host ca-certificates curl ethtool iptables iputils-ping less man-db
    manpages nano pciutils psmisc reportbug screen socat tcpdump traceroute uuid-runtime vim vim-tiny whiptail
    xz-utils
"""
"""The list of the debian-cloud-images project for EC2, without the boot loader."""

_AS_OFFICIAL = {
    "/etc/fstab": f"LABEL={ROOT_LABEL} / ext4 rw,errors=remount-ro,noinit_itable 0 1",
    "/etc/systemd/timesyncd.conf.d/ec2.conf": f"[Time]\nFallbackNTP={TIME_SERVER}",
    "/etc/apt/sources.list.d/debian.sources": """\
Types: deb
URIs: mirror+file:///etc/apt/mirrors/debian.list
Suites: trixie trixie-updates
Components: main

Types: deb
URIs: mirror+file:///etc/apt/mirrors/debian-security.list
Suites: trixie-security
Components: main""",
    "/etc/cloud/cloud.cfg.d/01_ec2.cfg": f"""\
apt: {{generate_mirrorlists: true}}
system_info:
  default_user:
    name: admin
    shell: /bin/bash
    lock_passwd: true
    groups: [adm, sudo]
    sudo: ["ALL=(ALL) NOPASSWD:ALL"]
  package_mirrors:
    - arches: [default]
      failsafe: {{primary: "{MIRROR_URL}/debian", security: "{MIRROR_URL}/debian-security"}}""",
}

_ENDPOINTS = {
    "/etc/environment": f"AWS_ENDPOINT_URL={API_URL}",
    "/etc/pip.conf": f"[global]\nindex-url={MIRROR_URL}/python/\ntrusted-host={SERVICES}",
    # The mirror may have old lists, and the cloud's clock may be moved. Unused lists take minutes to read.
    "/etc/apt/apt.conf.d/50mirror": """\
Acquire::Check-Valid-Until "false";
Acquire::Check-Date "false";
Acquire::Languages "none";
Acquire::IndexTargets::deb-src::Sources::DefaultEnabled "false";""",
}

# QEMU's NVMe controllers have a fixed model name, so the machine derives EC2's from the serial number.
_NVME_MODELS = {
    "/usr/lib/nitro/models": """\
for controller in /sys/class/nvme/*; do
  case $(cat "$controller/serial") in
  vol*) echo "Amazon Elastic Block Store" ;;
  *) echo "Amazon EC2 NVMe Instance Storage" ;;
  esac >"/run/${controller##*/}.model"
  mount --bind "/run/${controller##*/}.model" "$controller/model"
done""",
    "/usr/lib/systemd/system/nitro-models.service": """\
[Unit]
DefaultDependencies=no
Before=systemd-udevd.service systemd-udev-trigger.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh /usr/lib/nitro/models""",
}

# Indexing manual pages would take an emulated processor minutes after each installation.
_RECIPE = r"""
FROM {base}
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod 0755 /usr/sbin/policy-rc.d \
    && mkdir -p /etc/initramfs-tools/conf.d && echo MODULES=list >/etc/initramfs-tools/conf.d/machine \
    && echo 'man-db man-db/auto-update boolean false' | debconf-set-selections && apt-get -qq update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends {packages} \
    && printf 'nvme\next4\n' >>/etc/initramfs-tools/modules && update-initramfs -u -k all \
    && apt-get clean && rm -rf /usr/sbin/policy-rc.d /var/lib/apt/lists/* /etc/ssh/ssh_host_*
RUN {write_files} \
    && systemctl -q add-wants sysinit.target nitro-models.service && systemctl -q enable systemd-networkd \
    && rm -f /etc/apt/sources.list && : >/etc/machine-id && cloud-init --version
"""
_SECTOR, _FIRST_SECTOR = 512, 2048


def debian_image(client: APIClient) -> Path:
    """Return a cached directory with ``disk``, ``kernel`` and ``initrd``."""
    recipe = _RECIPE.format(
        base=bare_image(client),
        packages=" ".join(PACKAGES.split()),
        write_files=_format_writes(_AS_OFFICIAL | _ENDPOINTS | _NVME_MODELS),
    )
    return build_disk(client, "ec2", recipe, _write_disk)


def _format_writes(files: Mapping[str, str]) -> str:
    return " && ".join(
        f"mkdir -p {Path(path).parent} && printf '%s\\n' {shlex.join(text.splitlines())} >{path}"
        for path, text in files.items()
    )


def _write_disk(root: Path, disk: Path) -> None:
    """Write a disk with one partition, which the first boot grows."""
    (root / "etc/hosts").write_text("127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n")
    offset = _FIRST_SECTOR * _SECTOR
    options = ["-q", "-t", "ext4", "-L", ROOT_LABEL, "-E", f"offset={offset}", "-d", root]
    subprocess.run(["mke2fs", *options, disk, SIZE], check=True)
    sectors = (disk.stat().st_size - offset) // _SECTOR
    with disk.open("r+b") as file:  # a master boot record with one Linux partition
        file.write(struct.pack("<446x4xB3xII48xH", 0x83, _FIRST_SECTOR, sectors, 0xAA55))
