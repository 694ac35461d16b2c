"""The definition of a configuration key."""

from elasticluster._settings.keys import Key, KeyType

__all__ = ["Key", "KeyType"]
