"""Image keys, which describe an image's contents in a single tag.

A key is ``FAMILY`` or ``FAMILY.DIGEST.FILTER``, and has the prefix ``cache.`` if the image was cached
automatically. The family covers everything that must match exactly. An image may have fewer packages than a
node needs, but a tag is too small to list them. The key therefore holds a Bloom filter, which selects the
image's packages from the wanted ones, and a digest, which confirms that the selection is exact. A false
positive in the filter can make a usable image look outdated, but never the reverse.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable
from dataclasses import dataclass

_CACHE_PREFIX = "cache."
_DIGEST_LENGTH = 24  # hexadecimal digits
_FILTER_BITS = 792  # the longest key then has 254 characters; EC2 allows 256 and OpenStack 255
_BITS_PER_PACKAGE = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageContents:
    """The software that a node needs in its image.

    Attributes:
        software: the setup provider's fingerprint of everything but `packages`; empty if there is nothing.
        packages: the packages that setup adds to an image that lacks them.
        base: the cloud's fingerprint of the base image; empty if it is not known yet.
        user: the login user, whose account and UID are part of the image.
        cached: whether this describes an automatically cached image instead of a baked one.
    """

    software: str
    packages: frozenset[str] = frozenset()
    base: str = ""
    user: str
    cached: bool = False

    @property
    def key(self) -> str:
        """The key of an image with exactly these contents, or an empty string if they are unknown."""
        return self._build_key(self.packages) if self.software and self.base else ""

    def count_missing(self, key: str) -> int | None:
        """Return the number of packages that the image with this key lacks, or None if it is unusable."""
        if not self.key:
            return None
        if key == self._build_key(()):
            return len(self.packages)
        try:
            bits = int(key.rpartition(".")[2], 16)
        except ValueError:
            return None
        present = {package for package in self.packages if not _build_mask(package) & ~bits}
        return len(self.packages) - len(present) if key == self._build_key(present) else None

    def _build_key(self, packages: Iterable[str]) -> str:
        family = (_CACHE_PREFIX if self.cached else "") + _digest([self.software, self.base, self.user])
        names, bits = sorted(packages), 0
        for name in names:
            bits |= _build_mask(name)
        return f"{family}.{_digest(names)}.{bits:x}" if names else family


def is_cache_key(key: str) -> bool:
    return key.startswith(_CACHE_PREFIX)


def _digest(parts: list[str]) -> str:
    return hashlib.sha256(json.dumps(parts).encode()).hexdigest()[:_DIGEST_LENGTH]


def _build_mask(package: str) -> int:
    number = int(_digest([package]), 16)
    positions = {number // _FILTER_BITS**index % _FILTER_BITS for index in range(_BITS_PER_PACKAGE)}
    return sum(1 << position for position in positions)
