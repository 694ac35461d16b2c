"""Which sources firewall rules allow."""

from __future__ import annotations

import pytest

from elasticluster.providers.common.firewall import Rule, get_allowed_networks

EVERYWHERE = "0.0.0.0/0"


@pytest.mark.parametrize(
    "rule",
    [
        Rule(protocol="tcp", first=22, last=22, source=EVERYWHERE),
        Rule(protocol="TCP", first=1, last=1024, source=EVERYWHERE),
        Rule(protocol="6", source=EVERYWHERE),
        Rule(protocol="tcp", first=-1, last=-1, source=EVERYWHERE),
        Rule(protocol="-1", source=EVERYWHERE),
        Rule(protocol="any", first=80, last=80, source=EVERYWHERE),
        Rule(source="203.0.113.0/24"),
        Rule(source="203.0.113.9/32"),
    ],
    ids=str,
)
def test_ssh_rule_allows_its_source_network(rule: Rule) -> None:
    assert get_allowed_networks([rule]) == (rule.source,)


@pytest.mark.parametrize(
    "rule",
    [
        Rule(protocol="udp", source=EVERYWHERE),
        Rule(protocol="icmp", first=-1, last=-1, source=EVERYWHERE),
        Rule(protocol="tcp", first=80, last=443, source=EVERYWHERE),
        Rule(protocol="tcp", first=23, source=EVERYWHERE),
        Rule(protocol="tcp", last=21, source=EVERYWHERE),
        Rule(),
    ],
    ids=str,
)
def test_non_ssh_rule_allows_no_networks(rule: Rule) -> None:
    assert not get_allowed_networks([rule])


def test_allowed_networks_are_deduplicated_and_filtered_by_port() -> None:
    web = Rule(protocol="tcp", first=80, last=443, source=EVERYWHERE)
    ssh = Rule(protocol="tcp", first=22, last=22, source="10.0.0.0/8")
    assert get_allowed_networks([web, ssh, ssh]) == ("10.0.0.0/8",)
    assert get_allowed_networks([web, ssh], port=443) == (EVERYWHERE,)
