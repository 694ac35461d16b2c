"""Baked Docker images."""

from __future__ import annotations

import sys
from dataclasses import fields, replace
from typing import Any

import pytest

from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ImageRequest, Tags
from elasticluster.providers.common.tags import to_strings, to_tags
from elasticluster.providers.docker import baked_images

TAGS = Tags(
    uuid="u-1",
    name="bake-Big+One",
    template="Big+One",
    owner="me@here/5f0c21b7",
    created="2026",
    kind="compute",
)
REQUEST = ImageRequest(instance_id="abc", key="k" * 64, tags=TAGS)
NAME = f"elasticluster/prepared:{baked_images._build_tag(TAGS, REQUEST.key)}"


def summary(**changes: Any) -> dict[str, Any]:
    """Return an entry of Docker's image list."""
    return {
        "Id": "sha256:0123",
        "RepoTags": [NAME],
        "Labels": baked_images._build_labels(REQUEST),
        "Size": 233_000_000,
        **changes,
    }


def test_cache_key_and_tags_are_read_back_from_a_baked_docker_image() -> None:
    image = baked_images._to_image(summary())
    assert (image.id, image.key, image.tags) == (NAME, REQUEST.key, TAGS)
    assert image.size == 233_000_000


def test_untagged_image_is_identified_by_its_id() -> None:
    assert baked_images._to_image(summary(RepoTags=None)).id == "sha256:0123"
    assert baked_images._to_image(summary(RepoTags=[])).id == "sha256:0123"
    assert baked_images._to_image(summary(RepoTags=["<none>:<none>"])).id == "sha256:0123"


def test_baked_image_does_not_inherit_cluster_tags() -> None:
    member = to_strings(Tags(**{field.name: "x" for field in fields(Tags)}))
    assert to_tags(member | baked_images._build_labels(REQUEST)) == Tags(
        **{field.name: "" for field in fields(Tags)}
    )


def test_image_name_is_valid_and_depends_on_content_and_owner() -> None:
    others = [replace(REQUEST, key="l" * 64), replace(REQUEST, tags=replace(TAGS, owner="you"))]
    names = [baked_images._build_tag(request.tags, request.key) for request in (REQUEST, REQUEST, *others)]
    assert names[0] == names[1]
    assert len(set(names)) == 3
    assert names[0].startswith("big-one-")
    assert names[0].endswith("-compute")


def test_user_added_tag_is_not_used_as_the_image_id() -> None:
    assert baked_images._to_image(summary(RepoTags=["backup:1", NAME])).id == NAME


def test_derived_image_with_inherited_labels_is_not_treated_as_baked() -> None:
    labels = baked_images._build_labels(REQUEST)
    assert baked_images._is_baked(summary(), None)
    assert baked_images._is_baked(summary(RepoTags=[]), None)
    assert not baked_images._is_baked(summary(RepoTags=["derived:1"]), None)
    assert not baked_images._is_baked(summary(RepoTags=[]), labels)
    assert not baked_images._is_baked(summary(RepoTags=[], Labels=labels | to_strings(TAGS)), None)


@pytest.mark.parametrize(
    ("setting", "variable", "limit"),
    [(None, "", 10**10), (None, "0.5", 5 * 10**8), (0, "5", 0), (1e300, "", sys.maxsize)],
)
def test_image_cache_limit_setting_takes_precedence_over_the_environment_variable(
    monkeypatch, setting, variable, limit
):
    monkeypatch.setenv("ELASTICLUSTER_IMAGE_CACHE_GB", variable)
    assert baked_images.parse_cache_limit(setting) == limit


@pytest.mark.parametrize("variable", ["-1", "off", "10GB", "inf", "nan"])
def test_invalid_cache_limit_is_rejected(monkeypatch, variable):
    monkeypatch.setenv("ELASTICLUSTER_IMAGE_CACHE_GB", variable)
    with pytest.raises(ConfigurationError, match=f"ELASTICLUSTER_IMAGE_CACHE_GB.*'{variable}'"):
        baked_images.parse_cache_limit(None)
