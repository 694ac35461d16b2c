"""Images that tests start from."""

from __future__ import annotations

import fcntl
import subprocess
import tempfile
from pathlib import Path

from docker import APIClient
from docker.errors import ImageNotFound

from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import ensure

BARE_PACKAGES = ("systemd", "systemd-sysv", "openssh-server")
MPI_PACKAGES = ("openmpi-bin",)  # as large as all the others together
SLURM_PACKAGES = (
    *("dnsmasq-base", "munge", "nftables", "slurm-client", "slurmctld", "slurmd"),
    *("mariadb-server", "slurm-wlm-mysql-plugin", "slurmdbd"),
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
    """Return a Debian image with an init and an SSH server and nothing else: no Python, no sudo."""
    return _debian(client, release, BARE_PACKAGES)


def minimal_image(client: APIClient, release: str = "trixie") -> str:
    """Return a Debian image like those for single programs: not even an init."""
    return _debian(client, release, ())


def slurm_image(client: APIClient, release: str = "debian-13") -> str:
    """Return a node's image with the packages of Slurm and its accounting, none of them configured.

    For tests whose subject is what comes after: the packages are most of the time of a start. That they are
    installed, also on a node that joins, is the subject of others. It is built once, and kept.
    """
    base = ensure(Engine(), release)
    recipe = _WITH_SLURM.format(base=base, packages=" ".join(SLURM_PACKAGES))
    return built(client, f"elasticluster/test:slurm_{base.partition(':')[2]}", recipe)


def mpi_image(client: APIClient) -> str:
    """Return the image that has the packages for MPI as well."""
    base = slurm_image(client)
    return built(client, f"{base}_mpi", _WITH_MORE.format(base=base, packages=" ".join(MPI_PACKAGES)))


def glusterfs_image(client: APIClient) -> str:
    """Return the image that has the packages of Slurm and of GlusterFS."""
    base = slurm_image(client)
    return built(
        client, f"{base}_glusterfs", _WITH_MORE.format(base=base, packages=" ".join(GLUSTERFS_PACKAGES))
    )


def java_image(client: APIClient) -> str:
    """Return a node's image with Java, as the roles of Hadoop and Spark install it."""
    base = ensure(Engine(), "debian-13")
    recipe = _WITH_MORE.format(base=base, packages=" ".join(JAVA_PACKAGES))
    return built(client, f"elasticluster/test:java_{base.partition(':')[2]}", recipe)


def release_image(client: APIClient, base: str, archive: Path) -> str:
    """Return an image that has a release of Apache as well, unpacked as the roles do it."""
    folder = archive.name.partition(".t")[0]
    name, version = folder.split("-")[:2]
    recipe = _WITH_RELEASE.format(
        base=base, archive=archive.name, folder=folder, release=f"{name}-{version}", name=name
    )
    return built(client, f"{base}_{name}", recipe, archive)


def built(client: APIClient, reference: str, recipe: str, *files: Path) -> str:
    """Return the reference of an image that is built if it is not there, with files that its recipe names."""
    with Path(__file__).open("rb") as lock:  # several processes run tests
        fcntl.flock(lock, fcntl.LOCK_EX)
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


def _debian(client: APIClient, release: str, packages: tuple[str, ...]) -> str:
    """Return an image made once, from mmdebstrap's mirror, and kept under a name that tells what is in it."""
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
