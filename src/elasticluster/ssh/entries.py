"""The type that a node's directory entries are decoded as."""

from __future__ import annotations

from typing import Annotated, TypeAlias

from elasticluster._node.files.tree import Entry


def _check(entry: Entry) -> Entry:
    if not (0 <= entry.mode < 2**16 and 0 <= entry.size < 2**63):
        raise ValueError("expected a file's mode and size")
    return entry


CheckedEntry: TypeAlias = Annotated[Entry, _check]
