"""Cloud-independent firewall rules, and checks for rules that are too open or too strict."""

from __future__ import annotations

import ipaddress
import logging
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field

from elasticluster._util.ports import PortRange
from elasticluster.engine.events import Listener, Warned
from elasticluster.model import InstanceRequest, OpenPorts

log = logging.getLogger("elasticluster")

_PRIVATE = [
    ipaddress.ip_network(cidr) for cidr in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
]
_WORLD_PREFIX = 3  # also matches the halves of 0.0.0.0/0, and 2000::/3
_HOST_PREFIX = {4: 32, 6: 64}  # prefix length of a single host, by IP version
_MAX_PORT = 65535
SSH_PORT = 22
TCP = "tcp"
_ANY_PROTOCOL = frozenset({"", "-1", "0", "all", "any"})


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """A security group rule.

    Attributes:
        protocol: name or number; empty, ``-1``, ``0``, ``all`` and ``any`` match every protocol.
        first: start of the port range; None if unbounded.
        last: end of the port range; None if unbounded.
        source: source network (CIDR); None if the source is `group`.
        group: ID of the source security group.
        family: ``IPv4`` or ``IPv6``; if empty, the family of `source`, or both.
        outgoing: whether this is an egress rule.
        id: the rule ID, on clouds that delete rules by ID.
    """

    protocol: str = ""
    first: int | None = None
    last: int | None = None
    source: str | None = None
    group: str = ""
    family: str = ""
    outgoing: bool = False
    id: str = field(default="", compare=False)

    def covers(self, port: int) -> bool:
        if self.outgoing:
            return False
        if self.protocol.lower() in _ANY_PROTOCOL:
            return True
        if self.protocol.lower() not in {TCP, "6"}:  # IANA protocol number of TCP
            return False
        # Depending on the cloud, "all ports" is None or -1.
        low = self.first if self.first is not None and self.first >= 0 else 0
        high = self.last if self.last is not None and self.last >= 0 else port
        return low <= port <= high


def get_allowed_networks(rules: Iterable[Rule], port: int = SSH_PORT) -> tuple[str, ...]:
    return tuple(dict.fromkeys(rule.source for rule in rules if rule.source and rule.covers(port)))


def get_allowed_groups(rules: Iterable[Rule], port: int = SSH_PORT) -> set[str]:
    return {rule.group for rule in rules if rule.group and rule.covers(port)}


def is_open_to_world(rule: Rule) -> bool:
    """Return whether a rule admits the whole internet to a TCP or UDP port other than SSH."""
    network = _parse_network(rule.source)
    if rule.outgoing or network is None or network.prefixlen > _WORLD_PREFIX:
        return False
    other_ports = {1, rule.first or 1, rule.last or 1} - {SSH_PORT}
    return rule.protocol.lower() in {"udp", "17"} or any(map(rule.covers, other_ports))


def admits_nodes(rule: Rule, groups: Collection[str]) -> bool:
    """Return whether a rule may allow nodes in these security groups to reach every TCP port.

    The nodes' addresses are not known yet, so any private network or prefix list is assumed to match.
    """
    if not (rule.covers(1) and rule.covers(_MAX_PORT)):
        return False
    if rule.group:
        return rule.group in groups
    network = _parse_network(rule.source)
    return network is None or any(network.overlaps(private) for private in _PRIVATE)


def select_revoked(current: Iterable[str], wanted: Collection[str], *, configured: bool) -> list[str]:
    """Return the networks whose SSH access must be revoked.

    If ``ssh_from`` is set (`configured`), these are all current networks that are not in `wanted`. Otherwise
    nothing is revoked, because the cluster may be in use from another host. A warning is then logged for any
    extra network that is larger than a single host.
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


def get_port_sources(open_ports: OpenPorts | None, ssh_networks: Sequence[str]) -> Sequence[str]:
    """Return the networks that may reach the open ports: the configured ones, or else those of SSH."""
    sources = open_ports.sources if open_ports else ()
    return [*dict.fromkeys(str(_parse_network(source) or source) for source in sources)] or ssh_networks


def build_port_rules(open_ports: OpenPorts | None, networks: Sequence[str]) -> list[Rule]:
    """Return the rules that admit networks to the ports of all kinds. Each node filters those of others."""
    return [
        Rule(protocol=ports.protocol, first=ports.first, last=ports.last, source=network)
        for ports in map(PortRange.parse, open_ports.ports if open_ports else ())
        for network in get_port_sources(open_ports, networks)
    ]


def select_closed(
    rules: Iterable[Rule], open_ports: OpenPorts | None, networks: Sequence[str], *, configured: bool
) -> list[Rule]:
    """Return the rules for ports that were closed, or for networks that the template no longer lists.

    Rules for ports that the template has never listed are the user's own, and stay. `networks` may use SSH,
    and are `configured` if they come from ``ssh_from``.
    """
    if not open_ports:
        return []
    wanted, is_exact = get_port_sources(open_ports, networks), configured or bool(open_ports.sources)

    def is_closed(ports: str, source: str) -> bool:
        if ports in open_ports.ports and source not in wanted:
            return is_exact or f"{ports} from {source}" in open_ports.closed
        return ports in open_ports.closed

    incoming = (rule for rule in rules if not rule.outgoing)
    return [rule for rule in incoming if rule.source and is_closed(_format_ports(rule), rule.source)]


def report_closed(rules: Iterable[Rule]) -> None:
    if closed := sorted(f"{_format_ports(rule)} from {rule.source}" for rule in rules):
        log.warning("Revoked access to %s: the template no longer lists it.", ", ".join(closed))


def report_revoked(networks: Sequence[str]) -> None:
    if networks:
        log.warning("Revoked SSH access from %s: not listed in `ssh_from`.", ", ".join(networks))


def warn_ignored_groups(requests: Iterable[InstanceRequest], tell: Listener, reason: str) -> None:
    """Warn about each ``security_group`` on a cloud that has no security groups."""
    for group in sorted({request.spec.security_group for request in requests} - {""}):
        tell(Warned(f"`security_group={group}` is ignored: {reason}"))


def _format_ports(rule: Rule) -> str:
    return str(PortRange(rule.protocol, rule.first or 1, rule.last or _MAX_PORT))


def _parse_network(source: str | None) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
    """Return a rule's source network, or None for a group or an EC2 prefix list."""
    try:
        return ipaddress.ip_network(source or "", strict=False)
    except ValueError:
        return None
