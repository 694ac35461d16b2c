"""Parse configuration strings into typed values.

Invalid input raises a :class:`ValueError` that describes the expected format.
"""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Any

from elasticluster._keys.key import Key
from elasticluster._util.parsing import parse_bool, parse_duration, parse_float, parse_int, quote, split_list
from elasticluster.config.problems import did_you_mean
from elasticluster.config.reader import Entry

_DATABASES = ("sqlite", "postgres", "postgresql")
_URL_RE = re.compile(r"(?P<scheme>[a-z][a-z0-9]+)(?:\+\w+)?:(?P<slashes>//)?", re.IGNORECASE)


def convert(key: Key, entry: Entry) -> Any:
    """Parse and validate a non-empty entry."""
    text = entry.text
    if text.lower() in key.words:
        return text.lower()
    if key.choices:
        check_choice(text, key.choices)
    if key.type in _PATH_CONVERTERS:
        return _PATH_CONVERTERS[key.type](text, Path(entry.at.path).parent)
    try:
        if key.type == "duration":
            return parse_duration(text, key.minimum or 0)
        value = _CONVERTERS[key.type](text)
    except ValueError as exc:
        if not key.words:
            raise
        raise ValueError(str(exc).replace("expected ", f"expected {', '.join(key.words)}, ", 1)) from None
    if key.minimum is not None and value < key.minimum:
        raise ValueError(f"expected {key.minimum:g} or more, not {quote(text)}")
    return value


def check_choice(text: str, choices: Collection[str]) -> None:
    if text not in choices:
        raise ValueError(
            f"expected one of {', '.join(choices)}, not {quote(text)}{did_you_mean(text, choices)}"
        )


def readable_file(text: str, base: Path) -> str:
    """Resolve a path relative to `base` and check that it is a readable file."""
    path = absolute_path(text, base)
    if not os.path.exists(path):  # noqa: PTH110 - Path.exists() may raise PermissionError
        raise ValueError(f"file '{path}' not found")
    if not os.path.isfile(path):  # noqa: PTH113 - Path.is_file() may raise PermissionError
        raise ValueError(f"'{path}' is not a file")
    if not os.access(path, os.R_OK):
        raise ValueError(f"cannot read '{path}': permission denied")
    return path


def absolute_path(text: str, base: Path) -> str:
    """Expand ``~`` and make the path absolute, relative to `base`."""
    return os.path.abspath(base / os.path.expanduser(text))  # noqa: PTH100, PTH111 - symbolic links are kept


def is_database(text: str) -> bool:
    """Return whether `text` is a database URL rather than a directory path."""
    match = _URL_RE.match(text)
    if not match or not (match["slashes"] or match["scheme"] in _DATABASES):
        return False
    if match["slashes"] and match["scheme"] in _DATABASES:
        return True
    prefix = quote(match[0])  # the rest may contain a password
    raise ValueError(f"expected a directory, sqlite:///PATH or postgresql://HOST/NAME, not {prefix}…")


def _parse_storage_path(text: str, base: Path) -> str:
    """Make a directory path or the path in a SQLite URL absolute. Other URLs are returned unchanged."""
    if not is_database(text):
        return absolute_path(text, base)
    scheme, slashes, path = text.partition(":///")
    if not scheme.startswith("sqlite") or not path or path == ":memory:":
        return text
    return f"{scheme}{slashes}{absolute_path(path, base)}"


def _parse_url(text: str) -> str:
    from urllib.parse import urlsplit

    with contextlib.suppress(ValueError):
        parts = urlsplit(text)
        if parts.scheme and parts.netloc:
            return text
    raise ValueError(f"expected a URL such as https://host/path, not {quote(text)}")


_CONVERTERS: Mapping[str, Callable[[str], Any]] = {
    "str": str,
    "int": parse_int,
    "float": parse_float,
    "bool": parse_bool,
    "url": _parse_url,
    "list": split_list,
}

_PATH_CONVERTERS: Mapping[str, Callable[[str, Path], str]] = {
    "path": readable_file,
    "folder": _parse_storage_path,
}
