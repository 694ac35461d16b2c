"""Rules of the security group created for a cluster."""

from __future__ import annotations

from typing import Any

from elasticluster.providers.common.firewall import Rule
from elasticluster.providers.common.shared import Group
from elasticluster.providers.openstack.shared import OpenStackShared


def outgoing(*there: Rule) -> list[Rule]:
    unused: Any = None
    rules = OpenStackShared(unused, unused).open_rules(Group(id="sg", name="own", rules=there))
    return [rule for rule in rules if rule.outgoing]


def test_restricted_egress_still_allows_traffic_between_nodes() -> None:
    everywhere = [Rule(outgoing=True, family=family) for family in ("IPv4", "IPv6")]
    assert outgoing() == everywhere, "a node that reaches nobody cannot be set up"
    assert not outgoing(*everywhere)
    narrow = Rule(outgoing=True, family="IPv4", source="192.0.2.0/24")
    assert outgoing(narrow) == [Rule(outgoing=True, family=one, group="sg") for one in ("IPv4", "IPv6")]
