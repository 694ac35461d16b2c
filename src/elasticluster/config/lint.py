"""Detect stray quotes, inline comments and indented keys in values."""

from __future__ import annotations

import re

from elasticluster._keys.masking import SCRIPT_KEYS, is_secret
from elasticluster.config.tables import SECTION_BY_KEY

_SHELL_KEYS = SCRIPT_KEYS | {"ansible_command", "ansible_extra_args", "ssh_proxy_command"}
_COMMENT_RE = re.compile(r"\s([#;])")
_KEYS = "|".join([*SECTION_BY_KEY, "ssh_from", "before", "after", "playbook_path"])
_INDENTED_KEY_RE = re.compile(rf"\n([\w-]+_(?:var_\w+|groups|nodes(?:_min|_max)?)|{_KEYS})[ \t]*=")
_QUOTES = {'"': '"', "'": "'", "`": "`", "\u201c": "\u201d", "\u201e": "\u201c", "\u2018": "\u2019"}
_CLOSING_DELIMITERS = {**_QUOTES, "[": "]", "{": "}"}


def lint_value(key: str, text: str) -> tuple[str, list[str]]:
    """Strip surrounding quotes and an inline comment; return the value and any warnings.

    As in Python 2, `` ;`` starts a comment, but only after a single word or a comma-separated list, because
    anything longer may be a command. Secrets and shell code are never changed. Warnings never include the
    value.
    """
    if text == '""':  # Python 2 syntax for an empty value
        return "", []
    if key in _SHELL_KEYS or "\n" in text:
        return text, []
    warnings = []
    if (match := _COMMENT_RE.search(text)) and not _in_quotes(text):
        before = text[: match.start()].rstrip()
        if match[1] == ";" and _is_list(before) and not is_secret(key):
            text = before
            warnings.append("text after ';' is ignored: put comments on their own line")
        else:
            warnings.append(
                f"'{match[1]}' and the text after it are part of the value: put comments on their own line"
            )
    if _in_quotes(text):
        secret = is_secret(key)
        text = text if secret else text[1:-1].strip()
        warnings.append(f"the quotes are {'part of the value' if secret else 'ignored'}: remove them")
    return text, warnings


def find_indented_keys(key: str, text: str) -> list[str]:
    """Return the keys whose lines have become part of a value, because they are indented."""
    return [] if key in _SHELL_KEYS else _INDENTED_KEY_RE.findall(text)


def _in_quotes(text: str) -> bool:
    end = _QUOTES.get(text[:1])
    return end is not None and text.endswith(end) and text.find(end, 1) == len(text) - 1


def _is_list(text: str) -> bool:
    """Return whether `text` is a single word or a comma-separated list of words."""
    balanced = text.endswith(_CLOSING_DELIMITERS.get(text[:1], ""))
    return balanced and ";" not in text and all(len(item.split()) < 2 for item in text.split(","))  # noqa: PLR2004
