"""Publishes a node's ``open_ports`` on the host."""

from __future__ import annotations

from typing import Any

from elasticluster._util.ports import PortRange, split_address
from elasticluster.model import NodeSpec
from elasticluster.providers.common.keys import parse_string_list


def publish(options: dict[str, Any], spec: NodeSpec) -> None:
    """Add the ports to a container's options. They keep their numbers, so that URLs survive a pause."""
    for address, text in map(split_address, parse_string_list(spec.extra.get("open_ports"))):
        ports = PortRange.parse(text)
        for port in range(ports.first, ports.last + 1):
            options["ports"].append((port, ports.protocol))
            bindings = options["host_config"]["PortBindings"].setdefault(f"{port}/{ports.protocol}", [])
            bindings.append({"HostIp": address or "127.0.0.1", "HostPort": str(port)})
