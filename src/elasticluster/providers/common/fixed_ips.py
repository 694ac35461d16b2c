"""``floating_ip``: an address that the user owns. It is never released, or taken from another instance."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster._keys.key import Key
from elasticluster.exceptions import SubnetError
from elasticluster.model import ClusterRecord, InstanceRequest, NodeSpec
from elasticluster.naming import format_names


def _check_address(value: str | None, _: Mapping[str, Any]) -> str:
    try:
        if value:
            ipaddress.IPv4Address(value)
    except ValueError:
        return "expected the IPv4 address itself, not its name or ID"
    return ""


FLOATING_IP = Key("floating_ip", "str", check=_check_address)


def get_fixed_ip(spec: NodeSpec) -> str:
    return str(spec.extra.get(FLOATING_IP.name) or "")


def list_fixed_ips(cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> dict[str, InstanceRequest]:
    """Return the request that needs each address. Raise SubnetError unless it is for one permanent node."""
    specs = {node.name: node.spec for node in cluster.nodes if node.staying and node.requested}
    specs |= {name: request.spec for request in requests for name in request.names}
    wanted = {get_fixed_ip(item.spec): item for item in requests if get_fixed_ip(item.spec) and item.names}
    for address, request in wanted.items():
        names = [name for name, spec in specs.items() if get_fixed_ip(spec) == address]
        if names[1:] or request.spec.kind in cluster.elastic:
            users = format_names(names) if names[1:] else f"the autoscaled kind '{request.spec.kind}'"
            raise SubnetError(
                f"Address {address} (`floating_ip`) needs a single, permanent node, but is set for {users}.",
                hint=f"Set it only for such a node's kind, as in [cluster/{cluster.template}/frontend].",
            )
    return wanted


def build_in_use_error(address: str, holder: str) -> SubnetError:
    return SubnetError(
        f"Address {address} (`floating_ip`) is in use by {holder}.",
        hint="Detach it there, or choose another address. ElastiCluster never takes one that is in use.",
    )
