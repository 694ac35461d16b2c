"""Types that describe scratch space and buckets."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalDisks:
    """How a node recognizes its ephemeral disks. With neither field, scratch space is a plain directory.

    Attributes:
        models: glob patterns for the model names that the disks report. Blank disks that match are formatted,
            so a pattern must never match a volume. Device links are no substitute: users can name volumes.
        label: the label of a file system that the cloud has already created. It is mounted as it is.
    """

    models: tuple[str, ...] = ()
    label: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class IdentityKey:
    """The setting that gives instances an identity. Unless it is `per_kind`, it is in ``[cloud/NAME]``."""

    name: str
    is_set: bool
    per_kind: bool
