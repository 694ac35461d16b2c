"""Encode cluster tags in resource descriptions.

Security groups and floating IP addresses accept a description at creation. Neutron tags would take a second
call, and a crash in between would leave the resource untagged. Key pairs and server groups have only a name.
"""

from __future__ import annotations

from urllib.parse import parse_qsl, urlencode

from elasticluster.model import Tags
from elasticluster.providers.common.tags import PREFIX, to_strings, to_tags

_MARKER = "elasticluster?"
_MAX_LENGTH = 255  # maximum description length (Networking API)
_FIELD_ORDER = ("uuid", "server", "created", "owner", "name", "kind", "template")
"""Essential fields come first so that they survive truncation."""


def encode_description(tags: Tags, server: str = "") -> str:
    """Encode tags as a string of at most 255 characters."""
    fields = {name.removeprefix(PREFIX): text for name, text in to_strings(tags).items()}
    fields["server"] = server
    text = _MARKER + urlencode({name: fields[name] for name in _FIELD_ORDER if fields.get(name)})
    return text if len(text) <= _MAX_LENGTH else text[:_MAX_LENGTH].rpartition("&")[0]


def decode_description(text: str | None) -> tuple[Tags, str]:
    """Decode the tags and server ID from a description; both are empty for an unmanaged resource."""
    fields = dict(parse_qsl(text.removeprefix(_MARKER))) if text and text.startswith(_MARKER) else {}
    return to_tags({PREFIX + name: value for name, value in fields.items()}), fields.get("server", "")
