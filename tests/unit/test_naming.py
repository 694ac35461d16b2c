"""Names of clusters, kinds, nodes and cloud objects."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ConfigurationError
from elasticluster.naming import (
    NodeNamingPolicy,
    check_cluster_name,
    check_kind,
    check_node_name,
    format_names,
    new_uuid,
    object_name,
)

UUID = "1a2b3c4d-5e6f-7081-92a3-b4c5d6e7f809"
cluster_names = st.from_regex(r"[A-Za-z0-9][A-Za-z0-9._+-]{0,99}", fullmatch=True)


@pytest.mark.parametrize("name", ["slurm", "slurm+pvfs2", "slurm13.04", "slurm_xl", "13.04", "My-Cluster"])
def test_common_cluster_names_are_valid(name):
    assert check_cluster_name(name) == name


@pytest.mark.parametrize("name", ["", ".", "..", "../x", "a/b", "a b", "-a", "ä", "a\n", "x" * 101])
def test_cluster_names_invalid_as_file_names_are_rejected(name, snapshot: Snapshot):
    with snapshot.raises(ConfigurationError):
        check_cluster_name(name)


@pytest.mark.parametrize("kind", ["compute", "hadoop-data", "X", "2fast", "pvfs2-nodes"])
def test_common_node_kind_names_are_valid(kind):
    assert check_kind(kind) == kind


@pytest.mark.parametrize("kind", ["", "pvfs2", "-a", "a_b", "a.b", "a b", "7"])
def test_node_kind_names_invalid_in_hostnames_are_rejected(kind, snapshot: Snapshot):
    with snapshot.raises(ValueError):
        check_kind(kind)


kinds = st.text("abZ9-", max_size=55).map("k{}x".format)
nodes = st.builds("{}{:03d}".format, kinds, st.integers(1, 100_000)).map(str.lower)


@given(cluster_names, nodes, nodes)
def test_generated_resource_name_is_valid_on_every_cloud(name: str, one: str, other: str) -> None:
    assert check_node_name(one) == one
    made = object_name(name, UUID, one)
    assert re.fullmatch(r"[a-z]([-a-z0-9]{0,61}[a-z0-9])?", made)
    assert "1a2b3c4d" in made
    assert (made == object_name(name, UUID, other)) == (one == other)


@pytest.mark.parametrize(
    ("cluster", "suffix", "made"),
    [
        ("slurm", "compute001", "slurm-1a2b3c4d-compute001"),
        ("x" * 100, "compute001", f"{'x' * 43}-1a2b3c4d-compute001"),
        ("slurm", "c" * 49 + "001", f"s-1a2b3c4d-{'c' * 49}001"),
        ("slurm", "Compute", "slurm-1a2b3c4d-compute"),
        ("slurm", "", "slurm-1a2b3c4d"),
        ("slurm", "c" * 50 + "001", f"s-1a2b3c4d-{'c' * 43}-4e9dc1dc"),
        ("slurm", "a--b001", "slurm-1a2b3c4d-a-b001-63731538"),
    ],
)
def test_cloud_resource_name_includes_a_hash_if_its_suffix_is_shortened(
    cluster: str, suffix: str, made: str
) -> None:
    assert object_name(cluster, UUID, suffix) == made


def test_node_kind_name_too_long_for_a_numeric_suffix_is_rejected(snapshot: Snapshot):
    assert check_kind("k" * 57)
    with snapshot.raises(ValueError, "k" * 57, 57):
        check_kind("k" * 58)


def test_clusters_with_the_same_name_get_distinct_cloud_resource_names():
    assert object_name("slurm", new_uuid()) != object_name("slurm", new_uuid())


@given(st.lists(st.one_of(st.just("new"), st.integers(0, 30)), max_size=60))
def test_naming_policy_never_returns_a_name_in_use(steps):
    policy, used = NodeNamingPolicy(), []
    for step in steps:
        if step == "new":
            name = policy.new("c")
            assert name not in used
            used.append(name)
        elif step < len(used):
            policy.free("c", used.pop(step))
    assert policy.new("c") not in used


def test_naming_policy_avoids_duplicates_after_freeing_the_last_name():
    policy = NodeNamingPolicy()
    policy.free("c", policy.new("c"))
    assert [policy.new("c"), policy.new("c")] == ["c001", "c002"]


def test_naming_policy_reports_an_unparsable_name(snapshot: Snapshot):
    with snapshot.raises(ValueError, "frontend"):
        NodeNamingPolicy().use("frontend", "frontend")


@pytest.mark.parametrize(
    ("names", "rest"), [("abcde", ""), ("abcdef", " and 1 other"), ("abcdefg", " and 2 others")]
)
def test_long_list_of_names_ends_with_a_count(names, rest):
    assert format_names(names) == f"a, b, c, d, e{rest}"
