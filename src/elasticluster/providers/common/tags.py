"""Tags and names that identify which cluster a cloud resource belongs to."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import asdict, fields

from elasticluster.model import Tags
from elasticluster.naming import is_uuid, object_name

PREFIX = "elasticluster."
"""Prefix of all ElastiCluster tag keys."""

IMAGE = f"{PREFIX}image"
"""Instance tag that holds the resolved image ID and the configured ``image_id``."""

IMAGE_KEY = f"{PREFIX}prepared"
"""Tag that holds a baked image's cache key."""

_MAX_VALUE_LENGTH = 255

_SHORT_UUID_LENGTH = 8
_NAME_RE = re.compile(r"elasticluster-(.+)-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:-(.+))?")

EMPTY = {PREFIX + field.name: "" for field in fields(Tags)}
"""All tags set to empty values, which marks a resource as belonging to no cluster."""


def to_strings(tags: Tags) -> dict[str, str]:
    """Convert tags to cloud key-value pairs, omitting empty values."""
    return {PREFIX + name: value for name, value in asdict(tags).items() if value}


def to_tags(strings: Mapping[str, str]) -> Tags:
    """Parse cloud key-value pairs; missing tags default to empty strings."""
    return Tags(**{field.name: strings.get(PREFIX + field.name, "") for field in fields(Tags)})


def image_tag(image: str, wanted: str) -> str:
    return f"{image} {wanted}"[:_MAX_VALUE_LENGTH]


def shared_name(tags: Tags) -> str:
    """Return the name of a cluster's shared resources: ``elasticluster-NAME-UUID8``.

    The prefix makes them recognizable and keeps the name from starting with ``sg-``, which EC2 forbids
    (CreateSecurityGroup).
    """
    return object_name(f"elasticluster-{tags.name}", tags.uuid)


def full_name(tags: Tags) -> str:
    """Return :func:`shared_name` with the full UUID, to identify resources that cannot be tagged."""
    return shared_name(tags)[:-_SHORT_UUID_LENGTH] + tags.uuid


def parse_full_name(name: str) -> Tags | None:
    """Parse a :func:`full_name` with an optional node kind suffix; return None if it does not match."""
    match = _NAME_RE.fullmatch(name)
    if not match or not is_uuid(match[2]):
        return None
    return Tags(uuid=match[2], name=match[1], template="", owner="", created="", kind=match[3] or "")
