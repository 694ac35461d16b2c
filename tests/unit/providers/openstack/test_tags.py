"""Encoding tags in resource descriptions."""

from __future__ import annotations

from dataclasses import replace

from elasticluster.model import Tags
from elasticluster.naming import new_uuid
from elasticluster.providers.openstack.tags import decode_description, encode_description

TAGS = Tags(
    uuid=new_uuid(),
    name="slurm+pvfs2",
    template="a b&c",
    owner="ada@here 1a2b",
    created="2026-11-21T18:00:00+00:00",
)


def test_tags_can_be_stored_in_and_read_back_from_a_resource_description() -> None:
    assert decode_description(encode_description(TAGS)) == (TAGS, "")
    assert decode_description(encode_description(replace(TAGS, kind="compute"), "a-server")) == (
        replace(TAGS, kind="compute"),
        "a-server",
    )


def test_truncated_description_keeps_identifying_tags() -> None:
    long = replace(TAGS, name="n" * 100, template="t" * 100)
    text = encode_description(long, new_uuid())
    assert len(text) <= 255
    tags, server = decode_description(text)
    assert (tags.uuid, tags.owner, tags.created) == (long.uuid, long.owner, long.created)
    assert server


def test_descriptions_not_written_by_elasticluster_yield_no_tags() -> None:
    for text in (None, "", "Default security group", "uuid=1", f"elasticluster {TAGS.uuid}"):
        assert not decode_description(text)[0].uuid
