"""Base images for end-to-end tests."""

from __future__ import annotations

import contextlib
import fcntl
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

from docker import APIClient
from docker.errors import ImageNotFound

from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import ensure

LOCKS = Path(__file__).parents[3] / ".cache" / "image-locks"
BARE_PACKAGES = ("systemd", "systemd-sysv", "openssh-server")
MPI_PACKAGES = ("openmpi-bin",)  # as large as all the others together
SLURM_PACKAGES = (
    *("dnsmasq-base", "munge", "nftables", "slurm-client", "slurmctld", "slurmd"),
    *("mariadb-server", "slurm-wlm-mysql-plugin", "slurmdbd"),
)
HPC_PACKAGES = (
    "gcc",
    "g++",
    "gfortran",
    "libc6-dev",
    "make",
    "cmake",
    "pkg-config",
    "libopenmpi-dev",
    "lmod",
)
GLUSTERFS_PACKAGES = ("glusterfs-server", "glusterfs-client")
JAVA_PACKAGES = ("default-jre-headless", "nftables", "procps")
_WITH_SLURM = """
FROM {base}
RUN printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d && chmod 0755 /usr/sbin/policy-rc.d \\
    && apt-get -qq update \\
    && DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-unsafe-io \\
        install -y --no-install-recommends {packages} \\
    && systemctl disable munge mariadb slurmctld slurmd slurmdbd \\
    && rm -rf /usr/sbin/policy-rc.d /etc/munge/munge.key /var/lib/munge/munge.seed /var/lib/apt/lists/*
"""
_WITH_RELEASE = """
FROM {base}
ADD {archive} /opt/
RUN ln -s {folder} /opt/{release} && ln -s {release} /opt/{name}
"""
_WITH_MORE = """
FROM {base}
RUN apt-get -qq update \\
    && apt-get -qq -o Dpkg::Options::=--force-unsafe-io install -y --no-install-recommends {packages} \\
    && rm -rf /var/lib/apt/lists/*
"""


def bare_image(client: APIClient, release: str = "trixie") -> str:
    """Return a Debian image with only systemd and sshd: no Python, no sudo."""
    return _debian(client, release, BARE_PACKAGES)


def minimal_image(client: APIClient) -> str:
    """Return a minimal Debian image without an init system."""
    return _debian(client, "trixie", ())


def slurm_image(client: APIClient, release: str = "debian-13") -> str:
    """Return a cached node image with Slurm and accounting packages installed but not configured.

    Package installation dominates startup time and is covered by other tests.
    """
    base = ensure(Engine(), release)
    recipe = _WITH_SLURM.format(base=base, packages=" ".join(SLURM_PACKAGES))
    return built(client, f"elasticluster/test:slurm_{base.partition(':')[2]}", recipe)


def mpi_image(client: APIClient) -> str:
    """Return the Slurm image with MPI added."""
    base = slurm_image(client)
    return built(client, f"{base}_mpi", _WITH_MORE.format(base=base, packages=" ".join(MPI_PACKAGES)))


def hpc_image(client: APIClient) -> str:
    """Return the MPI image with the compilers and Lmod added."""
    base = mpi_image(client)
    return built(client, f"{base}_hpc", _WITH_MORE.format(base=base, packages=" ".join(HPC_PACKAGES)))


def glusterfs_image(client: APIClient) -> str:
    """Return the Slurm image with GlusterFS added."""
    base = slurm_image(client)
    return built(
        client, f"{base}_glusterfs", _WITH_MORE.format(base=base, packages=" ".join(GLUSTERFS_PACKAGES))
    )


def backup_image(client: APIClient, release: str) -> str:
    """Return a node image with the packages for backups, and the ACL tools."""
    base = ensure(Engine(), release)
    recipe = _WITH_MORE.format(base=base, packages="restic rclone ca-certificates acl")
    return built(client, f"elasticluster/test:backup_{base.partition(':')[2]}", recipe)


def java_image(client: APIClient) -> str:
    """Return a node image with the Java packages that the Hadoop and Spark roles install."""
    base = ensure(Engine(), "debian-13")
    recipe = _WITH_MORE.format(base=base, packages=" ".join(JAVA_PACKAGES))
    return built(client, f"elasticluster/test:java_{base.partition(':')[2]}", recipe)


def release_image(client: APIClient, base: str, archive: Path) -> str:
    """Return `base` with an Apache release unpacked where the roles expect it."""
    folder = archive.name.partition(".t")[0]
    name, version = folder.split("-")[:2]
    recipe = _WITH_RELEASE.format(
        base=base, archive=archive.name, folder=folder, release=f"{name}-{version}", name=name
    )
    size = archive.stat().st_size // 2**20  # distinguishes Apache's archive from an assembled one
    return built(client, f"{base}_{name}_{size}mb", recipe, archive)


def built(client: APIClient, reference: str, recipe: str, *files: Path) -> str:
    """Build an image unless it exists, with `files` as the build context; return its reference."""
    with _lock(reference):
        try:
            client.inspect_image(reference)  # type: ignore[no-untyped-call]
        except ImageNotFound:
            with tempfile.TemporaryDirectory(dir=files[0].parent if files else None) as folder:
                Path(folder, "Dockerfile").write_text(recipe)
                for file in files:
                    Path(folder, file.name).hardlink_to(file)
                steps = list(client.build(path=folder, tag=reference, rm=True, forcerm=True, decode=True))
            assert not any("error" in step for step in steps), steps[-3:]
    return reference


@contextlib.contextmanager
def _lock(reference: str) -> Iterator[None]:
    """Wait for any other process that is building this image."""
    LOCKS.mkdir(parents=True, exist_ok=True)
    with (LOCKS / quote(reference, safe="")).open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _debian(client: APIClient, release: str, packages: tuple[str, ...]) -> str:
    """Return a cached mmdebstrap image, tagged with its release and packages."""
    repository, tag = "elasticluster/test", "_".join([release, *packages])
    try:
        client.inspect_image(f"{repository}:{tag}")  # type: ignore[no-untyped-call]
    except ImageNotFound:
        with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
            Path(folder).chmod(0o755)
            archive = f"{folder}/bare.tar"
            command = ["mmdebstrap", "--quiet", "--variant=minbase", "--dpkgopt=force-unsafe-io"]
            command += ['--aptopt=Acquire::Check-Valid-Until "false"']  # a mirror may have old lists
            command += [f"--include={package}" for package in packages]
            subprocess.run([*command, release, archive], check=True)
            client.import_image_from_file(archive, repository=repository, tag=tag)
    return f"{repository}:{tag}"
