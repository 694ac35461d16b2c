"""Detect secrets and mask them in output.

Secrets are recognized by key name, key definition or content, erring on the side of masking. Everything runs
in linear time, because a value may be an entire file.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from typing import TYPE_CHECKING

from elasticluster._keys.key import Key

if TYPE_CHECKING:
    from elasticluster.model import Json

MASK = "********"

_SECRET_NAME_RE = re.compile(
    r"""passw | passphrase | passcode | pwd | secret | token | bearer | credential | cookie | authorization
    | ^notify_url$
    | (?<!com)(?<!by)pass(?![a-z])
    | (?<![a-z])(?:pw|sig|signature|sas)(?![a-z]) | (?<![a-z])auth$
    | (?:access|api|auth|encryption|munge|private|secret|signing)[\W_]?key
    | key$""",
    re.VERBOSE,
)
_NON_SECRET_NAME_RE = re.compile(
    r"(?:file|path|dir|folder)$|pub(?:lic)?[\W_]?key$|(?<![a-z])(?:mon|tur|don|hoc|joc)key$"
)
_STRING_TYPES = frozenset({"str", "list", "url"})  # key types that can hold a secret
_MIN_LENGTH = 8  # shorter secrets are not searched for, as they may occur in ordinary words
_KEY_MATERIAL = "-----BEGIN "
SCRIPT_KEYS = frozenset({"image_userdata"})
"""Keys whose values are shell scripts."""

_WORD_RE = re.compile(r"\S+")
_LOGIN_RE = re.compile(r"://[^\s:/@]*+:")
_ASSIGNMENT_RE = re.compile(  # NAME=, NAME:, "NAME": or --NAME followed by a space
    r"""(?<![\w-])(?: (["']?)([\w-]++)(["']?)\s*+[=:](\s*+) | (--[\w-]++|bearer)[ \t]++(?!-) )""",
    re.VERBOSE | re.IGNORECASE,
)
_QUOTED = r""""(?:[^"\\]|\\.)*+"?|'(?:[^'\\]|\\.)*+'?"""
_VALUE_RE = re.compile(rf"""{_QUOTED}|\[[^\]]*\]?|\{{[^}}]*\}}?|[^\s&]+""", re.DOTALL)
_LINE_RE = re.compile(rf"""{_QUOTED}|\[[^\]]*\]?|\{{[^}}]*\}}?|[^\n"'}}]+""", re.DOTALL)
_REST_RE = {quote: re.compile(rf"[^{quote}\n]+") for quote in "\"'"}
_NON_SECRET_VALUES = frozenset({"yes", "no", "true", "false", "none", "null", "on", "off", "0", "1"})
_NON_SECRET_OPTIONS = ("--ask", "--private-key")  # Ansible options that never take a literal secret
_USER_RE = re.compile(r"(?<!\S)((?:-u|--user)[\s=]*+[^\s:]++:)\S+")
_EMBEDDED_RE = re.compile(
    r"""(https?://)[^\s:/@]++(?=@)  # a token in place of a user name
    | (\buser(?:name)?=[^\s,%=]*+%)[^\s,"']++  # CIFS: user=NAME%PASSWORD
    | (\.(?:account\.key|sas)\.[\w.-]{1,200}+["']?\s*+[=:]\s*+)[^\s,}]++  # Hadoop's Azure settings""",
    re.VERBOSE,
)
_P_OPTION_RE = re.compile(r"(?<!\S)(-p\s*+)(?!\d+(?!\S))\S+")
_P_OPTION_PROGRAM_RE = re.compile(r"sshpass|mysql|mariadb")  # these take a password with `-p`


def format_config_value(value: Json) -> str:
    """Format a value in configuration file syntax."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, (list, tuple, set, frozenset)):
        return ", ".join(map(format_config_value, value))
    is_integral = isinstance(value, float) and value.is_integer()
    return str(int(value) if is_integral else value)


def format_overrides(overrides: Mapping[str, str]) -> str:
    return ", ".join(
        f"{name}={redact_value(name.rpartition('.')[2], text)}" for name, text in overrides.items()
    )


def is_secret(name: str, key: Key | None = None) -> bool:
    """Return whether the value of a key or variable is secret.

    A `key` defined as a path, number or boolean is secret only if it is explicitly marked as such.
    """
    if key and (key.secret or key.type not in _STRING_TYPES):
        return key.secret
    lower = name.lower()
    return bool(_SECRET_NAME_RE.search(lower)) and not _NON_SECRET_NAME_RE.search(lower)


def collect_secrets(*tables: Mapping[str, Json], names: Collection[str] = ()) -> set[str]:
    """Recursively collect the secret values in `tables`. `names` lists additional secret keys."""
    return {text for table in tables for text in _iter_secrets(table, names, all_secret=False)}


def _iter_secrets(table: Mapping[str, Json], names: Collection[str], *, all_secret: bool) -> Iterator[str]:
    for name, value in table.items():
        secret = all_secret or name in names or is_secret(name)
        if isinstance(value, Mapping):
            yield from _iter_secrets(value, names, all_secret=secret)
        elif secret and value:
            yield from map(format_config_value, value if isinstance(value, (list, tuple)) else [value])


def drop_secrets(table: Mapping[str, Json]) -> dict[str, Json]:
    """Return a copy of `table` with secret keys removed recursively."""
    return {
        name: drop_secrets(value) if isinstance(value, Mapping) else value
        for name, value in table.items()
        if not is_secret(name)
    }


def mask_secrets(text: str, secrets: Collection[str]) -> str:
    """Mask every occurrence of `secrets` in `text`."""
    for secret in sorted(filter(None, secrets), key=len, reverse=True):
        text = text.replace(secret, MASK)
    return text


def redact_value(name: str, text: str, secrets: Collection[str] = ()) -> str:
    """Redact a value for display. A script is replaced by its line count.

    Masks key material, passwords in URLs, values after names such as ``db_password=`` or
    ``--become-password``, and occurrences of `secrets`. Short secrets are skipped, because masking part of an
    ordinary word would reveal them. Use :func:`is_secret` to decide whether to mask the entire value.
    """
    if _KEY_MATERIAL in text:
        return MASK
    if name in SCRIPT_KEYS:
        lines = len(text.strip().splitlines())
        return f"(script of {lines} {'line' if lines == 1 else 'lines'})"
    text = mask_secrets(text, [secret for secret in secrets if len(secret) >= _MIN_LENGTH])
    if "://" in text:
        text = _WORD_RE.sub(_mask_url_password, text)
    text = _EMBEDDED_RE.sub(rf"\1\2\3{MASK}", text)
    if _SECRET_NAME_RE.search(text.lower()):
        text = _mask_assignments(text)
    if _P_OPTION_PROGRAM_RE.search(text):
        text = _P_OPTION_RE.sub(rf"\1{MASK}", text)
    return _USER_RE.sub(rf"\1{MASK}", text)


def _mask_url_password(word: re.Match[str]) -> str:
    """Mask the password in a URL, even if it contains ``@``."""
    login, at = _LOGIN_RE.search(word[0]), word[0].rfind("@")
    return f"{word[0][: login.end()]}{MASK}{word[0][at:]}" if login and login.end() < at else word[0]


def _mask_assignments(text: str) -> str:
    """Mask the value in assignments such as ``password=VALUE``."""
    parts, end = [], 0
    for match in _ASSIGNMENT_RE.finditer(text):
        value = _match_secret_value(match) if match.start() >= end else None
        if value and value[0].lower() not in _NON_SECRET_VALUES:
            parts += [text[end : match.end()], MASK]
            end = value.end()
    return "".join([*parts, text[end:]])


def _match_secret_value(match: re.Match[str]) -> re.Match[str] | None:
    """Match the value that follows the variable or option name in `match`.

    Return None if the name does not indicate a secret or no value follows it.
    """
    open_quote, name, close_quote, space, option = match.groups()
    if not is_secret(name or option) or (option or "").startswith(_NON_SECRET_OPTIONS):
        return None
    if open_quote and not close_quote:
        return _REST_RE[open_quote].match(match.string, match.end())
    return (_LINE_RE if space and ":" in match[0] else _VALUE_RE).match(match.string, match.end())
