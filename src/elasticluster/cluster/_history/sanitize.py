"""Remove secrets and control characters from what a history keeps.

This happens before anything is written, because a stopped cluster's secrets are no longer known.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from urllib.parse import quote

from elasticluster._keys.key import Key
from elasticluster._keys.masking import MASK, collect_secrets, redact_value
from elasticluster.config.redaction import redact_record
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, ComponentRef, Json
from elasticluster.naming import printable
from elasticluster.providers.registry import cloud_keys
from elasticluster.state.codec import encode

_KEY_RE = re.compile(r"-----BEGIN (?:.*?-----END [A-Z0-9 ]*-----|.*)", re.DOTALL)
_LONG = 8  # shorter secrets are masked only where they are whole words
_SHORT_SECRET_RE = re.compile(r"(?!(?:true|false|none|null)$).{4,}", re.IGNORECASE)


def find_secrets(record: ClusterRecord, access: ComponentRef) -> set[str]:
    """Return the secrets in a cluster's settings, its cloud credentials and the environment."""
    tables = record.cloud.args, access.args, record.setup.args, record.extra, {"secrets": record.secrets}
    names = [name for name, key in _get_cloud_keys(record).items() if key.secret]
    secrets = collect_secrets(*tables, *(spec.extra for spec in record.specs), names=names)
    secrets |= collect_secrets({"notify_url": record.notify_url})
    keys = [*(storage.key for storage in record.node_storage.values()), record.backup and record.backup.key]
    secrets |= {text for key in keys if key for text in (key.id, key.secret)}
    if record.waiting_edit:  # the output of its failed setup may have them
        edited = replace(record.with_settings(record.waiting_edit.settings), waiting_edit=None)
        secrets |= find_secrets(edited, access)
    secrets |= {value for value in collect_secrets(os.environ) if len(value) >= _LONG and value[0] != "/"}
    return secrets | {line.strip() for text in secrets for line in text.splitlines() if len(line) >= _LONG}


def mask(text: str, secrets: Collection[str]) -> str:
    """Mask `secrets`, key material, and whatever looks like a password."""
    return _mask(text, _sort_spellings(secrets))


def _sort_spellings(secrets: Collection[str]) -> list[str]:
    return sorted({text for secret in secrets for text in _list_spellings(secret)}, key=len, reverse=True)


def _mask(text: str, spellings: Sequence[str]) -> str:
    text = _KEY_RE.sub(MASK, text)
    for secret in spellings:
        if len(secret) >= _LONG:
            text = text.replace(secret, MASK)
        elif _SHORT_SECRET_RE.fullmatch(secret):
            text = re.sub(rf"(?<!\w){re.escape(secret)}(?!\w)", MASK, text)
    return "\n".join(redact_value("", line) for line in text.split("\n"))


def _list_spellings(secret: str) -> set[str]:
    """Return a secret as it is, and as JSON, Python, shell commands and URLs escape it."""
    return {
        secret,
        *(json.dumps(secret, ensure_ascii=is_ascii)[1:-1] for is_ascii in (True, False)),
        repr(secret)[1:-1],
        *(secret.replace("'", escaped) for escaped in ("'\"'\"'", "'\\''")),
        *(quote(secret, safe=safe, errors="replace") for safe in ("", "/")),
    }


def encode_text(text: str, secrets: Collection[str]) -> bytes:
    """Return the masked text as a file that is safe to print."""
    lines = mask(text, secrets).expandtabs().splitlines()
    return "".join(f"{line if line.isprintable() else printable(line)}\n" for line in lines).encode()


def describe_record(record: ClusterRecord, secrets: Collection[str]) -> Json:
    """Return a record's document without secrets and user data."""
    redacted, removed = redact_record(record, secrets, _get_cloud_keys(record))
    nodes = tuple(replace(node, failure=None) for node in redacted.nodes)  # the events have the failures
    return mask_values(encode(replace(redacted, nodes=nodes)), secrets) | {"removed": removed}


def mask_values(value: Json, secrets: Collection[str]) -> Json:
    """Return a JSON document with all its strings masked."""
    spellings = _sort_spellings(secrets)

    def convert(part: Json) -> Json:
        if isinstance(part, Mapping):
            return {
                name: MASK if item and name == "image_userdata" else convert(item)
                for name, item in part.items()
            }
        if isinstance(part, list | tuple):
            return [*map(convert, part)]
        return _mask(part, spellings) if isinstance(part, str) and part else part

    return convert(value)


def _get_cloud_keys(record: ClusterRecord) -> dict[str, Key]:
    with contextlib.suppress(ElastiClusterError):  # the provider may not be installed
        return {key.name: key for key in cloud_keys(record.cloud.type)[0]}
    return {}
