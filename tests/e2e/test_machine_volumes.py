"""Volumes on a virtual machine are formatted, mounted and reused by the next cluster."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/plain]
provider=ansible
frontend_groups=nfs_server

[cluster/plain]
cloud=virtual
login=debian
setup=plain
image_id={image}
flavor=2-1024
frontend_nodes=1
volumes=results:1:/data, homes:1:/home
"""


def test_volume_files_persist_into_next_cluster(
    new_user: Any, engine: DockerClient, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]), prepend=":")
    user = new_user("disks")
    configuration = CONFIGURATION.format(folder=tmp_path, image=disk(engine.api))
    user.configure(configuration)
    try:
        user.ok("start", "plain", timeout=1800)
        user.ssh("echo kept > /data/file; echo home > file", cluster="plain")
        user.configure(configuration.replace("results:1:", "results:2:"))
        user.ok("setup", "plain", timeout=1800)
        assert int(user.ssh("findmnt -bno SIZE /data", cluster="plain")) > 1.5 * 2**30
        user.ok("stop", "--yes", "plain")
        user.ok("start", "plain", timeout=1800)
        found = user.ssh(
            "cat /data/file file; findmnt -no FSTYPE /data; findmnt -no FSTYPE /home", cluster="plain"
        )
        assert found.split() == ["kept", "home", "ext4", "ext4"]
        user.ok("stop", "--yes", "plain")
    finally:
        assert VirtualMachines(str(tmp_path)).stop_all() == []
