"""Firewall rules as clouds have them, and whom they let in."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from elasticluster.providers.base import SSH_PORT

TCP = "tcp"
_ANY_PROTOCOL = frozenset({"", "-1", "0", "all", "any"})


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """A rule of a security group.

    Attributes:
        protocol: name or number; empty, ``-1``, ``0``, ``all`` or ``any``: every one.
        first: lowest port; None: from the lowest.
        last: highest port; None: to the highest.
        source: network (CIDR) that it lets in; None: members of `group`.
        group: id of the group whose members it lets in.
        family: ``IPv4`` or ``IPv6`` where a cloud has a rule for each; empty: as `source`, or both.
        outgoing: whether it lets members out, and nobody in.
        id: its ID, on clouds that delete rules by ID.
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
        if self.protocol.lower() not in {TCP, "6"}:  # its number (IANA)
            return False
        # "Every port" is no port on one cloud, and -1 on another.
        low = self.first if self.first is not None and self.first >= 0 else 0
        high = self.last if self.last is not None and self.last >= 0 else port
        return low <= port <= high


def sources(rules: Iterable[Rule], port: int = SSH_PORT) -> tuple[str, ...]:
    return tuple(dict.fromkeys(rule.source for rule in rules if rule.source and rule.covers(port)))


def groups_let_in(rules: Iterable[Rule], port: int = SSH_PORT) -> set[str]:
    return {rule.group for rule in rules if rule.group and rule.covers(port)}
