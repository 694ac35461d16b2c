"""The ``ssh`` cloud provider, which builds clusters from existing hosts."""

from __future__ import annotations

from collections.abc import Mapping
from ipaddress import IPv4Network
from typing import TYPE_CHECKING, Any

from elasticluster._keys.key import Key, always_unused
from elasticluster._util.hostlist import parse_hosts
from elasticluster.providers import create_lazy_getattr

if TYPE_CHECKING:
    from elasticluster.providers.ssh.provider import SshProvider


def _validate_network(network: str | None, _cloud: Mapping[str, Any]) -> str:
    try:
        IPv4Network(network or "10.0.0.0/8", strict=False)
    except ValueError:
        return "expected an IPv4 network such as 10.0.0.0/24"
    return ""


def _validate_hosts(hosts: str, _cloud: Mapping[str, Any]) -> str:
    try:
        parse_hosts(hosts)
    except ValueError as error:
        return str(error)
    return ""


CLOUD_KEYS: tuple[Key, ...] = (
    Key(
        "cluster_network",
        "str",
        default="",
        help="IPv4 network for traffic between the nodes, such as 10.0.0.0/24; detected if unset",
        check=_validate_network,
    ),
)
"""Keys for ``[cloud/NAME]``."""

NODE_KEYS: tuple[Key, ...] = (
    Key(
        "hosts",
        "str",
        required=True,
        help="names or addresses, with optional ports and ranges, such as `node[01-08], 10.0.0.5:2222`",
        check=_validate_hosts,
    ),
    Key(
        "image_id", "str", help="ignored", unused=always_unused("existing hosts keep their operating system")
    ),
    Key("flavor", "str", help="ignored", unused=always_unused("existing hosts keep their size")),
    Key(
        "security_group",
        "str",
        default="",
        help="ignored: there is no cloud firewall",
        unused=always_unused("existing hosts have no cloud firewall"),
    ),
)
"""Keys for ``[cluster/NAME]`` and ``[cluster/NAME/KIND]``."""

__all__ = ["CLOUD_KEYS", "NODE_KEYS", "SshProvider"]

__getattr__ = create_lazy_getattr(__name__, "provider", "SshProvider")
