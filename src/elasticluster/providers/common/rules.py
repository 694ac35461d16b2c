"""Cloud-independent representation of firewall rules."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from elasticluster.providers.base import SSH_PORT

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
