"""A node image with JupyterHub and Caddy, installed by the role's own scripts."""

from __future__ import annotations

import hashlib
import json
import shlex
import shutil
import tempfile
from pathlib import Path

from docker import APIClient
from tests.support.e2e.certificates import HOST_CERTIFICATES
from tests.support.e2e.images import built, slurm_image

from elasticluster._util.remote import build_script_argv
from elasticluster.setup.systems import ROLES, SOFTWARE_ROLES, load_yaml

ROLE = SOFTWARE_ROLES / "jupyterhub"
PACKAGES = "libpam-systemd openssl"
_RECIPE = f"""
FROM {{base}}
RUN apt-get -qq update && apt-get -qq install -y --no-install-recommends {PACKAGES} \\
    && rm -rf /var/lib/apt/lists/*
COPY install.sh host.pem /tmp/
RUN SSL_CERT_FILE=/tmp/host.pem PIP_CERT=/tmp/host.pem sh -e /tmp/install.sh \\
    && rm /tmp/install.sh /tmp/host.pem
"""


def hub_image(client: APIClient) -> str:
    """Return the Slurm image with the software of the jupyterhub role added."""
    base, role = slurm_image(client), load_yaml(ROLE / "vars/main.yml")
    packages = "\n".join(["", *role["jupyterhub_requirements"]])
    steps = [(ROLE / "files/environment.sh", [role["jupyterhub_prefix"], "/usr/bin/python3", ""], packages)]
    for name in ("proxy", "caddy"):
        request = {"locks": [], "mirror": "", "proxy": {}, "python": "/usr/bin/python3"}
        stdin = json.dumps({"spec": role[f"jupyterhub_{name}_spec"], **request})
        steps.append(
            (ROLES / "common/files/conda_environment.py", [role[f"jupyterhub_{name}_prefix"]], stdin)
        )
    digest = hashlib.sha256(repr([step[1:] for step in steps]).encode()).hexdigest()[:8]
    with tempfile.TemporaryDirectory() as directory:
        script, bundle = Path(directory, "install.sh"), Path(directory, "host.pem")
        script.write_text(
            "".join(
                f"echo {shlex.quote(stdin)} | {shlex.join(build_script_argv(path, args, isolated=False))}\n"
                for path, args, stdin in steps
            )
        )
        shutil.copy(HOST_CERTIFICATES, bundle)
        return built(client, f"{base}_hub_{digest}", _RECIPE.format(base=base), script, bundle)
