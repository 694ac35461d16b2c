"""Preflight helpers: name lookup with suggestions, and quota and size checks."""

from __future__ import annotations

import re
import threading
from collections.abc import Callable, Hashable, Iterable, Mapping
from heapq import nlargest
from itertools import pairwise
from typing import Any, Protocol, TypeVar

from elasticluster._util.spelling import closest_match
from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.exceptions import CloudProviderError, ImageError, QuotaError, UnsupportedError
from elasticluster.model import Json, NodeSpec

_MAX_LISTED = 40  # enough for all of a cloud's regions
_MAX_SIMILAR = 10
QUOTA_HINT = "Use fewer or smaller nodes, request a quota increase, or delete unused resources."


class Named(Protocol):
    """A cloud resource with an ID and usually a name."""

    @property
    def id(self) -> Any: ...

    @property
    def name(self) -> Any: ...


N = TypeVar("N", bound=Named)
R = TypeVar("R")


def select_by_id_or_name(
    wanted: str, known: Iterable[N], what: str, error: type[CloudProviderError], missing: str
) -> N:
    """Select a resource by ID or by unique name.

    Args:
        what: the resource type, as a plural noun.
        error: exception class to raise if there is not exactly one match.
        missing: error message if there is no match.
    """
    items = [*known]
    matches = [item for item in items if item.id == wanted] or [item for item in items if item.name == wanted]
    if not matches:
        names = [item.name or item.id for item in items]
        raise error(missing, hint=suggest_names(wanted, names, what))
    if len(matches) > 1:
        ids = ", ".join(sorted(str(item.id) for item in matches))
        raise error(f"Found {len(matches)} {what} named '{wanted}'.", hint=f"Use an ID instead: {ids}.")
    return matches[0]


def get_label(resource: Named, known: Iterable[Named]) -> str:
    """Return a resource's name if it is unique and safe in a configuration file, otherwise its ID."""
    is_unique = sum(other.name == resource.name for other in known) == 1
    is_plain = re.fullmatch(r"\w([\w .()+-]*[\w)])?", resource.name or "")
    return str(resource.name if is_unique and is_plain else resource.id)


def suggest_names(wanted: str, known: Iterable[str], what: str) -> str:
    """Return a hint with the closest name, and with all names or, if there are many, the most similar.

    >>> suggest_names("m1.smal", ["m1.tiny", "m1.small"], "flavors")
    "Did you mean 'm1.small'? Available flavors: m1.small, m1.tiny."
    """
    names = sorted({name for name in known if name})
    if not names:
        return ""
    listed = names if len(names) <= _MAX_LISTED else _select_similar(wanted, names)
    closest = closest_match(wanted, listed)
    question = f"Did you mean '{closest}'? " if closest else ""
    label = f"Available {what}" if listed is names else f"Most similar of the {len(names)} available {what}"
    return f"{question}{label}: {', '.join(listed)}."


def _select_similar(wanted: str, names: list[str]) -> list[str]:
    """Return the names that contain `wanted` or, failing that, share the most letter pairs with it."""

    def list_pairs(text: str) -> set[tuple[str, str]]:
        return {*pairwise(f" {text.casefold()} ")}

    def measure(name: str) -> tuple[bool, float]:
        pairs = list_pairs(name)
        return wanted.casefold() in name.casefold(), len(pairs & target) / len(pairs | target)

    target = list_pairs(wanted)
    return sorted(nlargest(_MAX_SIMILAR, names, key=measure))


def check_quota(
    name: str, wanted: int, used: int, limit: int | None, hint: str = QUOTA_HINT, *, whose: str = "project"
) -> None:
    """Reject a request that would exceed a quota. A limit of None or below zero means unlimited."""
    if limit is not None and limit >= 0 < wanted and used + wanted > limit:
        raise QuotaError(
            f"Insufficient {whose} quota for {name}: {wanted} needed, {used} of {limit} in use.",
            hint=hint,
        )


def check_quotas(needed: Mapping[Quota, int]) -> None:
    for quota, wanted in needed.items():
        check_quota(quota.name, wanted, quota.used, quota.limit, quota.hint, whose=quota.whose)


def check_user_data(spec: NodeSpec, limit: int) -> None:
    """Reject user data larger than `limit` bytes."""
    size = len(spec.image_userdata.encode())
    if size > limit:
        raise UnsupportedError(
            f"`image_userdata` for '{spec.kind}' nodes is {size} bytes; this cloud's limit is {limit}.",
            hint="Use a short script that downloads the rest, or move the work to a playbook.",
        )


class LookupCache:
    """A thread-safe cache that runs each lookup only once."""

    def __init__(self) -> None:
        self._lock = threading.RLock()
        self._cache: dict[Hashable, Any] = {}

    def get_or_compute(self, key: Hashable, find: Callable[[], R]) -> R:
        with self._lock:
            if key not in self._cache:
                self._cache[key] = find()
            found: R = self._cache[key]
            return found


def check_boot_disk(keys: Mapping[str, Json], image: str, required_gb: int) -> None:
    """Reject a ``boot_disk_size`` that is smaller than the image."""
    size = int(keys.get("boot_disk_size") or 0)
    if 0 < size < required_gb:
        raise ImageError(
            f"A boot disk of {size} GB (`boot_disk_size`) is too small for the image '{image}', which "
            f"needs {required_gb} GB.",
            hint="Increase `boot_disk_size`, or remove it to use the size of the image.",
        )
