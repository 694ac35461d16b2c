"""Ready-made OpenPBS packages for end-to-end tests.

``ELASTICLUSTER_TEST_OPENPBS`` is the absolute path of a Debian 13 package that installs the server, MoM and
the commands into ``/opt/pbs``.
"""

from __future__ import annotations

import os

import pytest
from docker import APIClient
from tests.support.e2e.images import built

from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import ensure

PACKAGE = os.environ.get("ELASTICLUSTER_TEST_OPENPBS", "")
NEEDS_PACKAGE = pytest.mark.skipif(
    not PACKAGE, reason="Debian has no OpenPBS package: set ELASTICLUSTER_TEST_OPENPBS to the path of one"
)
SETTING = f"global_var_pbspro_packages={PACKAGE}"

_DEPENDENCIES = "dnsmasq-base libical-dev libmunge-dev libpq-dev munge nftables postgresql procps"
_WITH_DEPENDENCIES = """
FROM {base}
RUN mkdir -p /etc/postgresql-common \\
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \\
    && apt-get -qq update \\
    && DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-unsafe-io \\
        install -y --no-install-recommends {packages} \\
    && systemctl disable munge postgresql && rm -rf /etc/munge/munge.key /var/lib/apt/lists/*
"""


def image(client: APIClient) -> str:
    """Return an image with the packages that the role installs besides OpenPBS, which saves setup time."""
    base = ensure(Engine(), "debian-13")
    recipe = _WITH_DEPENDENCIES.format(base=base, packages=_DEPENDENCIES)
    return built(client, f"elasticluster/test:openpbs-dependencies_{base.partition(':')[2]}", recipe)
