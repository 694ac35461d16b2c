"""The type that describes a cloud's quotas."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Quota:
    """A limit on one type of resource.

    Attributes:
        name: the resource, as a plural noun.
        limit: negative if there is none.
        hint: how to raise the limit.
        whose: what the limit applies to.
    """

    name: str
    used: int
    limit: int
    hint: str
    whose: str = "project"
