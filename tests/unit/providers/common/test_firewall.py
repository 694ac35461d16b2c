"""Classification of firewall rules."""

import pytest

from elasticluster.providers.common.firewall import Rule, admits_nodes, is_open_to_world, select_revoked


@pytest.mark.parametrize(
    ("rule", "exposes", "admits"),
    [
        (Rule(source="0.0.0.0/0"), True, True),
        (Rule(source="::/0"), True, False),
        (Rule(source="0.0.0.0/0", outgoing=True), False, False),
        (Rule(source="0.0.0.0/0", protocol="icmp", first=-1, last=-1), False, False),
        (Rule(source="0.0.0.0/0", protocol="tcp", first=22, last=22), False, False),
        (Rule(source="0.0.0.0/1", protocol="tcp", first=22, last=23), True, False),
        (Rule(source="0.0.0.0/0", protocol="udp", first=111, last=111), True, False),
        (Rule(source="10.0.0.0/8", protocol="tcp", first=1, last=65535), False, True),
        (Rule(source="192.0.2.0/24"), False, False),
        (Rule(source="pl-123"), False, True),
        (Rule(group="nodes"), False, True),
        (Rule(group="other"), False, False),
    ],
)
def test_firewall_rule_is_classified_as_open_to_the_internet_or_to_cluster_nodes(rule, exposes, admits):
    assert (is_open_to_world(rule), admits_nodes(rule, {"nodes"})) == (exposes, admits)


def test_existing_ssh_rules_are_kept_if_no_source_is_configured(caplog):
    assert select_revoked(["192.0.2.7/32", "2001:db8::/64"], ["192.0.2.8/32"], configured=False) == []
    assert not caplog.records
