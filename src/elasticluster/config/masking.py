"""Finds secrets and masks them in what is shown.

A value is secret because of its name, its key's table, or its text; in doubt it is masked. All work is linear
in the length of a text, as a value may be a whole file.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping

from elasticluster.config.keys import Key
from elasticluster.model import Json

MASK = "********"

_NAME_RE = re.compile(
    r"""passw | passphrase | passcode | pwd | secret | token | bearer | credential | cookie | authorization
    | (?<!com)(?<!by)pass(?![a-z])
    | (?<![a-z])(?:pw|sig|signature|sas)(?![a-z]) | (?<![a-z])auth$
    | (?:access|api|auth|encryption|munge|private|secret|signing)[\W_]?key
    | key$""",
    re.VERBOSE,
)
_OTHERS_RE = re.compile(
    r"(?:file|path|dir|folder)$|pub(?:lic)?[\W_]?key$|(?<![a-z])(?:mon|tur|don|hoc|joc)key$"
)
_TEXTS = frozenset({"str", "list", "url"})  # types of keys whose values can be secrets
_MIN_LENGTH = 8  # of a secret that is searched for in other values: shorter ones are part of common words
_KEY_MATERIAL = "-----BEGIN "
SCRIPTS = frozenset({"image_userdata"})
"""Keys whose values are shell scripts."""

_WORD_RE = re.compile(r"\S+")
_LOGIN_RE = re.compile(r"://[^\s:/@]*+:")
_GIVEN_RE = re.compile(  # NAME=, NAME:, "NAME": and --NAME with a blank
    r"""(?<![\w-])(?: (["']?)([\w-]++)(["']?)\s*+[=:](\s*+) | (--[\w-]++|bearer)[ \t]++(?!-) )""",
    re.VERBOSE | re.IGNORECASE,
)
_QUOTED = r""""(?:[^"\\]|\\.)*+"?|'(?:[^'\\]|\\.)*+'?"""
_VALUE_RE = re.compile(rf"""{_QUOTED}|\[[^\]]*\]?|\{{[^}}]*\}}?|[^\s&]+""", re.DOTALL)
_LINE_RE = re.compile(rf"""{_QUOTED}|\[[^\]]*\]?|\{{[^}}]*\}}?|[^\n"'}}]+""", re.DOTALL)
_REST_RE = {quote: re.compile(rf"[^{quote}\n]+") for quote in "\"'"}
_NO_SECRETS = frozenset({"yes", "no", "true", "false", "none", "null", "on", "off", "0", "1"})
_LOCATIONS = ("--ask", "--private-key")  # options of Ansible that say where a secret is, and not what
_USER_RE = re.compile(r"(?<!\S)((?:-u|--user)[\s=]*+[^\s:]++:)\S+")
_EMBEDDED_RE = re.compile(
    r"""(https?://)[^\s:/@]++(?=@)  # a token in place of a user name
    | (\buser(?:name)?=[^\s,%=]*+%)[^\s,"']++  # CIFS: user=NAME%PASSWORD
    | (\.(?:account\.key|sas)\.[\w.-]{1,200}+["']?\s*+[=:]\s*+)[^\s,}]++  # Hadoop's Azure settings""",
    re.VERBOSE,
)
_SHORT_RE = re.compile(r"(?<!\S)(-p\s*+)(?!\d+(?!\S))\S+")
_TAKES_SHORT_RE = re.compile(r"sshpass|mysql|mariadb")  # `-p` is their option for a password


def as_written(value: Json) -> str:
    """Return a value as it is written in a configuration file."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, (list, tuple, set, frozenset)):
        return ", ".join(map(as_written, value))
    whole = isinstance(value, float) and value.is_integer()
    return str(int(value) if whole else value)


def is_secret(name: str, key: Key | None = None) -> bool:
    """Return whether the value of a key or variable is secret.

    Paths, numbers and truth values are not, whatever their names are: a table has the types.
    """
    if key and (key.secret or key.type not in _TEXTS):
        return key.secret
    lower = name.lower()
    return bool(_NAME_RE.search(lower)) and not _OTHERS_RE.search(lower)


def secret_texts(*tables: Mapping[str, Json], names: Collection[str] = ()) -> set[str]:
    """Return the secret texts in tables, also nested ones; `names` are secret besides those that say so."""
    return {text for table in tables for text in _secret_texts(table, names, everything=False)}


def _secret_texts(table: Mapping[str, Json], names: Collection[str], *, everything: bool) -> Iterator[str]:
    for name, value in table.items():
        secret = everything or name in names or is_secret(name)
        if isinstance(value, Mapping):
            yield from _secret_texts(value, names, everything=secret)
        elif secret and value:
            yield from map(as_written, value if isinstance(value, (list, tuple)) else [value])


def public(table: Mapping[str, Json]) -> dict[str, Json]:
    """Return a table without secrets, also in nested tables."""
    return {
        name: public(value) if isinstance(value, Mapping) else value
        for name, value in table.items()
        if not is_secret(name)
    }


def without(text: str, secrets: Collection[str]) -> str:
    """Return a text with known secrets masked."""
    for secret in sorted(filter(None, secrets), key=len, reverse=True):
        text = text.replace(secret, MASK)
    return text


def presentable(name: str, text: str, secrets: Collection[str] = ()) -> str:
    """Return the text of a value as it may be shown; for a script, its length.

    This masks key material, passwords in URLs, what follows names such as ``db_password=`` or
    ``--become-password``, and `secrets` that the text may contain. Short ones are not searched for: a mask in
    a common word would reveal them. :func:`is_secret` tells whether the whole value is secret.
    """
    if _KEY_MATERIAL in text:
        return MASK
    if name in SCRIPTS:
        lines = len(text.strip().splitlines())
        return f"(script of {lines} {'line' if lines == 1 else 'lines'})"
    text = without(text, [secret for secret in secrets if len(secret) >= _MIN_LENGTH])
    if "://" in text:
        text = _WORD_RE.sub(_without_login, text)
    text = _EMBEDDED_RE.sub(rf"\1\2\3{MASK}", text)
    if _NAME_RE.search(text.lower()):
        text = _without_given(text)
    if _TAKES_SHORT_RE.search(text):
        text = _SHORT_RE.sub(rf"\1{MASK}", text)
    return _USER_RE.sub(rf"\1{MASK}", text)


def _without_login(word: re.Match[str]) -> str:
    """Mask the password of a URL; it may contain ``@``."""
    login, at = _LOGIN_RE.search(word[0]), word[0].rfind("@")
    return f"{word[0][: login.end()]}{MASK}{word[0][at:]}" if login and login.end() < at else word[0]


def _without_given(text: str) -> str:
    """Mask the values of secret names."""
    parts, end = [], 0
    for match in _GIVEN_RE.finditer(text):
        value = _given(match) if match.start() >= end else None
        if value and value[0].lower() not in _NO_SECRETS:
            parts += [text[end : match.end()], MASK]
            end = value.end()
    return "".join([*parts, text[end:]])


def _given(match: re.Match[str]) -> re.Match[str] | None:
    """Return the value after a name; None if there is none or the name is not secret."""
    before, name, after, blank, option = match.groups()
    if not is_secret(name or option) or (option or "").startswith(_LOCATIONS):
        return None
    if before and not after:
        return _REST_RE[before].match(match.string, match.end())
    return (_LINE_RE if blank and ":" in match[0] else _VALUE_RE).match(match.string, match.end())
