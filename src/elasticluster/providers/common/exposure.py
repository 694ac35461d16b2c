"""Detects firewall rules that expose a cluster or block traffic between its nodes."""

from __future__ import annotations

import ipaddress
import logging
from collections.abc import Collection, Iterable, Sequence

from elasticluster.engine.events import Listener, Warned
from elasticluster.model import InstanceRequest
from elasticluster.providers.base import SSH_PORT
from elasticluster.providers.common.rules import Rule

log = logging.getLogger("elasticluster")

_PRIVATE = [
    ipaddress.ip_network(cidr) for cidr in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
]
_WORLD_PREFIX = 3  # also matches the halves of 0.0.0.0/0, and 2000::/3
_HOST_PREFIX = {4: 32, 6: 64}  # of the rules that admit the local host, by IP version
_MAX_PORT = 65535


def is_open_to_world(rule: Rule) -> bool:
    """Return whether a rule admits the whole internet to a TCP or UDP port other than SSH."""
    network = _parse_network(rule.source)
    if rule.outgoing or network is None or network.prefixlen > _WORLD_PREFIX:
        return False
    other_ports = {1, rule.first or 1, rule.last or 1} - {SSH_PORT}
    return rule.protocol.lower() in {"udp", "17"} or any(map(rule.covers, other_ports))


def admits_nodes(rule: Rule, groups: Collection[str]) -> bool:
    """Return whether a rule can admit nodes in these groups to every TCP port.

    Their addresses are not known yet, so any private network or prefix list is assumed to contain them.
    """
    if not (rule.covers(1) and rule.covers(_MAX_PORT)):
        return False
    if rule.group:
        return rule.group in groups
    network = _parse_network(rule.source)
    return network is None or any(network.overlaps(private) for private in _PRIVATE)


def select_revoked(current: Iterable[str], wanted: Collection[str], *, configured: bool) -> list[str]:
    """Return the networks that must lose SSH access.

    A `configured` ``ssh_from`` is the complete list. Without it nothing is revoked, as someone may be using
    the cluster from another host, but networks larger than one host cause a warning.
    """
    others = {
        source: network for source in current if source not in wanted and (network := _parse_network(source))
    }
    if configured:
        return [*others]
    if wide := [
        source for source, network in others.items() if network.prefixlen < _HOST_PREFIX[network.version]
    ]:
        log.warning(
            "The cluster still allows SSH from %s. To revoke that, set `ssh_from` to the networks that "
            "need access and run `start` again.",
            ", ".join(wide),
        )
    return []


def report_revoked(networks: Sequence[str]) -> None:
    if networks:
        log.warning("Revoked SSH access from %s: not listed in `ssh_from`.", ", ".join(networks))


def warn_ignored_groups(requests: Iterable[InstanceRequest], tell: Listener, reason: str) -> None:
    """Warn about each ``security_group`` on a cloud that has no security groups."""
    for group in sorted({request.spec.security_group for request in requests} - {""}):
        tell(Warned(f"`security_group={group}` is ignored: {reason}"))


def _parse_network(source: str | None) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
    """Return a rule's source network, or None for a group or an EC2 prefix list."""
    try:
        return ipaddress.ip_network(source or "", strict=False)
    except ValueError:
        return None
