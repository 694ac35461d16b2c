"""Assertions about provider messages that do not depend on their wording."""

from __future__ import annotations


def assert_mentions(text: str, *values: object) -> None:
    """Assert that a message contains each of the values."""
    missing = [value for value in values if str(value) not in text]
    assert not missing, f"{missing} not found in {text!r}"
