"""Debian 14 with what sets Ubuntu 26.04 apart, as a container image and as a disk."""

from __future__ import annotations

import hashlib
from pathlib import Path

from docker import APIClient
from tests.clouds.virtual.image import SLURM, build_disk, build_recipe, format_disk, format_step
from tests.support.e2e.images import bare_image, built

PACKAGES = """
    dbus iproute2 nftables procps python3 python3-apt sudo
    ca-certificates curl git less make nano python3-pip python3-venv rsync tmux
    dnsmasq-base fuse3 munge openssh-client slurm-client slurmctld slurmd
    apt-utils rust-coreutils sudo-rs unattended-upgrades
"""

# Debian 14 has no rclone, and its AppArmor is older than Ubuntu's.
_INSTALL = r"""
FROM {base}
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod 0755 /usr/sbin/policy-rc.d \
    && echo 'APT::Default-Release "forky"; Acquire::Languages "none";' >/etc/apt/apt.conf.d/50suites \
    && for suite in trixie sid; do sed -n "s/ forky main/ $suite main/p" /etc/apt/sources.list; done \
        >/etc/apt/sources.list.d/others.list && apt-get -qq update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends {packages} \
        rclone/trixie apparmor/sid libapparmor1/sid \
    && systemctl -q disable munge slurmctld slurmd && apt-get clean \
    && rm /usr/sbin/policy-rc.d /etc/apt/sources.list.d/others.list /etc/munge/munge.key
"""


def ubuntu_image(client: APIClient) -> str:
    """Return the container image, which has everything but AppArmor."""
    return _build(client, f"FROM {_install(client)}\n{format_step('ubuntu.sh')}")


def ubuntu_disk(client: APIClient) -> Path:
    """Return a cached directory with ``disk``, ``kernel`` and ``initrd``."""
    recipe = build_recipe(_install(client), "forky", SLURM)
    recipe += format_step("ubuntu.sh")
    return build_disk(client, "ubuntu", recipe, format_disk)


def _install(client: APIClient) -> str:
    packages = " ".join(PACKAGES.split())
    return _build(client, _INSTALL.format(base=bare_image(client, "forky"), packages=packages))


def _build(client: APIClient, recipe: str) -> str:
    digest = hashlib.sha256(recipe.encode()).hexdigest()[:12]
    return built(client, f"elasticluster/test:ubuntu-{digest}", recipe)
