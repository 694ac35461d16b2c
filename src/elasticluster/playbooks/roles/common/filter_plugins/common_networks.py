# ruff: noqa: INP001 - Ansible loads it by its path
"""Ansible filters that select the node firewall's restricted ports and trusted networks."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterable, Mapping
from ipaddress import ip_address, ip_network
from typing import Any


def get_address(node: Mapping[str, str]) -> str:
    """Return a node's IP address in the cluster. A third-party provider may report only a host name."""
    address = node["private_ip"] or node["preferred_ip"]
    try:
        return str(ip_address(address))
    except ValueError:
        return socket.gethostbyname(address)


def select_ports(systems: Iterable[Mapping[str, Any]], groups: Iterable[str]) -> list[str]:
    """Return the unauthenticated ports of every system that includes one of `groups`."""
    names = set(groups)
    return [
        port for system in systems if names & {*system["groups"]} for port in system["unauthenticated_ports"]
    ]


def select_subnets(reports: Iterable[Mapping[str, Any]], addresses: Iterable[str]) -> list[str]:
    """Return a list of networks that covers the addresses of all cluster nodes.

    `reports` holds the results of ``elasticluster_subnet``. Subnets saved by earlier runs cover the nodes
    that are not part of this run. A node whose subnet is unknown is listed by its address until it leaves the
    cluster.
    """
    known = {
        subnet for report in reports for subnet in (report["subnet"], *report["firewall"].get("subnets", ()))
    }
    subnets = [ip_network(subnet) for subnet in known if "/" in subnet]
    others = [
        address for address in addresses if not any(ip_address(address) in subnet for subnet in subnets)
    ]
    return sorted({*map(str, subnets), *others})


def select_nodes(reports: Iterable[Mapping[str, Any]], addresses: Iterable[str]) -> dict[str, list[str]]:
    """Map each node's address to its other addresses. For nodes outside this run, use the saved ones."""
    reports = [*reports]
    saved = {address: aliases for report in reports for address, aliases in report["nodes"].items()}
    known = saved | {report["address"]: report["aliases"] for report in reports}
    return {address: known.get(address, []) for address in sorted({*addresses})}


def has_new_subnet(reports: Iterable[Mapping[str, Any]], subnets: Iterable[str]) -> bool:
    """Return whether any node in `reports` has firewall rules that omit one of `subnets`."""
    wanted = set(subnets)
    return any(wanted - {*report["firewall"]["subnets"]} for report in reports if report["firewall"])


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {
            "common_address": get_address,
            "common_select_ports": select_ports,
            "common_select_subnets": select_subnets,
            "common_select_nodes": select_nodes,
            "common_has_new_subnet": has_new_subnet,
        }
