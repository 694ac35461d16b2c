"""Checks of the simulated Ubuntu 26.04 that apply to containers and virtual machines alike."""

from __future__ import annotations

import zipfile

from tests.lifecycle.cluster import ClusterUnderTest

SETUP = """
frontend_var_common_packages=greeting
frontend_var_common_mounts=["tmpfs /archive tmpfs size=1m,x-secret=hush-hush"]
"""
"""The settings that these checks need."""


def check_platform(cluster: ClusterUnderTest) -> None:
    sudo, coreutils, python = cluster.ssh("sudo --version; /usr/bin/env --version; python3 -V").splitlines()
    assert ("sudo-rs" in sudo, "uutils" in coreutils, python.startswith("Python 3.14.")) == (True, True, True)


def check_first_boot(cluster: ClusterUnderTest) -> None:
    """Setup has waited for the unattended upgrade, and installed a version that the image's lists lacked."""
    assert cluster.ssh("test -s /var/log/waited && patched && greeting").split() == ["2", "2"]


def check_log_bundle(cluster: ClusterUnderTest) -> None:
    """No part of a command that sudo-rs has logged is in the bundle, from any source."""
    cluster.ssh(
        "mountpoint /archive && sudo true $(seq -f 'argument%g' 200) 'first\nsecond-line' && logger marker"
    )
    assert "[...]" in cluster.ssh("sudo journalctl --no-pager --lines=20")
    path = cluster.directory / "bundle.zip"
    cluster.run("logs", cluster.name, "--bundle", str(path), "--overwrite")
    with zipfile.ZipFile(path) as bundle:
        logs = bundle.read("nodes/frontend001.txt").decode()
    assert ": marker" in logs.partition("--- Journal ---")[2], logs[-500:]
    leaks = ("COMMAND=", "[...]", "argument1", "second-line", "hush-hush")
    assert [text for text in leaks if text in logs] == []
