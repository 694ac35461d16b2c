"""Connection details for a cluster in which only the frontend has a public address."""

from __future__ import annotations

from dataclasses import replace

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cli.gc3pie import format_proxy_warning
from elasticluster.cluster import Cluster
from elasticluster.repository import MemRepository


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster("slurm", repository=MemRepository())
    for kind, public_ip in (("frontend", "192.0.2.1"), ("compute", None)):
        cluster.add_node(kind, "debian-13", "debian", "1cpu-1ram", "default")
        (node,) = cluster.nodes[kind]
        node.record = replace(node.record, public_ip=public_ip, private_ip="10.0.0.9")
    return cluster


def test_node_without_public_address_uses_the_frontend_as_gateway(cluster: Cluster) -> None:
    via = cluster.get_node_by_name("compute001").ssh_target().via
    assert via
    assert (via.name, via.host, via.timeout) == ("frontend001", "192.0.2.1", 5)


def test_ssh_timeout_also_applies_to_the_gateway(cluster: Cluster) -> None:
    target = cluster.get_node_by_name("compute001").ssh_target(timeout=2.5)
    assert target.via
    assert (target.timeout, target.via.timeout) == (2.5, 2.5)


def test_gc3pie_export_warns_if_the_login_node_is_behind_a_gateway(
    cluster: Cluster, snapshot: Snapshot
) -> None:
    assert format_proxy_warning(cluster, "elasticluster ssh-config slurm") == ""
    cluster.ssh_to = "compute001"
    assert format_proxy_warning(cluster, "elasticluster ssh-config slurm") == snapshot(
        "GC3Pie", "compute001", "frontend001", "ssh_config", "[auth/", "elasticluster ssh-config slurm"
    )


def test_gc3pie_export_warns_about_a_proxy_command(cluster: Cluster, snapshot: Snapshot) -> None:
    cluster.ssh_proxy_command = "gate %h"
    assert format_proxy_warning(cluster, "elasticluster ssh-config slurm") == snapshot(
        "GC3Pie", "frontend", "ssh_config", "[auth/", "ProxyCommand"
    )
