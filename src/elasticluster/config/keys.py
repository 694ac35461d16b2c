"""The definition of a configuration key."""

from elasticluster._keys.key import Key, KeyType

__all__ = ["Key", "KeyType"]
