"""Disk images for virtual machines: Debian with a kernel of its own, cloud-init, and a cluster's packages."""

from __future__ import annotations

import base64
import contextlib
import fcntl
import hashlib
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from docker import APIClient
from tests.support.e2e.images import bare_image, built

CACHE = Path(__file__).parents[3] / ".cache" / "virtual"
SIZE = "4G"
CONTAINER_MARK = ".dockerenv"
"""With this file, systemd takes the machine for a container and ignores the kernel's command line."""
MACHINE = (
    *("linux-image-cloud-amd64", "initramfs-tools", "zstd", "udev", "kmod", "procps", "e2fsprogs"),
    *("cloud-init", "netplan.io", "systemd-resolved", "dbus", "iproute2", "ca-certificates"),
    *("nftables", "python3", "python3-apt", "sudo"),
    *("curl", "git", "less", "make", "nano", "python3-pip", "python3-venv", "rsync", "tmux"),
)
"""The packages of a typical cloud image, and the tools for login nodes."""

SLURM = (
    "openssh-client",
    "munge",
    "slurm-client",
    "slurmctld",
    "slurmd",
    "nfs-kernel-server",
    "nfs-common",
    "dnsmasq-base",
)
"""What the role installs: not the subject of tests on these machines, and slow there."""

GENERATORS = (
    *("cloud-init-generator", "systemd-sysv-generator", "systemd-gpt-auto-generator"),
    *("systemd-hibernate-resume-generator", "systemd-ssh-generator", "systemd-tpm2-generator"),
)
"""What systemd runs at each reload and these machines do not need."""

# cloud-init asks no metadata address. Chores of a first boot and reloads of systemd cost
# seconds each where a processor is emulated.
RECIPE = r"""
FROM {base}
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod 0755 /usr/sbin/policy-rc.d \
    && printf 'MODULES=list\nCOMPRESS=zstd\n' >/root/initramfs && apt-get -qq update \
    && DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-unsafe-io \
        install -y --no-install-recommends {packages} \
    && rm /usr/sbin/policy-rc.d
RUN mkdir -p /etc/initramfs-tools/conf.d && mv /root/initramfs /etc/initramfs-tools/conf.d/machine \
    && printf 'virtio_pci\nvirtio_blk\next4\n' >>/etc/initramfs-tools/modules && update-initramfs -u -k all \
    && printf '%s\n' 'datasource_list: [NoCloud, None]' \
        'cloud_init_modules: [set_hostname, users-groups, ssh]' \
        'cloud_config_modules: []' 'cloud_final_modules: []' >/etc/cloud/cloud.cfg.d/99.cfg \
    && echo '/dev/vda / ext4 defaults 0 1' >/etc/fstab \
    && systemctl -q disable munge slurmctld slurmd nfs-server rpcbind.service rpcbind.socket \
    && systemctl -q add-wants multi-user.target cloud-init.target \
    && systemctl -q mask systemd-binfmt.service proc-sys-fs-binfmt_misc.automount \
        systemd-hwdb-update.service ldconfig.service systemd-journal-catalog-update.service \
        e2scrub_reap.service e2scrub_all.timer apt-daily.timer apt-daily-upgrade.timer \
    && rm -f /etc/munge/munge.key /etc/ssh/ssh_host_* && : >/etc/machine-id \
    && cd /usr/lib/systemd/system-generators && rm -f {generators} \
    && touch /etc/.updated /var/.updated
"""


def disk(
    client: APIClient,
    release: str = "trixie",
    packages: Sequence[str] = SLURM,
    lacking: Sequence[str] = (),
    steps: str = "",
) -> Path:
    """Return a folder with ``disk``, ``kernel`` and ``initrd``; they are made once, and kept.

    Args:
        client: of the engine that unpacks the packages.
        release: name of a release of Debian.
        packages: what to install besides what images of clouds have.
        lacking: patterns of files that the image is not to have.
        steps: further lines for the end of the Dockerfile.
    """
    recipe = build_recipe(bare_image(client, release), release, packages)
    if lacking:
        recipe += f"RUN rm {' '.join(lacking)}\n"
    return build_disk(client, release, recipe + steps, format_disk)


def build_recipe(base: str, release: str, packages: Sequence[str]) -> str:
    """Return the Dockerfile that makes a container image bootable."""
    names = " ".join((*MACHINE, *packages))
    recipe = RECIPE.format(base=base, packages=names, generators=" ".join(GENERATORS))
    if release == "forky":  # there, netplan starts no network by itself
        recipe += "RUN systemctl -q enable systemd-networkd\n" + format_step("quick-boot.sh")
    return recipe


def format_step(name: str) -> str:
    """Embed a script in the Dockerfile, whose text identifies the cached image."""
    script = base64.b64encode(Path(__file__).with_name(name).read_bytes()).decode()
    return f'RUN sh -c "$(echo {script} | base64 -d)"\n'


def build_disk(client: APIClient, prefix: str, recipe: str, write: Callable[[Path, Path], None]) -> Path:
    """Return the cached directory for a Dockerfile. `write` turns a root directory into a disk file."""
    name = f"{prefix}-{hashlib.sha256((recipe + SIZE + CONTAINER_MARK).encode()).hexdigest()[:12]}"
    with _one_at_a_time():
        folder = CACHE / name
        if not folder.exists():
            _write(client, built(client, f"elasticluster/test:machine-{name}", recipe), folder, write)
        return folder


def format_disk(root: Path, disk: Path) -> None:
    subprocess.run(["mke2fs", "-q", "-t", "ext4", "-d", root, disk, SIZE], check=True)


@contextlib.contextmanager
def _one_at_a_time() -> Iterator[None]:
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _write(client: APIClient, image: str, folder: Path, write: Callable[[Path, Path], None]) -> None:
    """Write what is in a container image as files for QEMU."""
    container = client.create_container(image, "true")["Id"]
    try:
        with tempfile.TemporaryDirectory(dir=CACHE) as made:
            root, new = Path(made, "root"), Path(made, "new")
            root.mkdir()
            new.mkdir()
            with subprocess.Popen(["docker", "export", container], stdout=subprocess.PIPE) as export:
                subprocess.run(["tar", "-x", "-C", root], stdin=export.stdout, check=True)
            assert export.returncode == 0
            (root / CONTAINER_MARK).unlink()
            (root / "etc/resolv.conf").unlink()
            (root / "etc/resolv.conf").symlink_to("../run/systemd/resolve/stub-resolv.conf")
            for kind, pattern in (("kernel", "vmlinuz-*"), ("initrd", "initrd.img-*")):
                (file,) = (root / "boot").glob(pattern)
                shutil.copyfile(file, new / kind)
            write(root, new / "disk")
            new.rename(folder)
    finally:
        client.remove_container(container)
