"""Expose cluster and node records as the flat attributes and dictionary items of version 1.x."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator
from operator import attrgetter
from typing import Any, cast


def alias(path: str, doc: str) -> Any:
    """Return a read-only property for the attribute at a dotted path."""
    return property(attrgetter(path), doc=doc)


def forward(path: str, doc: str) -> Any:
    """Like :func:`alias`, but assignments are forwarded too."""
    owner, _, name = path.rpartition(".")
    return property(
        attrgetter(path), lambda self, value: setattr(attrgetter(owner)(self), name, value), doc=doc
    )


class DictAccessMixin(ABC):
    """Mixin that exposes attributes as dictionary items: ``node['name']``, ``dict(node)``.

    Unlike a :class:`collections.abc.Mapping`, instances compare by identity.
    """

    @abstractmethod
    def keys(self) -> list[str]:
        """Return the available keys, excluding secrets."""

    @abstractmethod
    def __getitem__(self, key: str) -> Any: ...

    def __iter__(self) -> Iterator[str]:
        return iter(self.keys())

    def __len__(self) -> int:
        return len(self.keys())

    def __contains__(self, key: object) -> bool:
        try:
            self[cast("str", key)]
        except KeyError:
            return False
        return True

    def get(self, key: str, default: Any = None) -> Any:
        """Return the value of `key`, or `default` if there is no such key."""
        return self[key] if key in self else default  # noqa: SIM401 - get() would recurse

    def values(self) -> list[Any]:
        """Return the values, in the order of :meth:`keys`."""
        return [self[key] for key in self.keys()]

    def items(self) -> list[tuple[str, Any]]:
        """Return ``(key, value)`` pairs, in the order of :meth:`keys`."""
        return [(key, self[key]) for key in self.keys()]

    def to_dict(self, omit: Collection[str] = ()) -> dict[str, Any]:
        """Return a copy as a dictionary, without the keys in `omit` and without secrets.

        Secrets are detected by key name only, so a password inside ``image_userdata`` is not removed.
        """
        return {key: self[key] for key in self.keys() if key not in omit}
