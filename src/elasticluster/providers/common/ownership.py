"""The ownership check that precedes every deletion on a cloud.

Its input is a tag read from the object itself. A server-side filter only makes a listing shorter, and a
cluster record can name any object, so neither is evidence of ownership.
"""

from __future__ import annotations

from elasticluster.exceptions import CloudProviderError


def is_owned(found: str, expected: str | None) -> bool:
    """Return whether an object belongs to the expected owner.

    Args:
        found: the object's ownership tag (a cluster's UUID, or a volume's owner); empty if it has none.
        expected: the required value; None accepts any object that ElastiCluster has tagged.
    """
    return bool(found) and expected in (None, found)


def check_owned(kind: str, object_id: str, *, found: str, expected: str | None) -> None:
    """Raise :class:`CloudProviderError` unless :func:`is_owned` allows deleting an object."""
    if not is_owned(found, expected):
        reason = f"it belongs to '{found}', not '{expected}'" if found else "ElastiCluster did not create it"
        raise CloudProviderError(f"The {kind} '{object_id}' was not deleted: {reason}.")
