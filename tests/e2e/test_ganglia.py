"""Ganglia and its web interface on two Debian 12 containers."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any
from urllib.request import urlopen

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.pages import page

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/ganglia]
provider=ansible
frontend_groups=ganglia_master
compute_groups=ganglia_monitor

[cluster/ganglia]
cloud=local
login=local
setup=ganglia
image_id=debian-12
flavor=2cpu-1ram
frontend_nodes=1
compute_nodes=1
"""
OPEN = ("open", "ganglia", "ganglia", "--no-browser")
HISTORY = "/var/lib/ganglia/rrds/ganglia"


@pytest.fixture(scope="module")
def cluster(new_user: Any) -> Iterator[Any]:
    user = new_user("ganglia")
    user.configure(CONFIGURATION)
    user.started = user.ok("start", "ganglia", timeout=600)
    yield user
    user.run("stop", "--yes", "--force", "ganglia")


def read(address: str) -> str:
    with urlopen(address, timeout=30) as answer:  # noqa: S310 - ours
        return str(answer.read().decode())


def nodes_on(address: str) -> list[str]:
    """Return the nodes that the page has graphs of."""
    return sorted(set(re.findall(r"graph\.php\?[^\"]*;h=(\w+)", read(address))))


def figures(address: str, node: str) -> list[float]:
    """Return the data points of a node's free memory graph, which are never 0."""
    said = read(f"{address}graph.php?c=ganglia&h={node}&m=mem_free&r=hour&json=1")
    return [float(value) for value in re.findall(r"\[([\d.]+),\d+\]", said)]


def test_ganglia_web_page_shows_live_metrics_for_a_node_until_the_node_is_removed(cluster: Any) -> None:
    """The master is on it without being in `ganglia_monitor`."""
    assert cluster.started.endswith("Your cluster `ganglia` is ready!\n")
    with page(cluster, *OPEN) as address:
        wait_for(lambda: nodes_on(address) == ["compute001", "frontend001"])
        assert all(wait_for(lambda node=node: figures(address, node)) for node in nodes_on(address))
        with urlopen(f"{address}stacked.php?c=ganglia&m=mem_free&r=hour", timeout=30) as graph:  # noqa: S310
            assert graph.read().startswith(b"\x89PNG")
    again = cluster.run("setup", "-v", "ganglia", timeout=300)
    assert re.findall(r"changed=(\d+)", again.stdout + again.stderr) == ["0", "0"]
    cluster.ok("remove-node", "--yes", "ganglia", "compute001", timeout=300)
    with page(cluster, *OPEN) as address:
        wait_for(lambda: nodes_on(address) == ["frontend001"])
    assert "compute001" not in cluster.ok("ssh", "ganglia", "--", f"ls {HISTORY}")
