"""Configuration keys shared by several clouds, and helpers for reading them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, TypeVar

from elasticluster._keys.key import Key, unused_with
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.tags import PREFIX

V = TypeVar("V")

REQUEST_FLOATING_IP = Key(
    "request_floating_ip",
    "bool",
    default=False,
    help="allocate a public IP address for instances that do not get one automatically",
)
SSH_FROM = Key(
    "ssh_from",
    "list",
    help="networks (CIDR) allowed to connect to the cluster over SSH; defaults to your IP address",
)
SSH_FROM_OR_GROUP = replace(SSH_FROM, unused=unused_with("security_group"))
"""``ssh_from`` on a cloud where a node with its own security group gets none of our rules."""
ZONE = Key(
    "availability_zone",
    "str",
    help="availability zone; list several to fall back when one is out of capacity",
)
NETWORK_IDS = Key("network_ids", "list", help="networks or subnets to attach instances to")


CLOSE_TOGETHER = Key(
    "close_together",
    "bool",
    help="place instances of the same kind close together for low latency, as for MPI jobs",
)


def _validate_tags(tags: Json, _: Mapping[str, Any]) -> str:
    invalid = next(
        (tag for tag in parse_string_list(tags) if not tag.partition("=")[2] or tag.startswith(PREFIX)), ""
    )
    return (
        f"invalid tag '{invalid}': expected NAME=VALUE, without the reserved prefix '{PREFIX}'"
        if invalid
        else ""
    )


TAGS = Key(
    "tags",
    "list",
    help="custom tags (NAME=VALUE, …) for created resources, e.g. for cost tracking",
    check=_validate_tags,
)


def as_node_key(key: Key, **changes: Any) -> Key:
    """Return a copy of a ``[cloud/NAME]`` key for use as an optional ``[cluster/NAME]`` override."""
    return replace(key, default=None, help="overrides the setting in [cloud/NAME]", **changes)


def require_key(other: str, problem: str) -> Callable[[Any, Mapping[str, Any]], str]:
    """Return a validator for a key that requires another key to be set."""
    return lambda value, values: problem if value and not values.get(other) else ""


def merge_settings(spec: NodeSpec, section: Mapping[str, Json]) -> dict[str, Json]:
    """Return the ``[cloud/NAME]`` settings with a node's overrides applied."""
    return {**section, **{name: value for name, value in spec.extra.items() if value is not None}}


def parse_string_list(value: Json) -> tuple[str, ...]:
    """Return the non-empty items of a list or comma-separated string."""
    items = value.split(",") if isinstance(value, str) else value or ()
    return tuple(filter(None, (str(item).strip() for item in items)))


def drop_empty(values: Mapping[str, V]) -> dict[str, V]:
    """Return a copy of a mapping without its empty values."""
    return {name: value for name, value in values.items() if value}


def parse_custom_tags(keys: Mapping[str, Json]) -> dict[str, str]:
    """Parse the ``tags`` setting into a dictionary."""
    pairs = (tag.partition("=") for tag in parse_string_list(keys.get(TAGS.name)))
    return {name.strip(): value.strip() for name, _, value in pairs}
