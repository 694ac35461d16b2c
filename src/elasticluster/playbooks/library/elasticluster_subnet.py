#!/usr/bin/python
# ruff: noqa: E402, EXE001, T201 - JSONARGS module; see docs/architecture.md
"""Ansible module that reports a node's subnet. It changes nothing.

Options:
    address: the node's address in the cluster.

Returns:
    address: the same address.
    subnet: the network that contains the address.
    neighbors: all networks that are directly attached to the same interface, IPv6 included.
    aliases: the node's other addresses in those networks, from which it may connect.
    nodes: the `nodes` that ``elasticluster_firewall`` last admitted.
    firewall: the state that ``elasticluster_firewall`` last applied; empty if it has never run.
"""

from __future__ import annotations

import sys

sys.path = [*filter(None, sys.path)]  # do not import from the login user's directory

import json
import os
import subprocess
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Any

_PARAMS = r"""<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>"""
STATE = Path("/etc/elasticluster/firewall.json")
NODES = Path("/etc/elasticluster/firewall-nodes.json")
ASSUMED_PREFIX = 20  # the size of the subnets in Google's default network


def infer_subnet(address: str, gateway: str) -> str:
    """Infer the subnet of an interface that has a /32 address, as on Google Cloud.

    The gateway is assumed to be the first host in the subnet.
    """
    start = ip_address(gateway) - 1
    for prefix in (*range(ASSUMED_PREFIX, 30), *range(ASSUMED_PREFIX - 1, 7, -1)):
        network = ip_network(f"{address}/{prefix}", strict=False)
        if network.network_address == start:
            return str(network)
    return address


def find_networks(address: str, routes: list[dict[str, Any]]) -> tuple[str, list[str]]:
    """Return the subnet that contains `address`, and all networks on the same interface.

    `routes` is the parsed output of ``ip --json route``.
    """
    attached = [
        (ip_network(route["dst"]), route.get("dev"))
        for route in routes
        if "/" in route["dst"] and not route.keys() & {"gateway", "via", "nexthops", "type"}
    ]
    matching = [(network, device) for network, device in attached if ip_address(address) in network]
    if matching:
        network, interface = max(matching, key=lambda match: match[0].prefixlen)
        subnet = str(network)
    else:  # a /32 interface, or an address behind NAT
        default = next((route for route in routes if route["dst"] == "default" and "gateway" in route), {})
        interface = default.get("dev")
        subnet = infer_subnet(address, default["gateway"]) if default else address
    return subnet, [str(network) for network, device in attached if device == interface]


def find_aliases(address: str, neighbors: list[str], interfaces: list[dict[str, Any]]) -> list[str]:
    """Return the other lasting addresses in `neighbors`. `interfaces` comes from ``ip --json address``."""
    networks = [*map(ip_network, neighbors)]
    own = {
        entry["local"]
        for interface in interfaces
        for entry in interface.get("addr_info", ())
        if entry.get("scope") == "global" and not entry.get("temporary")
    }
    return sorted(text for text in own - {address} if any(ip_address(text) in net for net in networks))


def query(*arguments: str) -> subprocess.CompletedProcess[str]:
    env = {**os.environ, "PATH": f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"}
    command = ["ip", "--json", *arguments]
    return subprocess.run(command, input="", env=env, capture_output=True, text=True, check=False)


def run_module(params: dict[str, Any]) -> dict[str, Any]:
    try:
        ipv4, ipv6, interfaces = query("-4", "route"), query("-6", "route"), query("address")
    except OSError as error:
        return {"failed": True, "msg": str(error)}
    if ipv4.returncode:  # a failure for IPv6 is ignored, because it may be disabled
        return {"failed": True, "msg": f"ip route: {ipv4.stderr.strip()}"}
    outputs = (result.stdout for result in (ipv4, ipv6) if result.stdout and not result.returncode)
    subnet, neighbors = find_networks(params["address"], [r for text in outputs for r in json.loads(text)])
    return {
        "changed": False,
        "address": params["address"],
        "subnet": subnet,
        "neighbors": neighbors,
        "aliases": find_aliases(params["address"], neighbors, json.loads(interfaces.stdout or "[]")),
        "nodes": json.loads(NODES.read_text()) if NODES.exists() else {},
        "firewall": json.loads(STATE.read_text()) if STATE.exists() else {},
    }


if __name__ == "__main__":
    print(json.dumps(run_module(json.loads(_PARAMS))))
