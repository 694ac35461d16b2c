"""Which networks the node firewall trusts."""

from __future__ import annotations

import runpy

import pytest
from tests.support.playbooks.filters import filters

from elasticluster.setup.settings import PLAYBOOKS

FILTERS = filters("common")
SUBNET = runpy.run_path(str(PLAYBOOKS / "library/elasticluster_subnet.py"))
find_networks = SUBNET["find_networks"]


def test_only_networks_attached_to_the_cluster_interface_are_trusted() -> None:
    routes = [
        {"dst": "default", "gateway": "10.0.2.2", "dev": "public"},
        {"dst": "10.0.2.0/24", "dev": "public"},
        {"dst": "10.0.0.0/8", "gateway": "10.1.0.1", "dev": "private"},
        {"dst": "10.1.0.0/24", "dev": "private"},
        {"dst": "fd00::/64", "dev": "private"},
    ]
    assert find_networks("10.1.0.5", routes) == ("10.1.0.0/24", ["10.1.0.0/24", "fd00::/64"])


@pytest.mark.parametrize(
    ("address", "gateway", "subnet"),
    [
        ("10.128.0.2", "10.128.0.1", "10.128.0.0/20"),
        ("10.128.15.200", "10.128.0.1", "10.128.0.0/20"),
        ("10.0.3.7", "10.0.3.1", "10.0.3.0/24"),
        ("10.0.17.7", "10.0.0.1", "10.0.0.0/19"),
        ("10.0.0.7", "172.31.1.1", "10.0.0.7"),
    ],
)
def test_subnet_for_32_bit_netmask_is_derived_from_gateway(address: str, gateway: str, subnet: str) -> None:
    routes = [{"dst": "default", "gateway": gateway, "dev": "ens4"}, {"dst": gateway, "dev": "ens4"}]
    assert find_networks(address, routes) == (subnet, [])


def test_firewall_keeps_trusting_stored_subnets_but_not_addresses_of_removed_nodes() -> None:
    reports = [{"subnet": "10.0.1.0/24", "firewall": {"subnets": ["10.0.2.0/24", "10.9.9.9"]}}]
    subnets = FILTERS["common_select_subnets"](reports, ["10.0.1.5", "10.0.2.5", "10.0.3.5"])
    assert subnets == ["10.0.1.0/24", "10.0.2.0/24", "10.0.3.5"]


def test_aliases_are_the_lasting_addresses_in_the_networks_of_the_cluster_interface() -> None:
    entries = [
        *({"local": text, "scope": "global"} for text in ("10.1.0.5", "10.1.0.6", "172.17.0.1", "fd00::5")),
        {"local": "fd00::77", "scope": "global", "temporary": True},
        {"local": "fe80::5", "scope": "link"},
    ]
    networks = ["10.1.0.0/24", "fd00::/64", "fe80::/64"]
    assert SUBNET["find_aliases"]("10.1.0.5", networks, [{"addr_info": entries}]) == ["10.1.0.6", "fd00::5"]


def test_exposed_nodes_keep_the_aliases_of_absent_nodes_and_drop_removed_nodes() -> None:
    saved = {"10.0.0.1": ["10.0.0.91"], "10.0.0.2": ["10.0.0.92"], "10.0.0.3": ["10.0.0.93"]}
    reports = [{"address": "10.0.0.1", "aliases": [], "nodes": saved}]
    nodes = FILTERS["common_select_nodes"](reports, ["10.0.0.1", "10.0.0.2", "10.0.0.4"])
    assert nodes == {"10.0.0.1": [], "10.0.0.2": ["10.0.0.92"], "10.0.0.4": []}
