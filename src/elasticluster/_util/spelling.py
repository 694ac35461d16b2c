"""Suggest the name that a user probably meant."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import islice

_MAX_WORD = 60  # longer words get no spelling suggestion
_MAX_COMPARED = 500  # candidates per spelling suggestion; fuzzy matching is slow


def closest_match(word: str, known: Iterable[str]) -> str:
    """Return the closest inexact match for `word` in `known`, or an empty string."""
    from difflib import get_close_matches

    if len(word) > _MAX_WORD:
        return ""
    folded = {name.casefold(): name for name in islice(known, _MAX_COMPARED) if name != word}
    match = get_close_matches(word.casefold(), folded, n=1)
    return folded[match[0]] if match else ""
