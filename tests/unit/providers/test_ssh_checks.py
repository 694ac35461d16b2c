import pytest

from elasticluster.engine.footprint import Footprint
from elasticluster.providers.ssh import checks


@pytest.mark.parametrize(
    ("first", "second", "network", "chosen"),
    [
        (["10.0.2.15/24", "10.7.0.1/24"], ["10.0.2.15/24", "10.7.0.2/24"], "", "10.7.0.1/24"),  # NAT
        (["8.8.8.1/32", "10.0.0.1/32"], ["8.8.8.2/32", "10.0.0.2/32"], "", "10.0.0.1/32"),
        (["172.17.0.1/16", "10.7.0.1/24"], ["10.7.0.2/24"], "", "10.7.0.1/24"),  # a container bridge
        (["10.1.0.1/24", "10.2.0.1/24"], ["10.1.0.2/24", "10.2.0.2/24"], "", "10.2.0.1/24"),
        (["10.1.0.1/24", "10.2.0.1/24"], ["10.1.0.2/24", "10.2.0.2/24"], "10.1.0.0/16", "10.1.0.1/24"),
        (["10.0.2.15/24"], ["10.0.2.15/24"], "", None),
    ],
)
def test_address_is_one_that_the_other_hosts_can_reach(first, second, network, chosen):
    addresses = {"a": dict.fromkeys(first, "eth0"), "b": dict.fromkeys(second, "eth0")}
    assert checks.choose_addresses(addresses, {"a": "10.2.0.1", "b": "b"}, network).get("a") == chosen


@pytest.mark.parametrize(
    ("users", "shares_home", "conflicts"),
    [
        ({"me": 1000, "bob": 1002}, True, False),
        ({"me": 1000, "ann": 1002}, True, True),
        ({"me": 1000, "bob": 1001}, True, True),
        ({"me": 1000, "bob": 1001}, False, False),
        ({"me": 1003}, False, True),
    ],
)
def test_uids_must_agree_where_files_or_jobs_cross_hosts(users, shares_home, conflicts):
    facts = {"a": {"users": {"me": 1000, "ann": 1001}}, "b": {"users": users}}
    found = checks.find_uid_conflicts(facts, dict.fromkeys(facts, "me"), dict.fromkeys(facts, shares_home))
    assert [host for host, _ in found] == ["b"] * conflicts


def test_hosts_that_share_home_need_the_same_login_user():
    assert [host for host, _ in checks.find_login_conflicts({"a": "me", "b": "root", "c": "me"})] == ["b"]
    assert not [*checks.find_login_conflicts({})]


def test_setup_may_not_change_the_uid_of_an_existing_user():
    facts = {"path_conflicts": {}, "users": {"ann": 1001}}
    assert not [*checks.find_conflicts(facts, Footprint(users={"ann": 1001, "bob": 2000}))]
    assert "ann" in next(checks.find_conflicts(facts, Footprint(users={"ann": 2000})))


def test_two_names_for_one_host_are_detected():
    facts = {"a": {"identity": "1"}, "b": {"identity": "2"}, "10.0.0.1": {"identity": "1"}}
    assert [host for host, _ in checks.find_aliases(facts)] == ["10.0.0.1"]
