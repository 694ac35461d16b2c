"""Users, groups and administrators must agree with each other and with the users that were removed."""

from dataclasses import replace

import pytest

from elasticluster.config.former_users import find_former_users
from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec
from elasticluster.setup.check import find_problems
from elasticluster.setup.settings import Settings

USERS = "{alice: 2001, bob: 2002}"


def build_setup(users):
    return ComponentRef(type="ansible", args={"environment_vars": {"a": {"common_users": users}}})


NODE = NodeRecord(name="a001", spec=NodeSpec(kind="a", image_id="", image_user="debian", flavor=""))
CLUSTER = ClusterRecord(
    uuid="",
    name="lab",
    template="lab",
    cloud=ComponentRef(type=""),
    setup=build_setup(USERS),
    nodes=(NODE,),
    home_server="",
)


def check(other_kind=None, **variables):
    variables = {"common_users": USERS, **variables}
    settings = Settings(groups={"a": ()}, kind_vars={"a": variables, "b": variables | (other_kind or {})})
    return find_problems(settings, replace(CLUSTER, former_users={"gone": 2003}))


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("common_users", "{carol: 2003}", "removed user 'gone'"),
        ("common_admins", "alice, alcie", "'alcie' is not in common_users"),
        ("common_groups", "{lab: {gid: 3000, members: [gone]}}", "'gone' of 'lab' is not in common_users"),
        ("common_groups", "{lab: {gid: 2002}}", "taken by user 'bob'"),
        ("common_groups", "{lab: {gid: 2003}}", "taken by user 'gone'"),
        ("common_groups", "{lab: {gid: 3000}, x: {gid: 3000}}", "'lab' and 'x'"),
        ("common_groups", "{alice: {gid: 3000}}", "'alice' is the name"),
        ("common_groups", "{debian: {gid: 3000}}", "'debian' is the name"),
        ("common_groups", "{lab: [alice]}", "expected {gid"),
    ],
)
def test_conflicting_user_or_group_settings_produce_one_error(name, value, problem):
    [message] = check(**{name: value})
    assert problem in message


def test_group_gid_must_match_across_node_kinds():
    [message] = check({"common_groups": "{lab: {gid: 3001}}"}, common_groups="{lab: {gid: 3000}}")
    assert "3000 and 3001" in message


def test_group_members_may_include_the_login_user_a_jinja_expression_or_a_restored_user():
    groups = "{lab: {gid: '{{ n }}', members: [debian, gone, '{{ x }}']}, b: '{{ b }}', c: {gid: 1}}"
    assert check(common_users="{gone: 2003, x: null}", common_groups=groups, common_admins="x") == []


def test_removed_users_are_tracked_until_added_back():
    cluster, history = CLUSTER, []
    for users in ("{alice: 2001, x: null}", "", "{bob: 2002}"):
        setup = build_setup(users)
        cluster = replace(cluster, setup=setup, former_users=find_former_users(cluster, setup))
        history.append(cluster.former_users)
    assert history == [{"bob": 2002}, {"alice": 2001, "bob": 2002, "x": None}, {"alice": 2001, "x": None}]


def test_cluster_that_was_never_set_up_has_no_former_users():
    assert find_former_users(replace(CLUSTER, home_server=None), build_setup("")) == {}
