"""Slurm with OrangeFS, on virtual machines because the OrangeFS client is a kernel module.

Set ``ORANGEFS_PACKAGE`` to the absolute path of a Debian 13 package with the server and the client.
The tests run in order.
"""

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
from tests.support.docs.blocks import run_job_examples

PACKAGE = os.environ.get("ORANGEFS_PACKAGE", "")

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.ordered,
    pytest.mark.skipif(
        not PACKAGE, reason="Debian has no OrangeFS package: set ORANGEFS_PACKAGE to the path of one"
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
frontend_groups=slurm_master,pvfs2_client
compute_groups=slurm_worker,pvfs2_client
storage_groups=pvfs2_meta,pvfs2_data
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_orangefs_packages={package}
before={before}

[cluster/orangefs]
cloud=virtual
login=debian
setup=orangefs
image_id={image}
flavor=1-1024
frontend_nodes=1
compute_nodes=1
storage_nodes=2
ssh_to=frontend
"""
JOB = """#!/bin/sh -e
#SBATCH --array=1-2 --chdir=/pvfs2 --output=copy.%a.out
cp input copy.$SLURM_ARRAY_TASK_ID
hostname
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
    return str(user.run("ssh", "orangefs", "-n", "compute001", "--", command).stdout)


def test_files_are_shared_between_clients(cluster: Any) -> None:
    cluster.ssh("echo written >/pvfs2/file", cluster="orangefs")
    found = on_client(cluster, "cat /pvfs2/file; stat -c %a /pvfs2; findmnt -no FSTYPE /pvfs2")
    assert found.split() == ["written", "1777", "pvfs2"]


def test_documented_job_examples_run(cluster: Any) -> None:
    run_job_examples(
        "orangefs.md", lambda command, stdin: cluster.ok("ssh", "orangefs", "--", command, stdin=stdin)
    )


def test_batch_jobs_read_and_write_striped_files(cluster: Any) -> None:
    cluster.ssh("head -c 4M /dev/urandom >/pvfs2/input", cluster="orangefs")
    cluster.ok("ssh", "orangefs", "--", "sbatch --wait", stdin=JOB)
    compare = "cd /pvfs2 && cmp input copy.1 && cmp input copy.2 && cat copy.?.out"
    assert cluster.ssh(compare, cluster="orangefs").split() == ["compute001", "compute001"]
    for server in ("storage001", "storage002"):
        # Root cannot read the login user's home directory over NFS.
        stripes = "cd / && sudo find /var/lib/orangefs/data -name '*.bstream' -size +1M"
        assert cluster.ok("ssh", "orangefs", "-n", server, "--", stripes)


def test_status_reports_disk_usage(cluster: Any) -> None:
    systems = json.loads(cluster.ok("status", "--json", "orangefs"))["systems"]
    (system,) = [system for system in systems if system["name"] == "orangefs"]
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
    cluster.ok("remove-node", "--yes", "orangefs", "compute001")
    assert cluster.ssh("cat /pvfs2/file", cluster="orangefs") == "written\n"
