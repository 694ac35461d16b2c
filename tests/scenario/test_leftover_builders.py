"""`stop` after a `start` that was killed while it filled the image cache."""

from dataclasses import replace

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster.exceptions import ClusterLocked
from elasticluster.state.store import DiskStore


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.ok("start a")
        world.ok("start a --name cache-a")
        yield world


def mark_as_builders(world):
    store = world.creator().create_repository().store
    with store.lock("cache-a"):
        store.save(replace(store.load("cache-a"), bake=True))


def test_stop_destroys_the_build_nodes_and_says_so(world):
    mark_as_builders(world)
    assert "cache-a" in world.ok("stop a --yes")
    assert (world.records(), MemoryProvider.service.machines) == ({}, {})


def test_stop_keeps_build_nodes_that_another_command_is_using(world, monkeypatch):
    def refuse(store, name, *arguments, **options):
        if name == "cache-a":
            raise ClusterLocked("locked")
        return lock(store, name, *arguments, **options)

    mark_as_builders(world)
    lock = DiskStore.lock
    monkeypatch.setattr(DiskStore, "lock", refuse)
    world.ok("stop a --yes")
    assert [*world.records()] == ["cache-a"]


def test_stop_keeps_an_ordinary_cluster_of_that_name(world):
    world.ok("stop a --yes")
    assert [*world.records()] == ["cache-a"]
