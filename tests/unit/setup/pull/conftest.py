"""A batch of workers whose ``ssh`` is a shell script."""

from dataclasses import replace

import pytest
from tests.support.setup.small_cluster import node


@pytest.fixture
def with_workers(job):
    """Return a function that builds the job for a number of workers."""

    def build(count):
        workers = [node(f"compute{number + 1:03d}") for number in range(count)]
        return replace(job, cluster=replace(job.cluster, nodes=(job.cluster.nodes[0], *workers)))

    return build


@pytest.fixture
def with_ssh(settings, tmp_path):
    """Return a function that builds settings whose ``ssh`` reads the request and runs a script."""

    def build(script, **changes):
        path = tmp_path / "ssh"
        find_node = "for word; do case $word in HostKeyAlias=*) node=${word#*=};; esac; done"
        path.write_text(f"#!/bin/sh\ncd {tmp_path}\n{find_node}\nread -r request\n{script}\n")
        path.chmod(0o755)
        return replace(settings, ansible={"ansible_ssh_executable": str(path)}, **changes)

    return build
