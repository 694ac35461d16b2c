"""What is checked before anything is made: names, answered with the nearest that there are, and limits."""

from __future__ import annotations

import threading
from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import Any, Protocol, TypeVar

from elasticluster.config.problems import nearest
from elasticluster.exceptions import CloudProviderError, ImageError, QuotaError, UnsupportedError
from elasticluster.model import Json, NodeSpec

_SHOWN = 10
FEWER = "Ask for fewer or smaller nodes, have the quota raised, or remove what nobody needs."


class Named(Protocol):
    """What a cloud has under an id and, most often, a name."""

    @property
    def id(self) -> Any: ...

    @property
    def name(self) -> Any: ...


N = TypeVar("N", bound=Named)
R = TypeVar("R")


def choose(wanted: str, known: Iterable[N], what: str, error: type[CloudProviderError], missing: str) -> N:
    """Return the thing that has an id, else the only one that has a name.

    Args:
        what: what they are, in the plural.
        error: class of the error if there is none, or more than one.
        missing: the message if there is none.
    """
    things = [*known]
    found = [one for one in things if one.id == wanted] or [one for one in things if one.name == wanted]
    if not found:
        names = [one.name or one.id for one in things]
        raise error(missing, hint=suggestion(wanted, names, what))
    if len(found) > 1:
        ids = ", ".join(sorted(str(one.id) for one in found))
        raise error(f"There are {len(found)} {what} called '{wanted}'.", hint=f"Give an id: {ids}.")
    return found[0]


def suggestion(wanted: str, known: Iterable[str], what: str) -> str:
    """Return a hint with the name that may have been meant, and some of those that there are.

    >>> suggestion("m1.smal", ["m1.tiny", "m1.small"], "flavors")
    "Did you mean 'm1.small'? These flavors exist: m1.small, m1.tiny."
    """
    names = sorted({name for name in known if name})
    if not names:
        return ""
    near = nearest(wanted, names)
    meant = f"Did you mean '{near}'? " if near else ""
    listed = ", ".join(names[:_SHOWN])
    more = f" and {len(names) - _SHOWN} more" if len(names) > _SHOWN else ""
    return f"{meant}These {what} exist: {listed}{more}."


def check_quota(
    name: str, wanted: int, used: int, limit: int | None, hint: str = FEWER, *, whose: str = "project"
) -> None:
    """Check that a quota has room for what is wanted; None or a negative number is no limit."""
    if limit is not None and limit >= 0 < wanted and used + wanted > limit:
        raise QuotaError(
            f"The {whose}'s quota of {name} is too small: {wanted} needed, {used} of {limit} in use.",
            hint=hint,
        )


def check_user_data(spec: NodeSpec, limit: int) -> None:
    """Check that a cloud takes the user data of a kind of node, of so many bytes at most."""
    size = len(spec.image_userdata.encode())
    if size > limit:
        raise UnsupportedError(
            f"`image_userdata` of kind '{spec.kind}' has {size} bytes; this cloud takes {limit}.",
            hint="Let it fetch the rest from somewhere, or do it in a playbook.",
        )


class Lookup:
    """Looks each thing up once; threads that want the same wait for it."""

    def __init__(self) -> None:
        self._lock = threading.RLock()
        self._found: dict[Hashable, Any] = {}

    def once(self, key: Hashable, find: Callable[[], R]) -> R:
        with self._lock:
            if key not in self._found:
                self._found[key] = find()
            found: R = self._found[key]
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
