"""Read the file that ``bucket_key_file`` names. No error message quotes its contents."""

from __future__ import annotations

import csv
import json
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from elasticluster._util.text import decode_file
from elasticluster.model import BucketKey, Json

_MAX_SIZE = 65536
_WORD_RE = re.compile(r"[\w+/=.@:~-]+", re.ASCII)
_PRIVATE_KEY_RE = re.compile(r"-----BEGIN [A-Z ]+-----[\w+/=\s]+-----END [A-Z ]+-----\s*", re.ASCII)
_SETTING_RE = re.compile(  # in an INI or YAML file, or an assignment in a shell
    r"""(?imx) ^ (?: (export|setenv|setx?|declare) \ + (?:-\w+\ +)? | \$env: )?
    "? (?P<name> \w+ (?:\ \w+)*? ) (?: [ \t]*[=:] | (?(1)\ |(?!)) ) [ \t]*
    ["']? (?P<value> [^\s"';]* ) ["']? [ \t]* (?:;.*)? $"""
)
_FIELDS = {  # by the names that consoles and clients use, without "aws" and punctuation
    **dict.fromkeys(("accesskeyid", "accesskey", "access"), "id"),
    **dict.fromkeys(("secretaccesskey", "secretkey", "secret"), "secret"),
    **dict.fromkeys(("sessiontoken", "securitytoken"), "token"),
}
_TEMPORARY_ID_RE = re.compile(r"ASIA[A-Z0-9]{16}")
_GOOGLE_FIELDS = frozenset({"client_email", "private_key", "refresh_token", "credential_source"})


def read_bucket_key(path: str) -> BucketKey:
    """Parse an S3 key as a console, a client or a shell stores it, or a service account's JSON key.

    Raises:
        ValueError: the file is unreadable, or holds anything other than one permanent key.
    """
    try:
        with Path(path).open("rb") as file:
            lines = decode_file(file.read(_MAX_SIZE)).text.splitlines()
    except OSError as error:
        raise ValueError(f"cannot read '{path}': {error.strerror}") from error
    except UnicodeError as error:
        raise ValueError(f"cannot read '{path}': {error}") from error
    # Text that was pasted from a web page may have no-break spaces and a code fence.
    text = "\n".join(line.replace("\xa0", " ").strip() for line in lines)
    text = re.sub(r"(?m)^(```|//).*", "", text).strip()
    try:
        if text.startswith("{"):
            return _parse_json(text)
        return _build_access_key([*_read_table(text)] or _read_settings(text))
    except ValueError as error:
        raise ValueError(f"'{path}' {error}") from None


def _get_field(name: str) -> str:
    return _FIELDS.get(re.sub(r"[\W_]", "", name.lower()).removeprefix("aws"), "")


def _build_access_key(settings: Iterable[tuple[str, str]]) -> BucketKey:
    settings = [(name, value) for name, value in settings if value and _get_field(name)]
    standard = {_get_field(name) for name, _ in settings if name.lower().startswith("aws_")}
    pairs = [
        (_get_field(name), value.strip())
        for name, value in settings
        if name.lower().startswith("aws_") or _get_field(name) not in standard
    ]
    fields = dict(pairs)
    if len(fields) < len(pairs):
        raise ValueError("holds several keys; expected only the one for the buckets")
    key_id, secret = fields.get("id", ""), fields.get("secret", "")
    if "token" in fields or _TEMPORARY_ID_RE.fullmatch(key_id):
        raise ValueError("holds a temporary key, which would expire while the buckets are mounted")
    for name, value in (("ID", key_id), ("secret", secret)):
        if not _WORD_RE.fullmatch(value):
            raise ValueError(
                f"holds no valid key: its {name} is missing or has invalid characters; expected the lines "
                "aws_access_key_id=ID and aws_secret_access_key=SECRET, the CSV or JSON file in which AWS "
                "provides a key, or a service account's JSON key"
            )
    return BucketKey(service="s3", id=key_id, secret=secret)


def _read_settings(text: str) -> list[tuple[str, str]]:
    if re.search(r"(?m)^AWSSecretKey=", text):  # the format of rootkey.csv
        raise ValueError("holds an account's root key; create a key that can access only the buckets")
    text = re.sub(r"(?m)^[#;].*|[ \t]#.*", "", text)
    text = re.sub(r""" (?="?AWS_\w+=)""", "\n", text)  # several assignments on one line
    return [(match["name"], match["value"]) for match in _SETTING_RE.finditer(text)]


def _read_table(text: str) -> Iterator[tuple[str, str]]:
    """Yield the cells of a CSV file with their headings, or nothing if no row has the key's headings."""
    for delimiter in ",;\t":
        rows = (
            next(csv.reader([line], delimiter=delimiter, skipinitialspace=True)) for line in text.split("\n")
        )
        for header in rows:
            if {"id", "secret"} <= {*map(_get_field, header)}:
                yield from (cell for row in rows for cell in zip(header, row, strict=False))


def _parse_json(text: str) -> BucketKey:
    strings: list[tuple[str, str]] = []

    def collect(pairs: list[tuple[str, Json]]) -> dict[str, Json]:
        strings.extend((name, value) for name, value in pairs if isinstance(value, str))
        return dict(pairs)

    try:
        fields = json.loads(text, object_pairs_hook=collect)
    except (ValueError, RecursionError):
        raise ValueError("is not valid JSON") from None
    if _GOOGLE_FIELDS.isdisjoint(fields):
        return _build_access_key(strings)
    if fields.get("type") != "service_account":
        raise ValueError("is not a service account's key; a user's own credentials must not reach a node")
    account, secret = str(fields.get("client_email")), str(fields.get("private_key"))
    if not (_WORD_RE.fullmatch(account) and "@" in account and _PRIVATE_KEY_RE.fullmatch(secret)):
        raise ValueError(
            "lacks a valid client_email or private_key; create a new key for the service account"
        )
    return BucketKey(service="gs", id=account, secret=secret)
