"""OrangeFS, on virtual machines because its client is a kernel module. The tests run in order."""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines

PACKAGE = os.environ.get("ORANGEFS_PACKAGE", "")

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.ordered,
    pytest.mark.skipif(
        not PACKAGE, reason="Debian has no package of OrangeFS: ORANGEFS_PACKAGE has to name a file"
    ),
]

BEFORE = """
- name: Mark the package lists as current, because these VMs cannot reach a mirror
  hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.command: install -D /dev/null /var/lib/apt/periodic/update-success-stamp
"""
CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/orangefs]
provider=ansible
server_groups=pvfs2
client_groups=pvfs2_client
global_var_orangefs_packages={package}
global_var_common_shared_home=none
before={before}

[cluster/orangefs]
cloud=virtual
login=debian
setup=orangefs
image_id={image}
flavor=1-1024
server_nodes=1
client_nodes=1
ssh_to=server
"""
BOOT = 900  # seconds that a machine may take: its processor is emulated


@pytest.fixture(scope="module")
def cluster(new_user: Any, engine: DockerClient, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    folder = tmp_path_factory.mktemp("machines")
    user = new_user("orangefs")
    before = user.home / "before.yml"
    before.write_text(BEFORE)
    user.configure(
        CONFIGURATION.format(folder=folder, image=disk(engine.api), package=PACKAGE, before=before)
    )
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PYTHONPATH", str(Path(__file__).parents[2]), prepend=":")
        try:
            user.ok("start", "orangefs", timeout=3 * BOOT)
            yield user
            user.ok("stop", "--yes", "orangefs")
        finally:
            left = VirtualMachines(str(folder)).stop_all()
        assert left == []


def on_client(user: Any, command: str) -> str:
    return str(user.run("ssh", "orangefs", "-n", "client001", "--", command).stdout)


def test_files_are_shared_between_clients(cluster: Any) -> None:
    cluster.ssh("echo written >/pvfs2/file", cluster="orangefs")
    found = on_client(cluster, "cat /pvfs2/file; stat -c %a /pvfs2; findmnt -no FSTYPE /pvfs2")
    assert found.split() == ["written", "1777", "pvfs2"]


def test_status_reports_disk_usage(cluster: Any) -> None:
    (system,) = json.loads(cluster.ok("status", "--json", "orangefs"))["systems"]
    assert (system["problems"], system["error"]) == ([], None)
    assert re.fullmatch(r"OrangeFS .*\d GB", system["notes"][0])


def test_files_are_available_after_reboot(cluster: Any) -> None:
    before = on_client(cluster, "cat /proc/sys/kernel/random/boot_id")
    on_client(cluster, "sudo systemctl reboot")
    deadline = time.monotonic() + BOOT
    while (found := on_client(cluster, "cat /proc/sys/kernel/random/boot_id /pvfs2/file").split())[1:] != [
        "written"
    ] or found[0] == before.strip():
        assert time.monotonic() < deadline
        time.sleep(5)


def test_removing_client_keeps_files(cluster: Any) -> None:
    cluster.ok("remove-node", "--yes", "orangefs", "client001")
    assert cluster.ssh("cat /pvfs2/file", cluster="orangefs") == "written\n"
