"""The bundled `workflow` template, on nodes whose pip finds the pipeline drivers without a network."""

import hashlib
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

from tests.support.e2e.images import built, slurm_image
from tests.support.e2e.python_index import CACHE, GLIBC, PYTHON

DRIVERS = (
    *("snakemake==9.27.2", "snakemake-executor-plugin-slurm==2.8.0"),
    *("dask==2026.11.0", "distributed==2026.11.0", "dask-jobqueue==0.9.0", "submitit==1.5.4"),
)
SOURCE_ONLY = "connection-pool==0.0.3"  # required by Snakemake
RECIPE = """
FROM {base}
RUN apt-get -qq update \\
    && apt-get -qq -o Dpkg::Options::=--force-unsafe-io install -y --no-install-recommends \\
    curl git less make nano python3-pip python3-venv rsync tmux && rm -rf /var/lib/apt/lists/*
ADD {archive} /opt/
RUN printf '[global]\\nno-index = true\\nfind-links = /opt/wheels\\n' >/etc/pip.conf
"""


def download_wheels(archive):
    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as directory:
        pip, wheels = [sys.executable, "-m", "pip", "--quiet"], f"{directory}/wheels"
        subprocess.run([*pip, "wheel", f"--wheel-dir={wheels}", SOURCE_ONLY], check=True)
        options = [f"--platform=manylinux_2_{release}_x86_64" for release in GLIBC]
        options += ["--only-binary=:all:", f"--python-version={PYTHON}", f"--find-links={wheels}"]
        subprocess.run([*pip, "download", *options, f"--dest={wheels}", *DRIVERS], check=True)
        with tarfile.open(f"{wheels}.tar", "w") as file:
            file.add(wheels, "wheels")
        Path(f"{wheels}.tar").rename(archive)


def use_local_packages(user, engine):
    """Change only the image of the user's `workflow` template."""
    digest = hashlib.sha256(repr((DRIVERS, RECIPE)).encode()).hexdigest()[:8]
    base, archive = slurm_image(engine.api), CACHE / f"drivers-{PYTHON}-{digest}.tar"
    if not archive.exists():
        download_wheels(archive)
    image = built(
        engine.api, f"{base}_drivers_{digest}", RECIPE.format(base=base, archive=archive.name), archive
    )
    (user.home / ".elasticluster/config.d/image.conf").write_text(f"[cluster/workflow]\nimage_id={image}\n")
