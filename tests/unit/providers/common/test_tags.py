"""Resource names derived from tags."""

from __future__ import annotations

from dataclasses import replace

from elasticluster.model import Tags
from elasticluster.naming import new_uuid
from elasticluster.providers.common.tags import full_name, parse_full_name

TAGS = Tags(
    uuid=new_uuid(),
    name="slurm+pvfs2",
    template="a b&c",
    owner="ada@here 1a2b",
    created="2026-11-21T18:00:00+00:00",
)


def test_resource_name_encodes_the_full_uuid() -> None:
    name = full_name(TAGS)
    assert name == f"elasticluster-slurm-pvfs2-{TAGS.uuid}"
    assert parse_full_name(name) == Tags(
        uuid=TAGS.uuid, name="slurm-pvfs2", template="", owner="", created=""
    )
    spread = parse_full_name(f"{name}-my-kind")
    assert spread is not None
    assert (spread.uuid, spread.kind) == (TAGS.uuid, "my-kind")


def test_uuid_is_recoverable_with_a_very_long_cluster_name() -> None:
    found = parse_full_name(full_name(replace(TAGS, name="x" * 100)))
    assert found is not None
    assert found.uuid == TAGS.uuid


def test_names_of_resources_not_created_by_elasticluster_are_not_parsed() -> None:
    for name in ("elasticluster-key", "my-key", f"elasticluster-x-{TAGS.uuid[:8]}", f"other-x-{TAGS.uuid}"):
        assert parse_full_name(name) is None
