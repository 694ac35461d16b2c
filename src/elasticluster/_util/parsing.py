"""Parsers shared by configuration values and role variables. Invalid input raises ValueError."""

import math
import re
import time

_TRUE, _FALSE = ("true", "yes", "on", "1"), ("false", "no", "off", "0")
_INTEGER_RE = re.compile(r"[+-]?[0-9]{1,18}")  # stricter than int(), which accepts 6_00
_NUMBER_RE = re.compile(r"[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]{1,3})?")
_MAX_SHOWN = 60
_UNITS = {"d": 86400, "h": 3600, "m": 60, "s": 1}
_DURATION_PATTERN = "".join(rf"(?:([0-9]{{1,18}}(?:\.[0-9]{{1,9}})?) ?{unit} ?)?" for unit in _UNITS)
_MAX_DURATION = 3650 * _UNITS["d"]


def parse_int(text: str) -> int:
    if not _INTEGER_RE.fullmatch(text):
        raise ValueError(f"expected an integer, not {quote(text)}")
    return int(text)


def split_list(text: str) -> list[str]:
    """Split a list at commas, or at line breaks if each line is a single word. Empty items are dropped."""
    items = (item.strip() for item in text.split(","))
    return [word for item in items for word in ([item] if re.search(r"[^\S\n]", item) else item.split())]


def parse_bool(text: str) -> bool:
    if text.lower() not in _TRUE + _FALSE:
        raise ValueError(f"expected yes or no, not {quote(text)}")
    return text.lower() in _TRUE


def parse_float(text: str) -> float:
    number = float(text) if _NUMBER_RE.fullmatch(text) else math.inf
    if math.isinf(number):
        raise ValueError(f"expected a number, not {quote(text)}")
    return number


def parse_duration(text: str, minimum: float = 0) -> float:
    """Convert a duration with units to seconds.

    >>> parse_duration("1h30m")
    5400.0
    """
    match = re.fullmatch(_DURATION_PATTERN, text)
    if not match or not text:
        raise ValueError(
            f"expected a duration with a unit (s, m, h or d), such as 30m or 4h, not {quote(text)}"
        )
    seconds = sum(
        float(number) * unit for number, unit in zip(match.groups("0"), _UNITS.values(), strict=True)
    )
    if not minimum <= seconds <= _MAX_DURATION:
        bounds = f"{format_duration(minimum)} to {format_duration(_MAX_DURATION)}"
        raise ValueError(f"expected a duration from {bounds}, not {quote(text)}")
    return seconds


def format_duration(seconds: float) -> str:
    """Format seconds in the syntax of :func:`parse_duration`.

    >>> format_duration(5400)
    '1h30m'
    """
    text, rest = "", max(round(seconds), 0)
    for name, unit in _UNITS.items():
        count, rest = divmod(rest, unit)
        text += f"{count}{name}" if count else ""
    return text or "0s"


def format_time(seconds: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M %Z", time.localtime(seconds))


def quote(text: str) -> str:
    """Truncate and quote `text` for use in a message."""
    return f"'{truncate(text)}'"


def truncate(text: str) -> str:
    """Collapse whitespace and truncate `text` to 60 characters."""
    line = " ".join(text.split())
    return line if len(line) <= _MAX_SHOWN else f"{line[:_MAX_SHOWN]}…"
