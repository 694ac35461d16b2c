"""The legacy helpers module."""

from tests.support.snapshots import Snapshot

from elasticluster.helpers import Singleton


class Registry:
    """A sample singleton."""


def test_singleton_returns_one_instance_and_supports_isinstance():
    only = Singleton(Registry)
    assert only.Instance() is only.Instance()
    assert isinstance(only.Instance(), only)
    assert not isinstance(object(), only)


def test_singleton_cannot_be_called(snapshot: Snapshot):
    with snapshot.raises(TypeError, "Instance()"):
        Singleton(Registry)()
