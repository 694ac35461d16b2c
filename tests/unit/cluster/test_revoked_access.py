"""Of an edit that has failed, only the removals apply."""

import pytest

from elasticluster.cluster._edits.access import revoke_buckets, revoke_variables
from elasticluster.model import Bucket, BucketKey, NodeStorage
from elasticluster.setup.guests import format_people
from elasticluster.setup.roster import parse_roster
from elasticluster.setup.variables import convert_value


def format_roster(*rows):
    return format_people(parse_roster("\n".join(["Name,Email,ID", *rows])).people)


ADA, ALAN = "Ada King,ada@example.org,73451", "Alan Kay,alan@example.org,28816"


@pytest.mark.parametrize(
    ("name", "working", "edited", "expected"),
    [
        ("common_users", "{ada: 2001, bob: 2002}", "{ada: 2009, eve: 2003}", "{ada: 2001}"),
        ("common_admins", "ada,bob", "bob,eve", "bob"),
        ("common_admins", "ada", "eve", "[]"),
        ("common_admins", "", "eve", "[]"),
        ("common_user_keys", "{ada: [k1, k2], bob: k3}", "{ada: [k2, k4]}", "{ada: [k2]}"),
        ("common_user_keys", "{ada: k1}", "{ada: k2}", "{ada: []}"),
        (
            "common_groups",
            "{lab: {gid: 3000, members: [ada, bob]}, old: {gid: 3001}}",
            "{lab: {gid: 3000, members: [ada, eve]}}",
            "{lab: {gid: 3000, members: [ada]}}",
        ),
        ("common_trusted_networks", "10.0.0.0/8,10.1.0.0/16", "10.1.0.0/16,10.2.0.0/16", "10.1.0.0/16"),
        ("common_guests", "3", "5", "3"),
        ("common_guests", "3", "2", "2"),
        ("common_guests", "[ada, alan]", "[alan, eve]", "[alan]"),
        (
            "common_guests",
            format_roster(ADA, ALAN),
            format_roster("Ada King,new@example.org,73451"),
            format_roster(ADA),
        ),
        (  # a stranger has Ada's ID
            "common_guests",
            format_roster(ADA, ALAN),
            format_roster("Eve Moore,eve@example.org,73451", ALAN),
            format_roster(ALAN),
        ),
        (  # setup recognizes Ada by her name
            "common_guests",
            format_roster("Ada King,,", "Alan Kay,,"),
            format_roster(ADA),
            format_roster("Ada King,,"),
        ),
        ("common_ssh_password_auth", "yes", "no", "no"),
        ("common_ssh_password_auth", "no", "yes", "no"),
        ("ssh_password_auth", "yes", "no", "no"),
        (
            "common_mounts",
            "['h:/a /a nfs rw,hard', 'h:/b /b nfs rw', 'h:/c /c nfs rw']",
            "['h:/a /a nfs ro,hard', 'typo:/b /b nfs rw', 'h:/d /d nfs rw']",
            "['h:/a /a nfs ro,hard', 'h:/b /b nfs rw']",
        ),
        ("common_mounts", "['h:/a /a nfs rw']", "['{{ typo }}:/a /a nfs rw']", "['h:/a /a nfs rw']"),
        ("common_packages", "bwa,less", "less", "bwa,less"),
    ],
)
def test_variable_keeps_only_the_access_that_both_values_grant(name, working, edited, expected):
    result = revoke_variables({name: working}, {name: edited})
    assert convert_value(name, result[name]) == convert_value(name, expected)


def test_variable_that_only_ansible_can_evaluate_is_taken_from_the_edit():
    assert revoke_variables({"common_admins": "ada"}, {"common_admins": "{{ x }}"}) == {
        "common_admins": "{{ x }}"
    }


def test_bucket_key_is_removed_but_not_replaced():
    buckets = (Bucket(service="s3", path="in", mount="/in"),)
    old, new = (
        NodeStorage(buckets=buckets, key=BucketKey(service="s3", id=name, secret=name)) for name in "ab"
    )
    assert revoke_buckets(old, new) == old
    assert revoke_buckets(old, NodeStorage(buckets=buckets)).key is None
