"""The definition of a configuration key."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal, TypeAlias

KeyType: TypeAlias = Literal["str", "int", "float", "bool", "path", "folder", "url", "list", "duration"]
"""The type of a key's value.

A ``path`` is an existing file. A ``folder`` is a database URL or a directory, which need not exist yet. A
``list`` is comma-separated. A ``duration`` has a unit, as in ``4h``, and is converted to seconds.
"""


@dataclass(frozen=True)
class Key:
    """The definition of one configuration key.

    Attributes:
        default: the value to use if the key is unset, or None for no default.
        help: a short description for error messages and the manual.
        choices: the allowed values. If empty, any value is allowed.
        place: whether the key identifies the cloud. Such keys cannot change while a cluster has instances.
        secret: whether the value is masked in all output.
        minimum: the smallest allowed number.
        environment: fallback environment variables, in order of precedence.
        instead_of: the ``[cloud/NAME]`` keys that this key supersedes. If it is set, their environment
            variables are ignored.
        check: a validator that returns an error message, or an empty string if the value is valid. Its
            arguments are the value (None if unset) and the cloud settings. For a node key, the latter include
            the node's settings. To validate ``image_id`` or ``flavor``, declare it as a node key.
        words: values that are accepted, as text, besides those of the type.
        unused: a function that returns why the key has no effect on a node kind and what to do about it, or
            an empty string. Its argument holds the settings of the cloud, the cluster and that kind. It is
            called only if the key is set to a value other than its default.
        reclaimable: whether setting this key lets the cloud reclaim the instances. Kinds that hold data or
            the queue do not inherit such a key.
    """

    name: str
    type: KeyType
    required: bool = False
    default: Any = None
    help: str = ""
    choices: tuple[str, ...] = ()
    place: bool = False
    secret: bool = False
    minimum: float | None = None
    environment: tuple[str, ...] = ()
    instead_of: tuple[str, ...] = ()
    check: Callable[[Any, Mapping[str, Any]], str] | None = None
    words: tuple[str, ...] = ()
    unused: Callable[[Mapping[str, Any]], str] | None = None
    reclaimable: bool = False

    @property
    def identifies(self) -> bool:
        """Whether this key is part of the cloud credentials, such as a password or user name.

        All credential keys are read from the same source, because a password only works with its user name.
        """
        return self.secret or (bool(self.environment or self.instead_of) and not self.place)


def always_unused(reason: str) -> Callable[[Mapping[str, Any]], str]:
    """Return the :attr:`Key.unused` of a key that is accepted, but never read."""
    return lambda _: f"{reason}; remove this key"


def unused_without(*others: str) -> Callable[[Mapping[str, Any]], str]:
    """Return the :attr:`Key.unused` of a key that is read only if one of the `others` is set or on."""
    reason = f"it requires {' or '.join(others)}; set that too, or remove this key"
    return lambda values: "" if any(map(values.get, others)) else reason


def unused_with(other: str) -> Callable[[Mapping[str, Any]], str]:
    """Return the :attr:`Key.unused` of a key over which `other` takes precedence."""
    return lambda values: f"{other} takes precedence; remove one of them" if values.get(other) else ""
